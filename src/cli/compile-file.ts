import { isError } from "../core/base/diagnostic.js";
import { languageOfFile } from "../core/contracts/language.js";
import type { Outline } from "../core/contracts/outline.js";
import { formatDiagnostics, formatDiagnosticsJson } from "../core/report/diagnostics.js";
import { sanitize } from "../core/report/printable-text.js";
import { useLanguage } from "../core/report/values.js";
import { compileAnyFile, type FileCompilation, type SpecOptions } from "../node/compile-file.js";
import { readSpec } from "./read-spec.js";
import { send, termination } from "./supervisor/supervisor-messages.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

/** Compiles a file of any language, and prints its diagnostics. The command then prints values in that language. */
export async function loadFile(path: string, options: SpecOptions, format = "text"): Promise<FileCompilation<Outline>> {
  useLanguage(languageOfFile(path));
  const compilation = await compileAnyFile(path, { ...options, onPrint }, readSpec);
  printDiagnostics(compilation, format);
  return compilation;
}

/** Applies `--time` to the compilation of a TLA+ model, whose assumptions can take as long as a search. */
export function limitAssumptions(path: string, seconds: number | undefined): void {
  if (seconds !== undefined && languageOfFile(path) === "tla" && termination() === undefined)
    send({ kind: "assuming", seconds });
}

/** Shows the output of `Print` on standard error, because standard output may be a document. */
export function onPrint(text: string): void {
  // A terminated thread has printed it.
  if (termination() === undefined) writeError(`${sanitize(text)}\n`);
}

/** Prints diagnostics, for people on standard error, for programs on standard output. */
export function printDiagnostics(
  { diagnostics, source }: Pick<FileCompilation<Outline>, "diagnostics" | "source">,
  format: string,
): void {
  // They were printed before the search began.
  if (termination() !== undefined) return;
  if (format === "json" && diagnostics.some(isError)) {
    writeOut(formatDiagnosticsJson(diagnostics, source));
  } else if (diagnostics.length > 0) {
    writeError(formatDiagnostics(diagnostics, source, styleFor(process.stderr)));
  }
}
