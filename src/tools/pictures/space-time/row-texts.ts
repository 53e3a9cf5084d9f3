import { formatRises } from "../../../check/report/rising-loop.js";
import { formatNumbers } from "../../../check/report/steps/ticks.js";
import { type Flow, type Font, flow, type Run } from "../text.js";
import type { Fact, Form, Story } from "./layout.js";

/* The texts beside the lanes of a space-time diagram. The room decides where their lines break, and omits nothing. */

const SENTENCE: Font = { size: 13, lineHeight: 17, isBold: false };
const NOTE: Font = { size: 14, lineHeight: 21, isBold: true };
export const FACT: Font = { ...SENTENCE, size: 12 };
const STRONG: Font = { ...FACT, isBold: true };
const REFUSED: Font = { ...SENTENCE, lineHeight: 21, isBold: true };
/** Between a number and its sentence. */
export const NUMBER_GAP = 8;

/** A colour of the palette, or the index of that of a participant. */
export type Ink = "text" | "muted" | "bad" | "race" | number;

export interface Words extends Run {
  readonly ink: Ink;
}

export interface RowText {
  /** Of the state after its event. */
  readonly number: string;
  /** Its first line is level with the event. */
  readonly text: Flow<Words>;
  readonly isMarked: boolean;
  /** See `Story.merged`. */
  readonly isMerged: boolean;
}

/** Returns one text for the first state, and one for each event. */
export function measureRows(story: Story, form: Form, width: number): readonly RowText[] {
  return numbersOf(story).map((number, row) => ({
    number,
    text: flow(paragraphsOf(story, row, form), width),
    isMarked: story.marks?.[row - 1] !== undefined,
    isMerged: story.merged?.[row] === true,
  }));
}

export function numbersOf({ causality: { events }, first = 0, loop, merged = [] }: Story): readonly string[] {
  let start = 0;
  const numbers = [first, ...events.map(({ state }) => state)].map((state, row) => {
    if (!merged[row - 1]) start = state;
    return merged[row] ? "" : formatNumbers(start, state);
  });
  return loop === undefined ? numbers : numbers.with(-1, `↺ ${loop}`);
}

export function colourOf({ colours }: Story, column: number): number {
  return colours?.[column] ?? column;
}

export function paragraphsOf(story: Story, row: number, form: Form): readonly (readonly Words[])[] {
  const { causality, sentences, start = "", first = 0, loop } = story;
  if (story.merged?.[row]) return [];
  const event = causality.events[row - 1];
  const isColoured = form === "narrow" && event !== undefined && !event.isLoss;
  const step = [
    wordsOf(sentences[row - 1] ?? start, SENTENCE, isColoured ? colourOf(story, event.column) : "text"),
    ...(form === "narrow" ? labelsOf(story, row) : []),
    ...wordFacts(factsIn(story, row, form), form),
    ...claimPartsOf(story, row, form).map((part) => wordsOf(`◆\u00a0${part}`, FACT, "bad")),
  ];
  return [
    step,
    ...(story.refused?.[row] ?? []).map((text) => [wordsOf(`⊘\u00a0${text}`, REFUSED, "text")]),
    loop === first + row ? [wordsOf("↺ the loop begins below", STRONG, "text")] : [],
    ...(row === sentences.length ? endingOf(story) : []),
  ];
}

function wordsOf(text: string, font: Font, ink: Ink): Words {
  return { text, font, ink };
}

/** Returns what the wide form writes on the lanes: the tags of the step, and what the spec shows of participants. */
function labelsOf(story: Story, row: number): readonly Words[] {
  const { columns, columnLabels = [], events } = story.causality;
  const event = events[row - 1];
  if (event === undefined)
    return columnLabels.flatMap((labels, column) =>
      labels.length === 0 ? [] : wordsOf(`${columns[column]}: ${labels.join(", ")}`, FACT, colourOf(story, column)),
    );
  const mark = story.marks?.[row - 1] ?? "";
  const isSaid = story.sentences[row - 1]?.toLowerCase().includes(mark);
  return [
    wordsOf(isSaid ? "" : mark, STRONG, "text"),
    wordsOf(event.labels?.join(", ") ?? "", STRONG, colourOf(story, event.column)),
  ];
}

/** A sentence with a `show` stands for the changes in both forms. Only the wide form labels arrows and red bands. */
function factsIn({ facts }: Story, row: number, form: Form): readonly Fact[] {
  const all = facts?.[row - 1] ?? [];
  // The note of a race refers to "this write".
  const hasRace = all.some(({ kind }) => kind === "race");
  const isReplaced = ({ kind, hasLabel, isOfClaim }: Fact): boolean =>
    hasLabel && (form === "wide" || (kind === "change" && !isOfClaim && !hasRace));
  return all.filter((fact) => !isReplaced(fact));
}

function wordFacts(shown: readonly Fact[], form: Form): readonly Words[] {
  return shown.map(({ kind, text, isOfClaim }, at) => {
    const clause = at < shown.length - 1 ? `${text};` : text;
    if (isOfClaim) return wordsOf(`◆\u00a0${clause}`, FACT, "bad");
    if (kind === "race") return wordsOf(clause, FACT, "race");
    return wordsOf(clause, FACT, form === "wide" || kind === "read" ? "muted" : "text");
  });
}

/** Returns the further parts of the claim that change in a row. The label of a red band speaks for a single one. */
function claimPartsOf(story: Story, row: number, form: Form): readonly string[] {
  const parts = story.changes?.[row - 1] ?? [];
  const labels = faultLabelsOf(story, row);
  if (form === "wide") return parts.length === 1 && labels.length > 0 ? [] : without(parts, labels);
  const isSaid = parts.length > 0 || factsIn(story, row, form).some(({ isOfClaim }) => isOfClaim);
  return isSaid ? parts : without(labels, story.causality.events[row - 1]?.labels);
}

function without(texts: readonly string[], others: readonly string[] = []): readonly string[] {
  return texts.filter((text) => !others.includes(text));
}

export function hasDiamonds(story: Story, form: Form): boolean {
  return numbersOf(story).some(
    (_, row) => claimPartsOf(story, row, form).length > 0 || factsIn(story, row, form).some((fact) => fact.isOfClaim),
  );
}

/** A label of another participant than that of the row begins with its name. */
function faultLabelsOf({ causality: { columns, events }, bands = [] }: Story, row: number): readonly string[] {
  return bands
    .filter(({ from, isFault }) => isFault && from === row)
    .flatMap(({ column, labels, earlierLabels }) =>
      without(labels, earlierLabels).map((text) =>
        column === events[row - 1]?.column ? text : `${columns[column]}: ${text}`,
      ),
    );
}

/** Says how the trace ends, why the claim is false, and what each participant waits for. */
function endingOf(story: Story): readonly (readonly Words[])[] {
  const { causality, loop, rises, stays, failure, reason = "" } = story;
  const notes = [
    loop === undefined ? "" : `${rises ? "like" : "back to"} state ${loop}, forever`,
    stays ? "stays here forever" : "",
    failure === undefined ? "" : `✗\u00a0${failure}`,
  ];
  const columns = [...causality.columns.entries()].sort(
    ([, a], [, b]) => Number(b === story.nearest) - Number(a === story.nearest),
  );
  const waits = columns.flatMap(([column, name]) =>
    (causality.waits?.[column] ?? []).map((text) => [
      wordsOf(name, STRONG, colourOf(story, column)),
      wordsOf(text, FACT, "text"),
    ]),
  );
  return [
    notes.map((text) => wordsOf(text, NOTE, failure === undefined ? "text" : "bad")),
    ...(rises ? [[wordsOf(formatRises({ rises }), SENTENCE, "text")]] : []),
    [wordsOf(reason, SENTENCE, "bad")],
    ...waits,
  ];
}
