import { describeBranches } from "../interpreter/explain/step.js";
import { decodeState } from "../interpreter/semantics/decode-state.js";
import { Interpreter } from "../interpreter/semantics/interpreter.js";
import { programOf } from "../interpreter/semantics/program.js";
import { executedSpans } from "../model/executed-spans.js";
import type { Model } from "../model/ir.js";
import { isSameDatum } from "../report/plain-data.js";
import type { Span } from "../source.js";
import { toDatum } from "../values/datum.js";
import type { StepperState, StepperStep } from "./stepper.js";

/** Returns the parts of the spec's text that ran in a step. If several branches have its effect, the first counts. */
export function executedText(model: Model, before: StepperState, { step, state }: StepperStep): readonly Span[] {
  const branch = describeBranches(new Interpreter(programOf(model)), decodeState(before.values, model)).find(
    (each) => isSameDatum(each.step, step) && isSameDatum(each.next?.values.map(toDatum), state?.values),
  );
  return executedSpans(model, step, branch?.executed ?? []);
}
