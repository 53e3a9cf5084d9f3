import type { Engine } from "../../../core/contracts/engine.js";
import type { Counts, Trace } from "../../../core/contracts/result.js";
import type { TransitionSystem } from "../../../core/contracts/transition-system.js";
import type { PathState } from "../../../core/search/path.js";
import { NOWHERE, VisitedSet } from "../../../core/search/visited-set.js";
import { traceOf } from "../../../core/verdict/trace.js";
import { isInConstraints } from "../../../speed/search/traversal.js";
import { Random } from "../../../speed/search/walk/random-walk.js";

/* A walk that enters a deadlock of busy waits stays there. So only the last state of each walk is examined. */

/** The walks get the spare branches, and one more for this many steps of the search. */
const STEPS_PER_BRANCH = 250_000;
const SPARE_BRANCHES = 1000;
/** The length of a walk, in depths of the search. */
const DEPTHS = 4;
const MAX_INITIAL_STATES = 64;
const MAX_STALLED_STATES = 2000;
/** No walk starts after the earlier ones have examined this many states at their ends. */
const MAX_EXAMINED_STATES = 2 * MAX_STALLED_STATES;

/** Returns a trace to a state from which the only claim of a `BusyWaitVariant` stays false. */
export function walkToBusyWait<S>(engine: Engine<S>, { steps, depth }: Counts): Trace | undefined {
  const { system } = engine;
  const semantics = engine.temporal();
  const random = new Random(1);
  const initial: PathState<S>[] = [];
  system.initial({
    state: (state) => initial.push({ state, branch: initial.length }) < MAX_INITIAL_STATES,
    fault: () => false,
  });
  let left = SPARE_BRANCHES + steps / STEPS_PER_BRANCH;
  const movesOf = (from: S): PathState<S>[] => {
    const all: PathState<S>[] = [];
    if (isInConstraints(from, system))
      system.successors(from, { step: (state) => all.push({ state, branch: all.length }) < left, fault: () => false });
    left -= 1 + all.length;
    return all.filter(({ state }) => !system.equals(state, from));
  };
  let examined = 0;
  const isStalled = (state: S): boolean => {
    examined += 1;
    return isInConstraints(state, system) && semantics.holdsIn(0, state) === false;
  };
  while (left > 0 && examined < MAX_EXAMINED_STATES && initial.length > 0) {
    let last = random.oneOf(initial);
    const path = [last];
    while (left > 0 && path.length <= DEPTHS * depth) {
      const moves = movesOf(last.state);
      if (moves.length === 0) break;
      last = random.oneOf(moves);
      const { state } = last;
      // A trace needs no cycle.
      const earlier = path.findIndex((each) => system.equals(each.state, state));
      if (earlier < 0) path.push(last);
      else path.length = earlier + 1;
    }
    if (staysStalled(system, isStalled, last.state)) return traceOf(engine, path);
  }
  return undefined;
}

/** True only if all states that can follow without a crash are stalled, and have steps but no errors. */
function staysStalled<S>(system: TransitionSystem<S>, isStalled: (state: S) => boolean, first: S): boolean {
  const visited = new VisitedSet(system);
  visited.add(first, NOWHERE, 0);
  for (let number = 0; number < visited.size; number++) {
    const state = visited.state(number);
    if (!isStalled(state)) return false;
    let isKnown = false;
    system.successors(state, {
      omitsCrashes: true,
      step: (next) => {
        isKnown = visited.add(next, number, 0) < MAX_STALLED_STATES;
        return isKnown;
      },
      fault: () => {
        isKnown = false;
        return false;
      },
    });
    if (!isKnown) return false;
  }
  return true;
}
