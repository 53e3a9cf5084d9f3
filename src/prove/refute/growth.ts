import { List } from "immutable";
import { present } from "../../base/present.js";
import { uniform } from "../../search/walk/policies.js";
import { Random } from "../../search/walk/random-walk.js";
import { walkFrom } from "../../search/walk/take-steps.js";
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
  const runner = new Runner(model, []);
  const lengthIn = ({ values }: State) => Math.max(...slots.map((slot) => longestIn(present(values[slot]))));
  const longestAfter = (state: State | undefined): State[] => {
    const actors = state === undefined ? [undefined] : runner.actors;
    const successors = actors.flatMap((actor) => statesOf(runner.expand(state, actor, MAX_BRANCHES)));
    const longest = Math.max(...successors.map(lengthIn));
    return successors.filter((each) => lengthIn(each) === longest);
  };
  let reached = 0;
  for (const state of walkFrom(undefined, longestAfter, uniform(new Random(1)), MAX_STEPS)) {
    reached = Math.max(reached, lengthIn(state));
    if (reached > room) break;
  }
  return reached;
}

function longestIn(value: Value): number {
  if (List.isList(value)) return value.size;
  if (value instanceof Product) return Math.max(0, ...value.items.map(longestIn));
  return value instanceof FunctionValue ? (value.entries.valueSeq().map(longestIn).max() ?? 0) : 0;
}
