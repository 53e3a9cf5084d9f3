import { hasStep } from "../../../../core/contracts/transition-system.js";
import { Runner } from "../../concrete/runner.js";
import type { ProofVerdict } from "../../result.js";
import { instanceOf, type Scope } from "./instances.js";

/** Returns the verdict on freedom from deadlock, if the trace of a violation ends in what a check calls a deadlock. */
export function confirmDeadlock(broken: ProofVerdict, scope: Scope): ProofVerdict | undefined {
  const { status, trace, constants } = broken;
  const last = trace?.states.at(-1);
  if (status !== "fails" || last === undefined || trace?.arbitrary) return undefined;
  const { size } = instanceOf(broken, scope);
  const { engine } = new Runner(scope.problem.at(size).model);
  const state = engine.stateOf(last.values);
  if (hasStep(engine.system, state) || engine.system.mayTerminate(state) !== false) return undefined;
  return { status, trace, waits: engine.blocked(state), size: broken.size, ...(constants && { constants }) };
}
