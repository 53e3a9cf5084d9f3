/*
 * Compares the translation in a file with a new one, by the trees of their definitions. So layout and comments do not
 * count, but the alignment of bullets does. Versions of `pcal.trans` differ in the order of the variables, and in
 * whether `Terminating` has a name. Neither counts.
 */
import { isInside, type Origin, type Span } from "../../base/source.js";
import type { Expression, Unit } from "../syntax/ast.js";
import { tokenize } from "../syntax/lexer.js";
import { parseModules } from "../syntax/parse.js";

/** The tokens of each definition and each variable, by a text that stands for its meaning. */
export type Parts = ReadonlyMap<string, readonly Span[]>;

const TERMINATING = "Terminating ==";
const HEADER = "---- MODULE Translation ----\n";

/** `start` is the offset of the translation. One with a syntax error has no parts. */
export function partsOf(translation: string, start: number): Parts {
  const text = `${HEADER}${translation}\n====`;
  const units = parseModules(text, start - HEADER.length).modules[0]?.units;
  if (units === undefined) return new Map();
  const tokens = tokenize(text, start - HEADER.length);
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
        tokens.filter((token) => isInside(token, unit.span)),
      ],
    ];
  };
  return new Map(units.flatMap(partsIn));
}

function meaningOf(node: Unit | Expression, terminating?: Expression): string {
  return JSON.stringify(node, (key, value) => (key === "span" ? undefined : value && inlined(value, terminating)));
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

/** Moves the origins of a new translation to those parts of the written one that are the same. */
export function moveOrigins(origins: readonly Origin[], made: Parts, written: Parts, keyword: Span): Origin[] {
  return [...made].flatMap(([meaning, from]) => {
    const to = written.get(meaning);
    const [start, end] = [from[0]?.start ?? 0, from.at(-1)?.end ?? 0];
    if (to?.length !== from.length) return [];
    const own = origins.filter((origin) => origin.start < end && start < origin.end);
    return [{ start, end, source: keyword }, ...own].flatMap((origin) => {
      const first = to[from.findIndex((token) => token.end > origin.start)];
      const last = to[from.findLastIndex((token) => token.start < origin.end)];
      return first && last && first.start < last.end ? [{ ...origin, start: first.start, end: last.end }] : [];
    });
  });
}
