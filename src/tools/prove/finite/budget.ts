import type { Resources } from "../../../check/options/session.js";
import type { Deadline } from "../deadline.js";
import type { StateCost } from "../refute/probe.js";
import { PRICES, SECOND } from "../work.js";

export interface Budget {
  readonly seconds: number;
  readonly states: number;
  readonly mebibytes: number;
  /** True to lift the limit on the depth, if states do not seem to get costlier with it. */
  readonly mayGoDeep?: boolean;
}

export interface Turn {
  readonly name: string;
  readonly budget: Budget;
  /** Replaces `budget` if the turn before suggests infinitely many states. */
  readonly ifInfinite?: Budget;
}

export const BRIEF: Turn = { name: "all states", budget: { seconds: 1, states: 50_000, mebibytes: 256 } };
export const MEDIUM: Turn = {
  name: "more states",
  budget: { seconds: 15, states: 2_000_000, mebibytes: 512 },
  ifInfinite: { seconds: 3, states: 200_000, mebibytes: 256 },
};
export const LONG: Turn = {
  name: "most states",
  budget: { seconds: 45, states: 10_000_000, mebibytes: 1024, mayGoDeep: true },
  ifInfinite: { seconds: 20, states: 2_000_000, mebibytes: 512, mayGoDeep: true },
};

/** Estimates the cost of the states up to a depth, by a walk. Returns undefined if one state is too costly. */
export type Probe = (maxDepth: number, deadline: Deadline) => StateCost | undefined;

const PROBE_SHARE = 0.05;
/** For each second of a budget: the depth that is probed, and the depth that is searched if the walk ends early. */
const PROBED_DEPTH = 1000;
const LEAST_DEPTH = 50;

/** Compiled code counts only states and steps, so a probe turns work into limits on these and on the depth. */
export function limitsOf(budget: Budget, probe: Probe, deadline: Deadline) {
  const { seconds, states, mebibytes, mayGoDeep } = budget;
  const walk = (depth: number) => probe(depth, deadline.renewed(PROBE_SHARE * seconds));
  const cost = walk(PROBED_DEPTH * seconds);
  if (cost === undefined) return undefined;
  const steps = (SECOND * seconds) / PRICES.compiledStep;
  const stepsPerState = cost.steps + (cost.nodes * PRICES.compiledNode) / PRICES.compiledStep;
  // If the states of a long walk cost little more than those of its first quarter, any depth is affordable.
  const isSteady =
    mayGoDeep && cost.maxDepth >= PROBED_DEPTH && cost.nodes <= 1.5 * (walk(cost.maxDepth / 4)?.nodes ?? 0);
  const options = {
    maxStates: Math.min(states, Math.ceil(steps / stepsPerState)),
    maxSteps: steps,
    maxDepth: isSteady ? undefined : Math.max(cost.maxDepth, LEAST_DEPTH * seconds),
    memory: mebibytes * 2 ** 20,
  };
  return { options, stepsPerState };
}

/** Measures how the process grows from now on, because a search does not count all its values. A browser cannot. */
export function measureGrowth(): Pick<Resources, "resident" | "collectGarbage"> {
  const host = globalThis as { process?: { memoryUsage?: { rss(): number } }; gc?: () => void };
  const usage = host.process?.memoryUsage;
  const start = usage?.rss() ?? 0;
  return { resident: usage && (() => Math.max(0, usage.rss() - start)), collectGarbage: host.gc };
}
