import { closureOf } from "../../core/base/closure.js";
import { isOverlapping, type Source, type Span } from "../../core/base/source.js";
import type { AnySymbol, ResolvedSpec } from "../../core/language/names/symbols.js";
import type { Declaration, Name } from "../../core/language/syntax/ast.js";
import { scan } from "../../core/language/syntax/tokens.js";
import { declarationsOf, variantsIn } from "../../core/language/syntax/visit.js";
import type { Answerable, Lab, Trial } from "./lab.js";

/** Returns the global names that a declaration introduces. */
export function namesOf(d: Declaration): readonly Name[] {
  if (d.kind === "model" || d.kind === "show" || !("name" in d)) return [];
  return d.kind === "type" ? [d.name, ...variantsIn(d).map(({ name }) => name)] : [d.name];
}

/** Returns the names by which an answer is found. A block introduces none, so it has its heading: `progress Served`. */
export function answerNamesOf(d: Declaration): readonly Name[] {
  return d.kind === "progress" ? [{ ...d.claim, text: headingOf(d) }] : namesOf(d);
}

/** Returns the first words of a declaration: `invariant Fits`, `done when`. */
export function headingOf(d: Declaration): string {
  if (d.kind === "import" || d.kind === "include") return `${d.kind} "${d.file.text}"`;
  if (d.kind === "progress") return `progress ${d.claim.text}`;
  if (!("name" in d)) return d.kind === "done" ? "done when" : d.kind;
  return `${d.kind === "claim" ? d.claim : d.kind === "macro" ? "def" : d.kind} ${d.name.text}`;
}

export function isAnswerable(d: Declaration): d is Answerable {
  return ["def", "macro", "procedure", "action", "process", "claim", "const", "progress"].includes(d.kind);
}

/** True for the kinds of declaration that have no effect unless another one names them. */
export function isHelper({ kind }: Declaration): boolean {
  return kind === "def" || kind === "macro" || kind === "procedure" || kind === "const" || kind === "type";
}

export function isInvariant(d: Declaration): boolean {
  return d.kind === "claim" && (d.claim === "invariant" || d.claim === "inductive invariant");
}

/** True if the student writes an invariant or a block for a proof. The invariants that an answer adds are lemmas. */
export function asksForProof({ proofs, exercises }: Lab): boolean {
  return (
    proofs.length > 0 &&
    exercises.some(({ declaration }) => isInvariant(declaration) || declaration.kind === "progress")
  );
}

/** Returns the words of a part of a text, with those in its strings and without those in its comments. */
export function wordsIn(source: Source, span: Span): readonly string[] {
  return scan(source.slice(span)).tokens.flatMap(({ text }) => text.normalize().match(/\p{L}[\p{L}\p{M}\d_]*/gu) ?? []);
}

export interface Use {
  readonly span: Span;
  readonly symbol: Extract<AnySymbol, { declaration: unknown }>;
}

/** Returns the uses of global names in a declaration, in the order of the text. */
export function usesIn(d: Declaration, { symbolOf, globals }: ResolvedSpec): readonly Use[] {
  const given = d.kind === "model" ? d.constants.map(({ name }) => [name, globals.get(name.text)] as const) : [];
  const uses = [...symbolOf, ...given].flatMap(([{ span }, symbol]) =>
    symbol && "declaration" in symbol && globals.get(symbol.name) === symbol && isOverlapping(span, d.span)
      ? [{ span, symbol }]
      : [],
  );
  return uses.toSorted((one, other) => one.span.start - other.span.start);
}

export function declarationOf({ symbol }: Use): Declaration {
  return symbol.kind === "variant" ? symbol.type : symbol.declaration;
}

/** Returns the declarations of a lab, without hidden narration and the hidden helpers that only its solution uses. */
export function keptDeclarations({ spec, hidden, exercises, resolved, tests }: Lab): ReadonlySet<Declaration> {
  return closureOf(
    [...spec.declarations.filter((d) => !(hidden.includes(d) && (isHelper(d) || d.kind === "narration"))), ...tests],
    (d) => (exercises.some(({ declaration }) => declaration === d) ? [] : usesIn(d, resolved).map(declarationOf)),
  );
}

/** Returns the models and then the tests of a lab, in the order in which they check an answer. */
export function trialsOf({ spec, tests }: Lab): readonly Trial[] {
  return [...declarationsOf(spec.declarations, "model"), ...tests];
}

/**
 * Returns the visible narration of the declarations that a student writes, with the comments around it. It is
 * a part of the solution, whose labels and names it uses.
 */
export function solutionNarration({ spec, exercises, hidden, source: { text } }: Lab): readonly Span[] {
  const withComment = (end: number): number =>
    end + (/^[ \t,;]*(\/\/[^\r\n]*)?/.exec(text.slice(end))?.[0].length ?? 0);
  const visible = declarationsOf(spec.declarations, "narration").filter((d) => !hidden.includes(d));
  return visible.flatMap(({ steps, span: whole }) => {
    const spans = steps.flatMap(({ owner, span }, at) => {
      if (!exercises.some((each) => each.name.text === owner.text)) return [];
      const start = steps[at - 1]?.span.end ?? text.indexOf("{", whole.start) + 1;
      return [{ start: withComment(start), end: withComment(span.end) }];
    });
    return spans.length === steps.length ? [whole] : spans;
  });
}

export interface Replacement {
  readonly span: Span;
  readonly text: string;
}

/** Applies replacements that do not overlap. */
export function replaceSpans(text: string, replacements: readonly Replacement[]): string {
  return replacements
    .toSorted((one, other) => other.span.start - one.span.start)
    .reduce((result, { span, text: added }) => result.slice(0, span.start) + added + result.slice(span.end), text);
}
