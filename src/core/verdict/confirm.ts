import { present } from "../base/present.js";
import type { TransitionSystem, Truth } from "../contracts/transition-system.js";
import { type PathState, stepTo } from "../search/path.js";
import type { FoundFault } from "../search/verdicts.js";
import type { Searched } from "./searched.js";

/*
 * The plain engine confirms each trace of a search. It keeps no results, records no atoms and is not lowered.
 * An error of its own contradicts nothing, because it can reach a limit that a shortcut avoids.
 */

export function unconfirmed(what: string): Error {
  const advice = "EVERYSTEP_OFF=all in the environment checks without shortcuts";
  return new Error(`internal error: the reference interpreter does not confirm ${what}. ${advice}`);
}

export function confirmTruth(expected: boolean, found: Truth, what: string): void {
  if (found === !expected) throw unconfirmed(what);
}

/**
 * Returns the path to a state. Only that state may be outside the constraints.
 *
 * @param confirmEnd throws unless the state has what the search has found in it
 */
export function confirmedPath<S>(
  system: TransitionSystem<S>,
  search: Searched<S>,
  number: number,
  confirmEnd: (state: S) => void,
): readonly PathState<S>[] {
  const path = search.path(number);
  if (search.isPlain) return path;
  for (const { state } of path.slice(0, -1)) confirmInside(system, state);
  confirmEnd(present(path.at(-1)).state);
  return path;
}

/** The error itself is always that of the plain engine. */
export function pathToFault<S>(
  system: TransitionSystem<S>,
  search: Searched<S>,
  { where, during }: FoundFault<number>,
): readonly PathState<S>[] {
  if (where === undefined) return [];
  return confirmedPath(system, search, where, (state) => {
    if ("branch" in during) confirmInside(system, state);
  });
}

export function confirmInside<S>(system: TransitionSystem<S>, state: S): void {
  for (let index = 0; index < system.constraints; index++)
    confirmTruth(true, system.constraint(index, state), "that a trace keeps to the constraints");
}

export function confirmDeadlock<S>(system: TransitionSystem<S>, state: S): void {
  confirmInside(system, state);
  const step = system.hasCrashes ? undefined : stepTo(system, state, 0);
  const hasStep = step !== undefined && "state" in step;
  confirmTruth(false, hasStep || system.mayTerminate(state), "a deadlock");
}
