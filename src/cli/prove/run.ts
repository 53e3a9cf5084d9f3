import type { Decided } from "../../check/decide/decision.js";
import { withoutAccepted } from "../../check/report/remarks/of-warnings.js";
import type { TraceDisplay } from "../../check/report/trace.js";
import type { Outline } from "../../core/contracts/outline.js";
import { sanitize } from "../../core/report/printable-text.js";
import { SpecError } from "../../node/check-file.js";
import { type FileCompilation, inputsOf, type SpecOptions } from "../../node/compile-file.js";
import { isStandardOutput, writeOutput } from "../../node/files.js";
import { type Output, refuseOutput, SPEC_NAME } from "../../node/outputs.js";
import { type ProvedVersion, proveVersions } from "../../node/prove-versions.js";
import type { ProofOptions } from "../../tools/prove/options.js";
import { formatProofJson } from "../../tools/prove/report/json.js";
import { formatProof, formatSettled } from "../../tools/prove/report/text.js";
import type { ProofProgress, ProofResult } from "../../tools/prove/result.js";
import { loadFile, printDiagnostics } from "../compile-file.js";
import { type ExitStatus, exitStatusOf, status } from "../exit-status.js";
import { showPhase, ThrottledLine } from "../progress.js";
import { Interrupt } from "../supervisor/interrupt.js";
import { withLessOptimising } from "../supervisor/optimiser.js";
import { styleFor, writeError, writeOut } from "../terminal.js";

export interface ProveCommand extends SpecOptions, TraceDisplay, Pick<ProofOptions, "every"> {
  readonly claim: readonly string[] | undefined;
  readonly time: number | undefined;
  readonly smt: string | undefined;
  readonly format: "text" | "json";
  readonly why?: boolean;
  readonly progress?: boolean;
}

const OBLIGATIONS: Output = {
  isOwn: (start) => start.startsWith("; The obligations of "),
  isExclusive: true,
  refusedNames: SPEC_NAME,
};

export async function runProve(path: string, command: ProveCommand): Promise<ExitStatus> {
  const { smt, format, claim: claims, every = [] } = command;
  const compilation = await loadFile(path, { ...command, claims, varying: [every].flat() }, format);
  const { model } = compilation;
  if (model === undefined) return status.wrong;
  if (smt !== undefined) refuseOutput(smt, OBLIGATIONS, inputsOf(compilation));
  const proved = await proveOrRefuse(compilation, command);
  if (proved === undefined) return status.wrong;
  const [{ result }, { source }] = [proved, proved.compilation];
  // If the obligations go to standard output, nothing else is printed there.
  const isPiped = smt !== undefined && isStandardOutput(smt);
  const print = isPiped ? writeError : writeOut;
  const display = { ...command, style: styleFor(isPiped ? process.stderr : process.stdout), source, outline: model };
  const warnings = withoutAccepted(compilation.diagnostics, command.pluscal);
  print(format === "json" ? formatProofJson(result, source, warnings) : formatProof(result, display, warnings));
  if (smt !== undefined) {
    if (result.smt) writeOutput(smt, result.smt);
    else writeError(`The proof ended without obligations, so ${sanitize(smt)} was not written.\n`);
  }
  return exitStatusOf(proved);
}

/** If the proof is refused, prints the reasons and returns undefined. */
async function proveOrRefuse(
  compilation: FileCompilation<Outline>,
  command: ProveCommand,
): Promise<ProvedVersion | undefined> {
  const { claim: claims, every, constants, why, time: seconds } = command;
  using interrupt = new Interrupt();
  using line = command.progress || process.stderr.isTTY ? new ThrottledLine() : undefined;
  if (line !== undefined) showPhase("preparing the proof");
  let shown = "";
  // Every change is shown, because the next one may be a minute away.
  const onProgress = ({ activity }: ProofProgress): void => {
    if (activity !== shown) line?.write(sanitize(activity), performance.now() / 1000, true);
    shown = activity;
  };
  // Standard output has only the final report, which a program may read.
  const onSettled = (result: Decided<ProofResult>): void => writeError(formatSettled(result, styleFor(process.stderr)));
  try {
    const smt = command.smt !== undefined;
    const options = { claims, every, constants, seconds, smt, why, signal: interrupt.signal, onProgress };
    return await withLessOptimising(() => proveVersions(compilation, options, onSettled));
  } catch (error) {
    if (!(error instanceof SpecError)) throw error;
    printDiagnostics(error, command.format);
    return undefined;
  }
}
