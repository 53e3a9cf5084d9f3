import { type Font, type Text, wrap, wrapEvenly } from "../text.js";
import { type Fold, findBookkeeping } from "./folds.js";
import type { Story } from "./layout.js";

/* The texts beside the lanes of a space-time diagram. */

export const SENTENCE: Font = { size: 13, lineHeight: 17, isBold: false };
const NOTE: Font = { size: 14, lineHeight: 21, isBold: true };
const EFFECTS: Font = { size: 12, lineHeight: 16, isBold: false };
const MAX_FOLDED_EFFECTS = 4;
/** Between a sentence and effects on the same line. */
export const INLINE_GAP = 8;

export interface RowText extends Fold {
  /** Of the state after its event: `7`, or `4–6` for a fold. */
  readonly number: string;
  readonly sentence: Text;
  /** What the step did, and how many steps a fold has. */
  readonly effects: Text;
  /** True if the effects follow the sentence on its line. Otherwise they are below it. */
  readonly isInline: boolean;
  /** In the last row: how the trace ends, and why the claim is false. */
  readonly note: Text;
  readonly reason: Text;
  readonly emphasis: "bookkeeping" | "plain" | "marked";
  readonly width: number;
  /** The height of the texts below the sentence. */
  readonly tail: number;
}

/** With a width of 0, the rows have only their numbers. */
export function measureRows(story: Story, rows: readonly Fold[], width: number): readonly RowText[] {
  const bookkeeping = findBookkeeping(story);
  return rows.map((row, at): RowText => {
    const { first, last } = row;
    const [own, end] = [width > 0 ? story : undefined, width > 0 && at === rows.length - 1 ? story : undefined];
    const count = own && first < last ? [`(${last - first + 1}\u00a0steps)`] : [];
    const sentence = wrapEvenly(own ? [sentenceOf(own, last)] : [], SENTENCE, width);
    const effects = wrap([[own ? effectsOf(own, row).join(", ") : "", ...count].join(" ").trim()], EFFECTS, width);
    const [note, reason] = [
      wrap(end ? notesOf(end) : [], NOTE, width),
      wrap(end?.reason?.split(/(?<=,) (?=so )/) ?? [], SENTENCE, width),
    ];
    const joined = sentence.width + 2 * INLINE_GAP + effects.width;
    const isInline = sentence.lines.length === 1 && effects.lines.length === 1 && joined <= width;
    return {
      ...row,
      number: numberOf(story, row),
      sentence,
      effects,
      isInline,
      note,
      reason,
      emphasis: story.marks?.[last] ? "marked" : at === 0 || bookkeeping[last] ? "bookkeeping" : "plain",
      width: Math.max(isInline ? joined : sentence.width, effects.width, note.width, reason.width),
      tail: (isInline ? 0 : effects.height) + note.height + reason.height,
    };
  });
}

/** A fold lists the last assignment to each variable. */
function effectsOf({ causality: { events } }: Story, { first, last }: Fold): readonly string[] {
  if (first === last) return events[last]?.effects ?? [];
  const assignments = events
    .slice(first, last + 1)
    .flatMap(({ effects = [] }) => effects.filter((each) => each.includes(" := ")));
  return [...new Map(assignments.map((each) => [each.split(" := ")[0], each])).values()].slice(-MAX_FOLDED_EFFECTS);
}

/** The event -1 stands for the first state. */
export function sentenceOf({ sentences, first = 0, isArbitrary }: Story, event: number): string {
  return sentences[event] ?? (first > 0 ? "" : isArbitrary ? "Arbitrary state" : "Initial state");
}

export function numberOf({ causality: { events }, first: start = 0, loop }: Story, { first, last }: Fold): string {
  if (loop !== undefined && last === events.length - 1) return `↺ ${loop}`;
  return [...new Set([first, last])].map((event) => events[event]?.state ?? start).join("–");
}

export function notesOf({ loop, stays, failure }: Story): readonly string[] {
  return [
    ...(loop === undefined ? [] : [`back to state ${loop}, forever`]),
    ...(stays ? ["stays here forever"] : []),
    ...(failure === undefined ? [] : [`✗\u00a0${failure}`]),
  ];
}
