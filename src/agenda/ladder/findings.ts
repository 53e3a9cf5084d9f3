import type { Bounds } from "../../base/bounds.js";
import { present } from "../../base/present.js";
import { withCaveats } from "../../check/caveats.js";
import { checkClaims } from "../../check/check-claims.js";
import type { Check } from "../../check/options.js";
import { withoutRemarksOn } from "../../check/outcome/carry-remarks.js";
import { statusOfClaims } from "../../check/outcome/grant-holds.js";
import type { Outline } from "../../engine/outline.js";
import { type AnyRemark, isOfForm, withoutRemarks } from "../../engine/remark.js";
import { languageOf } from "../../languages.js";
import { carryRemarks } from "../renumbering/doubts.js";
import type { Climb } from "./climb.js";

/** Returns the remarks that a check would make if the spec had the bounds of a single rung as constraints. */
export async function listRemarksOfRung({ ground, latest, variant }: Climb, bounds: Bounds): Promise<AnyRemark[]> {
  const { model, options, clock } = ground;
  const { found, written } = present(latest);
  const probes = [...written.probes.values()];
  const unprobed = probes.reduce((result, probe) => withoutRemarksOn(probe, result), found);
  const claims = found.claims.slice(0, 1 + model.claims.length);
  const status = statusOfClaims(claims, found.faults.length > 0);
  const searched = withoutRemarks({ ...unprobed, claims, status }, (each) => "isOfRung" in each);

  const addBounds = (base: Outline): Outline => {
    const hasBounds = base.constraints.some(({ name }) => written.limits.includes(name));
    const rungs = hasBounds ? undefined : languageOf(base).rungs?.(base);
    return rungs?.within(bounds, { base, watched: [], probed: [] }).model ?? base;
  };
  // A copy of the spec that is compiled from its text lacks the bounds.
  const checkCopy: Check = (copy, own) => checkClaims(addBounds(copy), own);
  // The claims of these results hold within the bounds, so none of them may be reported.
  const silent = { ...options, onProvisional: undefined, reduce: false };
  const { remarks } = variant
    ? carryRemarks(searched, variant)
    : await withCaveats(searched, addBounds(model), silent, clock, checkCopy);
  return remarks.filter((each) => !isInSentence(each));
}

/** True if the sentences about the rung say the same. */
function isInSentence(remark: AnyRemark): boolean {
  return (
    remark.code === "cut off by a constraint" || (isOfForm("note", remark) && remark.code === "branch never taken")
  );
}
