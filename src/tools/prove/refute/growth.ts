import { List } from "immutable";
import { present } from "../../../core/base/present.js";
import type { State } from "../../../core/interpreter/semantics/frame.js";
import type { Model, Type } from "../../../core/model/ir.js";
import { FunctionValue, Product, typedPartsOf, type Value } from "../../../core/model/values/value.js";
import { uniform } from "../../../speed/search/walk/policies.js";
import { Random } from "../../../speed/search/walk/random-walk.js";
import { walkFrom } from "../../../speed/search/walk/take-steps.js";
import { Runner, statesOf } from "../concrete/runner.js";
import { mayBeBag, storedTypeOf } from "../encode/spec.js";
import { needsRoom } from "../encode/types.js";

const MAX_STEPS = 200;
const MAX_BRANCHES = 100;
/** The percentage of steps that ignore the lengths, for each walk. A sequence may have to shrink before it grows. */
const DETOURS = [0, 10, 40];

/** True if a walk that prefers long mailboxes reaches one without `max` that has more messages than `room`. */
export function outgrows(room: number, model: Model): boolean {
  const slots = model.channels.filter(({ max }) => max === undefined).map(({ slot }) => slot);
  return longestReached(room, model, slots) > room;
}

/** Returns the greatest length of a sequence on a walk that prefers long ones. It ends beyond `room`. */
export function longestReached(room: number, model: Model, slots = [...model.variables.keys()]): number {
  const lengthIn = ({ values }: State) => Math.max(...slots.map((slot) => longestIn(present(values[slot]))));
  return climbTo(room, new Runner(model, []), lengthIn, 0);
}

/** Like `longestReached`, with several walks, and for exactly the sequences that have to fit into the room. */
export function roomNeeded(room: number, model: Model, hasBags: boolean): number {
  const bags = model.channels.filter((each) => hasBags && mayBeBag(each)).map(({ slot }) => slot);
  const types = model.variables.map((variable) => storedTypeOf(variable, model, false));
  const slots = [...types.keys()].filter((slot) => !bags.includes(slot) && needsRoom(present(types[slot])));
  if (slots.length === 0) return 0;
  const runner = new Runner(model, []);
  const lengthIn = ({ values }: State) =>
    Math.max(...slots.map((slot) => roomOf(present(values[slot]), present(types[slot]))));
  let reached = 0;
  for (const detours of DETOURS)
    if (reached <= room) reached = Math.max(reached, climbTo(room, runner, lengthIn, detours));
  return reached;
}

function climbTo(room: number, runner: Runner, lengthIn: (state: State) => number, detours: number): number {
  const random = new Random(1 + detours);
  const longestAfter = (state: State | undefined): State[] => {
    const actors = state === undefined ? [undefined] : runner.actors;
    const successors = actors.flatMap((actor) => statesOf(runner.expand(state, actor, MAX_BRANCHES)));
    if (detours > 0 && random.below(100) < detours) return successors;
    const longest = Math.max(...successors.map(lengthIn));
    return successors.filter((each) => lengthIn(each) === longest);
  };
  let reached = 0;
  for (const state of walkFrom(undefined, longestAfter, uniform(random), MAX_STEPS)) {
    reached = Math.max(reached, lengthIn(state));
    if (reached > room) break;
  }
  return reached;
}

function roomOf(value: Value, type: Type): number {
  if (type.kind === "option") return roomOf(value, type.of);
  const own = type.kind === "seq" && type.max === undefined && List.isList(value) ? value.size : 0;
  return typedPartsOf(value, type).reduce((most, [part, of]) => Math.max(most, roomOf(part, of)), own);
}

function longestIn(value: Value): number {
  if (List.isList(value)) return value.size;
  if (value instanceof Product) return Math.max(0, ...value.items.map(longestIn));
  return value instanceof FunctionValue ? (value.entries.valueSeq().map(longestIn).max() ?? 0) : 0;
}
