import type { TraceStep } from "everystep";
import { asLabelStep } from "../../../src/engine/label-step.js";
import { formatBriefStep } from "../../../src/report/messages/message-label.js";
import { formatChoices, formatLabels } from "../../../src/report/step.js";

/** Names a step for a list under its process or action: `ask → give`, `Send(1, 2) with n = 3`. */
export function nameUnderActor(taken: TraceStep): string {
  const step = asLabelStep(taken);
  return (step.kind === "label" ? formatLabels(step) : formatBriefStep(step, true)) + formatChoices(step);
}
