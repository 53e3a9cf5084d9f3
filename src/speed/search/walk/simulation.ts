import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { ActionCounts } from "../../../core/contracts/search-counters.js";
import type { MoreThreads } from "../runtime/team.js";
import type { CompiledWalker } from "./compiled-walker.js";
import { type Ending, HAS_ERROR, REACHED, Walk, type Walker, type WalkSettings } from "./random-walk.js";
import { WalksAhead } from "./walks-ahead.js";

/** Threads start after this many draws. */
const DRAWS_ALONE = 1 << 15;

/** The ranges of a round have at most this share of the positions before them. A stop discards one round at most. */
const ROUND_SHARE = 1 / 4;

const FEW_WALKS = 4;

const LONGEST_WALKS = 6;

const FIRST_WALKS = 10;

/** Steps that a stop leaves the current walk, so that a short one is complete. */
const STEPS_AFTER_STOP = 128;

export interface SimulationSettings extends WalkSettings {
  readonly runs: number;
  /** No walk begins after this much `Walk.work`. */
  readonly maxWork?: number;
  /** True if a walk that is too large for compiled code is the last one. Otherwise the interpreter takes it. */
  readonly isEndedByExhaustion?: boolean;
  /** True if the first walk with a violation is the last walk. */
  readonly isEndedByViolation?: boolean;
  /** Called if so many walks have effects that the interpreter takes all further ones. */
  readonly onInterpreted?: (cause: Unsupported) => void;
  /** Called when a walk of this worker has ended without a violation. */
  readonly onPassed?: (() => void) | undefined;
  readonly helpers?: MoreThreads | undefined;
}

/** A `CompiledWalker`, or a `TieredWalker`. */
export type FastWalker = Walker & Pick<CompiledWalker, "code" | "recoverFrom" | "wordsOf" | "wordsOfNode">;

export type WalkSummary = Pick<Walk, "start" | "draws" | "ending"> & Partial<Pick<Walk, "rewind" | "initial" | "run">>;

export interface SimulationProgress {
  /** The states of all walks, with the current one. */
  readonly states: number;
  /** The walks that have ended, and the mean and the variance of their numbers of states. */
  readonly runs: number;
  readonly mean: number;
  readonly variance: number;
}

/** Takes consecutive random walks, and counts them. The result is the same with any number of workers. */
export class Simulation {
  runs = 0;
  steps = 0;
  /** The sum of `Walk.work`. */
  work = 0;
  readonly endings: Record<Ending, number> = { length: 0, deadlock: 0, done: 0, constraint: 0, violation: 0 };
  /** For each reachable that is evaluated, the number of walks that reach it, and of those with an error in it. */
  readonly reached: readonly { runs: number; errors: number }[];
  /** The sum of `Walk.actions`. */
  readonly actions: ActionCounts | undefined;
  /** The first walk with each violation, in order. */
  readonly failing: WalkSummary[] = [];
  /** The first `FIRST_WALKS` walks. */
  readonly first: WalkSummary[] = [];
  /** It has no ending if it was stopped. */
  last: WalkSummary | undefined;
  /** The `LONGEST_WALKS` longest walks, in descending order. */
  longest: readonly WalkSummary[] = [];
  /** Walks that other workers have contributed. */
  skipped = 0;
  readonly #settings: SimulationSettings;
  readonly #interpreted: Walker;
  #compiled: FastWalker | undefined;
  #walksWithEffects = 0;
  /** The violations of `failing`, as texts of a walker and as numbers of `LoggedWalk`. */
  readonly #known = new Set<string | number>([0]);
  /** The start of the current walk, or of the next one. */
  #position = 0;
  #sumOfSquares = 0;
  #hasExited = false;
  #walk: Walk | undefined;
  #ahead: WalksAhead | undefined;

  /** `interpreted` takes the walks that have effects or exhaust the memory of `compiled`, or all if there is none. */
  constructor(interpreted: Walker, compiled: FastWalker | undefined, settings: SimulationSettings) {
    this.#interpreted = interpreted;
    this.#compiled = compiled;
    this.#settings = settings;
    this.actions = settings.transitions === undefined ? undefined : new ActionCounts(settings.transitions);
    this.reached = Array.from(interpreted.reached ?? [], () => ({ runs: 0, errors: 0 }));
  }

  get isComplete(): boolean {
    const { runs, maxWork = Infinity, isEndedByViolation = false } = this.#settings;
    const hasBudget = this.runs < runs && this.work < maxWork;
    return !hasBudget || this.#hasExited || (isEndedByViolation && this.failing.length > 0);
  }

  get progress(): SimulationProgress {
    const { runs } = this;
    const mean = this.#position / Math.max(1, runs);
    const variance = Math.max(0, this.#sumOfSquares / Math.max(1, runs) - mean ** 2);
    return { states: this.#position + (this.#walk?.draws ?? 0), runs, mean, variance };
  }

  /** Lets each worker draw about this many numbers. Returns false at the end. */
  advance(draws: number): boolean {
    let left = draws;
    while (left > 0 && !this.isComplete) {
      const ahead = this.#assignRanges();
      if (ahead === undefined) left = this.#walkTo(this.#position + DRAWS_ALONE, left);
      else if (!ahead.isBusy) left = this.#walkTo(ahead.end, left, ahead);
      else {
        ahead.advance(left, () => {
          left = this.#walkTo(ahead.start, left);
        });
        if (ahead.isBusy) break;
      }
    }
    return !this.isComplete;
  }

  /** Ends the current walk. */
  stop(): void {
    if (this.#walk !== undefined) this.#continue(this.#walk, STEPS_AFTER_STOP);
    if (this.#walk !== undefined) this.#count(this.#walk, this.#walk.walker.reached, this.#walk.actions?.cells);
  }

  endThreads(): void {
    this.#ahead?.team.end();
  }

  /** Starts the threads and a round of ranges when it is time. Returns undefined while this worker is alone. */
  #assignRanges(): WalksAhead | undefined {
    const { helpers, seed, length, maxWalkWork, isMixed, calmShare, prefersChange, picksActionFirst, runs } =
      this.#settings;
    const position = this.#position;
    if (this.#ahead !== undefined && (this.#ahead.isBusy || position < this.#ahead.end)) return this.#ahead;
    if (helpers === undefined || this.#compiled === undefined || this.last === undefined) return undefined;
    if (position < DRAWS_ALONE || runs - this.runs < 2) return undefined;
    this.#ahead ??= new WalksAhead(helpers, this.#compiled.code, {
      seed,
      length,
      maxWalkWork,
      isMixed,
      calmShare,
      prefersChange,
      picksActionFirst,
      isGenerating: this.#settings.isGenerating,
      transitions: this.#settings.transitions,
    });
    if (!this.#ahead.team.isReady) return undefined;
    const wanted = Math.min(ROUND_SHARE * this.runs, runs - this.runs) / (helpers.count + 1);
    const walks = Math.min(wanted, this.#ahead.capacity / 2);
    const size = this.last.draws * Math.ceil((walks * position) / this.runs / this.last.draws);
    this.#ahead.assign(position + size, size);
    return this.#ahead;
  }

  /** Takes the walks that start before a position. Returns how many of the draws are left. */
  #walkTo(end: number, draws: number, ahead?: WalksAhead): number {
    let left = draws;
    while (left > 0 && this.#position < end && !this.isComplete) {
      const logged = this.#walk === undefined ? ahead?.find(this.#position) : undefined;
      if (logged !== undefined && this.#known.has(logged.violations)) {
        const walk = { start: this.#position, draws: logged.draws, work: logged.work, ending: logged.ending };
        this.#count(walk, logged.reached, logged.actions);
        this.skipped += 1;
        continue;
      }
      if (logged !== undefined) this.#known.add(logged.violations);
      this.#walk ??= new Walk(this.#compiled ?? this.#interpreted, this.#settings, this.#position, this.runs + 1);
      left = this.#continue(this.#walk, left);
    }
    return left;
  }

  #continue(walk: Walk, draws: number): number {
    let left: number;
    try {
      left = walk.advance(draws);
    } catch (error) {
      if (this.#compiled === undefined || walk.walker !== this.#compiled) throw error;
      this.#compiled.recoverFrom(error);
      if (this.#settings.isEndedByExhaustion) this.#hasExited = true;
      if (error instanceof Unsupported && ++this.#walksWithEffects > FEW_WALKS + this.runs / 4) {
        this.#compiled = undefined;
        this.#settings.onInterpreted?.(error);
      }
      this.#walk = new Walk(this.#interpreted, this.#settings, walk.start, walk.run);
      return 0;
    }
    if (walk.ending === undefined) return left;
    const known = this.#known.size;
    for (const violation of walk.walker.violations) this.#known.add(violation);
    if (this.#known.size > known) this.failing.push(walk);
    if (walk.draws > 0 && walk.walker.violations.length === 0) this.#settings.onPassed?.();
    this.#hasExited = walk.walker.isExitRequested?.() === true;
    this.#count(walk, walk.walker.reached, walk.actions?.cells);
    return left;
  }

  #count(
    walk: WalkSummary & Pick<Walk, "work">,
    reached: Uint8Array | undefined,
    actions: Float64Array | undefined,
  ): void {
    if (actions !== undefined) this.actions?.addAll(actions);
    reached?.forEach((bits, index) => {
      const counts = this.reached[index];
      if (counts === undefined) return;
      if (bits & REACHED) counts.runs += 1;
      if (bits & HAS_ERROR) counts.errors += 1;
    });
    this.work += walk.work;
    this.runs += 1;
    this.steps += Math.max(0, walk.draws - 1);
    if (walk.ending !== undefined) this.endings[walk.ending] += 1;
    if (this.first.length < FIRST_WALKS) this.first.push(walk);
    this.last = walk;
    if (walk.draws > (this.longest[LONGEST_WALKS - 1]?.draws ?? 0))
      this.longest = [...this.longest, walk].sort((one, other) => other.draws - one.draws).slice(0, LONGEST_WALKS);
    this.#sumOfSquares += walk.draws * walk.draws;
    this.#position += walk.draws;
    this.#walk = undefined;
  }
}
