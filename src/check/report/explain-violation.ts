import { withShownValue } from "../../core/contracts/language/bit-words.js";
import { withoutLayout } from "../../core/contracts/remarks/phrases.js";
import type { Explanation, Failing, Trace } from "../../core/contracts/result.js";
import type { Fault, Part } from "../../core/contracts/transition-system.js";
import { pluralize } from "../../core/report/phrases.js";
import { padToWidth, sanitize, widthOf } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import { formatBindings, formatBrief } from "../../core/report/values.js";
import { fits, REPORT_WIDTH } from "./fill-lines.js";

/**
 * Formats a claim, the witnesses for its value, and the parts that decide it with their values. With a trace, it also
 * says where the behaviour violates the claim, and in which state the parts have their listed values.
 */
export function formatWhyLines(name: string, why: Explanation, where: string, style: Style, trace?: Trace): string[] {
  const position = trace ? positionOfParts(why, trace) : "";
  const value = why.value ? style.good("true") : style.bad("false");
  // The body of `flushed` binds a value without a name.
  const bindings = why.bindings.filter((binding) => binding.name !== "");
  const witnesses = bindings.length === 0 ? "" : `, for ${style.strong(formatBindings(bindings))}`;
  return [
    `${style.strong("Why:")} ${sanitize(name)} is ${value} ${where}${witnesses}`,
    ...formatClaim(why.text),
    ...(trace ? (why.failing ?? []).map((each) => `     ${formatFailing(each, trace)}`) : []),
    ...((position === "" && formatGroupedParts(why, style)) || formatPartLines(why, style, position)),
  ];
}

/** True for the body of `flushed`, which has no text but the model's line on `memory`. */
export function isGenerated({ text }: Part): boolean {
  return /^memory\s+(sequential|tso|safe)\b/.test(text);
}

/** Leaves out `x is 1` beside `x == 1 is true`, or beside `x != 1 is false`. */
export function listShownParts(parts: readonly Part[]): Part[] {
  const equations = parts.flatMap(({ text, value }) => {
    const sides = formatOneLine(text).split(value ? / ==? / : / (?:!=|\/=|#) /);
    return typeof value === "boolean" && sides.length === 2 ? [sides, sides.toReversed()] : [];
  });
  const isRepeated = ({ text, value }: Part): boolean =>
    equations.some(([left, right]) => left === formatOneLine(text) && right === formatBrief(value, MAX_VALUE_LENGTH));
  return parts.filter((part) => !isGenerated(part) && !isRepeated(part)).map(withShownValue);
}

/** Lists the parts of an expression with their values. */
export function formatPartLines(whole: Pick<Explanation | Fault, "parts">, style: Style, position = ""): string[] {
  const parts = listShownParts(whole.parts);
  if (parts.length === 0) return [];
  const texts = parts.map(({ text }) => formatOneLine(text));
  const column = Math.max(0, ...texts.map(widthOf).filter((columns) => columns <= MAX_ALIGNED_WIDTH));
  const lines = parts.map(({ value }, at) => {
    const brief = style.changed(formatBrief(value, MAX_VALUE_LENGTH));
    return `       ${padToWidth(texts[at] ?? "", column)}   ${style.faint("is")} ${brief}`;
  });
  return [`     where${position}`, ...lines];
}

/** Puts the operands of each condition on its line. Undefined if a line would be too wide. */
function formatGroupedParts({ parts }: Explanation, style: Style): string[] | undefined {
  const groups: { readonly text: string; readonly value: string; readonly operands: string[] }[] = [];
  for (const part of listShownParts(parts)) {
    const text = formatOneLine(part.text);
    const value = `${style.faint("is")} ${style.changed(formatBrief(part.value, MAX_VALUE_LENGTH))}`;
    const last = groups.at(-1);
    if (typeof part.value !== "boolean" && last?.text.includes(text)) last.operands.push(`${text} ${value}`);
    else groups.push({ text, value, operands: [] });
  }
  const column = Math.max(0, ...groups.map(({ text }) => widthOf(text)));
  const lines = groups.map(({ text, value, operands }, at) => {
    const reason = operands.length === 0 ? "" : `: ${operands.join(", ")}`;
    return `     ${at === 0 ? "where" : "     "} ${padToWidth(text, column)}   ${value}${reason}`;
  });
  return lines.every((line) => fits(line, REPORT_WIDTH)) ? lines : undefined;
}

/** Values after longer texts are not aligned. */
const MAX_ALIGNED_WIDTH = 60;
/** Longer values are truncated. The state and the JSON output contain the whole value. */
const MAX_VALUE_LENGTH = 400;

function formatClaim(text: string): string[] {
  const [first = "", ...rest] = text.split("\n").map((line) => line.trimEnd());
  const indents = rest.filter((line) => line !== "").map((line) => line.length - line.trimStart().length);
  const margin = Math.max(0, Math.min(...indents) - 2);
  return [first.trimStart(), ...rest.map((line) => line.slice(margin))].map((line) => `       ${sanitize(line)}`);
}

/** Returns source text on one line, without comments and with single spaces. */
export function formatOneLine(text: string): string {
  return sanitize(withoutLayout(text));
}

/** Formats a part of the spec within a sentence. */
export function quote(text: string): string {
  return `\`${formatOneLine(text)}\``;
}

/** Returns the first state of the loop of a trace. A bad prefix gets an empty loop at its end. */
function loopStartOf({ loop, states }: Trace): number {
  return loop?.start ?? states.length - 1;
}

/** Returns a sentence that says where a behaviour violates a claim. */
export function formatFailing(failing: Failing, trace: Trace): string {
  const { bindings = [] } = failing;
  const names = formatBindings(bindings);
  if (failing.kind === "and so on") {
    return `and so on, for ${pluralize(failing.count, "more case")}${names === "" ? "" : ` with ${names}`}`;
  }
  const sentence = formatFailure(failing, trace) + (failing.again ? ", in the next iteration of the loop" : "");
  return names === "" ? sentence : `for ${names}: ${sentence}`;
}

function formatFailure(failing: Exclude<Failing, { readonly kind: "and so on" }>, trace: Trace): string {
  switch (failing.kind) {
    case "leads to nothing":
      return (
        `in state ${failing.state} ${quote(failing.left)} is true, ` +
        `and from then on, ${quote(failing.right)} is never true`
      );
    case "not until":
      return formatNotUntil(failing);
    case "not before":
    case "not before of step":
      return formatNotBefore(failing, formatTransition(failing.state, trace));
    case "no more":
      return `from state ${loopStartOf(trace)} on, ${quote(failing.text)} is never true again`;
    case "no more of step":
      return `from state ${loopStartOf(trace)} on, ${quote(failing.text)} is true of no step`;
    default:
      return formatInOneState(failing, trace);
  }
}

type InOneState = Extract<Failing, { readonly state: number; readonly text: string }>;

function formatInOneState(failing: Exclude<InOneState, { readonly from: number }>, trace: Trace): string {
  const { state } = failing;
  const text = quote(failing.text);
  const from = state === 0 ? "" : `${formatFrom(state)}on, `;
  const step = formatTransition(state, trace);
  switch (failing.kind) {
    case "false":
      return `in state ${state} ${text} is false`;
    case "false of step":
      return `${text} is false of ${step}`;
    case "true":
      return `in state ${state} ${text} is true`;
    case "true of step":
      return `${text} is true of ${step}`;
    case "true from here":
      return `${from}${text} holds`;
    case "false from here":
      return `${from}${text} does not hold`;
    case "never true":
      return state === 0 ? `${text} never becomes true` : `${from}${text} is never true`;
    case "never true of step":
      return `${from}${text} is true of no step`;
    case "false again": {
      const later = trace.loop?.back === undefined ? "stays so" : "again in each iteration of the loop";
      return `in state ${state} ${text} is false, and ${later}`;
    }
    case "false again of step":
      return `${text} is false of ${step}, in each iteration of the loop`;
  }
}

/** Returns the state in which parts of a formula have their listed values, as a phrase after `where`. */
function positionOfParts({ partsOf }: Explanation, trace: Trace): string {
  if (partsOf === undefined) return "";
  const { state, step } = partsOf;
  return step ? ` along ${formatTransition(state, trace)}` : ` in state ${state}`;
}

function formatTransition(state: number, trace: Trace): string {
  const next = state + 1 < trace.states.length ? `to state ${state + 1}` : `back to state ${loopStartOf(trace)}`;
  return `the step from state ${state} ${next}`;
}

function formatNotUntil({ from, state, left, right }: Extract<Failing, { kind: "not until" }>): string {
  if (from === state) return `in state ${state} neither ${quote(left)} nor ${quote(right)} is true`;
  const never = `${formatFrom(from)}up to there ${quote(right)} is never true`;
  return `in state ${state} ${quote(left)} is false, and ${never}`;
}

type NotBefore = Extract<Failing, { kind: "not before" | "not before of step" }>;

/** `step` describes the step out of `state`. */
function formatNotBefore({ kind, from, state, text }: NotBefore, step: string): string {
  if (kind === "not before of step") {
    if (from === state) return `and ${quote(text)} is false of ${step}`;
    return `and ${quote(text)} is true of no step ${formatFrom(from)}up to the one out of state ${state}`;
  }
  if (from === state) return `and in state ${state} ${quote(text)} is false`;
  return `and ${formatFrom(from)}up to state ${state} ${quote(text)} is never true`;
}

function formatFrom(state: number): string {
  return state === 0 ? "" : `from state ${state} `;
}
