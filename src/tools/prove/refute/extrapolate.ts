import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { Engine } from "../../../core/contracts/engine.js";
import type { State } from "../../../core/interpreter/semantics/frame.js";

/**
 * Guesses the states shortly before a number reaches a threshold, if all numbers keep changing as they do in the round
 * from one state to another. The states need not be reachable. There are none if more than numbers has changed.
 */
export function extrapolate(
  engine: Engine<State>,
  round: readonly [from: State, to: State],
  thresholds: readonly number[],
  maxRounds: number,
): State[] {
  const [first, second] = [split(engine, round[0]), split(engine, round[1])];
  if (first.shape !== second.shape) return [];
  const lines = first.numbers.map((start, at) => ({ start, slope: present(second.numbers[at]) - start }));
  const counts = lines.flatMap(({ start, slope }) => thresholds.map((end) => Math.floor((end - start) / slope) - 1));
  const near = [...new Set(counts)].filter((rounds) => rounds > 0 && rounds < maxRounds).sort((a, b) => a - b);
  return near.flatMap((rounds) => {
    const numbers = lines.map(({ start, slope }) => start + rounds * slope);
    const values = JSON.parse(first.shape, (_, part) => (typeof part === "number" ? numbers.shift() : part));
    return unlessThrown([RangeError], () => [engine.stateOf(values)]) ?? [];
  });
}

/** Returns the numbers of a state, and the state as JSON with 0 for each of them. */
function split(engine: Engine<State>, state: State): { readonly shape: string; readonly numbers: readonly number[] } {
  const numbers: number[] = [];
  const shape = JSON.stringify(engine.values(state), (_, part) => {
    if (typeof part !== "number") return part;
    numbers.push(part);
    return 0;
  });
  return { shape, numbers };
}
