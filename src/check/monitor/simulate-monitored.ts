import { PENDING } from "../../core/contracts/history.js";
import type { Monitored } from "../../core/contracts/language.js";
import type { Outline } from "../../core/contracts/outline.js";
import { withRemarks } from "../../core/contracts/remark.js";
import type { SimulationResult } from "../../core/contracts/simulation-result.js";
import { restateFailures, restateTrace, withoutLinearizable } from "./monitored.js";

/** @param share of the time limit */
type Simulate = (model: Outline, share: number) => Promise<SimulationResult>;

/** Takes the runs with monitors. If these leave out a claim, or their bound can end a run, repeats them without. */
export async function simulateMonitored(
  model: Outline,
  monitored: Monitored,
  simulate: Simulate,
): Promise<SimulationResult> {
  const hasLeftOut = monitored.seeStuttering.length > 0;
  const isShared = hasLeftOut || monitored.model.constraints.some(({ name }) => name === PENDING);
  const found = await simulate(monitored.model, isShared ? 0.5 : 1);
  const isViolated = found.status === "fails";
  const remarks = (isViolated ? found.claims : found.checked).flatMap(({ name }) =>
    monitored.remarksOn(name, isViolated),
  );
  const first: SimulationResult = {
    ...withRemarks(found, remarks),
    ...restateFailures(found, monitored),
    ...(found.shortened && { shortened: restateFailures(found.shortened, monitored) }),
    sample: found.sample && restateTrace(found.sample, monitored),
  };
  const isPartial = isShared || first.endings.constraint > 0;
  if (!isPartial || first.status === "fails" || first.stopped === "interrupted") return first;
  const plain = withoutLinearizable(model);
  const second = await simulate(plain, isShared ? 0.5 : 0);
  return second.status === "fails" ? second : first;
}
