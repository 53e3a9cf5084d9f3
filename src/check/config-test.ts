/* What a test of a TLA+ configuration demands. Unlike a `model`, it checks claims that no expectation names. */
import { type ChosenModel, type Expectation, isFaultOf } from "../core/base/claims.js";
import { gapsOf } from "../core/contracts/remarks/gap.js";
import type { CheckResult, ClaimResult } from "../core/contracts/result.js";
import type { FaultKind } from "../core/contracts/transition-system.js";
import { isGranted, isUnrefutedInside } from "../core/verdict/grant-holds.js";
import { listUnmet } from "./expectations.js";
import { PAST_FAILURE } from "./further/budgets.js";
import type { Request } from "./options/request.js";
import { hasEndedAtAnswer } from "./test-answer.js";

/** True if the first search stops at the first violation, as TLC does. The states after that may be infinitely many. */
export function expectsOneFailure({ expectations: [only, other] }: ChosenModel): boolean {
  return other === undefined && (only?.kind === "fails" || only?.kind === "deadlock");
}

/** Returns the options of the search that goes on after the one expected failure; undefined if none is needed. */
export function optionsPastFailure(first: CheckResult, chosen: ChosenModel): Request | undefined {
  const { exact, cut, counts, claims } = first;
  const isOpen = !exact || claims.some((claim) => claim.status === "undecided" && !isUnrefutedInside(claim));
  const isAtFailure =
    expectsOneFailure(chosen) && first.status === "fails" && (cut?.kind ?? "max-states") === "max-states";
  if (!isOpen || !isAtFailure || compareConfig(first, chosen).failures.length > 0) return undefined;
  const values = claims.flatMap(({ trace }) => trace?.states.at(-1)?.values ?? []);
  const hasCollections = values.some((value) => typeof value === "object" && value !== null && !("string" in value));
  const maxDepth = hasCollections ? counts.depth + PAST_FAILURE.depth : undefined;
  return { continue: true, maxStates: counts.states + PAST_FAILURE.states, maxDepth, knownStates: counts.states };
}

/** A value that grows without end reaches one of these. That is no mistake in a module whose claim has failed. */
const LIMITS: readonly FaultKind[] = ["overflow", "recursion", "limit"];

/** Adds the verdicts of that search. The expected failure keeps its trace. */
export function joinPastFailure(first: CheckResult, later: CheckResult): CheckResult {
  const faults = later.faults.filter(({ fault }) => !LIMITS.includes(fault.kind));
  const isAtLimit = faults.length < later.faults.length;
  const claims = first.claims.map((claim, at) => {
    const found = later.claims[at] ?? claim;
    return claim.status === "undecided" && (!isAtLimit || found.trace !== undefined) ? found : claim;
  });
  return { ...later, status: "fails", claims, faults, seconds: first.seconds + later.seconds };
}

/** Returns a sentence for each unmet expectation, and the unnamed claims that may stay undecided and do. */
export function compareConfig(result: CheckResult, chosen: ChosenModel, unreduced?: CheckResult) {
  const named = new Set(chosen.expectations.map((each) => ("claim" in each ? each.claim : each.kind)));
  const hasStopped = (expectsOneFailure(chosen) && result.status === "fails") || hasEndedAtAnswer(result, chosen);
  const others = result.claims.filter((claim) => named.size > 0 && !named.has(claim.name) && !isGranted(claim));
  // Liveness has no verdict if a constraint cuts off states.
  const open = others.filter((claim) => claim.status === "undecided" && (hasStopped || isUnrefutedInside(claim)));
  const implied = others.filter((claim) => claim.kind !== "deadlock" && !open.includes(claim)).map(({ name }) => name);
  const expectations = [
    ...chosen.expectations,
    ...[...new Set(implied)].map((claim): Expectation => ({ kind: "holds", claim, within: [], span: chosen.span })),
  ];
  const claims = result.claims.filter((claim) => !open.includes(claim));
  const failures = listUnmet(withPostconditions({ ...result, claims }, chosen), { ...chosen, expectations }, unreduced);
  // An accepted log holds without a complete search.
  const isFinished = hasStopped || result.exact || result.status === "holds";
  // Without claims, and with `CHECK_DEADLOCK FALSE`, nothing else shows these.
  if (failures.length === 0 && !isFinished) failures.push("the search was cut off");
  const [gap] = result.gaps ?? [];
  if (failures.length === 0 && !hasStopped && gap !== undefined) failures.push(`not decided: ${gap.reason}`);
  if (failures.length === 0 && result.noStart !== undefined) failures.push("there is no initial state");
  return { failures, undecided: [...new Set(open.map(({ name }) => name))] };
}

const NEEDS_SEARCH = "it needs a complete search without a failure";

/** Turns the postconditions that expectations name into claims. An error in one stays a fault. */
function withPostconditions(result: CheckResult, { expectations }: ChosenModel): CheckResult {
  const names = expectations.flatMap((each) => ("claim" in each ? each.claim : []));
  const evaluated = result.postconditions?.filter(({ name }) => names.includes(name)) ?? [];
  const skipped = names
    .filter((name) => ![...result.claims, ...evaluated].some((each) => each.name === name))
    .map((name) => ({
      name,
      status: "undecided" as const,
      reason: gapsOf(name, result.gaps)[0]?.reason ?? NEEDS_SEARCH,
    }));
  const blank = { within: [], doc: undefined, span: undefined, reason: undefined, trace: undefined, why: undefined };
  const added = [...evaluated, ...skipped].map((each): ClaimResult => ({ ...blank, kind: "invariant", ...each }));
  const faults = result.faults.filter(
    (fault) => !evaluated.some(({ name }) => isFaultOf(fault, { kind: "postcondition", name })),
  );
  return { ...result, claims: [...result.claims, ...added], faults };
}
