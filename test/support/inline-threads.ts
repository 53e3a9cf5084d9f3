import { heap } from "../../src/engine/abi/heap-layout.js";
import { GraphWorker } from "../../src/search/graph/worker.js";
import { inductionThread } from "../../src/search/induction/worker.js";
import { searchThread } from "../../src/search/packed/worker/worker.js";
import { barrierCell, finishPhase, waitForPhase } from "../../src/search/runtime/barrier.js";
import { books, Ledger } from "../../src/search/runtime/ledger.js";
import type { Mail, RunPhase, Threads } from "../../src/search/runtime/team.js";
import type { ThreadSetup } from "../../src/search/serve-thread.js";
import { openOwnFile } from "../../src/search/storage/disk.js";
import { walkThread } from "../../src/search/walk/walks-ahead.js";
import { MemoryViews } from "../../src/wasm/memory.js";

function workerOf(setup: ThreadSetup, mail: Mail): RunPhase {
  if (setup.kind === "search") return searchThread(setup, mail);
  if (setup.kind === "induction") return inductionThread(setup);
  if (setup.kind === "walk") return walkThread(setup);
  const worker = new GraphWorker(setup);
  return worker.run.bind(worker);
}

/**
 * Workers that take turns in this thread, the last one first. They start at no cost, and each gets its share of every
 * phase, because a search with a ledger deals the parts in turn. They cannot show a race.
 */
export class InlineThreads extends Ledger implements Threads {
  readonly failure = undefined;
  /** The names of the phases that several workers have shared. */
  readonly shared = new Set<string>();
  readonly #workers: { readonly run: RunPhase; readonly views: MemoryViews; readonly inbox: object[] }[] = [];
  #heap: MemoryViews | undefined;

  constructor() {
    super(() => 0);
  }

  start(setup: ThreadSetup): void {
    const inbox: object[] = [];
    const views = new MemoryViews(setup.memory, { isPrefix: true });
    this.#workers.push({ run: workerOf(setup, { receive: () => inbox.shift(), open: openOwnFile }), views, inbox });
    views.put(barrierCell.ready, setup.index);
    this.#heap = setup.kind === "graph" ? new MemoryViews(setup.block.memory, { isPrefix: true }) : views;
    books.ledger = this;
  }

  post(index: number, message: object): void {
    this.#workers[index - 1]?.inbox.push(message);
  }

  end(): void {
    this.#workers.length = 0;
    delete books.ledger;
  }

  override timePhase(name: string, _workers: number, run: () => void): void {
    this.shared.add(name);
    run();
  }

  override timeWorker(_worker: number, runOwnPart: () => void): void {
    // Otherwise the first worker would wait forever after an error.
    for (const { views } of this.#workers) finishPhase(views);
    for (const [at, { run, views }] of [...this.#workers.entries()].reverse()) {
      const { phase, workers } = waitForPhase(views, 0);
      if (phase !== undefined) this.#runAlone(() => run(phase, at + 1, workers));
    }
    this.#runAlone(runOwnPart);
  }

  /** Code that frees values waits until no other worker runs. */
  #runAlone(runPart: () => void): void {
    this.#heap?.put(heap.running, 1);
    runPart();
  }
}
