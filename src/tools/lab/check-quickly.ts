import type { Decided } from "../../check/decide/decision.js";
import { checkPlainly } from "../../check/decide/plain-check.js";
import type { CheckOptions } from "../../check/options.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { Model } from "../../core/language/model.js";
import type { Lab } from "./lab.js";

/** Up to this size, the reference interpreter finishes a model of a lab in the 30 to 60 ms that compiling it takes. */
const SMALL = { maxStates: 300, seconds: 0.25 };

/** For each lab, the models that were not small with the last answer. */
const largeModels = new WeakMap<Lab, Set<string | undefined>>();

/** Checks a model of a lab with the engine that is likely to be faster. Both engines give the same result. */
export async function checkQuickly(lab: Lab, model: Model, options: () => CheckOptions): Promise<Decided<CheckResult>> {
  const large = largeModels.getOrInsertComputed(lab, () => new Set());
  const name = model.chosen?.name;
  const { engine, seconds = SMALL.seconds } = options();
  // The limits of a small search would also end its search with half ticks.
  if (engine === undefined && !large.has(name) && model.time === undefined) {
    const limits = { maxStates: SMALL.maxStates, seconds: Math.min(seconds, SMALL.seconds) };
    const result = await checkPlainly({ model }, { ...options(), ...limits, engine: "reference" });
    if (result.cut === undefined) return result;
  }
  const result = await checkPlainly({ model }, options());
  if (result.counts.states > SMALL.maxStates) large.add(name);
  // A search that stopped at a violation says nothing about the size.
  else if (result.claims.every(({ status }) => status !== "fails")) large.delete(name);
  return result;
}
