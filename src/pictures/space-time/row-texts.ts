import { isUnchanged } from "../../report/messages/step-effects.js";
import { abridge, type Font, type Text, wrap, wrapEvenly } from "../text.js";
import { type Fold, findBookkeeping } from "./folds.js";
import type { Room, Story } from "./layout.js";

/* The texts beside the lanes of a space-time diagram. */

export const SENTENCE: Font = { size: 13, lineHeight: 17, isBold: false };
const NOTE: Font = { size: 14, lineHeight: 21, isBold: true };
export const EFFECTS: Font = { size: 12, lineHeight: 16, isBold: false };
const CHANGES: Font = { ...EFFECTS, isBold: true };
const MAX_FOLDED_EFFECTS = 4;
const CALL = /^calls \S+\(/;
/** Between a sentence and effects on the same line. */
export const INLINE_GAP = 8;
/** Between a number and its sentence. */
export const NUMBER_GAP = 10;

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

/**
 * Keeps a step on one line by omitting lesser effects, the next label, and then the process, which its lane shows.
 * It never omits the executed label, nor a change of the claim, or else the most important change.
 */
function measureStep(story: Story | undefined, row: Fold, width: number, room: Room) {
  const { first, last } = row;
  const text = story ? sentenceOf(story, last) : "";
  const parts = story ? changesOf(story, last) : [];
  const mayCut = room.isTight && !story?.marks?.[last];
  const font = room.isTight ? EFFECTS : SENTENCE;
  const changes = wrap([parts.map((part) => `◆\u00a0${part}`).join(" ")], CHANGES, width);
  const listed = story ? effectsOf(story, row) : [];
  const others = listed.filter((effect) => !parts.includes(withoutOldValue(effect).replace(":=", "=")));
  const all = room.isTight ? others.map(withoutOldValue) : others;
  const count = story && first < last ? ` (${last - first + 1}\u00a0steps)` : "";
  const format = (kept: readonly string[], most = Infinity): Text =>
    wrap([kept.join(", ") + (count || (kept.length < all.length ? " …" : ""))], EFFECTS, most);
  const widthWith = (effects: Text, head: Text): number =>
    [changes, effects].reduce((sum, each) => sum + (each.width > 0 ? 1.5 * INLINE_GAP + each.width : 0), head.width);
  const rank = (effect: string): number => rankOf(effect, story?.locals ?? []);
  const ranked = all.toSorted((one, other) => rank(one) - rank(other));
  const isCrash = Boolean(story?.crashes?.[last]);
  const needed = ranked.slice(0, 1).filter((effect) => isCrash || (parts.length === 0 && !isMinor(effect)));
  const mayShorten = all.length > 0 && !room.rows && !isCrash;
  const heads = mayShorten ? shorterForms(text) : [];
  const head = heads.find((each) => widthWith(format(needed), wrap([each], font, Infinity)) <= width) ?? text;
  const sentence = mayCut ? abridge(head, font, width) : wrapEvenly([head], font, width);
  const fits = (kept: readonly string[]): boolean => widthWith(format(kept), sentence) <= width;
  // The rows of two runs are compared by their effects.
  let kept = room.rows || fits(all) ? all : needed;
  for (const effect of kept === all ? [] : ranked) {
    const more = all.filter((each) => each === effect || kept.includes(each));
    if (fits(more)) kept = more;
    else if (!isMinor(effect)) break;
  }
  const effects =
    kept.length > 0 || (sentence.lines.length === 1 && fits(kept)) ? format(kept, width) : wrap([], EFFECTS, 0);
  const isInline =
    sentence.lines.length === 1 &&
    changes.lines.length <= 1 &&
    effects.lines.length <= 1 &&
    widthWith(effects, sentence) <= width;
  const unbroken = wrap([text], font, Infinity);
  const isCut = kept.length < all.length || head !== text || (mayCut && sentence.width < unbroken.width);
  return {
    sentence,
    changes,
    effects,
    isInline,
    whole: isCut ? [text, ...others].join(", ") : undefined,
    lack: Math.max(
      0,
      widthWith(format(all.filter((effect) => !isMinor(effect)).slice(0, room.isTight ? 1 : 3)), unbroken) - width,
    ),
    width: isInline ? widthWith(effects, sentence) : Math.max(sentence.width, changes.width, effects.width),
  };
}

function withoutOldValue(effect: string): string {
  return effect.replace(/ \(was .*\)$/, "");
}

/** Returns `P(1): ask → wait`, `P(1): ask` and `ask`. The name of an action has no shorter form. */
function shorterForms(sentence: string): readonly string[] {
  const [, actor, executed] = /^(.+?:) (\S+) → \S/.exec(sentence) ?? [];
  return executed === undefined ? [] : [sentence, `${actor} ${executed}`, executed];
}

/** The lowest rank matters most: changes of shared variables, calls, returns, changes of locals, and then the rest. */
function rankOf(effect: string, locals: readonly string[]): number {
  if (isMinor(effect)) return 4;
  if (CALL.test(effect)) return 1;
  if (/^\S+ returns\b/.test(effect)) return 2;
  const [place] = effect.replace(/^changes (?!:=)/, "").split(/[\s:[]/);
  return locals.some((name) => `${place}.`.startsWith(`${name}.`)) ? 3 : 0;
}

function isMinor(effect: string): boolean {
  return isUnchanged(effect) || /^reads (?!:=)|^and \d+ more$/.test(effect);
}

/** The red box of a fault speaks for a single change in its row. */
export function changesOf({ changes, crashes, bands = [] }: Story, event: number): readonly string[] {
  const own = changes?.[event] ?? [];
  const boxed = bands.flatMap(({ from, isFault, labels }) => (isFault && from === event + 1 ? labels : []));
  return own.length === 1 && boxed.length > 0 && !crashes?.[event] ? [] : own.filter((text) => !boxed.includes(text));
}

/** A fold lists its calls, and the last change of each variable. */
function effectsOf({ causality: { events }, locals = [] }: Story, { first, last }: Fold): readonly string[] {
  if (first === last) return events[last]?.effects ?? [];
  const all = events.slice(first, last + 1).flatMap(({ effects = [] }) => effects);
  const calls = all.filter((each) => CALL.test(each));
  const assignments = all.filter((each) => / := |^\S+: |^changes /.test(each) && !isUnchanged(each));
  const latest = [...new Map(assignments.map((each) => [each.split(" := ")[0], each])).values()];
  const main = latest.toSorted((one, other) => rankOf(other, locals) - rankOf(one, locals)).slice(-MAX_FOLDED_EFFECTS);
  return [...calls.slice(0, MAX_FOLDED_EFFECTS), ...latest.filter((each) => main.includes(each))];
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
