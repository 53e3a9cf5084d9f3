import type { Size } from "./problem.js";
import { announce, type ProofState } from "./proof-state.js";
import type { DeepSearch, SearchMethod } from "./refute/refute.js";
import { claimsAmong, type Goal, type Goals } from "./refute/replay.js";
import { withSize } from "./scope.js";
import { shrink } from "./sizes/shrink.js";
import type { SizeSpace } from "./sizes/space.js";

/** A recorded violation at a large size, and how to search for it again. */
export interface Find {
  readonly goal: Goal;
  readonly size: Size;
  readonly goals: Goals;
  readonly method: SearchMethod;
  readonly seconds: number;
}

/** Shrinking has the budget of this many searches like the one that found the violation. */
const SEARCHES = 15;
const MAX_SECONDS = 10;

/** Shrinks the constants, and then the trace. Each gain is recorded at once, so a time limit loses none. */
export async function shrinkViolation(
  find: Find,
  state: ProofState,
  space: SizeSpace,
  newSearch: (size: Size) => DeepSearch | undefined,
): Promise<void> {
  const { goal, method, seconds } = find;
  let best = find;
  const record = (size: Size, goals: Goals): boolean => {
    const verdict = goals.violationOf(goal);
    if (verdict === undefined) return false;
    best = { ...find, size, goals };
    state.verdicts.replace(goal, withSize(verdict, size, state), goals.model.source);
    return true;
  };
  const fails = async (size: Size): Promise<boolean> => {
    const search = newSearch(size);
    if (search === undefined) return false;
    search.goals.open = claimsAmong([goal]);
    search.goals.shortenings = new Map();
    try {
      const deadline = state.deadline.renewed(seconds);
      // With large sets, `walk` can take 30 times its budget.
      await (method === "walk" ? search.sample(deadline, Number.POSITIVE_INFINITY) : search[method](deadline));
    } finally {
      search.close();
    }
    return record(size, search.goals);
  };
  announce(state, "shrinking the violation", find.size);
  await shrink(find.size, space, fails, state.deadline.renewed(Math.min(SEARCHES * seconds, MAX_SECONDS)));
  best.goals.open = claimsAmong([goal]);
  best.goals.shortenings?.get(goal)?.();
  record(best.size, best.goals);
}
