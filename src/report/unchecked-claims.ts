import type { CheckResult } from "../engine/result.js";
import { joinWords } from "./phrases.js";
import { sanitize } from "./printable-text.js";

const MAX_NAMES = 8;

/** Returns the claims that no model of a `.steps` spec checks, or that the configuration of a TLA+ module lacks. */
export function listForgotten({
  findings = [],
  notes = [],
}: Partial<Pick<CheckResult, "findings" | "notes">>): string[] {
  return [...findings, ...notes].flatMap((each) =>
    each.kind === "no model checks" || each.kind === "predicate not checked" ? each.name : [],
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
export function holdsWithoutClaim({ status, counts, claims, cut, postconditions }: CheckResult): boolean {
  const hasClaim = claims.some((claim) => claim.kind !== "deadlock" && claim.status !== "not selected");
  return status === "holds" && counts.states > 0 && !hasClaim && !postconditions && cut === undefined;
}

/** Returns the sentences of a headline about what its verdict does not cover. */
export function formatUnchecked(names: readonly string[], isWithoutClaim: boolean): string[] {
  const all = [...new Set(names)].map(sanitize);
  const shown = all.length > MAX_NAMES + 1 ? [...all.slice(0, MAX_NAMES), `${all.length - MAX_NAMES} more`] : all;
  return [
    ...(isWithoutClaim ? ["No claim was checked."] : []),
    ...(all.length > 0 ? [`Not checked: ${joinWords(shown)}.`] : []),
  ];
}
