import { present } from "../../core/base/present.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { listRealFailures } from "../../core/verdict/false-alarms.js";
import { shortestFailureIn, staysInside } from "../../core/verdict/trace.js";
import { languageOf } from "../../speed/language.js";
import { fitsWithoutGarbage } from "../../speed/search/storage/garbage.js";
import { type Clock, mustYield } from "../clock.js";
import { type Options, type Request, type Session, startClockOf } from "../options.js";
import type { Profile } from "../outcome/profile.js";
import type { PausedSearch } from "../running/pauses.js";
import type { Account } from "./account.js";
import { type Find, withFinder, withNewFailures, withoutPassed } from "./finds.js";
import type { Facts, Row, Task, Turn } from "./task.js";
import { Turns } from "./turns.js";
import { COSTS, LASTING, LONG, SEEMING_BUDGET, SHARES, SHORT } from "./work.js";
import { yieldingToWalks } from "./yielding.js";

/*
 * Divides the work of a check between its tasks, in rounds. The first search opens each round with one turn. Each other
 * task then gets a credit for that work, by its share. They take turns until each has spent its credit, or waits for
 * something. With the share 1/10, a task gets one turn of 250,000 units for each 2,500,000 units of the first search.
 */

/** The tasks that store states give way once the process has used this share of its memory. */
const SHARE_OF_MEMORY = 1 / 2;
/** The share by which it may grow between two collections for their sake. */
const GROWTH_OF_MEMORY = 0.05;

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
  readonly options: Options;
  readonly request: Request;
  readonly session: Session;
  readonly facts: Facts;
  /** The work of the tasks by their roles. */
  readonly work = { first: 0, watching: 0, finding: 0, proving: 0 };
  /** The first search in its latest pause. A hunt has none. */
  first: PausedSearch | undefined;
  /** The work that the constants and the initial states of TLA+ have cost that search. */
  listing = 0;
  /** The first result that a task has returned. */
  ending: CheckResult | undefined;
  isClosed = false;
  /** Tells the tasks beside the first search to return. */
  readonly #closing = new AbortController();
  #firstEntry: Entry | undefined;
  #entries: readonly Entry[] = [];
  /** Whether memory was spare without garbage, and the resident bytes up to which that answer stays. */
  #collected = { fits: true, until: 0 };
  /** The shortest first, because a claim keeps the first trace that it gets. */
  readonly #finds: Find[] = [];
  #profile: Profile | undefined;
  readonly #seconds = new Map<string, number>();
  #booked = 0;

  constructor(
    readonly model: Outline,
    readonly given: Options,
    readonly account?: Account,
  ) {
    const { onProvisional, onProfile, onListed } = given.session;
    this.clock = startClockOf(given);
    this.facts = {
      seemsEndless: false,
      isEndless: false,
      isDeciding: false,
      isCovered: false,
      hasFailure: false,
      isShortened: false,
      longAt: LONG.generated,
    };
    const keepProfile = (profile: Profile): void => {
      this.#profile = profile;
    };
    this.request = given.request;
    this.session = {
      ...given.session,
      ...yieldingToWalks(model, given, this.clock),
      onProvisional: onProvisional && ((result, seconds) => onProvisional(this.amend(result), seconds)),
      onProfile: onProfile && keepProfile,
      onListed: (branches, units) => {
        onListed?.(branches, units);
        // Compiled code lists them without the meter.
        if (languageOf(model).evaluating) this.#countListing(Math.max(COSTS.unit * units, COSTS.initial * branches));
      },
    };
    this.options = { ...given, session: this.session };
  }

  /** Each search for bugs lists the initial states again, so it also saves up for that. */
  #countListing(work: number): void {
    if (this.listing > 0) return;
    this.listing = work;
    for (const entry of this.#entries) if (entry.role === "finding") entry.credit -= work;
  }

  /** False if the tasks have to leave the rest of the memory to the first search. */
  get hasSpareMemory(): boolean {
    const { resident = () => 0, memory = Infinity, collectGarbage } = this.session;
    const fits = (): boolean => resident() <= SHARE_OF_MEMORY * memory;
    if (fits()) return true;
    if (resident() <= this.#collected.until) return this.#collected.fits;
    const isSpare = fitsWithoutGarbage(fits, collectGarbage);
    this.#collected = { fits: isSpare, until: isSpare ? resident() + GROWTH_OF_MEMORY * memory : Infinity };
    return isSpare;
  }

  get isLasting(): boolean {
    return this.work.first >= LASTING[languageOf(this.model).name] * (this.session.workers ?? 1);
  }

  get isOver(): boolean {
    return this.#entries.every(({ turns }) => turns.isOver);
  }

  /** Lets the tasks take turns until one has a result. The rows must have a first search, which always returns one. */
  async run(rows: readonly Row[]): Promise<CheckResult> {
    this.schedule(rows);
    try {
      while (this.ending === undefined) await this.takeRound();
      return this.ending;
    } finally {
      await this.close();
    }
  }

  schedule(rows: readonly Row[]): void {
    const entries = rows.flatMap((row) => (row.task ? this.#entryOf(row, row.task) : []));
    this.#firstEntry = entries.find(({ role }) => role === "first");
    this.#entries = entries.filter(({ role }) => role !== "first");
  }

  async takeRound(): Promise<void> {
    const work = (await this.#takeFirstTurn()) / this.#workers;
    if (this.ending !== undefined) return;
    for (const entry of this.#entries) entry.credit += this.#shareOf(entry) * work;
    for (let isBusy = true; isBusy;) {
      isBusy = false;
      for (const entry of this.#entries) {
        if (!this.#mayTakeTurn(entry, work)) continue;
        isBusy = true;
        await this.time(entry.name, () => entry.turns.take());
        if (!entry.turns.isOver || entry.role !== "finding" || this.hasSpareMemory) continue;
        // The first search measures the process, and would count this garbage as in use.
        entry.task.release?.();
        this.session.collectGarbage?.();
      }
    }
  }

  /** Returns the work of which the other tasks get their shares. Without a first search, that is one unit. */
  async #takeFirstTurn(): Promise<number> {
    const isRestoring = this.session.from !== undefined && this.first === undefined;
    const before = this.work.first;
    await this.#firstEntry?.turns.take();
    const work = this.work.first - before;
    // The tasks have had their share of the work in a checkpoint.
    return isRestoring ? Math.min(work, SHORT) : Math.max(1, work);
  }

  /** Ends all tasks. */
  async close(): Promise<void> {
    this.isClosed = true;
    await this.#firstEntry?.turns.finish();
    await this.#closeOthers();
  }

  /** Ends the tasks beside a complete first search, and frees their memory for its temporal claims. */
  async releaseOthers(): Promise<void> {
    await this.#closeOthers();
    for (const { task } of this.#entries) task.release?.();
    if (this.work.finding > 0) this.session.collectGarbage?.();
  }

  async #closeOthers(): Promise<void> {
    this.#closing.abort();
    for (const { name, turns } of this.#entries) if (turns.isRunning) await this.time(name, () => turns.finish());
  }

  /** Lets each task do the work that the report of this search needs. */
  async prepareReport(searched: CheckResult): Promise<void> {
    for (const { name, task } of this.#entries)
      await this.time(name, async () => task.prepareReport?.(searched, false));
  }

  /** Counts the time of some work for a row of the profile, except what the work books to other rows. */
  async time<T>(name: string, work: () => Promise<T>): Promise<T> {
    if (this.given.session.onProfile === undefined) return work();
    const start = this.clock.elapsed() - this.#booked;
    const done = await work();
    const seconds = this.clock.elapsed() - this.#booked - start;
    this.#booked += seconds;
    this.#seconds.set(name, (this.#seconds.get(name) ?? 0) + seconds);
    return done;
  }

  /** See `Turn.found`. */
  found(given: Find, finder: string): void {
    const find = this.model.passed ? withoutPassed(given, this.model.passed) : given;
    // A hunt has no other search that would report the gap.
    if (find === undefined || !(this.request.hunt || listRealFailures(find, this.model))) return;
    this.#finds.push(withFinder(find, finder));
    this.#finds.sort((one, other) => shortestFailureIn(one) - shortestFailureIn(other));
    this.facts.hasFailure = true;
    this.facts.isEndless ||= find.claims.some(({ trace }) => staysInside(trace?.loop?.rising));
  }

  /** Returns the result of the whole check, and reports its profile. */
  conclude(result: CheckResult): CheckResult {
    const further = [...this.#seconds].map(([name, seconds]) => ({ name, seconds }));
    if (this.#profile !== undefined) this.given.session.onProfile?.({ ...this.#profile, further });
    return this.amend(result);
  }

  /** Returns the work of a task for each unit of the first search. */
  #shareOf({ role, share, task }: Entry): number {
    const { isEndless, isDeciding, hasFailure, isShortened } = this.facts;
    if (share !== undefined) return hasFailure ? 0 : share;
    if (role === "watching") return Infinity;
    if (hasFailure && !this.request.continue) return role === "proving" || !isShortened ? SHARES.afterFind : 0;
    if (role === "proving" && (isDeciding || !isEndless || this.#total < SHORT)) return SHARES.proving;
    const finders = this.#entries.filter((each) => each.role === "finding" && !each.turns.isOver);
    const due = finders.filter((each) => each.isDue?.() !== false);
    const weights = due.reduce((sum, each) => sum + (each.task.weight ?? 1), 0);
    return (this.#shareOfFinders * (task.weight ?? 1)) / Math.max(task.weight ?? 1, weights);
  }

  /** The rule: the work of all searches for bugs together. They divide it by their weights. */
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
    return this.first?.engine.name === "reference" ? 1 : (this.session.workers ?? 1);
  }

  get #total(): number {
    const { first, watching, finding, proving } = this.work;
    return first + watching + finding + proving;
  }

  get #reach(): number {
    const { first, finding } = this.work;
    return present(this.first).counts.states * (1 + (this.#workers * finding) / Math.max(1, first));
  }

  /** A task saves up nothing while it waits, and nothing from an earlier share. */
  #mayTakeTurn(entry: Entry, work: number): boolean {
    if (this.ending !== undefined || entry.turns.isOver) return false;
    entry.credit = Math.min(entry.credit, entry.isDue?.() === false ? 0 : this.#shareOf(entry) * work);
    if (entry.credit <= 0) return false;
    const { signal, deadline } = this.session;
    return !signal?.aborted && this.clock.secondsLeft() !== 0 && !mustYield(deadline, this.first?.counts.states ?? 0);
  }

  #entryOf(row: Row, task: Task): Entry {
    const turns = new Turns(async (endTurn) => {
      const result = await task.run(this.#turnOf(entry, endTurn));
      if (row.role === "first" || !this.#closing.signal.aborted) this.ending ??= result;
    });
    // A task first saves up for compiling its model.
    const entry: Entry = { ...row, task, turns, credit: -COSTS.compiling, isDue: undefined };
    return entry;
  }

  #turnOf(entry: Entry, endTurn: () => Promise<void>): Turn {
    const agenda = this;
    const signal = AbortSignal.any([this.#closing.signal, ...(this.session.signal ? [this.session.signal] : [])]);
    return {
      get first() {
        return present(agenda.first);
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
        const amended = this.amend(result, { isRunning: true });
        for (const { task } of this.#entries) task.prepareReport?.(amended, true);
        return this.amend(result, { isRunning: true });
      },
    };
  }

  /** Adds the finds and the counts of the tasks. A `VIEW` or a violation may keep the first search from a find. */
  amend(result: CheckResult, { isRunning = false } = {}): CheckResult {
    const joined = this.#finds.reduce<CheckResult>((each, find) => withNewFailures(each, find, this.model), result);
    if (result.cut === undefined || result.exact) return joined;
    const known: CheckResult =
      this.facts.isEndless && joined.status !== "fails" ? { ...joined, isEndless: true } : joined;
    return this.#entries.reduce((each, { task }) => task.amend?.(each, isRunning) ?? each, known);
  }
}
