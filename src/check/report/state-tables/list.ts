import type { Datum } from "../../../core/contracts/datum.js";
import { groupRuns, hasForm, isSameDatum } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { withSameKeys } from "../../../core/report/sparse-maps.js";
import { type Context, fitWidths, PADDING, type Row, sum, type Table, widest } from "./blocks.js";
import { type Cell, cellOf, limit, MAX_ROWS, type Mark, markElements, widthOfCell } from "./cell.js";
import { entriesOf, fieldOf, fieldsOf, isBlank, KIND, Shape } from "./shape.js";
import type { Part } from "./survey.js";

/* Tables with a row for each element and a column for each field: sets, sequences and bags of records. */

/** A field that is wider wraps. */
const MAX_UNWRAPPED_WIDTH = 24;
const MIN_REST_WIDTH = 14;

interface Entry {
  /** The keys that lead to its collection, or its index. */
  readonly heading: string;
  readonly value: Datum;
  readonly before: Datum;
  readonly mark: Mark | undefined;
  /** The number of equal elements, or the value of a key. */
  readonly last?: Cell | undefined;
}

interface Plan {
  readonly shape: Shape;
  readonly headingWidth: number;
  readonly last: { readonly text: string; readonly width: number } | undefined;
}

/** Returns the shape that is left after applying all levels of functions. */
export function leafOf(shape: Shape): Shape {
  return shape.is("function") ? leafOf(shape.element) : shape;
}

/** Returns the table of a set or a sequence, or of all those in a function. Equal messages share a row. */
export function elementList(part: Part, context: Context): Table {
  const { keys, shape, role } = part;
  const hasIndex = keys === undefined && role !== "channel" && shape.is("seq");
  const collect = (heading: string, value: Datum | undefined, before: Datum | undefined): readonly Entry[] => {
    if (!hasForm(value, "function")) return collectionEntries(value, before, hasIndex ? undefined : heading);
    const [now, earlier] = withSameKeys(value, before ?? null);
    const old = entriesOf(earlier);
    return [...entriesOf(now)].flatMap(([key, each]) => collect(`${heading}[${key}]`, each, old.get(key)));
  };
  const all = collect("", part.read(context.state), part.read(context.before));
  const entries = role === "channel" ? countEqual(all) : all;
  let headingWidth = hasIndex ? `[${shape.length}]`.length : keys === undefined ? 0 : widest([...keys.keys()]) + 2;
  for (let inner = shape; inner.is("function"); inner = inner.element)
    headingWidth += widest([...inner.keys.keys()]) + 2;
  const last = entries.some((entry) => entry.last !== undefined) ? { text: "", width: 3 } : undefined;
  return listOf(part, entries, { shape: leafOf(shape).element, headingWidth, last }, context);
}

/** Without a heading, each element has its index. */
function collectionEntries(value: Datum | undefined, before: Datum | undefined, heading?: string): readonly Entry[] {
  const marked = markElements(value, before);
  return marked.flatMap(({ value: element, mark, index }, at) => {
    // An element of a sequence that takes the place of another one is shown as a change of its fields.
    const isReplaced = (place: number): boolean =>
      heading === undefined &&
      marked[place]?.mark === "removed" &&
      marked[place + 1]?.mark === "added" &&
      isSameDatum(fieldOf(marked[place].value, KIND), fieldOf(marked[place + 1]?.value, KIND));
    if (isReplaced(at)) return [];
    const old = isReplaced(at - 1) ? marked[at - 1]?.value : undefined;
    const text = heading ?? (index === undefined ? "" : `[${index + 1}]`);
    return [{ heading: text, value: element, before: old ?? element, mark: old === undefined ? mark : undefined }];
  });
}

function countEqual(entries: readonly Entry[]): readonly Entry[] {
  const runs = groupRuns(entries, ([one], next) => one.heading === next.heading && isSameDatum(one.value, next.value));
  return runs.map((run) => {
    const [count, old] = ["removed", "added"].map((other) => run.filter(({ mark }) => mark !== other).length);
    const mark = count === 0 ? "removed" : old === 0 ? "added" : undefined;
    const shown = mark === "removed" ? old : count;
    const last = run.length === 1 ? undefined : cellOf(shown, mark === undefined ? old : shown, (each) => `×${each}`);
    return { ...run[0], mark, last };
  });
}

/** Returns the table of a function from records, such as a bag. Keys with `0`, `false` or a blank value have no row. */
export function keyList(part: Part, context: Context): Table {
  const [values, old] = [entriesOf(part.read(context.state)), entriesOf(part.read(context.before))];
  const isAbsent = (value: Datum = null): boolean => value === 0 || value === false || isBlank(value);
  const shape = new Shape();
  const entries = [...(part.keys ?? [])].flatMap(([text, { key }]): Entry[] => {
    shape.add(key);
    const [value, before] = [values.get(text), old.get(text)];
    if (isAbsent(value) && isAbsent(before)) return [];
    const mark = isAbsent(value) ? "removed" : isAbsent(before) ? "added" : undefined;
    const shown = mark === "removed" ? before : value;
    return [{ heading: "", value: key, before: key, mark, last: cellOf(shown, mark === undefined ? before : shown) }];
  });
  const last = { text: part.shape.is("number") ? "count" : "value", width: widthOfCell(part.shape) };
  return listOf(part, entries, { shape, headingWidth: 0, last }, context);
}

function listOf(part: Part, entries: readonly Entry[], plan: Plan, { room }: Context): Table {
  const { shape, last } = plan;
  // The heading of a row also holds the sign of its mark.
  const first = { text: "", width: plan.headingWidth + 1 };
  const others = last === undefined ? [first] : [first, last];
  const fields = chooseFields(shape, room - sum(others.map((column) => leastOf(column) + PADDING)));
  const isChanged = ({ mark, value, before, last: cell }: Entry): boolean =>
    mark !== undefined || value !== before || cell?.old !== undefined;
  const rows = limit(entries, MAX_ROWS, isChanged).map((entry): Row => {
    const { heading: text, value, before, mark } = entry;
    const cells = fields.map(({ field }) => cellOf(fieldOf(value, field), fieldOf(before, field)));
    const rest = fieldsOf(value)
      .filter(([name]) => !fields.some(({ field }) => field === name))
      .map(([name, each]) => ({ name: sanitize(name), cell: cellOf(each, fieldOf(before, name)) }));
    const end = last === undefined ? [] : [entry.last ?? cellOf(undefined, undefined)];
    return { text, mark, cells: [...cells, ...end], rest };
  });
  const columns = [first, ...fields, ...others.slice(1)];
  const wanted = columns.map(({ width }) => width);
  const widths = [...fitWidths(wanted, columns.map(leastOf), room)];
  // The fields without a column share one, if there is room. Otherwise they get a line below their row.
  const spare = fields.length < shape.fields.size ? Math.max(0, room - sum(widths)) : 0;
  const hasRestColumn = spare >= MIN_REST_WIDTH;
  if (!hasRestColumn) widths[fields.length] = (widths[fields.length] ?? 0) + spare;
  return {
    kind: "table",
    id: `table ${part.id}`,
    name: part.name,
    title: part.name,
    isList: true,
    isChanged: entries.some(isChanged),
    columns: [
      ...columns.map(({ text }, at) => ({ text, width: widths[at] ?? 1 })),
      ...(hasRestColumn ? [{ text: "", width: spare }] : []),
    ],
    rows,
    idle: [],
    omittedRows: entries.length - rows.length,
    omittedColumns: 0,
  };
}

function leastOf({ text, width }: { readonly text: string; readonly width: number }): number {
  return Math.max(text.length, Math.min(width, MAX_UNWRAPPED_WIDTH));
}

/** Returns the fields that get a column: those that every variant has, as far as they fit. */
function chooseFields(shape: Shape, room: number) {
  const all = [...shape.fields].map(([field, inner]) => ({
    field,
    text: shape.is("tuple") ? "" : sanitize(field),
    width: widthOfCell(inner),
    isCommon: shape.isCommon(inner),
  }));
  const isFitting = (columns: typeof all): boolean => sum(columns.map((column) => leastOf(column) + PADDING)) <= room;
  const chosen: typeof all = [];
  for (const column of all)
    if (chosen.length === 0 || (column.isCommon && isFitting([...chosen, column]))) chosen.push(column);
  return chosen;
}
