import { fstatSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { MAX_STACK_ROOM } from "../core/base/limits.js";
import { switchVariables } from "../core/base/shortcuts.js";
import type { Threads } from "../index.js";
import type { ThreadSetup } from "../threads.js";
import { attempt } from "./attempt.js";

/*
 * A thread receives the exit event of a worker only while it is idle. While it waits for its workers, it must poll.
 * Node closes the files of a thread however it ends. Each worker therefore opens a file, and is alive as long as that
 * is open.
 */

export interface ThreadData {
  readonly setup: ThreadSetup;
  /** One word: the descriptor of the worker's file plus one. */
  readonly opened: Int32Array;
}

/** Milliseconds between two polls for the end of a worker, and their number. */
const END_POLLS = { interval: 10, count: 500 };

export class NodeThreads implements Threads {
  readonly #script: URL;
  protected readonly workers: Worker[] = [];
  readonly #opened: Int32Array[] = [];
  /** Tests whether each worker that was ended last still runs. */
  #ending: readonly (() => boolean)[] = [];
  readonly #forks: Threads[] = [];
  #failure: string | undefined;

  constructor(script = new URL("./search-thread.js", import.meta.url)) {
    this.#script = script;
  }

  get failure(): string | undefined {
    if (this.#opened.some((word) => isClosed(Atomics.load(word, 0)))) {
      this.#failure ??= "its thread has ended";
    }
    return this.#failure;
  }

  start(setup: ThreadSetup): void {
    const opened = new Int32Array(new SharedArrayBuffer(4));
    const workerData: ThreadData = { setup, opened };
    const resourceLimits = { stackSizeMb: (2 * MAX_STACK_ROOM) / 2 ** 20 };
    // Some options of the program, such as `--input-type`, are errors in a thread.
    const worker = new Worker(this.#script, { workerData, env: switchVariables(), execArgv: [], resourceLimits });
    worker.unref();
    worker.on("error", (error) => {
      if (this.workers.includes(worker)) this.#failure ??= String(error);
    });
    worker.on("exit", (status) => {
      if (this.workers.includes(worker)) this.#failure ??= `it ended with status ${status}`;
    });
    this.workers.push(worker);
    this.#opened.push(opened);
  }

  post(index: number, message: object): void {
    this.workers[index - 1]?.postMessage(message);
  }

  fork(): Threads {
    const fork = new NodeThreads(this.#script);
    this.#forks.push(fork);
    return fork;
  }

  end(): void {
    for (const fork of this.#forks) fork.end();
    if (this.#opened.length > 0) this.#ending = this.#opened.splice(0).map(watchFile);
    for (const worker of this.workers.splice(0)) void worker.terminate();
  }

  [Symbol.dispose](): void {
    this.end();
  }

  awaitEnd(): void {
    for (const fork of this.#forks) fork.awaitEnd?.();
    const unchanging = new Int32Array(new SharedArrayBuffer(4));
    for (let left = END_POLLS.count; left > 0 && this.#ending.some((isRunning) => isRunning()); left--)
      Atomics.wait(unchanging, 0, 0, END_POLLS.interval);
  }
}

/** Returns a test of whether a worker's file is still open. Another file may get its descriptor meanwhile. */
function watchFile(opened: Int32Array): () => boolean {
  const readInode = () => attempt(() => fstatSync(Atomics.load(opened, 0) - 1))?.ino;
  const inode = readInode();
  return () => inode !== undefined && readInode() === inode;
}

/** True if a file is closed. `opened`: its descriptor plus one, or 0 if there is none yet. */
function isClosed(opened: number): boolean {
  return opened !== 0 && attempt(() => fstatSync(opened - 1)) === undefined;
}
