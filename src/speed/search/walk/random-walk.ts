import { meter } from "../../../core/base/meter.js";
import { present } from "../../../core/base/present.js";
import type { BranchOrigin } from "../../../core/contracts/branch-origin.js";
import { ALL_ACTIONS, ANY_ACTION, type Draws, keyAt, MAX_LISTED } from "../../../core/contracts/draws.js";
import { ActionCounts } from "../../../core/contracts/search-counters.js";
import { CalmRun } from "./calm-run.js";
import { type Branches, changing, mixed, type Policy, type Stuttering, uniform } from "./policies.js";
import { type Cursor, takeSteps } from "./take-steps.js";

/** The reasons why a random walk ends. If no step is enabled, that is `done` or `deadlock`. */
export const endings = ["length", "deadlock", "done", "constraint", "violation"] as const;
export type Ending = (typeof endings)[number];

/** The bits of `Walker.reached`. */
export const REACHED = 1;
export const HAS_ERROR = 2;

/** Records that a reachable is true, or else has an error. As in a search, nothing counts after its first witness. */
export function markReached(reached: Uint8Array, index: number, isTrue: boolean): void {
  const bits = reached[index] ?? 0;
  if ((bits & REACHED) === 0) reached[index] = bits | (isTrue ? REACHED : HAS_ERROR);
}

/** The current state of a walk in one of the engines. */
export interface Walker extends Branches, Stuttering {
  /** The violations and errors since `restart`. Equal texts mean the same claim, or an error at the same location. */
  readonly violations: readonly string[];
  /** For each reachable, its bits since `restart`. They never end a walk. Undefined if none is evaluated. */
  readonly reached?: Uint8Array | undefined;
  /** Selects the branches of `expand`. */
  readonly draws: Draws;
  /** True once it has listed the initial states for all further walks. */
  readonly keepsInitial: boolean;
  /** Leaves the current state. The successors are then the initial states. */
  restart(): void;
  /** Computes the successors, and returns their number. */
  expand(): number;
  /** Checks a successor and the step to it. Returns true if it is inside all constraints. */
  check(branch: number): boolean;
  move(branch: number): void;
  /** See `TransitionSystem.hasCrashes`. */
  readonly hasCrashes?: boolean | undefined;
  /** Checks a state without a successor, or any state if there are crashes. */
  checkDeadlock(): Ending;
  /** Returns the iterations of loops since the last call, if they are counted. */
  takeIterations?(): number;
  /** See `TransitionSystem.save`. */
  save?(): (() => void) | undefined;
  /** True if the spec has asked for no further walk. */
  isExitRequested?(): boolean;
}

export interface WalkSettings {
  readonly seed: number;
  /** The most steps in a walk. */
  readonly length: number;
  /** A walk also ends after this much `Walk.work`, beyond that of the initial states. */
  readonly maxWalkWork?: number | undefined;
  /** This many units of core/base/meter.ts count as one of `Walk.work`. They depend on the caches of a walker. */
  readonly unitsPerWork?: number | undefined;
  /** Each state and each branch includes this many units. Only further ones count. */
  readonly freeUnits?: number | undefined;
  /** True to weight the branches in some walks. Otherwise all walks are uniform. */
  readonly isMixed?: boolean | undefined;
  /** The share of the walks that are calm runs. Compiled code has to be made for them: see `walkCode`. */
  readonly calmShare?: number | undefined;
  /** True to prefer steps that change the state. Not for TLA+, where a `VIEW` decides which states are equal. */
  readonly prefersChange?: boolean | undefined;
  /**
   * True to step as TLC does: try the actions in random order, check all their successors, and stop at the first action
   * with some inside the constraints. Only for TLA+.
   */
  readonly picksActionFirst?: boolean | undefined;
  /** With `picksActionFirst`: true to check successors in random order, and only until one is inside. */
  readonly isGenerating?: boolean | undefined;
  /** The number of transitions, if the steps of each are to be counted. */
  readonly transitions?: number | undefined;
}

/** Iterations depend on the caches of a worker, so they count only in blocks that an ordinary step does not fill. */
const BLOCK = { iterations: 4096, work: 16 };

/** Like `Walker.expand`, but returns 0 only after an error, or if no value of a wide set leads to a successor. */
export function expandUntilCertain(walker: Walker): number {
  const { draws } = walker;
  for (;;) {
    const branches = walker.expand();
    if (branches > 0 || draws.cuts === 0 || walker.violations.length > 0) return branches;
    draws.beginRound(draws.round + 1);
  }
}

/**
 * Takes random steps from a random initial state. A policy chooses among the branches of `Draws`. The walk
 * ends with a step that violates a step invariant. It also ends at a state that violates an invariant, has a branch
 * that ends in an error, is outside a constraint, or has no enabled step. Claims are checked before constraints.
 */
export class Walk implements Cursor, Branches, Stuttering {
  readonly walker: Walker;
  /** The position of its first random number in the sequence of the seed. */
  readonly start: number;
  /** Its position among the walks of a simulation, from 1. */
  readonly run: number;
  /** Random numbers drawn so far: one for each state. */
  draws = 0;
  /** The number of initial states from which it has chosen. */
  initial = 0;
  /** Counts its states, their branches, and long loops. */
  work = 0;
  ending: Ending | undefined;
  /** Defined with `WalkSettings.transitions`. It checks only the steps that it takes, unless it `picksActionFirst`. */
  readonly actions: ActionCounts | undefined;
  /** Undoes the effects of the spec since its start. */
  readonly rewind: (() => void) | undefined;
  readonly #length: number;
  #maxWork: number;
  readonly #unitsPerWork: number;
  readonly #freeUnits: number;
  /** `meter.spent` when its units were last counted. */
  #metered = 0;
  /** The units that `work` still lacks. Negative while free ones are left. */
  #units = 0;
  readonly #seed: number;
  readonly #uniform: Policy;
  readonly #policy: Policy<Branches & Stuttering>;
  readonly #calm: CalmRun | undefined;
  readonly #picksActionFirst: boolean;
  /** Defined if it `isGenerating`. */
  readonly #order: Random | undefined;
  /** With `picksActionFirst`, the branches to choose from. They are checked already. */
  #checked: number[] | undefined;
  #tries = 0;

  constructor(walker: Walker, settings: WalkSettings, start: number, run = 1) {
    const { seed, length, maxWalkWork = Infinity, isMixed, picksActionFirst = false } = settings;
    this.walker = walker;
    this.start = start;
    this.run = run;
    this.actions = settings.transitions === undefined ? undefined : new ActionCounts(settings.transitions);
    this.#length = Math.max(0, length);
    this.#maxWork = maxWalkWork;
    this.#unitsPerWork = settings.unitsPerWork ?? Infinity;
    this.#freeUnits = settings.freeUnits ?? 0;
    const random = new Random(seed, start);
    this.#uniform = uniform(random);
    const policy = isMixed && !picksActionFirst ? mixed(random, keyAt(seed, start)) : this.#uniform;
    const ofCalm = new Random(keyAt(seed, start));
    this.#calm = ofCalm.chance(settings.calmShare ?? 0) ? new CalmRun(walker, ofCalm) : undefined;
    this.#policy = this.#calm?.policy ?? (settings.prefersChange ? changing(random, policy) : policy);
    this.rewind = walker.save?.();
    this.#picksActionFirst = picksActionFirst;
    this.#order = settings.isGenerating ? new Random(keyAt(seed, start)) : undefined;
    this.#seed = seed;
    walker.draws.start = start;
    walker.draws.run = run;
    walker.draws.filter = undefined;
    walker.restart();
  }

  /** Tries to draw this many numbers. Returns how many tries are left. */
  advance(draws: number): number {
    this.#tries = 0;
    this.#metered = meter.spent;
    if (this.draws === 0) takeSteps(this, this.#uniform, Math.min(1, draws));
    takeSteps(this, this.#policy, draws - this.#tries);
    this.#countUnits();
    return draws - this.#tries;
  }

  /** Counts whole numbers only, so that the sum does not depend on how the walk is cut into calls of `advance`. */
  #countUnits(): void {
    this.#units += meter.spent - this.#metered;
    this.#metered = meter.spent;
    if (this.#units < 0) return;
    this.work += Math.floor(this.#units / this.#unitsPerWork);
    this.#units %= this.#unitsPerWork;
  }

  /** Kept initial states count like one, also in the walk that has listed them. */
  #countWork(branches: number): void {
    const isKept = this.draws === 0 && this.walker.keepsInitial;
    const iterations = this.walker.takeIterations?.() ?? 0;
    const work = 1 + (isKept ? 1 : branches);
    if (isKept) this.#metered = meter.spent;
    this.#units -= this.#freeUnits * work;
    this.#countUnits();
    this.work += work + (isKept ? 0 : BLOCK.work * Math.floor(iterations / BLOCK.iterations));
  }

  expand(): number {
    if (this.ending !== undefined) return 0;
    this.#tries += 1;
    const found = this.#countBranches();
    if (typeof found === "number") return found;
    this.ending = found;
    return 0;
  }

  originOf(branch: number): Readonly<BranchOrigin> {
    return this.walker.originOf(branch);
  }

  isStuttering(branch: number): boolean {
    return this.walker.isStuttering(branch);
  }

  move(choice: number): void {
    const { walker } = this;
    const { branch, isInside } =
      this.#picksActionFirst && this.draws === 0
        ? this.#checkInitial(choice)
        : { branch: this.#checked?.[choice] ?? choice, isInside: this.#checked !== undefined || this.#check(choice) };
    this.draws += 1;
    walker.move(branch);
    if (walker.violations.length > 0) this.ending = "violation";
    else if (!isInside) this.ending = "constraint";
  }

  /** As in TLC, the first walk checks all initial states. In place of one outside the constraints, each draws again. */
  #checkInitial(choice: number): { readonly branch: number; readonly isInside: boolean } {
    const { walker } = this;
    const ofAll: boolean[] = [];
    for (let branch = 0; this.start === 0 && branch < this.initial; branch++) {
      ofAll.push(this.#check(branch));
      if (walker.violations.length > 0) return { branch, isInside: false };
    }
    const random = new Random(keyAt(this.#seed, this.start));
    for (let [branch, redraws] = [choice, 0]; ; branch = random.below(this.initial)) {
      const isInside = ofAll[branch] ?? this.#check(branch);
      if (isInside || walker.violations.length > 0 || ++redraws > MAX_LISTED) return { branch, isInside };
    }
  }

  #check(branch: number): boolean {
    const isInside = this.walker.check(branch);
    if (this.draws > 0) this.actions?.add(this.originOf(branch).transition, 1, Number(isInside));
    return isInside;
  }

  #countBranches(): number | Ending {
    const { walker } = this;
    const isByAction = this.#picksActionFirst && this.draws > 0;
    // TLC does not expand the last state.
    if (isByAction && this.draws > this.#length) return "length";
    walker.draws.seed = this.#seed;
    walker.draws.position = this.start + this.draws;
    walker.draws.action = isByAction ? ANY_ACTION : ALL_ACTIONS;
    walker.draws.beginRound(0);
    const branches = (this.draws > 0 && this.#calm?.expand()) || expandUntilCertain(walker);
    this.#countWork(branches);
    if (this.draws === 0) {
      this.initial = branches;
      this.#maxWork += this.work;
    }
    if (walker.violations.length > 0) return "violation";
    if (branches === 0) return this.draws === 0 ? "done" : walker.checkDeadlock();
    const ending = this.draws > 0 && walker.hasCrashes ? walker.checkDeadlock() : "done";
    if (ending !== "done") return ending;
    if (this.draws > this.#length || this.work > this.#maxWork) return "length";
    if (!isByAction) return branches;
    const checked = this.#checkActions(branches);
    if (typeof checked === "string") return checked;
    this.#checked = checked;
    return checked.length;
  }

  /**
   * Returns a branch with a violation, or those of one action that are inside the constraints.
   * If all successors are outside the constraints, and some are from a wide set, it draws again with other seeds.
   *
   * @param first the number of successors of the first enabled action
   */
  #checkActions(first: number): number[] | Ending {
    const { walker } = this;
    const inside: number[] = [];
    const { draws } = walker;
    for (let branches = first, redraws = 0; ;) {
      const order = this.#order?.permutation(branches);
      for (let at = 0; at < branches && !(order && inside.length > 0); at++) {
        const branch = order?.[at] ?? at;
        if (this.#check(branch)) inside.push(branch);
        if (walker.violations.length > 0) return [branch];
      }
      if (inside.length > 0) return inside;
      if (branches === 0) {
        if (!draws.hasAlternatives || ++redraws > MAX_LISTED) return "constraint";
        draws.seed = (draws.seed + 1) | 0;
        draws.beginRound(0);
      }
      draws.action = ANY_ACTION;
      branches = walker.expand();
      if (walker.violations.length > 0) return "violation";
    }
  }
}

const INCREMENT = 0x6d2b79f5;

/**
 * Pseudo-random numbers from a seed: Mulberry32 (Tommy Ettinger, 2017, public domain), a 32-bit counter that is stepped
 * by an odd constant and mixed. It passes the usual test batteries well enough to choose steps, and is suitable for
 * nothing more. Its period is 2^32, so the number of completed periods is mixed in: a long simulation does not repeat.
 */
export class Random {
  readonly #seed: number;
  #counter: number;
  #periods: number;

  /**
   * @param seed only its lowest 32 bits are used
   * @param position how many numbers of the sequence to skip
   */
  constructor(seed: number, position = 0) {
    this.#seed = seed | 0;
    this.#counter = (this.#seed + Math.imul(position, INCREMENT)) | 0;
    this.#periods = Math.floor(position / 2 ** 32);
  }

  chance(probability: number): boolean {
    return this.below(2 ** 30) < probability * 2 ** 30;
  }

  /** There has to be an item. */
  oneOf<Item>(items: readonly Item[]): Item {
    return present(items[this.below(items.length)]);
  }

  /** Returns 0..length-1 in random order: the inside-out shuffle of Fisher and Yates. */
  permutation(length: number): readonly number[] {
    const order: number[] = [];
    for (let at = 0; at < length; at++) {
      const other = this.below(at + 1);
      order.push(order[other] ?? at);
      order[other] = at;
    }
    return order;
  }

  /** Returns an integer in 0..bound-1; `bound` is in 1..2^32. */
  below(bound: number): number {
    this.#counter = (this.#counter + INCREMENT) | 0;
    let mixed =
      Math.imul(this.#counter ^ (this.#counter >>> 15), this.#counter | 1) ^ Math.imul(this.#periods, INCREMENT);
    if (this.#counter === this.#seed) this.#periods += 1;
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)) ^ mixed;
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32) * bound);
  }
}
