import { present } from "../../../core/base/present.js";
import type { Expr, Statement } from "../../../core/model/ir.js";
import { BOOL, INT, setOf, WILDCARD } from "../../../core/model/terms.js";
import type { Cell } from "../shapes/places.js";
import { literal, type Names, NEVER, type Node, not, or, typeOf, type Writer } from "../terms/index.js";
import { loopOver, type Table, useOf } from "./loops.js";
import { BLOCKED, type Step } from "./steps.js";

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
    if (each.kind === "fail") return add(each.rest, or(failure, each.condition));
    const exprs = writeAll(failure, rootsOf(each));
    switch (each.kind) {
      case "end":
        if (each.arms?.length) {
          const condition: Expr = { kind: "literal", type: BOOL, span, value: true };
          block.push({ kind: "if", span, condition, then: [], else: [], marks: [each.arms] });
        }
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
      case "pick":
        return block.push(...loopOver(each.picked, each.rest, { writer, tables, names }, inner));
      case "repeat": {
        const set: Expr = { kind: "interval", type: setOf(INT), span, low: write(literal(1)), high: present(exprs[0]) };
        return block.push({ kind: "pick", span, binders: [{ patterns: [WILDCARD], set }], body: inner(each.rest) });
      }
    }
  };
  add(step);
  return block;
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
    const statement = writer.bind(value, lets.length);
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
