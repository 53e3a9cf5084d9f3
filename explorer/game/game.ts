import type { StepperState, StepperStep } from "everystep";
import { hasScene, openTab } from "../page/layout.js";
import type { Session } from "../page/session/session.js";
import type { Walk } from "../types.js";

/* A game is the walk of the session, while `Session.isPlaying` is set. */

/** By the state after a click, the number of its steps. */
const clicks = new WeakMap<StepperState, number>();

/** Makes a walk the game, with further steps. One with an error ends it. */
export function play(session: Session, { start, steps }: Walk, next: readonly StepperStep[] = []): void {
  const longer = [...steps, ...next.filter(({ state }) => state !== undefined)];
  const end = next.find(({ state }) => state === undefined);
  const last = next.at(-1)?.state;
  if (last !== undefined) clicks.set(last, next.length);
  session.isPlaying.value = true;
  session.enqueue(() => session.show({ start, steps: longer, end }));
}

/** Undoes the last click. A game from a link has only its steps, so each of those counts as one. */
export function takeBack(session: Session, { start, steps, end }: Walk): void {
  const count = clicks.get(steps.at(-1)?.state ?? start) ?? 1;
  play(session, { start, steps: end ? steps : steps.slice(0, -count) });
}

/** Lets the last state of a game last for ever. */
export function stop(session: Session, walk: Walk): void {
  session.enqueue(() => session.show({ ...walk, end: "stop" }));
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
