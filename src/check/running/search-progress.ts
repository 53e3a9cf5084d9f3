import { present } from "../../core/base/present.js";
import { describeWideStep } from "../find-slowdowns.js";
import type { PreparedCheck } from "../prepare.js";
import { temporalActivityOf } from "../progress.js";
import type { SearchedCheck } from "./plan.js";

/* Reports the progress of a running search, and what holds it up, such as "checking liveness". */

/** The search whose counts are shown. `isLowering`: it waits for another search of lowered/move.ts. */
type Leader<S> = Pick<SearchedCheck<S>, "search" | "early"> & { readonly isLowering: boolean };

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
    const { engine, request, progress, slowdowns, toRefute } = this.#check;
    const leader = present(this.#leader());
    const { counters } = leader.search;
    const wide = counters.wideStep && describeWideStep(counters.wideStep, engine);
    progress.report(counters, { workers, activity: this.#pauseOf(leader) ?? wide?.activity });
    if (wide !== undefined) slowdowns.announce(wide);
    if (leader.early !== undefined && leader.early.seconds > (request.seconds ?? Infinity) / 2) {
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
