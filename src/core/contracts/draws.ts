import type { BranchOrigin, TransferFilter } from "./branch-origin.js";

/*
 * A walk needs one successor, so an engine with `Draws` leaves branches out. Those that remain depend only on the state
 * and a `Draw`. They are the same in both engines, and are numbered from 0.
 *
 * A choice from a wide set tries values until one leads to a successor. The first are random. Then runs of ascending
 * values alternate with random ones. If it gives up before it has tried them all, it is *cut*. A state without a
 * successor is then expanded again, in a round with more tries.
 */

/** A set with more elements is wide. */
export const MAX_LISTED = 256;

/** Values of `Draw.action`. For `ANY_ACTION`, the engine tries those of `nextAction` until one has a branch. */
export const ALL_ACTIONS = -1;
export const ANY_ACTION = -2;

const MIN_TRIES = 512;
const RANDOM_TRIES = 64;
const RUN_LENGTH = 128;
/** A round has this many times the tries of the one before it. */
const ROUND_FACTOR = 16;

export interface Draw {
  /** The seed of the simulation, and the positions of the walk and of its step in the sequence of that seed. */
  readonly seed: number;
  readonly start: number;
  readonly position: number;
  readonly round: number;
  /** The index of the only action instance that runs. Only TLA+ reads it. */
  readonly action: number;
}

/** Stands for any draw that has left nothing out. */
export const PLAIN_DRAW: Draw = { seed: 0, start: 0, position: 0, round: 0, action: ALL_ACTIONS };

/** A choice from a wide set that is in progress. */
interface Choice {
  readonly size: number;
  /** `Draws.successors` at its start. */
  readonly successors: number;
  readonly maxTries: number;
  readonly isBlocked: boolean;
  /** The state of its random numbers. */
  key: number;
  tries: number;
  /** All indices below this one have been tried. */
  swept: number;
  /** The indices that are left in its run; -1 after a random one. */
  left: number;
}

export class Draws implements Draw {
  seed = 0;
  start = 0;
  position = 0;
  round = 0;
  action = ALL_ACTIONS;
  /** See `Walk.run`. */
  run = 1;
  /** The engine adds each successor that it finds. */
  successors = 0;
  /** An interpreter sets it before it visits a successor. */
  readonly origin: Omit<BranchOrigin, "transition"> = { actor: 0, alternative: 0, transfer: 0 };
  /** Defined in a calm run. An engine may omit the other branches, and a walker ignores their errors. */
  filter: TransferFilter | undefined;
  /** The choices that were cut in this round. */
  cuts = 0;
  /** True if a choice has ended at a successor in this round, so another seed may give other successors. */
  hasAlternatives = false;
  #isUsed = false;
  readonly #open: Choice[] = [];
  /** A Fisher-Yates shuffle in progress, and the index with which each place has been swapped. */
  readonly #order: number[] = [];
  readonly #swaps: number[] = [];
  #shuffled = 0;

  /** The draw that repeats the last expansion. */
  get last(): Draw {
    const { seed, start, position, round, action } = this;
    if (!this.#isUsed && action < 0) return PLAIN_DRAW;
    return { seed, start, position, round, action: Math.max(action, ALL_ACTIONS) };
  }

  get isInChoice(): boolean {
    return this.#open.length > 0;
  }

  set(draw: Draw): this {
    Object.assign(this, draw);
    this.beginRound(draw.round);
    return this;
  }

  beginRound(round: number): void {
    this.round = round;
    this.cuts = 0;
    this.hasAlternatives = false;
    this.#isUsed = false;
    if (this.#shuffled > 0) this.resetActions();
  }

  /** Repeats a test in further rounds until it gives `found`, or no choice is cut. Leaves the draw as it was. */
  untilCertain<T>(test: () => T, found: T): T {
    const { round, cuts, hasAlternatives } = this;
    const isUsed = this.#isUsed;
    let result: T;
    do {
      this.cuts = 0;
      result = test();
      this.closeAll();
      this.round += 1;
    } while (result !== found && this.cuts > 0);
    this.round = round;
    this.cuts = cuts;
    this.hasAlternatives = hasAlternatives;
    this.#isUsed = isUsed;
    return result;
  }

  /** Discards the choices of an enumeration that has ended early. */
  closeAll(): void {
    if (this.#open.length > 0) this.#open.length = 0;
  }

  /** Follows an error that ends all choices. It counts like a successor, so its action is the one that is picked. */
  abandon(): void {
    this.closeAll();
    this.successors += 1;
  }

  /**
   * Begins a choice from a wide set. Inside another one it has few tries, because each try of that one draws anew.
   *
   * @param isBlocked true if all values end like the first
   */
  open(size: number, isBlocked = false): void {
    const outer = this.#open.at(-1);
    const maxTries = (outer === undefined ? this.#triesOfWalk() : 1) * ROUND_FACTOR ** this.round;
    const key = mix(outer?.key ?? keyAt(this.seed, this.position), -1);
    this.#isUsed = true;
    this.#open.push({ size, successors: this.successors, maxTries, isBlocked, key, tries: 0, swept: 0, left: -1 });
  }

  /** Returns the index of the value that the innermost choice tries next. At its end, closes it and returns -1. */
  next(): number {
    const choice = this.#open[this.#open.length - 1] as Choice;
    const { size, tries } = choice;
    const isSettled = this.successors > choice.successors || choice.swept >= size || (choice.isBlocked && tries > 0);
    if (!isSettled && choice.left > 0) {
      choice.left -= 1;
      return choice.swept++;
    }
    if (isSettled || tries >= choice.maxTries) {
      if (!isSettled) this.cuts += 1;
      if (this.successors > choice.successors) this.hasAlternatives = true;
      this.close();
      return -1;
    }
    choice.tries += 1;
    choice.key = mix(choice.key, tries);
    if (choice.left < 0 && tries >= Math.min(RANDOM_TRIES, size / 16)) {
      choice.left = Math.min(RUN_LENGTH, size - choice.swept) - 1;
      choice.tries += choice.left;
      return choice.swept++;
    }
    choice.left = -1;
    const side = choice.key & 7;
    if (side > 1) return this.below(size);
    // A quarter of the values is near an end, where guards and mistakes often are.
    const distance = this.below(Math.min(size, 2 ** this.below(Math.ceil(Math.log2(size)))));
    return side === 0 ? distance : size - 1 - distance;
  }

  /** Returns the number of indices that follow the last one in its run. The caller tries them up to a successor. */
  takeRun(): number {
    const choice = this.#open[this.#open.length - 1] as Choice;
    const taken = Math.max(0, choice.left);
    choice.swept += taken;
    choice.left -= taken;
    return taken;
  }

  close(): void {
    this.#open.pop();
  }

  /** Returns a random integer in 0..bound-1 for the innermost choice. */
  below(bound: number): number {
    const choice = this.#open[this.#open.length - 1] as Choice;
    choice.key = mix(choice.key, -2);
    return Math.floor((((choice.key >>> 0) * 2 ** 21 + (mix(choice.key, -3) >>> 11)) / 2 ** 53) * bound);
  }

  /** Returns each number below `count` once, in random order, and then -1. */
  nextAction(count: number): number {
    const order = this.#order;
    const at = this.#shuffled;
    if (at >= count) return -1;
    while (order.length < count) order.push(order.length);
    const other = at + ((mix(keyAt(this.seed, this.position), at) >>> 1) % (count - at));
    const action = order[other] as number;
    order[other] = order[at] as number;
    this.#swaps[this.#shuffled++] = other;
    this.#isUsed = true;
    return action;
  }

  resetActions(): void {
    while (this.#shuffled > 0) {
      const other = this.#swaps[--this.#shuffled] as number;
      this.#order[other] = other;
    }
  }

  /**
   * One walk in n has n times the tries, so a long simulation also takes sequences of steps that only one value
   * enables. The steps before the walk bound that cost.
   */
  #triesOfWalk(): number {
    const fraction = ((mix(keyAt(this.seed, this.start), -4) >>> 0) + 1) / 2 ** 32;
    return Math.min(MIN_TRIES / fraction, MIN_TRIES + this.start);
  }
}

/** Returns 32 random bits for a position in the sequence of a seed. */
export function keyAt(seed: number, position: number): number {
  return mix(mix(seed, position / 2 ** 32), position);
}

/** Hashes the lowest 32 bits of two numbers. */
export function mix(key: number, salt: number): number {
  return finishHash(key ^ Math.imul((salt | 0) + 8, 0x9e3779b9));
}

/** The finaliser of MurmurHash3. Stored states and seeds depend on it. */
export function finishHash(sum: number): number {
  let bits = Math.imul(sum ^ (sum >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return bits ^ (bits >>> 16);
}

/** A transition system, or the evaluator of hosted code before its first call. */
export interface Drawing {
  draws?: Draws | undefined;
}

/** Runs code for which a system, and its engine, have only the branches of a draw. */
export function withDraw<T>(system: Drawing, draw: Draw, run: () => T): T {
  system.draws = draw instanceof Draws ? draw : new Draws().set(draw);
  try {
    return run();
  } finally {
    system.draws = undefined;
  }
}
