import { present } from "../../core/base/present.js";
import type { Source } from "../../core/base/source.js";
import { asLabelStep } from "../../core/contracts/label-step.js";
import type { Receiver } from "../../core/contracts/lanes.js";
import { shownValues } from "../../core/contracts/language/bit-words.js";
import type { Choices, Explanation, Trace, TraceState, TraceStep } from "../../core/contracts/result.js";
import { abridgeList, joinWords, pluralize } from "../../core/report/phrases.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatFixedLines, formatStateLines } from "../../core/report/state.js";
import { formatStateChanges } from "../../core/report/state-changes.js";
import {
  formatCalls,
  formatChoices,
  formatStep,
  formatTransfer,
  formatWaitingWrites,
  KEEPS_COPY,
} from "../../core/report/step.js";
import { type Style, withoutStyle } from "../../core/report/style.js";
import { fillLines, fits, REPORT_WIDTH, wrapWords } from "./fill-lines.js";
import { hasMessagesBetweenActors, Lanes } from "./messages/message-lanes.js";
import { drawSpaceTime, type SpaceTimeDiagram } from "./messages/space-time-diagram.js";
import { findWitnesses } from "./messages/witnesses.js";
import { findLoopCounters, isNarrated, listInitialShows, listInitialValues } from "./narrated-trace.js";
import { formatAlternativeLines } from "./point-of-no-return.js";
import { endOfLoop, formatReturn, mapStates } from "./rising-loop.js";
import { formatShowLines, withAlias, withColumns } from "./show-lines.js";
import { withBriefChanges, withChangesOnly } from "./steps/brief-changes.js";
import { InitialValues } from "./steps/initial-values.js";
import { type LazyAccounts, lazyAccountsOf, type StepAccount, type StepChange } from "./steps/step-account.js";
import { expandSummaries, joinReads, splitEffects } from "./steps/step-effects.js";
import { formatKnownBefore, formatRaces, messagePhrasesOf } from "./steps/step-phrases.js";
import { firstOfRow, formatNumbers, formatTicks, hasTime, isMerged, NOW, nowOf } from "./steps/ticks.js";
import type { ColumnGroup } from "./trace-columns.js";
import { nameFirstState } from "./trace-table.js";

/* Formats a trace as text. Each numbered line names a step, and the lines below it show what the step changed. */

/** How a trace is printed. */
export interface TraceDisplay {
  /** Whole states, with changes marked by `*`, and all bindings and messages. */
  readonly full?: boolean;
  /** A lane for each participant, with arrows for messages. Undefined: if there are messages. */
  readonly lanes?: boolean | undefined;
  /** The other steps that were enabled. */
  readonly choices?: Choices | undefined;
}

/** The only values that the text of each trace shows. */
export type ChosenColumns = ReadonlyMap<Trace, readonly ColumnGroup[]>;

export interface TraceOptions extends TraceDisplay {
  readonly style: Style;
  readonly chosenColumns?: ChosenColumns | undefined;
  /** What the failed claims read. Without it, a large initial state omits no part. */
  readonly claimReads?: Explanation["reads"];
  /** True if each step has its bindings, also without `full`. */
  readonly hasBindings?: boolean;
  /** A trace with more steps shows only its first and its last ones. */
  readonly maxSteps?: number | undefined;
  /** The only variables that the first state lists. */
  readonly slots?: readonly number[] | undefined;
  /** Without them, a channel from which no step of the trace receives may get a lane of its own. */
  readonly receivers?: readonly Receiver[] | undefined;
  readonly marked?: string | undefined;
  /** The expressions that explain the failure. The locals in them are never omitted. */
  readonly causes?: readonly { readonly text: string }[] | undefined;
  /** Its witnesses get a lane, also without a step. */
  readonly explanation?: Explanation | undefined;
  readonly source?: Source | undefined;
}

export interface SourceDisplay extends TraceOptions {
  /** The text of the spec, for positions and excerpts. */
  readonly source: Source | undefined;
}

interface Row {
  /** The number of a state, or `✗`, `↻` or `⊘`. */
  readonly marker?: number | string;
  /** The number of the first step, if the row merges ticks. */
  readonly first?: number;
  /** The instant of a step. */
  readonly now?: number | undefined;
  /** The part of the space-time diagram beside this line. */
  readonly lanes?: string | undefined;
  readonly text: string;
}

interface TraceContext {
  readonly trace: Trace;
  readonly options: TraceOptions;
  readonly lanes: Lanes | undefined;
  readonly accountAt: LazyAccounts;
  /** Columns beside the numbers and the lanes. */
  readonly width: number;
  /** Slots of the variables that a step with a sentence does not report. */
  readonly counters: ReadonlySet<number>;
  readonly failing: TraceStep | undefined;
  /** `chosen`: nothing but `TraceState.shows`. `changes`: neither reads nor writes that change nothing. */
  readonly detail: "chosen" | "changes" | "all";
}

/** A step and its states. A step that ends in an error has none. */
interface Move {
  readonly step: TraceStep;
  /** The number of the step, from 1. */
  readonly index: number;
  readonly marker: number | string;
  /** Follows the name of the step: `← the loop begins here`. */
  readonly note: string;
  readonly states?: readonly [before: TraceState, after: TraceState];
}

/** Many lanes leave at least these columns to the text. */
const MIN_TEXT_WIDTH = 50;

/** The steps at each end of an abridged trace. */
const END_STEPS = 8;

/** An initial state with more characters is shortened. */
const MAX_INITIAL_LENGTH = 600;
const MAX_OMITTED_NAMES = 6;

/** A longer trace of TLA+ with messages leaves its reads to `--full`. The messages show what has enabled a step. */
const MAX_STEPS_WITH_READS = 16;

/** True if sentences stand for the details of a trace. */
function isBrief(trace: Trace, { full }: TraceDisplay): boolean {
  return !full && isNarrated(trace);
}

/** Returns the indented lines of a trace. `failing` is a step that began in its last state and ended in an error. */
export function formatTraceLines(whole: Trace, options: TraceOptions, failing?: TraceStep): string[] {
  const columns = options.chosenColumns?.get(whole);
  const mayUseAlias = !options.full && !whole.arbitrary && options.slots === undefined;
  const chosen = columns ? withColumns(whole, columns) : mayUseAlias ? withAlias(whole) : undefined;
  const trace = withShownStates(chosen ?? whole);
  const merged = trace.states.findLastIndex((_, index) => isMerged(trace, index));
  const longest = merged < 0 ? "" : formatNumbers(firstOfRow(trace, merged), merged + 1);
  const digits = Math.max(3, String(trace.states.length - 1).length + 1, longest.length + 1);
  const end = hasTime(whole) ? whole.states.at(-1) : undefined;
  const timeWidth = end ? `at ${nowOf(end)}  `.length : 0;
  const active = drawSpaceTime(trace, failing, [], options.receivers);
  const hasEnd = trace.loop === undefined && failing === undefined && chosen === undefined;
  const hasLanes = options.lanes ?? (chosen === undefined && hasMessagesBetweenActors(active));
  const witnesses =
    hasLanes && options.explanation ? findWitnesses(trace, active, options.explanation, options.source?.text) : [];
  const diagram = witnesses.length > 0 ? drawSpaceTime(trace, failing, witnesses, options.receivers) : active;
  const lanes = hasLanes ? new Lanes(diagram, hasEnd, options.style, isBrief(trace, options)) : undefined;
  // The rows count from the first state that is shown.
  const accountAt = lazyAccountsOf({ ...trace, omitted: 0 }, hasLanes ? diagram : withChannelsOnly(diagram));
  const width = Math.max(MIN_TEXT_WIDTH, REPORT_WIDTH - digits - 2 - timeWidth - (lanes?.width ?? 0));
  const counters = isBrief(trace, options) && !failing ? findLoopCounters(trace, options.causes) : new Set<number>();
  const isLong = trace.language === "tla" && diagram.slots.length > 0 && trace.states.length - 1 > MAX_STEPS_WITH_READS;
  const detail = chosen ? "chosen" : isLong && !options.full ? "changes" : "all";
  const context: TraceContext = { trace, options, lanes, accountAt, width, counters, failing, detail };
  const rows: Row[] = [
    ...(lanes?.head ?? []).map((head) => ({ lanes: head, text: "" })),
    ...formatStateRows(context),
    ...formatFailingRows(context),
    ...(lanes?.inTransit ?? []).map(({ lanes: arrow, text }) => ({ lanes: arrow, text: `  ${text}` })),
    ...formatLoopRows(context),
  ];
  const idle = lanes?.idle ?? "";
  return rows.map((row) => {
    const time = row.now === undefined ? "" : `at ${row.now}`;
    const gap = " ".repeat(timeWidth - time.length);
    const left = `${formatMarker(row, digits, options.style)}  ${time && options.style.faint(time)}${gap}`;
    return `${left}${row.lanes ?? idle}${row.text}`.trimEnd();
  });
}

function withShownStates(trace: Trace): Trace {
  if (trace.variables.every(({ words }) => words === undefined)) return trace;
  return mapStates(trace, (state) => ({ ...state, values: shownValues(state.values, trace.variables) }));
}

/** Without lanes, a message in a variable is a change of that variable. */
function withChannelsOnly(diagram: SpaceTimeDiagram): SpaceTimeDiagram {
  const steps = diagram.steps.map(
    (each) => each && { ...each, arrows: each.arrows.slice(0, each.step.messages.length), moved: [] },
  );
  return { ...diagram, steps };
}

function formatMarker({ marker, first }: Row, digits: number, style: Style): string {
  const text = (first === undefined ? String(marker ?? "") : formatNumbers(first, Number(marker))).padStart(digits);
  return typeof marker === "string" ? style.bad(text) : style.faint(text);
}

function formatLoopRows(context: TraceContext): Row[] {
  const { loop, states } = context.trace;
  if (loop === undefined) return [];
  const { style } = context.options;
  const marker = "↻";
  const { back: step, seen } = loop;
  if (step === undefined)
    return [{ marker, text: `${style.place("stops")}: it stays in state ${states.length - 1} for ever` }];
  const [last, first] = [states.at(-1), endOfLoop(context.trace)];
  const move = { step, index: states.length, marker, note: formatNote(`${formatReturn(loop)}, for ever`, style) };
  return formatStepRows(context, last && first ? { ...move, states: [last, { ...first, step, seen }] } : move);
}

function formatStateRows(context: TraceContext): Row[] {
  const { trace, options } = context;
  const { style, marked, choices, maxSteps = Infinity } = options;
  const steps = trace.states.length - 1;
  const skipped = steps > maxSteps ? steps - 2 * END_STEPS : 0;
  const hasOthers = (from: number): boolean => Boolean(choices?.states[from]?.others.length);
  const isKept = (index: number) => hasOthers(index - 1) || hasOthers(index) || choices?.pointOfNoReturn === index;
  const path = { ...trace, isKept };
  return trace.states.flatMap((state, index) => {
    if (index > END_STEPS && index <= END_STEPS + skipped)
      return index === END_STEPS + skipped ? formatSkippedRows(context, state, skipped) : [];
    if (isMerged(path, index)) return [];
    const first = firstOfRow(path, index);
    const [before, { step }] = [trace.states[first - 1], state];
    const last = index > 0 && index === trace.states.length - 1 && marked;
    const loop = trace.loop?.back !== undefined && trace.loop.start === index && "the loop begins here";
    const noReturn = choices?.pointOfNoReturn === index && "the last chance";
    const note = formatNote(last || loop, style) + formatNote(noReturn, style);
    const refused = formatRefusedRows(context, state);
    if (before === undefined || step === undefined) return [...formatInitialRows(context, state, note), ...refused];
    return [
      ...formatStepRows(context, { step, index, marker: index, note, states: [before, state] }),
      ...formatAlternativeRows(index - 1, context),
      ...refused,
    ];
  });
}

function formatRefusedRows({ options: { style }, width }: TraceContext, { refused = [] }: TraceState): Row[] {
  return refused.flatMap((sentence) => {
    const [text = "", ...more] = wrapWords(sanitize(sentence), width - 2).map(style.strong);
    return [{ marker: "⊘", text }, ...more.map(indent)];
  });
}

function formatSkippedRows({ trace, options, detail }: TraceContext, last: TraceState, count: number): Row[] {
  const text = options.style.faint(`… ${pluralize(count, "more step")}, which --full shows, lead to`);
  if (detail === "chosen") return [{ text }, ...formatShowLines(undefined, last, options.style, "").map(indent)];
  return [{ text }, ...formatStateLines(trace, last.values).map((line) => indent(line.text))];
}

function formatFailingRows(context: TraceContext): Row[] {
  const step = context.failing;
  if (step === undefined) return [];
  const index = context.trace.states.length;
  return [
    ...formatStepRows(context, { step, index, marker: "✗", note: "" }),
    ...formatAlternativeRows(index - 1, context),
  ];
}

function formatAlternativeRows(from: number, { trace, options: { choices, style, full } }: TraceContext): Row[] {
  if (choices === undefined || from < 0) return [];
  return formatAlternativeLines(choices, trace, from, style, full).map(indent);
}

function formatNote(text: string | false | undefined, style: Style): string {
  return text ? `   ${style.bad(`← ${text}`)}` : "";
}

function indent(text: string): Row {
  return { text: `  ${text}` };
}

/** Fills indented lines. The lines of a long value are indented themselves, and stay apart. */
function fillRows(items: readonly string[], { width }: TraceContext): Row[] {
  const hasLongValue = items.some((item) => withoutStyle(item).startsWith(" "));
  return (hasLongValue ? items : fillLines(items, "; ", width - 2)).map(indent);
}

function formatInitialRows(context: TraceContext, state: TraceState, note: string): Row[] {
  const { trace, options, width, counters } = context;
  const { style, full } = options;
  const title = style.place(nameFirstState(trace));
  const heading = { marker: 0, text: title + note };
  if (context.detail === "chosen") return [heading, ...fillRows(formatShowLines(undefined, state, style, ""), context)];
  if (options.slots !== undefined)
    return [
      heading,
      ...formatStateLines(trace, state.values, undefined, options.slots).map(({ text }) => indent(text)),
    ];
  if (full || trace.arbitrary || trace.omitted) {
    const lines = (full ? formatFixedLines : formatStateLines)(trace, state.values);
    const values = lines.map(({ text }) => (full ? `  ${text}` : text));
    return [heading, ...[...values, ...formatShowLines(undefined, state, style)].map(indent)];
  }
  const all = listInitialValues(trace, state, counters);
  const isLarge = all.join("").length > MAX_INITIAL_LENGTH;
  const brief = isLarge ? new InitialValues(trace, options.claimReads, context.failing) : undefined;
  const values = brief ? listInitialValues(trace, state, counters, brief) : all;
  const omitted = joinWords(abridgeList(brief?.omitted ?? [], MAX_OMITTED_NAMES));
  const showLines = isNarrated(trace)
    ? formatShowLines(undefined, { ...state, shows: listInitialShows(trace) }, style, "")
    : formatShowLines(undefined, state, style);
  const rest = fillRows(showLines, context);
  if (omitted !== "") rest.push(indent(style.faint(`--full also shows ${omitted}`)));
  const text = `${title}: ${values.join("; ")}${note}`;
  if (values.length > 0 && fits(text, width)) return [{ marker: 0, text }, ...rest];
  return [heading, ...fillRows(values, context), ...rest];
}

function formatStepRows(context: TraceContext, move: Move): Row[] {
  if (move.step.isTick && move.states) return formatTickRows(context, move, move.states);
  const before = hasTime(context.trace) ? context.trace.states[move.index - 1] : undefined;
  return formatDeedRows(context, move).map((row, at) => (at === 0 && before ? { ...row, now: nowOf(before) } : row));
}

function formatTickRows(context: TraceContext, move: Move, [before, after]: NonNullable<Move["states"]>): Row[] {
  const { style, full } = context.options;
  const { index, marker, note } = move;
  const count = nowOf(after) - nowOf(before);
  const text = `${style.place(formatTicks(count))}: ${NOW} = ${nowOf(after)}${note}`;
  const whole = full && context.detail !== "chosen" ? formatWholeState(context.trace, before, after, style) : [];
  const shows = formatShowLines(full ? undefined : before, after, style, context.detail === "chosen" ? "" : undefined);
  return [{ marker, text, ...(count > 1 && { first: index - count + 1 }) }, ...[...whole, ...shows].map(indent)];
}

function formatDeedRows(context: TraceContext, move: Move): Row[] {
  const { lanes, options } = context;
  const { step, index, marker, states } = move;
  if (context.detail === "chosen") return formatChosenRows(context, move);
  const whole = present(context.accountAt(index));
  const isTerse = context.detail === "changes";
  const account = isTerse ? withChangesOnly(whole) : whole;
  const messages = formatMessageRows(context, index, account);
  const isDescribed = Boolean(step.says || step.effects?.length || messages.length);
  const hasBindings = options.full || options.hasBindings || states === undefined || !isDescribed;
  const { lines, rest } = formatHeading(context, move, hasBindings ? formatChoices(step) : "");
  const [text = "", ...more] = lines;
  const isShort = Boolean(step.says) && !options.full;
  const summary = isShort ? lanes?.summarize(index, account) : undefined;
  const heading = [{ marker, lanes: summary?.heading ?? lanes?.drawHeading(index), text }, ...more.map(indent)];
  const { effects, changes: all } = splitEffects(expandSummaries(withBriefChanges(account)), !options.full);
  const others = all.filter(({ isIdle, after }) => !isIdle || after !== null);
  const ofState = formatChanges(context, move, others, messages.length > 0);
  const changes = [...formatWaitingWrites(account.step), ...account.moves, ...ofState];
  const races = formatRaces(account, (place) => `\`${place}\``)
    .flatMap((race) => wrapWords(race, context.width - 2))
    .map(indent);
  const deeds = [...formatKnownBefore(account), ...joinReads(effects)];
  if (summary !== undefined) {
    const body = fillRows([...rest, ...deeds, ...summary.texts, ...changes], context);
    return [...heading, ...body.map((row, at) => (at === 0 ? { ...row, lanes: summary.sends } : row)), ...races];
  }
  const isLate = (row: MessageRow): boolean => row.isSend && (effects.length > 0 || isTerse);
  return [
    ...heading,
    ...rest.map(indent),
    ...messages.filter((row) => !isLate(row)),
    ...fillRows(isTerse ? [...deeds, ...changes] : deeds, context),
    ...messages.filter(isLate),
    ...(isTerse ? [] : isShort ? fillRows(changes, context) : changes.map(indent)),
    ...races,
  ];
}

function formatChosenRows(context: TraceContext, move: Move): Row[] {
  const { style, full } = context.options;
  const { lines, rest } = formatHeading(context, move, full ? formatChoices(move.step) : "");
  const [text = "", ...more] = [...lines, ...rest];
  const [before, after] = move.states ?? [];
  const values = after === undefined ? [] : formatShowLines(full ? undefined : before, after, style, "");
  const heading = { marker: move.marker, lanes: context.lanes?.drawHeading(move.index), text };
  return [heading, ...more.map(indent), ...fillRows(values, context)];
}

/** Formats the sentence, name, bindings and calls of a step. `rest` has those for which the line has no room. */
function formatHeading({ options: { style }, width }: TraceContext, { step, note }: Move, choices: string) {
  const name = style.place(formatStep(asLabelStep(step)));
  const end = formatNote(step.mark && sanitize(step.mark), style) + note;
  const sentence = step.says ? wrapWords(sanitize(step.says), width - 2).map(style.strong) : [];
  const last = sentence.pop();
  const named = last === undefined ? name : `${last} — ${name}`;
  const endWith = (line: string, ...rest: string[]) => ({ lines: [...sentence, line + end], rest });
  const calls = fillLines(formatCalls(step), ", ", width - 2);
  const details = [choices, ...calls].join("   ");
  if (fits(named + details + end, width)) return endWith(named + style.faint(details));
  const beforeCalls = (...texts: string[]) => fillLines([...texts, ...calls.map(style.faint)], "   ", width - 2);
  if (last !== undefined && !fits(named + end, width))
    return endWith(last, ...beforeCalls(name + style.faint(choices)));
  return endWith(named, ...(choices === "" ? beforeCalls() : beforeCalls(style.faint(choices.trimStart()))));
}

interface MessageRow extends Row {
  readonly isSend: boolean;
}

/** Beside lanes, a message has the participant at its other end. Otherwise, and with `--full`, it has its mailbox. */
function formatMessageRows({ lanes, options }: TraceContext, index: number, account: StepAccount): MessageRow[] {
  if (account.step.kind === "lose") return [];
  const inMailboxes = account.messages.map(({ kind, message, mailbox, hasCopy, isKept }, at) => {
    const end = (hasCopy || isKept ? KEEPS_COPY : "") + (lanes?.formatSent(index, at) ?? "");
    return { kind, text: formatTransfer(kind, message, mailbox) + end, arrows: [at] };
  });
  const phrases = lanes && !options.full ? messagePhrasesOf(account, (sent) => `, sent in step ${sent}`) : inMailboxes;
  return phrases.map(({ kind, text, arrows }) => ({
    ...indent(text),
    lanes: lanes?.drawMessages(index, arrows),
    isSend: kind === "send",
  }));
}

/** Formats what a step changed beyond its messages and effects. */
function formatChanges(
  context: TraceContext,
  { step, states }: Move,
  changes: readonly StepChange[],
  hasMessages: boolean,
): string[] {
  if (states === undefined) return [];
  const { trace, options, counters } = context;
  const { style, full } = options;
  const [before, after] = states;
  if (full) return [...formatWholeState(trace, before, after, style), ...formatShowLines(undefined, after, style)];
  const shown = changes.filter(({ slot }) => !step.says || !counters.has(slot));
  // The locals of calls have long names. As in its effects, the step's own process is left out.
  const hasScopes = trace.variables.some(({ scope }) => scope?.kind === "named");
  const lines = formatStateChanges(hasScopes ? shown.map((each) => ({ ...each, path: each.place })) : shown, style);
  if (!hasMessages && isSameDatum(before.values, after.values)) lines.push(style.faint("nothing changes"));
  return [...lines, ...formatShowLines(before, after, style, step.says ? "" : undefined)];
}

function formatWholeState(trace: Trace, before: TraceState, after: TraceState, style: Style): string[] {
  return formatFixedLines(trace, after.values, before.values).map(({ text, changed }) =>
    changed ? style.changed(`* ${text}`) : `  ${text}`,
  );
}
