import { cached } from "../base/cached.js";
import { present } from "../base/present.js";
import { ALL_ACTIONS, type Draw, PLAIN_DRAW, withDraw } from "../engine/draws.js";
import type { Engine } from "../engine/engine.js";
import type { TraceStep } from "../engine/result.js";
import type { Signal, TimeSliced } from "../engine/time-slices.js";
import { NOWHERE, VisitedSet } from "../search/visited-set.js";
import { InterpretedWalker } from "../search/walk/interpreted-walker.js";
import { expandUntilCertain } from "../search/walk/random-walk.js";
import { type Trial, trialsOf } from "../search/walk/shorten.js";

/** The work is counted in branches, so that a seed always gives the same trace. The clock is for very costly steps. */
const MAX_BRANCHES = 100_000;
const MAX_MS = 10_000;
const MAX_STEPS = 10_000;
const LOOKUPS_PER_BRANCH = 16;
const MAX_OTHER_CHOICES = 4;

/** A step to `next`, in terms that also apply to other states. */
interface Move<S> {
  readonly step: TraceStep;
  /** The action or process with its arguments. */
  readonly actor: string;
  readonly choices: string;
  /** Its position among the moves of its state that have the same actor and choices. */
  readonly rank: number;
  /** It tries the same values of a wide set in any state. */
  readonly draw: Draw;
  /** Undefined after an error. */
  readonly next: S | undefined;
}

/** Returns a walker at the end of a walk that has the same violations, and is no longer. */
export function* shortenWalk<S>(
  engine: Engine<S>,
  walker: InterpretedWalker<S>,
  signal?: Pick<Signal, "aborted">,
): TimeSliced<InterpretedWalker<S>> {
  if (engine.system.hasEffects || walker.path.length < 3 || walker.path.length > MAX_STEPS) return walker;
  // Describing the branches of such a state would take most of the budget, and could not be stopped.
  if (walker.mostBranches > MAX_BRANCHES / 2) return walker;
  const trials = new Trials(engine, walker, signal);
  if (!(yield* trials.removeLoops())) return walker;
  for (const trial of trials.list()) {
    if (!trials.hasBudget) break;
    yield* trials.attempt(trial);
    yield undefined;
  }
  return trials.moves.length < walker.path.length - 1 ? yield* trials.replay() : walker;
}

class Trials<S> {
  moves: readonly Move<S>[] = [];
  readonly #engine: Engine<S>;
  readonly #found: InterpretedWalker<S>;
  readonly #states: VisitedSet<S>;
  readonly #enabled = new Map<string, readonly Move<S>[]>();
  readonly #deadline = performance.now() + MAX_MS;
  readonly #signal: Pick<Signal, "aborted"> | undefined;
  #branches = 0;
  /** The draw in the last state, on which an error may depend. */
  #lastDraw: Draw;

  constructor(engine: Engine<S>, walker: InterpretedWalker<S>, signal: Pick<Signal, "aborted"> | undefined) {
    this.#signal = signal;
    this.#found = walker;
    this.#lastDraw = walker.draws.last;
    this.#engine = engine;
    // For `engine.system`, states with the same `VIEW` are equal, but they may have other branches.
    this.#states = new VisitedSet(engine.calls());
  }

  get hasBudget(): boolean {
    return this.#branches < MAX_BRANCHES && performance.now() < this.#deadline && !this.#signal?.aborted;
  }

  /** Returns false if the budget does not suffice. */
  *removeLoops(): TimeSliced<boolean> {
    const { path } = this.#found;
    const numbers = path.slice(0, -1).map(({ state }) => this.#numberOf(state));
    const lastVisits = new Map(numbers.map((number, at) => [number, at]));
    const moves: Move<S>[] = [];
    for (let at = 0; at < numbers.length; at++) {
      if (!this.hasBudget) return false;
      at = present(lastVisits.get(present(numbers[at])));
      const { branch, draw } = present(path[at + 1]);
      moves.push(present(this.#movesIn(present(path[at]).state, draw)[branch]));
      yield undefined;
    }
    this.moves = moves;
    return true;
  }

  /** Repeats the cheap trials while they succeed, and then tries the others. */
  *list(): Generator<Trial<Move<S>>> {
    for (let before = Infinity; this.moves.length < before; ) {
      before = this.moves.length;
      yield* trialsOf(this, false);
      if (this.moves.length < before) continue;
      yield* trialsOf(this);
      for (let at = 0; at < this.moves.length; at++) yield* this.#finerTrials(at);
    }
  }

  /** Leaves out the moves of a process until it is back at its label. Or lets it make another choice. */
  #finerTrials(kept: number): Trial<Move<S>>[] {
    const move = present(this.moves[kept]);
    const rest = this.moves.slice(kept + 1);
    const end = rest.findIndex(({ actor, step }) => actor === move.actor && labelOf(step) === labelOf(move.step));
    const withoutRound = end < 0 ? [] : [rest.filter(({ actor }, at) => at >= end || actor !== move.actor)];
    const others = this.#movesLike(move, this.#stateAfter(kept)).filter(
      ({ choices, rank }) => choices !== move.choices || rank !== move.rank,
    );
    const changed = others.slice(0, MAX_OTHER_CHOICES).map((other) => [other, ...rest]);
    return [...withoutRound, ...changed].map((moves) => ({ kept, rest: moves }));
  }

  *attempt({ kept, rest }: Trial<Move<S>>): TimeSliced<void> {
    if (kept >= this.moves.length) return;
    const walker = new InterpretedWalker(this.#engine.system);
    const taken = this.moves.slice(0, kept);
    let isOpen = walker.enter({ state: this.#stateAfter(kept), branch: 0, draw: PLAIN_DRAW });
    let expanded: Draw | undefined;
    for (const wanted of rest) {
      if (!isOpen || !this.hasBudget || walker.violations.length > 0) break;
      if (expanded !== wanted.draw) this.#checkSteps(walker, wanted.draw);
      expanded = wanted.draw;
      if (walker.violations.length > 0) break;
      const move = closestTo(wanted, this.#movesLike(wanted, walker.state));
      if (move?.next === undefined) continue;
      taken.push(move);
      this.#branches += 1;
      isOpen = walker.enter({ state: move.next, branch: 0, draw: move.draw });
      expanded = undefined;
      yield undefined;
    }
    if (taken.length >= this.moves.length || !this.#failsAlike(walker, isOpen)) return;
    this.moves = taken;
    this.#lastDraw = walker.draws.last;
  }

  /** Makes all moves from the initial state, and finds their numbers among the branches, which a trial leaves at 0. */
  *replay(): TimeSliced<InterpretedWalker<S>> {
    const walker = new InterpretedWalker(this.#engine.system, MAX_STEPS);
    let isOpen = walker.enter(present(this.#found.path[0]));
    for (const wanted of this.moves) {
      this.#checkSteps(walker, wanted.draw);
      const enabled = this.#movesIn(walker.state, wanted.draw);
      const move = closestTo(wanted, enabled);
      if (!isOpen || walker.violations.length > 0 || move?.next === undefined) return this.#found;
      isOpen = walker.enter({ state: move.next, branch: enabled.indexOf(move), draw: move.draw });
      yield undefined;
    }
    return this.#failsAlike(walker, isOpen) ? walker : this.#found;
  }

  #failsAlike(walker: InterpretedWalker<S>, isOpen: boolean): boolean {
    if (isOpen && walker.violations.length === 0) this.#checkEnd(walker);
    return walker.violations.join() === this.#found.violations.join();
  }

  /** Expands the state if the walk ends with an error in a step. Its report also needs the draw of that expansion. */
  #checkSteps(walker: InterpretedWalker<S>, draw: Draw): void {
    if (this.#found.verdicts.faults.every(({ during }) => !("branch" in during))) return;
    walker.draws.set(draw);
    this.#branches += walker.expand();
  }

  /** Looks for the deadlock, or the error in a step, with which the walk ends. */
  #checkEnd(walker: InterpretedWalker<S>): void {
    const { verdicts } = this.#found;
    if (verdicts.deadlock === undefined && verdicts.faults.every(({ during }) => during.kind !== "end")) {
      this.#checkSteps(walker, this.#lastDraw);
      return;
    }
    walker.draws.set({ ...this.#lastDraw, round: 0, action: ALL_ACTIONS });
    const branches = expandUntilCertain(walker);
    this.#branches += branches + 1;
    if ((branches === 0 || walker.hasCrashes) && walker.violations.length === 0) walker.checkDeadlock();
  }

  #stateAfter(count: number): S {
    return this.moves[count - 1]?.next ?? present(this.#found.path[0]).state;
  }

  #numberOf(state: S): number {
    return this.#states.add(state, NOWHERE, 0);
  }

  /** Lists the moves of one actor. Only that actor runs, unless a draw may leave out its arguments. */
  #movesLike(like: Move<S>, state: S): readonly Move<S>[] {
    const only = this.#engine.code !== undefined && like.draw === PLAIN_DRAW ? like : undefined;
    const moves = cached(this.#enabled, `${this.#numberOf(state)} ${like.draw.position} ${only?.actor}`, () => {
      const listed = this.#movesIn(state, like.draw, only);
      this.#branches += Math.max(1, listed.length);
      return listed;
    });
    this.#branches += 1 / LOOKUPS_PER_BRANCH;
    return moves.filter(({ actor }) => actor === like.actor);
  }

  #movesIn(state: S, draw: Draw, only?: Move<S>): readonly Move<S>[] {
    const engine = this.#engine;
    const describe = () => (only && engine.code?.branches(state, only.step)) ?? engine.branches(state, true);
    const counts = new Map<string, number>();
    return withDraw(engine.system, draw, describe).map(({ step, next }) => {
      const actor = JSON.stringify([step.process?.name ?? step.name, step.arguments]);
      const choices = JSON.stringify([step.name, step.to, step.bindings, step.messages]);
      const rank = counts.get(actor + choices) ?? 0;
      counts.set(actor + choices, rank + 1);
      return { step, actor, choices, rank, draw, next };
    });
  }
}

function labelOf({ name, from }: TraceStep): string {
  return from ?? name;
}

function closestTo<S>({ actor, choices, rank }: Move<S>, enabled: readonly Move<S>[]): Move<S> | undefined {
  const own = enabled.filter((move) => move.actor === actor);
  const same = own.filter((move) => move.choices === choices);
  return same[rank] ?? same.at(-1) ?? own[0];
}
