import { present } from "../base/present.js";
import { processorTime } from "../base/processor-time.js";
import type { InternalOptions, Pause, PausedSearch } from "../check/options.js";
import type { Profile } from "../check/outcome/profile.js";
import { shortestFailureIn } from "../check/outcome/trace.js";
import { type Clock, startClock } from "../check/progress.js";
import type { Outline } from "../engine/outline.js";
import { withRemarks } from "../engine/remark.js";
import type { CheckResult } from "../engine/result.js";
import { languageOf } from "../languages.js";
import { type Find, withFinder, withNewFailures } from "./finds.js";
import { yieldingToWalks } from "./runs/yielding.js";
import type { Facts, Row, Task, Turn } from "./task.js";
import { Turns } from "./turns.js";
import { COSTS, LASTING, LONG, SEEMING_BUDGET, SHARES, SHORT, WEIGHTS, workOf } from "./work.js";

/*
 * Divides the work of a check. The first search pauses at counted positions. Each task then gets a credit for the work
 * of that search, by its share. The tasks take turns until each has spent its credit, or waits for something.
 */

/** The tasks that store states give way once the process has used this share of its memory. */
const SHARE_OF_MEMORY = 1 / 2;

/** `onKnown` is first called after these seconds. Then it follows each find, and each growth of the time. */
const KNOWN = { seconds: 0.5, growth: 2 };

/** Its notes on growth measure the whole sample, which only a check of this many processor milliseconds affords. */
const MEASURED_AFTER = 5000;

interface Entry extends Row {
  readonly task: Task;
  readonly turns: Turns;
  credit: number;
  /** Defined while the task waits. */
  isDue: (() => boolean) | undefined;
}

export class Agenda {
  readonly clock: Clock;
  /** What each search of the check inherits. */
  readonly options: InternalOptions;
  readonly facts: Facts;
  /** The work of the first search, and that of the tasks by their roles. */
  readonly work = { first: 0, watching: 0, finding: 0, proving: 0 };
  readonly #closing = new AbortController();
  #entries: readonly Entry[] = [];
  #first: PausedSearch | undefined;
  #counted = { states: 0, steps: 0 };
  /** The shortest first, because a claim keeps the first trace that it gets. */
  readonly #finds: Find[] = [];
  #ending: CheckResult | undefined;
  #known = { seconds: 0, found: 0 };
  #profile: Profile | undefined;
  readonly #seconds = new Map<string, number>();
  #booked = 0;

  constructor(
    readonly model: Outline,
    readonly given: InternalOptions,
  ) {
    const { onProvisional, onProfile } = given;
    this.clock = startClock(given);
    this.facts = {
      seemsEndless: false,
      isEndless: false,
      isDeciding: false,
      hasFailure: false,
      isShortened: false,
      longAt: LONG.generated,
    };
    const keepProfile = (profile: Profile): void => {
      this.#profile = profile;
    };
    this.options = {
      ...given,
      ...yieldingToWalks(model, given, this.clock),
      onProvisional: onProvisional && ((result, seconds) => onProvisional(this.#amend(result, false), seconds)),
      onProfile: onProfile && keepProfile,
    };
  }

  /** False if the tasks have to leave the rest of the memory to the first search. */
  get hasSpareMemory(): boolean {
    const { resident, memory = Infinity } = this.options;
    return (resident?.() ?? 0) <= SHARE_OF_MEMORY * memory;
  }

  get isLasting(): boolean {
    return this.work.first >= LASTING[languageOf(this.model).name] * (this.options.workers ?? 1);
  }

  get isOver(): boolean {
    return this.#entries.every(({ turns }) => turns.isOver);
  }

  /** Returns the pause for the first search. */
  schedule(rows: readonly Row[]): Pause {
    this.#entries = rows.flatMap((row) => (row.task ? this.#entryOf(row, row.task) : []));
    return (first) => this.#pause(first);
  }

  /** Ends the tasks. The first search has to be over. */
  async close(): Promise<void> {
    this.#closing.abort();
    for (const { name, turns } of this.#entries)
      while (turns.hasBegun && !turns.isOver) await this.time(name, () => turns.take());
  }

  /** Ends the tasks after a complete search, and frees their memory for its temporal claims. */
  async release(): Promise<void> {
    await this.close();
    for (const { task } of this.#entries) task.release?.();
    if (this.work.finding > 0) this.options.collectGarbage?.();
  }

  /** Lets each task do the work that the report of this search needs. */
  async prepareReport(searched: CheckResult): Promise<void> {
    for (const { name, task } of this.#entries)
      await this.time(name, async () => task.prepareReport?.(searched, false));
  }

  /** Counts the time of some work for a row of the profile, except what the work books to other rows. */
  async time<T>(name: string, work: () => Promise<T>): Promise<T> {
    if (this.given.onProfile === undefined) return work();
    const start = this.clock.elapsed() - this.#booked;
    const done = await work();
    const seconds = this.clock.elapsed() - this.#booked - start;
    this.#booked += seconds;
    this.#seconds.set(name, (this.#seconds.get(name) ?? 0) + seconds);
    return done;
  }

  /** See `Turn.found`. */
  found(find: Find, finder: string): void {
    this.#finds.push(withFinder(find, finder));
    this.#finds.sort((one, other) => shortestFailureIn(one) - shortestFailureIn(other));
    this.facts.hasFailure = true;
  }

  /** Returns the result of the whole check, and reports its profile. */
  conclude(result: CheckResult): CheckResult {
    const further = [...this.#seconds].map(([name, seconds]) => ({ name, seconds }));
    if (this.#profile !== undefined) this.given.onProfile?.({ ...this.#profile, further });
    return this.#amend(result, false);
  }

  async #pause(first: PausedSearch): Promise<CheckResult | undefined> {
    const work = this.#count(first) / this.#workers;
    for (const entry of this.#entries) entry.credit += this.#shareOf(entry) * work;
    for (let isBusy = true; isBusy; ) {
      isBusy = false;
      for (const entry of this.#entries) {
        if (!this.#mayTakeTurn(entry, work)) continue;
        isBusy = true;
        await this.time(entry.name, () => entry.turns.take());
        if (!entry.turns.isOver || entry.role !== "finding" || this.hasSpareMemory) continue;
        // The first search measures the process, and would count this garbage as in use.
        entry.task.release?.();
        this.options.collectGarbage?.();
      }
    }
    // The searches that follow may be stopped. A resumed check then finds what the tasks have logged.
    if (this.#ending !== undefined) first.save();
    else this.#reportKnown(first);
    return this.#ending;
  }

  /** Returns the work of the first search since its last pause. */
  #count(first: PausedSearch): number {
    const { counts, hasGraph } = first;
    const { from } = this.options;
    const weight = this.#weightOf(first) * (hasGraph ? WEIGHTS.withGraph : 1);
    // A search may start again.
    if (counts.states < this.#counted.states) this.#counted = { states: 0, steps: 0 };
    const work = workOf(counts, weight) - workOf(this.#counted, weight);
    const isRestored = from !== undefined && this.#first === undefined;
    this.#first = first;
    this.#counted = { states: counts.states, steps: counts.steps };
    this.work.first += work;
    // The tasks have had their share of the work in a checkpoint.
    return isRestored ? Math.min(work, SHORT) : Math.max(1, work);
  }

  /**
   * The clock chooses the code for TLA+, and with it when another search shows a find. The first search goes on after
   * that, so its trace stays the same. But the work before a cut at `maxStates` can decide a status.
   */
  #weightOf({ engine, code }: PausedSearch): number {
    if (engine.name === "reference") return WEIGHTS.interpreted;
    if (languageOf(this.model).name === "steps") return WEIGHTS.compiled;
    if (Number.isFinite(this.options.maxStates)) return WEIGHTS.interned;
    if (code === undefined) return WEIGHTS.evaluated;
    // The searches for the bugs of an endless spec must not wait for many cheap steps.
    const mayBeEndless = this.work.first < SHORT || this.facts.seemsEndless;
    return code === "interned" || mayBeEndless ? WEIGHTS.interned : WEIGHTS.unrolled;
  }

  /** Returns the work of a task for each unit of the first search. */
  #shareOf({ role, share }: Entry): number {
    const { isEndless, isDeciding, hasFailure, isShortened } = this.facts;
    if (share !== undefined) return hasFailure ? 0 : share;
    if (role === "watching") return Infinity;
    if (hasFailure && !this.options.continue) return role === "proving" || !isShortened ? SHARES.afterFind : 0;
    if (role === "proving" && (isDeciding || !isEndless || this.#total < SHORT)) return SHARES.proving;
    const finders = this.#entries.filter((each) => each.role === "finding" && !each.turns.isOver);
    const due = finders.filter((each) => each.isDue?.() !== false);
    return this.#shareOfFinders / Math.max(1, due.length);
  }

  /** The rule: the work of all searches for bugs together. They divide it equally. */
  get #shareOfFinders(): number {
    const { isEndless, seemsEndless, longAt } = this.facts;
    if (this.#total < SHORT) return 0;
    if (isEndless) return SHARES.endless;
    if (seemsEndless) return this.work.finding < SEEMING_BUDGET ? SHARES.endless : SHARES.seeming;
    if (this.isLasting && languageOf(this.model).name === "tla") return SHARES.lasting;
    return this.#reach >= longAt ? SHARES.long : 0;
  }

  /** A task has one worker. So that it gets its share of the time, its share of the work is divided by these. */
  get #workers(): number {
    return present(this.#first).engine.name === "reference" ? 1 : (this.options.workers ?? 1);
  }

  get #total(): number {
    const { first, watching, finding, proving } = this.work;
    return first + watching + finding + proving;
  }

  get #reach(): number {
    const { first, finding } = this.work;
    return present(this.#first).counts.states * (1 + (this.#workers * finding) / Math.max(1, first));
  }

  /** A task saves up nothing while it waits, and nothing from an earlier share. */
  #mayTakeTurn(entry: Entry, work: number): boolean {
    if (this.#ending !== undefined || entry.turns.isOver) return false;
    entry.credit = Math.min(entry.credit, entry.isDue?.() === false ? 0 : this.#shareOf(entry) * work);
    if (entry.credit <= 0) return false;
    const { signal, mustYield } = this.options;
    return !signal?.aborted && this.clock.secondsLeft() !== 0 && !mustYield?.(this.#counted.states);
  }

  #entryOf(row: Row, task: Task): Entry {
    const turns = new Turns(async (endTurn) => {
      const result = await task.run(this.#turnOf(entry, endTurn));
      if (!this.#closing.signal.aborted) this.#ending ??= result;
    });
    // A task first saves up for compiling its model.
    const entry: Entry = { ...row, task, turns, credit: -COSTS.compiling, isDue: undefined };
    return entry;
  }

  #turnOf(entry: Entry, endTurn: () => Promise<void>): Turn {
    const agenda = this;
    const signal = AbortSignal.any([this.#closing.signal, ...(this.options.signal ? [this.options.signal] : [])]);
    return {
      get first() {
        return present(agenda.#first);
      },
      get reach() {
        return agenda.#reach;
      },
      get work() {
        return agenda.#total;
      },
      facts: this.facts,
      signal,
      spend: (work) => {
        entry.credit -= Math.max(1, work);
        this.work[entry.role] += work;
        return endTurn();
      },
      until: async (isDue) => {
        entry.isDue = isDue;
        while (!signal.aborted && !isDue()) await endTurn();
        entry.isDue = undefined;
        return !signal.aborted;
      },
      found: (find, finder) => this.found(find, finder),
      report: (result) => {
        const amended = this.#amend(result, true);
        for (const { task } of this.#entries) task.prepareReport?.(amended, true);
        return this.#amend(result, true);
      },
    };
  }

  /** A find counts however the first search has ended. A `VIEW` or an earlier violation may have kept it from that run. */
  #amend(result: CheckResult, isRunning: boolean): CheckResult {
    const joined = this.#finds.reduce<CheckResult>((each, find) => withNewFailures(each, find, this.model), result);
    if (result.cut === undefined || result.exact) return joined;
    return this.#entries.reduce((each, { task }) => task.amend?.(each, isRunning) ?? each, joined);
  }

  /** This follows the clock, so it must change nothing. */
  #reportKnown({ found, result, findGrowth }: PausedSearch): void {
    const [{ onKnown }, last] = [this.options, this.#known];
    if (onKnown === undefined) return;
    const seconds = this.clock.elapsed();
    if (seconds < KNOWN.seconds || (found === last.found && seconds < KNOWN.growth * last.seconds)) return;
    this.#known = { seconds, found };
    const isLong = Math.min(1000 * seconds, processorTime() ?? Infinity) >= MEASURED_AFTER;
    onKnown(this.#amend(withRemarks(result(), isLong ? findGrowth() : []), false));
  }
}
