import { createFileCompiler } from "../node/compile-file.js";
import { noTrace } from "../node/errors.js";
import { loadRun, type Run } from "../node/saved-run.js";
import { formatResult } from "../report/format-result.js";
import type { TraceDisplay } from "../report/trace.js";
import { printDiagnostics } from "./compile-file.js";
import { type ExitStatus, status } from "./exit-status.js";
import { explorerSpec, splitConstants } from "./explorer-spec.js";
import { formatHtml } from "./format-html.js";
import type { Format } from "./options.js";
import { styleFor, writeOut } from "./terminal.js";

export interface TraceCommand extends TraceDisplay {
  readonly format: Format;
}

/**
 * Runs `everystep trace FILE`: prints a saved run in any format. The exit status only says if that succeeded.
 *
 * @throws CallError if the file is no saved run, or has no trace
 */
export function runTrace(path: string, { format, ...display }: TraceCommand): ExitStatus {
  const run = loadRun(path);
  const { result, source } = run;
  if (format === "html") return printPage(run);
  const options = {
    style: styleFor(process.stdout),
    ...display,
    source,
    hasWitnesses: true,
    expectedToFail: new Set<string>(),
    isSelectedByName: false,
  };
  const report = formatResult(result, source, format, options);
  if (report === undefined) throw noTrace(path);
  writeOut(report);
  return status.holds;
}

/** A run has no other files. Those that the spec refines are read where it was. */
function printPage({ result, source }: Run): ExitStatus {
  const { text, constants } = splitConstants(source.text);
  const options = { model: result.model, constants };
  const compilation = createFileCompiler(source.name, text, undefined)(options);
  if (compilation.model === undefined) {
    printDiagnostics(compilation, "html");
    return status.wrong;
  }
  writeOut(formatHtml(explorerSpec(source.name, compilation, options), result));
  return status.holds;
}
