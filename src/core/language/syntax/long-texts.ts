import type { Interval } from "ohm-js";
import { observeMemory } from "../../base/memory-observer.js";

/*
 * Ohm keeps the result of every rule at every position, and a node for every rule and character: about 2 KB for each
 * character of a text. The match of a long text keeps less.
 *
 * The memo table has all results at recent positions. Elsewhere, it has only long phrases, so backtracking repeats only
 * short ones. A text that is matched again after edits also keeps their direct parts, such as the items of a list.
 *
 * A node loses its children as soon as its tree is built. The types are internals of ohm-js 17.5.0.
 */

/** In characters. A shorter text is matched a third faster if all is kept. */
export const LONG_TEXT = 12_000;
const LONG_PHRASE = 100;
/** More than a short phrase has, and so few that most results die in V8's young generation. */
const RECENT_POSITIONS = 128;

export interface MatchNode {
  ruleName: string;
  children: readonly MatchNode[];
  childOffsets: readonly number[];
  tree?: object;
}

interface MemoRecord {
  readonly examinedLength: number;
  isKept?: true;
}

interface Position {
  memo: Record<string, MemoRecord>;
  /** The rules that are being matched here. */
  applicationMemoKeyStack: readonly string[];
}

export interface Input {
  readonly source: string;
  /** From an offset to the present position. */
  interval(start: number): Interval;
}

export interface MatchState {
  readonly inputStream: Input;
  readonly memoTable: (Position | undefined)[];
  /** The start of each rule that is being matched. */
  readonly _posStack: readonly number[];
  currentApplication(): { toMemoKey(): string; isSyntactic(): boolean };
  exitApplication(position: Position, node: MatchNode | false): void;
}

export interface Shrinking {
  /** Called with each node of a long text, as soon as it has matched. */
  readonly onNode?: (node: MatchNode, input: Input, start: number) => void;
  /** True if the text will be matched again. */
  readonly isEdited?: boolean;
}

const NONE: readonly never[] = [];

export function dropChildren(node: MatchNode): void {
  node.children = NONE;
  node.childOffsets = NONE;
}

let shrinking: Shrinking = {};

export function withShrinking<T>(given: Shrinking, match: () => T): T {
  const outer = shrinking;
  shrinking = given;
  try {
    return match();
  } finally {
    shrinking = outer;
  }
}

/** Prepares a match that is about to start. */
export function keepLessIfLong(state: MatchState): void {
  const { inputStream, memoTable, exitApplication, _posStack: starts } = state;
  if (inputStream.source.length < LONG_TEXT) return;
  const { onNode, isEdited } = shrinking;
  let older = new Set<number>();
  let recent = new Set<number>();
  state.exitApplication = (position, node) => {
    const start = starts[starts.length - 1] as number;
    const phraseStart = isEdited ? (starts[starts.length - 2] as number) : start;
    const rule = state.currentApplication();
    const record = position.memo[rule.toMemoKey()] as MemoRecord;
    if (start + record.examinedLength - phraseStart >= LONG_PHRASE && rule.isSyntactic()) record.isKept = true;
    if (node) onNode?.(node, inputStream, start);
    exitApplication.call(state, position, node);
    observeMemory();
    if (recent.add(start).size < RECENT_POSITIONS) return;
    for (const offset of older) if (!recent.has(offset)) memoTable[offset] = keptOf(memoTable[offset] as Position);
    older = recent;
    recent = new Set();
  };
}

function keptOf(position: Position): Position | undefined {
  // The position becomes recent again when its rule ends.
  if (position.applicationMemoKeyStack.length > 0) return position;
  let kept: Position["memo"] | undefined;
  for (const key in position.memo) {
    const record = position.memo[key];
    if (!record?.isKept) continue;
    kept ??= {};
    kept[key] = record;
  }
  // An emptied array keeps its capacity.
  return kept && Object.assign(position, { memo: kept, applicationMemoKeyStack: [] });
}
