import { unrolled } from "../../check/report/rising-loop.js";
import { type Figure, listTraces } from "../../check/report/titled-traces.js";
import type { ChosenColumns } from "../../check/report/trace.js";
import { findColumns, groupOfExpression, listColumnGroups, selectChanging } from "../../check/report/trace-columns.js";
import { listRows, listUnchanged, type TraceTable } from "../../check/report/trace-table.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult, Shown, Trace } from "../../core/contracts/result.js";
import type { SimulationResult } from "../../core/contracts/simulation-result.js";
import { engineOf } from "./engine-of.js";

/** A column is neither a name of the trace nor an expression about its states. */
export class ColumnError extends RangeError {
  constructor(
    column: string,
    readonly diagnostics: readonly Diagnostic[],
  ) {
    super(`the column \`${column}\` is wrong: ${diagnostics.map(({ message }) => message).join("; ")}`);
  }
}

/**
 * Returns the table of a trace. `chosen` has names and expressions; without any, the table has the fields
 * of an `ALIAS`, or else what changes.
 * `loadModel` is called only for an expression.
 *
 * @throws ColumnError
 * @throws RangeError if the trace does not belong to the model
 */
export function tabulate(
  { title, trace, failing }: Figure,
  chosen: readonly string[],
  loadModel: () => Outline,
): TraceTable {
  const all = listColumnGroups(trace);
  const rows = listRows({ trace, failing });
  if (chosen.length === 0 || trace.states.length === 0) {
    const isAliased = trace.states.every(({ shows }) => shows[0]?.alias !== undefined);
    const fields = isAliased ? listColumnGroups({ ...trace, variables: [] }) : [];
    if (fields.length > 0) return { title, rows, groups: fields, unchanged: [] };
    const groups = selectChanging(all);
    return { title, rows, groups, unchanged: listUnchanged(all, groups) };
  }
  const groups = [...new Set(chosen.map((text) => text.trim()))].map(
    (text) => findColumns(all, text) ?? groupOfExpression(text, evaluateAlong(unrolled(trace), text, loadModel())),
  );
  return { title, rows, groups, unchanged: [] };
}

/**
 * Returns the columns for the text of each trace of a result; undefined if none are chosen. The trace of an edited copy
 * of the spec gets none. Throws like `tabulate`.
 */
export function chooseColumns(
  result: CheckResult | SimulationResult | Trace,
  chosen: readonly string[],
  loadModel: () => Outline,
): ChosenColumns | undefined {
  if (chosen.length === 0) return undefined;
  return new Map(tracesOf(result).map((trace) => [trace, tabulate({ trace }, chosen, loadModel).groups]));
}

function tracesOf(result: CheckResult | SimulationResult | Trace): Trace[] {
  if ("variables" in result) return [result];
  if (!("runs" in result)) return listTraces(result).map(({ trace }) => trace);
  const failures = listTraces({ ...result, ...result.shortened, constraints: [] }).map(({ trace }) => trace);
  return [...failures, ...(result.earlierSamples ?? []), ...(result.sample ? [result.sample] : [])];
}

/**
 * Finds wrong expressions before there is a trace. Texts that may name a column, such as `P(1)`, are not examined.
 *
 * @throws ColumnError
 */
export function refuseWrongColumns(model: Outline, chosen: readonly string[]): void {
  const engine = engineOf(model);
  const { processes = [], shows = [], claims } = model;
  const owners = [...processes, ...shows, ...claims, ...engine.variables].map(({ name }) => name);
  for (const text of chosen) {
    const [, head = ""] = /^(?:show )?([\p{L}\p{N}_]+)(?:\(.*\)|\[.*\]|\.[\p{L}\p{N}_]+)*$/u.exec(text.trim()) ?? [];
    if (owners.includes(head)) continue;
    const query = engine.query(text, "value");
    if ("diagnostics" in query) throw new ColumnError(text, query.diagnostics);
  }
}

function evaluateAlong({ states }: Trace, expression: string, model: Outline): Shown[] {
  const engine = engineOf(model);
  const query = engine.query(expression, "value");
  if ("diagnostics" in query) throw new ColumnError(expression, query.diagnostics);
  return states.map(({ values }) => {
    const result = query.valueIn(engine.stateOf(values));
    return "fault" in result ? { fault: result.fault.message } : result.value;
  });
}
