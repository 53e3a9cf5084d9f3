import { unlessThrown } from "../core/base/unless-thrown.js";
import type { Datum } from "../core/contracts/datum.js";
import { NoSuchBranch } from "../core/search/path.js";
import type { PackedSearch } from "../speed/search/packed/search.js";

/** Number of unexplored states of a checkpoint that are compared with the states at the end of their paths. */
const COMPARED_STATES = 16;

/**
 * Replays paths to unexplored states of a resumed search. If one leads elsewhere, steps had another order when the
 * search was saved.
 *
 * @param next the number of the first unexplored state
 * @param replay returns the values at the end of the path to a state
 */
export function hasSamePaths(
  search: PackedSearch,
  next: number,
  replay: (number: number) => readonly Datum[],
): boolean {
  const left = search.found - next;
  const count = Math.min(left, COMPARED_STATES);
  for (let at = 1; at <= count; at++) {
    const number = next + Math.floor((at * left) / count) - 1;
    const values = search.valuesOf(number);
    if (values === undefined) break;
    const replayed = unlessThrown([NoSuchBranch], () => replay(number));
    if (JSON.stringify(values) !== JSON.stringify(replayed)) return false;
  }
  return true;
}
