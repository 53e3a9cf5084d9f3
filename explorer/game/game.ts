import { signal } from "@preact/signals";
import type { StepperStep } from "everystep";
import { openTab } from "../page/layout.js";
import type { Session } from "../page/session/session.js";
import type { Walk } from "../types.js";

/* A game is the walk of the session, while `Session.isPlaying` is set. */

/** True until the player's first choice. The list of the first variable to choose then opens by itself. */
export const isNewGame = signal(false);

/** Makes a walk the game, with further steps. */
export function play(session: Session, { start, steps }: Walk, next: readonly StepperStep[] = []): void {
  isNewGame.value = false;
  session.isPlaying.value = true;
  session.enqueue(() => session.show({ start, steps: [...steps, ...next] }));
}

/** Begins a game in the first state of the walk that is shown. */
export function startGame(session: Session): void {
  const start = session.shown.peek()?.walk.start;
  if (start === undefined) return;
  openTab("Scene");
  play(session, { start, steps: [] });
  isNewGame.value = true;
}
