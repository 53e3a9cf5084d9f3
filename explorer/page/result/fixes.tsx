import type { CodeAction } from "everystep";
import { applyRepair } from "../../../src/check/report/advice/suggestion.js";
import { rangeOf, spanOf } from "../../../src/core/base/editor/positions.js";
import { Source } from "../../../src/core/base/source.js";
import { isSameDatum } from "../../../src/core/report/plain-data.js";
import { editableFiles, isTla, seenFrom, textOf } from "../../spec-texts.js";
import type { SpecInput } from "../../types.js";
import type { Diagnosed } from "../../worker/language-service.js";
import type { SpecError } from "../../worker/spec-error.js";
import { isEmbedded } from "../session/embedded.js";
import type { Session } from "../session/session.js";
import { Prose } from "../widgets/prose.jsx";
import { type Latest, useLatest } from "./use-latest.js";

type Fixes = Latest<readonly CodeAction[]>;

export function diagnoseFile({ workers: { service } }: Session, spec: SpecInput, file: string): Promise<Diagnosed> {
  return isTla(spec) ? service.call("diagnoseTla", { spec, file }) : service.call("diagnose", seenFrom(spec, file));
}

/** Returns the fixes in the files that have these errors. An embedded page leaves them to the editor of its host. */
export function useFixes(session: Session, errors: readonly SpecError[]): Fixes | undefined {
  const open = session.spec.value;
  const hasError = (name: string): boolean => errors.some(({ code, file = open.file }) => code && file === name);
  const files = isEmbedded ? [] : editableFiles(open).filter(hasError);
  return useLatest(session, files.join(), async (spec) => {
    const replies = await Promise.all(files.map((file) => diagnoseFile(session, spec, file)));
    return replies.flatMap(({ fixes }) => fixes);
  });
}

interface Props {
  readonly session: Session;
  readonly error: SpecError;
  readonly fixes: Fixes;
}

/** Applies the fix of an error, and checks again. It is disabled while the fix is for an earlier text. */
export function FixButton({ session, error, fixes: { spec, value: all } }: Props) {
  const file = error.file ?? spec.file;
  const fix = all.find(
    ({ edit, diagnostics: [of] }) =>
      file in edit.changes && of?.code === error.code && isSameDatum(of?.range, error.range),
  );
  const edits = fix?.edit.changes[file] ?? [];
  const [first] = edits;
  if (fix === undefined || first === undefined) return null;
  const apply = (): void => {
    if (session.spec.peek() !== spec) return;
    const old = new Source(file, textOf(spec, file));
    const repairs = edits.map(({ range, newText }) => ({ label: fix.title, span: spanOf(old, range), text: newText }));
    const text = repairs.reduceRight(applyRepair, old.text);
    const end = spanOf(old, first.range).start + first.newText.length;
    const range = rangeOf(new Source(file, text), { start: end - first.newText.trimStart().length, end });
    session.edit(file, text);
    session.edits.showFile(file);
    // On a touch screen, the focus would open the keyboard.
    session.line.value = { line: range.start.line + 1, range, isQuiet: matchMedia("(pointer: coarse)").matches };
    session.edits.fixed = session.spec.peek();
    session.check().catch(session.reportError);
  };
  return (
    <button type="button" class="diagnostic-fix" disabled={session.spec.value !== spec} onClick={apply}>
      <Prose text={fix.title} />
    </button>
  );
}
