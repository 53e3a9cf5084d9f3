/*
 * Finds the claims that no mutant breaks. The check of a mutant ends at its first failure, which can hide the violation
 * of another claim. So these mutants are searched again for the claims that are left, beyond deadlocks and errors.
 */

import type { Outline } from "../../core/contracts/outline.js";
import { isGranted } from "../../core/verdict/grant-holds.js";
import { type Budget, checkWithin } from "./budget.js";
import { type Baseline, isFailureOf } from "./check-mutant.js";
import type { Mutant } from "./mutant.js";
import type { Tried } from "./outcome.js";
import type { Limits } from "./subject.js";

export interface UnbrokenClaim {
  readonly name: string;
  /** The number of mutants for which the claim is undecided. If there are any, one of them may break it. */
  readonly undecided: number;
  /** The number of mutants that do not count, because they change the claim itself. Absent if there are none. */
  readonly ignored?: number;
}

/** The verdicts of one mutant. A claim in neither list is undecided. */
export interface Verdicts {
  readonly broken: readonly string[];
  readonly intact: readonly string[];
  /** True if a higher limit on the states may decide more. */
  readonly hasMoreStates: boolean;
}

export const NO_VERDICTS: Verdicts = { broken: [], intact: [], hasMoreStates: false };

/** Mutants that are searched for the same claims. It is fixed, so that the number of workers changes no result. */
const BATCH = 16;

export async function verdictsOf(model: Outline, claims: readonly string[], limits: Limits): Promise<Verdicts> {
  const result = await checkWithin(model, { ...limits, claims, continue: true });
  const partsOf = (name: string) => result.claims.filter((each) => each.name === name);
  const hasNoState = result.exact && result.counts.states === 0;
  return {
    broken: claims.filter((name) => partsOf(name).some(({ status }) => status === "fails")),
    intact: claims.filter((name) => hasNoState || partsOf(name).every(isGranted)),
    hasMoreStates: result.cut?.kind === "max-states",
  };
}

/** Returns the claims that fail neither in the original nor in a mutant. `search` runs `verdictsOf`. */
export async function findUnbroken(
  baseline: Baseline,
  tried: readonly Tried[],
  rounds: readonly Budget[],
  search: (mutant: Mutant, claims: readonly string[], budget: Budget) => Promise<Verdicts>,
): Promise<readonly UnbrokenClaim[]> {
  const valid = tried.filter(({ outcome }) => outcome.status !== "skipped");
  const open = openMutants(baseline, valid);
  let waiting = tried.filter(({ outcome }) => outcome.status === "noticed" || outcome.status === "undecided");
  for (const budget of rounds) {
    const larger = new Set<Tried>();
    const searchOne = async (each: Tried): Promise<void> => {
      const claims = [...open].flatMap(([name, mutants]) => (mutants.has(each) ? name : []));
      const { broken, intact, hasMoreStates } =
        claims.length > 0 ? await search(each.mutant, claims, budget) : NO_VERDICTS;
      for (const name of broken) open.delete(name);
      for (const name of intact) open.get(name)?.delete(each);
      if (hasMoreStates && each.outcome.status === "noticed") larger.add(each);
    };
    for (let at = 0; at < waiting.length; at += BATCH) await Promise.all(waiting.slice(at, at + BATCH).map(searchOne));
    waiting = waiting.filter((each) => larger.has(each));
  }
  return [...open].map(([name, mutants]) => {
    const ignored = valid.filter((each) => isChangeOf(name, each)).length;
    return { name, undecided: mutants.size, ...(ignored > 0 && { ignored }) };
  });
}

function isChangeOf(claim: string, { mutant }: Tried): boolean {
  return mutant.changedClaims?.includes(claim) ?? false;
}

/** Returns each claim that has not failed yet, with the mutants for which it has no verdict. */
function openMutants({ claims }: Baseline, valid: readonly Tried[]): Map<string, Set<Tried>> {
  const open = new Map<string, Set<Tried>>();
  for (const { kind, name } of claims) {
    const parts = claims.filter((each) => each.name === name);
    if (kind === "deadlock" || parts.some(({ status }) => status === "fails")) continue;
    const counted = valid.filter((each) => !isChangeOf(name, each));
    if (counted.some(({ outcome }) => isFailureOf(name, outcome))) continue;
    const unfinished = counted.filter(({ outcome }) => outcome.status !== "unnoticed");
    open.set(name, new Set(parts.every(isGranted) ? unfinished : counted));
  }
  return open;
}
