import { expectsOnlyProofs, unreducedOptions } from "../check/expectations.js";
import { type CheckResult, compareExpectations, type Model } from "../index.js";
import { CallError } from "../node/errors.js";
import {
  findSpecs,
  isStandardOutput,
  pathInCheckout,
  refuseEmptyPath,
  refuseUnwritable,
  writeOutput,
} from "../node/files.js";
import { checkResources, explainDefaultLimit, memoryForRetry, type Resources } from "../node/resource-limits.js";
import { formatTimeLimit, joinWords } from "../report/phrases.js";
import { sanitize } from "../report/printable-text.js";
import { formatJunit, formatOutcome, formatSummary, measureNames, type TestOutcome } from "../report/test-results.js";
import { type ExitStatus, status } from "./exit-status.js";
import type { EngineName, Shard } from "./option-values.js";
import { showPhase } from "./progress.js";
import { Interrupt } from "./supervisor/interrupt.js";
import { checkSupervised } from "./supervisor/supervised-check.js";
import { continueAfterReport, send, termination } from "./supervisor/supervisor-messages.js";
import { quoteForShell, styleFor, writeError, writeOut } from "./terminal.js";
import { doubtsIn, errorsIn, errorText, lineOf, type TestCase, TestFile } from "./test-cases.js";

export interface TestCommand extends Resources {
  readonly junit: string | undefined;
  /** Seconds for each model. */
  readonly time: number | undefined;
  readonly shard: Shard | undefined;
  readonly root: string | undefined;
  readonly symmetry: boolean;
  readonly engine: EngineName | undefined;
}

export async function runTest(paths: readonly string[], command: TestCommand): Promise<ExitStatus> {
  if (command.root !== undefined) refuseEmptyPath(command.root, "--root");
  if (command.junit !== undefined) refuseUnwritable(command.junit);
  checkResources(command.engine, command);
  const files = TestFile.all(findSpecs(paths), command.shard);
  const interrupt = new Interrupt();
  try {
    return await testFiles(files, command, interrupt.signal);
  } finally {
    interrupt.release();
  }
}

async function testFiles(files: readonly TestFile[], command: TestCommand, signal: AbortSignal): Promise<ExitStatus> {
  // If the JUnit report goes to standard output, nothing else is printed there.
  const isJunitPrinted = command.junit !== undefined && isStandardOutput(command.junit);
  const print = isJunitPrinted ? writeError : writeOut;
  const style = styleFor(isJunitPrinted ? process.stderr : process.stdout);
  const column = measureNames(files.flatMap(({ names }) => names));
  const outcomes: TestOutcome[] = [];
  /** The claims that no model checks, by file. */
  const unchecked = new Map<string, readonly string[]>();
  const warnings = new Set<string>();
  let hasInvalidSpec = false;
  let hasFailure = false;
  /** True if this thread has reported for a terminated one. */
  let isTerminated = false;
  const isOver = (): boolean => isTerminated || signal.aborted;
  /** The results of a terminated thread. */
  const before = (termination()?.tested ?? []) as readonly CaseResult[];
  let notRunCount = 0;
  for (const file of files) {
    if (isOver()) {
      notRunCount += file.names.length;
      continue;
    }
    if (process.stderr.isTTY) showPhase(sanitize(file.file));
    for (const each of file.cases(command.root)) {
      if (isOver()) {
        notRunCount += 1;
        continue;
      }
      const previous = before[outcomes.length];
      if (process.stderr.isTTY) showPhase(`${sanitize(each.file)} ${each.model ?? ""}`);
      const tested = previous ?? (await tryCase(each, command, signal));
      const { outcome, hasRun, isUndecided, unnamed = [] } = tested;
      hasInvalidSpec ||= !hasRun;
      hasFailure ||= outcome.failures.length > 0 && !isUndecided;
      if (unnamed.length > 0) unchecked.set(each.file, unnamed);
      if (tested.doubts !== undefined) warnings.add(tested.doubts);
      outcomes.push(outcome);
      if (previous !== undefined) continue;
      send({ kind: "tested", outcome: tested });
      print(`${formatOutcome(outcome, column, style)}\n`);
      if (termination()?.cut === "time") continueAfterReport();
      else isTerminated = termination() !== undefined;
    }
  }
  for (const [file, names] of unchecked) {
    print(`${style.caution("!")} ${sanitize(file)}: no model checks ${joinWords(names.map(sanitize), "or")}\n`);
  }
  for (const text of warnings) print(`\n${text}\n`);
  print(`\n${formatSummary(outcomes, style)}${notRunCount === 0 ? "" : `, ${notRunCount} not run`}\n`);
  const failed = outcomes.find(({ counts, proved, failures }) => counts && proved === undefined && failures.length > 0);
  if (failed !== undefined)
    print(`See: everystep check ${quoteForShell(failed.file)} --model ${failed.model} --continue\n`);
  if (command.junit !== undefined) {
    const reported = outcomes.map((outcome) => ({ ...outcome, file: pathInCheckout(outcome.file) }));
    writeOutput(command.junit, formatJunit(reported));
  }
  if (hasInvalidSpec) return status.wrong;
  if (hasFailure) return status.fails;
  return isOver() ? status.incomplete : status.holds;
}

interface CaseResult {
  readonly outcome: TestOutcome;
  /** False if the spec has errors. */
  readonly hasRun: boolean;
  /** True if the check ended before it could decide the expectations. */
  readonly isUndecided: boolean;
  /** Claims of the spec that no model checks. */
  readonly unnamed?: readonly string[];
  readonly doubts?: string | undefined;
}

/** Runs a case. It fails if the engine does not support the spec. */
async function tryCase(each: TestCase, command: TestCommand, signal: AbortSignal): Promise<CaseResult> {
  try {
    return await runCase(each, command, signal);
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    return notRun(each, errorText(error));
  }
}

function notRun({ file, model, line }: Omit<TestCase, "compilation" | "error">, failure: string): CaseResult {
  return {
    outcome: { file, model, line, failures: [failure], counts: undefined, seconds: 0 },
    hasRun: false,
    isUndecided: false,
  };
}

async function runCase(each: TestCase, command: TestCommand, signal: AbortSignal): Promise<CaseResult> {
  if (each.compilation === undefined) return notRun(each, each.error ?? "");
  const compilation = each.compilation();
  const { model } = compilation;
  const place = { file: each.file, model: each.model, line: lineOf(compilation) };
  if (model === undefined) return notRun(place, errorsIn(compilation) ?? "");
  const searched = expectsOnlyProofs(model.chosen) ? NO_SEARCH : await runSearch(model, command, signal);
  const needsProofs = model.chosen?.proofs !== undefined && searched.failures.length === 0;
  const { isUndecided, ...outcome } = needsProofs ? await addProofs(searched, model, command, signal) : searched;
  const unnamed = model.claims.flatMap((claim) => (claim.unnamed ? [claim.name] : []));
  return { outcome: { ...place, ...outcome }, hasRun: true, isUndecided, unnamed, doubts: doubtsIn(compilation) };
}

type ModelResult = Omit<TestOutcome, "file" | "model"> & Pick<CaseResult, "isUndecided">;

const NO_SEARCH: ModelResult = { failures: [], counts: undefined, seconds: 0, isUndecided: false };

async function runSearch(model: Model, command: TestCommand, signal: AbortSignal): Promise<ModelResult> {
  const { symmetry, engine, time: seconds } = command;
  const options = { continue: true, signal, symmetry, engine, seconds };
  const first = await checkSupervised(model, options, command);
  const memory = memoryForRetry(first, command);
  const result = memory === undefined ? first : await checkSupervised(model, options, { ...command, memory });
  const more = model.chosen && unreducedOptions(result, model.chosen);
  const unreduced = more && (await checkSupervised(model, { ...options, ...more }, command));
  const last = unreduced ?? result;
  const end = reasonForEnd(last, signal);
  const failures = end === undefined ? failuresOf(result, model, unreduced) : [end];
  const origin = explainDefaultLimit(result, command);
  if (failures.length > 0 && origin !== undefined) failures.push(`memory was full. ${origin}`);
  const isUndecided = end !== undefined && last.cut?.kind !== "time";
  return { failures, counts: result.counts, seconds: result.seconds, isUndecided };
}

async function addProofs(
  searched: ModelResult,
  model: Model,
  { time }: TestCommand,
  signal: AbortSignal,
): Promise<ModelResult> {
  // The main thread must not apply the time limit of the search to the proofs.
  send({ kind: "decided" });
  const { testProofs } = await import("./prove/expected-proofs.js");
  const proofs = await testProofs(model, { seconds: time, signal });
  return { ...searched, ...proofs, seconds: searched.seconds + proofs.seconds, isUndecided: signal.aborted };
}

/** Returns what ended a check before it could decide the expectations; undefined if nothing did. */
function reasonForEnd({ cut }: CheckResult, signal: AbortSignal): string | undefined {
  if (cut?.kind === "time") return `not decided within ${formatTimeLimit(cut.seconds)}`;
  if (!signal.aborted && termination() === undefined) return undefined;
  return signal.reason === "memory" || termination()?.cut === "memory" ? "memory ran out" : "interrupted";
}

function failuresOf(result: CheckResult, { chosen }: Model, unreduced: CheckResult | undefined): string[] {
  if (chosen === undefined) return [];
  return compareExpectations(result, chosen, unreduced)
    .filter(({ passed }) => !passed)
    .map(({ text, message }) => `expected \`${text}\`, but ${message}`);
}
