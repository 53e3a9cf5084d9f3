import { IDLE_STEPS } from "../../../../core/contracts/finding.js";
import { withoutRemarks } from "../../../../core/contracts/remark.js";
import type { CheckResult } from "../../../../core/contracts/result.js";
import { transitionSources } from "../../../../core/interpreter/semantics/successors.js";
import { isInSync } from "../../../../core/language/modules/sync.js";
import type { Model } from "../../../../core/model/ir.js";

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
