import { Source } from "../../base/source.js";
import { storedReader } from "../../base/sources/read-log.js";
import { selectClaims } from "../../check/select-claims.js";
import type { Model } from "../../index.js";
import { isLab } from "../../lab/marks.js";
import { readLab } from "../../lab/read-lab.js";
import { solutionOf } from "../../mutate/lab-subject.js";
import { type Mutant, mutantsOf } from "../../mutate/mutants.js";
import type { Outcome, Tried } from "../../mutate/outcome.js";
import { describeTotals, formatMutationJson, formatMutationReport, totalsOf } from "../../mutate/report.js";
import type { Original } from "../../mutate/subject.js";
import { compileFile, refuseTla, refuseUnknownClaims, type SpecOptions } from "../../node/compile-file.js";
import { type CallError, callError } from "../../node/errors.js";
import { countCores, measureFreeMemory } from "../../node/free-memory.js";
import { sanitize } from "../../report/printable-text.js";
import { parse } from "../../steps/syntax/parse.js";
import { printDiagnostics } from "../compile-file.js";
import { type ExitStatus, status } from "../exit-status.js";
import { showPhase, ThrottledLine } from "../progress.js";
import { readSpec } from "../read-spec.js";
import { Interrupt } from "../supervisor/interrupt.js";
import { quoteForShell, styleFor, writeError, writeOut } from "../terminal.js";
import type { MutateJob, MutateSetup } from "./mutate-job.js";
import type { JobOutcome } from "./pool-protocol.js";
import { ProcessPool } from "./process-pool.js";

export interface MutateCommand extends SpecOptions {
  readonly claim: readonly string[] | undefined;
  /** Seconds of processor time for each mutant. */
  readonly time: number | undefined;
  readonly maxStates: number | undefined;
  readonly memory: number | undefined;
  readonly workers: number | undefined;
  readonly format: "text" | "json";
  readonly progress?: boolean;
}

/** By default, a mutant may take `factor` times the time and the states of the original, and at least these. */
const LIMITS = { factor: 10, seconds: 10, states: 200_000 };

/** Seconds after its limit at which a mutant's process is killed, if one evaluation keeps the search from stopping. */
const OVERTIME = 2;

/** Bytes that a worker needs for a small spec. There are no more workers by default than can have as many. */
const MIN_MEMORY = 512 * 2 ** 20;

type Pool = ProcessPool<MutateJob, Original | Outcome>;

export async function runMutate(path: string, command: MutateCommand): Promise<ExitStatus> {
  refuseTla("everystep mutate", path);
  const compilation = compileFile(path, command, readSpec);
  printDiagnostics(compilation, command.format);
  if (compilation.model === undefined) return status.wrong;
  const { model, constants, claim: claims } = command;
  const [text = ""] = compilation.texts;
  const setup = { name: path, text, files: compilation.model.tree.files, isLab: isLab(text), model, constants, claims };
  const source = new Source(path, text);
  const mutants = setup.isLab ? mutantsOfLab(setup, command) : mutantsOfSpec(source, compilation.model, claims);
  if (mutants === undefined) return status.wrong;
  if (mutants.length === 0) throw nothingToMutate(`\`${path}\` has no step or initial value to change`);

  const pool = startPool(setup, command);
  const interrupt = new Interrupt();
  interrupt.signal.addEventListener("abort", () => pool.close());
  const line = command.progress || process.stderr.isTTY ? new ThrottledLine() : undefined;
  try {
    if (line !== undefined) showPhase("checking the original");
    const first = await pool.run({ maxStates: command.maxStates, seconds: Number.POSITIVE_INFINITY });
    const original = originalOf(first);
    if (original.status === "wrong") throw wrongOriginal(path, original.reason);
    if (original.status !== "checked") {
      writeError(`The check of the original did not end, so there is no result: ${sanitize(original.reason)}.\n`);
      return status.incomplete;
    }
    const { baselines } = original;
    const states = Math.max(...baselines.map((each) => each.states));
    const maxStates = command.maxStates ?? Math.max(LIMITS.states, LIMITS.factor * states);
    const seconds = command.time ?? Math.max(LIMITS.seconds, LIMITS.factor * first.seconds);
    const ended: Tried[] = [];
    const start = performance.now();
    const tryMutant = async (mutant: Mutant): Promise<Tried> => {
      const outcome = outcomeOf(
        await pool.run({ change: { mutant, baselines }, maxStates, seconds }, seconds + OVERTIME),
      );
      ended.push({ mutant, outcome });
      const elapsed = (performance.now() - start) / 1000;
      if (line?.isDue(elapsed)) line.write(describeTotals(ended, mutants.length), elapsed, true);
      return { mutant, outcome };
    };
    const report = { source, isLab: setup.isLab, baselines, tried: await Promise.all(mutants.map(tryMutant)) };
    line?.clear();
    const isJson = command.format === "json";
    writeOut(isJson ? formatMutationJson(report) : formatMutationReport(report, styleFor(process.stdout)));
    const totals = totalsOf(report.tried);
    if (totals.unnoticed > 0) return status.fails;
    return totals.undecided + totals["not checked"] > 0 || totals.noticed === 0 ? status.incomplete : status.holds;
  } finally {
    line?.clear();
    pool.close();
    interrupt.release();
  }
}

function mutantsOfSpec(source: Source, model: Model, claims: readonly string[] | undefined): readonly Mutant[] {
  refuseUnknownClaims(model, claims ?? []);
  if (claims === undefined && selectClaims(model, claims).length === 0) {
    const subject = model.claims.length === 0 ? `\`${source.name}\` has` : `the model \`${model.chosen?.name}\` names`;
    const hint = "add a claim, or use `--claim deadlock` to rely on deadlocks and assertions alone";
    throw nothingToMutate(`${subject} no claim that could notice a change`, hint);
  }
  const { spec } = parse(source);
  return spec === undefined ? [] : mutantsOf(spec, source, undefined, storedReader(model.tree.files));
}

/** Returns undefined after printing the errors of a lab. */
function mutantsOfLab(setup: MutateSetup, { format }: MutateCommand): readonly Mutant[] | undefined {
  const { name, text, model, claims, constants = {} } = setup;
  if (model !== undefined || claims !== undefined || Object.keys(constants).length > 0)
    throw callError("E0832", "a lab is checked with all its models", "leave out `--model`, `--const` and `--claim`");
  const { lab, diagnostics, source } = readLab(text, { name, read: storedReader(setup.files) });
  printDiagnostics({ diagnostics, source }, format);
  if (lab?.hasSolution === false)
    throw nothingToMutate(`\`${name}\` is a handout, and has no solution to change`, "name the teacher's file");
  return lab && mutantsOf(lab.spec, lab.source, solutionOf(lab), lab.read);
}

function startPool(setup: MutateSetup, command: MutateCommand): Pool {
  const free = 0.75 * measureFreeMemory().bytes;
  const fitting = Math.max(1, Math.floor(free / (command.memory ?? MIN_MEMORY)));
  const workers = command.workers ?? Math.min(countCores(), fitting);
  const memory = command.memory ?? Math.max(MIN_MEMORY, Math.floor(free / workers));
  return new ProcessPool("mutate", setup, { workers, memory, seconds: Number.POSITIVE_INFINITY });
}

function originalOf(ended: JobOutcome<Original | Outcome>): Original {
  if (ended.kind === "crash") throw new Error(ended.message);
  if (ended.kind === "done") return ended.value as Original;
  return { status: "limit", reason: ended.kind === "closed" ? "it was interrupted" : `${ended.kind} ran out` };
}

function outcomeOf(ended: JobOutcome<Original | Outcome>): Outcome {
  if (ended.kind === "done") return ended.value as Outcome;
  if (ended.kind === "closed") return { status: "not checked" };
  const reason = ended.kind === "crash" ? `the check crashed: ${ended.message}` : `${ended.kind} ran out`;
  return { status: "undecided", reason };
}

function nothingToMutate(message: string, hint?: string): CallError {
  return callError("E0830", message, hint);
}

function wrongOriginal(path: string, reason: string): CallError {
  const hint = `correct that first: \`everystep check ${quoteForShell(path)}\` shows how it happens`;
  return callError("E0831", `\`${path}\` is wrong without any change: ${reason}`, hint);
}
