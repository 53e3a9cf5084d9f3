import { present } from "../../../core/base/present.js";
import { cover, type Source } from "../../../core/base/source.js";
import { applyEdits } from "../../../core/contracts/crash-caveat.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Remark } from "../../../core/contracts/remark.js";
import type { Wait } from "../../../core/contracts/result.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { languageOf } from "../../../speed/language.js";
import { wordsOf } from "../doubt-words/index.js";
import { formatRemarkSentence } from "../remarks/format.js";
import type { Suggestion } from "./suggestion.js";

/* Turns the repairs of remarks into advice, with a button if the words of the doubt have one. */

export function adviseOnRemark({ code, repair, evidence, details }: Remark, source: Source): readonly Suggestion[] {
  if (repair === undefined) return [];
  const offer: Suggestion = offerRepair({ code, repair }, source)[0] ?? { text: sanitize(repair.advice) };
  if (evidence?.model === undefined || offer.repair === undefined) return [offer];
  const model = details?.twin ?? evidence.model;
  const isNew = model === evidence.model;
  const remedy = isNew ? `add \`${repair.edits.at(-1)?.text.trim()}\`` : `choose the model \`${model}\``;
  const text = sanitize(`${wordsOf(code).reasonForModel ?? ""} To check that, ${remedy}.`);
  const edit = isNew ? offer.repair : { ...offer.repair, text: "" };
  return [{ text, repair: { ...edit, model, isLaterFailure: !evidence.isRepaired } }];
}

export function adviseOnWaits(waits: readonly Wait[], model: Outline): readonly Suggestion[] {
  return languageOf(model)
    .doubts.flatMap((doubt) => doubt.adviseOnWaits?.(model, waits) ?? [])
    .flatMap((cause) => [{ text: formatRemarkSentence(cause) }, ...adviseOnRemark(cause, model.source)]);
}

/** Returns the repair as one edit. */
export function offerRepair({ code, repair }: Pick<Remark, "code" | "repair">, source: Source): Suggestion[] {
  const label = wordsOf(code).button;
  if (label === undefined || !repair?.edits.length) return [];
  const { advice, edits } = repair;
  const span = cover(present(edits[0]).span, present(edits.at(-1)).span);
  // The edits of an imported file get no button.
  if (span.end > source.text.length) return [{ text: sanitize(advice) }];
  const text = applyEdits(source.text.slice(0, span.end), edits).slice(span.start);
  return [{ text: sanitize(advice), repair: { label, span, text } }];
}
