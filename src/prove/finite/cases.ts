import type { Outline } from "../../engine/outline.js";
import type { CheckResult } from "../../engine/result.js";
import type { Fault } from "../../engine/transition-system.js";
import type { Deadline } from "../deadline.js";

const MAX_CASES = 32;

/** A model in which some choices are fixed. It has an error wherever the language still allows several values. */
export interface Case {
  model(): Outline;
  /** Returns a case for each candidate, if the error is at such a choice. */
  split(fault: Fault): readonly Case[];
}

/** Returns the results of cases that together cover all choices, or only that of the first one that does not hold. */
export async function searchCases(
  root: Case,
  search: (model: Outline) => Promise<CheckResult>,
  deadline: Deadline,
): Promise<readonly CheckResult[]> {
  const [pending, results]: [Case[], CheckResult[]] = [[root], []];
  for (let count = 1, next = pending.pop(); next !== undefined; next = pending.pop()) {
    const result = await search(next.model());
    if (result.status === "holds") {
      results.push(result);
      continue;
    }
    const cases = result.faults[0] ? next.split(result.faults[0].fault) : [];
    count += cases.length;
    if (cases.length === 0 || count > MAX_CASES || deadline.isOver) return [result];
    pending.push(...cases);
  }
  return results;
}
