import { asUnsupported } from "../core/contracts/language/unsupported.js";
import type { Outline } from "../core/contracts/outline.js";
import type { CheckResult } from "../core/contracts/result.js";
import { engineFactoryOf, languageOf } from "../speed/language.js";
import { withSwitches } from "./choose-engine.js";
import { conclude, decide } from "./conclude.js";
import { type Options, withChanges } from "./options.js";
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

export async function* checkOnce(given: Outline, wanted: Options): Searching {
  const { request, role } = wanted;
  const { log } = wanted.session;
  // A resumed check may know the result.
  const known = log?.lookUp(request, role);
  if (known !== undefined) return known;

  const saving = log?.savingOf(role) ?? {};
  let result: CheckResult;
  try {
    const { model, options } = settle(given, withChanges(wanted, { session: saving }));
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
    if (!role.searchName || saving.keeper === undefined || asUnsupported(error) === undefined) throw error;
    result = yield* checkOnce(given, withChanges(wanted, { session: { log: undefined } }));
  }
  return log?.record(request, role, result) ?? result;
}

/** Applies the switches of shortcuts, and makes a bound of a constraint on the time. A cluster has neither. */
function settle(model: Outline, wanted: Options): { model: Outline; options: Options } {
  if (wanted.session.remote) return { model, options: withChanges(wanted, { request: { engine: "generated" } }) };
  const request = withSwitches(wanted.request, wanted.session);
  const bounded = request.engine === "reference" ? undefined : languageOf(model).evaluating?.withTimeBound(model);
  return { model: bounded ?? model, options: { ...wanted, request } };
}

function prepareReduced(model: Outline, options: Options): PreparedCheck<unknown> {
  const reduced = reducedCheck(engineFactoryOf(model, options.request.engine), model, options);
  return prepare(reduced.make, reduced.model, options);
}
