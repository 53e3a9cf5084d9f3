import { processorTime } from "../../core/base/processor-time.js";
import { withRemarks } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { languageOf } from "../../speed/language.js";
import { BEFORE_GRAPH, type PausedSearch, Pauses, type Searching } from "../running/pauses.js";
import type { Agenda } from "./agenda.js";
import type { Task, Turn } from "./task.js";
import { SHORT, WEIGHTS, workOf } from "./work.js";

/*
 * The task that visits the states of the spec itself. Its turn lasts until the search pauses. If it has then gained
 * 10,000 states and 40,000 steps of compiled code, it spends 50,000 units, and the other tasks get their shares.
 */

/** `onKnown` is first called after these seconds. Then it follows each find, and each growth of the time. */
const KNOWN = { seconds: 0.5, growth: 2 };

/** Its notes on growth measure the whole sample, which only a check of this many processor milliseconds affords. */
const MEASURED_AFTER = 5000;

export class FirstSearch implements Task {
  readonly #agenda: Agenda;
  readonly #pauses: Pauses<CheckResult>;
  #counted = { states: 0, steps: 0 };
  #known = { seconds: 0, found: 0 };

  constructor(agenda: Agenda, search: Searching) {
    this.#agenda = agenda;
    this.#pauses = new Pauses(search);
  }

  /** False if another task has ended the search. */
  get hasOwnResult(): boolean {
    return this.#pauses.result !== undefined;
  }

  async run(turn: Turn): Promise<CheckResult | undefined> {
    const agenda = this.#agenda;
    for await (const pause of this.#pauses) {
      if (pause === BEFORE_GRAPH) {
        await agenda.releaseOthers();
        continue;
      }
      agenda.session.onPause?.(pause);
      agenda.first = pause;
      await turn.spend(this.#countWork(pause));
      if (agenda.isClosed) return this.#giveWay(pause);
      this.#reportKnown(pause);
    }
    return this.#pauses.result;
  }

  /** Returns the work since the last pause. */
  #countWork(paused: PausedSearch): number {
    const { counts, hasGraph } = paused;
    const weight = this.#weightOf(paused) * (hasGraph ? WEIGHTS.withGraph : 1);
    // A search may start again.
    const before = counts.states < this.#counted.states ? { states: 0, steps: 0 } : this.#counted;
    this.#counted = { states: counts.states, steps: counts.steps };
    return workOf(counts, weight) - workOf(before, weight);
  }

  /**
   * The clock chooses the code for TLA+, and with it when another search shows a find. The first search goes on after
   * that, so its trace stays the same. But the work before a cut at `maxStates` can decide a status.
   */
  #weightOf({ engine, code, hasGraph }: PausedSearch): number {
    const { model, request, work, facts } = this.#agenda;
    if (engine.name === "reference") return WEIGHTS.interpreted;
    if (languageOf(model).name === "steps") return WEIGHTS.compiled;
    if (Number.isFinite(request.maxStates)) return WEIGHTS.interned;
    if (code === undefined) return WEIGHTS.evaluated;
    // The searches for the bugs of an endless spec must not wait for many cheap steps.
    const mayBeEndless = work.first < SHORT || facts.seemsEndless;
    if (code === "interned" || mayBeEndless) return WEIGHTS.interned;
    return hasGraph ? WEIGHTS.unrolledGraph : WEIGHTS.unrolled;
  }

  /** Another task has a result, or has thrown an error. */
  #giveWay({ save, profile }: PausedSearch): undefined {
    const { ending, session } = this.#agenda;
    if (ending === undefined) return;
    // The searches that follow may be stopped. A resumed check then finds what the tasks have logged.
    save();
    session.onProfile?.(profile());
  }

  /** This follows the clock, so it must change nothing. */
  #reportKnown({ found, result, findGrowth }: PausedSearch): void {
    const { session, clock } = this.#agenda;
    if (session.onKnown === undefined) return;
    const [seconds, last] = [clock.elapsed(), this.#known];
    if (seconds < KNOWN.seconds || (found === last.found && seconds < KNOWN.growth * last.seconds)) return;
    this.#known = { seconds, found };
    const isLong = Math.min(1000 * seconds, processorTime() ?? Infinity) >= MEASURED_AFTER;
    session.onKnown(this.#agenda.amend(withRemarks(result(), isLong ? findGrowth() : [])));
  }
}
