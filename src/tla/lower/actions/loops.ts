import type { Expr, Statement, Type } from "../../../core/model/ir.js";
import { functionFrom } from "../../../core/model/values/domain.js";
import { product, setOfSorted, type Value } from "../../../core/model/values/value.js";
import { type Let, literal, type Names, typeOf, type Writer } from "../terms/index.js";
import type { Picked } from "./picks.js";
import { MAX_REQUIREMENTS, type Requirement, requirementsOf } from "./row-filter.js";
import type { Step } from "./steps.js";

/** A constant of the typed program. */
export interface Table {
  readonly expr: Expr;
  readonly value: Value;
}

export interface Output {
  readonly writer: Writer;
  readonly tables: Table[];
  readonly names: Names;
}

/** A set of requirements, by their indices. */
const MASK: Type = { kind: "set", of: typeOf({ low: 0, high: MAX_REQUIREMENTS - 1 }) };

/** Writes a loop over the rows of a pick. The picked cells have names when `write` is called with the body. */
export function loopOver(
  { cells, rows }: Picked,
  body: Step,
  output: Output,
  write: (body: Step) => Statement[],
): Statement[] {
  const { writer, tables, names } = output;
  const { span } = writer;
  const key = typeOf({ low: 0, high: rows.length - 1 });
  const index = writer.bind({ kind: "literal", type: key, span, value: 0 });
  const lookUp = (value: Type, ofRow: (row: readonly number[]) => Value): Expr => {
    const type = { kind: "function", key, value, isDense: true } as const;
    const expr: Expr = { kind: "constant", type, span, index: tables.length };
    const entries = rows.map((row, at): [Value, Value] => [at, ofRow(row)]);
    tables.push({ expr, value: functionFrom(type, entries) });
    return { kind: "apply", type: value, span, target: expr, key: useOf(index) };
  };
  const requirements = requirementsOf(cells, body);
  const met = writer.bind(maskOf(requirements, output));
  const needed = lookUp(MASK, (row) =>
    setOfSorted(requirements.flatMap(({ column, number }, at) => (row[column] === number ? [at] : []))),
  );
  const condition: Expr = { kind: "subset", type: { kind: "bool" }, span, left: needed, right: useOf(met) };
  const record = { kind: "record", fields: cells.map((cell, at) => ({ name: `${at}`, type: typeOf(cell) })) } as const;
  const current = writer.bind(lookUp(record, (row) => product(record, 0, row)));
  const lets = cells.map((cell, field) => {
    const statement = writer.bind({ kind: "field", type: typeOf(cell), span, target: useOf(current), field });
    names.set(cell, statement.pattern.binding);
    return statement;
  });
  const set: Expr = { kind: "domain", type: { kind: "set", of: key }, span, of: key };
  const block: Statement[] = [{ kind: "when", span, condition }, current, ...lets, ...write(body)];
  return [met, { kind: "pick", span, binders: [{ patterns: [index.pattern], set }], body: block }];
}

/** Returns the set of the requirements that are met. */
function maskOf(requirements: readonly Requirement[], { writer, names }: Output): Expr {
  const [type, span] = [MASK, writer.span];
  const none: Expr = { kind: "set", type, span, elements: [] };
  return requirements.reduce((left: Expr, requirement, at): Expr => {
    const condition = writer.expression(requirement.condition, names);
    const then: Expr = { kind: "set", type, span, elements: [writer.expression(literal(at))] };
    return { kind: "union", type, span, left, right: { kind: "if", type, span, condition, then, else: none } };
  }, none);
}

export function useOf({ pattern: { binding }, span }: Let): Expr {
  return { kind: "binding", type: binding.type, span, binding };
}
