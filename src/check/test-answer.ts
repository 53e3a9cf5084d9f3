/* When the traces of an incomplete search are enough for a test. features/endless/end-search.ts ends such a search. */
import type { ChosenModel, Expectation } from "../core/base/claims.js";
import { gapsOf } from "../core/contracts/remarks/gap.js";
import type { CheckResult, ClaimResult } from "../core/contracts/result.js";
import { isFromLasso } from "../core/verdict/trace.js";
import { compareExpectations, listUnmet } from "./expectations.js";

/** Returns a sentence for each unmet expectation of a `model`, and the claims that may stay undecided and do. */
export function compareModel(result: CheckResult, tested: ChosenModel, unreduced?: CheckResult) {
  const isOpen = ({ kind, status }: ClaimResult): boolean => kind === "deadlock" && status === "undecided";
  const mayStayOpen = hasEndedAtAnswer(result, tested) && tested.expectations.every(({ kind }) => kind !== "deadlock");
  const open = mayStayOpen ? result.claims.filter(isOpen) : [];
  const claims = result.claims.filter((claim) => !open.includes(claim));
  const isWhole = result.cut === undefined && gapsOf(undefined, result.gaps).length === 0;
  const undecided = [...open.map(({ name }) => name), ...(isWhole ? [] : ["errors"])];
  return { failures: listUnmet({ ...result, claims }, tested, unreduced), undecided };
}

/** True if the result contradicts no expectation, but leaves some undecided. No longer search would decide them. */
export function isOpenByGaps(result: CheckResult, tested: ChosenModel): boolean {
  // A constraint, a bound, a sample or the lack of an initial state leaves a claim undecided without a gap.
  const hasEnded = result.status === "incomplete" && result.cut === undefined;
  if (!(hasEnded || result.gaps) || hasSurprise(result, tested)) return false;
  const outcomes = compareExpectations(result, tested);
  const isOpen = (name: string): boolean => {
    const parts = result.claims.filter((claim) => claim.name === name);
    if (hasEnded && parts.some(({ status }) => status === "undecided")) return true;
    return gapsOf(name, result.gaps).length > 0 && !parts.some(isFound);
  };
  return tested.expectations.every(
    (each, at) => outcomes[at]?.passed || (!("count" in each) && isOpen("claim" in each ? each.claim : "deadlock")),
  );
}

/** True unless a model expects a count, or the length of a shortest trace. Only the first search can show those. */
export function acceptsAnyTrace(tested: ChosenModel | undefined): boolean {
  const isCounted = (each: Expectation): boolean => "count" in each || ("steps" in each && each.steps !== undefined);
  return tested?.expectations.some(isCounted) !== true;
}

/** A test has no other limit on states. */
export function hasEndedAtAnswer(result: CheckResult, tested: ChosenModel): boolean {
  return result.cut?.kind === "max-states" && isAnswered(result, tested);
}

/** True if no further state can change whether a model passes, except by a failure that it does not name. */
export function isAnswered(result: CheckResult, tested: ChosenModel): boolean {
  return hasSurprise(result, tested) || (tested.expectations.some(isFailure) && hasAllTraces(result, tested));
}

/** True if a model fails, however far the search goes. */
export function hasSurprise({ faults, claims }: CheckResult, tested: ChosenModel): boolean {
  return faults.length > 0 || claims.some((claim) => isSurprise(claim, tested));
}

/** True for a violation or a witness, also if its trace is left out. */
export function isFound({ kind, status, trace }: ClaimResult): boolean {
  return trace !== undefined || (status === "fails" && kind !== "reachable");
}

/** True if a claim has a trace that the model rules out. */
function isSurprise(claim: ClaimResult, { expectations }: ChosenModel): boolean {
  const { kind, name } = claim;
  const isExpected = expectations.some((each) =>
    kind === "deadlock" ? each.kind === kind : each.kind === "fails" && each.claim === name,
  );
  return isFound(claim) && isExpected === (kind === "reachable");
}

/** A trace of another length is an answer too. But a larger graph may have a shorter lasso. */
export function hasAllTraces(result: CheckResult, tested: ChosenModel): boolean {
  const outcomes = compareExpectations(result, tested);
  const hasShortestTrace = (expected: Expectation): boolean =>
    expected.kind === "fails" &&
    result.claims.some(({ name, trace }) => name === expected.claim && trace !== undefined && !isFromLasso(trace));
  return tested.expectations.every((expected, at) => outcomes[at]?.passed || hasShortestTrace(expected));
}

function isFailure({ kind }: Expectation): boolean {
  return kind === "fails" || kind === "deadlock";
}
