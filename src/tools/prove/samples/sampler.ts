import { present } from "../../../core/base/present.js";
import type { State } from "../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import type { Program } from "../../../core/model/program/program.js";
import { first, race, staying } from "../../../speed/search/walk/policies.js";
import { Random } from "../../../speed/search/walk/random-walk.js";
import { walkFrom } from "../../../speed/search/walk/take-steps.js";
import { orderOf } from "../order/structural-order.js";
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
  /** Spends most of the work on walks that prefer rare transitions, such as one that needs a quorum. */
  readonly isDeep?: boolean | undefined;
  readonly stop?: (() => boolean) | undefined;
  visit(state: State): Visit;
}

const BREADTH_FIRST_SHARE = 0.15;
const DEEP_SHARE = 0.8;
/** A deep walk visits one of this many states, because a visit costs far more than a step. */
const STRIDE = 6;
const MAX_QUEUED_BRANCHES = 64;
const MAX_COMPARED_BRANCHES = 256;
const SHORT_WALK = 16;
const LONG_WALK = 160;
/** A walk ends at a state that takes this share of the work, because its collections have grown large. */
const HEAVY_SHARE = 1 / 600;

/** Visits distinct reachable states: the nearest ones, then those of random walks. It runs once. */
export class Sampler {
  readonly #initial: () => Branches;
  readonly #seen = new Set<string>();
  readonly #novel: Reached[] = [];
  /** The steps of deep walks, by transition. */
  readonly #taken = new Map<number, number>();
  #deepWalks = 0;
  #isExhausted = false;
  #work = 0;
  #states = 0;

  constructor(program: Program) {
    const { model } = program;
    const order = orderOf(model);
    const ordered = {
      ...model,
      steppers: order.sorted(model.steppers),
      initialisations: order.initialisationsOf(model),
    };
    this.#initial = stateSpaceOf(programOf(ordered));
  }

  run(sampling: Sampling): void {
    this.#searchBreadthFirst(sampling);
    const random = new Random(sampling.seed);
    while (sampling.isDeep && !this.#isExhausted && this.#mayContinue(sampling, DEEP_SHARE))
      for (const state of this.#walkDeeply(LONG_WALK, random)) if (!this.#visit(state, sampling)) break;
    while (!this.#isExhausted && this.#mayContinue(sampling, 1)) this.#walk(sampling, random);
  }

  /** Returns further states, of deep walks that are a little longer than those of the run. */
  draw(count: number, seed: number): State[] {
    if (this.#deepWalks === 0) return [];
    const length = (1.5 * [...this.#taken.values()].reduce((sum, each) => sum + each, 0)) / this.#deepWalks;
    const random = new Random(seed);
    const drawn = new Map<string, State>();
    for (let left = count; left > 0; left--)
      for (const state of this.#walkDeeply(length, random))
        if (left-- > 0 && !this.#seen.has(state.key)) drawn.getOrInsertComputed(state.key, state.decode);
    return [...drawn.values()];
  }

  #mayContinue({ work, states, stop }: Sampling, share: number): boolean {
    return this.#work < share * work && this.#states < share * states && stop?.() !== true;
  }

  #searchBreadthFirst(sampling: Sampling): void {
    const queue: (Reached | undefined)[] = [undefined];
    let isComplete = true;
    for (const from of queue) {
      if (!this.#mayContinue(sampling, BREADTH_FIRST_SHARE)) return;
      const { length: count, at } = this.#expand(from);
      isComplete &&= count <= MAX_QUEUED_BRANCHES;
      for (let branch = 0; branch < Math.min(count, MAX_QUEUED_BRANCHES); branch++) {
        const next = at(branch);
        if (!this.#seen.has(next.key)) queue.push(next);
        this.#visit(next, sampling);
      }
    }
    this.#isExhausted = isComplete;
  }

  #walk(sampling: Sampling, random: Random): void {
    const { length } = this.#novel;
    const isFresh = length === 0 || random.below(24) === 0;
    // Recent states have had fewer walks.
    const start = isFresh ? undefined : present(this.#novel[length - 1 - random.below(1 + random.below(length))]);
    const policy = staying(random, 3 ** random.below(3));
    for (const state of walkFrom(start, this.#expand.bind(this), policy, isFresh ? LONG_WALK : SHORT_WALK))
      if (!this.#visit(state, sampling) || this.#work >= sampling.work) return;
  }

  /** Each walk weights the transitions anew, as in swarm testing (Groce et al., ISSTA 2012), and favours rare ones. */
  *#walkDeeply(length: number, random: Random): Generator<Reached> {
    this.#deepWalks += 1;
    const weights = new Map<number, number>();
    const delayOf = ({ transition }: Reached): number =>
      ((1 + random.below(64)) * Math.sqrt(1 + (this.#taken.get(transition) ?? 0))) /
      weights.getOrInsertComputed(transition, () => 8 ** random.below(3));
    const successorsOf = (from: Reached | undefined): Reached[] => race(this.#movesFrom(from, random), delayOf);
    let state: Reached | undefined;
    for (state of walkFrom(undefined, successorsOf, first, length)) {
      this.#taken.set(state.transition, (this.#taken.get(state.transition) ?? 0) + 1);
      if (random.below(STRIDE) === 0) yield state;
    }
    if (state !== undefined) yield state;
  }

  /** Returns a random successor for each transition that changes the state, among some of the branches. */
  #movesFrom(state: Reached | undefined, random: Random): Reached[] {
    const { length: count, at, transitionOf } = this.#expand(state);
    const length = Math.min(count, state === undefined ? 1 : MAX_COMPARED_BRANCHES);
    const lowest = random.below(count - length + 1);
    const branches = Array.from({ length }, (_, index) => lowest + index);
    const moves = new Map<number, Reached>();
    while (branches.length > 0) {
      const branch = present(branches.splice(random.below(branches.length), 1)[0]);
      const next = moves.has(transitionOf(branch)) ? undefined : at(branch);
      if (next !== undefined && next.key !== state?.key) moves.set(next.transition, next);
    }
    this.#work += 2 * length;
    spend("sampledTerm", 2 * length);
    return [...moves.values()];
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
