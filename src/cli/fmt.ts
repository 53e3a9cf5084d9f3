import { realpathSync } from "node:fs";
import { importGraph } from "../core/base/sources/import-graph.js";
import { includesIn, specOfPart } from "../core/language/syntax/references.js";
import { formatDiagnostics } from "../core/report/diagnostics.js";
import { pluralize } from "../core/report/phrases.js";
import { sanitize } from "../core/report/printable-text.js";
import { format, Source } from "../index.js";
import { attempt } from "../node/attempt.js";
import { refuseTla } from "../node/compile-file.js";
import { CallError } from "../node/errors.js";
import { createFileReader, findSpecs, readSpec, writeOutput } from "../node/files.js";
import { type ExitStatus, status } from "./exit-status.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

type Formatting = "unchanged" | "changed" | "invalid";

/**
 * Runs `everystep fmt [PATHS…]`: formats files, or with `check` only lists those that would change. Files with errors
 * stay as they are.
 */
export function runFmt(paths: readonly string[], { check = false }): ExitStatus {
  const parts = new Set<string>();
  const named = findSpecs(paths);
  const files = named.map((file) => formatFile(file, check, parts));
  const changed = files.filter((each) => each === "changed").length;
  writeOut(`${pluralize(files.length, "file")}, ${changed} ${check ? "not formatted" : "changed"}\n`);
  const skipped = filesOutside(named, parts).map((part) => `  ${sanitize(part)}\n`);
  if (skipped.length > 0)
    writeOut(`\`fmt\` does not follow \`include\`, so name these parts or their folder too:\n${skipped.join("")}`);
  if (files.includes("invalid")) return status.wrong;
  return check && changed > 0 ? status.fails : status.done;
}

/** Returns the existing files among `others` that are none of `files`, each once. */
function filesOutside(files: readonly string[], others: Iterable<string>): readonly string[] {
  const realPathOf = (path: string) => attempt(() => realpathSync.native(path));
  const seen = new Set([undefined, ...files.map(realPathOf)]);
  return [...others].filter((other) => !seen.has(realPathOf(other)) && seen.add(realPathOf(other)));
}

/** Adds the parts that the file includes, directly or not, to `parts`. */
function formatFile(file: string, isDryRun: boolean, parts: Set<string>): Formatting {
  try {
    refuseTla("everystep fmt", file);
    const text = readSpec(file);
    const [, ...included] = importGraph({ name: file, text }, includesIn, { read: createFileReader(file, undefined) });
    for (const part of included) if (specOfPart(part.text ?? "") !== undefined) parts.add(part.name);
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
