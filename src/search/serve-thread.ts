import { GraphWorker, type GraphWorkerSetup } from "./graph/worker.js";
import { type InductionThreadSetup, inductionThread } from "./induction/worker.js";
import { type SearchThreadSetup, searchThread } from "./packed/worker/worker.js";
import { joinTeam, type RunPhase } from "./runtime/team.js";
import { type WalkThreadSetup, walkThread } from "./walk/walks-ahead.js";

/** The data with which a thread starts. It can be cloned. */
export type ThreadSetup = SearchThreadSetup | GraphWorkerSetup | InductionThreadSetup | WalkThreadSetup;

/** Runs a worker until its work ends. Blocks the thread. `setup` is a clone of the argument of `Threads.start`. */
export function serve(setup: ThreadSetup): void {
  joinTeam(setup, createWorker(setup));
}

function createWorker(setup: ThreadSetup): RunPhase {
  switch (setup.kind) {
    case "search":
      return searchThread(setup);
    case "graph": {
      const worker = new GraphWorker(setup);
      return (phase, index, workers) => worker.run(phase, index, workers);
    }
    case "induction":
      return inductionThread(setup);
    case "walk":
      return walkThread(setup);
  }
}
