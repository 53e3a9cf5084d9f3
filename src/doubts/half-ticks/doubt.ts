import { excerptOf } from "../../engine/outline.js";
import { isInGroup, remarkOn, subjectOf, withoutRemarks, withRemarks } from "../../engine/remark.js";
import type { Amendment, Doubt, Question } from "../../engine/remarks/doubt.js";
import type { CheckResult, ClaimResult } from "../../engine/result.js";
import type { Model } from "../../steps/model.js";
import { TICKS } from "../../steps/names/time.js";
import { TICK } from "../../steps/time/tick.js";
import { assumeWholeTicks, withHalfTicks } from "../../steps/time/time.js";
import { hasPassed, listAskedClaims } from "../shared/claims.js";
import { findViolation, type Violation } from "./violation.js";

/*
 * Whole ticks do not cover real time: `now > t + 1` can be true before `now >= t + 2`. So the claims are checked again
 * with each duration doubled. A violation there is one in real time, and leaves its claim undecided.
 */

/** The search gets as many states as the first one, and at least these. */
export const MIN_STATES = 100_000;

export const halfTicks: Doubt<Model> = {
  assumptions: assumeWholeTicks,
  // If nothing ages, time passes without a step.
  review: (result, { model }) =>
    withoutRemarks(result, (each) => isInGroup("finding", each) && subjectOf(each) === TICK && !!model.time),
  questions: (first, model) => (first.exact ? askForHalfTicks(first, model) : []),
  sought: "violations between ticks",
};

/** True if the model says `within ticks`, and has no constraint of that name. */
export function isDiscrete({ chosen, constraints }: Model): boolean {
  const saysSo = chosen?.expectations.some((each) => each.kind === "holds" && each.within.includes(TICKS)) ?? false;
  return saysSo && !constraints.some(({ name }) => name === TICKS);
}

function askForHalfTicks(first: CheckResult, model: Model): readonly Question[] {
  const { time, tree } = model;
  // More behaviours cannot break a `reachable`, but they can reach one that fails.
  const passed = listAskedClaims(first);
  const claims = first.claims
    .filter(({ kind, name, status }) => (kind === "reachable" ? status === "fails" : passed.includes(name)))
    .map(({ name }) => name);
  if (time === undefined || claims.length === 0 || isDiscrete(model)) return [];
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
    const violation = findViolation(found, claims, span);
    if (violation) return (result) => withViolation(result, violation);
    const asked = found.claims.filter(({ name }) => claims.includes(name));
    const open = asked.filter((claim) => claim.status !== "fails" && !hasPassed(claim, found)).map(({ name }) => name);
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

function withViolation(result: CheckResult, { remark, gap }: Violation): CheckResult {
  const claims = result.claims.map(
    (claim): ClaimResult =>
      remark.claims.includes(claim.name) ? { ...claim, status: "undecided", within: [], reason: gap.reason } : claim,
  );
  const gaps = [...(result.gaps ?? []), gap];
  const hasFailure = result.faults.length > 0 || claims.some(({ status }) => status === "fails");
  return withRemarks({ ...result, status: hasFailure ? "fails" : "incomplete", claims, gaps }, [remark]);
}
