import type { ClaimResult, FaultResult, Trace } from "../contracts/result.js";
import { sanitize } from "./printable-text.js";
import { formatStateLines } from "./state.js";
import { describeChanges } from "./state-changes.js";
import { formatStep } from "./step.js";

/* Prints verdicts and traces without columns, sentences or advice. check/report/ has the full report. */

export function formatVerdicts(claims: readonly ClaimResult[], faults: readonly FaultResult[]): string {
  const checked = claims.filter(({ status }) => status !== "not selected");
  const verdicts = checked.flatMap(({ name, status, within, reason, trace }) => [
    sanitize([`${name}: ${status}`, ...within].join(" ") + (reason === undefined ? "" : `: ${reason}`)),
    ...(trace === undefined ? [] : formatTrace(trace)),
  ]);
  const errors = faults.flatMap(({ during, fault, trace }) => [
    sanitize(`error in ${during}: ${fault.message}`),
    ...formatTrace(trace),
  ]);
  return `${[...verdicts, ...errors].join("\n")}\n`;
}

/** Returns a line for the first state, and one for each step with what it changes. */
function formatTrace(trace: Trace): string[] {
  return trace.states.map((state, at) => {
    const before = trace.states[at - 1];
    if (before === undefined || state.step === undefined) {
      const values = formatStateLines(trace, state.values).map(({ text }) => text);
      return `  ${at}  ${values.join("; ")}`;
    }
    return `  ${at}  ${formatStep(state.step)}  ${describeChanges(trace, before, state).join("; ")}`.trimEnd();
  });
}
