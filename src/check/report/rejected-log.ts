import type { FalseConjunct, LogRejection } from "../../core/contracts/rejection.js";
import { groupDigits, joinWords, pluralize } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import { formatBrief, formatDatum } from "../../core/report/values.js";
import { formatOneLine, formatPartLines } from "./explain-violation.js";
import { fillLines, REPORT_WIDTH } from "./fill-lines.js";

const MAX_LINES = 5;
/** The characters of an argument, and of a variable and a record without `--full`. */
const MAX_ARGUMENT = 30;
const MAX_VALUE = 400;
const MAX_RECORD = 4000;

/** `The log is rejected at till.ndjson:3, record 3 of 4` */
export function formatRejectionTitle({ file, lines, index, length }: LogRejection): string {
  const record = `record ${groupDigits(index)} of ${groupDigits(length)}`;
  if (file === undefined) return `The log is rejected at ${record}, as the spec counts them`;
  if (lines.length === 1) return `The log is rejected at ${sanitize(file)}:${lines[0]}, ${record}`;
  const shown = [...lines.slice(0, MAX_LINES).map(String), ...(lines.length > MAX_LINES ? ["a later one"] : [])];
  return `The log is rejected at ${record}, which is on line ${joinWords(shown, "or")} of ${sanitize(file)}`;
}

/** Returns the record, the false conjuncts and the last state. */
export function formatRejectionLines(rejection: LogRejection, style: Style, isFull = false): string[] {
  const { record, reasons, state, steps } = rejection;
  const format = (head: string, value: typeof record, most = MAX_VALUE): string[] => {
    const text = head + (isFull ? formatDatum(value) : formatBrief(value, most));
    return fillLines(text.split(/(?<=,|@@) /), " ", REPORT_WIDTH - 7).map(
      (line, at) => " ".repeat(at === 0 ? 5 : 7) + line,
    );
  };
  return [
    `${style.bad(formatRejectionTitle(rejection))}:`,
    ...format("", record, MAX_RECORD),
    ...reasons.flatMap((reason, at) => ["", ...formatReasonLines(at === 0 ? "Why:" : "And:", reason, style)]),
    ...(rejection.isPartial ? ["", "Not all branches were compared, so another one may get further."] : []),
    "",
    `${style.strong("The last state reached")}, after ${pluralize(steps, "step")}:`,
    ...state.flatMap(({ name, value }) => format(`${sanitize(name)} = `, value)),
  ];
}

function formatReasonLines(title: string, { text, file, line, calls, parts }: FalseConjunct, style: Style): string[] {
  const path = calls.map(({ name, arguments: values }, at) => {
    const list = values
      .map((value) => formatDatum(value))
      .map((each) => (each.length > MAX_ARGUMENT ? "…" : each))
      .join(", ");
    return `${at === 0 ? "in" : "→"} ${sanitize(name)}${list && `(${list})`}`;
  });
  return [
    `${style.strong(title)} \`${formatOneLine(text)}\` is false  ${style.faint(`(${sanitize(file)}:${line})`)}`,
    ...formatPartLines({ parts: parts.filter((part) => part.text !== text) }, style),
    ...fillLines(path, " ", REPORT_WIDTH - 5).map((each) => `     ${each}`),
  ];
}
