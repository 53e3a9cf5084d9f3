import { present } from "../../base/present.js";
import { Random } from "../../search/walk/random-walk.js";
import type { State } from "../../typed/interpreter/semantics/frame.js";
import type { Program } from "../../typed/program/program.js";
import { spend } from "../work.js";
import { type Branches, type Reached, stateSpaceOf } from "./state-space.js";

export interface Visit {
  /** True if later walks should start from this state. */
  readonly isNovel: boolean;
  /** The cost of the visit, in evaluated terms. */
  readonly work: number;
}

export interface Sampling {
  readonly seed: number;
  /** The sampling ends after this much work, or this many new states. */
  readonly work: number;
  readonly states: number;
  readonly stop?: (() => boolean) | undefined;
  visit(state: State): Visit;
}

const BREADTH_FIRST_SHARE = 0.15;
const MAX_QUEUED_BRANCHES = 64;
const SHORT_WALK = 16;
const LONG_WALK = 160;
/** A walk ends at a state that takes this share of the work, because its collections have grown large. */
const HEAVY_SHARE = 1 / 600;

/** Visits distinct reachable states: the nearest ones, then those of random walks. Each run continues the last one. */
export class Sampler {
  readonly #initial: () => Branches;
  readonly #seen = new Set<string>();
  readonly #novel: Reached[] = [];
  #isExhausted = false;
  #work = 0;
  #states = 0;

  constructor(program: Program) {
    this.#initial = stateSpaceOf(program);
  }

  run(sampling: Sampling): void {
    this.#work = 0;
    this.#states = 0;
    if (this.#seen.size === 0) this.#searchBreadthFirst(sampling);
    const random = new Random(sampling.seed);
    while (!this.#isExhausted && this.#mayContinue(sampling, 1)) this.#walk(sampling, random);
  }

  #mayContinue({ work, states, stop }: Sampling, share: number): boolean {
    return this.#work < share * work && this.#states < share * states && stop?.() !== true;
  }

  #searchBreadthFirst(sampling: Sampling): void {
    const queue: (Reached | undefined)[] = [undefined];
    let isComplete = true;
    for (const from of queue) {
      if (!this.#mayContinue(sampling, BREADTH_FIRST_SHARE)) return;
      const { count, take } = this.#expand(from);
      isComplete &&= count <= MAX_QUEUED_BRANCHES;
      for (let branch = 0; branch < Math.min(count, MAX_QUEUED_BRANCHES); branch++) {
        const next = take(branch);
        if (!this.#seen.has(next.key)) queue.push(next);
        this.#visit(next, sampling);
      }
    }
    this.#isExhausted = isComplete;
  }

  /** A walk often stays at one place in the list of branches, so that one process gets far ahead of the others. */
  #walk(sampling: Sampling, random: Random): void {
    const { length } = this.#novel;
    const isFresh = length === 0 || random.below(24) === 0;
    // Recent states have had fewer walks.
    let state = isFresh ? undefined : present(this.#novel[length - 1 - random.below(1 + random.below(length))]);
    const patience = 3 ** random.below(3);
    let place = random.below(2 ** 30);
    for (let left = isFresh ? LONG_WALK : SHORT_WALK; left > 0; left--) {
      const { count, take } = this.#expand(state);
      if (count === 0) return;
      if (random.below(patience) === 0) place = random.below(2 ** 30);
      state = take(Math.floor((place / 2 ** 30) * count));
      if (!this.#visit(state, sampling) || this.#work >= sampling.work) return;
    }
  }

  #expand(state: Reached | undefined): Branches {
    const branches = state === undefined ? this.#initial() : state.expand();
    this.#work += branches.work;
    spend("sampledTerm", branches.work);
    return branches;
  }

  /** Returns false if the state is too costly to go on from. */
  #visit(state: Reached, sampling: Sampling): boolean {
    if (this.#seen.has(state.key)) return true;
    this.#seen.add(state.key);
    const { isNovel, work } = sampling.visit(state.decode());
    const isLight = work < HEAVY_SHARE * sampling.work || work < (3 * this.#work) / (this.#states + 1);
    this.#work += work;
    spend("sampledTerm", work);
    this.#states += 1;
    if (isNovel && isLight) this.#novel.push(state);
    return isLight;
  }
}
