import { present } from "../../../core/base/present.js";
import { trialsOf } from "../../../speed/search/walk/shorten.js";
import { type Explorer, type Move, movesOf, pathOf, type Violation, type Visit } from "./explorer.js";

/** The most steps of all attempts together. */
const MAX_STEPS = 50_000;

/** Returns a path to a violation of the same goal that is at most as long. */
export function shorten({ goal, visit }: Violation, explorer: Explorer): Visit[] {
  let path = pathOf(visit);
  let left = MAX_STEPS;
  const walk = { moves: movesOf(path) };
  for (const { kept, rest } of trialsOf(walk)) {
    if (left <= 2 * path.length || explorer.deadline.isOver) break;
    left -= path.length;
    const found = violationAlong(present(path[kept]), rest, explorer);
    const shorter = found?.goal === goal ? pathOf(found.visit) : path;
    if (shorter.length < path.length) [path, walk.moves] = [shorter, movesOf(shorter)];
  }
  return path;
}

/** Makes those of the moves that are enabled, and then tries a few steps of any actor. */
function violationAlong(start: Visit, moves: readonly Move[], explorer: Explorer): Violation | undefined {
  explorer.violation = undefined;
  let last = start;
  for (const move of moves) {
    if (explorer.isStopped) break;
    last = explorer.follow(last, move) ?? last;
    explorer.check(last);
  }
  explorer.lookAround(last, 20);
  return explorer.violation;
}
