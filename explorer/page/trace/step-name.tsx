import type { TraceStep } from "everystep";
import { formatBriefStep } from "../../../src/check/report/messages/message-label.js";
import { asLabelStep } from "../../../src/core/contracts/label-step.js";
import { sanitize } from "../../../src/core/report/printable-text.js";
import { formatActor, formatChoices, formatLabels, formatStep } from "../../../src/core/report/step.js";

/** A step that was taken: the sentence of the spec first, then its name in the colour of its participant. */
export function StepName({ step: taken, hasChoices }: { readonly step: TraceStep; readonly hasChoices: boolean }) {
  const step = asLabelStep(taken);
  const text = formatBriefStep(step, hasChoices);
  const isBrief = text !== formatStep(step);
  const action = isBrief ? sanitize(step.name) : text;
  const actor = step.kind === "label" ? formatActor(step) : step.kind === "action" ? action : "lose";
  const rest = step.kind === "label" ? ` ${formatLabels(step)}` : text.slice(actor.length);
  // The message shows the names that `receive` binds.
  const isReceiving = step.messages.some(({ kind }) => kind === "receive");
  const name = (
    <>
      <span class="actor">{actor}</span>
      {isBrief ? <span class="message">{rest}</span> : rest}
      {(hasChoices || !(step.says || isBrief || isReceiving)) && formatChoices(step)}
    </>
  );
  if (!step.says) return name;
  return (
    <>
      {sanitize(step.says)} <span class="step-name">{name}</span>
    </>
  );
}

/** Names a step for a list under its process or action: `ask → give`, `Send(1, 2) with n = 3`. */
export function nameUnderActor(taken: TraceStep): string {
  const step = asLabelStep(taken);
  return (step.kind === "label" ? formatLabels(step) : formatBriefStep(step, true)) + formatChoices(step);
}
