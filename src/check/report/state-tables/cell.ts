import type { Datum } from "../../../core/contracts/datum.js";
import { hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { truncate } from "../../../core/report/printable-text.js";
import { formatBrief, formatDatum } from "../../../core/report/values.js";
import { elementsOf, isBlank, type Shape } from "./shape.js";

/** How much of a value is shown. The rest is counted. */
export const MAX_ROWS = 50;
export const MAX_COLUMNS = 30;
export const MAX_ELEMENTS = 30;
const MAX_TEXT = 200;

export type Mark = "added" | "removed";

export interface Cell {
  readonly text: string;
  /** The text in the previous state, if the step changed the value. */
  readonly old?: string | undefined;
  /** True for `none`, an empty collection, and `false`. */
  readonly isFaint: boolean;
  /** The elements of a set or a sequence, including those that the step removed. */
  readonly elements?: Elements;
}

export interface Elements {
  readonly form: "set" | "seq";
  readonly shown: readonly { readonly text: string; readonly mark: Mark | "false" | undefined }[];
  readonly omitted: number;
}

export interface Marked {
  readonly value: Datum;
  readonly mark: Mark | undefined;
  /** The position in the present collection; undefined if the element was removed. */
  readonly index: number | undefined;
}

/** Describes a value and its change. Undefined stands for a key or a field that does not exist. */
export function cellOf(value: Datum | undefined, before: Datum | undefined, format = formatValue): Cell {
  const text = value === undefined ? "" : format(value);
  const old = isSameDatum(value, before) ? undefined : before === undefined ? "" : format(before);
  const cell = { text, old, isFaint: value === undefined || value === false || isBlank(value) };
  if (!hasForm(value, "set") && !hasForm(value, "seq")) return cell;
  const marked = markElements(value, before);
  if (marked.length === 0) return cell;
  const shown = limit(marked, MAX_ELEMENTS, ({ mark }) => mark !== undefined);
  const texts = shown.map(({ value: element, mark }) => ({ text: formatValue(element), mark }));
  const form = "set" in value ? "set" : "seq";
  return { ...cell, elements: { form, shown: texts, omitted: marked.length - shown.length } };
}

function formatValue(value: Datum): string {
  return truncate(formatBrief(value, MAX_TEXT), 2 * MAX_TEXT);
}

/** Formats a record without the names of its fields, which `legendOf` gives: `2·x`. */
export function formatCompact(value: Datum): string {
  return hasForm(value, "record") ? value.record.map(([, field]) => formatValue(field)).join("·") : formatValue(value);
}

/** `term·value` */
export function legendOf(shape: Shape): string | undefined {
  return shape.is("record") ? formatCompact({ record: [...shape.fields.keys()].map(asLabel) }) : undefined;
}

const asLabel = (name: string) => [name, { variant: name }] as const;

/** Returns the width of the longest text of `formatCompact`. */
export function compactWidthOf(shape: Shape): number {
  if (!shape.is("record")) return widthOfCell(shape);
  return [...shape.fields.values()].reduce((sum, { width }) => sum + width + 1, -1);
}

/** Returns the width of the widest cell. A set in a cell keeps its braces, and each element has a margin. */
export function widthOfCell(shape: Shape): number {
  return Math.min(MAX_TEXT, shape.width + (shape.is("set", "seq") && shape.length > 0 ? 1 : 0));
}

/** Returns the elements of both collections in one list, and marks those that only one of them has. */
export function markElements(value: Datum | undefined, before: Datum | undefined): readonly Marked[] {
  const [present, old] = [elementsOf(value), elementsOf(before)];
  const [texts, oldTexts] = [present.map(formatDatum), old.map(formatDatum)];
  const remaining = new Map<string, number>();
  for (const text of texts) remaining.set(text, (remaining.get(text) ?? 0) + 1);
  const oldRemaining = new Map<string, number>();
  for (const text of oldTexts) oldRemaining.set(text, (oldRemaining.get(text) ?? 0) + 1);
  const take = (counts: Map<string, number>, text: string) => counts.set(text, (counts.get(text) ?? 0) - 1);
  const marked: Marked[] = [];
  for (let at = 0, from = 0; at < present.length || from < old.length;) {
    const [text, oldText] = [texts[at], oldTexts[from]];
    // If two elements differ, the new one is added only if the old one still comes, and no old element can match it.
    const isAdded =
      text !== undefined &&
      text !== oldText &&
      (oldText === undefined ||
        ((remaining.get(text) ?? 0) > (oldRemaining.get(text) ?? 0) &&
          (remaining.get(oldText) ?? 0) >= (oldRemaining.get(oldText) ?? 0)));
    const isRemoved = !isAdded && text !== oldText;
    if (isRemoved) marked.push({ value: old[from] ?? null, mark: "removed", index: undefined });
    else marked.push({ value: present[at] ?? null, mark: isAdded ? "added" : undefined, index: at });
    if (!isRemoved) take(remaining, texts[at++] ?? "");
    if (!isAdded) take(oldRemaining, oldTexts[from++] ?? "");
  }
  return marked;
}

/** Returns at most `max` items in their order: the changed ones, and the first of the others. */
export function limit<Item>(items: readonly Item[], max: number, isChanged: (item: Item) => boolean): readonly Item[] {
  if (items.length <= max) return items;
  const kept = new Set(items.filter(isChanged).slice(0, max));
  for (const item of items) if (kept.size < max) kept.add(item);
  return items.filter((item) => kept.has(item));
}
