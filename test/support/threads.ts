import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import { NodeThreads, type ThreadData } from "../../src/node/search-threads.js";
import { barrierCell } from "../../src/search/runtime/barrier.js";
import type { Threads } from "../../src/search/runtime/team.js";
import { threadPrices } from "../../src/search/runtime/team-growth.js";
import type { ThreadSetup } from "../../src/search/serve-thread.js";
import { needs, root } from "./command.js";

// The specs of tests are too small to earn their threads.
threadPrices.free = Number.POSITIVE_INFINITY;

/** Threads that run the built code; each is ready before the next step is taken. */
export class ReadyThreads implements Threads {
  failure: string | undefined;
  started = 0;
  readonly #workers: Worker[] = [];

  start(setup: ThreadSetup): void {
    const workerData: ThreadData = {
      setup: this.changed(setup),
      opened: new Int32Array(new SharedArrayBuffer(4)),
    };
    const worker = new Worker(threadScript(), { workerData });
    worker.on("error", (error) => {
      this.failure ??= String(error);
    });
    this.#workers.push(worker);
    this.started += 1;
    waitFor(setup);
  }

  post(index: number, message: object): void {
    this.#workers[index - 1]?.postMessage(message);
  }

  end(): void {
    for (const worker of this.#workers.splice(0)) void worker.terminate();
  }

  /** The setup of a thread; overridden where it is to fail. */
  protected changed(setup: ThreadSetup): ThreadSetup {
    return setup;
  }
}

/** The command's own threads; each that is to die ends, without a word, as soon as it is ready. */
export class DyingThreads extends NodeThreads {
  constructor() {
    super(threadScript());
  }

  override start(setup: ThreadSetup): void {
    super.start(setup);
    waitFor(setup);
    if (this.dies(setup)) void this.workers.at(-1)?.terminate();
  }

  protected dies(_: ThreadSetup): boolean {
    return true;
  }
}

function threadScript(): URL {
  needs("command");
  return pathToFileURL(`${root}dist/cli/search-thread.js`);
}

function waitFor({ memory, index }: ThreadSetup): void {
  Atomics.wait(new Int32Array(memory.buffer), barrierCell.ready / 4, index - 1, 360_000);
}
