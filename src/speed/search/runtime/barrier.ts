import type { MemoryViews } from "../../wasm/memory.js";

/*
 * The barrier between the phases of the workers. The first worker starts a phase, and the phase ends when no worker is
 * busy. A waiting worker spins for a while, since most phases are short. Then it sleeps until it is notified.
 *
 * Threads may start at any time. They report in the order of their indices, so those that take part are the first ones.
 * A new thread ignores all phases until one admits it.
 */

/** Addresses of the barrier's 32-bit numbers in the memory that the workers share. */
export const barrierCell = {
  /** Not zero if the workers may leave the rest of the phase undone. */
  stop: 532,
  /** The number of phases that have started. */
  generation: 536,
  phase: 540,
  workers: 544,
  busy: 548,
  /** The number of threads that have started. */
  ready: 552,
  failed: 556,
  /** Bytes of the text at `errorText`. */
  errorLength: 560,
  /** The number of threads that take part. It is set after a phase has started. */
  admitted: 576,
  errorText: 580,
} as const;

/** The first address after the cells of the heap and of the barrier. */
export const CELLS_END = 1024;

/** How often a waiting worker checks before it sleeps. */
const SPINS = 2000;

/** Milliseconds after which a waiting worker checks that all threads still run. A phase takes a fraction of that. */
const LIVENESS_CHECK = 1000;

const index = (address: number): number => address >>> 2;

/** The phase that ends a thread. */
const END = -1;
const ALL_THREADS = 2 ** 31 - 1;

export function countReady({ words }: MemoryViews): number {
  return Atomics.load(words, index(barrierCell.ready));
}

/** Reports that the thread with this index is ready, and waits until its first phase has started. */
export function waitForAdmission({ words }: MemoryViews, thread: number): void {
  waitForCount(words, barrierCell.ready, thread - 1);
  raiseCount(words, barrierCell.ready, thread);
  waitForCount(words, barrierCell.admitted, thread);
}

function waitForCount(words: Int32Array, address: number, least: number): void {
  const at = index(address);
  for (let count = Atomics.load(words, at); count < least; count = Atomics.load(words, at))
    Atomics.wait(words, at, count);
}

function raiseCount(words: Int32Array, address: number, count: number): void {
  if (Atomics.exchange(words, index(address), count) < count) Atomics.notify(words, index(address));
}

/**
 * Starts a phase, numbered from 0, for this worker and `others` more, at least as many as in the last one. If `phase`
 * is undefined, the threads end.
 */
export function startPhase(views: MemoryViews, phase: number | undefined, others: number): void {
  const { words } = views;
  words[index(barrierCell.phase)] = phase ?? END;
  words[index(barrierCell.workers)] = others + 1;
  words[index(barrierCell.failed)] = 0;
  Atomics.store(words, index(barrierCell.busy), others);
  Atomics.add(words, index(barrierCell.generation), 1);
  Atomics.notify(words, index(barrierCell.generation));
  raiseCount(words, barrierCell.admitted, phase === undefined ? ALL_THREADS : others);
}

/** Waits until the other workers have finished. Returns false if one never will: `hasFailed` returns true. */
export function waitForOthers(views: MemoryViews, hasFailed: () => boolean): boolean {
  const { words } = views;
  const at = index(barrierCell.busy);
  for (let spins = 0; spins < SPINS; spins++) if (Atomics.load(words, at) === 0) return true;
  for (;;) {
    const working = Atomics.load(words, at);
    if (working === 0) return true;
    if (Atomics.wait(words, at, working, LIVENESS_CHECK) === "timed-out" && hasFailed()) return false;
  }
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
  const at = index(barrierCell.generation);
  for (let spins = 0; spins < SPINS && Atomics.load(words, at) === last; spins++);
  while (Atomics.load(words, at) === last) Atomics.wait(words, at, last);
  const phase = words[index(barrierCell.phase)] ?? END;
  return {
    number: Atomics.load(words, at),
    phase: phase === END ? undefined : phase,
    workers: words[index(barrierCell.workers)] ?? 0,
  };
}

export function finishPhase(views: MemoryViews): void {
  const { words } = views;
  if (Atomics.sub(words, index(barrierCell.busy), 1) === 1) Atomics.notify(words, index(barrierCell.busy));
}

/** The errors that the first worker tells apart. The cell `failed` holds the index plus one. */
const FAILURES = ["other", "unsupported", "disk", "range"] as const;

export interface Failure {
  readonly kind: (typeof FAILURES)[number];
  readonly text: string;
}

/** Reports that this worker has failed, and stops the others. Only the first failure is kept. */
export function reportFailure(views: MemoryViews, failure: Failure): void {
  const { words, bytes } = views;
  if (Atomics.compareExchange(words, index(barrierCell.failed), 0, FAILURES.indexOf(failure.kind) + 1) !== 0) return;
  const text = new TextEncoder().encode(failure.text).subarray(0, CELLS_END - barrierCell.errorText);
  bytes.set(text, barrierCell.errorText);
  words[index(barrierCell.errorLength)] = text.length;
  Atomics.store(words, index(barrierCell.stop), 1);
}

export function failureOf(views: MemoryViews): Failure | undefined {
  const kind = FAILURES[Atomics.load(views.words, index(barrierCell.failed)) - 1];
  if (kind === undefined) return undefined;
  const text = views.bytes.slice(barrierCell.errorText, barrierCell.errorText + views.get(barrierCell.errorLength));
  return { kind, text: new TextDecoder().decode(text) };
}
