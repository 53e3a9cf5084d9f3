import type { EngineFactory } from "../engine/engine.js";
import type { Outline } from "../engine/outline.js";
import type { CheckResult } from "../engine/result.js";
import { engineFactoryOf, languageOf } from "../languages.js";
import { chooseEngine, startReference, withSwitches } from "./choose-engine.js";
import { conclude, decide } from "./conclude.js";
import { isReplacement } from "./further/pauses.js";
import type { CheckOptions, InternalOptions } from "./options.js";
import { prepare } from "./prepare.js";
import { checkPartialOrders, partialOrdersOf } from "./reduce/partial-order.js";
import { reducedCheck } from "./reduce/reduce.js";
import { explore } from "./restarts.js";
import type { StartSearch } from "./search.js";

/** Checks a model that has the monitors of its selected claims. With partial orders, that takes several searches. */
export async function checkAsItIs(given: Outline, wanted: CheckOptions): Promise<CheckResult> {
  const options = withSwitches(wanted);
  const model = options.engine === "reference" ? given : (languageOf(given).withTimeBound?.(given) ?? given);
  const make = engineFactoryOf(model, options.engine);
  const reduced = partialOrdersOf(model, options);
  if (reduced.length === 0) return checkWith(make, model, options, chooseEngine(options));
  return checkPartialOrders(reduced, options, (each) => checkWith(make, model, each, chooseEngine(each)));
}

/** One search, with its restarts, its temporal claims and its traces. */
export async function checkWith<S>(
  make: EngineFactory<S>,
  model: Outline,
  options: InternalOptions,
  begin: StartSearch<S> = startReference,
): Promise<CheckResult> {
  const reduced = reducedCheck(make, model, options);
  const prepared = prepare(reduced.make, reduced.model, options);
  const explored = await explore(prepared, begin);
  if (isReplacement(explored)) return explored;
  const decided = await decide(explored);
  return conclude(decided);
}
