import type { MemoryViews } from "../../../compiler/wasm/memory.js";
import { cell, ERROR_BYTES } from "./memory-map.js";

/*
 * The barrier between the phases of a batch. The first worker starts a phase, and the phase ends when no worker is
 * busy. A waiting worker spins for a while, since most phases are short. Then it sleeps until it is notified.
 */

/** How often a waiting worker checks before it sleeps. */
const SPINS = 2000;

/** Milliseconds after which a waiting worker checks that all threads still run. A phase takes a fraction of that. */
const LIVENESS_CHECK = 1000;

const index = (address: number): number => address >>> 2;

/** The phase that ends a thread. */
const END = -1;

/**
 * True if all `others` threads have started.
 *
 * @throws Error if a thread has ended with a `failure`
 */
export function areReady(views: MemoryViews, others: number, failure: string | undefined): boolean {
  const isReady = Atomics.load(views.words, index(cell.ready)) === others;
  if (failure !== undefined) throw new Error(`a worker ${isReady ? "is gone" : "could not be started"}: ${failure}`);
  return isReady;
}

/** Starts a phase, numbered from 0, for this worker and `others` more. If `phase` is undefined, the threads end. */
export function startPhase(views: MemoryViews, phase: number | undefined, others: number): void {
  const { words } = views;
  words[index(cell.phase)] = phase ?? END;
  words[index(cell.workers)] = others + 1;
  Atomics.store(words, index(cell.busy), others);
  Atomics.add(words, index(cell.generation), 1);
  Atomics.notify(words, index(cell.generation));
}

/** Waits until the other workers have finished. Returns false if one never will: `hasFailed` returns true. */
export function waitForOthers(views: MemoryViews, hasFailed: () => boolean): boolean {
  const { words } = views;
  const at = index(cell.busy);
  for (let spins = 0; spins < SPINS; spins++) if (Atomics.load(words, at) === 0) return true;
  for (;;) {
    const working = Atomics.load(words, at);
    if (working === 0) return true;
    if (Atomics.wait(words, at, working, LIVENESS_CHECK) === "timed-out" && hasFailed()) return false;
  }
}

/**
 * Runs a phase on all workers.
 *
 * @param own does this worker's part
 * @param failed returns why a thread has ended, if one has
 * @throws RangeError if a worker failed with one; Error if a worker failed otherwise, or if its thread has ended
 */
export function runTogether(
  views: MemoryViews,
  phase: number,
  others: number,
  own: () => void,
  failed: () => string | undefined,
): void {
  startPhase(views, phase, others);
  try {
    own();
  } catch (error) {
    reportFailure(views, error);
  }
  if (!waitForOthers(views, () => failed() !== undefined)) throw new Error(`a worker is gone: ${failed()}`);
  const why = failureOf(views);
  if (why === undefined) return;
  const message = `a worker failed: ${why}`;
  throw why.startsWith("RangeError") ? new RangeError(message) : new Error(message);
}

/** A phase as the other threads see it. `phase` is undefined if the thread must end. */
export interface PhaseStart {
  readonly number: number;
  readonly phase: number | undefined;
  readonly workers: number;
}

/** Waits for the phase after the one with the number `last`. */
export function waitForPhase(views: MemoryViews, last: number): PhaseStart {
  const { words } = views;
  const at = index(cell.generation);
  for (let spins = 0; spins < SPINS && Atomics.load(words, at) === last; spins++);
  while (Atomics.load(words, at) === last) Atomics.wait(words, at, last);
  const phase = words[index(cell.phase)] ?? END;
  return {
    number: Atomics.load(words, at),
    phase: phase === END ? undefined : phase,
    workers: words[index(cell.workers)] ?? 0,
  };
}

export function finishPhase(views: MemoryViews): void {
  const { words } = views;
  if (Atomics.sub(words, index(cell.busy), 1) === 1) Atomics.notify(words, index(cell.busy));
}

/** Reports that this worker has failed, and stops the others. */
export function reportFailure(views: MemoryViews, error: unknown): void {
  const { words, bytes } = views;
  const text = new TextEncoder().encode(String(error)).subarray(0, ERROR_BYTES);
  bytes.set(text, cell.errorText);
  words[index(cell.errorLength)] = text.length;
  Atomics.store(words, index(cell.stop), 1);
  Atomics.store(words, index(cell.failed), 1);
}

export function failureOf(views: MemoryViews): string | undefined {
  if (Atomics.load(views.words, index(cell.failed)) === 0) return undefined;
  return new TextDecoder().decode(views.bytes.slice(cell.errorText, cell.errorText + views.get(cell.errorLength)));
}
