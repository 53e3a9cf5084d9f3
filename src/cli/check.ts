import type { CheckResult, Model, Profile, Progress } from "../index.js";
import { joinWords } from "../report/phrases.js";
import { sanitize } from "../report/printable-text.js";
import { formatProfile, type TimedProfile } from "../report/profile.js";
import type { TraceDisplay } from "../report/trace.js";
import { formatVerdictLines } from "../report/verdict.js";
import { magnitudeOf } from "../values/domain.js";
import type { CheckFlags } from "./checkpoint-settings.js";
import { compileFile, printDiagnostics, refuseUnknownClaims } from "./compile-file.js";
import { checkpointMissing } from "./errors.js";
import { type ExitStatus, status } from "./exit-status.js";
import { explorerSpec } from "./explorer-spec.js";
import { refuseUnwritable } from "./files.js";
import { formatHtml, formatResult } from "./format-result.js";
import { Interrupt } from "./interrupt.js";
import type { Format } from "./options.js";
import { ProgressLine, showPhase } from "./progress.js";
import { checkResources, checkWithin, explainDefaultLimit, type Resources } from "./resource-limits.js";
import type { CheckpointOptions, ResumableCheck } from "./resumable-check.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

export interface CheckCommand extends CheckFlags, CheckpointOptions, Resources, TraceDisplay {
  /** Seconds. */
  readonly time?: number;
  readonly strict?: boolean;
  readonly why?: boolean;
  readonly format: Format;
  readonly out?: string;
  readonly progress?: boolean;
  readonly profile?: boolean;
}

/** Runs `everystep check FILE`. Without a file, a checkpoint names it. */
export async function runCheck(file: string | undefined, command: CheckCommand): Promise<ExitStatus> {
  if (command.checkpoint === undefined && command.resume === undefined) {
    if (command.every !== undefined) throw checkpointMissing("--every");
    if (command.anew) throw checkpointMissing("--anew");
    return checkFile(file ?? "", command, undefined);
  }
  const { openResumableCheck } = await import("./resumable-check.js");
  const saved = openResumableCheck(file, command);
  try {
    return await checkFile(saved.file, { ...command, ...saved.flags }, saved);
  } finally {
    saved.close();
  }
}

async function checkFile(path: string, command: CheckCommand, saved: ResumableCheck | undefined): Promise<ExitStatus> {
  if (command.out !== undefined) refuseUnwritable(command.out);
  checkResources(command.engine, command);
  if (isProgressShown(command)) showPhase(`reading ${sanitize(path)}`);
  const start = process.uptime();
  const compilation = compileFile(path, command);
  const compile = process.uptime() - start;
  saved?.begin(compilation.texts);
  printDiagnostics(compilation, command.format);
  const { model, source } = compilation;
  if (model === undefined) return status.wrong;
  refuseUnknownClaims(model, command.claims ?? []);
  const { result, profile } = await search(model, command, saved);
  const options = {
    ...command,
    style: styleFor(process.stdout),
    source,
    hasWitnesses: command.claims !== undefined,
    expectedToFail: expectedToFail(model),
    isSelectedByName: command.claims !== undefined,
  };
  const timed = profile && { start, compile, ...profile };
  const report =
    command.format === "html"
      ? formatHtml(explorerSpec(path, compilation, command), result)
      : formatResult(result, source, command.format, options, timed);
  if (command.format !== "text" && command.format !== "json") printVerdict(result, timed);
  if (report === undefined) writeError("There is no trace to show.\n");
  else writeOut(report);
  for (const note of [explainDefaultLimit(result, command), describeGrowth(result, model)]) {
    if (note !== undefined) (command.format === "text" ? writeOut : writeError)(`${note}\n`);
  }
  saved?.printResumeHint(result);
  // The report is already printed, so a run that cannot be saved still has its verdict.
  if (command.out !== undefined) {
    const { saveRun } = await import("./saved-run.js");
    saveRun(command.out, { result, source });
  }
  saved?.finish(result);
  return statusOf(result, command.strict);
}

/** Prints the verdict to standard error, for formats that contain only a trace. */
function printVerdict(result: CheckResult, timed: TimedProfile | undefined): void {
  const style = styleFor(process.stderr);
  writeError(`${formatVerdictLines(result, style).join("\n")}\n`);
  if (timed !== undefined) writeError(formatProfile(timed, style));
}

function isProgressShown({ progress }: CheckCommand): boolean {
  return progress || process.stderr.isTTY;
}

async function search(
  model: Model,
  command: CheckCommand,
  saved: ResumableCheck | undefined,
): Promise<{ readonly result: CheckResult; readonly profile: Profile | undefined }> {
  const interrupt = new Interrupt();
  let profile: Profile | undefined;
  const progress = isProgressShown(command) ? new ProgressLine() : undefined;
  if (progress !== undefined) showPhase("finding the initial states");
  try {
    const options = {
      engine: command.engine,
      claims: command.claims,
      continue: command.continue,
      symmetry: command.symmetry,
      why: command.why,
      maxStates: command.maxStates,
      maxDepth: command.maxDepth,
      seconds: command.time,
      signal: interrupt.signal,
      keeper: saved?.writer,
      from: saved?.from,
      onRestart: (reason: string) => writeError(`The search starts again from the initial states: ${reason}.\n`),
      onProfile: command.profile
        ? (measured: Profile): void => {
            profile = measured;
          }
        : undefined,
      onProgress: (now: Progress) => progress?.show(now),
    };
    const result = await checkWithin(model, options, command);
    return { result, profile };
  } finally {
    progress?.clear();
    interrupt.release();
  }
}

/** Returns the claims that the chosen model expects to fail. A deadlock has the name `deadlock`. */
export function expectedToFail({ chosen }: Model): ReadonlySet<string> {
  const names = chosen?.expectations.flatMap((expected) => {
    if (expected.kind === "deadlock") return ["deadlock"];
    return expected.kind === "fails" ? [expected.claim] : [];
  });
  return new Set(names);
}

/**
 * Returns the exit status. With `isStrict`, findings count as failures, and a pass within constraints as incomplete.
 */
function statusOf(result: CheckResult, isStrict = false): ExitStatus {
  if (result.status === "fails") return status.fails;
  const cutOff = result.findings.filter(({ kind }) => kind === "cut off by a constraint");
  if (isStrict && result.findings.length > cutOff.length) return status.fails;
  if (result.status === "incomplete") return status.incomplete;
  return isStrict && result.claims.some(({ within }) => within.length > 0) ? status.incomplete : status.holds;
}

/** Names the variables and channels that may grow for ever, if the search ended at a limit. */
function describeGrowth({ cut }: CheckResult, { variables }: Model): string | undefined {
  if (cut === undefined || cut.kind === "max-depth") return undefined;
  const names = variables.filter(({ type }) => magnitudeOf(type) === undefined).map(({ name }) => sanitize(name));
  if (names.length === 0) return undefined;
  const verb = names.length === 1 ? "has" : "have";
  return (
    `${joinWords(names)} ${verb} no declared bound. If such a value grows for ever, the search never ends: ` +
    "declare a range or `max`, or add a `constraint`."
  );
}
