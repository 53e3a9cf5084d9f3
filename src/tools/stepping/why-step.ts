import { whyDisabled } from "../../check/disabled-steps.js";
import { formatBlockedLines } from "../../check/report/blocked-steps.js";
import type { TraceStep } from "../../core/contracts/result.js";
import { formatProcess } from "../../core/report/algorithm-state.js";
import { joinWords } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import { actionsOf, engineOf } from "./engine-of.js";
import type { Stepper, StepperState, StepperStep } from "./stepper.js";

/*
 * The answer of a walk to `why Win(1)`, for an action or a process. `Win` and `Win(_)` mean all its instances.
 *
 *     Win(1) is not enabled here:
 *          Win(1), line 6: Cardinality(votes[n]) >= 2 — Cardinality(votes[n]) is 1
 */

/** `steps`: those that are enabled. Returns undefined if the text names no action or process. */
export function explainStep(
  text: string,
  { model }: Stepper,
  state: StepperState,
  steps: readonly StepperStep[],
  style: Style,
): string[] | undefined {
  const wanted = text.replace(/\s/g, "");
  const name = wanted.replace(/\(.*/, "");
  const aroundWildcards = wanted.split(/(?<=[(,])_(?=[,)])/);
  const pattern = new RegExp(`^${aroundWildcards.map(RegExp.escape).join(".+")}(\\(|$)`);
  const callsOf = (step: TraceStep): string[] =>
    [step, step.process ?? []].flat().map((each) => formatProcess(each).replace(/\s/g, ""));
  const isWanted = (step: TraceStep): boolean => callsOf(step).some((call) => pattern.test(call));
  const subject = style.strong(sanitize(text));

  const numbers = steps.flatMap(({ step }, at) => (isWanted(step) && !step.isCrash ? `${at + 1}` : []));
  if (numbers.length > 0) return ["", `${subject} is enabled here: step ${joinWords(numbers, "or")} takes it.`];

  // A branch that ends at an empty set has not yet chosen all its arguments.
  const isOnTheWay = (step: TraceStep): boolean =>
    callsOf(step).some((call) => call === name || wanted.startsWith(call.replace(/\)$/, ",")));
  const engine = engineOf(model);
  const waits = whyDisabled(
    engine,
    engine.stateOf(state.values),
    ({ step, leadsTo }) => isWanted(step) || (step.name === name ? isOnTheWay(step) : leadsTo?.(name) === true),
  );
  if (waits.length > 0) return ["", `${subject} is not enabled here:`, ...formatBlockedLines(waits, style)];

  const others = [...actionsOf(model), ...(model.processes ?? []), ...steps.map(({ step }) => step)];
  const processes = engine.actions?.positions(engine.stateOf(state.values)).map(({ process }) => process) ?? [];
  if (![...others, ...processes].some((each) => each.name === name)) return undefined;
  const causes = "Its arguments are not in their sets, or its process is done or at another label.";
  return ["", `${subject} is not enabled here, and no condition of it is reached.`, causes];
}
