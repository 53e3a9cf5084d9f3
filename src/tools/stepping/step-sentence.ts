import { drawSpaceTime } from "../../check/report/messages/space-time-diagram.js";
import { type LazyAccounts, lazyAccountsOf } from "../../check/report/steps/step-account.js";
import { formatOutcome } from "../../check/report/steps/step-phrases.js";
import type { Trace, TraceStep } from "../../core/contracts/result.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatCalls, formatChoices, formatMessages, formatStep, formatWaitingWrites } from "../../core/report/step.js";

/** Returns the sentence of a step, or else its name with what it did; undefined if the step records neither. */
export function sentenceOf(step: TraceStep): string | undefined {
  if (step.says !== undefined)
    return step.kind === "label" ? `${formatStep(step)} — ${sanitize(step.says)}` : sanitize(step.says);
  const phrases = [
    ...(step.effects ?? []).map(sanitize),
    ...formatWaitingWrites(step),
    ...formatMessages(step),
    ...formatCalls(step),
  ];
  return phrases.length === 0 ? undefined : `${formatStep(step)} — ${phrases.join(", ")}`;
}

const accounts = new WeakMap<Trace, LazyAccounts>();

/** Lists what the step that leads to a state does. */
export function phrasesOf(trace: Trace, state: number): readonly string[] {
  const account = accounts.getOrInsertComputed(trace, () => lazyAccountsOf(trace, drawSpaceTime(trace)))(state);
  return account === undefined ? [] : formatOutcome(account);
}

/** Names a step among the branches of its action. Unlike its bindings, its phrases name the receivers. */
export function formatBranch(step: TraceStep, phrases: readonly string[]): string {
  const isSending = phrases.length > 0 && step.messages.some(({ kind }) => kind === "send");
  return isSending ? `\`${formatStep(step)}\` ${phrases.join(", ")}` : `\`${formatStep(step)}${formatChoices(step)}\``;
}
