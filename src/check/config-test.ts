/* What a test of a TLA+ configuration demands. Unlike a `model`, it checks claims that no expectation names. */
import type { ChosenModel, Expectation } from "../base/claims.js";
import type { CheckResult } from "../engine/result.js";
import { listUnmet } from "./expectations.js";
import { isGranted } from "./outcome/grant-holds.js";

/** True if the search can stop at the first violation, as TLC does. The states after that may be infinitely many. */
export function expectsOneFailure({ expectations: [only, other] }: ChosenModel): boolean {
  return other === undefined && (only?.kind === "fails" || only?.kind === "deadlock");
}

/** Returns a sentence for each unmet expectation, and the unnamed claims that may stay undecided and do. */
export function compareConfig(result: CheckResult, chosen: ChosenModel, unreduced?: CheckResult) {
  const named = new Set(chosen.expectations.map((each) => ("claim" in each ? each.claim : each.kind)));
  const hasStopped = expectsOneFailure(chosen) && result.status === "fails";
  const others = result.claims.filter((claim) => named.size > 0 && !named.has(claim.name) && !isGranted(claim));
  // Liveness has no verdict if a constraint cuts off states.
  const open = others.filter(
    ({ status, reason }) => status === "undecided" && (hasStopped || reason?.includes("others continue outside")),
  );
  const implied = others.filter((claim) => claim.kind !== "deadlock" && !open.includes(claim)).map(({ name }) => name);
  const expectations = [
    ...chosen.expectations,
    ...[...new Set(implied)].map((claim): Expectation => ({ kind: "holds", claim, within: [], span: chosen.span })),
  ];
  const claims = result.claims.filter((claim) => !open.includes(claim));
  const failures = listUnmet({ ...result, claims }, { ...chosen, expectations }, unreduced);
  // An accepted log holds without a complete search.
  const isFinished = hasStopped || result.exact || result.status === "holds";
  // Without claims, and with `CHECK_DEADLOCK FALSE`, nothing else shows these.
  if (failures.length === 0 && !isFinished) failures.push("the search was cut off");
  if (failures.length === 0 && result.noStart !== undefined) failures.push("there is no initial state");
  return { failures, undecided: [...new Set(open.flatMap(({ kind, name }) => (kind === "deadlock" ? [] : name)))] };
}
