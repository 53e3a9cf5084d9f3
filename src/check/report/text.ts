import { type ChosenModel, isRefinement } from "../../core/base/claims.js";
import type { Source } from "../../core/base/source.js";
import { WIDE_STEP } from "../../core/contracts/note.js";
import { type HasRemarks, listRemarks, type Remark, subjectOf, withoutRemarks } from "../../core/contracts/remark.js";
import {
  caveatCodeOf,
  listFindings,
  listLeadingCaveats,
  undecidedCaveatOf,
} from "../../core/contracts/remarks/caveat.js";
import type { CheckResult, ClaimResult, FaultResult, NamedValue, Trace } from "../../core/contracts/result.js";
import type { RunVerdict } from "../../core/contracts/runs/run.js";
import { abridgeList, formatAfterSteps, joinBlocks, joinWords } from "../../core/report/phrases.js";
import { hasForm } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import { formatBrief, inLanguage } from "../../core/report/values.js";
import { hasFinder } from "../../core/verdict/trace.js";
import type { Decided } from "../decide/decision.js";
import { type AdviceOptions, adviseOnClaim } from "./advice/after-check.js";
import { adviseOnUnchecked } from "./advice/command.js";
import { formatHuntedActions } from "./advice/hunt.js";
import { adviseOnRun } from "./advice/to-run.js";
import { advice } from "./advice.js";
import { formatBlockedLines, formatDeadlockNotes } from "./blocked-steps.js";
import {
  type ClaimSelection,
  countOthersIfAllHold,
  formatClaimLines,
  formatClaimName,
  inOrderOfTraces,
  isOnlyFailure,
} from "./claims.js";
import { wordsOf } from "./doubt-words/index.js";
import { failsAsExpected, formatHoldingModel, hasOtherConstants, listExpectedBounds } from "./expected-result.js";
import { formatWhyLines } from "./explain-violation.js";
import { fillLines, fits, REPORT_WIDTH, wrapWords } from "./fill-lines.js";
import { foldRepeats, formatFindingLines, formatNoteLines } from "./findings.js";
import { formatHistoryLines } from "./history/text.js";
import { formatFairnessLines, formatWhen } from "./loop-fairness.js";
import { describeAvoidance, formatNoReturnLines } from "./point-of-no-return.js";
import { formatRejectionLines } from "./rejected-log.js";
import { formatCaveatSentence, formatRemarkSentence } from "./remarks/format.js";
import { acceptingTextOf } from "./remarks/of-tests.js";
import type { Warning } from "./remarks/of-warnings.js";
import { formatRemarkSections } from "./remarks/placement.js";
import type { RemarkedResult } from "./remarks/remarks.js";
import { holdsWithoutConstraints } from "./remarks/renumbering.js";
import { describeRising } from "./rising-loop.js";
import { formatFaultLines } from "./runtime-errors.js";
import { formatLegend } from "./steps/legend.js";
import { formatMemoryBoundLines } from "./steps/memory-bound.js";
import { formatStrictLines } from "./strict.js";
import { firstTraceOf, groupByTrace } from "./titled-traces.js";
import { formatTraceLines, type SourceDisplay, type TraceOptions } from "./trace.js";
import { listShownNotes } from "./unchecked-claims.js";
import { hasOnlyAssumptions } from "./verdict/headline.js";
import { formatVerdictLines } from "./verdict/lines.js";

export interface ReportOptions extends ClaimSelection, SourceDisplay, Pick<AdviceOptions, "outline"> {
  /** True if the traces of `reachable` claims that hold are shown. */
  readonly hasWitnesses: boolean;
  /** The model, if its comment and its expectations apply. */
  readonly chosen?: ChosenModel | undefined;
  /** True if findings count as failures. */
  readonly strict?: boolean;
  /** The warnings about the spec, without those that the user has accepted. */
  readonly warnings?: readonly Warning[] | undefined;
  /** True with `--why`: the report then lists the failures for which it cannot compute a point of no return. */
  readonly why?: boolean | undefined;
  /** True if the reader has the command line. */
  readonly hasCommands?: boolean;
  /** True for a failure whose trace the reader has just seen. */
  readonly isShownAbove?: ((failure: ClaimResult | FaultResult) => boolean) | undefined;
}

/** Formats the report of `check`. Traces come first and the verdict last, because a terminal shows the end. */
export function formatCheck(result: Decided<CheckResult>, options: ReportOptions): string {
  return inLanguage(result.language, () => {
    if (result.run !== undefined) return formatRun(result.run, result, options);
    const { style, chosen, full, strict, warnings = [] } = options;
    const isExpected = failsAsExpected(result, chosen);
    const { rejection } = result;
    const explained = full ? undefined : rejection;
    const above = [...result.claims, ...result.faults].filter((each) => options.isShownAbove?.(each));
    const faults = result.faults.filter((each, at) => !explained?.faults.includes(at) && !above.includes(each));
    const shown = result.claims.filter((claim, at) => isShown(claim, options) && !explained?.claims.includes(at));
    const ordered = inOrderOfTraces(result).filter((claim) => shown.includes(claim) && !above.includes(claim));
    const display = { ...options, holding: countOthersIfAllHold(result) };
    // The comment of a model that expects another result follows the verdict.
    const hasComment = isExpected || (chosen?.expectations.length === 0 && chosen.proofs === undefined);
    // It describes the shortest trace, which that of a search for bugs need not resemble.
    const commented = hasComment && !hasFinder(result) ? shown.find(({ status }) => status === "fails") : undefined;
    const bounds = full || strict ? [] : listExpectedBounds(result, chosen);
    const isCutOffShown = full || strict || mayRestOnBounds(result);
    const isViewInVerdict = result.status === "holds" && result.cut === undefined;
    const mayRestOnView = result.exact || [result, ...result.claims].some(({ status }) => status.startsWith("holds"));
    const isViewShown = full || strict || (mayRestOnView && !isViewInVerdict);
    const remarked = withoutRemarks(result, ({ code }) => code === "view exact" && !isViewShown && !mayRestOnView);
    const notes = listShownNotes(result, full).filter(
      // The lines of the verdict name what grows.
      ({ code, details }) =>
        full || (code === "search slowed" ? details?.name === WIDE_STEP : code !== "variable grows"),
    );
    const isFolded = result.language === "tla" && !full && !strict;
    const isUntaken = ({ code, details }: Remark): boolean =>
      isFolded && code === "step never taken" && details?.isOfAlgorithm === true;
    const findings = foldRepeats(listFindings(result), isUntaken, "never taken")
      .filter((each) => each.code !== "view assumed" || isViewShown || (mayRestOnView && !each.details?.isUnexplained))
      .filter(
        (each) => each.code !== "cut off by a constraint" || (isCutOffShown && !bounds.includes(subjectOf(each))),
      );
    const claims =
      isExpected && !full ? result.claims.filter(({ status }) => status !== "not selected") : result.claims;
    const hasTable = !hasOnlyAssumptions(result) && (full || !isOnlyFailure(result));
    const [headline, ...basis] = formatVerdictLines(result, style, {
      isExpected,
      isFull: full,
      warnings,
      source: options.source,
    });
    const [first = [], ...others] = formatClaimBlocks(ordered, display, (claim) =>
      claim === commented ? chosen?.doc : undefined,
    );
    const toRun = options.hasCommands && !isExpected ? adviseOnRun(result) : [];
    const faultBlocks = faults.map((fault) => formatFaultLines(fault, options));
    const blocks = [
      rejection === undefined ? [] : formatRejectionLines(rejection, style, full),
      formatHeadingLines(result, style, options.source),
      above.length > 0 ? ["The trace above is still the shortest known."] : [],
      ...faultBlocks,
      [...first, ...toRun.map((line) => style.faint(line))],
      ...others,
      formatLegend([...faults, ...ordered], [...faultBlocks, first, ...others].flat()).map(style.faint),
      ...formatCrashBlocks(result, options),
      ...formatRemarkBlocks(remarked, options, {
        notes: formatNoteLines(notes, options.source, style, full),
        findings: formatFindingLines(findings, result, options.source, style),
      }),
      formatSection("Steps of the hunt", formatHuntedActions(result, style, full), style),
      formatSection("Claims", hasTable ? formatClaimLines({ ...result, claims }, options, style) : [], style),
      options.hasCommands && !options.isSelectedByName ? adviseOnUnchecked(result, options.outline) : [],
      [
        [headline, ...(isExpected ? formatHoldingModel(chosen) : [])].join(" "),
        ...basis,
        ...formatBoundLines(result.status === "holds" && !holdsWithoutConstraints(result) ? bounds : []),
        ...(result.status === "holds" ? formatMemoryBoundLines(result) : []),
        ...(strict ? formatStrictLines(result, warnings, style, acceptingTextOf(options.outline)) : []),
        ...formatMissingNoReturnLines(result, options),
      ],
    ];
    return joinBlocks(blocks);
  });
}

function formatRun({ name, doc, misfit }: RunVerdict, result: Decided<CheckResult>, options: ReportOptions): string {
  const { style } = options;
  const trace = firstTraceOf(result)?.trace;
  const title = style.strong(`The run ${sanitize(name)}${misfit === undefined ? "" : ", as far as it goes"}`);
  const lines = trace === undefined ? [] : formatTraceLines(trace, options);
  return joinBlocks([
    formatHeadingLines(result, style, options.source),
    [title, ...(doc?.split("\n").map(sanitize) ?? [])],
    lines,
    formatLegend([{ trace }], lines).map(style.faint),
    formatVerdictLines(result, style),
  ]);
}

/** A larger bound keeps every counterexample. It can decide a claim, or reach a state that seems unreachable. */
function mayRestOnBounds({ status, claims, exact }: CheckResult): boolean {
  const isOpen = (claim: ClaimResult): boolean =>
    claim.status === "fails"
      ? claim.trace === undefined || claim.trace.arbitrary === true
      : claim.status === "undecided" && exact;
  return status !== "fails" || claims.some(isOpen);
}

/** Formats the evidence of general remarks, the notes and the findings. Each section begins with the given lines. */
export function formatRemarkBlocks(
  result: RemarkedResult,
  options: SourceDisplay,
  { notes = [], findings = [] }: Partial<Record<"notes" | "findings", readonly string[]>> = {},
): string[][] {
  const own = formatRemarkSections(result, options);
  return [
    ...listRemarks("general", result).flatMap((remark) => formatEvidenceBlocks(remark, options)),
    formatSection("Notes", [...notes, ...own.notes], options.style),
    formatSection("Findings", [...findings, ...own.findings], options.style),
  ];
}

/** Formats the first trace of a remark, or with `full` all of them, and its repair. */
export function formatEvidenceBlocks(remark: Remark, options: SourceDisplay): string[][] {
  const { claims = [], faults = [], premise, model } = remark.evidence ?? {};
  // The check of that model shows the trace, which would distract from a step that is atomic on purpose.
  if (model !== undefined && remark.repair !== undefined && !options.full)
    return [fillAdvice(`${formatRemarkSentence(remark)} ${sanitize(remark.repair.advice)}`)];
  const message = premise === undefined ? remark.message : `${premise}, this would happen`;
  const title = options.style.caution(formatRemarkSentence({ ...remark, message }));
  const blocks = [
    ...claims.map((claim) => formatClaimBlock(claim, { ...options, outline: undefined })),
    ...faults.map((fault) => formatFaultLines(fault, options)),
  ].filter((block) => block.length > 0);
  const traces = (options.full ? blocks : blocks.slice(0, 1)).map((block) => [title, ...block]);
  return remark.repair === undefined ? traces : [...traces, fillAdvice(sanitize(remark.repair.advice))];
}

function formatBoundLines(names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return [`A run that leaves the constraint ${joinWords(names.map(sanitize), "or")} is not checked any further.`];
}

/** Keeps the lines of a comment if they fit, and otherwise fills its paragraphs. */
function formatCommentLines(comment: string | undefined): string[] {
  const width = REPORT_WIDTH - 2;
  return (comment?.split("\n\n") ?? []).flatMap((paragraph) => {
    const lines = paragraph.split("\n").map(sanitize);
    const filled = lines.every((line) => fits(line, width)) ? lines : wrapWords(lines.join(" "), width);
    return filled.map((line) => `  ${line}`);
  });
}

function formatMissingNoReturnLines(result: CheckResult, { why, style }: ReportOptions): string[] {
  if (!why) return [];
  const names = result.claims.flatMap((claim) =>
    claim.status === "fails" && claim.trace !== undefined && claim.choices === undefined
      ? [formatClaimName(claim)]
      : [],
  );
  if (names.length === 0) return [];
  if (hasFinder(result)) return [style.faint("--why needs a failure that the search itself has found.")];
  const kinds = "invariants, step invariants, deadlock, assertions and errors";
  return [style.faint(`--why finds the last chance to avoid failures of ${kinds}, not of ${joinWords(names, "or")}.`)];
}

/** Longer values of constants are truncated in a heading. */
const MAX_CONSTANT_LENGTH = 60;
/** The first fields of a longer record say little. */
const MAX_RECORD_LENGTH = 30;
const MAX_DATA_FILES = 8;

function formatConstant({ name, value }: NamedValue): string {
  const text = formatBrief(value, MAX_CONSTANT_LENGTH);
  const isFolded = hasForm(value, "record") && text.length > MAX_RECORD_LENGTH;
  return `${sanitize(name)} = ${isFolded ? `${text[0]}…${text.at(-1)}` : text}`;
}

/** Returns the heading: `DijkstraMutex, model two with N = 2`. */
export function formatHeadingLines(
  head: Pick<CheckResult, "spec" | "model" | "constants" | "derivedConstants" | "dataFiles" | "defaultConfig">,
  style: Style,
  source?: Source,
): string[] {
  const { spec, model, constants, derivedConstants = [], dataFiles = [], defaultConfig = [] } = head;
  const isChanged = hasOtherConstants(source);
  const chosen = model === undefined ? "" : `, ${isChanged ? "based on " : ""}model ${sanitize(model)}`;
  const values = constants.filter(({ name }) => !derivedConstants.includes(name)).map(formatConstant);
  const files = abridgeList(dataFiles.map(sanitize), MAX_DATA_FILES);
  const read = files.length === 0 ? "" : `, reading ${joinWords(files)}`;
  const given = values.length === 0 ? "" : ` with ${values.join(", ")}`;
  const taken = defaultConfig.length === 0 ? "" : ` (no .cfg: using ${defaultConfig.map(sanitize).join(", ")})`;
  return [style.strong(sanitize(spec)) + (isChanged ? given + chosen : chosen + given) + read + taken];
}

function formatSection(title: string, lines: readonly string[], style: Style): string[] {
  return lines.length === 0 ? [] : [style.strong(title), ...lines];
}

function isShown({ status, kind, trace }: ClaimResult, { hasWitnesses: witnesses }: ReportOptions): boolean {
  if (trace === undefined) return false;
  return status === "fails" || (witnesses && kind === "reachable");
}

/** Formats several claims. Those with the same counterexample follow each other, and only the first shows it. */
export function formatClaimBlocks(
  claims: readonly ClaimResult[],
  options: TraceOptions & AdviceOptions,
  commentOf?: (claim: ClaimResult) => string | undefined,
): string[][] {
  return groupByTrace(claims).flatMap((group) =>
    group.map((claim) => formatClaimBlock(claim, options, commentOf?.(claim), group)),
  );
}

/**
 * Formats a claim with its counterexample or witness, and the reasons.
 *
 * @param comment that of the model
 * @param group the claims that share the trace
 */
export function formatClaimBlock(
  claim: ClaimResult,
  options: TraceOptions & AdviceOptions,
  comment?: string,
  group: readonly ClaimResult[] = [claim],
): string[] {
  const { style } = options;
  const name = formatClaimName(claim);
  if (claim.trace === undefined) return [];
  const states = claim.trace.states.length;
  const claimed = claim.doc && claim.status === "fails" ? `It claims: ${claim.doc}` : claim.doc;
  const doc = [...formatCommentLines(comment), ...formatCommentLines(claimed).map(style.faint)];
  const where = formatWhere(claim, states - 1);
  const why = claim.why && formatWhyLines(name, claim.why, where, style, claim.trace);
  const reason = why === undefined ? formatReasonLines(claim, style) : ["", ...why];
  const note = claim.kind === "always possible" && claim.reason !== undefined ? [sanitize(claim.reason)] : [];
  const deadlock =
    claim.why === undefined && claim.kind === "deadlock" ? ["", formatDeadlock(claim, states - 1, options)] : [];
  const marked = formatMark(claim, claim.trace);
  const fair = formatFairnessLines(claim.trace, style, options.full);
  const { choices } = claim;
  const causes = group.flatMap((each) => (each.why ? [each.why, ...each.why.parts] : []));
  const claimReads = group.every(({ why }) => why?.reads) ? group.flatMap(({ why }) => why?.reads ?? []) : undefined;
  const display = { ...options, marked, choices, explanation: claim.why, causes: claim.why && causes, claimReads };
  const [first = claim] = group;
  const traceText =
    first === claim
      ? formatTraceLines(claim.trace, display, claim.induction?.error?.step)
      : [`  The trace is the same as for ${first.kind === "deadlock" ? "the deadlock" : formatClaimName(first)}.`];
  const noReturn = choices === undefined ? [] : formatNoReturnLines(choices, states, describeAvoidance(claim), style);
  const suggested = adviseOnClaim(claim, options).flatMap(({ text }) => fillAdvice(text));
  const induction = formatInductionLines(claim, style);
  return [
    formatTitle(claim, claim.trace, style),
    ...doc,
    "",
    ...(claim.history === undefined ? [] : [...formatHistoryLines(claim.history, style), ""]),
    ...traceText,
    ...reason,
    ...note,
    ...fair,
    ...formatRisingLines(claim.trace, style),
    ...deadlock,
    ...formatBlockedLines(claim.waits ?? [], style, options.full),
    ...(claim.kind === "deadlock" ? formatDeadlockNotes(claim.trace) : []),
    ...(suggested.length === 0 ? [] : ["", ...suggested]),
    ...noReturn,
    ...induction,
  ];
}

function formatRisingLines(trace: Trace, style: Style): string[] {
  const head = "Loop:";
  const lines = describeRising(trace).flatMap((sentence) => wrapWords(sentence, REPORT_WIDTH - head.length - 1));
  return lines.map((line, at) => `${at === 0 ? style.strong(head) : " ".repeat(head.length)} ${line}`);
}

/** Code stays on one line, to be copied. */
export function fillAdvice(text: string): string[] {
  return fillLines(text.match(/(?:`[^`]*`|\S)+/g) ?? [], " ", REPORT_WIDTH);
}

interface CrashDisplay extends SourceDisplay {
  /** True if the traces are those of the repaired spec. */
  readonly isRepaired?: boolean;
}

/** Formats the traces of the caveats on crashes and calls, and their repairs. */
export function formatCrashBlocks(result: HasRemarks, options: CrashDisplay): string[][] {
  return listLeadingCaveats(result).flatMap((caveat) => {
    const traces = formatCrashTraces(caveat, options);
    if (caveat.repair === undefined) return traces;
    const undecided = undecidedCaveatOf(caveatCodeOf(caveat), result);
    const sentences = [...(undecided ? [formatCaveatSentence(undecided)] : []), sanitize(caveat.repair.advice)];
    return [...traces, sentences.flatMap(fillAdvice)];
  });
}

/** Formats the first counterexample of a caveat, or with `full` all of them. */
export function formatCrashTraces({ code, evidence }: Remark, options: CrashDisplay): string[][] {
  const { claims = [], faults = [] } = evidence ?? {};
  const { style, full } = options;
  const shown = (blocks: string[][]): string[][] => (full ? blocks : blocks.slice(0, 1));
  const rule = wordsOf(code).rule?.(options);
  if (rule === undefined) return shown(claims.map((claim) => formatCrashOnlyLines(claim, options)));
  // The usual advice would be about a spec that the user has not written.
  const format = (claim: ClaimResult): string[] => formatClaimBlock(claim, { ...options, outline: undefined });
  const blocks = [
    ...claims.filter((claim) => claim.kind !== "deadlock").map(format),
    ...faults.map((fault) => formatFaultLines(fault, options)),
    ...claims.filter((claim) => claim.kind === "deadlock").map(format),
  ];
  const condition = style.caution(`${rule}, this would happen.`);
  return shown(blocks).map((block) => [condition, ...block]);
}

function formatCrashOnlyLines(claim: ClaimResult, options: TraceOptions): string[] {
  const { trace, why } = claim;
  if (trace === undefined || why === undefined) return [];
  const { style } = options;
  const name = formatClaimName(claim);
  const where = `${formatWhere(claim, trace.states.length - 1)} without a crash`;
  return [
    `${style.caution(`Only a crash leads to ${name}`)} ${formatWhen(trace)}:`,
    "",
    ...formatTraceLines(trace, { ...options, causes: [why, ...why.parts] }),
    "",
    ...formatWhyLines(name, why, where, style, trace),
  ];
}

function formatReasonLines({ kind, reason }: ClaimResult, style: Style): string[] {
  return isRefinement(kind) && reason !== undefined ? ["", `${style.strong("Why:")} ${sanitize(reason)}`] : [];
}

function formatMark(claim: ClaimResult, trace: Trace): string | undefined {
  const name = formatClaimName(claim);
  if (isRefinement(claim.kind) && trace.loop === undefined) return `this is not a step of ${name}`;
  return claim.kind === "step invariant" || trace.arbitrary ? `this step breaks ${name}` : undefined;
}

function formatTitle(claim: ClaimResult, trace: Trace, style: Style): string {
  const name = formatClaimName(claim);
  if (claim.status !== "fails") return `${style.good(`${name} is reached`)} ${formatAfterSteps(trace.states.length)}:`;
  if (trace.arbitrary) return `${style.weak(`${name} is not inductive`)}:`;
  return `${style.bad(claim.kind === "deadlock" ? "Deadlock" : `${name} fails`)} ${formatWhen(trace)}:`;
}

/** Returns the position at which a claim has the explained value. `last`: the number of the last state. */
function formatWhere({ kind, status, trace }: ClaimResult, last: number): string {
  if (kind === "property") return trace?.loop ? "of this behaviour" : "of every behaviour that begins like this";
  if (kind === "step invariant") return `of the step from state ${last - 1} to state ${last}`;
  if (kind === "always possible" && status === "fails") return `in state ${last}, and in every state that can follow`;
  return `in state ${last}`;
}

function formatDeadlock(
  { waits = [], reason }: ClaimResult,
  last: number,
  { style, outline }: AdviceOptions & { style: Style },
): string {
  if (reason !== undefined) return `${style.strong("Why:")} ${sanitize(reason)}${waits.length === 0 ? "" : ":"}`;
  const crashes = outline?.processes?.some(({ mayCrash }) => mayCrash) ? " (crashes do not count)" : "";
  const why = `state ${last} has no enabled step${crashes}${advice().deadlock}`;
  return `${style.strong("Why:")} ${why}${waits.length === 0 ? "" : ":"}`;
}

/** Describes a counterexample to induction: an error in its step, and whether its first state is reachable. */
function formatInductionLines(claim: ClaimResult, style: Style): string[] {
  const { trace, induction } = claim;
  if (induction === undefined || trace?.arbitrary !== true) return [];
  const name = formatClaimName(claim);
  const { error, reachable } = induction;
  const why = error === undefined ? [] : ["", `${style.strong("Why:")} the step fails: ${sanitize(error.message)}`];
  if (reachable === undefined) {
    const because = error === undefined ? ", because not every reachable state was visited" : "";
    return [...why, "", `It is not known whether state 0 is reachable${because}.`];
  }
  if (reachable) return [...why, "", "State 0 is reachable: the search found the same failure there."];
  const because =
    error === undefined
      ? `state 1 would be, too, and ${name} is true in every reachable state`
      : "the search would have found the step that fails";
  return [
    ...why,
    "",
    `State 0 is not reachable: if it were, ${because}.`,
    `So ${name} is an invariant, but too weak to be inductive. Add a condition that is true in all reachable`,
    "states and false in state 0.",
  ];
}
