import { present } from "../../../../core/base/present.js";
import type { StampVariant } from "../../../../core/contracts/language.js";
import { listRemarks, replaceRemarks, subjectOf } from "../../../../core/contracts/remark.js";
import type { Doubt } from "../../../../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../../../../core/contracts/result.js";
import type { InterpretedEngine } from "../../../../core/interpreter/engine.js";
import { programOf } from "../../../../core/interpreter/semantics/program.js";
import { hasInstants } from "../../../../core/language/lower/time/instants.js";
import { asWritten, type Model } from "../../../../core/language/model.js";
import { slotsWrittenIn } from "../../../../core/model/program/program.js";
import { allSteps } from "../../../../core/model/steps.js";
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
