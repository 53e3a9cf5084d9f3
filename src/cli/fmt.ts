import { format, Source } from "../index.js";
import { refuseTla } from "../node/compile-file.js";
import { CallError } from "../node/errors.js";
import { findSpecs, readSpec, writeOutput } from "../node/files.js";
import { formatDiagnostics } from "../report/diagnostics.js";
import { pluralize } from "../report/phrases.js";
import { sanitize } from "../report/printable-text.js";
import { type ExitStatus, status } from "./exit-status.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

type Formatting = "unchanged" | "changed" | "invalid";

/**
 * Runs `everystep fmt [PATHS…]`: formats files, or with `check` only lists those that would change. Files with errors
 * stay as they are.
 */
export function runFmt(paths: readonly string[], { check = false }): ExitStatus {
  const files = findSpecs(paths).map((file) => formatFile(file, check));
  const changed = files.filter((each) => each === "changed").length;
  writeOut(`${pluralize(files.length, "file")}, ${changed} ${check ? "not formatted" : "changed"}\n`);
  if (files.includes("invalid")) return status.wrong;
  return check && changed > 0 ? status.fails : status.holds;
}

function formatFile(file: string, isDryRun: boolean): Formatting {
  try {
    refuseTla("everystep fmt", file);
    const text = readSpec(file);
    const source = new Source(file, text);
    const formatted = format(source);
    if ("diagnostics" in formatted) {
      writeError(formatDiagnostics(formatted.diagnostics, source, styleFor(process.stderr)));
      return "invalid";
    }
    if (formatted.text === text) return "unchanged";
    if (!isDryRun) writeOutput(file, formatted.text);
    writeOut(`${isDryRun ? "not formatted" : "formatted"}: ${sanitize(file)}\n`);
    return "changed";
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    writeError(formatDiagnostics([error.diagnostic], undefined, styleFor(process.stderr)));
    return "invalid";
  }
}
