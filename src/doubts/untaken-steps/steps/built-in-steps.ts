import { IDLE_STEPS } from "../../../engine/finding.js";
import { withoutRemarks } from "../../../engine/remark.js";
import type { CheckResult } from "../../../engine/result.js";
import { isInSync } from "../../../steps/modules/sync.js";
import { transitionSources } from "../../../typed/interpreter/semantics/successors.js";
import type { Model } from "../../../typed/ir/ir.js";

/** Omits the idle steps of `sync.steps`: a right program need not sleep at each of its semaphores. */
export function withoutBuiltInSteps(result: CheckResult, { source }: Model): CheckResult {
  return withoutRemarks(
    result,
    (each) => IDLE_STEPS.includes(each.code) && "span" in each && isInSync(each.span, source),
  );
}

export function listBuiltInSteps(model: Model): readonly string[] {
  const transitions = transitionSources(model).map(({ transition }) => transition);
  return transitions.filter(({ span }) => isInSync(span, model.source)).map(({ name, copyOf }) => copyOf ?? name);
}
