import { nestingOf, scan } from "../../../core/language/syntax/tokens.js";
import { groupBy } from "../../../core/report/plain-data.js";
import { sizeOfText } from "../vocabulary/atom.js";
import { formatImplication, type Lemma } from "./lemma.js";

const WIDTH = 99;
/** The operators before which a long line is broken, the best first. */
const BREAKS = ["=>", "or", "and", "==", "+"];
/** An expression with one of these outside brackets needs parentheses beside `and`. */
const LOOSE = new Set(["=>", "<=>", "or", "forall", "exists", "if", "let", ":"]);

/** Prints a declaration. Lemmas with the same binders share a quantifier, and those with the same premises an arrow. */
export function formatInvariant(name: string, lemmas: readonly Lemma[]): string {
  const sorted = lemmas.toSorted(
    (a, b) => a.binders.length - b.binders.length || sizeOfText(a.text) - sizeOfText(b.text),
  );
  const parts = [...groupBy(sorted, ({ binders }) => binders.join(", "))].flatMap(([binders, group]) => {
    const bodies = mergeImplications(group);
    if (binders === "") return bodies;
    const line = `forall ${binders}: ${bodies[0]}`;
    if (bodies.length === 1 && `  and (${line})`.length <= WIDTH) return [line];
    return [`forall ${binders}:\n${conjoin(bodies, "    ")}`];
  });
  const body = conjoin(parts.length === 0 ? ["true"] : parts, "  ");
  const lines = body.split("\n").flatMap((line) => wrap(line, " ".repeat(line.search(/\S/) + 5)));
  return [`invariant ${name}:`, ...lines].join("\n");
}

/** Splits a formula without comments at each outer `and`, also under `forall`. Each part is on one line. */
export function conjunctsOf(formula: string): string[] {
  const line = formula.replace(/\s*\n\s*/g, " ").trim();
  const outer = tokensOf(line).filter(({ depth, text }) => depth === 0 && text !== "");
  if (line.startsWith("(") && outer.length === 1) return conjunctsOf(line.slice(1, -1));
  const loose = outer.find(({ text }) => LOOSE.has(text));
  if (loose?.text === "forall" && loose.start === 0) {
    const body = (outer.find(({ text }) => text === ":")?.start ?? line.length) + 1;
    return conjunctsOf(line.slice(body)).map((part) => `${line.slice(0, body)} ${part}`);
  }
  const and = outer.find(({ text }) => text === "and");
  if (!and || (loose && (loose.start < and.start || !["forall", "exists"].includes(loose.text)))) return [line];
  return [line.slice(0, and.start), line.slice(and.start + and.text.length)].flatMap(conjunctsOf);
}

function mergeImplications(lemmas: readonly Lemma[]): string[] {
  return [...groupBy(lemmas, ({ premises }) => premises.join(" and "))].flatMap(([premise, group]) => {
    const conclusions = group.map(({ conclusion }) => conclusion);
    return premise === "" ? conclusions : [formatImplication([premise], conclusions.join(" and "))];
  });
}

function conjoin(parts: readonly string[], indent: string): string {
  const isLoose = (part: string): boolean => tokensOf(part).some(({ text, depth }) => depth === 0 && LOOSE.has(text));
  return indent + parts.map((part) => (parts.length > 1 && isLoose(part) ? `(${part})` : part)).join(`\n${indent}and `);
}

function tokensOf(line: string) {
  let depth = 0;
  return scan(line).tokens.map((token) => {
    depth += nestingOf(token);
    return { text: token.text, start: token.span.start, depth };
  });
}

/** Breaks a line before an operator or after a comma, in as few brackets as possible. */
function wrap(line: string, indent: string): string[] {
  if (line.length <= WIDTH) return [line];
  const [best] = tokensOf(line)
    .filter(({ start }) => start > WIDTH / 4 && start <= WIDTH && line[start - 1] === " ")
    .map((token) => ({ ...token, rank: line[token.start - 2] === "," ? BREAKS.length : BREAKS.indexOf(token.text) }))
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => a.depth - b.depth || a.rank - b.rank || b.start - a.start);
  if (best === undefined) return [line];
  return [line.slice(0, best.start - 1), ...wrap(indent + line.slice(best.start), indent)];
}
