import { present } from "../../../core/base/present.js";
import type { BranchOrigin } from "../../../core/contracts/branch-origin.js";
import { mix } from "../../../core/contracts/draws.js";
import type { Random } from "./random-walk.js";
import { STORED_BRANCHES } from "./walk-code.js";

/** The branches of the current state of a walk. */
export interface Branches {
  /** The result is valid until the next call. */
  originOf(branch: number): Readonly<BranchOrigin>;
}

export interface Stuttering {
  /** True if a branch leads back to the current state. */
  isStuttering(branch: number): boolean;
}

/** Chooses one of `count` branches. A policy serves one walk. `B` is what it reads about the branches. */
export type Policy<B = unknown> = (count: number, branches: B) => number;

export function uniform(random: Random): Policy {
  return (count) => random.below(count);
}

/** For branches in the order of preference, such as that of `race`. */
export const first: Policy = () => 0;

/** Orders items by random delays. If a walk divides them by weights of its own, that is swarm testing too. */
export function race<Item>(items: readonly Item[], delayOf: (item: Item) => number): Item[] {
  const delayed = items.map((item) => ({ item, delay: delayOf(item) }));
  return delayed.sort((one, other) => one.delay - other.delay).map(({ item }) => item);
}

/** Policies for three walks. Chance hardly ever lets all of many processes take the same step. */
export function lockstep(): Policy[] {
  let taken = 0;
  return [first, (count) => count - 1, (count) => taken++ % count];
}

/**
 * Stays at one place in the list of branches, so that some processes get far ahead of the others.
 *
 * @param patience the mean number of choices at one place
 * @param window the share of the branches that a place covers
 * @param firstStay the number of choices after which it leaves its place for certain
 */
export function staying(random: Random, patience: number, window = 0, firstStay = Infinity): Policy {
  const fraction = (): number => random.below(2 ** 30) / 2 ** 30;
  let place = fraction();
  let taken = 0;
  return (count) => {
    if (taken++ === firstStay || random.below(patience) === 0) place = fraction();
    const offset = window > 0 ? window * fraction() : 0;
    return Math.floor(((place + offset) % 1) * count);
  };
}

const SLOW_SHARE = 1 / 4;
const SLOW_WEIGHT = 1 / 16;
/** Crashes are usually bounded, and with the weight 1 a walk spends them all at its start. */
const FAILURE_WEIGHT = 1 / 32;
const STEPS_PER_PHASE = 24;

/** The sums of the weights up to each branch. */
const sums = new Float64Array(STORED_BRANCHES);

/**
 * Slows some steps, some actors, and some actors at one step (Groce and others, "Swarm testing", ISSTA 2012). So
 * buffers fill, and a process sleeps through the work of others. Half of the walks change their weights now and then,
 * which wakes such a process. A state with very many branches has a uniform choice.
 *
 * @param firstKey determines the weights
 */
export function weighted(random: Random, firstKey: number): Policy<Branches> {
  const hasPhases = (firstKey & 1) === 1;
  let key = firstKey;
  let steps = 0;
  return (count, branches) => {
    if (hasPhases && ++steps % STEPS_PER_PHASE === 0) key = mix(key, 0);
    if (count === 1 || count > sums.length) return random.below(count);
    let sum = 0;
    for (let branch = 0; branch < count; branch++) {
      sum += weightOf(branches.originOf(branch), key);
      sums[branch] = sum;
    }
    const target = (sum * random.below(2 ** 30)) / 2 ** 30;
    let branch = 0;
    while ((sums[branch] as number) <= target) branch++;
    return branch;
  };
}

/** The low bits of the key choose what is slowed, and how much. */
function weightOf({ transition, actor, alternative }: BranchOrigin, key: number): number {
  const ofStep = mix(key, transition);
  const slow = key & 2 ? SLOW_WEIGHT : SLOW_WEIGHT / 8;
  let weight = alternative < 0 ? FAILURE_WEIGHT : 1;
  if (key & 4 && isSlow(ofStep, alternative)) weight *= slow;
  if (key & 8 && isSlow(~key, actor)) weight *= slow;
  if (key & 16 && isSlow(~ofStep, actor)) weight *= slow;
  return weight;
}

function isSlow(key: number, part: number): boolean {
  return mix(key, part) >>> 0 < SLOW_SHARE * 2 ** 32;
}

/** One in this many transitions, and of the actors, is omitted. */
const OMISSION_ODDS = 3;

/** Avoids a random part of the transitions and of the actors, as long as another branch is enabled. */
export function omitting(random: Random): Policy<Branches> {
  const [transitions, actors] = [new Map<number, boolean>(), new Map<number, boolean>()];
  const draw = (): boolean => random.below(OMISSION_ODDS) === 0;
  return (count, branches) => {
    const kept: number[] = [];
    for (let branch = 0; count <= STORED_BRANCHES && branch < count; branch++) {
      const { transition, actor } = branches.originOf(branch);
      if (!transitions.getOrInsertComputed(transition, draw) && !actors.getOrInsertComputed(actor, draw))
        kept.push(branch);
    }
    return kept.length === 0 ? random.below(count) : random.oneOf(kept);
  };
}

/** A step that changes nothing can still break a step invariant, so one in this many is taken. */
const STUTTERING_ODDS = 16;

/** Chooses again if a step changes nothing. Most steps do, once old messages can be received or sent again. */
export function changing(random: Random, policy: Policy<Branches>): Policy<Branches & Stuttering> {
  return (count, branches) => {
    const chosen = policy(count, branches);
    if (count === 1 || count > STORED_BRANCHES || !branches.isStuttering(chosen)) return chosen;
    const others: number[] = [];
    for (let branch = 0; branch < count; branch++) if (!branches.isStuttering(branch)) others.push(branch);
    if (others.length === 0 || random.below(STUTTERING_ODDS) === 0) return chosen;
    return present(others[policy(others.length, { originOf: (at) => branches.originOf(present(others[at])) })]);
  };
}

/** How an actor behaves in one walk. The one that is due first takes the next step. */
interface Habit {
  due: number;
  readonly pause: number;
  readonly choice: number;
}

/**
 * Lets each actor repeat its choices at a fixed rate, because a random walk among many processes hardly ever returns to
 * a state. The result chooses among the preferred steps if there are any.
 */
export function habitual<Step>(random: Random, actorOf: (step: Step) => number) {
  const longestPause = 4 ** random.below(3);
  const habits = new Map<number, Habit>();
  const habitOf = (step: Step): Habit =>
    habits.getOrInsertComputed(actorOf(step), () => ({
      due: -random.below(64),
      pause: random.below(longestPause),
      choice: random.below(2 ** 20),
    }));
  let time = -1;
  return (steps: readonly Step[], isPreferred: (step: Step) => boolean): Step | undefined => {
    time += 1;
    const sorted = steps.toSorted((one, other) => habitOf(one).due - habitOf(other).due);
    const preferred = sorted.find(isPreferred);
    const earliest = preferred ?? sorted[0];
    if (earliest === undefined) return undefined;
    const habit = habitOf(earliest);
    habit.due = time + habit.pause;
    const own = sorted.filter((step) => actorOf(step) === actorOf(earliest) && (!preferred || isPreferred(step)));
    return own[habit.choice % own.length];
  };
}

/** No policy is best for every bug, so half of the keys give a uniform walk. */
export function mixed(random: Random, key: number): Policy<Branches> {
  return key < 0 ? uniform(random) : weighted(random, key);
}
