import type { Model } from "../../index.js";
import { SpecError } from "../../node/check-file.js";
import { refuseTla, type SpecOptions } from "../../node/compile-file.js";
import { cannotWrite } from "../../node/errors.js";
import { isSameFile, isStandardOutput, refuseUnwritable, writeOutput } from "../../node/files.js";
import { proveInThread } from "../../node/prove-in-thread.js";
import type { ProofOptions } from "../../prove/options.js";
import { formatProofJson } from "../../prove/report/json.js";
import { formatProof } from "../../prove/report/text.js";
import type { ProofProgress, ProofResult } from "../../prove/result.js";
import { sanitize } from "../../report/printable-text.js";
import type { TraceDisplay } from "../../report/trace.js";
import { loadModel, printDiagnostics } from "../compile-file.js";
import { type ExitStatus, status } from "../exit-status.js";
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

const STATUSES = { proved: status.holds, fails: status.fails, undecided: status.incomplete };

export async function runProve(path: string, command: ProveCommand): Promise<ExitStatus> {
  const { smt, format } = command;
  refuseTla("everystep prove", path);
  const model = loadModel(path, command, format);
  if (model === undefined) return status.wrong;
  if (smt !== undefined) refuseOutput(smt, model);
  const result = await proveOrRefuse(model, command);
  if (result === undefined) return status.wrong;
  // If the obligations go to standard output, nothing else is printed there.
  const isPiped = smt !== undefined && isStandardOutput(smt);
  const print = isPiped ? writeError : writeOut;
  const display = { ...command, style: styleFor(isPiped ? process.stderr : process.stdout), source: model.source };
  print(format === "json" ? formatProofJson(result, model.source) : formatProof(result, display));
  if (smt !== undefined) {
    if (result.smt) writeOutput(smt, result.smt);
    else writeError(`The proof ended without obligations, so ${sanitize(smt)} was not written.\n`);
  }
  return STATUSES[result.status];
}

function refuseOutput(path: string, { source }: Model): void {
  refuseUnwritable(path);
  if (path.endsWith(".steps") || isSameFile(path, source.name)) throw cannotWrite(path, "it names a spec");
}

/** If the proof is refused, prints the reasons and returns undefined. */
async function proveOrRefuse(model: Model, command: ProveCommand): Promise<ProofResult | undefined> {
  const { claim: claims, every, constants, time: seconds } = command;
  const interrupt = new Interrupt();
  const line = command.progress || process.stderr.isTTY ? new ThrottledLine() : undefined;
  if (line !== undefined) showPhase("preparing the proof");
  let shown = "";
  // Every change is shown, because the next one may be a minute away.
  const onProgress = ({ activity }: ProofProgress): void => {
    if (activity !== shown) line?.write(sanitize(activity), performance.now() / 1000, true);
    shown = activity;
  };
  try {
    const smt = command.smt !== undefined;
    return await withLessOptimising(
      () => proveInThread(model, { claims, every, constants, seconds, smt, signal: interrupt.signal, onProgress }),
      "solver",
    );
  } catch (error) {
    if (!(error instanceof SpecError)) throw error;
    printDiagnostics(error, command.format);
    return undefined;
  } finally {
    line?.clear();
    interrupt.release();
  }
}
