import { present } from "../base/present.js";
import type { Outline } from "../engine/outline.js";
import type { CheckResult } from "../engine/result.js";
import type { SearchCounters } from "../engine/search-counters.js";
import { describeWideStep } from "./find-slowdowns.js";
import type { CheckOptions, InternalOptions, Progress } from "./options.js";
import type { PreparedCheck } from "./prepare.js";
import type { SearchedCheck } from "./run-search.js";

export interface Clock {
  /** Returns the seconds since the check began. The time limit applies to these. */
  elapsed(): number;
  /** Returns the same plus the seconds of the checkpoint that the check continues. */
  totalSeconds(): number;
  /** Returns what is left of the time limit, if there is one. */
  secondsLeft(): number | undefined;
}

export function startClock(options: CheckOptions): Clock {
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  return {
    elapsed,
    totalSeconds: () => (options.from?.seconds ?? 0) + elapsed(),
    secondsLeft: () => options.seconds && Math.max(0, options.seconds - elapsed()),
  };
}

/** A later search has only the rest of the time, but its result names the limit of the whole check. */
export function withTimeLimit(result: CheckResult, seconds = 0): CheckResult {
  return result.cut?.kind === "time" ? { ...result, cut: { kind: "time", seconds } } : result;
}

/** Seconds between two reports within one time slice: among the initial states, and later. */
const INTERVAL = { initial: 0.05, later: 0.1 };

type Details = Partial<Pick<Progress, "queue" | "workers" | "activity">>;

/** Calls `CheckOptions.onProgress`. */
export class ProgressReporter {
  readonly #options: InternalOptions;
  readonly #clock: Clock;
  /** The time of the last report. */
  #reported: number | undefined;

  constructor(options: InternalOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
  }

  report(counters: SearchCounters, { queue = counters.unexplored, workers, activity }: Details): void {
    const { states, steps, depth } = counters;
    const isAmongInitial = workers === undefined && !counters.hasAllInitialStates;
    this.#reported = this.#clock.elapsed();
    this.#options.onProgress?.({
      states,
      steps,
      depth,
      queue,
      seconds: (this.#options.from?.seconds ?? 0) + this.#reported,
      ...(isAmongInitial && { isAmongInitial }),
      ...(workers !== undefined && { workers }),
      ...(activity !== undefined && { activity }),
    });
  }

  /** Reports work before it begins, since it may not return for long. A short check stays without any report. */
  announce(counters: SearchCounters, activity: string | undefined): void {
    if (this.#reported !== undefined || this.#options.isSupervised) this.report(counters, { activity });
  }

  /** True if work that only calls `stop` should report. */
  isDue({ level }: SearchCounters): boolean {
    return this.#clock.elapsed() - (this.#reported ?? 0) >= (level === 0 ? INTERVAL.initial : INTERVAL.later);
  }
}

/** The search whose counts are shown. `isLowering`: it waits for another search of lowered/move.ts. */
type Leader<S> = Pick<SearchedCheck<S>, "search" | "early"> & { readonly isLowering: boolean };

/** Reports the progress of a running search, and what holds it up. */
export class SearchProgress<S> {
  readonly #check: PreparedCheck<S>;
  /** Returns undefined while the search is being started. */
  #leader: () => Leader<S> | undefined = () => undefined;

  constructor(check: PreparedCheck<S>) {
    this.#check = check;
  }

  follow(leader: () => Leader<S>): void {
    this.#leader = leader;
  }

  readonly report = (workers?: number): void => {
    const { engine, options, progress, slowdowns, toRefute } = this.#check;
    const leader = present(this.#leader());
    const { counters } = leader.search;
    const wide = counters.wideStep && describeWideStep(counters.wideStep, engine);
    progress.report(counters, { workers, activity: this.#pauseOf(leader) ?? wide?.activity });
    if (wide !== undefined) slowdowns.announce(wide);
    if (leader.early !== undefined && leader.early.seconds > (options.seconds ?? Infinity) / 2) {
      const message = `${temporalActivityOf(engine.model, toRefute)} has taken over half of the time limit`;
      slowdowns.announce({ name: "temporal claims", message });
    }
    slowdowns.onProgress(counters);
  };

  readonly announce = (activity?: string): void => {
    const leader = this.#leader();
    if (leader !== undefined) this.#check.progress.announce(leader.search.counters, activity ?? this.#pauseOf(leader));
  };

  /** `PreparedCheck.stop` with reports. All initial states, or all branches of a state, share one time slice. */
  readonly stop = (): boolean => {
    const search = this.#leader()?.search;
    if (search !== undefined && search.follow === undefined && this.#check.progress.isDue(search.counters))
      this.report();
    return this.#check.stop();
  };

  #pauseOf({ early, isLowering }: Leader<S>): string | undefined {
    if (isLowering) return "trying compiled code";
    return early?.isExamining ? temporalActivityOf(this.#check.model, this.#check.toRefute) : undefined;
  }
}

/** Returns the activity of deciding those of the claims that need more than a search. */
export function temporalActivityOf(model: Outline, claims: readonly number[]): string | undefined {
  const kinds = claims.map((claim) => model.claims[claim]?.kind);
  const subjects = [
    ...(kinds.includes("property") || kinds.includes("always possible") ? ["liveness"] : []),
    ...(kinds.includes("refines") || kinds.includes("step refines") ? ["refinement"] : []),
  ];
  return subjects.length === 0 ? undefined : `checking ${subjects.join(" and ")}`;
}
