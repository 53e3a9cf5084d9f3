import { type EvaluatorFactory, provideEvaluator } from "../abi/hosted.js";
import { type GraphWorkerSetup, graphThread } from "./graph/worker.js";
import { type InductionThreadSetup, inductionThread } from "./induction/worker.js";
import { type SearchThreadSetup, searchThread } from "./packed/worker/worker.js";
import { joinTeam, type Mail, type RunPhase } from "./runtime/team.js";
import { type WalkThreadSetup, walkThread } from "./walk/walks-ahead.js";

/** The data with which a thread starts. It can be cloned. */
export type ThreadSetup = SearchThreadSetup | GraphWorkerSetup | InductionThreadSetup | WalkThreadSetup;

/** Returns the language whose evaluator a worker needs. Undefined if its code is compiled. */
export function hostedLanguageOf(setup: ThreadSetup): string | undefined {
  if (setup.kind === "induction") return undefined;
  return (setup.kind === "graph" ? setup.block : setup).code.hosted?.language;
}

/**
 * Runs a worker until its work ends. Blocks the thread.
 *
 * @param setup a clone of the argument of `Threads.start`
 * @param evaluator the result of `loadEvaluator(setup)`, which only a TLA+ module needs
 * @param mail is needed if the threads have `post`
 */
export function serve(setup: ThreadSetup, evaluator?: EvaluatorFactory, mail?: Mail): void {
  const language = hostedLanguageOf(setup);
  if (language !== undefined && evaluator !== undefined) provideEvaluator(language, evaluator);
  joinTeam(setup, createWorker(setup, mail));
}

function createWorker(setup: ThreadSetup, mail: Mail | undefined): RunPhase {
  switch (setup.kind) {
    case "search":
      return searchThread(setup, mail);
    case "graph":
      return graphThread(setup);
    case "induction":
      return inductionThread(setup);
    case "walk":
      return walkThread(setup);
  }
}
