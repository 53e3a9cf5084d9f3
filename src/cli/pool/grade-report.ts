import type { CheckDocument } from "../../check/report/formats/json.js";
import { formatCsvRow } from "../../check/report/formats/table-csv.js";
import { formatJunit, isJunit } from "../../check/report/test-results.js";
import type { DiagnosticJson } from "../../core/report/diagnostics.js";
import { abridgeList, joinWords } from "../../core/report/phrases.js";
import { padToWidth, sanitize, truncate, widthOf } from "../../core/report/printable-text.js";
import { plain, type Style } from "../../core/report/style.js";
import { pathInCheckout } from "../../node/files.js";
import type { Grade, Hint } from "../../tools/lab/lab.js";
import type { Absence } from "./grade-answers.js";
import type { GradeFormat } from "./grade-command.js";

/** A `Grade` as plain data. `crashed`: a bug of Everystep, or a signal, ended the process that graded the answer. */
export interface Verdict extends Pick<Grade, "cause" | "ignored" | "model" | "constants" | "notes"> {
  readonly status: Grade["status"] | Absence["status"] | "crashed";
  readonly diagnostics?: readonly DiagnosticJson[];
  readonly hint?: Pick<Hint, "kind" | "text"> & { readonly result: CheckDocument | undefined };
  /** The diagnostics and the hint for people. */
  readonly details?: string;
}

/** The row of one student. */
export interface GradeRow extends Verdict {
  readonly name: string;
  readonly file: string;
  /** Processor time. */
  readonly seconds: number;
}

const STATUSES = [
  "right",
  "wrong",
  "invalid",
  "limit",
  "unproved",
  "missing",
  "misnamed",
  "unreadable",
  "crashed",
] as const;

/** A longer name does not widen the column of a table. */
const MAX_NAME_WIDTH = 40;

/** Characters of a cause in a row. An answer chooses the names in it. */
const MAX_CAUSE = 300;

/** Number of ignored declarations that a table names. */
const MAX_IGNORED = 3;

export function formatGrades(lab: string, rows: readonly GradeRow[], format: GradeFormat): string {
  switch (format) {
    case "table": {
      const column = measureColumn(rows);
      return rows.map((row) => formatRow(row, column, plain)).join("") + formatTally(rows, plain);
    }
    case "csv":
      return [["name", "score", "status", "model", "cause", "ignored", "file"], ...rows.map(toCells)]
        .map(formatCsvRow)
        .join("");
    case "json":
      return `${JSON.stringify({ format: "everystep-grades", version: 1, lab, answers: rows }, undefined, 2)}\n`;
    case "junit":
      return formatJunit(
        rows.map((row) => ({
          file: pathInCheckout(row.file),
          model: row.name,
          failures: row.status === "right" ? [] : [[`${row.status}: ${remarkOf(row)}`, row.details ?? ""].join("\n")],
          counts: undefined,
          seconds: row.seconds,
        })),
      );
  }
}

/** True if a file that starts with this text is a report, in any format. */
export function isGradeReport(start: string): boolean {
  const table = new RegExp(`^[✓?✗] .*  (${STATUSES.join("|")})\\b|^The solution in .* passes every model`);
  return table.test(start) || /^name,score,status,|^\{\s*"format": "everystep-grades"/.test(start) || isJunit(start);
}

/** True if a teacher has to decide. */
function mayBeRight(status: Verdict["status"]): boolean {
  return status === "limit" || status === "unproved";
}

function toCells({ name, status, model = "", cause, notes = [], ignored, file }: GradeRow): string[] {
  // A spreadsheet reads these two words as truth values.
  const text = /^(true|false)$/i.test(name) ? `'${name}` : name;
  const score = status === "right" ? "1" : mayBeRight(status) ? "" : "0";
  return [text, score, status, model, truncate(cause || notes.join("; "), MAX_CAUSE), ignored.join(", "), file];
}

/** Returns the width of the names, for `formatRow`. */
export function measureColumn(rows: readonly { readonly name: string }[]): number {
  return rows.reduce((max, { name }) => Math.max(max, Math.min(MAX_NAME_WIDTH, widthOf(sanitize(name)))), 0);
}

/** Formats a row of the table, with its details below it. */
export function formatRow(row: GradeRow, column: number, style: Style): string {
  const [mark, paint] =
    row.status === "right" ? ["✓", style.good] : mayBeRight(row.status) ? ["?", style.caution] : ["✗", style.bad];
  const remark = remarkOf(row);
  const status = remark === "" ? paint(row.status) : `${paint(row.status.padEnd("unreadable".length))}  ${remark}`;
  const details = row.details === undefined ? "" : `\n${row.details.replace(/^(?=.)/gm, "    ")}\n\n`;
  return `${paint(mark)} ${padToWidth(sanitize(row.name), column)}  ${status}\n${details}`;
}

/** Returns the cause, the notes, and the changes that had no effect, on one line. */
function remarkOf({ cause, notes = [], ignored }: Verdict): string {
  const listed = abridgeList(ignored, MAX_IGNORED);
  const note = listed.length === 0 ? "" : `ignored changes to ${joinWords(listed)}`;
  const parts = [cause, notes.join("; "), note].filter((part) => part !== "");
  return sanitize(parts.map((part) => truncate(part, MAX_CAUSE)).join("; "));
}

/** Formats the end of the table: `2 right, 1 wrong, 1 missing`. A single row needs none. */
export function formatTally(rows: readonly GradeRow[], style: Style): string {
  if (rows.length === 1) return "";
  const parts = STATUSES.flatMap((status) => {
    const count = rows.filter((row) => row.status === status).length;
    const noted = rows.filter((row) => row.status === status && row.notes !== undefined).length;
    const remark = noted === 0 ? "" : ` (${noted} with a note to read)`;
    return count === 0 && status !== "right" ? [] : [`${count} ${status}${remark}`];
  });
  return `${rows.at(-1)?.details === undefined ? "\n" : ""}${style.strong(parts.join(", "))}\n`;
}
