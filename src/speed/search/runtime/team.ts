import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { type Memory, MemoryViews } from "../../wasm/memory.js";
import { DiskError, type OpenFile } from "../storage/disk.js";
import {
  countReady,
  type Failure,
  failureOf,
  finishPhase,
  reportFailure,
  startPhase,
  waitForAdmission,
  waitForOthers,
  waitForPhase,
} from "./barrier.js";

/** Starts workers in threads of their own. The caller provides it, since each platform has its own threads. */
export interface Threads {
  /** Starts a thread that calls `serve` with this `ThreadSetup`. */
  start(setup: { readonly index: number }): void;
  /**
   * Why a thread could not start, or ended by itself. Must be up to date even if this thread's event loop has not run
   * since.
   */
  readonly failure: string | undefined;
  /** Ends all threads that still run. */
  end(): void;
  /** Blocks until the threads that were ended, and those of their forks, have stopped. */
  awaitEnd?(): void;
  /**
   * Returns threads for a second search, whose end and failure do not affect these. They end when these do. Without
   * this, a TLA+ search with several workers is not lowered.
   */
  fork?(): Threads;
  /** Sends a clone of a message to the thread of this `index`. Without this, one worker does all work on the disk. */
  post?(index: number, message: object): void;
}

/** A thread's end of `Threads.post`. */
export interface Mail {
  /** Returns the next message, if there is one, without waiting for the event loop. */
  receive(): unknown;
  /** Returns the file of a `DiskFile.handle`. */
  readonly open: OpenFile;
}

/** Threads that can start, `count` at most. */
export interface MoreThreads {
  readonly threads: Threads;
  readonly count: number;
}

/** The members that all setups of threads have. `kind` selects the worker (serve-thread.ts). */
export interface TaggedSetup<Kind extends string = string> {
  readonly kind: Kind;
  /** 1 for the first worker that has a thread of its own. */
  readonly index: number;
  /** The shared memory with the cells of the barrier. */
  readonly memory: Memory;
}

/** Does one worker's part of a phase. `index` is its number among `workers`. */
export type RunPhase = (phase: number, index: number, workers: number) => void;

function toFailure(error: unknown): Failure {
  if (error instanceof DiskError) return { kind: "disk", text: error.reason };
  if (error instanceof Unsupported) return { kind: "unsupported", text: "" };
  return { kind: error instanceof RangeError ? "range" : "other", text: String(error) };
}

/** The threads of the other workers, as the first worker controls them. */
export class Team {
  readonly #threads: Threads;
  readonly #views: MemoryViews;
  #started = 0;
  /** The number of threads that take part in a phase. */
  #others = 0;
  /** For each kind, the last message, and how many threads have it. */
  readonly #posted = new Map<string, { readonly message: object; readonly threads: number }>();
  #hasEnded = false;

  /** Starts a thread for each setup. `memory` is that of all setups, and no other team has used it. */
  constructor(threads: Threads, memory: Memory, setups: readonly TaggedSetup[]) {
    this.#threads = threads;
    this.#views = new MemoryViews(memory, { isPrefix: true });
    for (const setup of setups) this.start(setup);
  }

  /** Starts one more thread, whose setup has the next index. */
  start(setup: TaggedSetup): void {
    this.#threads.start(setup);
    this.#started += 1;
  }

  /**
   * Lets the threads that are ready take part from the next phase on. Returns the number of all that do.
   *
   * @throws Error if a thread has failed
   */
  admit(): number {
    const { failure } = this.#threads;
    this.#others = countReady(this.#views);
    if (failure === undefined) return this.#others;
    throw new Error(`a worker ${this.#others === this.#started ? "is gone" : "could not be started"}: ${failure}`);
  }

  /**
   * True if all threads are ready and admitted, and `end` was not called.
   *
   * @throws Error if a thread has failed
   */
  get isReady(): boolean {
    return !this.#hasEnded && this.admit() === this.#started;
  }

  /** Sends a message to the threads of the next phase, unless it is the last of its kind that they got. */
  post(message: { readonly kind: string }): void {
    const last = this.#posted.get(message.kind);
    const informed = last?.message === message ? last.threads : 0;
    for (let index = informed + 1; index <= this.#others; index++) this.#threads.post?.(index, message);
    this.#posted.set(message.kind, { message, threads: this.#others });
  }

  /**
   * Runs a phase on this worker and the admitted ones, and waits for them.
   *
   * @throws the error of `runOwnPart`; RangeError or DiskError if another worker failed with one; Error if it failed
   *   otherwise, or if its thread has ended
   */
  run(phase: number, runOwnPart: () => void): void {
    startPhase(this.#views, phase, this.#others);
    try {
      runOwnPart();
    } finally {
      this.#wait();
    }
    const why = failureOf(this.#views);
    if (why === undefined) return;
    if (why.kind === "unsupported") throw new Unsupported("an effect in a temporal formula", undefined);
    if (why.kind === "disk") throw new DiskError(why.text);
    const message = `a worker failed: ${why.text}`;
    throw why.kind === "range" ? new RangeError(message) : new Error(message);
  }

  end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    startPhase(this.#views, undefined, 0);
    this.#threads.end();
  }

  #wait(): void {
    if (waitForOthers(this.#views, () => this.#threads.failure !== undefined)) return;
    throw new Error(`a worker is gone: ${this.#threads.failure}`);
  }
}

/** Takes part in each phase from its admission until the team ends, which it may have already. Blocks the thread. */
export function joinTeam({ index, memory }: TaggedSetup, run: RunPhase): void {
  const views = new MemoryViews(memory, { isPrefix: true });
  waitForAdmission(views, index);
  for (let start = waitForPhase(views, 0); start.phase !== undefined; start = waitForPhase(views, start.number)) {
    const { phase, workers } = start;
    try {
      run(phase, index, workers);
    } catch (error) {
      reportFailure(views, toFailure(error));
    }
    finishPhase(views);
  }
}
