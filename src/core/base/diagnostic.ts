import type { Correction, CorrectionKind } from "./correction.js";
import type { Source, Span } from "./source.js";
import { describeLookAlike, suggest } from "./suggest.js";

export type Severity = "error" | "warning";

/** A second span that explains the first: "`k` is declared here". */
export interface Note {
  readonly message: string;
  readonly span?: Span;
  /** The source that `span` refers to; absent for that of the diagnostic. */
  readonly source?: Source;
}

/**
 * An error or a warning about a spec, as data. Only core/report/diagnostics renders it. Only the named constructors in
 * `errors.ts` of syntax/ and model/ build it, the tables of core/language/syntax/recovery/, and cli/ for files.
 *
 * Codes are stable: E01xx text and grammar, E02xx names, E03xx types, E04xx constants and bounds, E05xx steps (labels,
 * goto, while), E06xx claims and models, E07xx files and the command line, W01xx warnings. Each has a page
 * `docs/errors/CODE.md`.
 */
export interface Diagnostic {
  readonly code: string;
  readonly severity: Severity;
  /** One sentence in the terms of the language, without a final full stop. Code in backquotes. */
  readonly message: string;
  /** The offending text; empty if something is missing there. Absent if the diagnostic is about the whole file. */
  readonly span?: Span;
  /** The source that `span` refers to; absent for the file being compiled. */
  readonly source?: Source;
  readonly notes: readonly Note[];
  /** The likely intention: "did you mean `critical`?" */
  readonly hint?: string;
  /** The name that it is about, if the caller has given that name, and so there is no span. */
  readonly subject?: string;
  /** Present in a warning that the input is not read as it is written. A check then leaves claims undecided. */
  readonly misreading?: Misreading;
}

export interface Misreading {
  /** A short clause that can follow "because". */
  readonly reason: string;
  /** The names of the claims that it concerns. If it is missing: all claims, deadlock and errors. */
  readonly claims?: readonly string[] | undefined;
}

export function asMisreading(diagnostic: Diagnostic, reason: string, claims?: readonly string[]): Diagnostic {
  return { ...diagnostic, misreading: { reason, ...(claims && { claims }) } };
}

/** The words of a hint, with the edit that they name if an editor can make it. */
export type Hint = string | { readonly text: string; readonly correction: Correction };

export function correcting(text: string, kind: CorrectionKind, code?: string): Hint {
  return { text, correction: { kind, code } };
}

export function hintText(hint: Hint | undefined): string | undefined {
  return typeof hint === "object" ? hint.text : hint;
}

/** A spread keeps this key. JSON and a message to another thread drop it. */
const CORRECTIONS = Symbol("corrections");

type Correctable = Diagnostic & { readonly [CORRECTIONS]?: readonly Correction[] };

/** The likeliest comes first. */
export function correctionsOf(diagnostic: Correctable): readonly Correction[] {
  return diagnostic[CORRECTIONS] ?? [];
}

/** Replaces the hint of a diagnostic, and all its corrections. */
export function withAdvice(diagnostic: Correctable, { hint, correction }: Omit<Extra, "notes">): Diagnostic {
  const { [CORRECTIONS]: _, ...rest } = diagnostic;
  const text = hintText(hint);
  const all = [...(typeof hint === "object" ? [hint.correction] : []), ...(correction ? [correction] : [])];
  return { ...rest, ...(text !== undefined && { hint: text }), ...(all.length > 0 && { [CORRECTIONS]: all }) };
}

export interface Extra {
  readonly hint?: Hint | undefined;
  /** The edit that the message names. */
  readonly correction?: Correction | undefined;
  readonly notes?: readonly Note[];
}

export function error(code: string, span: Span, message: string, extra: Extra = {}): Diagnostic {
  return withAdvice({ code, severity: "error", message, span, notes: extra.notes ?? [] }, extra);
}

export function warning(code: string, span: Span, message: string, extra: Extra = {}): Diagnostic {
  return { ...error(code, span, message, extra), severity: "warning" };
}

/**
 * Returns "did you mean `x`?", or undefined without a name. If `written` only looks like the name, it adds the letters
 * that differ.
 */
export function didYouMean(name: string | undefined, written = name): Hint | undefined {
  if (name === undefined || written === undefined) return undefined;
  const letters = describeLookAlike(written, name);
  return correcting(`did you mean \`${name}\`?${letters === undefined ? "" : ` ${letters}`}`, "respell", name);
}

/** Returns "did you mean `x`?" if one of the known names is similar to the written one. */
export function suggestionHint(written: string, known: Iterable<string>): Hint | undefined {
  return didYouMean(suggest(written, known), written);
}

/** Joins items: "a", "a and b", "a, b and c". */
export function joinList(items: readonly string[], last = "and"): string {
  if (items.length < 2) return items.join("");
  return `${items.slice(0, -1).join(", ")} ${last} ${items[items.length - 1]}`;
}

/** Joins names or pieces of code, each in backquotes. */
export function joinCode(items: readonly string[]): string {
  return joinList(items.map((item) => `\`${item}\``));
}

export function isError({ severity }: Diagnostic): boolean {
  return severity === "error";
}

export function inTextOrder(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return diagnostics.toSorted((one, other) => (one.span?.start ?? 0) - (other.span?.start ?? 0));
}

/** Moves a diagnostic into an excerpt of its text, which begins at `start`. Notes elsewhere lose their span. */
export function inExcerpt(diagnostic: Diagnostic, source: Source, start: number): Diagnostic {
  const { length } = source.text;
  const clamp = (at: number): number => Math.max(0, Math.min(length, at - start));
  const move = (span: Span): Span => ({ start: clamp(span.start), end: clamp(span.end) });
  const notes = diagnostic.notes.map(({ message, span }) =>
    span && span.start >= start && span.end <= start + length ? { message, span: move(span) } : { message },
  );
  return { ...diagnostic, source, notes, ...(diagnostic.span && { span: move(diagnostic.span) }) };
}

/** The code for a configuration of TLA+ that does not describe a check. The command adds a proposal to it. */
export const INCOMPLETE_CONFIG = "E0911";
