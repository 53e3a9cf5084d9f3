import { formatCommand } from "../../core/base/advised-command.js";
import { joinCode } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import { pluralize } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import { type CallError, callError } from "../../node/errors.js";
import { countCores, measureFreeMemory } from "../../node/free-memory.js";
import { type Budget, budgetsOf, FACTOR, LEAST_SECONDS } from "../../tools/mutate/budget.js";
import type { Mutant } from "../../tools/mutate/mutant.js";
import type { Outcome, Tried } from "../../tools/mutate/outcome.js";
import { describeTotals, formatMutationJson, formatMutationReport, totalsOf } from "../../tools/mutate/report.js";
import type { Original } from "../../tools/mutate/subject.js";
import { findUnbroken, NO_VERDICTS, type Verdicts } from "../../tools/mutate/unbroken.js";
import { type ExitStatus, status } from "../exit-status.js";
import { showPhase, ThrottledLine } from "../progress.js";
import { Interrupt } from "../supervisor/interrupt.js";
import { styleFor, writeError, writeOut } from "../terminal.js";
import type { MutateJob, MutateResult, MutateSetup } from "./mutate-job.js";
import { type PlanOptions, planMutants } from "./mutate-plan.js";
import type { JobOutcome } from "./pool-protocol.js";
import { ProcessPool } from "./process-pool.js";

export interface MutateCommand extends PlanOptions {
  /** Seconds of processor time for each mutant. */
  readonly time: number | undefined;
  readonly maxStates: number | undefined;
  readonly memory: number | undefined;
  readonly workers: number | undefined;
  readonly progress?: boolean;
}

/** Seconds after its limit at which a mutant's process is killed, if one evaluation keeps the search from stopping. */
const OVERTIME = 2;

/** Bytes that a worker needs for a small spec. There are no more workers by default than can have as many. */
const MIN_MEMORY = 512 * 2 ** 20;

type Pool = ProcessPool<MutateJob, MutateResult>;

export async function runMutate(path: string, command: MutateCommand): Promise<ExitStatus> {
  const plan = await planMutants(path, command);
  if (plan === undefined) return status.wrong;
  const { setup, mutants, growing } = plan;
  if (growing !== undefined && command.maxStates === undefined) {
    writeError(describeEndless(growing));
    return status.incomplete;
  }

  using pool = startPool(setup, command);
  using interrupt = new Interrupt();
  interrupt.signal.addEventListener("abort", () => pool.close());
  using line = command.progress || process.stderr.isTTY ? new ThrottledLine() : undefined;
  if (line !== undefined) showPhase("checking the original");
  const first = await pool.run({ budget: { maxStates: command.maxStates }, seconds: Number.POSITIVE_INFINITY });
  const original = originalOf(first);
  if (original.status === "wrong") throw wrongOriginal(path, original);
  if (original.status !== "checked") {
    writeError(`The original has no verdict, so there is no result: ${sanitize(original.reason)}.\n`);
    return status.incomplete;
  }
  const { baselines } = original;
  const { toFailure, rounds } = budgetsOf(baselines, plan.tla !== undefined, command.maxStates);
  const seconds = command.time ?? Math.max(LEAST_SECONDS, FACTOR * first.seconds);
  const ended: Tried[] = [];
  const start = performance.now();
  const showProgress = (describe: () => string): void => {
    const elapsed = (performance.now() - start) / 1000;
    if (line?.isDue(elapsed)) line.write(describe(), elapsed, true);
  };
  const tryMutant = async (mutant: Mutant): Promise<Tried> => {
    const job = { change: { mutant, baselines }, budget: toFailure, seconds };
    const outcome = outcomeOf(await pool.run(job, seconds + OVERTIME));
    ended.push({ mutant, outcome });
    showProgress(() => describeTotals(ended, mutants.length));
    return { mutant, outcome };
  };
  const searchOn = async (mutant: Mutant, claims: readonly string[], budget: Budget): Promise<Verdicts> => {
    const found = await pool.run({ change: { mutant, claims }, budget, seconds }, seconds + OVERTIME);
    const place = `change ${mutants.indexOf(mutant) + 1} of ${mutants.length}`;
    showProgress(() => `trying to break ${pluralize(claims.length, "more claim")}: ${place}`);
    return found.kind === "done" ? (found.value as Verdicts) : NO_VERDICTS;
  };
  const tried = await Promise.all(mutants.map(tryMutant));
  const unbroken = plan.isLab ? undefined : await findUnbroken(present(baselines[0]), tried, rounds, searchOn);
  const report = { ...plan, baselines, tried, unbroken };
  line?.clear();
  const isJson = command.format === "json";
  writeOut(isJson ? formatMutationJson(report) : formatMutationReport(report, styleFor(process.stdout)));
  const totals = totalsOf(report.tried);
  if (totals.unnoticed > 0) return status.fails;
  return totals.undecided + totals["not checked"] > 0 || totals.noticed === 0 ? status.incomplete : status.done;
}

/** The searches of `mutate` do not renumber, so that of the original would never end. */
function describeEndless(growing: readonly string[]): string {
  const reason = `The values of ${joinCode(growing)} grow for ever, and \`mutate\` needs finitely many states.`;
  const hint = "add a `constraint` on them, which leaves larger values untested";
  return `${reason} No change was tried.\nhint: ${hint}\n`;
}

function startPool(setup: MutateSetup, command: MutateCommand): Pool {
  const free = 0.75 * measureFreeMemory().bytes;
  const fitting = Math.max(1, Math.floor(free / (command.memory ?? MIN_MEMORY)));
  const workers = command.workers ?? Math.min(countCores(), fitting);
  const memory = command.memory ?? Math.max(MIN_MEMORY, Math.floor(free / workers));
  return new ProcessPool("mutate", setup, { workers, memory, seconds: Number.POSITIVE_INFINITY });
}

function originalOf(ended: JobOutcome<MutateResult>): Original {
  if (ended.kind === "crash") throw new Error(ended.message);
  if (ended.kind === "done") return ended.value as Original;
  return { status: "limit", reason: ended.kind === "closed" ? "it was interrupted" : `${ended.kind} ran out` };
}

function outcomeOf(ended: JobOutcome<MutateResult>): Outcome {
  if (ended.kind === "done") return ended.value as Outcome;
  if (ended.kind === "closed") return { status: "not checked" };
  const reason = ended.kind === "crash" ? `the check crashed: ${ended.message}` : `${ended.kind} ran out`;
  return { status: "undecided", reason };
}

function wrongOriginal(path: string, wrong: { reason: string; remedy?: string }): CallError {
  const correct = `correct that first: \`${formatCommand("check", path)}\` shows how it happens`;
  const hint = wrong.remedy === undefined ? correct : `${correct}. ${wrong.remedy}`;
  return callError("E0831", `\`${path}\` is wrong without any change: ${wrong.reason}`, hint);
}
