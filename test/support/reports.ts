import type { Decided } from "../../src/check/decide/decision.js";
import { recall } from "../../src/check/decide/recall.js";
import * as results from "../../src/check/report/formats/format-result.js";
import * as simulation from "../../src/check/report/simulation.js";
import * as text from "../../src/check/report/text.js";
import * as headline from "../../src/check/report/verdict/headline.js";
import * as lines from "../../src/check/report/verdict/lines.js";

/* The formatters of verdicts, for results that a test has made without `decide`. */

export function forAnyResult<R, Rest extends unknown[], T>(format: (result: Decided<R>, ...rest: Rest) => T) {
  return (result: R, ...rest: Rest): T => format(recall(result), ...rest);
}

export const formatCheck = forAnyResult(text.formatCheck);
export const formatHeadline = forAnyResult(headline.formatHeadline);
export const formatResult = forAnyResult(results.formatResult);
export const formatSimulation = forAnyResult(simulation.formatSimulation);
export const formatVerdict = forAnyResult(simulation.formatVerdict);
export const formatVerdictLines = forAnyResult(lines.formatVerdictLines);
