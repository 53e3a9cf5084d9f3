import { engineFactoryOf, languageOf } from "../engine/abi/language.js";
import { asUnsupported } from "../engine/abi/unsupported.js";
import type { Outline } from "../engine/outline.js";
import type { CheckResult } from "../engine/result.js";
import { withSwitches } from "./choose-engine.js";
import { conclude, decide } from "./conclude.js";
import type { InternalOptions } from "./options.js";
import { type PreparedCheck, prepare } from "./prepare.js";
import { planSearches } from "./reduce/partial-order.js";
import { reducedCheck } from "./reduce/reduce.js";
import { explore } from "./restarts.js";
import type { Searching } from "./running/pauses.js";

/*
 * Checks a model as it is: it already has the monitors of its claims. That is one search, from the choice of its engine
 * to its traces. But a resumed check may know the result, and partial orders may need several searches. For example,
 * `--reduce` on a faulty protocol first searches few orders of steps, and then all of them for a shortest trace.
 */

export async function* checkOnce(given: Outline, wanted: InternalOptions): Searching {
  const { log, searchName } = wanted;
  // A resumed check may know the result.
  const known = log?.lookUp(wanted);
  if (known !== undefined) return known;

  const saving = log?.savingOf(wanted);
  let result: CheckResult;
  try {
    const { model, options } = settle(given, { ...wanted, ...saving });
    // The plan yields the options of each search, and gets its result. Without partial orders, there is one.
    const plan = planSearches(model, options);
    let next = plan.next();
    while (!next.done) {
      const exploring = explore(prepareReduced(model, next.value));
      // No variable holds the explored states, so that they are freed before the next search.
      const found = await conclude(await decide(yield* exploring));
      next = plan.next(found);
    }
    result = next.value;
  } catch (error) {
    // The reference interpreter has no checkpoints. Only the first search insists on them.
    if (!searchName || saving?.keeper === undefined || asUnsupported(error) === undefined) throw error;
    result = yield* checkOnce(given, { ...wanted, log: undefined });
  }
  return log?.record(wanted, result) ?? result;
}

/** Applies the switches of shortcuts, and makes a bound of a constraint on the time. A cluster has neither. */
function settle(model: Outline, wanted: InternalOptions): { model: Outline; options: InternalOptions } {
  const { remote } = wanted;
  if (remote !== undefined) {
    const options = { ...wanted, engine: "generated", representatives: remote.representatives } as const;
    return { model, options };
  }
  const options = withSwitches(wanted);
  const bounded = options.engine === "reference" ? undefined : languageOf(model).evaluating?.withTimeBound(model);
  return { model: bounded ?? model, options };
}

function prepareReduced(model: Outline, options: InternalOptions): PreparedCheck<unknown> {
  const reduced = reducedCheck(engineFactoryOf(model, options.engine), model, options);
  return prepare(reduced.make, reduced.model, options);
}
