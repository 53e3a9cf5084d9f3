import { List } from "immutable";
import { present } from "../../base/present.js";
import { Random } from "../../search/walk/random-walk.js";
import type { State } from "../../typed/interpreter/semantics/frame.js";
import type { Model } from "../../typed/ir/ir.js";
import { FunctionValue, Product, type Value } from "../../typed/values/value.js";
import { Runner, statesOf } from "../concrete/runner.js";

const MAX_STEPS = 200;
const MAX_BRANCHES = 100;

/** True if a walk that prefers long mailboxes reaches one without `max` that has more messages than `room`. */
export function outgrows(room: number, model: Model): boolean {
  const slots = model.channels.filter(({ max }) => max === undefined).map(({ slot }) => slot);
  return longestReached(room, model, slots) > room;
}

/** Returns the greatest length of a sequence on a walk that prefers long ones. It ends beyond `room`. */
export function longestReached(room: number, model: Model, slots = [...model.variables.keys()]): number {
  const [runner, random] = [new Runner(model, []), new Random(1)];
  const lengthIn = ({ values }: State) => Math.max(...slots.map((slot) => longestIn(present(values[slot]))));
  let state: State | undefined;
  let reached = 0;
  for (let step = 0; step < MAX_STEPS && reached <= room; step++) {
    const actors = state === undefined ? [undefined] : runner.actors;
    const successors = actors.flatMap((actor) => statesOf(runner.expand(state, actor, MAX_BRANCHES)));
    if (successors.length === 0) break;
    const longest = Math.max(...successors.map(lengthIn));
    reached = Math.max(reached, longest);
    const best = successors.filter((each) => lengthIn(each) === longest);
    state = best[random.below(best.length)];
  }
  return reached;
}

function longestIn(value: Value): number {
  if (List.isList(value)) return value.size;
  if (value instanceof Product) return Math.max(0, ...value.items.map(longestIn));
  return value instanceof FunctionValue ? (value.entries.valueSeq().map(longestIn).max() ?? 0) : 0;
}
