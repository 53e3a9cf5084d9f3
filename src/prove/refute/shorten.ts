import { present } from "../../base/present.js";
import { type Explorer, type Move, movesOf, pathOf, type Violation, type Visit } from "./explorer.js";

/** The most steps of all attempts together. */
const MAX_STEPS = 50_000;

/**
 * Returns a path to a violation of the same goal that is at most as long. It leaves out all moves of an actor, and then
 * ever smaller blocks of moves (Zeller and Hildebrandt's delta debugging).
 */
export function shorten({ goal, visit }: Violation, explorer: Explorer): Visit[] {
  let path = pathOf(visit);
  let left = MAX_STEPS;
  const mayContinue = (): boolean => left > 2 * path.length && !explorer.deadline.isOver;
  const attempt = (kept: number, moves: readonly Move[]): boolean => {
    if (!mayContinue() || kept + moves.length + 1 >= path.length) return false;
    left -= path.length;
    const found = violationAlong(present(path[kept]), moves, explorer);
    const shorter = found?.goal === goal ? pathOf(found.visit) : path;
    if (shorter.length >= path.length) return false;
    path = shorter;
    return true;
  };
  for (const actor of explorer.runner.actors) {
    const others = movesOf(path).filter((move) => move.actor !== actor);
    attempt(0, others);
  }
  for (let size = path.length >> 1; size > 0; size = size > 6 ? size >> 1 : size - 1) {
    for (let at = 0; at + size < path.length && mayContinue(); )
      if (!attempt(at, movesOf(path.slice(at + size + 1)))) at += size;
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
