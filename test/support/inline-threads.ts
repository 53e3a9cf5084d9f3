import { heap } from "../../src/speed/abi/heap-layout.js";
import { graphThread } from "../../src/speed/search/graph/worker.js";
import { inductionThread } from "../../src/speed/search/induction/worker.js";
import { SearchWorker, searchThread } from "../../src/speed/search/packed/worker/worker.js";
import { barrierCell, finishPhase, waitForPhase } from "../../src/speed/search/runtime/barrier.js";
import { type Mail, type RunPhase, Team, type Threads } from "../../src/speed/search/runtime/team.js";
import type { ThreadSetup } from "../../src/speed/search/serve-thread.js";
import { openOwnFile } from "../../src/speed/search/storage/disk.js";
import { walkThread } from "../../src/speed/search/walk/walks-ahead.js";
import { MemoryViews } from "../../src/speed/wasm/memory.js";

function workerOf(setup: ThreadSetup, mail: Mail): RunPhase {
  if (setup.kind === "search") return searchThread(setup, mail);
  if (setup.kind === "induction") return inductionThread(setup);
  if (setup.kind === "walk") return walkThread(setup);
  return graphThread(setup);
}

const { run: runPhase } = Team.prototype;
const { takePart } = SearchWorker.prototype;

/**
 * Workers that take turns in this thread, the last one first. They start at no cost, and each gets its share of every
 * phase, because the parts are dealt in turn. They cannot show a race. Until `end`, they take part in each `Team.run`.
 */
export class InlineThreads implements Threads {
  readonly failure = undefined;
  /** The phases that several workers have shared. */
  readonly shared = new Set<number>();
  readonly #workers: { readonly run: RunPhase; readonly views: MemoryViews; readonly inbox: object[] }[] = [];
  #heap: MemoryViews | undefined;

  start(setup: ThreadSetup): void {
    const inbox: object[] = [];
    const views = new MemoryViews(setup.memory, { isPrefix: true });
    this.#workers.push({ run: workerOf(setup, { receive: () => inbox.shift(), open: openOwnFile }), views, inbox });
    views.put(barrierCell.ready, setup.index);
    this.#heap = setup.kind === "graph" ? new MemoryViews(setup.block.memory, { isPrefix: true }) : views;
    const takeTurns = this.#takeTurns.bind(this);
    Team.prototype.run = function (phase, runOwnPart) {
      runPhase.call(this, phase, () => takeTurns(phase, runOwnPart));
    };
  }

  post(index: number, message: object): void {
    this.#workers[index - 1]?.inbox.push(message);
  }

  end(): void {
    this.#workers.length = 0;
    Team.prototype.run = runPhase;
  }

  #takeTurns(sharedPhase: number, runOwnPart: () => void): void {
    this.shared.add(sharedPhase);
    // Otherwise the first worker would wait forever after an error.
    for (const { views } of this.#workers) finishPhase(views);
    let count = 1;
    for (const [at, { run, views }] of [...this.#workers.entries()].reverse()) {
      const { phase, workers } = waitForPhase(views, 0);
      count = workers;
      if (phase !== undefined) this.#runAlone(at + 1, workers, () => run(phase, at + 1, workers));
    }
    this.#runAlone(0, count, runOwnPart);
  }

  /** Runs the worker `index`, which would otherwise take all parts before the next one begins. */
  #runAlone(index: number, workers: number, runParts: () => void): void {
    // Code that frees values waits until no other worker runs.
    this.#heap?.put(heap.running, 1);
    let turn = 0;
    SearchWorker.prototype.takePart = () => index + workers * turn++;
    try {
      runParts();
    } finally {
      SearchWorker.prototype.takePart = takePart;
    }
  }
}
