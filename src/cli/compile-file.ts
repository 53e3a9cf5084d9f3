import { isError } from "../diagnostic.js";
import type { Compilation, Model } from "../index.js";
import { compileFile, type SpecOptions } from "../node/compile-file.js";
import { formatDiagnostics, formatDiagnosticsJson } from "../report/diagnostics.js";
import { readSpec } from "./read-spec.js";
import { termination } from "./supervisor-messages.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

/** Compiles the spec in a file, and prints its diagnostics. Undefined if it has errors. */
export function loadModel(path: string, options: SpecOptions, format = "text"): Model | undefined {
  const compilation = compileFile(path, options, readSpec);
  printDiagnostics(compilation, format);
  return compilation.model;
}

/** Prints diagnostics, for people on standard error, for programs on standard output. */
export function printDiagnostics({ diagnostics, source }: Compilation, format: string): void {
  // They were printed before the search began.
  if (termination() !== undefined) return;
  if (format === "json" && diagnostics.some(isError)) {
    writeOut(formatDiagnosticsJson(diagnostics, source));
  } else if (diagnostics.length > 0) {
    writeError(formatDiagnostics(diagnostics, source, styleFor(process.stderr)));
  }
}
