import * as fc from "fast-check";
import type { Random } from "../../../support/mutations.js";
import { randomPiece } from "./spec.js";
import { type Filling, type Piece, piece, refilled } from "./template.js";

/**
 * Random specs for fast-check, with their own shrinking. It leaves out parts of lists, replaces a construct by what is
 * nested in it, and replaces an expression by a smaller one of its type or by a literal. A result that is no valid spec
 * passes every property, so fast-check tries the next one.
 */
export class RandomSpecs extends fc.Arbitrary<Piece> {
  override generate(random: fc.Random): fc.Value<Piece> {
    const below: Random = (bound) => random.nextInt(0, bound - 1);
    return new fc.Value(randomPiece(below), undefined);
  }

  override canShrinkWithoutContext(value: unknown): value is Piece {
    return typeof value === "object" && value !== null && "template" in value;
  }

  override shrink(spec: Piece): IteratorObject<fc.Value<Piece>> {
    return Iterator.from(smaller(spec)).map((each) => new fc.Value(each, undefined));
  }
}

const LITERALS: Readonly<Record<string, readonly string[]>> = {
  bool: ["true", "false"],
  int: ["1", "0"],
  Color: ["red"],
};

function* smaller(of: Piece): IterableIterator<Piece> {
  if (of.category === "expression") {
    for (const inner of within(of)) if (inner.sort === of.sort) yield inner;
    const literals = LITERALS[of.sort] ?? [];
    if (!literals.includes(of.text)) {
      for (const text of literals) yield piece("expression", of.sort, undefined, text);
    }
  }
  for (const [at, part] of of.parts.entries()) {
    const put = (filling: Filling): Piece => refilled(of, of.parts.with(at, filling));
    if (typeof part === "string") continue;
    if ("template" in part) for (const each of smaller(part)) yield put(each);
    else for (const each of smallerLists(part)) yield put(each);
  }
}

/** First leaves out halves, quarters, …, then replaces one piece by its nested ones, then shrinks one piece. */
function* smallerLists(list: readonly Piece[]): IterableIterator<readonly Piece[]> {
  for (let size = list.length; size >= 1; size = Math.floor(size / 2)) {
    for (let from = 0; from < list.length; from += size) yield [...list.slice(0, from), ...list.slice(from + size)];
  }
  for (const [at, each] of list.entries()) {
    for (const part of each.parts) {
      if (
        typeof part !== "string" &&
        !("template" in part) &&
        part.every(({ category }) => category === each.category)
      ) {
        yield list.toSpliced(at, 1, ...part);
      }
    }
  }
  for (const [at, each] of list.entries()) for (const less of smaller(each)) yield list.with(at, less);
}

/** Returns the expressions inside, the outer ones before their parts. */
function within(of: Piece): readonly Piece[] {
  const found: Piece[] = [];
  const add = (part: Filling): void => {
    if (typeof part === "string") return;
    if (!("template" in part)) part.forEach(add);
    else {
      if (part.category === "expression") found.push(part);
      part.parts.forEach(add);
    }
  };
  of.parts.forEach(add);
  return found;
}
