import type { Decided } from "../../check/decide/decision.js";
import { formatResult, selectionOf } from "../../check/report/formats/format-result.js";
import { isFigureFormat, isOfKind } from "../../check/report/formats/formats.js";
import { firstTraceOf } from "../../check/report/titled-traces.js";
import { formatVerdictLines } from "../../check/report/verdict/lines.js";
import { present } from "../../core/base/present.js";
import { languageOfFile } from "../../core/contracts/language.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { runOfOtherModel, unknownRun } from "../../core/language/errors/runs.js";
import { sanitize } from "../../core/report/printable-text.js";
import { filesOf } from "../../node/compile-file.js";
import { CallError, onlyForSteps, replayOfSteps } from "../../node/errors.js";
import { refuseOutput, SAVED_RUN } from "../../node/outputs.js";
import { saveRun } from "../../node/saved-run.js";
import { type CheckCommand, printReport } from "../check.js";
import { loadFile, printDiagnostics } from "../compile-file.js";
import { type ExitStatus, exitStatusOf, status } from "../exit-status.js";
import { acceptColumns, printFigure } from "../figures.js";
import { formatHtml } from "../format-html.js";
import { readSpec } from "../read-spec.js";
import { Interrupt } from "../supervisor/interrupt.js";
import { termination } from "../supervisor/supervisor-messages.js";
import { styleFor, writeError, writeOut } from "../terminal.js";
import { testsIn } from "../test-cases.js";
import { followRun } from "./follow-run.js";
import { listLeastBounds } from "./least-bounds.js";

/** Runs `everystep check FILE --run NAME`: follows one run, and shows it in any format. */
export async function checkRun(file: string, given: CheckCommand & { readonly run: string }): Promise<ExitStatus> {
  const { run: name, format, out } = given;
  if (languageOfFile(file) === "tla") throw onlyForSteps("--run", file, "`everystep step` walks through a TLA+ module");
  if (format === "tlc") throw replayOfSteps();
  if (termination() !== undefined) return stopped(name);
  if (out !== undefined) refuseOutput(out, SAVED_RUN, [file]);
  const tests = testsIn(file, readSpec(file), given.root);
  const declared = tests.find(({ run }) => run === name);
  const command = { ...given, model: given.model ?? declared?.model };
  const compilation = await loadFile(file, command, format);
  const { model, source, diagnostics: warnings } = compilation;
  if (model === undefined || !acceptColumns(model, command)) return status.wrong;
  const runs = tests.flatMap(({ run }) => run ?? []);
  if (declared === undefined) throw new CallError(unknownRun(name, runs));
  if (command.model !== undefined && command.model !== (declared.model ?? compilation.models[0]))
    throw new CallError(runOfOtherModel(name, command.model));
  const interrupt = new Interrupt();
  const followed = await followRun(name, model, command, interrupt.signal).finally(() => interrupt.release());
  if ("diagnostics" in followed) {
    printDiagnostics({ diagnostics: followed.diagnostics, source }, format);
    return status.wrong;
  }
  const result = withBounds(followed.result, model);
  if (!isOfKind(format, "result")) writeError(`${formatVerdictLines(result, styleFor(process.stderr)).join("\n")}\n`);
  const options = { ...command, style: styleFor(process.stdout), source, warnings, ...selectionOf(model, undefined) };
  let hasRightColumns = true;
  if (isFigureFormat(format)) hasRightColumns = printFigure(firstTraceOf(result), format, command, () => model);
  else if (format === "html") writeOut(await formatHtml(file, compilation, command, result));
  else printReport(formatResult(result, source, format, options));
  if (out !== undefined) saveRun(out, { result, source, ...filesOf(compilation) });
  if (!hasRightColumns) return status.wrong;
  return exitStatusOf(followed);
}

function withBounds(result: Decided<CheckResult>, model: Outline): Decided<CheckResult> {
  const run = present(result.run);
  // The last claim of a walk has all its steps.
  const bounds = run.misfit ? undefined : listLeastBounds(model, present(result.claims.at(-1)?.trace));
  return bounds ? { ...result, run: { ...run, bounds } } : result;
}

function stopped(name: string): ExitStatus {
  const reason = termination()?.cut === "memory" ? "memory ran out" : "it was interrupted";
  writeError(`The run ${sanitize(name)} is not decided: ${reason}.\n`);
  return status.incomplete;
}
