import { abridge, type Font, type Text, wrap, wrapEvenly } from "../text.js";
import { type Fold, findBookkeeping } from "./folds.js";
import type { Room, Story } from "./layout.js";

/* The texts beside the lanes of a space-time diagram. */

export const SENTENCE: Font = { size: 13, lineHeight: 17, isBold: false };
const NOTE: Font = { size: 14, lineHeight: 21, isBold: true };
export const EFFECTS: Font = { size: 12, lineHeight: 16, isBold: false };
const CHANGES: Font = { ...EFFECTS, isBold: true };
const MAX_FOLDED_EFFECTS = 4;
/** Between a sentence and effects on the same line. */
export const INLINE_GAP = 8;

export interface RowText extends Fold {
  /** Of the state after its event: `7`, or `4–6` for a fold. */
  readonly number: string;
  readonly sentence: Text;
  /** The parts of the claim that the step changes. */
  readonly changes: Text;
  /** What the step did, and how many steps a fold has. */
  readonly effects: Text;
  /** True if the changes and effects follow the sentence on its line. Otherwise they are below it. */
  readonly isInline: boolean;
  /** The whole text of a row that had to be cut. */
  readonly whole: string | undefined;
  /** How much wider the row would have to be for its sentence, changes and first effects in one line. */
  readonly lack: number;
  /** In the last row: how the trace ends, and why the claim is false. */
  readonly note: Text;
  readonly reason: Text;
  readonly emphasis: "bookkeeping" | "plain" | "marked";
  readonly width: number;
  /** The height of the texts below the sentence. */
  readonly tail: number;
}

/** With a width of 0, the rows have only their numbers. */
export function measureRows(story: Story, rows: readonly Fold[], width: number, room: Room): readonly RowText[] {
  const bookkeeping = findBookkeeping(story);
  return rows.map((row, at): RowText => {
    const { last } = row;
    const end = width > 0 && at === rows.length - 1 ? story : undefined;
    const step = measureStep(width > 0 ? story : undefined, row, width, room);
    const note = wrap(end ? notesOf(end) : [], NOTE, width);
    const clauses = end?.reason?.split(/(?<=,) (?=so )/) ?? [];
    const joined = wrap([clauses.join(" ")], SENTENCE, width);
    const reason = joined.lines.length > 1 && !room.isTight ? wrap(clauses, SENTENCE, width) : joined;
    return {
      ...row,
      ...step,
      number: numberOf(story, row),
      note,
      reason,
      emphasis: story.marks?.[last] ? "marked" : at === 0 || bookkeeping[last] ? "bookkeeping" : "plain",
      width: Math.max(step.width, note.width, reason.width),
      tail: (step.isInline ? 0 : step.changes.height + step.effects.height) + note.height + reason.height,
    };
  });
}

/** Keeps a step on one line by omitting effects. It never omits a change of the claim, or what a crash forgets. */
function measureStep(story: Story | undefined, row: Fold, width: number, room: Room) {
  const { first, last } = row;
  const text = story ? sentenceOf(story, last) : "";
  const parts = story ? changesOf(story, last) : [];
  const mayCut = room.isTight && !story?.marks?.[last];
  const font = room.isTight ? EFFECTS : SENTENCE;
  const sentence = mayCut ? abridge(text, font, width) : wrapEvenly([text], font, width);
  const changes = wrap([parts.map((part) => `◆\u00a0${part}`).join(" ")], CHANGES, width);
  const all = (story ? effectsOf(story, row) : []).filter((effect) => !parts.includes(effect.replace(":=", "=")));
  const count = story && first < last ? ` (${last - first + 1}\u00a0steps)` : "";
  const format = (kept: readonly string[], most = Infinity): Text =>
    wrap([kept.join(", ") + (count || (kept.length < all.length ? " …" : ""))], EFFECTS, most);
  const widthWith = (effects: Text, head = sentence): number =>
    [changes, effects].reduce((sum, each) => sum + (each.width > 0 ? 1.5 * INLINE_GAP + each.width : 0), head.width);
  const fits = (kept: readonly string[]): boolean => widthWith(format(kept)) <= width;
  const ranked = all.toSorted((one, other) => Number(isMinor(one)) - Number(isMinor(other)));
  // The rows of two runs are compared by their effects.
  let kept = room.rows || fits(all) ? all : ranked.slice(0, story?.crashes?.[last] ? 1 : 0);
  for (const effect of kept === all ? [] : ranked) {
    const more = all.filter((each) => each === effect || kept.includes(each));
    if (fits(more)) kept = more;
  }
  const effects =
    kept.length > 0 || (sentence.lines.length === 1 && fits(kept)) ? format(kept, width) : wrap([], EFFECTS, 0);
  const isInline =
    sentence.lines.length === 1 &&
    changes.lines.length <= 1 &&
    effects.lines.length <= 1 &&
    widthWith(effects) <= width;
  const unbroken = wrap([text], font, Infinity);
  const isCut = kept.length < all.length || (mayCut && sentence.width < unbroken.width);
  return {
    sentence,
    changes,
    effects,
    isInline,
    whole: isCut ? [text, ...all].join(", ") : undefined,
    lack: Math.max(
      0,
      widthWith(format(all.filter((effect) => !isMinor(effect)).slice(0, room.isTight ? 1 : 3)), unbroken) - width,
    ),
    width: isInline ? widthWith(effects) : Math.max(sentence.width, changes.width, effects.width),
  };
}

function isMinor(effect: string): boolean {
  return /^reads (?!:=)|unchanged\)?$|^and \d+ more$/.test(effect);
}

/** The red box of a fault speaks for a single change in its row. */
export function changesOf({ changes, crashes, bands = [] }: Story, event: number): readonly string[] {
  const own = changes?.[event] ?? [];
  const boxed = bands.flatMap(({ from, isFault, labels }) => (isFault && from === event + 1 ? labels : []));
  return own.length === 1 && boxed.length > 0 && !crashes?.[event] ? [] : own.filter((text) => !boxed.includes(text));
}

/** A fold lists its calls, and the last assignment to each variable. */
function effectsOf({ causality: { events } }: Story, { first, last }: Fold): readonly string[] {
  if (first === last) return events[last]?.effects ?? [];
  const all = events.slice(first, last + 1).flatMap(({ effects = [] }) => effects);
  const calls = all.filter((each) => /^calls \S+\(/.test(each));
  const assignments = all.filter((each) => each.includes(" := "));
  const latest = [...new Map(assignments.map((each) => [each.split(" := ")[0], each])).values()];
  return [...calls.slice(0, MAX_FOLDED_EFFECTS), ...latest.slice(-MAX_FOLDED_EFFECTS)];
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
