import { signal } from "@preact/signals";
import type { StepperState, StepperStep } from "everystep";
import { hasScene, openTab } from "../page/layout.js";
import type { Session } from "../page/session/session.js";
import type { Walk } from "../types.js";
import type { LastMove } from "../worker/game/standing.js";

/* A game is the walk of the session, while `Session.isPlaying` is set. */

/** The move that has ended the game, and the state in which it was made. A walk has no place for it. */
const ending = signal<{ readonly move: LastMove; readonly from: StepperState } | undefined>(undefined);

/** Makes a walk the game, with further steps. One with an error ends it. */
export function play(session: Session, walk: Walk, next: readonly StepperStep[] = []): void {
  const longer = { start: walk.start, steps: [...walk.steps, ...next.filter(({ state }) => state !== undefined)] };
  const failing = next.find(({ state }) => state === undefined);
  ending.value = failing && { move: failing, from: lastStateOf(longer) };
  session.isPlaying.value = true;
  session.enqueue(() => session.show(longer));
}

/** Lets the last state of a game last for ever. */
export function stop(walk: Walk): void {
  ending.value = { move: "stop", from: lastStateOf(walk) };
}

export function lastMoveOf(walk: Walk): LastMove | undefined {
  return ending.value?.from === lastStateOf(walk) ? ending.value.move : undefined;
}

function lastStateOf({ start, steps }: Walk): StepperState {
  return steps.at(-1)?.state ?? start;
}

/** Begins a game in the first state of the walk that is shown. */
export function startGame(session: Session): void {
  const start = session.shown.peek()?.walk.start;
  if (start === undefined) return;
  openTab("Scene");
  play(session, { start, steps: [] });
}

/** A link can ask for the game of a spec that has no scene. It then opens like any other link. */
export function endGameWithoutScene(session: Session): void {
  hasScene.subscribe((isOffered) => {
    const isUnplayed = session.isPlaying.peek() && session.shown.peek()?.walk.steps.length === 0;
    if (isOffered !== false || !isUnplayed) return;
    if (session.verdict.peek() === "hidden") session.isPlaying.value = false;
    else session.showAnswer().catch(session.reportError);
  });
}
