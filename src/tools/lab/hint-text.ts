import { quote } from "../../check/report/explain-violation.js";
import { formatFaultLines } from "../../check/report/runtime-errors.js";
import { formatClaimBlock } from "../../check/report/text.js";
import { formatTraceLines } from "../../check/report/trace.js";
import type { Source } from "../../core/base/source.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { joinBlocks } from "../../core/report/phrases.js";
import type { Style } from "../../core/report/style.js";
import type { Hint } from "./lab.js";

/** Formats a hint for a terminal or a file: its first paragraph, the run, and the rest. It ends in a line break. */
export function formatHint({ text, result, source }: Hint, style: Style): string {
  const [[lead = "", ...about] = [], ...rest] = text.split("\n\n").map((paragraph) => paragraph.split("\n"));
  return joinBlocks([[style.strong(lead), ...about], result ? formatRun(result, source, style) : [], ...rest]);
}

/** Omits the line of a blocked step. It is a line of the lab with the answer in it, which the student does not have. */
export function withoutLineNumber(text: string): string {
  return text.replace(/, line \d+(?=:|$)/, "");
}

function formatRun({ claims: [claim], faults: [fault] }: CheckResult, source: Source, style: Style): string[] {
  if (fault !== undefined) {
    const place = source.slice(fault.fault.span);
    const message = fault.fault.message + (place === "" ? "" : `, in ${quote(place)}`);
    // An excerpt of the source could show a hidden line.
    return formatFaultLines({ ...fault, fault: { ...fault.fault, message } }, { style, source: undefined }).slice(2);
  }
  if (claim?.trace === undefined) return [];
  if (claim.status !== "fails" && claim.why === undefined) return formatTraceLines(claim.trace, { style });
  // The text of the hint replaces the title and the comment.
  return formatClaimBlock({ ...claim, doc: undefined }, { style })
    .slice(2)
    .map(withoutLineNumber);
}
