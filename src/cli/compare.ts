import { defaultEntriesOf } from "../core/base/default-config.js";
import { languageOfFile } from "../core/contracts/language.js";
import type { Outline } from "../core/contracts/outline.js";
import { formatDiagnostics } from "../core/report/diagnostics.js";
import { type CheckResult, check, createStepper, type Stepper } from "../index.js";
import { type FileCompilation, refuseUnknownClaims, type SpecOptions } from "../node/compile-file.js";
import { callError, runOfOtherSpec } from "../node/errors.js";
import { loadRun } from "../node/saved-run.js";
import { type RunOfModel, storiesOf } from "../tools/pictures/two-runs-stories.js";
import { formatTwoRunsSvg } from "../tools/pictures/two-runs-svg.js";
import { firstRunOf } from "../tools/stepping/first-run.js";
import { findIndistinguishable } from "../tools/stepping/indistinguishable.js";
import { replay } from "../tools/stepping/replay.js";
import { describeIndistinguishable, describeReplay, type FirstRun, type TwoRuns } from "../tools/stepping/two-runs.js";
import { formatTwoRuns } from "../tools/stepping/two-runs-text.js";
import { loadFile, printDiagnostics } from "./compile-file.js";
import { type ExitStatus, status } from "./exit-status.js";
import { compileAnySaved, savedSpec } from "./saved-model.js";
import { Interrupt } from "./supervisor/interrupt.js";
import { termination } from "./supervisor/supervisor-messages.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

export interface CompareCommand extends SpecOptions {
  /** A saved run, whose trace is the first run. */
  readonly from?: string | undefined;
  readonly claim?: string | undefined;
  /** The model of the second run. */
  readonly with?: string | undefined;
  readonly view?: string | undefined;
  readonly ends?: string | undefined;
  readonly maxStates?: number | undefined;
  readonly format: "text" | "svg";
}

interface Compared {
  readonly runs: TwoRuns;
  readonly second: RunOfModel | undefined;
  readonly status: ExitStatus;
}

type Saved = ReturnType<typeof loadRun> & { readonly file: string };

/** The first run and its model. The text in a saved run may have errors: a file that it refines may be gone. */
interface Origin {
  readonly run: FirstRun;
  readonly model: Outline | undefined;
  readonly compilation?: FileCompilation<Outline>;
}

/**
 * Runs `everystep compare FILE`: replays a run on another model, or searches for a run with the same views.
 *
 * @throws CallError if the options do not say what to compare, or if there is no first run
 */
export async function runCompare(path: string, given: CompareCommand): Promise<ExitStatus> {
  // The main thread has ended the computation, and there is nothing to report.
  if (termination() !== undefined) return status.incomplete;
  if ((given.view === undefined) !== (given.ends === undefined))
    throw nothingToCompare(
      "`--view` and `--ends` need each other",
      "write `--view 'heard[Zoe]' --ends 'Romanos in Traitors'`",
    );
  const isDeclared = given.view === undefined && given.with === undefined && given.from === undefined;
  const own = isDeclared ? (await loadFile(path, firstOptions(given))).model : undefined;
  if (isDeclared && own === undefined) return status.wrong;
  const declared = own?.chosen?.comparison;
  if (isDeclared && declared === undefined)
    throw nothingToCompare(
      "there is no second run",
      "name another model with `--with`, give `--view` and `--ends`, or write `compare` in the model",
    );
  const command = declared ? { ...given, with: declared.model, view: declared.view, ends: declared.ends } : given;
  const { view, ends: condition = "true", maxStates } = command;
  const saved = command.from === undefined ? undefined : { file: command.from, ...loadRun(command.from) };
  if (saved !== undefined && (saved.result.language ?? "steps") !== languageOfFile(path))
    throw nothingToCompare(
      `\`${saved.file}\` is a run in another language than \`${path}\``,
      "name the spec of the run",
    );
  const other = own && command.with === undefined ? own : (await loadFile(path, secondOptions(command, saved))).model;
  if (other === undefined) return status.wrong;
  using interrupt = new Interrupt();
  const { signal } = interrupt;
  const loaded = command.with === undefined ? other : own;
  const first =
    saved === undefined ? await checkFirst(path, command, loaded, signal) : await loadFirst(path, saved, command);
  if (typeof first === "number") return first;
  const stepper = createStepper(other);
  const compared =
    view === undefined
      ? compareReplay(first, stepper, command.from ?? path)
      : await compareViews(first, stepper, { view, condition, maxStates, signal });
  return typeof compared === "number" ? compared : print(first, compared, command.format, declared?.title);
}

function firstOptions(command: CompareCommand): SpecOptions {
  return { ...command, claims: command.claim === undefined ? undefined : [command.claim] };
}

/** If the command names no model, the question what an observer knows in a saved run is about the model of that run. */
function secondOptions(command: CompareCommand, saved: Saved | undefined): SpecOptions {
  const model = command.with ?? command.model;
  const options = { ...firstOptions(command), config: command.with === undefined ? command.config : undefined };
  if (model !== undefined || saved === undefined || command.view === undefined) return { ...options, model };
  if (saved.input !== undefined) {
    const { config, constants } = saved.input;
    const name = defaultEntriesOf(config) === undefined ? config.name : undefined;
    return { ...options, config: command.config ?? name, constants: { ...constants, ...command.constants } };
  }
  const constants = { ...savedSpec(saved.source).constants, ...command.constants };
  return { ...options, model: saved.result.model, constants };
}

function nothingToCompare(message: string, hint: string): Error {
  return callError("E0725", message, hint);
}

async function checkFirst(
  path: string,
  command: CompareCommand,
  loaded: Outline | undefined,
  signal: AbortSignal,
): Promise<Origin | ExitStatus> {
  const model = loaded ?? (await loadFile(path, firstOptions(command))).model;
  if (model === undefined) return status.wrong;
  const { claim, maxStates } = command;
  if (claim !== undefined) refuseUnknownClaims(model, [claim]);
  const options = { claims: claim === undefined ? undefined : [claim], maxStates, signal };
  let result = await check(model, options);
  // A deadlock or an error may end the check before it decides the claim.
  if (result.status === "fails" && isUndecided(result, claim))
    result = await check(model, { ...options, continue: true });
  const run = firstRunOf(result, claim);
  if (run !== undefined) return { run, model };
  if (result.status !== "incomplete" && !isUndecided(result, claim))
    throw noFirstRun(result.model === undefined ? path : result.model, claim);
  writeError("Incomplete: the check ended before it found a first run.\n");
  return status.incomplete;
}

function isUndecided({ claims }: CheckResult, claim: string | undefined): boolean {
  return claims.some(({ name, status }) => name === claim && status === "undecided");
}

async function loadFirst(path: string, saved: Saved, { claim, root }: CompareCommand): Promise<Origin> {
  const run = firstRunOf(saved.result, claim);
  if (run === undefined) throw noFirstRun(saved.file, claim);
  const { compilation } = await compileAnySaved(path, saved, root);
  return { run, model: compilation.model, compilation };
}

function noFirstRun(name: string, claim: string | undefined): Error {
  const hint =
    "only failed claims and reached `reachable` claims have traces; `save` of `everystep step` stores any run";
  return nothingToCompare(`\`${name}\` has no trace${claim === undefined ? "" : ` of \`${claim}\``}`, hint);
}

function print(first: Origin, compared: Compared, format: CompareCommand["format"], title?: string): ExitStatus {
  const { run, model } = first;
  const { runs, second } = compared;
  if (format === "text") writeOut(formatTwoRuns(runs, styleFor(process.stdout), title));
  else if (model === undefined) return printErrors(first);
  else writeOut(formatTwoRunsSvg(storiesOf(runs, { ...run, model }, second), title ?? `${model.name}: two runs`));
  return compared.status;
}

function printErrors({ compilation }: Origin): ExitStatus {
  if (compilation !== undefined) printDiagnostics(compilation, "text");
  return status.wrong;
}

function compareReplay({ run, model }: Origin, stepper: Stepper<Outline>, origin: string): Compared {
  const replayed = replay(stepper, run.trace, { ...run, of: model });
  if (replayed === undefined) throw runOfOtherSpec(origin, stepper.about.file);
  const runs = describeReplay(run, stepper, replayed);
  const { start, steps, claim } = replayed;
  const isViolated = claim?.status === "violated" && claim.state === steps.length;
  return {
    runs,
    second: { trace: stepper.trace(start, steps), model: stepper.model, claim: isViolated ? claim.name : undefined },
    status: runs.tone === "bad" ? status.fails : runs.tone === "caution" ? status.incomplete : status.done,
  };
}

async function compareViews(
  first: Origin,
  stepper: Stepper<Outline>,
  question: Parameters<typeof findIndistinguishable>[2],
): Promise<Compared | ExitStatus> {
  const { run, model } = first;
  if (run.trace.omitted) throw nothingToCompare("the first steps of the trace are left out", "use a shorter run");
  if (model === undefined) return printErrors(first);
  const result = await findIndistinguishable(createStepper(model), run.trace, { ...question, in: stepper });
  if (result.kind === "fault")
    throw nothingToCompare(
      `the view has no value in state ${result.state}: ${result.fault.message}`,
      "a view needs a value in every state of the first run",
    );
  if (result.kind === "invalid") {
    writeError(formatDiagnostics(result.diagnostics, undefined, styleFor(process.stderr)));
    return status.wrong;
  }
  return {
    runs: describeIndistinguishable(run, stepper, result, question),
    second:
      result.kind === "found" ? { trace: stepper.trace(result.start, result.steps), model: stepper.model } : undefined,
    status: { found: status.done, none: status.fails, undecided: status.incomplete }[result.kind],
  };
}
