import type { CheckResult } from "../engine/result.js";
import { listTraces } from "../report/titled-traces.js";
import type { FirstRun } from "./two-runs.js";

/** Returns the most important trace of a result, or that of a claim; undefined if there is none. */
export function firstRunOf(result: CheckResult, name?: string): FirstRun | undefined {
  const trace =
    name === undefined ? listTraces(result)[0]?.trace : result.claims.find((each) => each.name === name)?.trace;
  if (trace === undefined || trace.states.length === 0) return undefined;
  const claim = result.claims.find((each) => each.trace === trace && each.status === "fails")?.name;
  const fault = result.faults.find((each) => each.trace === trace);
  const errorIn = fault?.step === undefined ? fault?.during : undefined;
  return { trace, model: result.model, constants: result.constants, claim, failingStep: fault?.step, errorIn };
}
