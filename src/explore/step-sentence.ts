import type { Trace, TraceStep } from "../engine/result.js";
import { drawSpaceTime, type SpaceTimeDiagram } from "../report/messages/space-time-diagram.js";
import { describeStep } from "../report/messages/step-description.js";
import { sanitize } from "../report/printable-text.js";
import { formatCalls, formatMergedChoices, formatMessages, formatStep } from "../report/step.js";

/** Returns the sentence of a step, or else its name with what it did; undefined if the step records neither. */
export function sentenceOf(step: TraceStep): string | undefined {
  if (step.says !== undefined)
    return step.kind === "label" ? `${formatStep(step)} — ${sanitize(step.says)}` : sanitize(step.says);
  const phrases = [...(step.effects ?? []).map(sanitize), ...formatMessages(step), ...formatCalls(step)];
  return phrases.length === 0 ? undefined : `${formatStep(step)} — ${phrases.join(", ")}`;
}

const diagrams = new WeakMap<Trace, SpaceTimeDiagram>();

/** Lists the messages of the step that leads to a state, and its effects unless it has a sentence. */
export function phrasesOf(trace: Trace, state: number): readonly string[] {
  const diagram = diagrams.get(trace) ?? drawSpaceTime(trace, undefined);
  diagrams.set(trace, diagram);
  return describeStep(trace, diagram, state).map(({ text }) => text);
}

/** Names a step among the branches of its action. Unlike its bindings, its phrases name the receivers. */
export function formatBranch(step: TraceStep, phrases: readonly string[]): string {
  const isSending = phrases.length > 0 && step.messages.some(({ kind }) => kind === "send");
  return isSending
    ? `\`${formatStep(step)}\` ${phrases.join(", ")}`
    : `\`${formatStep(step)}${formatMergedChoices(step)}\``;
}
