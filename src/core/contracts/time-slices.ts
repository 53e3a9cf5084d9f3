/*
 * Runs long work in time slices of about `SLICE_MS` milliseconds. Between two slices the event loop runs, so that
 * signals, timers and the page respond.
 */

const SLICE_MS = 50;

/** A timer waits for at least a millisecond. Only Node has a faster alternative. */
const schedule = (globalThis as { setImmediate?: (run: () => void) => void }).setImmediate ?? setTimeout;

/** Work that consists of equal pieces. `advance` does a number of them and returns false at the end. */
export interface Work {
  advance(pieces: number): boolean;
  /** If its result changes, the next pieces may be far larger. */
  phaseOf?(): unknown;
  /** True if the slice has to end now. */
  mustPause?(): boolean;
}

/** Does all of the work. `between` is awaited after each slice but the last. */
export async function inTimeSlices(work: Work, between: () => unknown): Promise<void> {
  for await (const _ of timeSlices(work)) await between();
}

/** Does all of the work, and yields after each slice but the last. */
export async function* timeSlices(work: Work): AsyncGenerator<void> {
  const sliceSize = new SliceSize();
  while (sliceSize.runSlice(work)) {
    yield;
    await new Promise<void>((resolve) => schedule(resolve));
  }
}

/** Runs a generator in time slices. Returns false if `stop` has ended it early. */
export async function runSliced(work: TimeSliced<unknown>, stop: () => boolean, between = () => {}): Promise<boolean> {
  let isStopped = false;
  const advance = (pieces: number): boolean => {
    for (let left = pieces; left > 0; left--) if (work.next().done) return false;
    isStopped = stop();
    return !isStopped;
  };
  await inTimeSlices({ advance }, between);
  return !isStopped;
}

/** Returns a function for a loop to await in each round. It lets the event loop run once in each slice. */
export function pacer(): () => Promise<void> {
  let end = performance.now() + SLICE_MS;
  return async () => {
    if (performance.now() < end) return;
    await new Promise<void>((resolve) => schedule(resolve));
    end = performance.now() + SLICE_MS;
  };
}

class SliceSize {
  #pieces = 1;

  /** Works for about one slice. Returns false at the end of the work. */
  runSlice(work: Work): boolean {
    const end = performance.now() + SLICE_MS;
    for (let now = performance.now(); now < end;) {
      const phase = work.phaseOf?.();
      if (!work.advance(this.#pieces)) return false;
      if (work.mustPause?.()) break;
      const before = now;
      now = performance.now();
      if (work.phaseOf?.() !== phase) this.#pieces = 1;
      else if (now - before < SLICE_MS / 8) this.#pieces *= 2;
      else if (now - before > SLICE_MS / 4) this.#pieces = Math.max(1, this.#pieces >> 1);
    }
    return true;
  }
}

/* Work on a large graph yields regularly, so that the caller can check the time or stop it. */

export type TimeSliced<T> = Generator<undefined, T>;

export const NODES_PER_SLICE = 256;

/** True if the error says that memory or the stack is exhausted. */
export function isExhaustion(error: unknown): boolean {
  return error instanceof RangeError && /call stack|memory|allocat|array length|maximum size/i.test(error.message);
}

/** The type `AbortSignal`, or the part of it that is used, in a program without the types of the DOM and of Node. */
export type Signal = typeof globalThis extends { AbortSignal: { prototype: infer T } }
  ? T
  : { readonly aborted: boolean; readonly reason: unknown };
