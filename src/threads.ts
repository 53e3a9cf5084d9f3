import { loadTla } from "./features/assembly/languages.js";
import type { EvaluatorFactory } from "./speed/abi/hosted.js";
import { hostedLanguageOf, type ThreadSetup } from "./speed/search/serve-thread.js";

/** Runs a worker thread of a search: see `Threads`. */
export { serve, type ThreadSetup } from "./speed/search/serve-thread.js";

/** Loads the second argument of `serve`. It loads nothing for a `.steps` spec. */
export async function loadEvaluator(setup: ThreadSetup): Promise<EvaluatorFactory | undefined> {
  return hostedLanguageOf(setup) === undefined ? undefined : (await loadTla()).createTlaEvaluator;
}
