/*
 * Compares the translation in a file with a new one, by the trees of their definitions. So layout and comments do not
 * count, but the alignment of bullets does. Versions of `pcal.trans` differ in the order of the variables, in `x' = x`
 * for `UNCHANGED x`, and in whether `Terminating` has a name. These do not count, nor do the lines of assertions.
 */
import { leastEnough } from "../../core/base/bounds.js";
import { cover, type Origin, type Span } from "../../core/base/source.js";
import type { Expression, Unit } from "../syntax/ast.js";
import { type Token, tokenize } from "../syntax/lexer.js";
import { parseModules } from "../syntax/parse.js";

/** The tokens of each definition and each variable, by a text that stands for its meaning. */
export type Parts = ReadonlyMap<string, readonly Span[]>;

export const DEFAULT_VALUE = "defaultInitValue";
const TERMINATING = "Terminating ==";
const HEADER = "---- MODULE Translation ----\n";

/** `start` is the offset of the translation. One with a syntax error has no parts. */
export function partsOf(translation: string, start: number): Parts {
  const text = `${HEADER}${translation}\n====`;
  const units = parseModules(text, start - HEADER.length).modules[0]?.units;
  if (units === undefined) return new Map();
  const tokens = wordsOf(tokenize(text, start - HEADER.length));
  const terminating = units
    .filter((unit) => unit.kind === "operator")
    .find(({ name, body }) => name.text === "Terminating" && !meaningOf(body).includes('"Terminating"'));
  const partsIn = (unit: Unit): (readonly [string, readonly Span[]])[] => {
    if (unit.kind === "variables") return unit.names.map(({ text: name, span }) => [name, [span]]);
    if (unit.kind === "operator" && unit.name.text === "vars" && unit.body.kind === "tuple")
      return [[String(unit.body.items.map((item) => meaningOf(item)).sort()), []]];
    return [
      [
        unit === terminating ? TERMINATING : meaningOf(unit, terminating?.body),
        tokens.slice(
          countWhile(tokens, ({ start }) => start < unit.span.start),
          countWhile(tokens, ({ end }) => end <= unit.span.end),
        ),
      ],
    ];
  };
  return new Map(units.flatMap(partsIn));
}

/** Joins the tokens of `x' = x`, and those of `UNCHANGED x`, so that equal parts have equally many. */
function wordsOf(tokens: readonly Token[]): Span[] {
  const words: Span[] = [];
  for (const [at, token] of tokens.entries()) {
    if (token.start < (words.at(-1)?.end ?? token.start)) continue;
    const second = tokens[at + 1];
    const third = tokens[at + 2];
    const fourth = tokens[at + 3];
    const isKept = second?.kind === "'" && third?.kind === "=" && fourth?.text === token.text;
    words.push(cover(token, (isKept ? fourth : token.kind === "UNCHANGED" ? second : undefined) ?? token));
  }
  return words;
}

function meaningOf(node: Unit | Expression, terminating?: Expression): string {
  return JSON.stringify(node, (key, value) =>
    key === "span" ? undefined : value && normalized(inlined(value, terminating)),
  );
}

function normalized(node: Expression): unknown {
  if (node.kind === "string" && node.value.startsWith("Failure of assertion at line")) return "assertion";
  if (node.kind !== "apply") return node;
  const [left, right] = node.operands;
  const isKept = node.name.text === "=" && left?.kind === "apply" && left.name.text === "'";
  if (isKept && nameOf(right) !== undefined && nameOf(right) === nameOf(left.operands[0])) return [nameOf(right)];
  const names = (left?.kind === "tuple" ? left.items : [left]).map(nameOf);
  return node.name.text === "UNCHANGED" && !names.includes(undefined) ? names.sort() : node;
}

function nameOf(node: Expression | undefined): string | undefined {
  return node?.kind === "apply" && node.operands.length === 0 ? node.name.text : undefined;
}

/** Replaces `Terminating` with its body, in infix form. */
function inlined(node: Expression, terminating: Expression | undefined): Expression {
  if (node.kind !== "apply" || node.name.text !== "Terminating" || terminating === undefined) return node;
  if (terminating.kind !== "list") return terminating;
  const operands = terminating.items;
  return { ...node, name: { ...node.name, text: terminating.operator }, operands };
}

export function areSame(one: Parts, other: Parts): boolean {
  return [...one.keys(), ...other.keys()].every((part) => part === TERMINATING || one.has(part) === other.has(part));
}

/** True if a written translation has all parts of a new one, but values of its own for `defaultInitValue`. */
export function replacesDefaultValue(made: Parts, written: Parts): boolean {
  const unitsOnlyIn = (parts: Parts, others: Parts) =>
    [...parts.keys()].filter((part) => !others.has(part) && part !== TERMINATING);
  const missing = unitsOnlyIn(made, written);
  if (missing.length === 0 || !missing.every((part) => part.includes(`"${DEFAULT_VALUE}"`))) return false;
  // The other parts are variables, and the tuple of these.
  const edited = unitsOnlyIn(written, made)
    .filter((part) => part.startsWith('{"kind":"operator"'))
    .map((part) => JSON.parse(part));
  return missing.every((part) => {
    const unit: Unit = JSON.parse(part);
    return unit.kind === "constants" || edited.some((other) => matchesWithValues(unit, other));
  });
}

/** Compares two trees. `defaultInitValue` matches any expression, and `x = defaultInitValue` also `x \in S`. */
function matchesWithValues(made: unknown, written: unknown): boolean {
  if (!(made instanceof Object && written instanceof Object)) return made === written;
  const [node, other] = [made as Expression, written as Expression];
  if (nameOf(node) === DEFAULT_VALUE) return true;
  if (node.kind === "apply" && other.kind === "apply" && node.name.text === "=" && other.name.text === "\\in") {
    const [variable, value] = node.operands;
    const isDefault = nameOf(value && "body" in value ? value.body : value) === DEFAULT_VALUE;
    return isDefault && matchesWithValues(variable, other.operands[0]);
  }
  const [ours, theirs] = [Object.values(made), Object.values(written)];
  return ours.length === theirs.length && ours.every((each, at) => matchesWithValues(each, theirs[at]));
}

/** Moves the origins of a new translation to those parts of the written one that are the same. */
export function moveOrigins(origins: readonly Origin[], made: Parts, written: Parts, keyword: Span): Origin[] {
  return [...made].flatMap(([meaning, from]) => {
    const to = written.get(meaning);
    const [start, end] = [from[0]?.start ?? 0, from.at(-1)?.end ?? 0];
    if (to?.length !== from.length) return [];
    const own = origins.filter((origin) => origin.start < end && start < origin.end);
    return [{ start, end, source: keyword }, ...own].flatMap((origin) => {
      const first = to[countWhile(from, (token) => token.end <= origin.start)];
      const last = to[countWhile(from, (token) => token.start < origin.end) - 1];
      return first && last && first.start < last.end ? [{ ...origin, start: first.start, end: last.end }] : [];
    });
  });
}

/** Counts the tokens before a place, by bisection. A generated algorithm has hundreds of thousands. */
export function countWhile(tokens: readonly Span[], isBefore: (token: Span) => boolean): number {
  return leastEnough(-1, tokens.length, (at) => !isBefore(tokens[at] as Span));
}
