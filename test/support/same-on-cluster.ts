import { expect } from "vitest";
import { checkRealStates } from "../../src/check/caveats.js";
import type { CheckOptions } from "../../src/check/options.js";
import { graphClaims } from "../../src/check/temporal/graph-claims.js";
import { emptiedClaimOf } from "../../src/core/contracts/finding.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import type { CheckResult, ClaimResult, FaultResult } from "../../src/core/contracts/result.js";
import { selectClaims } from "../../src/core/verdict/select-claims.js";
import { type ClusterSetup, checkOnLocalCluster } from "./local-cluster.js";
import { byGroup } from "./remarks.js";

/* Compares a check on a cluster with a local one, in all that does not depend on the order of the states in a level. */

export interface Local {
  readonly model: () => Outline;
  readonly options: CheckOptions;
  /** With `continue`, so that it has all that a search can find. */
  readonly whole: CheckResult;
  /** The indices into `CheckResult.claims` of those that need the state graph. */
  readonly onGraph: readonly number[];
}

/** Lowers `maxDepth` until the search has at most `maxStates`. Undefined if there are more initial states. */
export async function checkLocally(
  model: () => Outline,
  given: CheckOptions = {},
  maxStates?: number,
): Promise<Local | undefined> {
  const outline = model();
  const whole = await checkRealStates(outline, {
    ...given,
    continue: true,
    maxStates,
    engine: "generated",
    memory: 2 ** 30,
  });
  if (whole.cut?.kind === "max-states") {
    const maxDepth = Math.min(whole.counts.depth, given.maxDepth ?? whole.counts.depth) - 1;
    return maxDepth < 1 ? undefined : checkLocally(model, { ...given, maxDepth }, maxStates);
  }
  const onGraph = graphClaims(outline, selectClaims(outline, given.claims)).map((claim) => claim + 1);
  // An error in a claim that the cluster does not evaluate makes only the local check visit every state.
  if (onGraph.length > 0 && given.symmetry === undefined && whole.symmetry?.unreduced?.endsWith("end in an error"))
    return checkLocally(model, { ...given, symmetry: false }, maxStates);
  return { model, options: given, whole, onGraph };
}

/** Returns the result of the cluster. */
export async function expectSameOnCluster(local: Local, setup: ClusterSetup, mayContinue = true): Promise<CheckResult> {
  const result = await checkOnLocalCluster(local.model, { ...local.options, continue: mayContinue }, setup);
  expectSameResult(local, result, mayContinue);
  return result;
}

export function expectSameResult(local: Local, result: CheckResult, mayContinue: boolean): void {
  const { whole, onGraph } = local;
  for (const at of onGraph) expect(result.claims[at]?.status).not.toMatch(/^holds/);
  const isStopped = !mayContinue && !result.exact && result.cut === undefined;
  if (isStopped) {
    expectPartOf(whole, result);
    return;
  }
  expect(factsOf(result, local)).toEqual(factsOf(whole, local));
  if (result.faults.some((fault) => isAtDecision(fault, result))) expect(result.status).toBe("fails");
  else if (onGraph.length === 0) expect(result.status).toBe(whole.status);
  else expect(result.status).toMatch(whole.status === "fails" ? /fails|incomplete/ : /incomplete/);
}

/** A search that ends at a violation has found one of the nearest. Other claims hold only by a search of all states. */
function expectPartOf(whole: CheckResult, result: CheckResult): void {
  expect(result.status).toBe("fails");
  if (!result.faults.some((fault) => isAtDecision(fault, result))) expect(whole.status).toBe("fails");
  for (const [at, claim] of result.claims.entries()) {
    if (claim.status === "undecided") continue;
    expect(briefClaim(claim)).toEqual(briefClaim(whole.claims[at] as ClaimResult));
    if (!claim.status.startsWith("holds") || claim.kind === "reachable") continue;
    expect(result.countsAfterDeadlock?.states).toBe(whole.counts.states);
  }
  const lengths = ({ claims, faults }: CheckResult): number[] => [
    ...claims.flatMap(({ kind, status, trace }) => {
      if (status !== "fails" || trace === undefined || !NEAREST.includes(kind)) return [];
      return trace.states.length - (kind === "step invariant" ? 1 : 0);
    }),
    ...faults.map(({ trace }) => trace.states.length),
  ];
  if (result.claims.some(({ kind, status }) => kind.endsWith("refines") && status === "fails")) return;
  expect(Math.min(...lengths(result))).toBeLessThanOrEqual(Math.min(...lengths(whole)));
}

const NEAREST = ["deadlock", "invariant", "step invariant"];

function briefClaim({ name, status, within, trace }: ClaimResult) {
  return { name, status, within, trace: trace?.states.length };
}

/** A local search stops evaluating a claim at the state that decides it, and a cluster at the end of that level. */
function isAtDecision({ during, trace }: FaultResult, { claims }: CheckResult): boolean {
  return claims.some(({ kind, name, trace: decided }) => {
    const level = (decided?.states.length ?? -1) - (kind === "step invariant" ? 1 : 0);
    return during.endsWith(` ${name}`) && trace.states.length >= level && decided !== undefined;
  });
}

function factsOf(result: CheckResult, { onGraph, whole }: Local) {
  const { counts, exact, cut, unexplored, noStart, symmetry, constraints } = result;
  const ofGraph = onGraph.map((at) => whole.claims[at]?.name);
  return {
    ...{ counts, exact, cut, unexplored, noStart, symmetry },
    claims: result.claims.filter((_, at) => !onGraph.includes(at)).map(briefClaim),
    faults: result.faults
      .filter((fault) => !isAtDecision(fault, result) && !ofGraph.some((name) => fault.during.endsWith(` ${name}`)))
      .map(({ fault: { span }, trace }) => `${span.start} ${span.end} after ${trace.states.length}`)
      .sort(),
    findings: byGroup(result)
      .findings.filter((finding) => !ofGraph.includes(emptiedClaimOf(finding) ?? "") && !/fair/.test(finding.code))
      .map(({ code, span }) => `${code} ${span.start}`),
    constraints: constraints.map(({ name, outside, example }) => [name, outside, example?.states.length]),
  };
}
