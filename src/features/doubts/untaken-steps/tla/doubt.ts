import { replaceRemarks } from "../../../../core/contracts/remark.js";
import type { Doubt } from "../../../../core/contracts/remarks/doubt.js";
import type { TlaModel } from "../../../../tla/engine/model.js";
import { findIdleSteps, withUntakenBranches } from "../findings.js";
import { listDeliberate, withoutDeliberate } from "./idle-actions.js";
import { findUntakenArms } from "./untaken.js";

export const untakenSteps: Doubt = { find: findIdleSteps };

/** The disjuncts and cases that are never taken. Also withdraws the steps that are idle on purpose. */
export const untakenCode: Doubt<TlaModel> = {
  review(result, search) {
    // `everystep tlc` reports neither, and the causes take a twentieth of a short check of a large spec.
    if (search.model.machine.options.staysInConstraints) return result;
    const noted = withUntakenBranches(result, search, (taken) => findUntakenArms(search.model, taken));
    return replaceRemarks("finding", noted, withoutDeliberate(search.model.machine, noted));
  },
  excuse: ({ machine }, idle) => listDeliberate(machine, idle),
};
