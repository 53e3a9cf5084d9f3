import type { FaultResult } from "../engine/result.js";
import { formatPartLines } from "./explain-violation.js";
import { formatWhen } from "./loop-fairness.js";
import { pluralize } from "./phrases.js";
import { describeAvoided, formatNoReturnLines } from "./point-of-no-return.js";
import { sanitize } from "./printable-text.js";
import { formatLocatedLines, marginOf } from "./source-excerpt.js";
import { formatTraceLines, type SourceDisplay } from "./trace.js";

/* Reports faults: failed assertions, and expressions that cannot be evaluated. */

/** Returns the trace that leads to the fault, its source position, and the values that explain it. */
export function formatFaultLines(
  { fault, during, step, trace, choices }: FaultResult,
  options: SourceDisplay,
): string[] {
  const { style } = options;
  const states = trace.states.length;
  const traceLines = formatTraceLines(trace, { ...options, choices, causes: fault.parts }, step);
  const what = style.bad(isAssertion({ fault }) ? "An assertion fails" : "An error of the spec");
  const lines = [
    `${what} in ${sanitize(during)}${states === 0 ? "" : `, ${formatWhen(trace)}`}:`,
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
  const lines = [`${style.strong("Why:")} ${sanitize(fault.message)}`];
  if (source !== undefined) {
    const margin = Math.max(4, marginOf(source, fault.span));
    lines.push(...formatLocatedLines(source, fault.span, { style, margin, mark: "^", paint: style.bad }));
  }
  return [...lines, ...formatPartLines(fault, style)];
}

/** Returns names for a verdict: `an assertion in Add(1)`, `2 assertions`, `an error of the spec`. */
export function listFaults(faults: readonly FaultResult[]): string[] {
  const assertions = faults.filter(isAssertion);
  const errors = faults.length - assertions.length;
  const named = assertions.map(({ during }) => `an assertion in ${sanitize(during)}`);
  const names = named.length > 1 ? [pluralize(named.length, "assertion")] : named;
  return errors === 0 ? names : [...names, errors === 1 ? "an error of the spec" : `${errors} errors of the spec`];
}

export function formatFaultTitle({ fault, during }: FaultResult): string {
  return isAssertion({ fault }) ? `an assertion fails in ${during}` : `error in ${during}`;
}

function isAssertion({ fault }: Pick<FaultResult, "fault">): boolean {
  return fault.kind === "assert";
}
