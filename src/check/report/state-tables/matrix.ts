import type { Datum } from "../../../core/contracts/datum.js";
import { hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { currentNotation, formatKey } from "../../../core/report/values.js";
import { type Context, fitWidths, hasChange, PADDING, type Table, widest } from "./blocks.js";
import { cellOf, compactWidthOf, formatCompact, legendOf, limit, MAX_COLUMNS, MAX_ROWS } from "./cell.js";
import { splitIdle } from "./keyed.js";
import { elementsOf, entriesOf, type Key, type Shape } from "./shape.js";
import type { Part } from "./survey.js";

/* Tables of one part with two indexes: a function of functions, of pairs, or to sequences. */

/** Cells wrap only beyond this width. */
const MAX_UNWRAPPED_WIDTH = 12;
/** Up to this many sequences all have a row. An empty log is as telling as a full one. */
const FEW_SEQUENCES = 5;

type Keys = ReadonlyMap<string, Key>;
type Grid = ReadonlyMap<string, ReadonlyMap<string, Datum>>;

interface Axes {
  readonly rows: Keys;
  readonly columns: Keys;
  readonly shape: Shape;
  gridOf(value: Datum | undefined): Grid;
}

/** Returns the matrix of a function whose values are functions. */
export function nestedMatrix(part: Part, context: Context): Table {
  const { keys: rows = new Map(), shape } = part;
  const gridOf = (value: Datum | undefined) => mapEntries(value, entriesOf);
  return matrixOf(part, { rows, columns: shape.keys, shape: shape.element, gridOf }, context);
}

export function hasPairsAsKeys({ keys }: Part): boolean {
  return keys !== undefined && [...keys.values()].every(({ key }) => sidesOf(key).length === 2);
}

/** Returns the matrix of a function whose keys are pairs. */
export function pairMatrix(part: Part, context: Context): Table {
  const axis = (side: number): Keys => {
    const keys = new Map<string, Key>();
    for (const { key: pair, isUsed } of part.keys?.values() ?? []) {
      const key = sideOf(pair, side);
      if (!keys.get(formatKey(key))?.isUsed) keys.set(formatKey(key), { key, isUsed });
    }
    return keys;
  };
  const gridOf = (value: Datum | undefined): Grid => {
    const grid = new Map<string, Map<string, Datum>>();
    for (const [pair, each] of hasForm(value, "function") ? value.function : []) {
      const row = formatKey(sideOf(pair, 0));
      grid.set(row, (grid.get(row) ?? new Map()).set(formatKey(sideOf(pair, 1)), each));
    }
    return grid;
  };
  return matrixOf(part, { rows: axis(0), columns: axis(1), shape: part.shape, gridOf }, context);
}

export function sideOf(pair: Datum, side: number): Datum {
  return sidesOf(pair)[side] ?? null;
}

function sidesOf(key: Datum): readonly Datum[] {
  return hasForm(key, "tuple") ? key.tuple : currentNotation().tupleIsSequence && hasForm(key, "seq") ? key.seq : [];
}

/** Returns a row of cells for each sequence of a function, with a column for each index. */
export function sequenceMatrix(part: Part, context: Context): Table {
  const { keys: rows = new Map(), shape } = part;
  const gridOf = (value: Datum | undefined) =>
    mapEntries(value, (sequence) => new Map(elementsOf(sequence).map((element, at) => [`${at + 1}`, element])));
  const present = [context.state, context.before].flatMap((state) => [...entriesOf(part.read(state)).values()]);
  const needed = present.reduce<number>((max, sequence) => Math.max(max, elementsOf(sequence).length), 1);
  const fitting = (context.room - widest([...rows.keys()]) - PADDING) / (compactWidthOf(shape.element) + PADDING);
  const length = Math.max(needed, Math.min(shape.length, Math.floor(fitting)));
  const columns = new Map(Array.from({ length }, (_, at) => [`${at + 1}`, { key: at + 1, isUsed: true }]));
  const hasIdleKeys = context.hasIdleKeys || rows.size <= FEW_SEQUENCES;
  return matrixOf(part, { rows, columns, shape: shape.element, gridOf }, { ...context, hasIdleKeys });
}

function mapEntries(value: Datum | undefined, toRow: (value: Datum) => ReadonlyMap<string, Datum>): Grid {
  return new Map([...entriesOf(value)].map(([key, each]) => [key, toRow(each)]));
}

function matrixOf(part: Part, axes: Axes, { state, before, room, hasIdleKeys }: Context): Table {
  const [grid, old] = [axes.gridOf(part.read(state)), axes.gridOf(part.read(before))];
  const [usedRows, idleRows] = splitIdle(axes.rows, hasIdleKeys);
  const [usedColumns, idleColumns] = splitIdle(axes.columns, hasIdleKeys);
  const isChanged = (row: string, column: string) =>
    !isSameDatum(grid.get(row)?.get(column), old.get(row)?.get(column));
  const rowKeys = limit(usedRows, MAX_ROWS, (row) => usedColumns.some((column) => isChanged(row, column)));
  const keys = limit(usedColumns, MAX_COLUMNS, (column) => rowKeys.some((row) => isChanged(row, column)));
  const rows = rowKeys.map((text) => ({
    text,
    cells: keys.map((key) => cellOf(grid.get(text)?.get(key), old.get(text)?.get(key), formatCompact)),
  }));
  const width = Math.max(compactWidthOf(axes.shape), axes.shape.forms.has("none") ? "none".length : 1);
  const widthsUpTo = (cell: number) => [widest(usedRows), ...keys.map(({ length }) => Math.max(length, cell))];
  const widths = fitWidths(widthsUpTo(width), widthsUpTo(Math.min(width, MAX_UNWRAPPED_WIDTH)), room);
  // Row 1 and column 1 can be different things, such as a node and the position of a child.
  const isIdleNumber = (key: string): boolean => typeof axes.rows.get(key)?.key === "number" && idleRows.includes(key);
  const isShown = (key: string): boolean => usedRows.includes(key) || (usedColumns.includes(key) && !isIdleNumber(key));
  const idle = [...new Set([...idleRows, ...idleColumns])];
  return {
    kind: "table",
    id: `table ${part.id}`,
    name: part.name,
    title: part.name,
    legend: legendOf(axes.shape),
    isChanged: hasChange(rows),
    columns: ["", ...keys].map((text, at) => ({ text, width: widths[at] ?? 1 })),
    rows,
    idle: idle.length > MAX_ROWS ? idle : idle.filter((key) => !isShown(key)),
    omittedRows: usedRows.length - rowKeys.length,
    omittedColumns: usedColumns.length - keys.length,
  };
}
