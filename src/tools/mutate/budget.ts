import { checkPlainly } from "../../check/decide/plain-check.js";
import type { CheckOptions } from "../../check/options.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";

/** The work that the search of one mutant may do. */
export interface Budget {
  readonly maxStates?: number | undefined;
  /** A sequence that grows without end makes few states, but each costs more than the last. */
  readonly maxDepth?: number | undefined;
  /** True to try the reference engine first. For a TLA+ model of 63 states, it takes a quarter of the time. */
  readonly isSmall?: boolean | undefined;
}

/** By default, a mutant may take this multiple of the original's time, states and depth, and at least these. */
export const FACTOR = 10;
export const LEAST_SECONDS = 10;
const TO_FAILURE = { states: 200_000, depth: 300 };
/** Beyond their first failure, many mutants have infinitely many states. */
const BEYOND_FAILURE = { states: 20_000, depth: 100 };

/** Most claims break early. So a first search beyond the failure visits twice the original's states, within bounds. */
const FIRST_ROUND = { least: 1000, most: 20_000 };

const SMALL = { originalSteps: 3000, mutantStates: 1000 };

/** Returns the budget for the check of a mutant, and those for the rounds of `findUnbroken`. */
export function budgetsOf(
  originals: readonly Readonly<Record<"states" | "steps" | "depth", number>>[],
  isTla: boolean,
  maxStates: number | undefined,
): { readonly toFailure: Budget; readonly rounds: readonly Budget[] } {
  const most = (count: "states" | "steps" | "depth"): number => Math.max(...originals.map((each) => each[count]));
  const from = (least: typeof TO_FAILURE) => ({
    maxStates: maxStates ?? Math.max(least.states, FACTOR * most("states")),
    maxDepth: maxStates === undefined ? Math.max(least.depth, FACTOR * most("depth")) : undefined,
  });
  const isSmall = isTla && most("steps") <= SMALL.originalSteps;
  const last = from(BEYOND_FAILURE);
  const few = Math.min(Math.max(FIRST_ROUND.least, 2 * most("states")), FIRST_ROUND.most);
  return {
    toFailure: isTla ? { ...from(TO_FAILURE), isSmall } : { maxStates: from(TO_FAILURE).maxStates },
    rounds: few < last.maxStates ? [{ ...last, maxStates: few, isSmall }, last] : [{ ...last, isSmall }],
  };
}

export async function checkWithin(model: Outline, options: CheckOptions & Budget): Promise<CheckResult> {
  if (!options.isSmall) return checkPlainly({ model }, options);
  const maxStates = Math.min(SMALL.mutantStates, options.maxStates ?? Number.POSITIVE_INFINITY);
  const result = await checkPlainly({ model }, { ...options, engine: "reference", maxStates });
  return result.cut?.kind === "max-states" && maxStates !== options.maxStates
    ? checkPlainly({ model }, options)
    : result;
}
