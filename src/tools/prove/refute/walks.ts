import { race } from "../../../speed/search/walk/policies.js";
import { Random } from "../../../speed/search/walk/random-walk.js";
import { eachNumber } from "../concrete/large-numbers.js";
import type { Actor } from "../concrete/runner.js";
import type { Explorer, Visit } from "./explorer.js";

/*
 * Long random walks, each with weights of its own for the actors (Groce and others, "Swarm testing", ISSTA 2012). With
 * equal weights, a counter that can also fall or be reset stays small.
 */

const WEIGHTS = [1, 1, 1, 0.1, 1e-7, 1e-7];
const SHORTEST_WALK = 500;
const LONGEST_WALK = 512_000;
const CLIMB_LENGTH = 200;
const MAX_CLIMBS = 10_000;

type Step = (from: Visit) => Visit | undefined;

/** Walks without end. It yields whenever the explorer has stopped. */
export function* walkRandomly(explorer: Explorer): Generator<void> {
  const random = new Random(1);
  const { starts } = explorer;
  for (let count = 1; starts.length > 0; count++) {
    const step = biasedSteps(explorer, random);
    const passed = new Set<number>();
    let last = starts[random.below(starts.length)];
    // Every second walk is three times as long, every fourth nine times, and so on.
    const length = Math.min(SHORTEST_WALK * 3 ** Math.log2(count & -count), LONGEST_WALK);
    for (let taken = 0; taken < length && last !== undefined; taken += SHORTEST_WALK) {
      while (explorer.isStopped) yield;
      last = explorer.run(last, SHORTEST_WALK, step, passed);
    }
    if (last !== undefined) explorer.lookAround(last, 100);
  }
}

/**
 * Starts short walks from the states with the largest numbers so far. That raises a number which only a rare
 * interleaving keeps from being reset, such as a ticket of the bakery.
 */
export function* climb(explorer: Explorer): Generator<void> {
  const random = new Random(2);
  const records = new Map<number, { readonly height: number; readonly visit: Visit; readonly step: Step }>();
  const record = (from: Visit, step: Step): Visit | undefined => {
    const visit = step(from);
    visit?.state.values.forEach((value, slot) => {
      if (value === from.state.values[slot]) return;
      eachNumber(value, (number) => {
        if (Math.abs(number) > (records.get(slot)?.height ?? 0))
          records.set(slot, { height: Math.abs(number), visit, step });
      });
    });
    return visit;
  };
  const passed = new Set<number>();
  for (let count = 0; count < MAX_CLIMBS; count++) {
    while (explorer.isStopped) yield;
    const best = [...records.values()][random.below(records.size + 1)];
    let start = best?.visit ?? explorer.starts[0];
    // The state of a record may be a dead end.
    for (let back = random.below(2 ** random.below(8)); back > 0; back--) start = start?.before ?? start;
    if (start === undefined) return;
    const step = best !== undefined && random.below(2) === 0 ? best.step : biasedSteps(explorer, random);
    explorer.run(start, CLIMB_LENGTH, (from) => record(from, step), passed);
  }
}

function biasedSteps(explorer: Explorer, random: Random): Step {
  const fraction = (): number => (random.below(2 ** 30) + 0.5) / 2 ** 30;
  const biasOf = (actor: Actor) => ({
    actor,
    weight: random.oneOf(WEIGHTS),
    /** The position of the branch that the actor always takes, if it has one. */
    habit: [undefined, undefined, 0, 0.999, fraction()][random.below(5)],
  });
  let biases = explorer.runner.actors.map(biasOf);
  return (from) => {
    biases = race(biases, ({ weight }) => -Math.log(fraction()) / weight);
    for (const { actor, habit } of biases) {
      const visits = explorer.stepsOf(from, actor);
      if (visits.length > 0) return visits[Math.floor(visits.length * (habit ?? fraction()))];
    }
    return undefined;
  };
}
