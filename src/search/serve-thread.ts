import type { MemoryViews } from "../compiler/wasm/memory.js";
import { GraphWorker, type GraphWorkerSetup } from "./graph/worker.js";
import { type InductionThreadSetup, inductionThread } from "./induction/worker.js";
import { finishPhase, reportFailure, waitForPhase } from "./packed/worker/barrier.js";
import { cell, own } from "./packed/worker/memory-map.js";
import { phases, type SearchThreadSetup, SearchWorker, type WorkerSetup } from "./packed/worker/worker.js";

/** The data with which a thread starts. It can be cloned. */
export type ThreadSetup = SearchThreadSetup | GraphWorkerSetup | InductionThreadSetup;

interface PhaseWorker {
  readonly views: MemoryViews;
  run(phase: number, index: number, workers: number): void;
}

/** Runs a worker in its own thread until the search ends. Blocks the thread. */
export function serve(setup: ThreadSetup): void {
  const { index } = setup;
  const worker = createWorker(setup);
  const { views } = worker;
  let last = Atomics.load(views.words, cell.generation >>> 2);
  Atomics.add(views.words, cell.ready >>> 2, 1);
  Atomics.notify(views.words, cell.ready >>> 2);
  for (;;) {
    const { number, phase, workers } = waitForPhase(views, last);
    last = number;
    if (phase === undefined) return;
    if (index >= workers) continue;
    try {
      worker.run(phase, index, workers);
    } catch (error) {
      reportFailure(views, error);
    }
    finishPhase(views);
  }
}

function createWorker(setup: ThreadSetup): PhaseWorker {
  if ("induction" in setup) return inductionThread(setup);
  return "numbers" in setup ? new GraphWorker(setup) : searchWorker(setup);
}

function searchWorker(setup: WorkerSetup): PhaseWorker {
  const worker = new SearchWorker(setup, () => worker.views.put(setup.code.area.start + own.hasEvent, 1));
  const run = (phase: number, index: number, workers: number): void => {
    const name = phases[phase];
    if (name !== undefined) worker.run(name, index, workers);
  };
  return { views: worker.views, run };
}
