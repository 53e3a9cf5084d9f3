import type { StepperStep } from "everystep";
import { formatBriefStep } from "../../../src/report/messages/message-label.js";
import { formatStep } from "../../../src/report/step.js";

/** Returns the description of a step for a list under its actor. An action with parameters keeps its name. */
export function textWithoutActor(step: StepperStep): string {
  const description = step.description.replace(formatStep(step.step), () => formatBriefStep(step.step, true));
  const text = textAfterActor({ ...step, description });
  if (step.step.kind === "lose") return step.description;
  return /^(\(| with )/.test(text) ? `${step.actor}${text}` : text.trimStart();
}

/** Returns the text after the actor: ` ask → give`, `(1, 2) — 1 writes to 2`. */
export function textAfterActor({ description, actor }: StepperStep): string {
  if (!description.startsWith(actor)) return ` ${description}`;
  return description.slice(actor.length).replace(/^(: | — )/, " ");
}
