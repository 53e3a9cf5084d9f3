import { isOfMemory } from "../../src/core/contracts/memory/buffers.js";
import type { Ending } from "../../src/tools/stepping/stepper.js";
import type { Walk } from "../types.js";
import type { Turn } from "../worker/game.js";

/** After more moves, the player knows what to click. */
const HINTED_MOVES = 2;

/** Says what to do next in a game that is not won. It does not depend on whether the game can be won. */
export function hintOf(walk: Walk, turn: Turn, ending?: Ending): string {
  return `${turn.standstill} ${nextMoveOf(walk, turn, ending)}`.trim();
}

function nextMoveOf({ steps }: Walk, { moves, starts, hasOtherStarts }: Turn, ending?: Ending): string {
  if (typeof ending === "object" && "outside" in ending) return `The check ends here, at ${ending.outside}.`;
  if (moves.length === 0) {
    const advice = steps.length === 0 ? " Try another start." : " Try another start: press New game.";
    return `The run is over.${hasOtherStarts ? advice : ""}`;
  }
  const isFlush = ({ step }: Walk["steps"][number]): boolean => isOfMemory(step);
  if (moves.some(({ step }) => isFlush(step)) && !steps.some(isFlush))
    return moves.every(({ step }) => isFlush(step))
      ? "Click a store buffer to let a write out."
      : "Click a card, or a store buffer to let a write out.";
  if (steps.length > HINTED_MOVES) return "";
  if (starts.length > 0) return "The start is part of the puzzle. Choose it, then click a card.";
  if (moves.some(({ loses }) => loses.length > 0)) return "Click a message, its ✕, or a card.";
  return moves.some(({ receives }) => receives.length > 0)
    ? "Click a message or a card."
    : "Click a card to take its step.";
}
