import { type Combination, formatCombination } from "../../core/contracts/language/combinations.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult, Counts } from "../../core/contracts/result.js";
import { formatDuration, joinWords, pluralize } from "../../core/report/phrases.js";
import { groupBy } from "../../core/report/plain-data.js";
import { escapeXml, padToWidth, sanitize, widthOf } from "../../core/report/printable-text.js";
import { plain, type Style } from "../../core/report/style.js";
import { REPORT_WIDTH } from "./fill-lines.js";
import { formatHistoryLines } from "./history/text.js";
import { formatRemarkSentence } from "./remarks/format.js";
import { levelOf } from "./remarks/levels.js";
import type { TestRemark } from "./remarks/of-tests.js";
import { levelOfWarning } from "./remarks/of-warnings.js";

/** The result of one model or one run of a spec in `everystep test`. */
export interface TestOutcome {
  readonly file: string;
  /** Undefined if the spec has errors. */
  readonly model: string | undefined;
  readonly run?: string | undefined;
  /** The values of a model with `N in …`, which has an outcome for each combination. */
  readonly constants?: Combination | undefined;
  /** The steps of the run, as far as it goes. */
  readonly steps?: number | undefined;
  /** The line of the model or the run in the file, or of the first error. */
  readonly line?: number | undefined;
  /** The place itself, if it is in a part or an imported file. `line` is then that of the `include` or `import`. */
  readonly origin?: { readonly file: string; readonly line: number } | undefined;
  /** Unmet expectations, one sentence each. Empty if the model passed. */
  readonly failures: readonly string[];
  /** True if an interrupt has ended a run, or gaps leave a model undecided. Its failures say why. */
  readonly isCutOff?: boolean | undefined;
  readonly counts: Counts | undefined;
  /** The number of `proved` expectations that are met. Absent if the model has none. */
  readonly proved?: number | undefined;
  /** The sizes that the proofs cover: `A for every N >= 2`. */
  readonly ranges?: readonly string[] | undefined;
  /** The steps and claims for which the self-check of a proof reached a limit. */
  readonly unconfirmed?: readonly string[] | undefined;
  /** The claims and other parts of the model that have no verdict, although that fails no test. */
  readonly undecided?: readonly string[] | undefined;
  /** Says that the bound of `memory` cut the search, unless the model expects that with `within`. */
  readonly boundLines?: readonly string[] | undefined;
  /** What qualifies the claims that hold, unless it is among the failures. */
  readonly remarks?: readonly TestRemark[] | undefined;
  readonly seconds: number;
}

type TestName = Pick<TestOutcome, "file" | "model" | "run" | "constants">;

/** A file, a model or a claim that was not tested. */
export interface SkippedTest extends TestName, Pick<TestOutcome, "line" | "origin"> {
  readonly reason: string;
}

type JunitCase = TestOutcome & Partial<Pick<SkippedTest, "reason">>;

/** Formats an outcome: `✓ specs/dijkstra.steps two   825 states, 412 ms`. If it failed, the reasons follow below. */
export function formatOutcome(outcome: TestOutcome, column: number, style: Style): string {
  const hasPassed = outcome.failures.length === 0;
  const name = padToWidth(formatName(outcome), column);
  const work = [
    ...(outcome.counts === undefined ? [] : [pluralize(outcome.counts.states, "state")]),
    ...(outcome.steps === undefined ? [] : [pluralize(outcome.steps, "step")]),
    ...(outcome.proved === undefined ? [] : [`${pluralize(outcome.proved, "claim")} proved`]),
    ...(outcome.failures.length === 0 ? (outcome.ranges ?? []) : []),
  ];
  const ran = work.length === 0 ? "" : `   ${work.join(", ")}, ${formatDuration(outcome.seconds)}`;
  const otherMark = outcome.isCutOff ? style.caution("?") : style.bad("✗");
  const line = `${hasPassed ? style.good("✓") : otherMark} ${name}${style.faint(ran)}`.trimEnd();
  const names = (outcome.unconfirmed ?? []).map(sanitize);
  const notes = names.length === 0 ? [] : [`The proof's self-check is incomplete for ${joinWords(names)}.`];
  if (hasPassed && outcome.undecided?.length) notes.push(`Not decided: ${joinWords(outcome.undecided.map(sanitize))}.`);
  notes.push(...(outcome.boundLines ?? []));
  notes.push(...(outcome.remarks ?? []).filter((remark) => !isOfFile(remark)).map(formatRemark));
  return [line, ...[...outcome.failures, ...notes].map(indent)].join("\n");
}

/** True if the report lists it once, after all models. */
function isOfFile(remark: TestRemark): boolean {
  return levelOfWarning(remark) !== undefined || remark.code === "no model checks";
}

function formatRemark(remark: TestRemark): string {
  return levelOf(remark) === "doubt" ? `! ${remark.message}${remark.place}` : formatRemarkSentence(remark);
}

/** Returns a text for each `linearizable` claim that fails, unless the model expects that. */
export function formatUnexpectedHistories({ claims }: CheckResult, { chosen }: Outline): string[] {
  return claims.flatMap(({ name, history }) => {
    const isExpected = chosen?.expectations.some((each) => each.kind === "fails" && each.claim === name);
    if (history === undefined || isExpected) return [];
    return [`the calls of ${sanitize(name)}:`, ...formatHistoryLines(history, plain, REPORT_WIDTH - 4)].join("\n");
  });
}

/** `3 passed`, `2 passed, 1 failed` */
export function formatSummary(outcomes: readonly TestOutcome[], style: Style): string {
  const open = outcomes.filter(({ isCutOff }) => isCutOff).length;
  const failed = outcomes.filter(({ failures }) => failures.length > 0).length - open;
  const passed = `${outcomes.length - failed - open} passed`;
  const others = [
    ...(failed === 0 ? [] : [style.bad(`${failed} failed`)]),
    ...(open === 0 ? [] : [style.caution(`${open} not decided`)]),
  ];
  return others.length === 0 ? style.good(passed) : [passed, ...others].join(", ");
}

/** Returns the width of the longest name, for `formatOutcome`. */
export function measureNames(names: readonly TestName[]): number {
  return Math.max(0, ...names.map((outcome) => widthOf(formatName(outcome))));
}

export function formatName(test: TestName): string {
  const name = nameOf(test);
  return sanitize(test.file) + (name === undefined ? "" : ` ${sanitize(name)}`);
}

function nameOf({ model, run, constants }: TestName): string | undefined {
  const name = run === undefined ? model : `run ${run}`;
  return constants === undefined ? name : `${name} with ${formatCombination(constants)}`;
}

function indent(text: string): string {
  return text.replace(/^(?=.)/gm, "    ");
}

/** Returns the document of `test --format json`, which docs/cli.md describes. It has the cases of the JUnit file. */
export function formatTestJson(outcomes: readonly TestOutcome[], skipped: readonly SkippedTest[]): string {
  const tests = outcomes.map(({ file, model, run, constants, line, origin, failures, counts, steps, seconds }) => {
    const status = failures.length === 0 ? "passed" : "failed";
    return { file, model, run, constants, line, origin, status, failures, counts, steps, seconds };
  });
  const document = {
    format: "everystep-test",
    version: 1,
    tests,
    skipped: [...outcomes.flatMap(listUndecided), ...skipped],
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

/**
 * Returns a JUnit file with a suite for each spec and a case for each model or run. Each undecided part of a model is
 * a skipped case of its own.
 *
 * Tools that read it show one failure for each case and split class names at dots. They find the source position by
 * `file` and `line` of the case or the suite, or by a line of the failure that looks like one of a stack trace.
 */
export function formatJunit(outcomes: readonly TestOutcome[], skipped: readonly SkippedTest[] = []): string {
  const open = [...outcomes.flatMap(listUndecided), ...skipped];
  const all = [...outcomes, ...open.map((each) => ({ ...each, failures: [], counts: undefined, seconds: 0 }))];
  const suites = groupBy(all, ({ file }) => file);
  const lines = [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="everystep" ${formatTotals(all)}>`,
    ...[...suites].flatMap(([file, cases]) => [
      `  <testsuite name="${escapeXml(file)}" file="${escapeXml(file)}" ${formatTotals(cases)}>`,
      ...cases.flatMap(formatCaseLines),
      "  </testsuite>",
    ]),
    "</testsuites>",
  ];
  return `${lines.join("\n")}\n`;
}

/** True if a file that starts with this text is a JUnit report. */
export function isJunit(start: string): boolean {
  return /^<\?xml [^>]*>\s*<testsuites?\b/.test(start);
}

function listUndecided(outcome: TestOutcome): SkippedTest[] {
  const { file, line, origin, model, constants, undecided = [], unconfirmed = [] } = outcome;
  const place = { file, line, origin, ...(constants && { constants }) };
  const parts = [...undecided, ...unconfirmed.map((name) => `the proof's self-check for ${name}`)];
  return parts.map((part) => ({ ...place, model: `${model}: ${part}`, reason: `not decided: ${part}` }));
}

function formatTotals(outcomes: readonly JunitCase[]): string {
  const skippedCount = outcomes.filter(({ reason }) => reason !== undefined).length;
  const skipped = skippedCount === 0 ? "" : ` skipped="${skippedCount}"`;
  const failures = outcomes.filter((outcome) => outcome.failures.length > 0).length;
  const seconds = outcomes.reduce((sum, outcome) => sum + outcome.seconds, 0);
  return `tests="${outcomes.length}" failures="${failures}" errors="0"${skipped} time="${seconds.toFixed(3)}"`;
}

function formatCaseLines(test: JunitCase): string[] {
  const { failures, seconds, reason, remarks = [] } = test;
  const { file, line = 1 } = test.origin ?? test;
  const name = nameOf(test) ?? "spec";
  const place = `classname="${escapeXml(toClassName(test.file))}" file="${escapeXml(file)}" line="${line}"`;
  const open = `    <testcase name="${escapeXml(name)}" ${place} time="${seconds.toFixed(3)}"`;
  if (reason !== undefined) return [`${open}>`, `      <skipped message="${escapeXml(reason)}"/>`, "    </testcase>"];
  const remarked = remarks.map(formatRemark).map(escapeXml).join("\n");
  const output = remarked === "" ? [] : [`      <system-out>${remarked}</system-out>`];
  if (failures.length === 0) return remarked === "" ? [`${open}/>`] : [`${open}>`, ...output, "    </testcase>"];
  const message = failures.map((failure) => failure.split("\n", 1)[0]).join("; ");
  const text = [...failures.flatMap((failure) => failure.split("\n")), `    at ${name} (${file}:${line}:1)`];
  return [
    `${open}>`,
    `      <failure message="${escapeXml(message)}">${text.map(escapeXml).join("\n")}</failure>`,
    ...output,
    "    </testcase>",
  ];
}

/** Returns `specs.dijkstra` for `specs/dijkstra.steps`. */
function toClassName(file: string): string {
  const names = file.replace(/\.(steps|cfg)$/i, "").split(/[\\/]/);
  return names.filter((name) => name !== "" && !/^\.+$/.test(name)).join(".");
}
