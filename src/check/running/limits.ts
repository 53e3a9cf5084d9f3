import type { EngineUsed } from "../../core/contracts/result.js";
import { EXIT_REQUESTED } from "../../core/contracts/search-counters.js";
import { mustYield } from "../clock.js";
import type { PreparedCheck } from "../prepare.js";
import type { Search } from "../search.js";
import { graphClaims } from "../temporal/graph-claims.js";
import { WORK_EXHAUSTED, WorkBudget } from "./work-budget.js";

/*
 * The limits that no engine observes: `Outline.timeBound`, `Timing.deadline`, work, and the memory of the interpreter.
 * The engine sees only that `stop` is true. For example, a TLA+ constraint on the duration stops the search like an
 * interrupt, and `explainEnd` then counts its queue as outside that constraint.
 */

export class SearchLimits<S> {
  readonly #check: PreparedCheck<S>;
  readonly #deadline: number | undefined;
  /** Undefined while the search is being started, which may call `stop`. */
  #leader: (() => Search<S>) | undefined;
  #budget: WorkBudget<S> | undefined;
  #hasYielded = false;

  constructor(check: PreparedCheck<S>) {
    const { timeBound } = check.model;
    this.#check = check;
    this.#deadline = timeBound && check.clock.elapsed() + timeBound.seconds;
  }

  watch(leader: () => Search<S>, engine: EngineUsed): WorkBudget<S> {
    const { session, memory } = this.#check;
    if (engine.refused !== undefined) memory.limit = session.interpreterMemory ?? session.memory;
    session.onMemoryLimit?.(memory.limit);
    this.#leader = leader;
    this.#budget = new WorkBudget(this.#check, engine.name);
    return this.#budget;
  }

  readonly stop = (): boolean => {
    this.#hasYielded ||= this.#mustYield();
    return this.#check.stop() || this.#isLate() || this.#hasYielded || this.#isOutOfWork();
  };

  /** Writes into the counters of a stopped search which of these limits has ended it. */
  explainEnd(search: Search<S>): void {
    const { model, session, selected, memory, stop } = this.#check;
    const [{ timeBound }, { counters }] = [model, search];
    if (counters.end === "stopped" && memory.wasFull) counters.end = "memory";
    if (counters.end === "stopped" && this.#budget?.isSpent)
      Object.assign(counters, { end: "max-states", failure: WORK_EXHAUSTED });
    if (counters.end !== "stopped" || counters.failure !== undefined || !timeBound || !this.#isLate() || stop()) return;
    timeBound.onReached();
    // A saved search keeps its queue, and a temporal claim is undecided either way.
    const mayExclude = session.keeper === undefined && graphClaims(model, selected).length === 0;
    if (timeBound.constraint !== undefined && mayExclude && counters.expanded > 0 && counters.unexplored > 0)
      excludeQueue(search, timeBound.constraint);
    else counters.failure = EXIT_REQUESTED;
  }

  #isLate(): boolean {
    return this.#deadline !== undefined && this.#check.clock.elapsed() >= this.#deadline;
  }

  #isOutOfWork(): boolean {
    return this.#budget?.isSpent === true && this.#leader?.().counters.end === undefined;
  }

  /** The temporal claims of a finished search keep all their time. */
  #mustYield(): boolean {
    const search = this.#leader?.();
    if (search === undefined || search.counters.end !== undefined || search.verdicts.hasFailed) return false;
    return mustYield(this.#check.session.deadline, search.counters.states);
  }
}

/** The states that are left were checked but not expanded, like all states outside a constraint. */
function excludeQueue<S>({ counters, verdicts }: Search<S>, constraint: number): void {
  const { unexplored } = counters;
  const last = counters.states + counters.outside - 1;
  const { outside = 0, example = last } = verdicts.constraints[constraint] ?? {};
  verdicts.constraints[constraint] = { outside: outside + unexplored, example };
  counters.states -= unexplored;
  counters.outside += unexplored;
  counters.initial = Math.min(counters.initial, counters.states);
  counters.depth = Math.min(counters.depth, counters.isAtStartOfLevel ? counters.level - 1 : counters.level);
  counters.end = "exhausted";
}
