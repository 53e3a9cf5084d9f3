import { unlessThrown } from "../../core/base/unless-thrown.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import type { Expr, Spec } from "../core.js";
import { Evaluator } from "../evaluate/index.js";
import { withChanges } from "../modules/index.js";
import { fromInteger, fromString, Heap } from "../values/index.js";
import { NoBound, refuse, withoutConjuncts } from "./time-bounds.js";

/*
 * A conjunct of a constraint that reads `TLCGet("level")` and no variable is a bound on the depth. For example, under
 * `TLCGet("level") < 100` the 100th state of a run is checked, and is its last.
 */

/** Takes these conjuncts out of the constraints of states. */
export function splitDepthBounds(spec: Spec): { readonly spec: Spec; readonly conjuncts: readonly Expr[] } {
  const conjuncts: Expr[] = [];
  const constraints = spec.constraints.map((named) => ({
    ...named,
    expr: withoutConjuncts(named.expr, ["level"], (expr) => conjuncts.push(expr)),
  }));
  return { spec: withChanges(spec, { constraints }), conjuncts };
}

/** Returns the first level at which one is false, or `most`. Undefined if there is none, or one does anything else. */
export function depthBoundOf(spec: Spec, most: number): number | undefined {
  const { conjuncts } = splitDepthBounds(spec);
  if (conjuncts.length === 0) return undefined;
  const heap = Heap.create(spec.order);
  let level = 1;
  const get = (key: number) => (key === fromString(heap, "level") ? fromInteger(heap, level) : refuse());
  const evaluator = new Evaluator(spec, heap, { hooks: { print: () => {}, random: refuse, set: refuse, get } });
  return unlessThrown([NoBound, EvaluationFault], () => {
    const truths = conjuncts.map((expr) => evaluator.truth(evaluator.term(expr)));
    while (level < most && truths.every((truth) => truth())) level += 1;
    return level;
  });
}
