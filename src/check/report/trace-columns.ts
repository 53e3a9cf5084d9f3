import type { Datum } from "../../core/contracts/datum.js";
import type { Shown, Trace, TraceVariable } from "../../core/contracts/result.js";
import { isInScope, isInternal, shownName } from "../../core/contracts/scopes.js";
import { groupBy, hasForm, isEqual } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { currentNotation, formatDatum, formatField, formatKey } from "../../core/report/values.js";
import { unrolled } from "./rising-loop.js";

/*
 * The columns that a table of a trace can have. They are derived from the values alone. The page lists them again
 * after every step, so nothing here formats the values of a whole trace.
 */

export interface Column {
  /** `number[1]`, `P(1)`, `P(1).j`, `node[1].term` */
  readonly name: string;
  /** Tells it from the other columns of its group: `[1]`, `P(1)`. Empty if the group is not split. */
  readonly key: string;
  /** One for each state. */
  readonly values: readonly Shown[];
  readonly isChanging: boolean;
}

/** The columns of one variable, `show` or expression. */
export interface ColumnGroup {
  /** `number`, `P` for the labels of a process, `P.j` */
  readonly name: string;
  readonly columns: readonly Column[];
}

/** A function or record is split only as far as this many of its parts change. */
export const MAX_PARTS = 24;

/** An empty cell. */
export const OUT_OF_SCOPE: Shown = { said: "" };

const ORDER: readonly TraceVariable["role"][] = ["pc", "variable", "local", "channel"];

/** Returns the groups of the shows, labels, variables, locals and channels, in this order. */
export function listColumnGroups(whole: Trace): ColumnGroup[] {
  const trace = unrolled(whole);
  if (trace.states.length === 0) return [];
  const variables = ORDER.flatMap((role) =>
    trace.variables.flatMap((variable, slot) =>
      variable.role === role && !isInternal(variable) ? [groupOfVariable(trace, variable, slot)] : [],
    ),
  );
  const merged = [...groupBy(variables, ({ name }) => name).values()].map(mergeNamesakes);
  return [...listShowGroups(trace, new Set(variables.map(({ name }) => name))), ...merged];
}

/** Two loops can give one name values of two types. It then has two variables, of which at most one is in scope. */
function mergeNamesakes(groups: readonly [ColumnGroup, ...ColumnGroup[]]): ColumnGroup {
  if (groups.length === 1) return groups[0];
  const all = groups.flatMap((group) => group.columns);
  const columns = [...groupBy(all, ({ name }) => name).values()].map((namesakes) => {
    const [first] = namesakes;
    const columnAt = (at: number) => namesakes.find(({ values }) => values[at] !== OUT_OF_SCOPE) ?? first;
    const values = first.values.map((_, at) => columnAt(at).values[at] ?? null);
    return createColumn(first.name, first.key, values);
  });
  return { name: groups[0].name, columns };
}

/** Returns the groups with only the columns that change; all of them if none does. */
export function selectChanging(groups: readonly ColumnGroup[]): readonly ColumnGroup[] {
  const changing = groups
    .map(({ name, columns }) => ({ name, columns: columns.filter(({ isChanging }) => isChanging) }))
    .filter(({ columns }) => columns.length > 0);
  return changing.length > 0 ? changing : groups;
}

/** Returns the group or the single column of this name. */
export function findColumns(groups: readonly ColumnGroup[], name: string): ColumnGroup | undefined {
  const whole = groups.find((group) => group.name === name);
  if (whole !== undefined) return whole;
  const column = groups.flatMap(({ columns }) => columns).find((each) => each.name === name);
  return column && { name, columns: [{ ...column, key: "" }] };
}

/** Returns a group of one column, for the values of an expression. */
export function groupOfExpression(expression: string, values: readonly Shown[]): ColumnGroup {
  const name = sanitize(expression);
  return { name, columns: [createColumn(name, "", values)] };
}

function createColumn(name: string, key: string, values: readonly Shown[]): Column {
  return { name, key, values, isChanging: values.some((value) => !isEqual(value, values[0])) };
}

/** The lines of a `show` with parameters, such as `clock(1)`, form one group. */
function listShowGroups({ states }: Trace, taken: ReadonlySet<string>): ColumnGroup[] {
  const lines = (states[0]?.shows ?? []).flatMap((show, at) => {
    // A step by hand lacks the variables of a refined spec, and an `ALIAS` can fail in some states.
    if (!states.every(({ shows }) => shows[at]?.name === show.name)) return [];
    if (taken.has(show.name) && states.every(({ shows }) => shows[at]?.alias === "variable")) return [];
    const [, group = "", key = ""] = /^([^(]*)(.*)$/.exec(sanitize(show.name)) ?? [];
    return { group, key, values: states.map(({ shows }) => shows[at]?.value ?? null) };
  });
  return [...groupBy(lines, ({ group }) => group)].map(([group, own]) => {
    const name = taken.has(group) ? `show ${group}` : group;
    const columns = own.map(({ key, values }) => createColumn(key === "" ? name : group + key, key, values));
    return { name, columns: splitWhileFew(columns) };
  });
}

function groupOfVariable({ states, variables }: Trace, variable: TraceVariable, slot: number): ColumnGroup {
  const values = states.map((state) => state.values[slot] ?? null);
  const own = sanitize(shownName(variable));
  if (variable.role === "variable" || variable.role === "channel")
    return { name: own, columns: splitWhileFew([createColumn(own, "", values)]) };
  const process = sanitize(variable.process ?? own);
  const local = variable.role === "pc" ? "" : `.${own.startsWith(`${process}.`) ? own.slice(process.length + 1) : own}`;
  const name = process + local;
  // A local may be a function in a process without a parameter, so the label decides.
  const labels =
    states[0]?.values[variables.findIndex((each) => each.role === "pc" && each.process === variable.process)];
  const inScope = (history: readonly Shown[], member?: number): Shown[] =>
    history.map((value, at) =>
      isInScope(variable, { variables }, states[at]?.values ?? [], member) ? value : OUT_OF_SCOPE,
    );
  if (!hasForm(labels, "function")) return { name, columns: splitWhileFew([createColumn(name, "", inScope(values))]) };
  const all = values.map(entriesOf);
  const members = labels.function.map(([key], at) => {
    const member = `${process}(${formatDatum(key)})`;
    return createColumn(member + local, member, inScope(partAt(all, at), at));
  });
  return { name, columns: splitWhileFew(members) };
}

/** Splits level by level. A level with too many parts keeps those that change, if they are few enough. */
function splitWhileFew(columns: readonly Column[]): readonly Column[] {
  const split = columns.map(splitColumn);
  if (split.every((parts) => parts === undefined)) return columns;
  const parts = columns.flatMap((column, at) => split[at] ?? [column]);
  if (parts.length <= MAX_PARTS) return splitWhileFew(parts);
  const changing = parts.filter(({ isChanging }) => isChanging);
  return changing.length > 0 && changing.length <= MAX_PARTS ? splitWhileFew(changing) : columns;
}

/** Returns a column for each part of a function or record; undefined unless all states have the same parts. */
function splitColumn({ name, key, values }: Column): Column[] | undefined {
  const [first] = values;
  const entries = entriesOf(first);
  if (entries.length === 0) return undefined;
  const all = values.map(entriesOf);
  const hasSameKeys = all.every(
    (own) => own.length === entries.length && own.every((entry, at) => isEqual(entry[0], entries[at]?.[0])),
  );
  if (!hasSameKeys) return undefined;
  const suffixes = entries.map(([each]) => (typeof each === "string" ? formatField(each) : `[${formatKey(each)}]`));
  return suffixes.map((suffix, at) => createColumn(name + suffix, key + suffix, partAt(all, at)));
}

type Entries = readonly (readonly [Datum | string, Shown])[];

function partAt(all: readonly Entries[], at: number): Shown[] {
  return all.map((entries) => entries[at]?.[1] ?? null);
}

function entriesOf(value: Shown | undefined): Entries {
  if (hasForm(value, "function")) return value.function;
  if (hasForm(value, "seq") && currentNotation().sequenceIsFunction) return value.seq.map((item, at) => [at + 1, item]);
  return hasForm(value, "record") ? value.record : [];
}
