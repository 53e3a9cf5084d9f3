import type { Outline } from "../core/contracts/outline.js";
import type { SearchCounters } from "../core/contracts/search-counters.js";
import type { Clock } from "./clock.js";
import type { Progress, Session } from "./options/session.js";

/** Seconds between two reports within one time slice: among the initial states, and later. */
const INTERVAL = { initial: 0.05, later: 0.1 };

type Details = Partial<Pick<Progress, "queue" | "workers" | "activity">>;

/** Calls `CheckOptions.onProgress`. */
export class ProgressReporter {
  readonly #options: Session;
  readonly #clock: Clock;
  /** The time of the last report. */
  #reported: number | undefined;

  constructor(options: Session, clock: Clock) {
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
      ...(activity !== undefined && counters.end === "exhausted" && { isExhausted: true }),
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

/** Returns the activity of deciding those of the claims that need more than a search. */
export function temporalActivityOf(model: Outline, claims: readonly number[]): string | undefined {
  const kinds = claims.map((claim) => model.claims[claim]?.kind);
  const subjects = [
    ...(kinds.includes("property") || kinds.includes("always possible") ? ["liveness"] : []),
    ...(kinds.includes("refines") || kinds.includes("step refines") ? ["refinement"] : []),
  ];
  return subjects.length === 0 ? undefined : `checking ${subjects.join(" and ")}`;
}
