import { readFileSync, statSync } from "node:fs";
import { basename } from "node:path";
import { formatCommand } from "../../core/base/advised-command.js";
import { storedReader } from "../../core/base/sources/read-log.js";
import { BUILT_IN_FILES } from "../../core/language/modules/sync.js";
import { otherFiles } from "../../core/language/syntax/spec-graph.js";
import { formatDuration, formatSize, formatTimeLimit } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import { plain } from "../../core/report/style.js";
import { attempt } from "../../node/attempt.js";
import { refuseTla } from "../../node/compile-file.js";
import { type CallError, callError, fileExists } from "../../node/errors.js";
import { createFileReader, isStandardOutput, readSpec, refuseMissingFolder, writeOutput } from "../../node/files.js";
import { type Output, refuseOutput } from "../../node/outputs.js";
import { handoutOf } from "../../tools/lab/handout.js";
import { type Lab, REMARKS_SKIPPED } from "../../tools/lab/lab.js";
import { readLab } from "../../tools/lab/read-lab.js";
import { printDiagnostics } from "../compile-file.js";
import { type ExitStatus, status } from "../exit-status.js";
import { styleFor, writeError, writeOut } from "../terminal.js";
import { findSubmissions, type Submission } from "./grade-answers.js";
import type { GradeFormat } from "./grade-command.js";
import type { GradeJob, GradeSetup } from "./grade-job.js";
import {
  formatGrades,
  formatRow,
  formatTally,
  type GradeRow,
  isGradeReport,
  measureColumn,
  type Verdict,
} from "./grade-report.js";
import { ProcessPool } from "./process-pool.js";

export interface GradeCommand {
  readonly format: GradeFormat;
  readonly output: string | undefined;
  readonly hints: boolean | undefined;
  readonly name: string | undefined;
  /** Seconds of processor time for each answer. */
  readonly time: number;
  readonly isTimeGiven: boolean;
  readonly memory: number;
  readonly workers: number | undefined;
  readonly root: string | undefined;
  readonly handout: boolean | undefined;
}

/** How often an answer is graded again because one evaluation in a test exceeded a limit. */
const MAX_COSTLY = 3;

/** The default time limit in a lab with `@prove`. */
const PROOF_SECONDS = 60;

/** In the folder of a class, such a name would be taken for an answer. */
const REPORT: Output = { isOwn: isGradeReport, isExclusive: true, refusedNames: /\.steps$/i };

type Graded = Verdict & { readonly seconds: number };
type Grader = (job: GradeJob) => Promise<Graded>;

export async function runGrade(path: string, paths: readonly string[], flags: GradeCommand): Promise<ExitStatus> {
  const output = attempt(() => isStandardOutput(flags.output ?? "")) ? undefined : flags.output;
  const lab = loadLab(path, flags);
  if (lab === undefined) return status.wrong;
  const command = { ...flags, output, time: lab.proofs.length === 0 || flags.isTimeGiven ? flags.time : PROOF_SECONDS };
  if (command.handout) return writeHandout(lab, output);
  // A handout has no solution to check. A student who names only that file has written the answer into it.
  const answers = paths.length === 0 && !lab.hasSolution ? [path] : paths;
  const submissions = findSubmissions(answers, { lab: path, wanted: command.name ?? basename(path), output });
  if (answers.length > 0 && submissions.length === 0) throw noAnswers(answers);
  if (output !== undefined) refuseOutput(output, REPORT, [path, ...submissions.map(({ file }) => file)]);
  const isColoured = command.format === "table" && output === undefined && styleFor(process.stdout) !== plain;
  const setup: GradeSetup = { path, text: lab.source.text, files: lab.resolved.files, isColoured };
  using pool = new ProcessPool<GradeJob, Verdict>("grade", setup, { ...command, seconds: command.time });
  const interrupt = (): void => {
    pool.close();
    writeError(`${process.stderr.isTTY ? "\r\u001b[K" : ""}Interrupted, so the report is incomplete or missing.\n`);
    process.exit(status.incomplete);
  };
  process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
  const grader: Grader = (job) => gradeIn(pool, job, command);
  const checked = lab.hasSolution ? checkLab(lab, grader, command, answers.length > 0) : undefined;
  const hasDetails = command.hints ?? submissions.length === 1;
  const pending = submissions.map((submission) => gradeSubmission(submission, hasDetails, grader));
  const seconds = await checked;
  if (seconds !== undefined && answers.length === 0) return reportLab(path, seconds, command);
  const rows = await report(path, submissions, pending, command);
  if (rows.every((row) => row.status === "missing")) throw noAnswers(answers);
  return rows.every((row) => row.status === "right") ? status.done : status.fails;
}

/** Reads a lab, and prints its errors. */
function loadLab(path: string, { root, format }: GradeCommand): Lab | undefined {
  refuseTla("everystep grade", path);
  if (root !== undefined) refuseMissingFolder(root);
  // The lab is compiled several times, and must have the same files each time.
  const texts = new Map<string, string>();
  const readOnce = (file: string): string => texts.getOrInsertComputed(file, () => readSpec(file));
  const read = createFileReader(path, root, readOnce);
  const { lab, diagnostics, source } = readLab(readSpec(path), { name: path, read });
  if (lab === undefined) printDiagnostics({ diagnostics, source }, format);
  return lab;
}

function writeHandout(lab: Lab, output: string | undefined): ExitStatus {
  const text = handoutOf(lab);
  const others = otherFiles({ name: lab.source.name, text }, { read: storedReader(lab.resolved.files) });
  const needed = others.filter((file) => file.text !== BUILT_IN_FILES.get(basename(file.path)));
  if (needed.length > 0) {
    const paths = needed.map(({ path }) => `  ${sanitize(path)}\n`).join("");
    writeError(`The handout needs other files. Hand them out at these paths from its folder:\n${paths}`);
  }
  if (output === undefined) {
    writeOut(text);
    return status.done;
  }
  // An earlier handout cannot be distinguished from an answer.
  const existing = attempt(() => statSync(output));
  if (existing?.isFile() && existing.size > 0 && attempt(() => readFileSync(output, "utf8")) !== text)
    throw fileExists(output);
  writeOutput(output, text);
  return status.done;
}

async function gradeIn(pool: ProcessPool<GradeJob, Verdict>, job: GradeJob, command: GradeCommand): Promise<Graded> {
  const outcome = await pool.run(job);
  const seconds = Math.round(outcome.seconds * 1000) / 1000;
  if (outcome.kind === "done") return { ...outcome.value, seconds };
  const { costly = [] } = job;
  const { stage } = outcome;
  const isInTest = outcome.kind !== "crash" && stage?.isTest;
  if (isInTest && costly.length < MAX_COSTLY) {
    // A later test may show a mistake. But the answer is not right, since a larger machine might fail it in this one.
    const graded = await gradeIn(pool, { ...job, costly: [...costly, stage] }, command);
    if (graded.status !== "right") return graded;
  }
  if (stage?.isDecided) {
    const graded = await gradeIn(pool, { ...job, remarks: false }, command);
    return graded.status === "right" ? { ...graded, notes: [...(graded.notes ?? []), REMARKS_SKIPPED] } : graded;
  }
  // The search for a hint may be what exceeded the limit, and a grade must not depend on it.
  if (job.hasDetails && !isInTest) return gradeIn(pool, { ...job, hasDetails: false }, command);
  if (outcome.kind === "crash")
    return { status: "crashed", cause: `the check crashed: ${outcome.message}`, ignored: [], seconds };
  const limit =
    outcome.kind === "memory"
      ? `${formatSize(command.memory)} of memory`
      : `${formatTimeLimit(command.time)} of processor time`;
  const cause = `not decided within ${limit}${stage === undefined ? "" : ` ${stage.text}`}`;
  return { status: "limit", cause, ignored: [], ...(stage && { model: stage.model }), seconds };
}

async function gradeSubmission(submission: Submission, hasDetails: boolean, grader: Grader): Promise<GradeRow> {
  if (!("text" in submission)) return { ...submission, ignored: [], seconds: 0 };
  const { name, file, text } = submission;
  return { name, file, ...(await grader({ answer: { file, text }, hasDetails })) };
}

/**
 * Grades the solution and the handout's start. Returns the seconds that the solution took.
 *
 * @throws CallError E0820
 */
async function checkLab(lab: Lab, grader: Grader, { time }: GradeCommand, hasAnswers: boolean): Promise<number> {
  const pending = grader({ answer: undefined, hasDetails: false });
  const start = grader({ answer: { file: "handout", text: handoutOf(lab) }, hasDetails: false });
  const solution = await pending;
  // Without Z3, the models and tests still find wrong answers.
  if (solution.status === "unproved" && hasAnswers) warn(`the solution has ${sanitize(solution.cause)}`);
  else if (solution.status !== "right") throw failingSolution(lab, solution);
  for (const note of solution.notes ?? []) warn(`the solution is ${sanitize(note)}`);
  if ((await start).status === "right")
    warn("the unchanged handout is already a right answer: change its `// @start`, or add a model that rejects it");
  if (solution.seconds > time / 2)
    warn(`the solution takes ${formatDuration(solution.seconds)}, so a right answer may need a higher --time`);
  return solution.seconds;
}

function warn(text: string): void {
  writeError(`${styleFor(process.stderr).caution("warning")}: ${text}\n`);
}

/** Reports a call without answers. */
function reportLab(path: string, seconds: number, { format, output }: GradeCommand): ExitStatus {
  const text =
    `The solution in ${sanitize(path)} passes every model, in ${formatDuration(seconds)}.\n` +
    "No answer was given, so only the lab was checked.\n";
  const document = format === "table" ? text : formatGrades(path, [], format);
  if (output === undefined) writeOut(document);
  else writeOutput(output, document);
  if (output !== undefined || format !== "table") writeError(text);
  return status.done;
}

/** Waits for the rows, and writes the report. The table appears row by row. */
async function report(
  path: string,
  submissions: readonly Submission[],
  pending: readonly Promise<GradeRow>[],
  { format, output }: GradeCommand,
): Promise<GradeRow[]> {
  const isTableShown = format === "table" || output !== undefined;
  const showProgress = (text: string): void => void (process.stderr.isTTY && writeError(`\r${text}\u001b[K`));
  const style = styleFor(process.stdout);
  const column = measureColumn(submissions);
  const rows: GradeRow[] = [];
  for (const each of pending) {
    showProgress(`grading answer ${rows.length + 1} of ${pending.length}`);
    const row = await each;
    showProgress("");
    rows.push(row);
    if (isTableShown) writeOut(formatRow(row, column, style));
  }
  writeOut(isTableShown ? formatTally(rows, style) : formatGrades(path, rows, format));
  if (output !== undefined) writeOutput(output, formatGrades(path, rows, format));
  return rows;
}

function failingSolution(
  { source: { name: path }, tests, proofs }: Lab,
  { status, cause, model, constants }: Verdict,
): CallError {
  const values = Object.entries(constants ?? {}).map(([name, text]) => `${name}=${text}`);
  const every = proofs.find((each) => each.model === model)?.every;
  const call = every
    ? formatCommand("prove", path, { "--model": [model], "--every": every })
    : formatCommand("check", path, { "--model": [model], "--const": values, "--continue": true });
  const check = tests.some(({ name }) => name.text === model)
    ? `correct the solution, or the test \`${model}\``
    : `\`${call}\` shows more`;
  const hint = status === "limit" ? "raise `--time` or `--memory`, or make the models smaller" : check;
  return callError("E0820", `the solution in \`${path}\` does not pass its own lab: ${cause}`, hint);
}

function noAnswers(paths: readonly string[]): CallError {
  const where = paths.length === 1 ? `at \`${paths[0]}\`` : `at any of the ${paths.length} paths`;
  const hint = "a student's folder has a file with the name of the lab, or with that of `--name`";
  return callError("E0821", `there is no answer ${where}`, hint);
}
