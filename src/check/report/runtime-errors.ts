import type { Source } from "../../core/base/source.js";
import { nameFaults } from "../../core/contracts/remarks/phrases.js";
import type { FaultResult } from "../../core/contracts/result.js";
import { formatProcess } from "../../core/report/algorithm-state.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatLocatedLines, marginOf } from "../../core/report/source-excerpt.js";
import { formatPartLines } from "./explain-violation.js";
import { formatWhen } from "./loop-fairness.js";
import { describeAvoided, formatNoReturnLines } from "./point-of-no-return.js";
import { formatTraceLines, type SourceDisplay } from "./trace.js";

/* Reports faults: failed assertions, and expressions that cannot be evaluated. */

/** Returns the trace that leads to the fault, its source position, and the values that explain it. */
export function formatFaultLines(
  { fault, during, step, trace, choices }: FaultResult,
  options: SourceDisplay,
): string[] {
  const { style } = options;
  const states = trace.states.length;
  // Outside a step, it is not known what the failing expression reads.
  const claimReads = step && [];
  const traceLines = formatTraceLines(trace, { ...options, choices, causes: fault.parts, claimReads }, step);
  const what = style.bad(isAssertion({ fault }) ? "An assertion fails" : "An error of the spec");
  const lines = [
    `${what} in ${formatDuring({ during, step })}${states === 0 ? "" : `, ${formatWhen(trace)}`}:`,
    "",
    ...traceLines,
    ...(traceLines.length > 0 ? [""] : []),
  ];
  const steps = step === undefined ? states : states + 1;
  const avoided = isAssertion({ fault }) ? describeAvoided("the failure") : describeAvoided("the error", "causes it");
  const after = choices === undefined ? [] : formatNoReturnLines(choices, steps, avoided, style);
  return [...lines, ...formatCauseLines(fault, options), ...after];
}

/** Returns the message of a fault, its source position, and the values that explain it. */
export function formatCauseLines(fault: FaultResult["fault"], { style, source }: SourceDisplay): string[] {
  const lines = [`${style.strong("Why:")} ${formatFaultMessage(fault, source)}`];
  if (source !== undefined) {
    const margin = Math.max(4, marginOf(source, fault.span));
    lines.push(...formatLocatedLines(source, fault.span, { style, margin, mark: "^", paint: style.bad }));
  }
  const hint = fault.hint === undefined ? [] : [`${style.strong("hint:")} ${sanitize(fault.hint)}`];
  return [...lines, ...formatPartLines(fault, style), ...hint];
}

/** Returns names for a verdict: `an assertion in Add(1)`, `2 assertions`, `an error of the spec`. */
export function listFaults(faults: readonly FaultResult[]): string[] {
  return nameFaults(faults, formatDuring);
}

export function formatFaultTitle(found: Pick<FaultResult, "fault" | "during" | "step">): string {
  const during = formatDuring(found);
  return isAssertion(found) ? `an assertion fails in ${during}` : `error in ${during}`;
}

/** Names what was evaluated. A step of PlusCal is `P(1) at add`. */
export function formatDuring({ during, step }: Pick<FaultResult, "during" | "step">): string {
  return sanitize(step?.process ? `${formatProcess(step.process)} at ${step.process.from}` : during);
}

/** The place that the translator of PlusCal writes into an assertion. It is stale if lines have moved since. */
const ASSERTION_PLACE = /: "Failure of assertion at line (\d+), column \d+(?: of macro called at line (\d+), .*)?\."$/;

/** Returns the message of a fault that is shown at its place. */
export function formatFaultMessage({ message, span }: FaultResult["fault"], source: Source | undefined): string {
  const [place, line, call] = ASSERTION_PLACE.exec(message) ?? [];
  if (place === undefined || !source?.slice(source.origin(span)).startsWith("assert")) return sanitize(message);
  const isCallKnown = call !== undefined && source.lineOf(span.start) === Number(line);
  return sanitize(message.replace(place, isCallKnown ? `, in the macro called at line ${call}` : ""));
}

function isAssertion({ fault }: Pick<FaultResult, "fault">): boolean {
  return fault.kind === "assert";
}
