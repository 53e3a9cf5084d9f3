import { present } from "../../../base/present.js";
import type { Expr, Statement, StatementNode } from "../../../typed/ir/ir.js";
import { functionFrom } from "../../../typed/values/domain.js";
import { product, type Value } from "../../../typed/values/value.js";
import type { Cell } from "../shapes/places.js";
import { type Let, literal, type Names, NEVER, type Node, not, typeOf, type Writer } from "../terms/index.js";
import type { Picked } from "./picks.js";
import { BLOCKED, type Step } from "./steps.js";

/** A constant of the typed program. */
export interface Table {
  readonly expr: Expr;
  readonly value: Value;
}

/** Writes the branches of an action as IR. Only the end of a branch changes the state. */
export function blockOf(step: Step, writer: Writer, tables: Table[], outer: Names = new Map()): Statement[] {
  const { span } = writer;
  const block: Statement[] = [];
  const names = new Map(outer);
  const inner = (branch: Step): Statement[] => blockOf(branch, writer, tables, names);
  const write = (node: Node): Expr => writer.expression(node, names);
  /** A failure shares most of its nodes with what follows it. */
  const writeAll = (failure: Node, roots: readonly Node[]): readonly Expr[] => {
    const { lets, exprs } = writer.roots(failure === NEVER ? roots : [...roots, not(failure)], names);
    block.push(...lets);
    if (failure !== NEVER) block.push({ kind: "assert", span, condition: present(exprs.pop()) });
    return exprs;
  };
  const add = (each: Step, failure = NEVER): unknown => {
    const exprs = writeAll(failure, rootsOf(each));
    switch (each.kind) {
      case "fail":
        return add(each.rest, each.condition);
      case "end":
        return block.push(...assignments([...each.writes], exprs, writer));
      case "either":
        if (each === BLOCKED) return block.push({ kind: "when", span, condition: write(NEVER) });
        return block.push({ kind: "either", span, branches: each.branches.map(inner) });
      case "if": {
        const condition = present(exprs[0]);
        if (each.no !== BLOCKED)
          return block.push({ kind: "if", span, condition, then: inner(each.yes), else: inner(each.no) });
        block.push({ kind: "when", span, condition });
        return add(each.yes);
      }
      case "pick": {
        const loop = loopOver(each.picked, writer, tables, names);
        return block.push({ ...loop, body: [...loop.body, ...inner(each.rest)] });
      }
      case "repeat": {
        const high = present(exprs[0]);
        const set: Expr = {
          kind: "interval",
          type: { kind: "set", of: { kind: "int" } },
          span,
          low: write(literal(1)),
          high,
        };
        return block.push({
          kind: "pick",
          span,
          binders: [{ patterns: [{ kind: "wildcard" }], set }],
          body: inner(each.rest),
        });
      }
    }
  };
  add(step);
  return block;
}

/** Returns a loop over the rows of a new table, whose body gives the picked cells their names. */
function loopOver({ cells, rows }: Picked, writer: Writer, tables: Table[], names: Names): StatementNode<"pick"> {
  const { span } = writer;
  const key = typeOf({ low: 0, high: rows.length - 1 });
  const record = { kind: "record", fields: cells.map((cell, at) => ({ name: `${at}`, type: typeOf(cell) })) } as const;
  const type = { kind: "function", key, value: record, isDense: true } as const;
  const expr: Expr = { kind: "constant", type, span, index: tables.length };
  const entries = rows.map((row, at): [Value, Value] => [at, product(record, 0, row)]);
  tables.push({ expr, value: functionFrom(type, entries) });
  const index = writer.bind({ kind: "literal", type: key, span, value: 0 });
  const row = writer.bind({ kind: "apply", type: record, span, target: expr, key: useOf(index) });
  const lets = cells.map((cell, field) => {
    const statement = writer.bind({ kind: "field", type: typeOf(cell), span, target: useOf(row), field });
    names.set(cell, statement.pattern.binding);
    return statement;
  });
  const set: Expr = { kind: "domain", type: { kind: "set", of: key }, span, of: key };
  return { kind: "pick", span, binders: [{ patterns: [index.pattern], set }], body: [row, ...lets] };
}

function useOf({ pattern: { binding }, span }: Let): Expr {
  return { kind: "binding", type: binding.type, span, binding };
}

function rootsOf(step: Step): readonly Node[] {
  if (step.kind === "end") return [...step.writes.values()];
  return step.kind === "if" ? [step.condition] : step.kind === "repeat" ? [step.times] : [];
}

/** All values are computed before the first cell changes. */
function assignments(writes: readonly (readonly [Cell, Node])[], values: readonly Expr[], writer: Writer): Statement[] {
  const { span } = writer;
  const lets: Statement[] = [];
  const named = (value: Expr): Expr => {
    if (value.kind === "literal" || value.kind === "binding") return value;
    const statement = writer.bind(value);
    lets.push(statement);
    return useOf(statement);
  };
  const stores = writes.map(([cell, { low, high }], at): Statement => {
    const operand = named(present(values[at]));
    const fits = low >= cell.low && high <= cell.high;
    const value: Expr = fits ? operand : { kind: "check", type: typeOf(cell), span, operand };
    return { kind: "assign", span, slot: cell.slot, path: [], value };
  });
  return [...lets, ...stores];
}
