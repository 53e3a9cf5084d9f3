import { type Model, withTree } from "../../../core/language/model.js";
import { restsOnLimit } from "../concrete/engine-limits.js";
import { Runner } from "../concrete/runner.js";
import { withSafetyOnly } from "../refute/breadth.js";
import { probe } from "../refute/probe.js";
import type { Unbounded } from "./complete-search.js";

/** Prepares a `.steps` spec for a complete search. A `max` stays, because it is a part of the meaning of a step. */
export function unboundedSpec(model: Model, claims: readonly number[]): Unbounded {
  const runner = new Runner(model);
  return {
    model: withSafetyOnly(withTree(runner.model)),
    wasBounded: model.constraints.length > 0,
    probe: (maxDepth, deadline) => probe(runner, claims, maxDepth, deadline),
    isLimit: (fault) => runner.isLimitOfEngine(fault),
    isDoubtful: (claim, trace, hasNoErrors) => restsOnLimit(claim, trace, runner, hasNoErrors),
    blockOf: (claim) => model.claims.find(({ name }) => name === claim)?.premiseOf,
  };
}
