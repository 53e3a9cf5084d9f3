import { cached } from "../base/cached.js";
import { present } from "../base/present.js";
import { ALL_ACTIONS, type Draw, withDraw } from "../engine/draws.js";
import type { Engine } from "../engine/engine.js";
import type { Signal, TimeSliced } from "../engine/time-slices.js";
import { NOWHERE, VisitedSet } from "../search/visited-set.js";
import { InterpretedWalker, type WalkState } from "../search/walk/interpreted-walker.js";
import { expandUntilCertain } from "../search/walk/random-walk.js";

/*
 * Shortens a failing walk by delta debugging (Zeller and Hildebrandt, 2002). A trial leaves some steps out, and takes
 * the others where they are enabled. It counts only if the walker finds the same violations.
 */

/** The work is counted in branches, so that a seed always gives the same trace. The clock is for very costly steps. */
const MAX_BRANCHES = 100_000;
const MAX_MS = 10_000;
const MAX_STEPS = 10_000;

/** A step, in terms that also apply to other states. */
interface Move {
  /** The action or process with its arguments. */
  readonly call: string;
  readonly choices: string;
  /** It tries the same values of a wide set in any state. */
  readonly draw: Draw;
}

/** A move, and its position among those of its state that have the same call and choices. */
type RankedMove = Move & { readonly rank: number };

/** Returns a walker at the end of a walk that has the same violations, and is no longer. */
export function* shortenWalk<S>(
  engine: Engine<S>,
  walker: InterpretedWalker<S>,
  signal?: Signal,
): TimeSliced<InterpretedWalker<S>> {
  if (engine.system.hasEffects || walker.path.length < 3 || walker.path.length > MAX_STEPS) return walker;
  const trials = new Trials(engine, walker, signal);
  yield* trials.removeLoops();
  for (let before = Infinity; trials.moves.length < before; ) {
    before = trials.moves.length;
    for (const call of new Set(trials.moves.map((move) => move.call)))
      if (trials.hasBudget) yield* trials.attempt(trials.moves.filter((move) => move.call !== call));
    for (let size = trials.moves.length >> 1; size > 0; size >>= 1)
      for (let at = 0; at < trials.moves.length && trials.hasBudget; )
        if (!(yield* trials.attempt([...trials.moves.slice(0, at), ...trials.moves.slice(at + size)]))) at += size;
  }
  return trials.best;
}

class Trials<S> {
  best: InterpretedWalker<S>;
  /** The steps of `best`. */
  moves: readonly RankedMove[] = [];
  readonly #engine: Engine<S>;
  readonly #first: WalkState<S>;
  readonly #states: VisitedSet<S>;
  readonly #enabled = new Map<string, readonly Move[]>();
  readonly #deadline = performance.now() + MAX_MS;
  readonly #signal: Signal | undefined;
  #branches = 0;

  constructor(engine: Engine<S>, walker: InterpretedWalker<S>, signal: Signal | undefined) {
    this.#signal = signal;
    this.best = walker;
    this.#engine = engine;
    this.#first = present(walker.path[0]);
    this.#states = new VisitedSet({
      hash: (state) => engine.system.hash(state),
      // States with the same `VIEW` count as equal, but may have other branches.
      equals: (one, other) => JSON.stringify(engine.values(one)) === JSON.stringify(engine.values(other)),
    });
  }

  get hasBudget(): boolean {
    return this.#branches < MAX_BRANCHES && performance.now() < this.#deadline && !this.#signal?.aborted;
  }

  *removeLoops(): TimeSliced<void> {
    const { path } = this.best;
    const numbers = path.slice(0, -1).map(({ state }) => this.#numberOf(state));
    const lastVisits = new Map(numbers.map((number, at) => [number, at]));
    const moves: RankedMove[] = [];
    for (let at = 0; at < numbers.length && this.hasBudget; at++) {
      at = present(lastVisits.get(present(numbers[at])));
      const { branch, draw } = present(path[at + 1]);
      moves.push(ranked(this.#movesIn(present(path[at]).state, draw), branch));
      yield undefined;
    }
    this.moves = moves;
    if (moves.length < numbers.length) yield* this.attempt(moves);
  }

  /** Keeps the walk with these steps if it fails in the same way. */
  *attempt(moves: readonly RankedMove[]): TimeSliced<boolean> {
    const walker = new InterpretedWalker(this.#engine.system, MAX_STEPS);
    const taken: RankedMove[] = [];
    let isOpen = this.hasBudget && walker.enter(this.#first);
    let expanded: Draw | undefined;
    for (const move of moves) {
      if (!isOpen || !this.hasBudget || walker.violations.length > 0) break;
      if (expanded !== move.draw) this.#expand(walker, move.draw);
      expanded = move.draw;
      if (walker.violations.length > 0) break;
      const enabled = this.#movesIn(walker.state, move.draw);
      const branch = closestTo(move, enabled);
      if (branch === undefined) continue;
      taken.push(ranked(enabled, branch));
      isOpen = walker.check(branch);
      walker.move(branch);
      expanded = undefined;
      yield undefined;
    }
    if (isOpen && walker.violations.length === 0) this.#checkEnd(walker);
    if (walker.violations.join() !== this.best.violations.join()) return false;
    [this.best, this.moves] = [walker, taken];
    return true;
  }

  #expand(walker: InterpretedWalker<S>, draw: Draw): void {
    walker.draws.set(draw);
    this.#branches += walker.expand() + 1;
  }

  /** Looks for the deadlock, or the error in a step, with which the best walk ends. */
  #checkEnd(walker: InterpretedWalker<S>): void {
    const { verdicts, draws } = this.best;
    if (verdicts.deadlock === undefined && verdicts.faults.every(({ during }) => during.kind !== "end")) {
      this.#expand(walker, draws.last);
      return;
    }
    walker.draws.set({ ...draws.last, round: 0, action: ALL_ACTIONS });
    const branches = expandUntilCertain(walker);
    this.#branches += branches + 1;
    if ((branches === 0 || walker.hasCrashes) && walker.violations.length === 0) walker.checkDeadlock();
  }

  #numberOf(state: S): number {
    return this.#states.add(state, NOWHERE, 0);
  }

  #movesIn(state: S, draw: Draw): readonly Move[] {
    return cached(this.#enabled, `${this.#numberOf(state)} ${draw.position}`, () =>
      withDraw(this.#engine.system, draw, () => this.#engine.branches(state, true)).map(({ step }) => ({
        draw,
        call: JSON.stringify([step.process?.name ?? step.name, step.arguments]),
        choices: JSON.stringify([step.name, step.to, step.bindings, step.messages]),
      })),
    );
  }
}

function ranked(enabled: readonly Move[], branch: number): RankedMove {
  const move = present(enabled[branch]);
  const same = enabled.slice(0, branch).filter(({ call, choices }) => call === move.call && choices === move.choices);
  return { ...move, rank: same.length };
}

function closestTo({ call, choices, rank }: RankedMove, enabled: readonly Move[]): number | undefined {
  const ofCall = [...enabled.keys()].filter((branch) => enabled[branch]?.call === call);
  const same = ofCall.filter((branch) => enabled[branch]?.choices === choices);
  return same[rank] ?? same.at(-1) ?? ofCall[0];
}
