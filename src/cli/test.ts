import { basename } from "node:path";
import { compareConfig, expectsOneFailure, joinPastFailure, optionsPastFailure } from "../check/config-test.js";
import { listErrors } from "../check/decide/checks.js";
import { decide } from "../check/decide/decide.js";
import type { Way } from "../check/decide/way.js";
import { expectsOnlyProofs, listSkippedCounts, unreducedOptions } from "../check/expectations.js";
import { type OtherModel, withoutTakenElsewhere } from "../check/further/taken-elsewhere.js";
import type { InternalOptions } from "../check/options.js";
import { isCutByMachine } from "../check/outcome/unfinished.js";
import { describeUnfinishedTest } from "../check/report/advice/unfinished-test.js";
import { listExpectedBounds } from "../check/report/expected-result.js";
import {
  acceptingTextOf,
  applyStrict,
  joinTestRemarks,
  listTestRemarks,
  listUnaccepted,
} from "../check/report/remarks/of-tests.js";
import { shownCountsOf } from "../check/report/remarks/renumbering.js";
import { formatMemoryBoundLines } from "../check/report/steps/memory-bound.js";
import { formatMisfit } from "../check/report/steps/run-verdict.js";
import {
  formatJunit,
  formatName,
  formatOutcome,
  formatSummary,
  formatTestJson,
  formatUnexpectedHistories,
  isJunit,
  measureNames,
  type SkippedTest,
  type TestOutcome,
} from "../check/report/test-results.js";
import { formatUndecided } from "../check/report/verdict/undecided.js";
import { acceptsAnyTrace, compareModel, hasSurprise, isOpenByGaps } from "../check/test-answer.js";
import { formatCommand, type OptionChanges } from "../core/base/advised-command.js";
import type { ChosenModel } from "../core/base/claims.js";
import type { Diagnostic } from "../core/base/diagnostic.js";
import { present } from "../core/base/present.js";
import { allExcluded, type Combination, listAssignments } from "../core/contracts/language/combinations.js";
import { MEMORY } from "../core/contracts/memory/buffers.js";
import type { Outline } from "../core/contracts/outline.js";
import { hasRemark } from "../core/contracts/remark.js";
import { gapsOf } from "../core/contracts/remarks/gap.js";
import { type CheckResult, listSelected } from "../core/contracts/result.js";
import { isStepsModel } from "../core/language/model.js";
import { formatCutReason, formatTimeLimit, joinWords } from "../core/report/phrases.js";
import { sanitize } from "../core/report/printable-text.js";
import type { Style } from "../core/report/style.js";
import { checkWithin } from "../node/check-within.js";
import { describeExclusion, type FileCompilation, inputsOf, type SpecOptions } from "../node/compile-file.js";
import { CANNOT_WRITE, CallError, cannotWrite } from "../node/errors.js";
import { isStandardOutput, pathInCheckout, refuseEmptyPath, writeOutput } from "../node/files.js";
import { reclaimMemory } from "../node/heap-watch.js";
import { type Output, refuseOutput } from "../node/outputs.js";
import {
  checkResources,
  type EngineName,
  explainDefaultLimit,
  memoryForRetry,
  type Resources,
} from "../node/resource-limits.js";
import { compileTest, findTests, type SkippedFile } from "../node/tested-configs.js";
import { readWithin } from "../node/text-memory.js";
import { languageOf } from "../speed/language.js";
import { type ExitStatus, status } from "./exit-status.js";
import type { Shard } from "./option-values.js";
import { longTestPrinter, showPhase } from "./progress.js";
import { readSpec } from "./read-spec.js";
import { followRun } from "./runs/follow-run.js";
import { Interrupt } from "./supervisor/interrupt.js";
import { supervisor } from "./supervisor/supervision.js";
import { continueAfterReport, send, termination } from "./supervisor/supervisor-messages.js";
import { styleFor, writeError, writeOut } from "./terminal.js";
import {
  doubtsIn,
  errorsIn,
  errorText,
  expandCase,
  placeInSpec,
  placeOf,
  readSuites,
  type TestCase,
  type TestSuite,
} from "./test-cases.js";

export interface TestCommand extends Resources, Pick<SpecOptions, "library" | "allowRead" | "env" | "model"> {
  readonly format?: "text" | "json";
  readonly junit: string | undefined;
  /** Seconds for each model. */
  readonly time: number | undefined;
  readonly shard: Shard | undefined;
  readonly root: string | undefined;
  readonly symmetry: boolean;
  readonly strict?: boolean | undefined;
  readonly engine: EngineName | undefined;
}

const JUNIT: Output = { isOwn: isJunit, isExclusive: true };

export async function runTest(paths: readonly string[], command: TestCommand): Promise<ExitStatus> {
  if (command.root !== undefined) refuseEmptyPath(command.root, "--root");
  if (command.junit !== undefined) refuseOutput(command.junit, JUNIT, paths);
  if (command.junit !== undefined && command.format === "json" && isStandardOutput(command.junit))
    throw cannotWrite(command.junit, "the JSON goes there");
  checkResources(command.engine, command);
  const { specs, configs, skipped } = findTests(paths);
  const files = readSuites(specs, configs, command);
  using interrupt = new Interrupt();
  return await testFiles(files, skipped, command, interrupt.signal);
}

async function testFiles(
  files: readonly TestSuite[],
  skipped: readonly SkippedFile[],
  command: TestCommand,
  signal: AbortSignal,
): Promise<ExitStatus> {
  // If a document goes to standard output, nothing else is printed there.
  const hasDocument = command.format === "json" || (command.junit !== undefined && isStandardOutput(command.junit));
  const print = hasDocument ? writeError : writeOut;
  const style = styleFor(hasDocument ? process.stderr : process.stdout);
  let column = measureNames(files.flatMap(({ names }) => names));
  const outcomes: TestOutcome[] = [];
  /** The claims that no model checks, by file. */
  const unchecked = new Map<string, readonly string[]>();
  const warnings = new Set<string>();
  let checkOfFailure: string | undefined;
  let hasInvalidSpec = false;
  let hasFailure = false;
  let hasUndecided = false;
  /** True if this thread has reported for a terminated one. */
  let isTerminated = false;
  const isOver = (): boolean => isTerminated || signal.aborted;
  /** The results of a terminated thread. */
  const before = (termination()?.tested ?? []) as readonly Tried[];
  let count = 0;
  const remaining: TestCase[] = [];
  const excluded: SkippedTest[] = [];
  for (const file of files) {
    if (isOver()) {
      remaining.push(...file.names);
      continue;
    }
    if (process.stderr.isTTY) showPhase(sanitize(file.file));
    const cases = [...file.cases()];
    /** The combinations of the latest model that no assumption has excluded. */
    let allowed = 0;
    for (const [at, each] of cases.entries()) {
      if (isOver()) {
        remaining.push(each);
        continue;
      }
      const previous = before[count++];
      if (process.stderr.isTTY) showPhase(`${sanitize(each.file)} ${each.model ?? ""}`);
      const tested = previous ?? (await tryCase(each, command, signal));
      if (previous === undefined) send({ kind: "tested", outcome: tested });
      if ("combinations" in tested) {
        allowed = tested.combinations.length;
        cases.splice(at + 1, 0, ...expandCase(each, tested.combinations));
        column = Math.max(column, measureNames(cases));
        continue;
      }
      if ("assumption" in tested && --allowed > 0) {
        excluded.push(skip(each, tested.assumption));
        if (previous === undefined) print(formatSkipped(formatName(each), tested.assumption, style));
        continue;
      }
      const checked = "assumption" in tested ? notRun(each, errorText(allExcluded())) : tested;
      const { hasRun, isUndecided, unnamed = [], flags, doubts } = checked;
      const outcome = { ...checked.outcome, ...(each.constants && { constants: each.constants }) };
      hasInvalidSpec ||= !hasRun;
      hasFailure ||= outcome.failures.length > 0 && !isUndecided;
      hasUndecided ||= isUndecided;
      if (unnamed.length > 0) unchecked.set(each.file, unnamed);
      if (doubts !== undefined) warnings.add(doubts);
      if (
        (outcome.counts ?? outcome.steps) !== undefined &&
        outcome.proved === undefined &&
        outcome.failures.length > 0
      )
        checkOfFailure ??= formatCommand("check", each.file, {
          ...flags,
          "--const": listAssignments(each.constants ?? {}),
        });
      outcomes.push(outcome);
      if (previous !== undefined) continue;
      print(`${formatOutcome(outcome, column, style)}\n`);
      if (termination()?.cut === "time") continueAfterReport();
      else isTerminated = termination() !== undefined;
    }
  }
  for (const [file, names] of unchecked) {
    print(`${style.caution("!")} ${sanitize(file)}: no model checks ${joinWords(names.map(sanitize), "or")}\n`);
  }
  for (const { file, reason } of skipped) print(formatSkipped(sanitize(file), reason, style));
  for (const text of warnings) print(`\n${text}\n`);
  print(`\n${formatSummary(outcomes, style)}${remaining.length === 0 ? "" : `, ${remaining.length} not run`}\n`);
  if (checkOfFailure !== undefined) print(`See: ${sanitize(checkOfFailure)}\n`);
  // The reports of all shards together list each skipped file once.
  const ownSkipped = (command.shard?.part ?? 1) === 1 ? skipped : [];
  const untested: SkippedTest[] = [
    ...[...unchecked].flatMap(([file, names]) =>
      names.map((name) => ({ file, model: `claim ${name}`, reason: `no model checks ${name}` })),
    ),
    ...excluded,
    ...remaining.map((each) => skip(each, "not run, because the tests were stopped")),
    ...ownSkipped.map((each) => ({ ...each, model: basename(each.file) })),
  ];
  if (command.format === "json") writeOut(formatTestJson(outcomes, untested));
  if (command.junit !== undefined)
    writeOutput(command.junit, formatJunit(outcomes.map(inCheckout), untested.map(inCheckout)));
  if (hasInvalidSpec) return status.wrong;
  if (hasFailure) return status.fails;
  return isOver() || hasUndecided ? status.incomplete : status.done;
}

function skip({ file, model, run, constants }: TestCase, reason: string): SkippedTest {
  return { file, model, run, constants, reason };
}

function formatSkipped(name: string, reason: string, style: Style): string {
  return `${style.faint(`– ${name}: skipped, ${sanitize(reason)}`)}\n`;
}

function inCheckout<T extends Pick<TestOutcome, "file" | "origin">>(test: T): T {
  const origin = test.origin && { ...test.origin, file: pathInCheckout(test.origin.file) };
  return { ...test, file: pathInCheckout(test.file), origin };
}

interface CaseResult {
  readonly outcome: TestOutcome;
  /** False if the spec has errors. */
  readonly hasRun: boolean;
  /** True if the check ended before it could decide the expectations. */
  readonly isUndecided: boolean;
  /** Claims of the spec that no model checks. */
  readonly unnamed?: readonly string[];
  /** The options with which `check` repeats the search. */
  readonly flags?: OptionChanges;
  readonly doubts?: string | undefined;
}

/** A model with `N in …` first gives its combinations. An assumption may exclude one of these. */
type Tried = CaseResult | { readonly combinations: readonly Combination[] } | { readonly assumption: string };

function findUntested(each: TestCase, compilation: FileCompilation<Outline>): Tried | undefined {
  const [{ combinations }, assumption] = [compilation, each.constants && describeExclusion(compilation)];
  return combinations ? { combinations } : assumption ? { assumption } : undefined;
}

/** Runs a case. It fails if the engine does not support the spec. */
async function tryCase(each: TestCase, command: TestCommand, signal: AbortSignal): Promise<Tried> {
  try {
    return await (each.isConfig ? runConfig : runCase)(each, command, signal);
  } catch (error) {
    // A refused report ends the command.
    if (!(error instanceof CallError) || error.diagnostic.code === CANNOT_WRITE) throw error;
    const { source, span } = error.diagnostic;
    const line = each.isConfig && source?.name === each.file && span ? source.position(span.start).line : each.line;
    return notRun({ ...each, line }, errorText(error));
  }
}

function notRun({ file, model, run, line, origin }: TestCase, failure: string): CaseResult {
  return {
    outcome: { file, model, run, line, origin, failures: [failure], counts: undefined, seconds: 0 },
    hasRun: false,
    isUndecided: false,
  };
}

async function runCase(each: TestCase, command: TestCommand, signal: AbortSignal): Promise<Tried> {
  if (each.compilation === undefined) return notRun(each, each.error ?? "");
  const compilation = each.compilation(each.constants);
  const { model } = compilation;
  const place = { file: each.file, model: each.model, run: each.run, ...placeOf(compilation) };
  if (model === undefined) return findUntested(each, compilation) ?? notRun(place, errorsIn(compilation) ?? "");
  if (each.run !== undefined) return testRun(each, each.run, model, command, signal);
  const searched = expectsOnlyProofs(model.chosen)
    ? withoutSearch(model, model.chosen)
    : await searchVersions(compilation, model.chosen, command, signal, each.others);
  const tested = await addProofs(searched, model, compilation, command, signal);
  const { isUndecided, ...outcome } = settleRemarks(tested, model, command);
  const unnamed = model.claims.flatMap((claim) => (claim.unnamed ? [claim.name] : []));
  const flags = { "--model": [each.model], "--continue": true };
  const doubts = doubtsIn(compilation);
  return { outcome: { ...place, ...outcome }, hasRun: true, isUndecided, unnamed, flags, doubts };
}

async function testRun(
  { file }: TestCase,
  run: string,
  model: Outline,
  command: TestCommand,
  signal: AbortSignal,
): Promise<CaseResult> {
  const { source } = model;
  const declared = present(
    languageOf(model)
      .runs?.declared(model)
      .find(({ name }) => name === run),
  );
  const place = { file, model: model.chosen?.name, run, ...placeInSpec(declared.span, source) };
  const end = reasonForEnd(undefined, signal);
  if (end !== undefined)
    return { outcome: { ...notRun(place, end).outcome, isCutOff: true }, hasRun: true, isUndecided: true };
  const followed = await followRun(run, model, { time: command.time }, signal);
  if ("diagnostics" in followed) return notRun(place, errorsIn({ ...followed, source }) ?? "");
  const { result } = followed;
  const { misfit } = present(result.run);
  const { counts, seconds } = result;
  const failures = misfit ? [formatMisfit(misfit, result)] : result.gaps ? [formatUndecided(result.gaps)] : [];
  const outcome = {
    ...place,
    line: misfit === undefined || misfit.file ? place.line : misfit.line,
    origin: misfit?.file ? { file: misfit.file, line: misfit.line } : place.origin,
    failures,
    counts: undefined,
    isCutOff: misfit ? result.cut?.kind === "interrupted" : result.gaps !== undefined,
    steps: counts.steps,
    seconds,
  };
  return { outcome, hasRun: true, isUndecided: outcome.isCutOff, flags: { "--run": [run] } };
}

async function runConfig(each: TestCase, command: TestCommand, signal: AbortSignal): Promise<Tried> {
  const { file, model: name, constants } = each;
  // Assumptions can take as long as a search, so they have its time limit, and are not evaluated again after that.
  const ended = termination()?.cut;
  if (ended !== undefined) {
    const reason = reasonForEnd(ended === "time" ? { kind: ended, seconds: command.time ?? 0 } : undefined, signal);
    return { ...notRun({ file, model: name }, present(reason)), hasRun: true, isUndecided: ended !== "time" };
  }
  send({ kind: "begun", seconds: command.time, isResumed: false });
  const test = await compileTest(file, { ...command, constants }, readWithin(command.memory, readSpec));
  const { compilation, chosen, line } = test;
  if (command.junit !== undefined) refuseOutput(command.junit, JUNIT, inputsOf(compilation));
  const [{ model, input }, place] = [compilation, { file, model: name, line }];
  if (model === undefined) return findUntested(each, compilation) ?? notRun(place, errorsIn(compilation) ?? "");
  const claims = [...new Set(model.claims.map(({ name }) => name))];
  const searched = expectsOnlyProofs(chosen)
    ? withoutSearch(model, chosen, test.afterSearch)
    : await searchVersions(compilation, chosen, command, signal, [], test.afterSearch);
  const uncheckedAlgorithms = (model.tla?.pluscal ?? [])
    .filter((each) => each.checked === "file" && !compilation.renewed?.files.includes(each.file))
    .map((each) => algorithmIn(each.file));
  const tested = await addProofs(
    withUndecided(searched, uncheckedAlgorithms),
    { ...model, chosen },
    compilation,
    command,
    signal,
  );
  const { isUndecided, flags: ofSearch, ...outcome } = settleRemarks(tested, model, command);
  const isListed = (claim: string) =>
    input?.config.text
      .replace(/\\\*.*/g, "")
      .split(/\s+/)
      .includes(claim);
  const flags = {
    "--claim": claims.every(isListed) ? [] : claims,
    "--continue": !expectsOneFailure(chosen),
    "--reduce": chosen.isReduced === true,
    ...ofSearch,
  };
  return { outcome: { ...place, ...outcome }, hasRun: true, isUndecided, flags, doubts: doubtsIn(compilation) };
}

/** If an algorithm differs from its translation, both must have the verdicts. The counts are those of the file. */
async function searchVersions(
  compiled: FileCompilation<Outline>,
  chosen: ChosenModel | undefined,
  command: TestCommand,
  signal: AbortSignal,
  others: readonly OtherModel[] = [],
  afterSearch: readonly string[] = [],
): Promise<ModelResult> {
  const verdicts = chosen && { ...chosen, expectations: chosen.expectations.filter((each) => !("count" in each)) };
  const { result: decided } = await decide(compiled, TESTS, {
    run: (model, { ofFile }) =>
      ofFile
        ? runSearch(model, verdicts, [], command, signal)
        : runSearch(model, chosen, compiled.diagnostics, command, signal, others),
  });
  const hasViolation = decided.result.claims.some((claim) => claim.status === "fails");
  const excused = decided.pluscal?.filter(({ file, error }) => error && compiled.renewed?.files.includes(file)) ?? [];
  return withUndecided(decided.searched, [
    ...(hasViolation ? afterSearch : []),
    ...excused.map(({ file }) => algorithmIn(file)),
  ]);
}

interface Searched extends Pick<CheckResult, "pluscal"> {
  readonly searched: ModelResult;
  readonly result: CheckResult;
}

/** The way of a test, which *holds* if its expectations are met. */
const TESTS: Way<Searched> = {
  statusOf: ({ searched }) =>
    searched.failures.length === 0 ? "holds" : searched.isUndecided ? "incomplete" : "fails",
  withhold(tested, gaps) {
    // A model that expects a failure, or only counts, rests on the text too.
    const repairs = gapsOf(undefined, gaps).map(({ reason, repair }) => sanitize(`not decided: ${reason}. ${repair}`));
    if (repairs.length === 0 || tested.searched.failures.length > 0) return tested;
    return { ...tested, searched: { ...tested.searched, failures: repairs, isUndecided: true, isCutOff: true } };
  },
  versions: {
    mayGoOn: ({ searched }) => searched.failures.length === 0,
    listErrors: ({ result }) => (isCutByMachine(result.cut) ? [] : listErrors(result)),
    join(worse, other, { isRenewed }) {
      const [ofFile, { searched: algorithm }] = isRenewed ? [other, worse] : [worse, other];
      const { searched } = ofFile;
      const failures = algorithm.failures.map(
        (text) => `in the algorithm, which differs from its translation: ${text}`,
      );
      const remarks = joinTestRemarks(searched.remarks, algorithm.remarks);
      const seconds = searched.seconds + algorithm.seconds;
      return { ...ofFile, searched: { ...searched, failures, remarks, isUndecided: algorithm.isUndecided, seconds } };
    },
  },
};

type ModelResult = Omit<TestOutcome, "file" | "model"> & Pick<CaseResult, "isUndecided" | "flags">;

/** Drops the remarks that the text of the model accepts, and applies `--strict` to the others. */
function settleRemarks(tested: ModelResult, model: Outline, { strict }: TestCommand): ModelResult {
  const remarks = listUnaccepted(tested.remarks ?? [], acceptingTextOf(model));
  if (!strict || tested.failures.length > 0 || tested.isUndecided) return { ...tested, remarks };
  return { ...tested, ...applyStrict(remarks) };
}

/** Returns the result of a model that expects only proofs, before these. */
function withoutSearch(model: Outline, chosen: ChosenModel | undefined, more: readonly string[] = []): ModelResult {
  const deadlock = model.isDeadlockAllowed ? [] : ["deadlock"];
  const names = new Set([...deadlock, ...model.claims.map(({ name }) => name), ...more]);
  for (const { claim } of chosen?.proofs ?? []) names.delete(claim);
  return { failures: [], counts: undefined, seconds: 0, isUndecided: false, undecided: [...names] };
}

function withUndecided(result: ModelResult, more: readonly string[]): ModelResult {
  return { ...result, undecided: [...new Set([...(result.undecided ?? []), ...more])] };
}

function algorithmIn(file: string): string {
  return `the algorithm in ${basename(file)}`;
}

async function runSearch(
  model: Outline,
  chosen: ChosenModel | undefined,
  warnings: readonly Diagnostic[],
  command: TestCommand,
  signal: AbortSignal,
  others: readonly OtherModel[] = [],
): Promise<Searched> {
  const { symmetry, engine, time: seconds } = command;
  const config = isStepsModel(model) ? undefined : chosen;
  const ofConfig = config && { continue: !expectsOneFailure(config), endsAtDeadlock: true, reduce: config.isReduced };
  const options = { continue: true, signal, symmetry, engine, seconds, ...ofConfig };
  const ofTest = {
    ...options,
    tested: chosen,
    maySeekBugs: isStepsModel(model) && acceptsAnyTrace(chosen),
    onKnown: longTestPrinter(model, chosen),
  };
  const first = await checkWithRetry(model, ofTest, command);
  const past = config && optionsPastFailure(first, config);
  const result = past ? joinPastFailure(first, await checkWithRetry(model, { ...options, ...past }, command)) : first;
  const more = chosen && unreducedOptions(result, chosen);
  const unreduced = more && (await checkWithRetry(model, { ...options, ...more }, command));
  const last = isCutByMachine(result.cut) ? result : (unreduced ?? result);
  // The search without the view may find a violation, also if the model accepts that view.
  const isViewOpen =
    languageOf(model).evaluating?.inexactView(model, listSelected(result)) !== undefined &&
    hasRemark(result, "variant unfinished");
  const end = reasonForEnd(last.cut, signal) ?? (isViewOpen ? "not decided: a further search was cut off" : undefined);
  const compared = chosen ? (config ? compareConfig : compareModel)(result, chosen, unreduced) : { failures: [] };
  const failures = end === undefined ? compared.failures : [end, ...describeUnfinishedTest(result, model, chosen)];
  if (failures.length > 0) failures.push(...formatUnexpectedHistories(result, model));
  const isAtLimit = last.cut?.kind === "memory" && last.cut.limit !== undefined;
  if (isAtLimit) failures.push(`memory was full. ${explainDefaultLimit(last, command) ?? "Use more --memory."}`);
  if (last.cut?.kind === "disk") failures.push("Use --spill for another folder, or more --memory.");
  const isByGaps = end === undefined && failures.length > 0 && chosen !== undefined && isOpenByGaps(result, chosen);
  if (isByGaps) failures.push(...new Set(result.gaps?.map(({ repair }) => sanitize(repair))));
  const isInterrupted = isStopped(signal) && last.cut?.kind !== "time" && !(chosen && hasSurprise(result, chosen));
  const shown =
    end === undefined ? await withoutTakenElsewhere(result, others, { signal, symmetry, engine, seconds }) : result;
  const remarks = listTestRemarks(shown, model.source, warnings);
  const ofMemory = listExpectedBounds(result, chosen).includes(MEMORY) ? [] : formatMemoryBoundLines(result);
  const isWithinBounds = result.bounded?.isAlone && result.status !== "fails" && failures.length === 0;
  const boundLines = [...ofMemory, ...(isWithinBounds ? ["Only the runs within its bounds were checked."] : [])];
  const counts = shownCountsOf(result);
  const isOpen = (name: string): boolean =>
    name !== "deadlock" || languageOf(model).advising?.mayDeadlock(model) !== false;
  const undecided = "undecided" in compared ? compared.undecided.filter(isOpen) : undefined;
  const searched = {
    ...compared,
    ...(undecided && { undecided }),
    failures,
    remarks,
    boundLines,
    counts,
    seconds: result.seconds,
    isUndecided: isInterrupted || isByGaps,
    ...(isByGaps && { isCutOff: true }),
    ...(past && { flags: { "--continue": true, "--max-states": result.exact ? [] : [`${counts.states}`] } }),
  };
  return {
    searched: withUndecided(searched, chosen ? listSkippedCounts(result, chosen) : []),
    result,
    pluscal: result.pluscal,
  };
}

/** Searches again if the default limit has ended the search, and the system has more memory free. */
async function checkWithRetry(model: Outline, options: InternalOptions, command: TestCommand): Promise<CheckResult> {
  const first = await checkWithin(model, { ...options, supervisor }, command);
  const memory = memoryForRetry(first, command);
  // Otherwise the next search would begin with full memory.
  if (first.cut?.kind === "memory") await reclaimMemory(first.cut.limit);
  return memory === undefined ? first : checkWithin(model, { ...options, supervisor }, { ...command, memory });
}

async function addProofs(
  searched: ModelResult,
  model: Outline,
  compilation: FileCompilation<Outline>,
  { time, memory }: TestCommand,
  signal: AbortSignal,
): Promise<ModelResult> {
  if (model.chosen?.proofs === undefined || searched.failures.length > 0) return searched;
  // The main thread must not apply the time limit of the search to the proofs.
  send({ kind: "decided" });
  const { testProofs } = await import("./prove/expected-proofs.js");
  const proofs = await testProofs(model, { seconds: time, signal, mayKeepThread: memory === undefined }, compilation);
  const remarks = joinTestRemarks(searched.remarks, proofs.remarks);
  return { ...searched, ...proofs, remarks, seconds: searched.seconds + proofs.seconds, isUndecided: signal.aborted };
}

/** True if all remaining tests are stopped too. */
function isStopped(signal: AbortSignal): boolean {
  return signal.aborted || termination() !== undefined;
}

/** Returns what ended a check before it could decide the expectations; undefined if nothing did. */
function reasonForEnd(cut: CheckResult["cut"], signal: AbortSignal): string | undefined {
  if (cut?.kind === "time") return `not decided within ${formatTimeLimit(cut.seconds)}`;
  if (!isStopped(signal)) return isCutByMachine(cut) ? `not decided: ${formatCutReason(cut)}` : undefined;
  return signal.reason === "memory" || termination()?.cut === "memory" ? "memory ran out" : "interrupted";
}
