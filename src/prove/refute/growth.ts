import { present } from "../../base/present.js";
import { Random } from "../../search/walk/random-walk.js";
import type { State } from "../../typed/interpreter/semantics/frame.js";
import type { Model } from "../../typed/ir/ir.js";
import { asSequence, FunctionValue, type Value } from "../../typed/values/value.js";
import { Runner, statesOf } from "../concrete/runner.js";

const MAX_STEPS = 200;
const MAX_BRANCHES = 100;

/** True if a walk that prefers long mailboxes reaches one without `max` that has more messages than `room`. */
export function outgrows(room: number, model: Model): boolean {
  const [runner, random] = [new Runner(model, []), new Random(1)];
  const slots = model.channels.filter(({ max }) => max === undefined).map(({ slot }) => slot);
  const lengthIn = ({ values }: State) => Math.max(...slots.map((slot) => longestIn(present(values[slot]))));
  let state: State | undefined;
  for (let step = 0; step < MAX_STEPS; step++) {
    const actors = state === undefined ? [undefined] : runner.actors;
    const successors = actors.flatMap((actor) => statesOf(runner.expand(state, actor, MAX_BRANCHES)));
    const longest = Math.max(...successors.map(lengthIn));
    if (longest > room || successors.length === 0) return longest > room;
    const best = successors.filter((each) => lengthIn(each) === longest);
    state = best[random.below(best.length)];
  }
  return false;
}

function longestIn(channel: Value): number {
  if (!(channel instanceof FunctionValue)) return asSequence(channel).size;
  return channel.entries.valueSeq().map(longestIn).max() ?? 0;
}
