import { listRemarks, type Remark, subjectOf } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { SimulationResult } from "../../core/contracts/simulation-result.js";
import { abridgeList, joinWords } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";

const MAX_NAMES = 8;

function checksClaim(result: CheckResult | SimulationResult): boolean {
  if ("checked" in result) return result.checked.length > 0;
  const hasClaim = result.claims.some(({ kind, status }) => kind !== "deadlock" && status !== "not selected");
  return hasClaim || result.postconditions !== undefined || result.possible !== undefined;
}

/** A brief report omits the guesses that are mostly wrong: further claims beside the chosen ones, and early growth. */
export function listShownNotes(result: CheckResult | SimulationResult, isFull = false): readonly Remark[] {
  const isUnlikely = ({ code, details }: Remark): boolean =>
    (code === "predicate not checked" && checksClaim(result)) ||
    (code === "variable grows" && details?.isEarly === true);
  return listRemarks("note", result).filter((note) => isFull || !isUnlikely(note));
}

/** Returns the claims that no model of a `.steps` spec checks, or the candidates for a TLA+ model without claims. */
export function listForgotten(result: CheckResult | SimulationResult): string[] {
  return [...listRemarks("finding", result), ...listShownNotes(result)].flatMap((each) =>
    each.code === "no model checks" || each.code === "predicate not checked" ? subjectOf(each) : [],
  );
}

/** Returns the claims that a headline names as not checked. Only *holds* could seem to cover those of other models. */
export function listUnchecked(result: CheckResult): string[] {
  const omitted = result.claims.filter(({ kind, status }) => kind !== "deadlock" && status === "not selected");
  return [
    ...new Set([...listForgotten(result), ...(result.status === "holds" ? omitted.map(({ name }) => name) : [])]),
  ];
}

/** True if *holds* is only about assertions, errors and deadlock. */
export function holdsWithoutClaim(result: CheckResult): boolean {
  return result.status === "holds" && result.counts.states > 0 && !checksClaim(result) && result.cut === undefined;
}

/** Returns the sentences of a headline about what its verdict does not cover. */
export function formatUnchecked(names: readonly string[], isWithoutClaim: boolean): string[] {
  const shown = abridgeList([...new Set(names)].map(sanitize), MAX_NAMES, MAX_NAMES + 1);
  return [
    ...(isWithoutClaim ? ["No invariant or property was checked."] : []),
    ...(shown.length > 0 ? [`Not checked: ${joinWords(shown)}.`] : []),
  ];
}
