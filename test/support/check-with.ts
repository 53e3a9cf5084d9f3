import { startReference } from "../../src/check/choose-engine.js";
import { conclude, decide } from "../../src/check/conclude.js";
import { type InternalOptions, splitOptions } from "../../src/check/options.js";
import { prepare } from "../../src/check/prepare.js";
import { reducedCheck } from "../../src/check/reduce/reduce.js";
import { explore } from "../../src/check/restarts.js";
import { runToEnd } from "../../src/check/running/pauses.js";
import type { StartSearch } from "../../src/check/search.js";
import type { EngineFactory } from "../../src/core/contracts/engine.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import type { CheckResult } from "../../src/core/contracts/result.js";

/** The stages of `checkOnce` for one search, with an engine and a search of the test's choice. */
export async function checkWith<S>(
  make: EngineFactory<S>,
  model: Outline,
  given: InternalOptions,
  begin: StartSearch<S> = (engine, limits) => startReference(engine, limits),
): Promise<CheckResult> {
  const options = splitOptions(given);
  const reduced = reducedCheck(make, model, options);
  const explored = await runToEnd(explore({ ...prepare(reduced.make, reduced.model, options), startElsewhere: begin }));
  return conclude(await decide(explored));
}
