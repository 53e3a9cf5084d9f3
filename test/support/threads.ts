import { pathToFileURL } from "node:url";
import { MessageChannel, type MessagePort, Worker } from "node:worker_threads";
import { NodeThreads, type ThreadData } from "../../src/node/search-threads.js";
import { barrierCell, startPhase } from "../../src/speed/search/runtime/barrier.js";
import type { Threads } from "../../src/speed/search/runtime/team.js";
import { threadPrices } from "../../src/speed/search/runtime/team-growth.js";
import type { ThreadSetup } from "../../src/speed/search/serve-thread.js";
import { MemoryViews } from "../../src/speed/wasm/memory.js";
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

/** Serves one team after another. */
const REUSED_SCRIPT = `const { parentPort, receiveMessageOnPort } = require("node:worker_threads");
  import("${pathToFileURL(`${root}.modules/threads.js`)}").then(({ serve }) =>
    parentPort.on("message", ({ setup, port }) =>
      serve(setup, undefined, { receive: () => receiveMessageOnPort(port)?.message })));`;

const idleWorkers: Worker[] = [];

/** Like `ReadyThreads`, for many small checks of `.steps` specs without a disk. A start takes longer than a check. */
export class ReusedThreads implements Threads {
  readonly failure = undefined;
  started = 0;
  readonly #busy: { readonly worker: Worker; readonly port: MessagePort; readonly setup: ThreadSetup }[] = [];

  start(setup: ThreadSetup): void {
    const worker = idleWorkers.pop() ?? new Worker(REUSED_SCRIPT, { eval: true });
    const { port1, port2 } = new MessageChannel();
    worker.unref();
    worker.postMessage({ setup, port: port2 }, [port2]);
    this.#busy.push({ worker, port: port1, setup });
    this.started += 1;
    waitFor(setup);
  }

  post(index: number, message: object): void {
    this.#busy[index - 1]?.port.postMessage(message);
  }

  end(): void {
    for (const { worker, port, setup } of this.#busy.splice(0)) {
      startPhase(new MemoryViews(setup.memory, { isPrefix: true }), undefined, 0);
      port.close();
      idleWorkers.push(worker);
    }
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
