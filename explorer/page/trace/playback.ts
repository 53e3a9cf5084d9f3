import { signal } from "@preact/signals";
import type { Session, Shown } from "../session/session.js";

/* Moves through a walk without the user. */

/** Milliseconds for which each state is shown. */
const INTERVAL_MS = 1000;

/** The timer of the next move; undefined while paused. */
export const playing = signal<ReturnType<typeof setInterval> | undefined>(undefined);

/** The result of the last move. While it is shown, the diagram leaves out the later steps. */
export const played = signal<Shown | undefined>(undefined);

export function togglePlay(session: Session): void {
  if (playing.peek() === undefined) play(session);
  else pause();
}

/**
 * Plays the rest of the walk, or a finished trace or run from its start. At the end of the user's own walk, takes
 * random steps until one breaks a claim or none is enabled. Any other move pauses.
 */
function play(session: Session): void {
  const first = session.shown.peek();
  if (first === undefined) return;
  const isRandom = isAtEnd(first) && first.outcome === undefined && first.run === undefined;
  let latest: Shown | undefined;
  const move = async (shown: Shown): Promise<void> => {
    if (playing.peek() !== timer) return;
    if (latest !== undefined && shown !== latest) return pause();
    if (isRandom) await takeRandomStep(session, shown);
    else await session.go(latest === undefined && isAtEnd(shown) ? 0 : shown.position + 1);
    latest = session.shown.peek();
    played.value = latest;
    if (latest === undefined || latest === shown || isFinished(latest, isRandom)) pause();
  };
  const timer = setInterval(() => (session.shown.peek() ? session.enqueue(move) : pause()), INTERVAL_MS);
  playing.value = timer;
  session.enqueue(move);
}

/** Takes one of the enabled steps, each with the same probability. */
export async function takeRandomStep(session: Session, { view }: Shown): Promise<void> {
  const steps = view.steps.filter(({ state }) => state !== undefined);
  const step = steps[Math.floor(Math.random() * steps.length)];
  if (step !== undefined) await session.take(step);
}

function pause(): void {
  clearInterval(playing.peek());
  playing.value = undefined;
}

function isAtEnd({ walk, position }: Shown): boolean {
  return position === walk.steps.length;
}

function isFinished(shown: Shown, isRandom: boolean): boolean {
  if (!isRandom) return isAtEnd(shown) && shown.walk.back === undefined;
  return shown.view.steps.length === 0 || (shown.walk.steps.at(-1)?.breaks.length ?? 0) > 0;
}
