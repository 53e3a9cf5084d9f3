import type { TraceStep } from "everystep";
import { sanitize } from "../../src/report/printable-text.js";
import { formatActor, formatMergedChoices, formatStep } from "../../src/report/step.js";

/** A step that was taken: the sentence of the spec first, then its name in the colour of its participant. */
export function StepName({ step, hasChoices }: { readonly step: TraceStep; readonly hasChoices: boolean }) {
  const text = formatStep(step);
  const actor = step.kind === "label" ? formatActor(step) : step.kind === "action" ? text : "lose";
  const name = (
    <>
      <span class="actor">{actor}</span>
      {text.slice(actor.length).replace(/^:/, "")}
      {(hasChoices || !step.says) && formatMergedChoices(step)}
    </>
  );
  if (!step.says) return name;
  return (
    <>
      {sanitize(step.says)} <span class="step-name">{name}</span>
    </>
  );
}
