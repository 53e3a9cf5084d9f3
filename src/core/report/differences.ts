import type { Datum } from "../contracts/datum.js";
import { writeElements } from "../contracts/datum-text.js";
import { hasForm, isEqual, without } from "./plain-data.js";
import { widthOf } from "./printable-text.js";
import { withSameKeys } from "./sparse-maps.js";
import { entriesOf, isCompound } from "./untyped-values.js";
import { currentNotation, formatBrief, formatDatum, formatField, formatKey } from "./values.js";

/* Finds and formats the part of a value that has changed. */

/** If `old → new` is wider than this, only the difference is shown. For a set of records, it always is. */
const MAX_WIDTH = 60;
/** A list of added or removed elements has the room of this many values. */
const MAX_ELEMENTS = 3;

/** A value is undefined if its function lacks the key. */
export interface Difference {
  readonly keys: readonly Datum[];
  readonly before: Datum | undefined;
  readonly after: Datum | undefined;
}

/** `[1]`, `.term` */
export function formatSelector(key: Datum): string {
  return hasForm(key, "string") ? formatField(key.string) : `[${formatKey(key)}]`;
}

/** Returns the differences at the smallest paths that an assignment could have: `number[2]`, `c[1].log`. */
export function findDifferences(whole: Difference): Difference[] {
  const { keys, before, after } = whole;
  if (isEqual(before, after)) return [];
  if (before === undefined || after === undefined) return [whole];
  const parts = splitByKeys(...withSameKeys(before, after));
  return parts?.flatMap((part) => findDifferences({ ...part, keys: [...keys, ...part.keys] })) ?? [whole];
}

/** Undefined if the whole value is easier to read. */
function splitByKeys(before: Datum, after: Datum): Difference[] | undefined {
  if (![before, after].every((value) => isCompound(value) && !hasForm(value, "set"))) return undefined;
  if (hasForm(before, "seq") && hasForm(after, "seq")) {
    if (before.seq.length !== after.seq.length) return undefined;
    const parts = compareEntries(before, after);
    if (parts.length > 2 && isShifted(before.seq, after.seq)) return undefined;
    const isArray = currentNotation().sequenceIsFunction && (parts.length === 1 || before.seq.some(isCompound));
    if (isArray || (parts.length === 1 && before.seq.length > 1)) return parts;
    return isShort(before, after) ? undefined : parts;
  }
  const parts = compareEntries(before, after);
  const isGaining = parts.some((part) => part.before === undefined);
  const isLosing = parts.some((part) => part.after === undefined);
  if (!isGaining && !isLosing) return parts;
  const isOtherRecord =
    [before, after].some((value) => hasForm(value, "record")) &&
    ((isGaining && isLosing) || [before, after].some((value) => entriesOf(value).length === 0));
  return isOtherRecord || isShort(before, after) ? undefined : parts;
}

/** True for a queue that has lost its head and gained an element. */
function isShifted(before: readonly Datum[], after: readonly Datum[]): boolean {
  return before.length > 2 && isEqual(before.slice(1), after.slice(0, -1));
}

function compareEntries(before: Datum, after: Datum): Difference[] {
  const [old, now] = [entriesOf(before), entriesOf(after)];
  if (old.length === now.length && old.every(([key], at) => isEqual(key, now[at]?.[0]))) {
    const aligned = old.map(([key, value], at) => ({ keys: [key], before: value, after: now[at]?.[1] }));
    return aligned.filter((part) => !isEqual(part.before, part.after));
  }
  const parts = new Map<string, Difference>();
  for (const [key, value] of old) parts.set(JSON.stringify(key), { keys: [key], before: value, after: undefined });
  for (const [key, value] of now) {
    const id = JSON.stringify(key);
    parts.set(id, { keys: [key], before: parts.get(id)?.before, after: value });
  }
  return [...parts.values()].filter((part) => !isEqual(part.before, part.after));
}

export function isShort(...values: readonly Datum[]): boolean {
  return widthOf(values.map(formatDatum).join(" → ")) <= MAX_WIDTH;
}

/** Formats `old → new`, or the part of a large value that has changed. Each value has about `room` characters. */
export function formatDifference({ before, after }: Omit<Difference, "keys">, room = Infinity): string {
  if (before === undefined || after === undefined)
    return [before, after].map((value) => (value === undefined ? "(absent)" : formatBrief(value, room))).join(" → ");
  const isWhole = isShort(before, after);
  if (isEqual(before, after))
    return isWhole && !hasForm(after, "function") ? `stays ${formatDatum(after)}` : "unchanged";
  if (hasForm(before, "set") && hasForm(after, "set") && (!isWhole || [...before.set, ...after.set].some(hasFields)))
    return formatSetDifference(before.set, after.set, room);
  if (hasForm(before, "seq") && hasForm(after, "seq") && !isWhole)
    return formatSeqDifference(before.seq, after.seq, room);
  return formatPair(before, after, room);
}

function formatPair(before: Datum, after: Datum, room: number): string {
  const enough = roomToDistinguish([before, after], room);
  return `${formatBrief(before, enough)} → ${formatBrief(after, enough)}`;
}

/** Returns at least `room`, and so much that different values have different texts. */
function roomToDistinguish(values: readonly Datum[], room: number): number {
  const countTexts = (length: number): number => new Set(values.map((value) => formatBrief(value, length))).size;
  return room === Infinity || countTexts(room) >= countTexts(Infinity) ? room : roomToDistinguish(values, 2 * room);
}

function hasFields(element: Datum): boolean {
  if (hasForm(element, "variant")) return element.arguments !== undefined;
  return hasForm(element, "record") || (hasForm(element, "tuple") && element.tuple.length > 2);
}

/** `+ Prepared(2), − Abort` */
function formatSetDifference(before: readonly Datum[], after: readonly Datum[], room: number): string {
  const [added, removed] = [without(after, before), without(before, after)];
  const isReplaced = added.length === 1 && removed.length === 1 && !isShort(...added, ...removed);
  const replacement = isReplaced ? formatReplacement(removed[0] ?? null, added[0] ?? null, room) : undefined;
  if (replacement !== undefined) return replacement;
  const enough = roomToDistinguish([...added, ...removed], room);
  const list = (sign: string, elements: readonly Datum[]): string =>
    writeElements(elements, MAX_ELEMENTS * enough, (element) => `${sign} ${formatBrief(element, enough)}`);
  return [list("+", added), list("−", removed)].filter(Boolean).join(", ");
}

/** `in {id: 1, …}, .status: new → done`. Undefined unless two records agree in at least half of their fields. */
function formatReplacement(before: Datum, after: Datum, room: number): string | undefined {
  if (!hasForm(before, "record") || !hasForm(after, "record")) return undefined;
  if (before.record.length !== after.record.length) return undefined;
  if (before.record.some(([name], at) => name !== after.record[at]?.[0])) return undefined;
  const kept = before.record.filter((field, at) => isEqual(field, after.record[at]));
  if (2 * kept.length < before.record.length) return undefined;
  const record = formatBrief({ record: kept }, MAX_WIDTH / 2);
  const fields = findDifferences({ keys: [], before, after }).map(
    (field) => `${field.keys.map(formatSelector).join("")}: ${formatDifference(field, room)}`,
  );
  return `in ${record.slice(0, -1)}, …${record.slice(-1)}, ${fields.join(", ")}`;
}

function formatSeqDifference(before: readonly Datum[], after: readonly Datum[], room: number): string {
  const format = (seq: readonly Datum[]): string => formatBrief({ seq }, MAX_ELEMENTS * room);
  if (before.length === 0) return `${format(before)} → ${format(after)}`;
  if (after.length === 0)
    return before.length === 1 ? "its only element removed" : `all ${before.length} elements removed`;
  const common = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < common && isEqual(before[start], after[start])) start += 1;
  while (start + end < common && isEqual(before.at(-1 - end), after.at(-1 - end))) end += 1;
  const [old, now] = [before.slice(start, before.length - end), after.slice(start, after.length - end)];
  const { concatenation } = currentNotation();
  if (isShifted(before, after))
    return `${format(before.slice(0, 1))} removed from the front, … ${concatenation} ${format(after.slice(-1))}`;
  if (start === before.length) return `… ${concatenation} ${format(now)}`;
  if (start === after.length) return `cut to the first ${after.length} of ${before.length}`;
  if (end === before.length) return `${format(now)} ${concatenation} …`;
  if (now.length === 0) return `${format(old)} removed from ${start === 0 ? "the front" : `position ${start + 1}`}`;
  return formatPair({ seq: old }, { seq: now }, room) + (start + end === 0 ? "" : ` at position ${start + 1}`);
}
