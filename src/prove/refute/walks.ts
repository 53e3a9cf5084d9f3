import { present } from "../../base/present.js";
import { Random } from "../../search/walk/random-walk.js";
import type { Explorer, Visit } from "./explorer.js";
import type { Actor } from "./runner.js";

/*
 * Long random walks, each with weights of its own for the actors (Groce and others, "Swarm testing", ISSTA 2012). With
 * equal weights, a counter that can also fall or be reset stays small.
 */

const WEIGHTS = [1, 1, 1, 0.1, 1e-7, 1e-7];
const SHORTEST_WALK = 500;
const LONGEST_WALK = 512_000;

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

function biasedSteps(explorer: Explorer, random: Random): (from: Visit) => Visit | undefined {
  const fraction = (): number => (random.below(2 ** 30) + 0.5) / 2 ** 30;
  const biasOf = (actor: Actor) => ({
    actor,
    weight: present(WEIGHTS[random.below(WEIGHTS.length)]),
    /** The position of the branch that the actor always takes, if it has one. */
    habit: [undefined, undefined, 0, 0.999, fraction()][random.below(5)],
    delay: 0,
  });
  const biases = explorer.runner.actors.map(biasOf);
  return (from) => {
    for (const bias of biases) bias.delay = -Math.log(fraction()) / bias.weight;
    for (const { actor, habit } of biases.sort((a, b) => a.delay - b.delay)) {
      const visits = explorer.stepsOf(from, actor);
      if (visits.length > 0) return visits[Math.floor(visits.length * (habit ?? fraction()))];
    }
    return undefined;
  };
}
