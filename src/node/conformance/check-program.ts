import { quoteForShell } from "../../core/base/advised-command.js";
import { present } from "../../core/base/present.js";
import type { Outline } from "../../core/contracts/outline.js";
import { groupDigits, joinBlocks } from "../../core/report/phrases.js";
import { sanitize, truncate } from "../../core/report/printable-text.js";
import { languageOf } from "../../speed/language.js";
import { graphOf } from "./bounds.js";
import type { Child } from "./child.js";
import { type Coverage, coverageOf } from "./coverage.js";
import { badReplay, listSome, quote, Undetermined } from "./errors.js";
import { ConformanceError, formatFailure } from "./failure.js";
import { follow } from "./follow.js";
import { findMisfit } from "./match-value.js";
import { type Members, toJson } from "./plain-values.js";
import { FailedCall, ProgramDriver } from "./program-driver.js";
import { progressOf } from "./progress.js";
import { repeat, replayOf } from "./replay.js";
import type { Run } from "./run.js";
import { isSameFailure, shrink } from "./shrink.js";
import { refuseVacuous } from "./test-program.js";
import { now } from "./time-limit.js";
import { Tour, type TourOptions } from "./tour.js";

export interface ProgramOptions extends Omit<TourOptions, "attempts"> {
  /** The program and its arguments. No shell reads them. */
  readonly command: readonly string[];
  /** The words of the user's command before `--`, for the command that repeats a failure. */
  readonly typed: readonly string[];
  /** Seconds for each answer. */
  readonly timeout?: number | undefined;
  readonly replay?: readonly string[] | undefined;
  readonly maxStates?: number | undefined;
  /** Seconds after which no further step is taken. Long paths use up this and `maxSteps`. */
  readonly time?: number | undefined;
  /** Is called before the program starts. `stop` ends the test with a result, and `kill` ends the program at once. */
  readonly onBegin?: (stop: () => void, kill: () => void) => void;
}

/** What `conform --program --format json` writes. */
export interface ProgramResult {
  readonly status: "matches" | "fails" | "undecided";
  /** Present if all paths so far have passed. */
  readonly coverage?: Omit<Coverage, "report">;
  readonly failure?: {
    /** `error`: the program has reported one, or has ended. */
    readonly kind: "mismatch" | "error" | "timeout";
    /** The values for `--replay`. */
    readonly replay: readonly string[];
    /** For a mismatch: the observed values, and those of the nearest state that the spec allows. */
    readonly actual?: Members | undefined;
    readonly expected?: Members | undefined;
    /** The last lines of the program's standard error. */
    readonly stderr: readonly string[];
  };
  readonly report: string;
}

const TIMEOUT_SECONDS = 5;
const MAX_TIMER_MS = 2 ** 31 - 1;

const OBSERVE = "Put more variables into `state`, or use the choices and name them in `follows`.";
const STEER = "To let the test lead the program there, use the choices and name them in `follows`.";
const ENABLE = "Choose a model or constants that enable every action. `everystep check` shows what blocks one.";
const UNTESTED = "Other orders of calls may have a bug. `--time` sets how long random paths look for one.";
const LINGERED = "The program did not exit within `--timeout` after the end of its input, so it was killed.";
const NOT_REPEATED = [
  "A new process did not fail on this path. The program may be random, `start` may keep a part of the old state,",
  "or the program may use a choice that it does not name in `follows`.",
];

const NOT_SHORTENED = {
  start: "A new process could not start, so the path was not shortened further.",
  other: "A new process failed in another way, so the path may not be the shortest.",
  interrupted: "The test was interrupted, so the path was not shortened further.",
};
const LEFT_BEHIND =
  "The failure may have left a lock file or other data behind. Remove that before you repeat the path.";
const INTERRUPTED: ProgramResult = { status: "undecided", report: "Undecided: the replay was interrupted.\n" };

/**
 * Starts a program, and tests it as `testProgram` does. The program has ended when this returns or throws.
 *
 * @throws CallError E0793, E0794, E0796 to E0798
 */
export async function checkProgram(model: Outline, options: ProgramOptions): Promise<ProgramResult> {
  const { command, timeout = TIMEOUT_SECONDS, replay, maxStates, maxSteps } = options;
  const time = replay === undefined ? options.time : undefined;
  // The time starts at its first use, so the attempt to cover a model without its bounds does not count.
  let begin: number | undefined;
  const isPast = (share: number): boolean => {
    begin ??= now();
    return time !== undefined && now() - begin > 1000 * share * time;
  };
  const isCut = (expanded: number): boolean => expanded >= (maxStates ?? Infinity) || (expanded > 0 && isPast(0.5));
  const hasBudget = (maxStates ?? maxSteps ?? time ?? replay) !== undefined;
  const engine = languageOf(model).engine(model, []);
  const useOfBounds = maxStates !== undefined ? "ignored" : replay ? "replay" : "fallback";
  const graph = graphOf(engine, engine.calls(), { isCut: hasBudget ? isCut : undefined }, useOfBounds);
  const driver = new ProgramDriver(graph, command, Math.min(Math.ceil(1000 * timeout), MAX_TIMER_MS));
  options.onBegin?.(
    () => driver.interrupt(),
    () => driver.child?.kill(),
  );
  try {
    const isLate = (): boolean => driver.isInterrupted || isPast(1);
    const result = await (replay === undefined ? testAll(driver, options, isLate) : testPath(driver, replay, options));
    const hasRemark = result.status !== "fails" && driver.child?.hasLingered && !driver.isInterrupted;
    return hasRemark ? { ...result, report: `${result.report}\n${LINGERED}\n` } : result;
  } catch (error) {
    await driver.close();
    if (!(error instanceof Undetermined)) throw error;
    if (driver.isInterrupted) return INTERRUPTED;
    const { cause, problem } = error;
    const reason = cause instanceof FailedCall ? [sanitize(`The program ${cause.message}`)] : [];
    const blocks = [[`Undecided: ${sanitize(problem)}.`, OBSERVE], reason, cause ? errorOutputOf(driver.child) : []];
    return { status: "undecided", report: joinBlocks(blocks) };
  }
}

async function testAll(driver: ProgramDriver, options: ProgramOptions, isLate: () => boolean): Promise<ProgramResult> {
  const { subject } = driver;
  const begin = now();
  const tour = new Tour(subject.graph);
  const plan = tour.planTest(options, isLate, (options.maxSteps ?? options.time) !== undefined);
  const failed = await follow(subject, plan, false, progressOf(tour, begin)).catch((error) => {
    if (!(driver.isInterrupted && error instanceof Undetermined)) throw error;
  });
  // An interrupt can cause an error or a timeout, but no wrong state.
  if (failed && (!driver.isInterrupted || failed.failure?.kind === "mismatch"))
    return explainFailure(driver, failed, options, begin);
  await driver.close(true);
  tour.endPath();
  return resultOfTour(driver, driver.isInterrupted ? coverageOf(tour) : refuseVacuous(subject, tour));
}

/** Shortens a failing path. A new process then tests the replay, and its error output has only this path. */
async function explainFailure(
  driver: ProgramDriver,
  failed: Run,
  options: ProgramOptions,
  begin: number,
): Promise<ProgramResult> {
  const { subject } = driver;
  // This throws the violation of the protocol.
  if (driver.child?.fault !== undefined) await driver.close();
  // Without a process, the command could not be started.
  if (driver.child === undefined && failed.failure?.kind === "error") throw failed.failure.error;
  let output = outputOf(driver);
  const { run } = await shrink(failed, begin, driver.timeout, () => {
    output = outputOf(driver);
  });
  let again: Run | undefined;
  // The first failure may have spoilt the process, so that shorter paths failed only there.
  for (const each of new Set([run, failed])) {
    await driver.discard();
    again = await repeat(subject, new Tour(subject.graph), replayOf(each)).catch((error) => {
      if (error instanceof RangeError || error instanceof Undetermined) return undefined;
      throw error;
    });
    const own = await driver.discard();
    if (driver.isInterrupted) return resultOfFailure(driver, run, output, options, [NOT_SHORTENED.interrupted]);
    if (again && isSameFailure(failed, again)) return resultOfFailure(driver, again, present(own), options);
  }
  if (again?.failure === undefined) return resultOfFailure(driver, run, output, options, NOT_REPEATED);
  const reason = NOT_SHORTENED[again.made.length === 1 ? "start" : "other"];
  return resultOfFailure(driver, run, output, options, [reason, LEFT_BEHIND]);
}

/** What a report shows of a process. */
type Output = Pick<Child, "errorLines" | "lastRequest">;

function outputOf({ child }: ProgramDriver): Output {
  const { errorLines, lastRequest } = present(child);
  return { errorLines, lastRequest };
}

async function testPath(
  driver: ProgramDriver,
  replay: readonly string[],
  options: ProgramOptions,
): Promise<ProgramResult> {
  const run = await repeat(driver.subject, new Tour(driver.subject.graph), replay).catch((error) => {
    throw error instanceof RangeError ? badReplay(error.message) : error;
  });
  await driver.close(run.failure === undefined);
  if (driver.isInterrupted) return INTERRUPTED;
  if (run.failure !== undefined) return resultOfFailure(driver, run, present(driver.child), options);
  return { status: "matches", report: "Matches: the replay has passed. No other path was tested.\n" };
}

function resultOfTour(driver: ProgramDriver, { report, ...all }: Coverage): ProgramResult {
  const { subject, compared, hasChanged, isInterrupted } = driver;
  const { isComplete, actions, unexplored, reasons } = all;
  const { model } = subject.graph.engine;
  const declared = new Set(subject.graph.calls.signatures.map(([first]) => present(first).name));
  const absent = [...declared].filter((name) => !actions.some((each) => each.name === name));
  const excused =
    absent.length === 0 ? [] : languageOf(model).doubts.flatMap((each) => each.excuse?.(model, absent) ?? []);
  const disabled = absent.filter((name) => !excused.includes(name));
  const idle = disabled.map((name) => ({ name, steps: 0, covered: 0 }));
  const within = subject.graph.bounds ? " within the bounds" : "";
  const name = sanitize(model.name);
  const uncalled = actions.filter(({ covered }) => covered === 0).map(({ name }) => quote(name));
  const doubt = [
    isInterrupted && "the test was interrupted, and had found no difference",
    reasons.budget > 0 &&
      "the test found no difference, but `--max-steps` or `--time` ended it before it had tried every step",
    !hasChanged && "the program's `state` never changed in a step, so it shows no effect of one",
    reasons.ambiguous > 0 && "the answers do not show which steps the program took",
    unexplored > 0 && "the test found no difference, but did not explore all states",
    uncalled.length > 0 && `the test never called ${listSome(uncalled)}, because the program's choices never led there`,
    disabled.length > 0 &&
      `the test never called ${listSome(disabled.map(quote))}, which no state of the model${within} enables`,
  ].find(Boolean);
  const scope = isComplete ? `which took each step${within} at least once` : "but the program did not take all steps";
  const heading = doubt ? `Undecided: ${doubt}.` : `Matches: no difference from ${name} on the tested paths, ${scope}.`;
  const names = compared.length > 0 ? [`Compared: ${listSome(compared.map(quote))}.`] : [];
  const rest = doubt ? [] : [UNTESTED];
  const off = excused.length > 0 ? [`Idle on purpose, and never called: ${listSome(excused.map(quote))}.`] : [];
  const isCut = isInterrupted || reasons.budget > 0 || unexplored > 0;
  const remedy = isCut ? [] : uncalled.length > 0 ? [STEER] : disabled.length > 0 ? [ENABLE] : [];
  const advice = reasons.ambiguous > 0 && !isInterrupted ? [OBSERVE] : remedy;
  return {
    status: doubt ? "undecided" : "matches",
    coverage: toJson({ ...all, actions: [...actions, ...idle] }) as typeof all,
    report: joinBlocks([[heading, ...rest, ...names, ...off], report.split("\n"), advice]),
  };
}

function resultOfFailure(
  driver: ProgramDriver,
  run: Run,
  output: Output,
  options: ProgramOptions,
  doubt: string[] = [],
): ProgramResult {
  const [heading = [], ...blocks] = formatFailure(run, reasonOf(run, driver.timeout));
  const { kind, replay, actual, expected } = new ConformanceError(run, undefined);
  const { errorLines: stderr, lastRequest } = output;
  const calls = options.replay === undefined ? replay.flatMap((call) => ["--replay", call]) : [];
  const words = [...options.typed, ...calls, "--", ...options.command].map((word) => quoteForShell(word));
  const report = joinBlocks([
    [`Fails: ${heading.join("").replace(/^The/, "the")}`],
    ...blocks,
    misfitsOf(run),
    doubt.length > 0 ? doubt : [`The last request: ${truncate(sanitize(lastRequest), 400)}`],
    errorOutputOf(output),
    [`To repeat ${replay.length > 0 ? "only this path" : "the test"}:`, `  ${sanitize(words.join(" "))}`],
  ]);
  const values = toJson(kind === "mismatch" ? { actual, expected } : {}) as object;
  return { status: "fails", failure: { kind, replay, ...values, stderr }, report };
}

/** Returns undefined for a mismatch, which is reported as in `testProgram`. */
function reasonOf({ failure, made }: Run, timeout: number): string[] | undefined {
  const call = sanitize(present(made.at(-1)).edge.call.text);
  if (failure?.kind === "timeout")
    return [
      `The program did not answer ${call} within ${groupDigits(timeout)} ms, the limit of \`--timeout\`.`,
      "It hangs, or it has not written and flushed an answer to this step.",
    ];
  if (failure?.kind !== "error") return undefined;
  if (!(failure.error instanceof FailedCall)) throw failure.error;
  const [first = "", ...others] = failure.error.message.split(/\r?\n/).map(sanitize);
  return [`At ${call}, the program ${first}`, ...others.map(quoteLine)];
}

function errorOutputOf(output: Output | undefined): string[] {
  const lines = output?.errorLines ?? [];
  return lines.length > 0 ? ["The end of the program's standard error:", ...lines.map(quoteLine)] : [];
}

/** Spaces alone would not do: GitHub Actions also obeys an indented `::error::`. */
function quoteLine(line: string): string {
  return `  | ${line}`;
}

/** A value of another type is more often a mistake in the answer than in the program. */
function misfitsOf({ failure }: Run): string[] {
  return (failure?.kind === "mismatch" ? failure.observed : []).flatMap(({ name, of, value }) => {
    const misfit = of.type && findMisfit(value, of.type);
    return misfit ? [`In ${quote(name)}, ${sanitize(misfit.problem)}.`] : [];
  });
}
