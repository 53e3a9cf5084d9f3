import type { FaultResult } from "../engine/result.js";
import { formatPartLines } from "./explain-violation.js";
import { formatAfterSteps, pluralize } from "./phrases.js";
import { type AvoidanceText, formatNoReturnLines } from "./point-of-no-return.js";
import { sanitize } from "./printable-text.js";
import { formatExcerpt, formatPosition, marginOf } from "./source-excerpt.js";
import type { ReportOptions } from "./text.js";
import { formatTraceLines } from "./trace.js";

/* Reports faults: failed assertions, and expressions that cannot be evaluated. */

/** Returns the trace that leads to the fault, its source position, and the values that explain it. */
export function formatFaultLines(
  { fault, during, step, trace, choices }: FaultResult,
  options: Pick<ReportOptions, "style" | "full" | "lanes" | "source">,
): string[] {
  const { style, source } = options;
  const states = trace.states.length;
  const traceLines = formatTraceLines(trace, { ...options, choices }, step);
  const what = isAssertion({ fault })
    ? `${style.bad("An assertion fails")} in`
    : `${style.bad("An error of the spec")} in`;
  const lines = [
    `${what} ${sanitize(during)}${states === 0 ? "" : `, ${formatAfterSteps(states)}`}:`,
    "",
    ...traceLines,
    ...(traceLines.length > 0 ? [""] : []),
    `${style.strong("Why:")} ${sanitize(fault.message)}`,
  ];
  if (source !== undefined) {
    const margin = Math.max(4, marginOf(source, fault.span));
    lines.push(`${" ".repeat(margin)}${style.place("-->")} ${formatPosition(source, fault.span.start)}`);
    lines.push(...formatExcerpt(source, fault.span, { style, margin, mark: "^", paint: style.bad }));
  }
  const steps = step === undefined ? states : states + 1;
  const avoided = isAssertion({ fault }) ? avoidedAssertion : avoidedError;
  const after = choices === undefined ? [] : formatNoReturnLines(choices, steps, avoided, style);
  return [...lines, ...formatPartLines(fault, style), ...after];
}

const avoidedAssertion: AvoidanceText = {
  avoidable: "the failure could still be avoided",
  byStep: "leads to it",
  always: "the failure is unavoidable",
};

const avoidedError: AvoidanceText = {
  avoidable: "the error could still be avoided",
  byStep: "causes it",
  always: "the error is unavoidable",
};

/** Returns names for a verdict: `an assertion in Add(1)`, `2 assertions`, `an error of the spec`. */
export function listFaults(faults: readonly FaultResult[]): string[] {
  const assertions = faults.filter(isAssertion);
  const [first] = assertions;
  const errors = faults.length - assertions.length;
  return [
    ...(first === undefined
      ? []
      : [
          assertions.length === 1
            ? `an assertion in ${sanitize(first.during)}`
            : pluralize(assertions.length, "assertion"),
        ]),
    ...(errors === 0 ? [] : [errors === 1 ? "an error of the spec" : `${errors} errors of the spec`]),
  ];
}

export function formatFaultTitle({ fault, during }: FaultResult): string {
  return isAssertion({ fault }) ? `an assertion fails in ${during}` : `error in ${during}`;
}

function isAssertion({ fault }: Pick<FaultResult, "fault">): boolean {
  return fault.kind === "assert";
}
