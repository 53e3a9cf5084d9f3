import { groupBy, groupRuns, hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { formatDatum } from "../../../core/report/values.js";
import { type Context, fitWidths, type Heading, hasChange, PADDING, sum, type Table, widest } from "./blocks.js";
import { cellOf, limit, MAX_COLUMNS, MAX_ROWS, widthOfCell } from "./cell.js";
import { entriesOf, type Key } from "./shape.js";
import type { Part } from "./survey.js";

/* The table that functions with the same keys share. */

/** Collections and sentences wrap, but get at least this width. */
const WRAPPED_WIDTH = 11;
/** Other values wrap only beyond this width. */
const MAX_UNWRAPPED_WIDTH = 24;
/** A label with the path of its calls has no space at which it could wrap. */
const MAX_PATH_WIDTH = 40;

/** Groups functions by their keys. Keys that are names also join a group that has more of them. */
export function groupByKeys(parts: readonly Part[]): readonly (readonly Part[])[] {
  const textsOf = (part: Part): readonly string[] => [...(part.keys?.keys() ?? [])];
  const largest = parts.toSorted((one, other) => (other.keys?.size ?? 0) - (one.keys?.size ?? 0));
  const hostOf = (part: Part): Part => {
    if (!hasNamesAsKeys(part)) return part;
    return largest.find(({ keys }) => textsOf(part).every((text) => keys?.has(text))) ?? part;
  };
  return [...groupBy(parts, (part) => textsOf(hostOf(part)).join("\n")).values()].flatMap(splitByKeyName);
}

function hasNamesAsKeys({ keys }: Part): boolean {
  return [...(keys?.values() ?? [])].every(({ key }) => hasForm(key, "variant"));
}

/** Replica 1 is not client 1. Beside both, an unnamed range could be either, so it gets a table of its own. */
function splitByKeyName(parts: readonly Part[]): readonly (readonly Part[])[] {
  const groups = groupBy(parts, ({ variable }) => variable?.keyName ?? "");
  const names = [...groups.keys()].filter((name) => name !== "");
  return names.length < 2 || parts.every(hasNamesAsKeys) ? [parts] : [...groups.values()];
}

/** Returns the keys of all parts, in the order of the part that has most. */
export function keysOf(parts: readonly Part[]): ReadonlyMap<string, Key> {
  const keys = new Map<string, Key>();
  for (const part of parts.toSorted((one, other) => (other.keys?.size ?? 0) - (one.keys?.size ?? 0)))
    for (const [text, key] of part.keys ?? []) if (!keys.get(text)?.isUsed) keys.set(text, key);
  return keys;
}

/** Splits keys into those that get a row or a column, and those that never had a value. */
export function splitIdle(keys: ReadonlyMap<string, Key>, hasIdleKeys: boolean): readonly [string[], string[]] {
  const texts = [...keys.keys()];
  if (hasIdleKeys) return [texts, []];
  return [texts.filter((text) => keys.get(text)?.isUsed), texts.filter((text) => !keys.get(text)?.isUsed)];
}

/**
 * Returns a table with a row for each key and a column for each part. If that is too wide, the keys become the columns.
 * If that is too wide too, the parts are spread over several tables with the same rows.
 */
export function keyedTables(parts: readonly Part[], context: Context): readonly Table[] {
  const known = keysOf(parts);
  const [used, idle] = splitIdle(known, context.hasIdleKeys);
  const read = parts.map((part) => readColumn(part, parts, known, context));
  const keys = limit(used, MAX_ROWS, (key) => read.some(({ isChanged }) => isChanged(key)));
  const common = { idle, omittedRows: used.length - keys.length, omittedColumns: 0 };
  const headingOf = (key: string): string => formatDatum(known.get(key)?.key ?? null);
  const keyWidth = Math.min(MAX_UNWRAPPED_WIDTH, widest(used.slice(-MAX_ROWS).concat(keys).map(headingOf)));
  const widthOfAll = (columns: readonly Column[]) => sum(columns.map((each) => leastWithHeading(each) + PADDING));
  const chunks = groupRuns(read, (run, next) => widthOfAll([...run, next]) <= context.room - keyWidth - PADDING);
  const turned = chunks.length > 1 ? withKeysAsColumns(read, keys, keyWidth, context.room) : undefined;
  if (turned !== undefined) return [{ ...describe(read), ...common, ...turned, isChanged: hasChange(turned.rows) }];
  return chunks.map((chunk, at) => {
    const headings = [{ text: "" }, ...chunk.map(({ heading }) => heading)];
    const wanted = [keyWidth, ...chunk.map(({ width }) => width)];
    const widths = fitWidths(wanted, [keyWidth, ...chunk.map(leastWithHeading)], context.room);
    const rows = keys.map((key) => ({ text: headingOf(key), cells: chunk.map(({ cell }) => cell(key)) }));
    const columns = headings.map((heading, column) => ({ ...heading, width: widths[column] ?? 1 }));
    const isLast = at === chunks.length - 1;
    return { ...describe(chunk), ...common, idle: isLast ? idle : [], columns, rows, isChanged: hasChange(rows) };
  });
}

type Column = ReturnType<typeof readColumn>;

function readColumn(part: Part, all: readonly Part[], keys: ReadonlyMap<string, Key>, { state, before }: Context) {
  const [values, old] = [entriesOf(part.read(state)), entriesOf(part.read(before))];
  // The letters of a sentence can be wider than those of a value, and a word must not break.
  const scale = part.isProse ? 1.2 : 1;
  const width = Math.ceil(scale * widthOfCell(part.shape));
  const mayWrap = part.isProse || part.shape.is("set", "seq", "function");
  const isPath = part.role === "pc" && part.variable?.type !== undefined;
  const isAmbiguous = all.some((other) => other !== part && other.label === part.label);
  const hasOwner = all.filter(({ role }) => role === "pc").every(({ process }) => process === part.process);
  const isClear = !isAmbiguous && (part.role !== "local" || (hasOwner && all.some(({ role }) => role === "pc")));
  const owner = ownerOf(part);
  // The title names the variable of a field. The dot is needed only beside other variables.
  const label =
    owner !== undefined && all.every((other) => ownerOf(other) === owner) ? part.label.slice(1) : part.label;
  const heading: Heading = { text: isClear ? label : part.name, name: part.name, isShow: part.role === "show" };
  const processOf = (key: string) => `${part.process}(${formatDatum(keys.get(key)?.key ?? null)})`;
  return {
    part,
    heading,
    width,
    least: Math.min(width, mayWrap ? Math.ceil(scale * WRAPPED_WIDTH) : isPath ? MAX_PATH_WIDTH : MAX_UNWRAPPED_WIDTH),
    isChanged: (key: string) => !isSameDatum(values.get(key), old.get(key)),
    cell: (key: string) => ({
      ...cellOf(values.get(key), old.get(key)),
      process: part.role === "pc" ? processOf(key) : undefined,
      isProse: part.isProse,
    }),
  };
}

const leastWithHeading = ({ least, heading }: Column): number => Math.max(least, heading.text.length);

/** Returns the name of the variable that a part is a field of. */
function ownerOf({ name, label }: Part): string | undefined {
  return label.startsWith(".") ? name.slice(0, -label.length) : undefined;
}

function describe(columns: readonly Column[]) {
  const owners = columns.flatMap(({ part }) => ownerOf(part) ?? []);
  return {
    kind: "table",
    id: `table ${columns[0]?.part.id}`,
    name: columns.map(({ part }) => part.name).join(", "),
    title: owners.length === 0 ? undefined : [...new Set(owners)].join(", "),
  } as const;
}

/** Returns undefined if the table does not fit. */
function withKeysAsColumns(read: readonly Column[], keys: readonly string[], keyWidth: number, room: number) {
  if (keys.length === 0 || keys.length > MAX_COLUMNS) return undefined;
  const labelWidth = widest(read.map(({ heading }) => heading.text));
  const wanted = Math.max(keyWidth, ...read.map(({ width }) => width));
  // Here a collection may wrap after each element.
  const leastOf = ({ part: { shape }, least }: Column) =>
    Math.min(least, shape.length > 0 ? shape.element.width + 3 : least);
  const least = Math.max(keyWidth, ...read.map(leastOf));
  const widths = fitWidths([labelWidth, ...keys.map(() => wanted)], [labelWidth, ...keys.map(() => least)], room);
  if (sum(widths) > room) return undefined;
  return {
    columns: ["", ...keys].map((text, at) => ({ text, width: widths[at] ?? 1 })),
    rows: read.map(({ heading, cell }) => ({ ...heading, cells: keys.map(cell) })),
  };
}
