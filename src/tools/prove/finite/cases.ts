import type { Outline } from "../../../core/contracts/outline.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import type { Fault } from "../../../core/contracts/transition-system.js";
import type { Deadline } from "../deadline.js";
import { PRICES, SECOND } from "../work.js";

/** The forecast counts only beyond this many cases, because it is too high if few of them split again. */
const FEW_CASES = 32;

/** A model in which some choices are fixed. It has an error wherever the language still allows several values. */
export interface Case {
  model(): Outline;
  /** Returns a case for each candidate, if the error is at such a choice. */
  split(fault: Fault): readonly Case[];
}

export interface SearchedCases {
  /** Those of cases that together cover all choices, or only that of one that does not hold. */
  readonly results: readonly CheckResult[];
  readonly areTooMany: boolean;
}

/** Gives up at the deadline, or as soon as it forecasts that compiling the cases would take more than `seconds`. */
export async function searchCases(
  root: Case,
  search: (model: Outline) => Promise<CheckResult>,
  seconds: number,
  deadline: Deadline,
): Promise<SearchedCases> {
  // The forecast is the number of cases if all others split like this one.
  const pending = [{ part: root, forecast: 1 }];
  const results: CheckResult[] = [];
  let atChoice: CheckResult | undefined;
  for (let count = 1, next = pending.pop(); next !== undefined; next = pending.pop()) {
    const isHopeless = count > FEW_CASES && next.forecast * PRICES.compilation > seconds * SECOND;
    if (atChoice && (isHopeless || deadline.isOver)) return { results: [atChoice], areTooMany: true };
    const result = await search(next.part.model());
    if (result.status === "holds") {
      results.push(result);
      continue;
    }
    const cases = result.faults[0] ? next.part.split(result.faults[0].fault) : [];
    if (cases.length === 0) return { results: [result], areTooMany: false };
    atChoice = result;
    count += cases.length;
    for (const part of cases) pending.push({ part, forecast: next.forecast * cases.length });
  }
  return { results, areTooMany: false };
}
