import { type Diagnostic, isError } from "../diagnostic.js";
import { isInside, type Source } from "../source.js";
import { rangeOf } from "./positions.js";
import type { Fix } from "./propose-fixes.js";
import type { CodeAction, EditorDiagnostic } from "./protocol.js";

export function applyFix({ text }: Source, fix: Fix): string {
  return text.slice(0, fix.span.start) + fix.text + text.slice(fix.span.end);
}

/** The name of `source` is the URI of the document. */
export function codeActionOf(fix: Fix, source: Source, diagnostics: readonly EditorDiagnostic[]): CodeAction {
  const edit = { range: rangeOf(source, fix.span), newText: fix.text };
  return {
    title: fix.title,
    kind: "quickfix",
    diagnostics: [...diagnostics],
    edit: { changes: { [source.name]: [edit] } },
  };
}

/** A file, with its diagnostics before and after a fix. */
interface Trial {
  readonly source: Source;
  readonly before: readonly Diagnostic[];
  readonly after: readonly Diagnostic[];
}

/**
 * True if a fix removes a diagnostic, and causes no error. It may uncover errors that the diagnostic hid: those of a
 * later phase of the compiler, and those of its own phase in other lines.
 */
export function removesError(fix: Fix, corrected: Diagnostic, { source, before, after }: Trial): boolean {
  const written = { start: fix.span.start, end: fix.span.start + fix.text.length };
  const oldOffset = (at: number): number =>
    at < written.end ? Math.min(at, written.start) : at - written.end + fix.span.end;
  const lineBefore = ({ span }: Diagnostic): number => source.lineOf(span?.start ?? 0);
  const lineAfter = ({ span }: Diagnostic): number => source.lineOf(oldOffset(span?.start ?? 0));
  const increase = ({ message }: Diagnostic, line: number): number =>
    after.filter((each) => each.message === message && lineAfter(each) === line).length -
    before.filter((each) => each.message === message && lineBefore(each) === line).length;
  const isCaused = (error: Diagnostic): boolean => {
    if (phaseOf(error) === phaseOf(corrected)) return lineAfter(error) === lineBefore(corrected);
    return phaseOf(error) < phaseOf(corrected) || (phaseOf(error) === NAMES && isInside(error.span, written));
  };
  const added = after.filter((each) => isError(each) && increase(each, lineAfter(each)) > 0);
  return increase(corrected, lineBefore(corrected)) < 0 && !added.some(isCaused);
}

/** The codes of syntax, of names and types, of the other errors, and of warnings. */
const PHASES = [/^E(01|08|1401)/, /^E0[239]/, /^E/, /^W/];
const NAMES = 1;

function phaseOf({ code }: Diagnostic): number {
  return PHASES.findIndex((codes) => codes.test(code));
}
