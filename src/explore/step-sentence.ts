import type { TraceStep } from "../engine/result.js";
import { sanitize } from "../report/printable-text.js";
import { formatMergedChoices, formatMessages, formatStep } from "../report/step.js";

/** Returns the sentence of a step, or else its name with what it did; undefined if the step records neither. */
export function sentenceOf(step: TraceStep): string | undefined {
  if (step.says !== undefined)
    return step.kind === "label" ? `${formatStep(step)} — ${sanitize(step.says)}` : sanitize(step.says);
  const deeds = [...(step.effects ?? []).map(sanitize), ...formatMessages(step)];
  return deeds.length === 0 ? undefined : `${formatStep(step)} — ${deeds.join(", ")}`;
}

/** Names a step among the branches of its action. A value that it sends stands with its receiver. */
export function formatBranch(step: TraceStep): string {
  const isSending = step.messages.some(({ kind }) => kind === "send");
  if (!isSending) return `\`${formatStep(step)}${formatMergedChoices(step)}\``;
  return `\`${formatStep(step)}\` ${formatMessages(step).join(", ")}`;
}
