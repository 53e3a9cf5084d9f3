import { isWalk } from "../../check/report/claims.js";
import { listTraces } from "../../check/report/titled-traces.js";
import type { CheckVerdicts } from "../../core/contracts/result.js";
import type { FirstRun } from "./two-runs.js";

/** Returns the most important trace of a result, or that of a claim; undefined if there is none. */
export function firstRunOf(result: CheckVerdicts, name?: string): FirstRun | undefined {
  const trace =
    name === undefined ? listTraces(result)[0]?.trace : result.claims.find((each) => each.name === name)?.trace;
  if (trace === undefined || trace.states.length === 0) return undefined;
  const failed = result.claims.filter(({ status }) => status === "fails");
  const ofWalk = result.claims.some((each) => each.trace === trace && isWalk(each)) ? failed : [];
  const length = trace.states.length;
  const own = failed.find((each) => each.trace === trace);
  const claim = (own ?? ofWalk.find((each) => each.isFalseAtEnd || each.trace?.states.length === length))?.name;
  const fault = result.faults.find((each) => each.trace === trace);
  const errorIn = fault?.step === undefined ? fault?.during : undefined;
  return { trace, model: result.model, constants: result.constants, claim, failingStep: fault?.step, errorIn };
}
