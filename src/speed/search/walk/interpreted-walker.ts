import { present } from "../../../core/base/present.js";
import type { BranchOrigin } from "../../../core/contracts/branch-origin.js";
import { type Draw, Draws, PLAIN_DRAW, withDraw } from "../../../core/contracts/draws.js";
import type { Engine } from "../../../core/contracts/engine.js";
import type { Fault, TransitionSystem } from "../../../core/contracts/transition-system.js";
import type { PathState } from "../../../core/search/path.js";
import { locationOf, Verdicts } from "../../../core/search/verdicts.js";
import { type Ending, markReached, REACHED, type Walker } from "./random-walk.js";

/** A state of a walk. Its branch counts those that the draw leaves. */
export interface WalkState<S> extends PathState<S> {
  readonly draw: Draw;
}

type Successor<S> = PathState<S> & BranchOrigin;

/** The initial states of each system whose walks all have the same. */
const keptInitial = new WeakMap<object, readonly Successor<unknown>[]>();

/** Walks through a transition system. */
export class InterpretedWalker<S> implements Walker {
  readonly draws = new Draws();
  /** Always about the last state, or the step to it. */
  verdicts: Verdicts<S, "last">;
  /** The most successors of any state that it has expanded. */
  mostBranches = 0;
  readonly reached: Uint8Array | undefined;
  readonly #system: TransitionSystem<S>;
  readonly #keptStates: number;
  #path: WalkState<S>[] = [];
  #successors: readonly Successor<S>[] = [];
  /** True if a branch of the last expansion has ended in an error. Such a state is no deadlock. */
  #hasError = false;

  constructor(system: TransitionSystem<S>, keptStates = 1, evaluatesReachables = false) {
    this.reached = evaluatesReachables && system.reachables > 0 ? new Uint8Array(system.reachables) : undefined;
    this.#system = system;
    this.#keptStates = keptStates;
    this.verdicts = new Verdicts(system);
  }

  /** Returns a walker that obeys `Outline.passed`. */
  static of<S>({ system, model }: Engine<S>, keptStates?: number): InterpretedWalker<S> {
    const walker = new InterpretedWalker(system, keptStates);
    walker.verdicts.passed = model.passed;
    return walker;
  }

  /** The last `keptStates` states of the walk. */
  get path(): readonly WalkState<S>[] {
    return this.#path.slice(-this.#keptStates);
  }

  get last(): WalkState<S> {
    return present(this.#path.at(-1));
  }

  get state(): S {
    return this.last.state;
  }

  get violations(): readonly string[] {
    const { hasFailed, deadlock, violations, violatingSteps, faults } = this.verdicts;
    if (!hasFailed) return [];
    const claims = [deadlock, ...violations, ...violatingSteps].flatMap((found, at) => (found ? [`${at}`] : []));
    return [...claims, ...faults.map(({ fault }) => locationOf(fault))];
  }

  get keepsInitial(): boolean {
    return keptInitial.has(this.#system);
  }

  save(): (() => void) | undefined {
    return this.#system.save?.();
  }

  isExitRequested(): boolean {
    return this.#system.isExitRequested?.() === true;
  }

  restart(): void {
    const { passed } = this.verdicts;
    this.verdicts = new Verdicts(this.#system);
    this.verdicts.passed = passed;
    this.#path = [];
    this.reached?.fill(0);
  }

  expand(): number {
    const last = this.#path.at(-1);
    const kept = last === undefined ? (keptInitial.get(this.#system) as Successor<S>[] | undefined) : undefined;
    const successors = kept ?? [];
    this.#successors = successors;
    this.#hasError = false;
    if (kept !== undefined) return kept.length;
    let branch = 0;
    const add = (state: S, transition = -1): boolean => {
      const { actor, alternative, transfer } = this.draws.origin;
      return successors.push({ state, branch: branch++, transition, actor, alternative, transfer }) > 0;
    };
    const fault = (found: Fault, transition = 0): boolean => {
      if (this.draws.filter?.(this.draws.origin.transfer) !== false) {
        this.verdicts.fault(found, last ? { kind: "step", transition, branch } : { kind: "init" }, last && "last");
        this.#hasError = true;
      }
      branch += 1;
      return true;
    };
    withDraw(this.#system, this.draws, () => {
      if (last === undefined) this.#system.initial({ state: add, fault });
      else this.#system.successors(last.state, { step: add, fault });
    });
    if (last !== undefined) this.mostBranches = Math.max(this.mostBranches, branch);
    else if (this.draws.last === PLAIN_DRAW && !this.#system.hasEffects && !this.verdicts.hasFailed)
      keptInitial.set(this.#system, successors);
    return successors.length;
  }

  originOf(branch: number): BranchOrigin {
    return present(this.#successors[branch]);
  }

  /** Returns the first branch that leads to a state, or -1. It compares each successor after `convert`. */
  branchTo(state: S, convert = (successor: S) => successor): number {
    return this.#successors.findIndex((each) => this.#system.equals(convert(each.state), state));
  }

  isStuttering(branch: number): boolean {
    return this.#system.equals(this.state, present(this.#successors[branch]).state);
  }

  check(branch: number): boolean {
    return this.#check(present(this.#successors[branch]));
  }

  move(branch: number): void {
    const next = { ...present(this.#successors[branch]), draw: this.draws.last };
    if (this.#path.push(next) > 2 * this.#keptStates) this.#path.splice(0, this.#keptStates);
  }

  /** Checks a known first state or successor, and moves to it. */
  enter(next: WalkState<S>): boolean {
    const isInside = this.#check(next);
    this.#path.push(next);
    return isInside;
  }

  #check(next: PathState<S>): boolean {
    const before = this.#path.at(-1);
    if (before !== undefined) this.verdicts.step(before.state, next.state, { from: "last", branch: next.branch });
    this.verdicts.invariants(next.state, "last");
    this.reached?.forEach((bits, index, reached) => {
      const truth = (bits & REACHED) === 0 && this.#system.reachable(index, next.state);
      if (truth !== false) markReached(reached, index, truth === true);
    });
    return this.verdicts.isInside(next.state, "last");
  }

  get hasCrashes(): boolean | undefined {
    return this.#system.hasCrashes;
  }

  checkDeadlock(): Ending {
    const last = this.#path.at(-1);
    if (last === undefined || this.#hasError) return "done";
    const mayEnd = withDraw(this.#system, this.draws, () => this.verdicts.checkDeadlock(last.state, "last"));
    if (mayEnd || !this.verdicts.hasFailed) return "done";
    return this.verdicts.deadlock === undefined ? "violation" : "deadlock";
  }
}
