import type { EvaluatorFactory } from "./engine/abi/hosted.js";
import { loadTla } from "./languages.js";
import { hostedLanguageOf, type ThreadSetup } from "./search/serve-thread.js";

/** Runs a worker thread of a search: see `Threads`. */
export { serve, type ThreadSetup } from "./search/serve-thread.js";

/** Loads the second argument of `serve`. It loads nothing for a `.steps` spec. */
export async function loadEvaluator(setup: ThreadSetup): Promise<EvaluatorFactory | undefined> {
  return hostedLanguageOf(setup) === undefined ? undefined : (await loadTla()).createTlaEvaluator;
}
