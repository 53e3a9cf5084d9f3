import { formatWhen } from "../../../check/report/loop-fairness.js";
import { expressionText } from "../../../core/contracts/datum-text.js";
import { formatTimeScope } from "../../../core/contracts/remarks/time-scope.js";
import type { NamedValue } from "../../../core/contracts/result.js";
import { joinWords, pluralize } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { currentLanguage, formatBrief, formatDatum } from "../../../core/report/values.js";
import type { ClaimProof, ProofResult, ProofVerdict } from "../result.js";
import { describeScope } from "./scope.js";

export const NO_ERRORS = "no step ends in an error";

/** The integers of a proof are unbounded, so a check may still find an overflow. */
export const EXCEPT_OVERFLOW = "except overflow";

/** A proof of TLA+ skips values that nothing reads, so it does not show that a check meets no error. */
export function hasErrorVerdict({ language, errors }: Pick<ProofResult, "language" | "errors">): boolean {
  return language !== "tla" || errors.status !== "proved";
}

/** No invariant of a spec has lines, even if it is named `deadlock`. */
export function isAboutDeadlock({ kind, lines }: ClaimProof): boolean {
  return kind === "invariant" && lines !== undefined;
}

const MAX_CONSTANT_LENGTH = 30;

/** `proved for every N >= 2, with 5 lemmas`, `fails after 7 steps, for N = 3`, `undecided: memory ran out` */
export function describeVerdict(verdict: ProofVerdict, result: ProofResult): string {
  const { status, reason, trace = verdict.fault?.trace, uses = [], usesLemmas } = verdict;
  const [values] = verdict.noInitialState?.values ?? [];
  if (values !== undefined) return `undecided: there is no initial state for ${formatValues(values)}`;
  if (status === "undecided") return reason === undefined ? status : `undecided: ${sanitize(reason)}`;
  if (status === "fails") {
    const when = trace?.states.length ? ` ${formatWhen(trace)}` : "";
    return `fails${when}${formatSize(result, verdict)}`;
  }
  if (verdict.states !== undefined) return `proved ${describeSearch(verdict.states)}`;
  const lemmas = usesLemmas ? [result.lemmas ? pluralize(result.lemmas.count, "lemma") : "found lemmas"] : [];
  const helps = [...uses.map(sanitize), ...lemmas];
  const ranges = result.scope ? [] : listRanges(result);
  const scope = ranges.length === 0 ? "" : ` for ${joinWords(ranges)}`;
  const method = verdict.method === undefined ? "" : " by induction";
  return `proved${method}${scope}${helps.length === 0 ? "" : `, with ${joinWords(helps)}`}`;
}

export function describeSearch(states: number): string {
  return `by a complete search of ${pluralize(states, "state")}`;
}

/** ` for Capacity = 4 and every N >= 2`; empty if the spec has no constants. */
export function formatScope(
  result: Pick<ProofResult, "constants" | "derived" | "every" | "scope" | "remarks">,
): string {
  const fixed = result.constants.map(
    ({ name, value }) => `${sanitize(name)} = ${formatBrief(value, MAX_CONSTANT_LENGTH)}`,
  );
  const all = [...fixed, ...listRanges(result)];
  const derived = (result.derived ?? []).map(({ name, text }) => sanitize(`${name} = ${text}`));
  const where = derived.length === 0 ? "" : `, where ${joinWords(derived)}`;
  const scope = all.length === 0 ? where : ` for ${joinWords(all)}${where}`;
  const time = formatTimeScope(result);
  return time ? `${scope}${scope && ","} ${time}` : scope;
}

export function listRanges({ every, scope }: Pick<ProofResult, "every" | "scope">): string[] {
  if (scope !== undefined) return [sanitize(describeScope(scope))];
  if (every === undefined) return [];
  const { name, from, conditions, only } = every;
  const others = conditions.map((text) => `\`${text}\``);
  const few = only === undefined ? "" : ` (only ${only.length === 1 ? "one value: " : ""}${name} = ${only.join(", ")})`;
  return [sanitize(`every ${name} >= ${from}${others.length === 0 ? "" : ` such that ${joinWords(others)}`}${few}`)];
}

/** `N = 4, Traitors = {1}` */
export function formatValues(constants: readonly NamedValue[]): string {
  const format = currentLanguage() === "tla" ? formatDatum : expressionText;
  return constants.map(({ name, value }) => sanitize(`${name} = ${format(value)}`)).join(", ");
}

/** `, for N = 3`; empty if all constants are fixed. */
export function formatSize(
  { every }: Pick<ProofResult, "every">,
  { size, constants }: Pick<ProofVerdict, "size" | "constants">,
): string {
  if (constants?.length) return `, for ${formatValues(constants)}`;
  return every === undefined || size === undefined ? "" : `, for ${sanitize(every.name)} = ${size}`;
}
