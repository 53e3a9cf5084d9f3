import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Ending } from "../../core/contracts/ending.js";
import type { Engine } from "../../core/contracts/engine.js";
import { hasStep } from "../../core/contracts/transition-system.js";
import { isUnboundedInt } from "../../core/contracts/types.js";
import { interpret } from "../../core/interpreter/engine.js";
import { withinWork } from "../../core/interpreter/semantics/work.js";
import type { Model } from "../../core/language/model.js";
import type { Block, Expr } from "../../core/model/ir.js";
import { withBodies } from "../../core/model/steps.js";
import { withParts } from "../../core/model/visit.js";
import { isConstant } from "./comparisons.js";

/* The experiments behind the advice on a deadlock: where else the spec stops, and whether it stops without a bound. */

/** The budget of the search for stops, and by how many steps a run may be longer than the known one. */
const MAX_STEPS = 20_000;
const MAX_WORK = 5_000_000;
const EXTRA_DEPTH = 100;

export interface Stop<S> {
  readonly state: S;
  readonly isAllowed: boolean;
}

/** Returns states without a step. The search is depth first, so it finds some even if it is not complete. */
export function findStops<S>({ system }: Engine<S>, start: S, knownDepth: number): readonly Stop<S>[] {
  const visited = new Map<number, S[]>();
  const pending: { readonly state: S; readonly depth: number }[] = [];
  const constraints = Array.from({ length: system.constraints }, (_, at) => at);
  let left = MAX_STEPS;
  const add = (state: S, depth: number): boolean => {
    const bucket = visited.getOrInsert(system.hash(state), []);
    if (depth <= knownDepth + EXTRA_DEPTH && !bucket.some((each) => system.equals(each, state))) {
      bucket.push(state);
      if (constraints.every((at) => system.constraint(at, state) === true)) pending.push({ state, depth });
    }
    return --left > 0;
  };
  add(start, 0);
  system.initial({ state: (state) => add(state, 0) && left > MAX_STEPS / 2, fault: () => false });
  const stops: Stop<S>[] = [];
  withinWork(MAX_WORK, () => {
    for (let next = pending.pop(); next !== undefined && left > 0; next = pending.pop()) {
      const { state, depth } = next;
      if (!hasStep(system, state)) stops.push({ state, isAllowed: system.mayTerminate(state) === true });
      system.successors(state, { step: (successor) => add(successor, depth + 1), fault: () => --left > 0 });
    }
  });
  return stops;
}

/**
 * Returns a `max` of a channel, or a guard on a counter without a declared bound, without which a step is enabled.
 *
 * @param guards those that only a counter's further steps can falsify
 */
export function findCause(model: Model, values: readonly Datum[], guards: readonly Expr[]): Ending["cause"] {
  const goesOn = (variant: Model): boolean => {
    const engine = interpret(variant, []);
    return hasStep(engine.system, engine.stateOf(values));
  };
  const limited = model.channels.filter(({ max }) => max !== undefined);
  // One step may send to several full channels.
  const full = [...limited.map((each) => [each]), ...(limited.length > 1 ? [limited] : [])].find((some) => {
    const channels = model.channels.map((each) => (some.includes(each) ? { ...each, max: undefined } : each));
    return goesOn({ ...model, channels });
  });
  if (full !== undefined) return { channels: full.map(({ name, max }) => ({ name, max: present(max) })) };
  const isOfCounter = (each: Expr) =>
    each.kind === "compare" && isUnboundedInt(each.left.type) && isConstant(each.right, model);
  const guard = guards.filter(isOfCounter).find((each) => goesOn(withoutGuard(model, each)));
  return guard && { guard: model.source.slice(guard.span) };
}

function withoutGuard(model: Model, guard: Expr): Model {
  const relax = (expr: Expr): Expr => {
    if (expr === guard) return { kind: "literal", type: guard.type, span: guard.span, value: true };
    return expr.kind === "and" ? { ...expr, left: relax(expr.left), right: relax(expr.right) } : expr;
  };
  const inBlock = (block: Block): Block => block.map((each) => withParts(each, relax, inBlock));
  return withBodies(model, inBlock);
}
