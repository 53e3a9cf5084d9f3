import { quoteForShell } from "../base/advised-command.js";
import { present } from "../base/present.js";
import type { Outline } from "../engine/outline.js";
import { languageOf } from "../languages.js";
import { groupDigits, joinBlocks } from "../report/phrases.js";
import { sanitize, truncate } from "../report/printable-text.js";
import type { Coverage } from "./coverage.js";
import { badReplay, listSome, quote, Undetermined } from "./errors.js";
import { ConformanceError, formatFailure } from "./failure.js";
import { follow } from "./follow.js";
import { Graph } from "./graph.js";
import { findMisfit } from "./match-value.js";
import { type Members, toJson } from "./plain-values.js";
import { FailedCall, ProgramDriver } from "./program-driver.js";
import { progressOf } from "./progress.js";
import { repeat } from "./replay.js";
import type { Run } from "./run.js";
import { refuseVacuous } from "./test-program.js";
import { now } from "./time-limit.js";
import { Tour } from "./tour.js";

export interface ProgramOptions {
  /** The program and its arguments. No shell reads them. */
  readonly command: readonly string[];
  /** The words of the user's command before `--`, for the command that repeats a failure. */
  readonly typed: readonly string[];
  /** Seconds for each answer. */
  readonly timeout?: number | undefined;
  readonly replay?: readonly string[] | undefined;
  readonly maxStates?: number | undefined;
}

/** What `conform --program --format json` writes. */
export interface ProgramResult {
  readonly status: "matches" | "fails" | "undecided";
  /** Present if all paths have passed. */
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
const LINGERED = "The program did not exit within `--timeout` after the end of its input, so it was killed.";
const NOT_REPEATED = [
  "A new process did not fail on this path. The program may be random, `start` may keep a part of the old state,",
  "or the program may use a choice that it does not name in `follows`.",
];

/**
 * Starts a program, and tests it as `testProgram` does. The program has ended when this returns or throws.
 *
 * @throws CallError E0793, E0794, E0796 to E0798
 */
export async function checkProgram(model: Outline, options: ProgramOptions): Promise<ProgramResult> {
  const { command, timeout = TIMEOUT_SECONDS, replay, maxStates } = options;
  const engine = languageOf(model).engine(model, []);
  const isCut = (expanded: number): boolean => expanded >= (maxStates ?? Infinity);
  const graph = new Graph(engine, engine.calls(), { isCut: (maxStates ?? replay) === undefined ? undefined : isCut });
  const driver = new ProgramDriver(graph, command, Math.min(Math.ceil(1000 * timeout), MAX_TIMER_MS));
  try {
    const result = await (replay === undefined ? testAll(driver, options) : testPath(driver, replay, options));
    const hasRemark = result.status !== "fails" && driver.child?.hasLingered;
    return hasRemark ? { ...result, report: `${result.report}\n${LINGERED}\n` } : result;
  } catch (error) {
    await driver.close();
    if (!(error instanceof Undetermined)) throw error;
    const cause = error.cause instanceof FailedCall ? [sanitize(`The program ${error.cause.message}`)] : [];
    return { status: "undecided", report: joinBlocks([[`Undecided: ${sanitize(error.problem)}.`, OBSERVE], cause]) };
  }
}

async function testAll(driver: ProgramDriver, options: ProgramOptions): Promise<ProgramResult> {
  const { subject } = driver;
  const tour = new Tour(subject.graph);
  const failed = await follow(subject, tour.plan({}), false, progressOf(tour, now()));
  await driver.close(failed === undefined);
  if (failed === undefined) return resultOfTour(driver, refuseVacuous(subject, tour));
  // A new process shows whether the replay works, and its error output has only this path.
  const first = resultOfFailure(driver, failed.run, options, NOT_REPEATED);
  const again = await repeat(subject, new Tour(subject.graph), present(first.failure).replay).catch((error) => {
    if (!(error instanceof RangeError || error instanceof Undetermined)) throw error;
  });
  await driver.close();
  return again?.failure === undefined ? first : resultOfFailure(driver, again, options);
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
  if (run.failure !== undefined) return resultOfFailure(driver, run, options);
  return { status: "matches", report: "Matches: the replay has passed. No other path was tested.\n" };
}

function resultOfTour({ subject, compared, hasChanged }: ProgramDriver, { report, ...all }: Coverage): ProgramResult {
  const { isComplete, actions, unexplored, reasons } = all;
  const name = sanitize(subject.graph.engine.model.name);
  const uncalled = actions.filter(({ covered }) => covered === 0).map(({ name }) => quote(name));
  const doubt = [
    !hasChanged && "the program's `state` never changed in a step, so it shows no effect of one",
    reasons.ambiguous > 0 && "the answers do not show which steps the program took",
    unexplored > 0 && "the test found no difference, but did not explore all states",
    uncalled.length > 0 && `the test never called ${listSome(uncalled)}, because the program's choices never led there`,
  ].find(Boolean);
  const scope = isComplete ? "in every step" : "in the steps that it took, but it did not take all";
  const heading = doubt ? `Undecided: ${doubt}.` : `Matches: the program follows ${name} ${scope}.`;
  const names = `Compared: ${listSome(compared.map(quote))}.`;
  const advice = reasons.ambiguous > 0 ? [OBSERVE] : uncalled.length > 0 ? [STEER] : [];
  return {
    status: doubt ? "undecided" : "matches",
    coverage: toJson(all) as typeof all,
    report: joinBlocks([[heading, names], report.split("\n"), advice]),
  };
}

function resultOfFailure(
  driver: ProgramDriver,
  run: Run,
  options: ProgramOptions,
  doubt: string[] = [],
): ProgramResult {
  const [heading = [], ...blocks] = formatFailure(run, reasonOf(run, driver.timeout));
  const { kind, replay, actual, expected } = new ConformanceError(run, undefined);
  const { errorLines: stderr, lastRequest } = present(driver.child);
  const calls = options.replay === undefined ? replay.flatMap((call) => ["--replay", call]) : [];
  const words = [...options.typed, ...calls, "--", ...options.command].map((word) => quoteForShell(word));
  const report = joinBlocks([
    [`Fails: ${heading.join("").replace(/^The/, "the")}`],
    ...blocks,
    misfitsOf(run),
    doubt.length > 0 ? doubt : [`The last request: ${truncate(sanitize(lastRequest), 400)}`],
    stderr.length > 0 ? ["The end of the program's standard error:", ...stderr.map(quoteLine)] : [],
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
