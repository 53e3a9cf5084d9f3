import type { Diagnostic } from "../diagnostic.js";
import type { Shown, Trace } from "../engine/result.js";
import { QueryCompiler } from "../interpreter/queries.js";
import { evaluateConstants } from "../interpreter/semantics/abstract-program.js";
import { decodeState } from "../interpreter/semantics/decode-state.js";
import { programOf } from "../interpreter/semantics/program.js";
import { compileQueries } from "../model/compile-queries.js";
import type { Model } from "../model/ir.js";
import type { Figure } from "../report/titled-traces.js";
import { findColumns, groupOfExpression, listColumnGroups, selectChanging } from "../report/trace-columns.js";
import { listRows, listUnchanged, type TraceTable } from "../report/trace-table.js";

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
 * Returns the table of a trace. `chosen` has names and expressions; without any, the table has what changes.
 * `loadModel` is called only for an expression.
 *
 * @throws ColumnError
 * @throws RangeError if the trace does not belong to the model
 */
export function tabulate(
  { title, trace, failing }: Figure,
  chosen: readonly string[],
  loadModel: () => Model,
): TraceTable {
  const all = listColumnGroups(trace);
  const rows = listRows({ trace, failing });
  if (chosen.length === 0 || trace.states.length === 0) {
    const groups = selectChanging(all);
    return { title, rows, groups, unchanged: listUnchanged(all, groups) };
  }
  const groups = [...new Set(chosen.map((text) => text.trim()))].map(
    (text) => findColumns(all, text) ?? groupOfExpression(text, evaluateAlong(trace, text, loadModel())),
  );
  return { title, rows, groups, unchanged: [] };
}

/**
 * Finds wrong expressions before there is a trace. Texts that may name a column, such as `P(1)`, are not examined.
 *
 * @throws ColumnError
 */
export function refuseWrongColumns(model: Model, chosen: readonly string[]): void {
  const owners = [...model.processes, ...model.shows, ...model.claims].map(({ name }) => name);
  for (const text of chosen) {
    const [, head = ""] = /^(?:show )?([\p{L}\p{N}_]+)(?:\(.*\)|\[.*\]|\.[\p{L}\p{N}_]+)*$/u.exec(text.trim()) ?? [];
    if ([...owners, ...model.variables.map(({ name }) => name)].includes(head)) continue;
    const { model: copy, diagnostics } = compileQueries(model, [text], evaluateConstants);
    if (copy === undefined) throw new ColumnError(text, diagnostics);
  }
}

function evaluateAlong({ states }: Trace, expression: string, model: Model): Shown[] {
  const query = new QueryCompiler(programOf(model)).compile(expression, "value");
  if ("diagnostics" in query) throw new ColumnError(expression, query.diagnostics);
  return states.map(({ values }) => {
    const result = query.valueIn(decodeState(values, model));
    return "fault" in result ? { fault: result.fault.message } : result.value;
  });
}
