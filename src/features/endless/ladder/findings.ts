import { withCaveats } from "../../../check/caveats.js";
import { searchToEnd } from "../../../check/check-claims.js";
import { type Check, withChanges } from "../../../check/options.js";
import { withoutRemarksOn } from "../../../check/outcome/carry-remarks.js";
import { present } from "../../../core/base/present.js";
import { emptiedClaimOf, IDLE_FAIRNESS } from "../../../core/contracts/finding.js";
import { NO_PLACE, noteOn } from "../../../core/contracts/note.js";
import { excerptOf, type Outline } from "../../../core/contracts/outline.js";
import {
  isInGroup,
  listRemarks,
  type Remark,
  remarkOn,
  subjectOf,
  withoutRemarks,
} from "../../../core/contracts/remark.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { statusOfClaims } from "../../../core/verdict/grant-holds.js";
import { languageOf } from "../../../speed/language.js";
import type { Ground, RungSearch } from "./climb.js";

const IDLE_PARTS = ["left side never true", "leads from nowhere", "always over an empty set"];

/** Returns the result of a search as it would be if the spec had its bounds as constraints. */
export function withoutMarks({ found, written }: RungSearch, model: Outline): CheckResult {
  const probes = [...written.probes.values()];
  const unprobed = probes.reduce((result, probe) => withoutRemarksOn(probe, result), found);
  const claims = found.claims.slice(0, 1 + model.claims.length);
  const status = statusOfClaims(claims, found.faults.length > 0);
  return withoutRemarks({ ...unprobed, claims, status }, ({ details }) => details?.isOfRung === true);
}

/** Adds what the doubts find in their copies of the spec, within the bounds of a search. */
export function withDoubtsWithin(
  searched: CheckResult,
  { given, written }: RungSearch,
  { model, options, clock }: Ground,
): Promise<CheckResult> {
  const addBounds = (base: Outline): Outline => {
    const hasBounds = base.constraints.some(({ name }) => written.limits.includes(name));
    const rungs = hasBounds ? undefined : languageOf(base).bounding?.rungs(base);
    return rungs?.within(given, { base, watched: [], probed: [] }).model ?? base;
  };
  // A copy of the spec that is compiled from its text lacks the bounds.
  const checkCopy: Check = (copy, own) => searchToEnd(addBounds(copy), own);
  // The claims of these results hold within the bounds, so none of them may be reported.
  const silent = withChanges(options, { request: { reduce: false }, session: { onProvisional: undefined } });
  return withCaveats(searched, addBounds(model), silent, clock, checkCopy);
}

/** Returns the remarks that the report of a single rung has. */
export function listRemarksOfRung(result: CheckResult, { axes, written }: RungSearch, model: Outline): Remark[] {
  const remarks = result.remarks.filter((each) => !isInSentence(each));
  const raised = written.raised.map((name) => {
    const message = `a bound is raised for ${name}: a variable with several counters gets their greatest bound`;
    return remarkOn("bound raised", { claims: [], span: NO_PLACE, message });
  });
  return [...raised, ...(axes.length === 0 ? remarks : asCutByBounds(remarks, model))];
}

/** True if the sentences about the rung say the same. */
function isInSentence(remark: Remark): boolean {
  return remark.code === "cut off by a constraint" || remark.code === "branch never taken";
}

/** A step or a part of a claim may be idle only because of the bounds, so it gets a note. An empty claim does not. */
export function asCutByBounds(remarks: readonly Remark[], model: Outline): Remark[] {
  const isIdlePart = (finding: Remark) => IDLE_PARTS.includes(finding.code);
  const idle = listRemarks("finding", { remarks }).filter(isIdlePart);
  const isTested = (claim: string): boolean => {
    const spans = idle.flatMap((each) => (emptiedClaimOf(each) === claim ? each.span : []));
    return present(languageOf(model).bounding).rungs(model).isTestedDespite(claim, spans);
  };
  return remarks.flatMap((remark): Remark | [] => {
    if (!isInGroup("finding", remark)) return remark;
    const { code, span } = remark;
    const name = subjectOf(remark);
    // The steps of that fairness have their notes.
    if (IDLE_FAIRNESS.includes(code)) return [];
    if (code === "step never taken" || code === "label never reached" || code === "step changes nothing") {
      const lack = code === "step changes nothing" ? "changes nothing" : "is never taken";
      return noteOn("branch never taken", { name, message: `${name} ${lack} within the bounds`, span });
    }
    if (!isIdlePart(remark) || !isTested(name)) return remark;
    const lack = code === "always over an empty set" ? "ranges over an empty set" : "is never true";
    const message = `in ${name}, \`${excerptOf(span, model)}\` ${lack} within the bounds`;
    return noteOn("idle part", { name, message, span });
  });
}
