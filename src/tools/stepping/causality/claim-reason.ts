import { formatFailing, isGenerated } from "../../../check/report/explain-violation.js";
import type { Datum } from "../../../core/contracts/datum.js";
import { withShownValue } from "../../../core/contracts/language/bit-words.js";
import { excerptOf, type Outline } from "../../../core/contracts/outline.js";
import type { Explanation, Failing, NamedValue, Trace, TraceStep } from "../../../core/contracts/result.js";
import { hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatBrief, formatDatum } from "../../../core/report/values.js";
import { engineOf } from "../engine-of.js";

/* Says in a line or two why a claim is false. */

const [MAX_PARTS, MAX_TEXT, MAX_VALUE] = [5, 70, 40];
const MAX_CONDITION = 100;
/** A string, or a name that is neither a field nor an operator of TLA+. */
const NAME =
  /"[^"]*"|(?<![\p{L}\d_\\]|[^.]\.)(?!(?<=[{([,] ?)[\p{L}\d_]+ ?:)[\p{L}_][\p{L}\d_]*(?![\p{L}\d_]| ?\|->)/gu;
const QUANTIFIER = /(?:\bforall|\bexists|\\[AE]) /;
const PATTERN = String.raw`(?:[\p{L}\d_]*\((?:[^()]|\([^()]*\))*\)|\{[^{}]*\}|<<[^>]*>>|[\p{L}\d_]+)`;
const PATTERNS = `${PATTERN}(?:, ?${PATTERN})*`;
/** The patterns that a text binds, in both languages. A test of membership can look the same, and keeps its names. */
const BOUND = new RegExp(
  [
    String.raw`(?<=(?:\b(?:forall|exists|for|the|pick|CHOOSE)|\\[AE]) |[{[,] ?)${PATTERNS}(?= ?\\in\b| in\b)`,
    String.raw`(?<=\{.*: ?)${PATTERNS}(?= ?\\in\b.*\})`,
    String.raw`(?<=(?:\\[AE]|CHOOSE|LAMBDA) )[\p{L}\d_, ]+(?=:)`,
    String.raw`(?<=\b(?:let|fold) )${PATTERN}(?= ?=)`,
    String.raw`(?<=\bLET\b.* )${PATTERN}(?= ?==)`,
    String.raw`(?<=\bmatch\b.*[{,] ?)${PATTERN}(?= ?:)`,
  ].join("|"),
  "gu",
);

/** Replaces bound names by their values, if these are short: `P(i) at cs` becomes `P(1) at cs`. */
export function withValues(text: string, bindings: readonly NamedValue[]): string {
  const line = sanitize(text.replace(/\s+/g, " "));
  const rebound = (line.match(BOUND) ?? []).flatMap((patterns) => patterns.split(/[^\p{L}\d_]+/u));
  return line
    .replace(NAME, (word) => {
      const bound = bindings.find(({ name }) => name === word && !rebound.includes(name));
      const value = bound === undefined ? word : formatDatum(bound.value);
      return value.length > MAX_VALUE / 2 ? word : value;
    })
    .replace(/(?<=\w)\[\(([^()]*)\)\]/g, "[$1]");
}

/** Returns how a temporal claim fails, with values in place of bound names. */
export function listFailings({ failing = [], bindings }: Explanation): readonly Failing[] {
  return failing.map((each) => {
    const fill = (text: string): string => withValues(text, [...(each.bindings ?? []), ...bindings]);
    if ("left" in each) return { ...each, bindings: [], left: fill(each.left), right: fill(each.right) };
    return "text" in each ? { ...each, bindings: [], text: fill(each.text) } : each;
  });
}

/** Returns the error of a step out of the last state. */
export function faultOfStep(trace: Trace, model: Outline, failing: TraceStep) {
  const [engine, last] = [engineOf(model), trace.states.at(-1)];
  const keyOf = (step: TraceStep) => [step.name, step.arguments, step.bindings];
  const branches = last === undefined ? [] : engine.branches(engine.stateOf(last.values));
  return branches.find((each) => each.fault && isSameDatum(keyOf(each.step), keyOf(failing)))?.fault;
}

/** Returns the text at which a step out of the last state has its error, with the values that it reads. */
export function formatErrorReason(trace: Trace, model: Outline, failing: TraceStep): string | undefined {
  const fault = faultOfStep(trace, model, failing);
  if (fault === undefined) return undefined;
  const values = formatReason({ text: "", value: false, bindings: [], parts: fault.parts }, trace, model);
  const isBareAssertion = fault.kind === "assert" && !fault.hasSentence;
  if (isBareAssertion && values.endsWith(" is false")) return values;
  const text = sanitize(isBareAssertion ? excerptOf(fault.span, model) : fault.message.replace(/`([^`]*)`/g, "$1"));
  return values === "" ? text : `${text}, with ${values}`;
}

/** Returns the parts that are not divided further, and the innermost condition, with values for bound names. */
export function selectParts(why: Explanation, trace: Trace, { constants }: Outline) {
  const isBound = (word: string): boolean => why.bindings.some(({ name }) => name === word);
  const all = why.parts
    .filter((part) => !isGenerated(part))
    .filter(({ text }) => text.includes(".") || !(text.match(NAME) ?? []).every(isBound))
    .map(withShownValue)
    .map(({ text, value }) => ({ text: withValues(text, why.bindings), value }));
  const parts = all.filter(({ text, value }) => text.length <= MAX_TEXT && text !== formatDatum(value));
  const hasOperands = (whole: string): boolean => parts.some(({ text }) => text !== whole && whole.includes(text));
  const test = parts.findLast(({ value }) => typeof value === "boolean");
  const isAside = (text: string): boolean =>
    constants.some(({ name }) => name === text) && test?.text.includes(text) === false;
  const leaves = parts
    .filter(({ text }) => !isAside(text))
    .filter(({ text, value }) => typeof value !== "boolean" || !hasOperands(text));
  const conditions = all.filter(({ value }) => typeof value === "boolean");
  // The values of its operands do not show that a quantifier is false, or a condition that is too long for a part.
  const unexplained = conditions
    .filter((part) => part.value === false && part !== test && !leaves.includes(part))
    .filter(({ text }) => text.length > MAX_TEXT || QUANTIFIER.test(text))
    .findLast((whole) => !conditions.some(({ text }) => text !== whole.text && whole.text.includes(text)));
  return { leaves: [...listMemberships(why, trace), ...leaves], test, unexplained };
}

/** Returns `1 in held` for `forall o in held: …`, if `held` is a variable and has the witness in the last state. */
function listMemberships({ text, bindings }: Explanation, { variables, states }: Trace): Explanation["parts"] {
  return [...text.matchAll(/\bforall (\w+) in (\w+):/g)].flatMap(([, bound, set]) => {
    const witness = bindings.find(({ name }) => name === bound)?.value;
    const value = states.at(-1)?.values[variables.findIndex(({ name }) => name === set)] ?? null;
    if (witness === undefined || !hasForm(value, "set") || !value.set.some((each) => isSameDatum(each, witness)))
      return [];
    const member = formatDatum(witness);
    return member.length > MAX_VALUE / 2 ? [] : [{ text: `${member} in ${set}`, value: true }];
  });
}

export function formatPart(text: string, value: Datum, maxValue: number): string {
  if (typeof value !== "boolean") return `${text} = ${formatBrief(value, maxValue)}`;
  return value && text.includes(" ") ? text : `${text} is ${value}`;
}

/** `P(1) at cs and P(2) at cs`, or `used = 3 and Limit = 2, so used <= Limit is false`. */
export function formatReason(why: Explanation, trace: Trace, model: Outline): string {
  const failings = listFailings(why).map((each) => formatFailing(each, trace).replace(/`([^`]*)`/g, "“$1”"));
  if (failings.length > 0) return failings.slice(0, 2).join("; ");
  const parts = selectParts(why, trace, model);
  const values = formatValues(why, parts);
  if (parts.unexplained === undefined || parts.test === undefined) return values;
  const { text } = parts.unexplained;
  const brief = text.length > MAX_CONDITION ? `${text.slice(0, MAX_CONDITION).replace(/ \S*$/, "")} …` : text;
  return `“${brief}” is false; ${values}`;
}

function formatValues(why: Explanation, { leaves, test }: ReturnType<typeof selectParts>): string {
  const texts = leaves.map(({ text, value }) => formatPart(text, value, MAX_VALUE));
  const shown = [...new Set(texts)].filter((_, at, { length }) => at === 0 || at > length - MAX_PARTS);
  const list = [shown.slice(0, -1).join(", "), ...shown.slice(-1)].filter((each) => each !== "").join(" and ");
  const isEvident = test?.text.split(/ ==? /).every((side) => leaves.some(({ text }) => text === side));
  const isConcluded = !isEvident && test?.value === false && !leaves.includes(test);
  if (list.length <= MAX_TEXT) return isConcluded ? `${list}, so ${test.text} is false` : list;
  // The claim itself is not among its parts.
  const claim = test === undefined && why.value === false ? withValues(why.text, why.bindings) : "";
  const conclusion = withNumbers(isConcluded ? test.text : claim, leaves);
  return conclusion === "" || conclusion.length > MAX_TEXT ? list : `${list}, so ${conclusion} is false`;
}

/** Shortens a comparison of numbers: `size(leaders) <= 1` becomes `2 <= 1`. */
function withNumbers(comparison: string, parts: readonly { readonly text: string; readonly value: Datum }[]): string {
  return parts.reduce((whole, { text, value }) => {
    const rest = whole.slice(text.length);
    return typeof value === "number" && whole.startsWith(text) && /^ [<>=!#]/.test(rest) ? value + rest : whole;
  }, comparison);
}
