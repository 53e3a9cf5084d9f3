import { present } from "../../../base/present.js";
import type { StampVariant } from "../../../engine/language.js";
import { listRemarks, replaceRemarks, subjectOf } from "../../../engine/remark.js";
import type { Doubt } from "../../../engine/remarks/doubt.js";
import type { CheckResult } from "../../../engine/result.js";
import type { InterpretedEngine } from "../../../steps/engine.js";
import { asWritten, type Model } from "../../../steps/model.js";
import { hasInstants } from "../../../steps/time/instants.js";
import { programOf } from "../../../typed/interpreter/semantics/program.js";
import { allSteps } from "../../../typed/ir/steps.js";
import { slotsWrittenIn } from "../../../typed/program/program.js";
import { findIdleSteps, withUntakenBranches } from "../findings.js";
import { listBuiltInSteps, withoutBuiltInSteps } from "./built-in-steps.js";
import { withIdleSplitSteps } from "./idle-steps.js";
import { SwitchedOff, withoutSwitchedOff } from "./switched-off.js";
import { findUncalledProcedures } from "./uncalled-procedures.js";
import { findUntakenArms } from "./untaken-arms.js";

export const untakenSteps: Doubt<Model> = {
  find: findIdleSteps,
  review: (result, { model, counters }) =>
    withIdleSplitSteps(withoutInstantStores(result, model), counters.arms ?? [], model),
  renumbered: { carry: (found, variant) => (variant.hasSets ? withoutIdleSteps(found, variant) : found) },
};

/** The smaller parts of the text that never run. Also withdraws the steps that are idle on purpose. */
export const untakenCode: Doubt<Model, InterpretedEngine> = {
  find: (_, { original }) => findUncalledProcedures(asWritten(original)),
  review(result, search) {
    const { model, program } = search.engine;
    const written = model.memory ? programOf(model.memory.original) : program;
    const noted = withUntakenBranches(result, search, (taken) => findUntakenArms(written, taken));
    return withoutSwitchedOff(withoutBuiltInSteps(noted, model), written);
  },
  excuse(model, idle) {
    const [steps, builtIn] = [new SwitchedOff(programOf(model)), listBuiltInSteps(model)];
    return idle.filter((name) => builtIn.includes(name) || steps.needsFlag(name));
  },
};

/** A step that replaces one old instant by another changes nothing in the ages. */
function withoutInstantStores(found: CheckResult, { time }: Model): CheckResult {
  if (time === undefined) return found;
  const { original } = time;
  const isOfInstants = (slot: number): boolean => hasInstants(present(original.variables[slot]).type);
  const storing = allSteps(original).filter(({ body }) => slotsWrittenIn(body, original).some(isOfInstants));
  const findings = listRemarks("finding", found).filter(
    ({ code, span }) => code !== "step changes nothing" || !storing.some((each) => each.span.start === span?.start),
  );
  return replaceRemarks("finding", found, findings);
}

/** A step that only removes a message changes nothing in a set. */
function withoutIdleSteps(found: CheckResult, { transfers = [] }: StampVariant): CheckResult {
  const findings = listRemarks("finding", found).filter(
    (each) => each.code !== "step changes nothing" || !transfers.includes(subjectOf(each)),
  );
  return replaceRemarks("finding", found, findings);
}
