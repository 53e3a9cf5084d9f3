import { isByEvents, MODEL_BOUNDS } from "../core/base/bounds.js";
import type { ChosenModel, Expectation } from "../core/base/claims.js";
import type { Span } from "../core/base/source.js";
import type { CheckVerdicts, ClaimResult } from "../core/contracts/result.js";
import { isGranted } from "../core/verdict/grant-holds.js";
import { isFromLasso, lengthOf } from "../core/verdict/trace.js";
import type { CheckOptions } from "./options.js";
import { CUT_WITHIN_BOUNDS, findCovering } from "./outcome/accept-bounds.js";
import { isCutByMachine } from "./outcome/unfinished.js";
import { DISABLED, isAboutSteps } from "./symmetry-reduction.js";

/** The outcome of an expectation. Some expectations apply to every model and are not written. */
export interface ExpectationOutcome {
  /** The expectation as a model would write it: `fails Together in 7 steps`. */
  readonly text: string;
  /** Undefined if the expectation is not written. */
  readonly span: Span | undefined;
  readonly passed: boolean;
  /** The actual outcome, in one sentence without a full stop; undefined if the expectation passed. */
  readonly message: string | undefined;
}

/**
 * Compares a result with the expectations of a model. The search must have continued after violations (`continue`). An
 * unexpected deadlock and every failed assertion or error of the spec are failed outcomes of their own.
 *
 * @param unreduced the same check without symmetry. Its counts and the lengths of its lassos are accepted, too. Without
 *   it, a reduced check of claims about steps or behaviours passes if only that check could show a mismatch
 */
export function compareExpectations(
  result: CheckVerdicts,
  model: ChosenModel,
  unreduced?: CheckVerdicts,
): readonly ExpectationOutcome[] {
  const hasStepClaims = result.claims.some((claim) => isAboutSteps(claim) && claim.status !== "not selected");
  const isAccepted = (expected: Expectation): boolean =>
    isOfOtherReduction(expected, result, model) ||
    (mayBeUnreduced(expected, result) &&
      (unreduced === undefined
        ? hasStepClaims
        : findMismatch(expected, { ...unreduced, symmetry: undefined }) === undefined));
  const written = model.expectations.map((expected) =>
    outcome(textOf(expected), expected.span, isAccepted(expected) ? undefined : findMismatch(expected, result)),
  );
  const all = model.expectations.length === 0 && !expectsOnlyProofs(model) ? expectEveryClaim(result) : [];
  return [...written, ...all, ...listRefutedProofs(result, model), ...implicitExpectations(result, model)];
}

/** True if a limit of the caller has left runs within the bounds of a model unsearched. */
function isCutWithinBounds(result: CheckVerdicts, { bounds }: ChosenModel): boolean {
  const { cut, bounded } = result;
  // If the bounds cut nothing, a test can end at its answer. It then lists the errors as undecided.
  const mayBeAtAnswer = cut?.kind === "max-states" && !bounded?.isAlone;
  return bounds !== undefined && cut !== undefined && !mayBeAtAnswer && !findCovering(result, bounds);
}

/** Returns a sentence for each expectation that the result does not meet. */
export function listUnmet(result: CheckVerdicts, model: ChosenModel, unreduced?: CheckVerdicts): string[] {
  return compareExpectations(result, model, unreduced)
    .filter(({ passed }) => !passed)
    .map(({ text, message }) => `expected \`${text}\`, but ${message}`);
}

/** Returns the expected counts that a search without symmetry reduction leaves open. */
export function listSkippedCounts({ symmetry }: CheckVerdicts, { expectations }: ChosenModel): string[] {
  return symmetry?.unreduced === DISABLED ? expectations.filter((each) => "count" in each).map(textOf) : [];
}

/** True for counts and lengths of lassos, if only one of the model and the check is `reduced`. */
function isOfOtherReduction(expected: Expectation, result: CheckVerdicts, { isReduced }: ChosenModel): boolean {
  const { reduction } = result;
  const isOther = reduction === undefined ? isReduced : !isReduced && reduction.unreduced === undefined;
  if (!isOther) return false;
  if (expected.kind === "fails") return isFromLasso(claimNamed(expected.claim, result)?.trace);
  return "count" in expected;
}

/** True if the model expects nothing of a search. It may have infinitely many states. */
export function expectsOnlyProofs(model: ChosenModel | undefined): boolean {
  return model?.proofs !== undefined && model.expectations.length === 0;
}

/** A search can refute the expectation `proved`, but never confirm it. */
function listRefutedProofs(result: CheckVerdicts, { proofs = [] }: ChosenModel): ExpectationOutcome[] {
  return proofs.flatMap(({ claim: name, span }) => {
    const claim = claimNamed(name, result);
    const isRefuted = claim?.status === "fails" && !claim.trace?.arbitrary;
    return isRefuted ? [outcome(`proved ${name}`, span, describeOutcome(claim))] : [];
  });
}

/** Returns the options of the check without symmetry that some expectations need; undefined if none does. */
export function unreducedOptions(result: CheckVerdicts, model: ChosenModel): CheckOptions | undefined {
  const open = model.expectations.filter((expected) => mayBeUnreduced(expected, result));
  if (open.length === 0) return undefined;
  const claims = open.flatMap((expected) => (expected.kind === "fails" ? [expected.claim] : []));
  // A wrong count must not cause a much larger search. Every state but the initial ones takes a step.
  const initial = result.counts.initial * (result.symmetry?.permutations ?? 1);
  const counts = open.map((expected) => ("count" in expected ? expected.count : 0));
  return { symmetry: false, claims, maxStates: claims.length > 0 ? undefined : Math.max(...counts) + initial };
}

/** True if the expectation differs from a result with symmetry reduction as that of a search of all states may. */
function mayBeUnreduced(expected: Expectation, result: CheckVerdicts): boolean {
  const { symmetry, exact, counts } = result;
  if (symmetry === undefined || symmetry.unreduced !== undefined || !exact) return false;
  if (expected.kind === "fails")
    return isFromLasso(claimNamed(expected.claim, result)?.trace) && findMismatch(expected, result) !== undefined;
  if (expected.kind !== "states" && expected.kind !== "steps") return false;
  return counts[expected.kind] < expected.count && expected.count <= counts[expected.kind] * symmetry.permutations;
}

/** Returns the expectations of a model that writes none: every claim holds, if need be within constraints. */
function expectEveryClaim({ claims }: CheckVerdicts): readonly ExpectationOutcome[] {
  return claims.flatMap((claim) => {
    if (claim.kind === "deadlock") return [];
    return [outcome(`holds ${claim.name}`, undefined, isGranted(claim) ? undefined : describeOutcome(claim))];
  });
}

function outcome(text: string, span: Span | undefined, message: string | undefined): ExpectationOutcome {
  return { text, span, passed: message === undefined, message };
}

function textOf(expected: Expectation): string {
  switch (expected.kind) {
    case "holds":
      return `holds ${expected.claim}${expected.within.length === 0 ? "" : ` within ${expected.within.join(" and ")}`}`;
    case "fails":
      return `fails ${expected.claim}${expected.steps === undefined ? "" : ` in ${stepsText(expected.steps)}`}`;
    case "deadlock":
      return "deadlock";
    case "states":
    case "steps":
    case "depth":
      return `${expected.kind} ${expected.count}`;
  }
}

/** Returns the mismatch of an expectation; undefined if it passed. */
function findMismatch(expected: Expectation, result: CheckVerdicts): string | undefined {
  switch (expected.kind) {
    case "holds":
      return checkHolds(expected.within, claimNamed(expected.claim, result));
    case "fails":
      return checkFails(expected.steps, claimNamed(expected.claim, result));
    case "deadlock":
      return checkFails(undefined, deadlockIn(result));
    case "states":
    case "steps":
    case "depth":
      return checkCount(expected.kind, expected.count, result);
  }
}

/** Finds a claim of the spec. Its name may be `deadlock`. Of the parts of one formula, it returns the worst. */
function claimNamed(name: string, { claims }: CheckVerdicts): ClaimResult | undefined {
  const parts = claims.filter((claim) => claim.kind !== "deadlock" && claim.name === name);
  const stepsOf = ({ trace }: ClaimResult): number => (trace === undefined ? 0 : (trace.lassoSteps ?? lengthOf(trace)));
  const [failed] = parts.filter(({ status }) => status === "fails").sort((a, b) => stepsOf(a) - stepsOf(b));
  return failed ?? parts.find((part) => !isGranted(part)) ?? parts.find(({ status }) => status !== "holds") ?? parts[0];
}

function deadlockIn({ claims }: CheckVerdicts): ClaimResult | undefined {
  return claims.find((claim) => claim.kind === "deadlock");
}

function checkHolds(within: readonly string[], claim: ClaimResult | undefined): string | undefined {
  if (claim?.status === "holds") return undefined;
  if (claim?.status !== "holds within") return describeOutcome(claim);
  const constraints = claim.within.filter((name) => name !== MODEL_BOUNDS);
  if (constraints.every((name) => within.includes(name))) return undefined;
  const names = constraints.join(" and ");
  return `it holds within ${names} only: write \`holds ${claim.name} within ${names}\``;
}

function checkFails(steps: number | undefined, claim: ClaimResult | undefined): string | undefined {
  if (claim?.status !== "fails") return describeOutcome(claim);
  if (steps === undefined) return undefined;
  if (claim.trace === undefined) return "no state satisfies it, so leave out the number of steps";
  return lengthOf(claim.trace) === steps || claim.trace.lassoSteps === steps ? undefined : describeOutcome(claim);
}

function checkCount(
  what: "states" | "steps" | "depth",
  count: number,
  { counts, exact, symmetry }: CheckVerdicts,
): string | undefined {
  // A model's counts are those of a search with symmetry reduction, if that is possible.
  if (symmetry?.unreduced === DISABLED) return undefined;
  if (!exact) return `the search was cut off; so far: ${counts[what]}`;
  if (counts[what] === count) return undefined;
  return what === "depth" ? `it is ${counts.depth}` : `there are ${counts[what]}`;
}

function describeOutcome(claim: ClaimResult | undefined): string {
  if (claim === undefined) return "the spec has no such claim";
  const because = claim.reason === undefined ? "" : `: ${claim.reason}`;
  switch (claim.status) {
    case "holds":
      return `${claim.kind === "deadlock" ? "no state is deadlocked" : "it holds"}${because}`;
    case "holds within": {
      const inside = `within ${claim.within.join(" and ")}`;
      return claim.kind === "deadlock" ? `no state ${inside} is deadlocked` : `it holds ${inside}`;
    }
    case "fails":
      if (claim.trace !== undefined) return `it fails in ${stepsText(lengthOf(claim.trace))}`;
      return claim.kind === "invariant" ? "it is false" : "no reachable state satisfies it";
    case "undecided":
      return `it is undecided${because}`;
    case "not checked yet":
      return `it is not checked yet${because}`;
    case "not selected":
      return "it was not checked";
  }
}

function stepsText(count: number): string {
  return `${count} ${count === 1 ? "step" : "steps"}`;
}

/** Every model expects no failed assertion, no error of the spec and, unless it says so, no deadlock. */
function implicitExpectations(result: CheckVerdicts, model: ChosenModel): ExpectationOutcome[] {
  const errors = result.faults.map(({ fault, during }) =>
    outcome(
      fault.kind === "assert" ? "every assertion holds" : "no error of the spec",
      undefined,
      `${during}: ${fault.message}`,
    ),
  );
  const deadlock = deadlockIn(result);
  const expectsDeadlock = model.expectations.some(({ kind }) => kind === "deadlock");
  const isAllowed = expectsOnlyProofs(model) || expectsDeadlock;
  // In any other model, the open deadlock shows such a cut.
  if (expectsDeadlock && errors.length === 0 && isCutWithinBounds(result, model))
    return [outcome("no error of the spec", undefined, CUT_WITHIN_BOUNDS)];
  // A search by events checks no deadlock. If it was cut off, this outcome keeps the model from passing.
  const isLeftOut = isByEvents(model.bounds ?? {}) && result.cut === undefined && deadlock?.status === "undecided";
  const isUnchecked = isLeftOut || (result.language === "tla" && deadlock?.status === "not selected");
  if (isAllowed || isUnchecked || deadlock === undefined || isGranted(deadlock)) {
    const isOfFailure = model.expectations.some(({ kind }) => kind === "fails" || kind === "deadlock");
    // The claim about deadlock also stands for the errors of steps.
    const gap = result.gaps?.find(({ claims }) => (claims ? claims.includes("deadlock") : !isOfFailure));
    if (gap !== undefined && errors.length === 0)
      return [outcome("no error of the spec", undefined, `it is undecided: ${gap.reason}`)];
    const isCovered = expectsOnlyProofs(model) || (model.bounds !== undefined && !isCutWithinBounds(result, model));
    const mayHideError = errors.length === 0 && isCutByMachine(result.cut) && !isCovered;
    return mayHideError ? [outcome("no error of the spec", undefined, "the search was cut off")] : errors;
  }
  const hint =
    deadlock.status === "fails" ? ": only if the real system may get stuck, add `deadlock` to the model" : "";
  return [...errors, outcome("no deadlock", undefined, `${describeOutcome(deadlock)}${hint}`)];
}
