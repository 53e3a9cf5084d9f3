import { effect, signal, untracked } from "@preact/signals";
import { checksumsOf } from "../../fingerprints.js";
import type { SpecInput, Walk } from "../../types.js";
import type { LinkedWalk } from "./link.js";
import type { Session, Shown } from "./session.js";

/* Keeps the moves of a game if anything takes its place: the answer, a check, another model, a save or a new game. */

export interface Game {
  readonly spec: SpecInput;
  readonly walk: LinkedWalk;
  readonly moves: number;
}

/** The latest game that was left, until the user makes a move in another one. */
export const leftGame = signal<Game | undefined>(undefined);

/** The game in the page, once it has a move. */
let current: Shown | undefined;

/** Drops both games, because the page opens another entry of its history. */
export function forgetGame(): void {
  current = leftGame.value = undefined;
}

export function keepGames(session: Session, onLeave: (game: Game) => void): void {
  /** A game begins a moment before its walk replaces this one. */
  let earlier: Walk | undefined;
  effect(() => {
    const shown = session.shown.value;
    const isGame = session.isPlaying.value && shown !== undefined && shown.run === undefined;
    if (!isGame) earlier = shown?.walk;
    if (isGame && shown.walk !== earlier && countMoves(shown.walk) > 0) {
      current = shown;
      leftGame.value = undefined;
      return;
    }
    const game = current && gameOf(current);
    current = undefined;
    const isTakenBack = isGame && game?.moves === 1;
    if (game === undefined || isTakenBack) return;
    leftGame.value = game;
    untracked(() => onLeave(game));
  });
}

function gameOf({ spec, walk, position }: Shown): Game {
  return { spec, walk: { ...checksumsOf(walk.start, walk.steps, walk.end), position }, moves: countMoves(walk) };
}

function countMoves({ steps, end }: Walk): number {
  return steps.length + (end === undefined ? 0 : 1);
}
