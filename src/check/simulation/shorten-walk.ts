import { present } from "../../core/base/present.js";
import { isLeftOut } from "../../core/base/shortcuts.js";
import { ALL_ACTIONS, type Draw, PLAIN_DRAW } from "../../core/contracts/draws.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import { languageOf } from "../../speed/language.js";
import { InterpretedWalker } from "../../speed/search/walk/interpreted-walker.js";
import { expandUntilCertain } from "../../speed/search/walk/random-walk.js";
import { type Trial, trialsOf } from "../../speed/search/walk/shorten.js";
import { type CompiledRun, compileWalk, shortenByLikeness } from "./shortening/by-likeness.js";
import { CausalReplay } from "./shortening/causal-replay.js";
import type { Grace } from "./shortening/grace.js";
import { type Move, Moves } from "./shortening/moves.js";

/** The work is counted in branches, so that a seed always gives the same trace. */
const MAX_BRANCHES = 60_000;
const MAX_BRANCHES_OF_STATE = 50_000;
export const MAX_STEPS = 10_000;
/** Of the moves that a trial only copies. */
const MOVES_PER_BRANCH = 64;
const MAX_BLOCKS = 16;
const MAX_OTHER_CHOICES = 4;
/** The seconds of grace after which each phase ends. The main thread waits 10 s for the report of an interrupt. */
const GRACE_ENDS = { trials: 4, replay: 7 };

/** A shorter walk of TLA+ is not worth compiling the spec. */
const MIN_STEPS_BY_LIKENESS = 12;

/**
 * Returns a walker at the end of a walk that has the same violations, and is no longer.
 *
 * @param compiled the same run in compiled code. The trials by likeness then come first, and in TLA+ they suffice.
 */
export function* shortenWalk<S>(
  engine: Engine<S>,
  found: InterpretedWalker<S>,
  grace: Grace,
  compiled?: CompiledRun,
): TimeSliced<InterpretedWalker<S>> {
  if (engine.system.hasEffects || found.path.length < 3 || found.path.length > MAX_STEPS) return found;
  // Describing the branches of such a state would take most of the budget, and could not be stopped.
  if (found.mostBranches > MAX_BRANCHES_OF_STATE) return found;
  const isTla = languageOf(engine.model).name === "tla";
  // If one way is switched off, the other takes its runs.
  const isOnlyByLikeness = isLeftOut("shortening-by-causes");
  const isWorthCompiling = isOnlyByLikeness || (isTla && found.path.length > MIN_STEPS_BY_LIKENESS);
  const isByLikeness = (compiled !== undefined || isWorthCompiling) && !isLeftOut("shortening-by-likeness");
  const run = isByLikeness ? (compiled ?? compileWalk(engine, found)) : undefined;
  const alike = run && (yield* shortenByLikeness(engine, found, run, grace));
  const walker = alike ?? found;
  if (isOnlyByLikeness || (alike && isTla)) return walker;
  const trials = new Trials(engine, walker);
  yield* grace.allow(trials.run(), GRACE_ENDS.trials);
  if (trials.moves.length >= walker.path.length - 1) return walker;
  return (yield* grace.allow(trials.replay(), GRACE_ENDS.replay)) ?? walker;
}

class Trials<S> {
  moves: readonly Move<S>[] = [];
  readonly #engine: Engine<S>;
  readonly #found: InterpretedWalker<S>;
  readonly #enabled: Moves<S>;
  #isStrict = true;
  /** The draw in the last state, on which an error may depend. */
  #lastDraw: Draw;

  constructor(engine: Engine<S>, walker: InterpretedWalker<S>) {
    this.#found = walker;
    this.#lastDraw = walker.draws.last;
    this.#engine = engine;
    this.#enabled = new Moves(engine);
  }

  get hasBudget(): boolean {
    return this.#enabled.work < MAX_BRANCHES;
  }

  /** It may be left at any pause. The replay then tells whether `moves` has the violations. */
  *run(): TimeSliced<void> {
    yield* this.removeLoops();
    for (const trial of this.list()) {
      if (!this.hasBudget) break;
      yield* this.attempt(trial);
    }
  }

  *removeLoops(): TimeSliced<void> {
    const { path } = this.#found;
    const numbers = path.slice(0, -1).map(({ state }) => this.#enabled.numberOf(state));
    const lastVisits = new Map(numbers.map((number, at) => [number, at]));
    const moves: Move<S>[] = [];
    for (let at = 0; at < numbers.length; at++) {
      at = present(lastVisits.get(present(numbers[at])));
      moves.push(this.#enabled.between(present(path[at]).state, present(path[at + 1])));
      yield* this.#enabled.pause();
    }
    this.moves = moves;
    this.#enabled.work = 0;
  }

  /** Tries each kind of trial only if the cheaper ones have failed. */
  *list(): Generator<Trial<Move<S>>> {
    yield* this.#without(this.moves.filter(({ step }) => step.kind === "lose"));
    for (let before = Infinity; this.moves.length < before;) {
      before = this.moves.length;
      this.#isStrict = true;
      yield* this.#withoutBlocksOfEvents();
      yield* trialsOf(this, false);
      if (this.moves.length < before) continue;
      this.#isStrict = false;
      yield* trialsOf(this);
      for (let at = 0; at < this.moves.length; at++) yield* this.#otherChoices(at);
      if (this.moves.length < before) continue;
      this.#isStrict = true;
      yield* this.#withoutGroupsOfEvents();
    }
    for (let kept = 0; kept < this.moves.length; kept++) {
      const move = present(this.moves[kept]);
      if (leavesCopy(move)) yield { kept, rest: [{ ...move, rank: 0 }, ...this.moves.slice(kept + 1)] };
    }
  }

  /** The moves that take no message. The replay leaves out the others with the event that causes them. */
  get #events(): readonly Move<S>[] {
    return this.moves.filter(({ taken }) => taken.length === 0);
  }

  /** A block of all moves can leave a message at the head of a `fifo` mailbox, so that later ones never arrive. */
  *#withoutBlocksOfEvents(): Generator<Trial<Move<S>>> {
    if (this.#events.length === this.moves.length) return;
    for (let size = this.#events.length >> 1; size > this.#events.length / MAX_BLOCKS; size >>= 1) {
      for (let at = 0; at < this.#events.length;) {
        const { moves } = this;
        yield* this.#without(this.#events.slice(at, at + size));
        if (this.moves === moves) at += size;
      }
    }
  }

  /** Leaves out each pair, and each series of one action. All rivals may have to skip a round together. */
  *#withoutGroupsOfEvents(): Generator<Trial<Move<S>>> {
    for (let first = 0; first < this.#events.length; first++) {
      for (let last = first + 1; last < this.#events.length; last++) {
        const span = this.#events.slice(first, last + 1);
        const series = span.filter(({ step }) => step.name === span[0]?.step.name);
        yield* this.#without(span.filter((_, at) => at === 0 || at === span.length - 1));
        if (series.length > 2 && series.at(-1) === span.at(-1)) yield* this.#without(series);
      }
    }
  }

  *#without(moves: readonly Move<S>[]): Generator<Trial<Move<S>>> {
    const dropped = new Set(moves);
    const kept = this.moves.findIndex((move) => dropped.has(move));
    if (kept >= 0) yield { kept, rest: this.moves.slice(kept).filter((move) => !dropped.has(move)) };
  }

  #otherChoices(kept: number): Trial<Move<S>>[] {
    const move = present(this.moves[kept]);
    const rest = this.moves.slice(kept + 1);
    return this.#enabled
      .like(move, this.#stateAfter(kept))
      .filter(({ choices, rank }) => choices.join() !== move.choices.join() || rank !== move.rank)
      .slice(0, MAX_OTHER_CHOICES)
      .map((other) => ({ kept, rest: [{ ...other, sent: move.sent }, ...rest] }));
  }

  *attempt({ kept, rest }: Trial<Move<S>>): TimeSliced<void> {
    if (kept >= this.moves.length) return;
    yield* this.#enabled.pause();
    this.#enabled.work += this.moves.length / MOVES_PER_BRANCH;
    const walker = InterpretedWalker.of(this.#engine);
    const replay = new CausalReplay(this.#enabled, this.moves, kept, this.#isStrict);
    const taken = this.moves.slice(0, kept);
    let isOpen = walker.enter({ state: this.#stateAfter(kept), branch: 0, draw: PLAIN_DRAW });
    let expanded: Draw | undefined;
    for (const wanted of rest) {
      if (!isOpen || !this.hasBudget || walker.violations.length > 0) break;
      if (expanded !== wanted.draw) this.#checkSteps(walker, wanted.draw);
      expanded = wanted.draw;
      if (walker.violations.length > 0) break;
      const move = replay.follow(wanted, walker.state);
      if (move === undefined) continue;
      taken.push(move);
      this.#enabled.work += 1;
      isOpen = walker.enter({ state: move.next, branch: 0, draw: move.draw });
      expanded = undefined;
      yield* this.#enabled.pause();
    }
    if (!isSimpler(taken, this.moves) || !this.#failsAlike(walker, isOpen)) return;
    this.moves = taken;
    this.#lastDraw = walker.draws.last;
  }

  /** Makes all moves from the initial state, and finds their numbers among the branches, which a trial leaves at 0. */
  *replay(): TimeSliced<InterpretedWalker<S>> {
    const walker = InterpretedWalker.of(this.#engine, MAX_STEPS);
    let isOpen = walker.enter(present(this.#found.path[0]));
    for (const move of this.moves) {
      this.#checkSteps(walker, move.draw);
      const next = this.#enabled.stepTo(walker.state, move);
      if (!isOpen || walker.violations.length > 0 || next === undefined) return this.#found;
      isOpen = walker.enter(next);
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
    this.#enabled.work += walker.expand();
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
    this.#enabled.work += branches + 1;
    if ((branches === 0 || walker.hasCrashes) && walker.violations.length === 0) walker.checkDeadlock();
  }

  #stateAfter(count: number): S {
    return this.moves[count - 1]?.next ?? present(this.#found.path[0]).state;
  }
}

function leavesCopy<S>({ step, rank }: Move<S>): boolean {
  return rank > 0 && step.messages.some(({ kind }) => kind === "receive");
}

function isSimpler<S>(moves: readonly Move<S>[], other: readonly Move<S>[]): boolean {
  return (moves.length - other.length || moves.filter(leavesCopy).length - other.filter(leavesCopy).length) < 0;
}
