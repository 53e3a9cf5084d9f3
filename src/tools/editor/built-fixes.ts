import type { Diagnostic } from "../../core/base/diagnostic.js";
import { rangeOf } from "../../core/base/editor/positions.js";
import type { CodeAction } from "../../core/base/editor/protocol.js";
import type { Span } from "../../core/base/source.js";
import { fixOf } from "../../core/language/errors/fixes.js";
import { RepairWriter } from "../../core/language/errors/repairs.js";
import { TypeDescriber } from "../../core/language/typing/describe-types.js";
import { Unifier } from "../../core/language/typing/unify.js";
import { editorDiagnostics } from "./diagnostics.js";
import type { Analysis, SpecDocument } from "./document.js";
import { isOwn } from "./imports.js";

/** Returns the fixes that the compiler builds for the errors in a part of the text. Each may have several edits. */
export function builtFixesIn(document: SpecDocument, { start, end }: Span): readonly CodeAction[] {
  const { analysis, source, uri } = document;
  return analysis.compilation.diagnostics.flatMap((diagnostic) => {
    const { span } = diagnostic;
    const build = diagnostic.source === undefined ? fixOf(diagnostic) : undefined;
    if (build === undefined || span === undefined || span.start > end || span.end < start) return [];
    const fix = build(
      analysis.table,
      new RepairWriter(analysis.compiled.typing.typed, new TypeDescriber(new Unifier())),
    );
    if (!fix.edits.every((edit) => isOwn(edit.span, source))) return [];
    const edits = fix.edits.toSorted((a, b) => a.span.start - b.span.start || a.span.end - b.span.end);
    const edited = edits.reduceRight(
      (text, edit) => text.slice(0, edit.span.start) + edit.text + text.slice(edit.span.end),
      source.text,
    );
    if (!isProgress(analysis, document.analyse(edited), diagnostic)) return [];
    return {
      title: fix.title,
      kind: "quickfix",
      diagnostics: [...editorDiagnostics([diagnostic], analysis.table, uri)],
      edit: { changes: { [uri]: edits.map((edit) => ({ range: rangeOf(source, edit.span), newText: edit.text })) } },
    };
  });
}

/** A new label or call may end a name, or show that a label is missing. Those errors of steps have fixes in turn. */
function isProgress(before: Analysis, after: Analysis, corrected: Diagnostic): boolean {
  const isOfLowering = before.nameAndTypeErrors.length === 0;
  const errorsOf = (each: Analysis) => (isOfLowering ? each.compilation.diagnostics : each.nameAndTypeErrors);
  const countSame = (each: Analysis): number => errorsOf(each).filter(({ code }) => code === corrected.code).length;
  const countOthers = (each: Analysis): number =>
    each.nameAndTypeErrors.filter(({ code }) => !code.startsWith("E05")).length;
  if (after.parsed.diagnostics.length > 0) return false;
  return countSame(after) < countSame(before) && countOthers(after) <= countOthers(before);
}
