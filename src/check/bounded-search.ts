import { EXIT_REQUESTED } from "../engine/search-counters.js";
import { isReplacement, type Replacement } from "./further/pauses.js";
import type { InternalOptions } from "./options.js";
import type { PreparedCheck } from "./prepare.js";
import { runSearch, type SearchedCheck, type SearchPlan } from "./run-search.js";
import type { Search, StartSearch } from "./search.js";
import { graphClaims } from "./temporal/graph-claims.js";

/** Runs a search within the bounds that no engine observes: `timeBound`, `mustYield` and the interpreter's memory. */
export async function runBoundedSearch<S>(
  check: PreparedCheck<S>,
  plan: SearchPlan<S>,
): Promise<SearchedCheck<S> | Replacement> {
  const { model, options, selected, clock, memory, stop } = check;
  const { timeBound } = model;
  let search: Search<S> | undefined;
  const startSearch: StartSearch<S> = (...given) => {
    const started = plan.startSearch(...given);
    if (started.engine.refused !== undefined) memory.limit = options.interpreterMemory ?? options.memory;
    options.onMemoryLimit?.(memory.limit);
    search = started.search;
    return started;
  };
  const deadline = timeBound && clock.elapsed() + timeBound.seconds;
  const isLate = (): boolean => deadline !== undefined && clock.elapsed() >= deadline;
  let hasYielded = false;
  const stopSearch = (): boolean => {
    hasYielded ||= mustYield(search, options);
    return stop() || isLate() || hasYielded;
  };
  const searched = await runSearch({ ...check, stop: stopSearch }, { ...plan, startSearch });
  if (isReplacement(searched)) return searched;
  const { counters } = searched.search;
  if (counters.end === "stopped" && memory.wasFull) counters.end = "memory";
  if (counters.end === "stopped" && counters.failure === undefined && timeBound && isLate() && !stop()) {
    timeBound.onReached();
    // A saved search keeps its queue, and a temporal claim is undecided either way.
    const mayExclude = options.keeper === undefined && graphClaims(model, selected).length === 0;
    if (timeBound.constraint !== undefined && mayExclude && counters.expanded > 0 && counters.unexplored > 0)
      excludeQueue(searched.search, timeBound.constraint);
    else counters.failure = EXIT_REQUESTED;
  }
  return { ...searched, plan, stop };
}

/** The temporal claims of a finished search keep all their time. */
function mustYield<S>(search: Search<S> | undefined, options: InternalOptions): boolean {
  if (search === undefined || search.counters.end !== undefined || search.verdicts.hasFailed) return false;
  return options.mustYield?.(search.counters.states) === true;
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
