import type { Datum } from "../../core/contracts/datum.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { TlaModel } from "../engine/model.js";
import type { State } from "../engine/state.js";
import { TlaSystem } from "../engine/system.js";
import { toDatum } from "../values/index.js";

/**
 * Returns a text for each initial state and each reachable step that changes the state, without view and symmetry.
 * Returns undefined if there are more than `maxBranches`, or if steps cannot be repeated.
 *
 * @param numbers the numbers of the values and states that have been seen, shared by the models to compare
 */
export function transitionsOfTla(
  model: Outline,
  numbers: Map<string, number>,
  maxBranches: number,
): ReadonlySet<string> | undefined {
  const { machine } = model as TlaModel;
  const system = new TlaSystem(machine, [], []);
  const constraints = Array.from({ length: system.constraints }, (_, index) => index);
  const numberOf = (key: string): number => numbers.getOrInsert(key, numbers.size);
  const values = new Map<number, number>();
  const valueNumber = (value: number) =>
    values.getOrInsertComputed(value, () => numberOf(keyOf(toDatum(machine.heap, value))));
  const transitions = new Set<string>();
  const reached = new Map<number, State>();
  let branchesLeft = system.hasEffects ? -1 : maxBranches;
  const add = (from: number, state: State): boolean => {
    const to = numberOf(`state ${state.values.map(valueNumber)}`);
    if (to !== from) transitions.add(`${from} ${to}`);
    if (!reached.has(to) && constraints.every((each) => system.constraint(each, state) === true))
      reached.set(to, state);
    return --branchesLeft >= 0;
  };
  const fault = (): boolean => {
    branchesLeft = -1;
    return false;
  };
  system.initial({ state: (state) => add(-1, state), fault });
  for (const [from, state] of reached)
    if (branchesLeft >= 0) system.successors(state, { step: (next) => add(from, next), fault });
  return branchesLeft < 0 ? undefined : transitions;
}

/** Strings sort by their first occurrence in the text, which a mutant can change. A key has an order of its own. */
function keyOf(datum: Datum): string {
  if (typeof datum !== "object" || datum === null) return String(datum);
  if ("set" in datum) return `{${datum.set.map(keyOf).sort()}}`;
  if ("seq" in datum) return `<${datum.seq.map(keyOf)}>`;
  if ("function" in datum) return `(${datum.function.map((pair) => pair.map(keyOf).join(":")).sort()})`;
  if ("record" in datum) return `[${datum.record.map(([name, value]) => JSON.stringify(name) + keyOf(value)).sort()}]`;
  return JSON.stringify(datum);
}
