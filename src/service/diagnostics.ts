import { type Diagnostic, isError } from "../diagnostic.js";
import type { Source, Span } from "../source.js";
import type { Analysis, SpecDocument } from "./document.js";
import { rangeOf } from "./positions.js";
import type { CodeAction, EditorDiagnostic } from "./protocol.js";

/** Returns diagnostics as an editor shows them. Those of another file stand at the `refines` that names it. */
export function editorDiagnostics(
  found: readonly Diagnostic[],
  source: Source,
  uri: string,
): readonly EditorDiagnostic[] {
  return found
    .filter((diagnostic) => diagnostic.source === undefined)
    .map(({ code, severity, message, hint, span = { start: 0, end: 0 }, notes }) => {
      const related = notes.map((note) => ({
        location: { uri, range: rangeOf(source, note.span ?? span) },
        message: note.message,
      }));
      return {
        range: rangeOf(source, span),
        severity: severity === "error" ? 1 : 2,
        code,
        source: "everystep",
        message: hint === undefined ? message : `${message}\n${hint}`,
        ...(related.length === 0 ? {} : { relatedInformation: related }),
      };
    });
}

/** Returns the corrections that the diagnostics in a part of the text propose, if they remove the error. */
export function fixesIn(document: SpecDocument, { start, end }: Span): readonly CodeAction[] {
  const { analysis, source, uri } = document;
  return analysis.compilation.diagnostics.flatMap((diagnostic) => {
    const { span } = diagnostic;
    const newText = proposedCode(diagnostic);
    if (span === undefined || newText === undefined || span.start > end || span.end < start) return [];
    const text = source.text.slice(0, span.start) + newText + source.text.slice(span.end);
    if (!isBetter(document.analyse(text), analysis, diagnostic)) return [];
    return {
      title: `Replace with \`${newText}\``,
      kind: "quickfix",
      diagnostics: editorDiagnostics([diagnostic], source, uri),
      edit: { changes: { [uri]: [{ range: rangeOf(source, span), newText }] } },
    };
  });
}

/** Returns the code that a hint or message proposes in place of the marked text. */
function proposedCode({ hint = "", message }: Diagnostic): string | undefined {
  const [, code] = /^(?:did you mean|write) `([^`…]+)`/.exec(hint) ?? /^write `([^`…]+)`, not /.exec(message) ?? [];
  return code;
}

/**
 * True if a text has fewer diagnostics of the kind that is corrected. A phase of the compiler runs only if the earlier
 * ones find no error, so the first phase that differs decides. Warnings come last.
 */
function isBetter(after: Analysis, before: Analysis, corrected: Diagnostic): boolean {
  const phases = [
    ({ parsed }: Analysis) => parsed.diagnostics.length,
    (analysis: Analysis) => analysis.nameAndTypeErrors.length,
    ({ compilation }: Analysis) => compilation.diagnostics.filter(isError).length,
    ({ compilation }: Analysis) => (isError(corrected) ? 0 : compilation.diagnostics.length),
  ];
  const count = phases.find((each) => each(after) !== each(before));
  return count !== undefined && count(after) < count(before);
}
