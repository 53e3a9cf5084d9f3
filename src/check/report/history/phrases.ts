import { type History, type HistoryCall, PENDING } from "../../../core/contracts/history.js";
import type { ClaimResult } from "../../../core/contracts/result.js";
import { groupDigits, joinWords, pluralize } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatArguments, formatDatum } from "../../../core/report/values.js";

const MAX_RESULTS = 8;
const UNLISTED =
  "No arm has that result. Only if the real client then cannot know " +
  "whether its call took effect, write it after `pending`.";

/** A trace says `calls read()` in the step of the caller, which can be long before the bar. */
export function legendOf({ calls, isResultUnlisted }: History): string {
  const isSolid = calls.every(({ status }) => status === "returned" || status === "unexplained");
  return [
    ...(isResultUnlisted ? [UNLISTED] : []),
    "A call starts with its own first step.",
    ...(isSolid ? [] : ["A dashed call can take effect at any later time, or never."]),
  ].join(" ");
}

/** `C(1)`, as in a trace. */
export function formatCaller({ process, member }: HistoryCall): string {
  return sanitize(process) + formatArguments(member === undefined ? [] : [member]);
}

/** `get(k)` */
export function formatInvocation(call: HistoryCall): string {
  return sanitize(call.procedure) + (formatArguments(call.arguments) || "()");
}

/** `: 1`; empty for a call without a result. */
export function formatResponse({ result }: HistoryCall): string {
  return result === undefined ? "" : `: ${formatDatum(result)}`;
}

/** `No order of these calls explains read(): 0. Possible results: 1.` */
export function explainHistory({ calls, possibleResults }: History, subject = "these calls"): string {
  const call = calls.find(({ status }) => status === "unexplained");
  if (call === undefined) return "";
  const invocation = formatInvocation(call);
  if (call.result === undefined) return `No order of ${subject} allows ${invocation} to return.`;
  const sentence = `No order of ${subject} explains ${invocation}${formatResponse(call)}.`;
  if (possibleResults.length === 0) return `${sentence} No other result is possible either.`;
  const listed = possibleResults.slice(0, MAX_RESULTS).map(formatDatum);
  const others = possibleResults.length - listed.length;
  return `${sentence} Possible results: ${listed.join(", ")}${others > 0 ? ` and ${groupDigits(others)} more` : ""}.`;
}

/** Lists constraints: `Small and pending (at most 3 abandoned calls)`. */
export function formatWithin(constraints: readonly string[], claims: readonly ClaimResult[]): string {
  const bounded = claims.flatMap(({ name, within, linearizable }) =>
    linearizable && within.includes(PENDING)
      ? [{ name, calls: pluralize(linearizable.maxPending, "abandoned call") }]
      : [],
  );
  const bounds = bounded.map(({ name, calls }) => (bounded.length === 1 ? calls : `${calls} of ${sanitize(name)}`));
  const remark = bounds.length === 0 ? "" : ` (at most ${joinWords(bounds)})`;
  return joinWords(constraints.map((name) => (name === PENDING ? name + remark : sanitize(name))));
}
