import { excerptOf } from "../../engine/outline.js";
import { isInGroup, type Remark, remarkOn, subjectOf, withoutRemarks, withRemarks } from "../../engine/remark.js";
import type { Amendment, Doubt, Question } from "../../engine/remarks/doubt.js";
import type { CheckResult, ClaimResult } from "../../engine/result.js";
import type { Model } from "../../steps/model.js";
import { TICKS } from "../../steps/names/time.js";
import { TICK } from "../../steps/time/tick.js";
import { assumeWholeTicks, withHalfTicks } from "../../steps/time/time.js";
import { faultsOf, hasPassed, listAskedClaims } from "../shared/claims.js";

/*
 * Whole ticks do not cover real time: `now > t + 1` can be true before `now >= t + 2`. So the claims are checked again
 * with each duration doubled. A violation there is one in real time, and leaves its claim undecided.
 */

/** The search gets as many states as the first one, and at least these. */
const MIN_STATES = 100_000;

export const halfTicks: Doubt<Model> = {
  assumptions: assumeWholeTicks,
  // If nothing ages, time passes without a step.
  review: (result, { model }) =>
    withoutRemarks(result, (each) => isInGroup("finding", each) && subjectOf(each) === TICK && !!model.time),
  questions: (first, model) => (first.exact ? askForHalfTicks(first, model) : []),
  sought: "violations between ticks",
};

function askForHalfTicks(first: CheckResult, model: Model): readonly Question[] {
  const { time, chosen, tree } = model;
  // More behaviours cannot break a `reachable`.
  const claims = listAskedClaims(first).filter(
    (name) => !model.claims.some((each) => each.name === name && each.kind === "reachable"),
  );
  const isDiscrete = chosen?.expectations.some((each) => each.kind === "holds" && each.within.includes(TICKS));
  if (
    time === undefined ||
    claims.length === 0 ||
    (isDiscrete && !model.constraints.some(({ name }) => name === TICKS))
  )
    return [];
  const span = time.countsTicks ?? tree.spec.name.span;
  const leaveOpen = (reason: string, open = claims): Amendment => {
    const message = `half ticks are not covered, because ${reason}`;
    return (result) => withRemarks(result, [remarkOn("half ticks undecided", { claims: open, span, message })]);
  };
  const answer: Question["answer"] = async (check) => {
    if (time.countsTicks) return leaveOpen(`\`${excerptOf(span, model)}\` counts whole ones`);
    const halved = withHalfTicks(time.original);
    if (halved === undefined) return leaveOpen("the durations are too long");
    const maxStates = Math.max(first.counts.states, MIN_STATES);
    const found = await check(halved, claims, { maxStates });
    const asked = found.claims.filter(({ name }) => claims.includes(name));
    const broken = asked.filter((claim) => claim.status === "fails" || faultsOf(claim, found).length > 0);
    if (broken.length > 0) return (result) => withViolation(result, broken, found, span);
    const open = asked.filter((claim) => !hasPassed(claim, found)).map(({ name }) => name);
    const count = found.counts.states.toLocaleString("en-US");
    return open.length === 0 ? (result) => result : leaveOpen(`their search was cut off at ${count} states`, open);
  };
  return [
    {
      name: "half ticks",
      doubt: { search: "the search with half ticks", claims },
      answer,
      leaveOpen: (reason) => leaveOpen(reason),
    },
  ];
}

function withViolation(
  result: CheckResult,
  broken: readonly ClaimResult[],
  found: CheckResult,
  span: Remark["span"],
): CheckResult {
  const names = broken.map(({ name }) => name);
  const reason = "whole ticks show no violation, but half ticks do";
  const repair =
    "If time is continuous, this is a bug of the design. Only if the real system does all its steps on the ticks of " +
    "one clock, say so in the model: `holds I within ticks`.";
  const claims = result.claims.map(
    (claim): ClaimResult =>
      names.includes(claim.name) ? { ...claim, status: "undecided", within: [], reason } : claim,
  );
  const failed = broken.filter(({ status }) => status === "fails");
  const evidence = { claims: failed, faults: found.faults, premise: "with ticks of half the length" };
  const remark = remarkOn("fails between ticks", { claims: names, span, message: reason, evidence });
  const gaps = [...(result.gaps ?? []), { code: remark.code, reason, repair, claims: names }];
  return withRemarks({ ...result, status: result.status === "fails" ? "fails" : "incomplete", claims, gaps }, [remark]);
}
