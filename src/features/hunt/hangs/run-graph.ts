import type { FairGroups } from "../../../check/liveness/fairness.js";
import { fairGroupsOf } from "../../../check/liveness/formula-groups.js";
import { present } from "../../../core/base/present.js";
import { type BranchOrigin, GROUPS_WANTED } from "../../../core/contracts/branch-origin.js";
import { PLAIN_DRAW } from "../../../core/contracts/draws.js";
import type { RealLoop } from "../../../core/contracts/language/loops.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Atom } from "../../../core/contracts/temporal.js";
import { FAULT, TRUE } from "../../../speed/abi/abi.js";
import { combine } from "../../../speed/abi/value-tree.js";
import { type Ground, ITERATIONS_PER_WORK, keyOfState } from "../../../speed/search/walk/likeness/ground.js";
import { STORED_BRANCHES } from "../../../speed/search/walk/walk-code.js";
import { EVALUATION, type HangJudge } from "./judge.js";
import { type AtomTruth, violatedOn } from "./truth-on-loop.js";

/*
 * The packed states that some runs have met, with their steps. It filters loops for the judge, and guesses their
 * fairness from the origins of steps. For example, if the interpreter has put a step of `Send(1)` into `WF(Send(1))`,
 * each later one counts for that group too. A wrong guess can lose a hang or some time, but not make a false one.
 */

/** A state with more branches is left alone, like one with an error. */
const MAX_BRANCHES = 8 * STORED_BRANCHES;

/** The `HangJudge.work` of turning a packed state into one of the interpreter. */
const READING = 2 * EVALUATION;

/** Interned code may test each fair group on each step. The work of a successor includes the usual number of tests. */
const TESTS = { usual: 64, perWork: 25 };

export interface RunState<S> {
  readonly words: Uint32Array;
  readonly key: number;
  /** False outside a constraint, and once its steps have turned out to be unknown. */
  isInside: boolean;
  steps?: readonly RunStep<S>[];
  state?: S;
  /** By the index of a compiled atom. */
  truths?: number[];
}

/** It changes the state. */
export interface RunStep<S> extends BranchOrigin {
  readonly next: RunState<S>;
  readonly branch: number;
}

/** The groups that all known steps of one origin belong to, and those that some do. */
interface Guess {
  readonly always: readonly number[];
  readonly sometimes: readonly number[];
}

export class RunGraph<S> {
  /** In the unit of `Ground.work`. It is apart from that, which limits a round of the search by rarity. */
  work = 0;
  readonly #fairness: FairGroups;
  readonly #indices: ReadonlyMap<Atom, number>;
  readonly #successor: Uint32Array;
  readonly #nodes = new Map<number, RunState<S>>();
  readonly #nodesOfStates = new WeakMap<object, RunState<S>>();
  readonly #guesses = new Map<number, Guess>();
  /** What the judge has said about the fairness of loops, by a hash of their states. */
  readonly #verdicts = new Map<number, boolean>();

  /** @param atoms those that the code of the ground may have */
  constructor(
    readonly ground: Ground,
    readonly judge: HangJudge<S>,
    atoms: readonly Atom[],
  ) {
    this.#indices = new Map(atoms.map((atom, index) => [atom, index]));
    this.#successor = new Uint32Array(ground.width);
    this.#fairness = fairGroupsOf(judge.semantics);
  }

  get size(): number {
    return this.#nodes.size + this.#guesses.size + this.#verdicts.size;
  }

  /** Has to follow `Ground.clear`. */
  clear(): void {
    for (const map of [this.#nodes, this.#verdicts]) map.clear();
    if (this.#guesses.size > MAX_BRANCHES) this.#guesses.clear();
  }

  nodeOf(words: Uint32Array): RunState<S> {
    const key = keyOfState(words);
    return this.#nodes.getOrInsertComputed(key, () => ({ words: words.slice(), key, isInside: true }));
  }

  stateOf(node: RunState<S>): S {
    if (node.state !== undefined) return node.state;
    node.state = this.judge.engine.stateOf(this.ground.valuesOf(node.words));
    this.#nodesOfStates.set(node.state as object, node);
    this.judge.work += READING;
    return node.state;
  }

  /** Follows real states in packed ones, as far as that works. */
  follow(states: readonly S[]): readonly RunState<S>[] {
    const path: RunState<S>[] = [];
    for (const state of states) {
      const last = path.at(-1);
      const choices = () => (last ? this.stepsOf(last).map(({ next }) => next) : this.listInitial(() => 0));
      const known = this.#nodesOfStates.get(state as object);
      const node = known ?? choices().find((each) => this.judge.equals(this.stateOf(each), state));
      if (node === undefined) break;
      path.push(node);
    }
    return path;
  }

  /** Returns the initial states inside the constraints. Of many, `below` chooses a block. */
  listInitial(below: (bound: number) => number): readonly RunState<S>[] {
    const count = this.#expand(undefined);
    const first = STORED_BRANCHES * below(Math.ceil(count / STORED_BRANCHES) || 1);
    const block = Array.from({ length: Math.min(STORED_BRANCHES, count - first) }, (_, at) => this.#endOf(first + at));
    return block.filter(({ isInside }) => isInside);
  }

  /** It has none if one of its branches fails, or if it has too many. */
  stepsOf(node: RunState<S>): readonly RunStep<S>[] {
    if (node.steps !== undefined) return node.steps;
    const { walker } = this.ground;
    const count = this.#expand(node.words);
    if (walker.violations.length > 0 && !this.judge.hasFault(this.stateOf(node)))
      throw new Unsupported("a step that only the interpreter can take", undefined);
    if (count > MAX_BRANCHES || walker.violations.length > 0 || this.#isSampled) node.isInside = false;
    const steps: RunStep<S>[] = [];
    for (let branch = 0; branch < count && node.isInside; branch++) {
      if (walker.isStuttering(branch)) continue;
      const { transition, actor, alternative, transfer: hash } = walker.originOf(branch);
      const transfer = hash === GROUPS_WANTED ? 0 : hash;
      steps.push({ transition, actor, alternative, transfer, branch, next: this.#endOf(branch) });
    }
    node.steps = steps;
    return steps;
  }

  guessOf(from: RunState<S>, step: RunStep<S>): Guess {
    return this.#guesses.get(originOf(step)) ?? this.#learn(from, step);
  }

  /** Corrects the guesses by the steps of a state. Those of interned code hardly ever err, so one step suffices. */
  learn(node: RunState<S>): void {
    const steps = this.stepsOf(node);
    for (const [at, step] of steps.entries())
      if (!step.transfer || at === node.key % steps.length) this.#learn(node, step);
  }

  /** Asks the interpreter for the groups of a step. */
  #learn(from: RunState<S>, step: RunStep<S>): Guess {
    const { judge } = this;
    const state = this.stateOf(from);
    const actor =
      judge.semantics.ofWalks?.actorOf(state, this.stateOf(step.next)) ??
      judge.stepsOf(state).find(({ branch }) => branch === step.branch)?.actor;
    const groups = this.#fairness.groupsOf(actor ?? 0);
    const { always = groups, sometimes = [] } = this.#guesses.get(originOf(step)) ?? {};
    const guess = {
      always: always.filter((group) => groups.includes(group)),
      sometimes: [...new Set([...sometimes, ...groups])],
    };
    this.#guesses.set(originOf(step), guess);
    return guess;
  }

  truthsOf(claim: number): AtomTruth<RunState<S>> {
    const [{ atoms }, interpreted] = [this.judge.propertyOf(claim), this.judge.truthsOf(claim)];
    return (atom, node, next) => {
      this.work += 1 / 16;
      const index = this.#indices.get(present(atoms[atom]));
      const truth = index === undefined ? FAULT : this.#truthAt(index, node);
      return truth < FAULT ? truth === TRUE : interpreted(atom, this.stateOf(node), next && this.stateOf(next));
    };
  }

  #truthAt(index: number, node: RunState<S>): number {
    node.truths ??= [];
    node.truths[index] ??= this.ground.walker.truthAt(index, node.words);
    this.work += this.ground.walker.takeIterations() / ITERATIONS_PER_WORK;
    return node.truths[index];
  }

  /** True if the loop seems to violate one of the properties, and the judge finds its fairness right. */
  seemsHang(loop: RealLoop<RunState<S>>, claims: readonly number[]): boolean {
    if (!this.#seemsFair(loop)) return false;
    const claim = claims.find((each) => violatedOn(loop, this.judge.propertyOf(each), this.truthsOf(each)));
    if (claim === undefined) return false;
    const cycle = loop.states.slice(loop.start);
    const hash = cycle.reduce((sum, { key }) => (sum + key) % 2 ** 52, 0);
    const ask = () => this.judge.mayBeFair(claim, { states: cycle.map((node) => this.stateOf(node)), start: 0 });
    return this.#verdicts.getOrInsertComputed(hash, ask);
  }

  /** A group counts as enabled only if that is certain, and as taken if it may be. */
  #seemsFair({ states, start }: RealLoop<RunState<S>>): boolean {
    const cycle = states.slice(start, Math.max(start + 1, states.length - 1));
    const taken = new Set<number>();
    const enabled = new Map<number, Set<RunState<S>>>();
    for (const [at, node] of cycle.entries()) {
      const steps = this.stepsOf(node);
      if (!node.isInside) return false;
      this.work += steps.length / 8;
      for (const step of steps) {
        const { always, sometimes } = this.guessOf(node, step);
        if (always.length > 0 && start === states.length - 1) return false;
        for (const group of always) enabled.getOrInsertComputed(group, () => new Set()).add(node);
        if (step.next === states[start + at + 1]) for (const group of sometimes) taken.add(group);
      }
    }
    const { size } = new Set(cycle);
    const isWeak = (group: number): boolean => this.#fairness.groups[group]?.strength === "weak";
    return [...enabled].every(([group, where]) => taken.has(group) || (isWeak(group) && where.size < size));
  }

  /** Hosted code draws from a wide set, which the judge could not list. */
  get #isSampled(): boolean {
    const { draws } = this.ground.walker;
    return draws.hasAlternatives || draws.cuts > 0;
  }

  #expand(words: Uint32Array | undefined): number {
    const { walker } = this.ground;
    walker.violations = [];
    walker.draws.set(PLAIN_DRAW);
    const count = walker.expandAt(words, GROUPS_WANTED);
    const tests = walker.code.atoms.length > 0 ? Math.max(0, this.#fairness.groups.length - TESTS.usual) : 0;
    this.work += 1 + count * (1 + tests / TESTS.perWork) + walker.takeIterations() / ITERATIONS_PER_WORK;
    return this.#isSampled ? 0 : count;
  }

  #endOf(branch: number): RunState<S> {
    const { walker } = this.ground;
    const { size } = this.#nodes;
    walker.copyTo(branch, this.#successor);
    const node = this.nodeOf(this.#successor);
    if (this.#nodes.size > size) node.isInside = walker.check(branch);
    return node;
  }
}

/** Interned code knows which steps have the same groups: see `EmitTarget.atoms`. */
function originOf({ transition, actor, alternative, transfer }: BranchOrigin): number {
  return transfer || combine(combine(transition, actor), alternative);
}
