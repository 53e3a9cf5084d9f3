import type { Outline } from "../core/contracts/outline.js";
import { needsAllStates, type Remark, withRemarks } from "../core/contracts/remark.js";
import type { Searched } from "../core/contracts/remarks/doubt.js";
import type { CheckResult } from "../core/contracts/result.js";
import { languageOf } from "../speed/language.js";
import { listStanding } from "./outcome/assumed.js";

/* Asks the doubts of a language for the remarks that need no further search. caveats.ts asks for the others. */

export function withDoubtsOnSearch(first: CheckResult, search: Searched): CheckResult {
  const { model } = search;
  const { doubts } = languageOf(model);
  const found = doubts
    .flatMap((doubt) => doubt.find?.(first, search) ?? [])
    .filter((remark) => first.exact || !needsAllStates(remark));
  const standing = listStanding(first, model);
  let result: CheckResult = { ...first, remarks: [...found, ...first.remarks] };
  for (const doubt of doubts) {
    result = withRemarks(result, doubt.assumptions?.(model, standing) ?? []);
    result = doubt.review?.(result, search) ?? result;
  }
  return result;
}

export function listAssumptions(model: Outline, claims: readonly string[]): Remark[] {
  return languageOf(model).doubts.flatMap((doubt) => doubt.assumptions?.(model, claims) ?? []);
}

export function listOmissions(model: Outline): Remark[] {
  return languageOf(model).doubts.flatMap((doubt) => doubt.omissions?.(model) ?? []);
}
