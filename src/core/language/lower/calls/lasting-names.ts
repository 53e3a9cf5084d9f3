import { present } from "../../../base/present.js";
import type { Span } from "../../../base/source.js";
import * as ir from "../../../model/ir.js";
import { withChildren } from "../../../model/visit.js";
import { type BindingSymbol, isVarParameter, type Member } from "../../names/symbols.js";
import type * as ast from "../../syntax/ast.js";
import { allExpressions } from "../../syntax/visit.js";
import { asKind, BOOL, type Context, lookUp, readBinding } from "../context.js";
import { asArgument, lowerExpr, type NodeBase } from "../expressions.js";
import { withNaming } from "../patterns.js";
import { withAnyBounds, withKeysOf } from "../range-checks.js";
import { processOf } from "../references.js";
import { lowerTarget } from "../targets.js";
import { readTarget, type Target } from "../var-parameters.js";
import { blankOf, withBlank } from "./blanks.js";
import { type Cell, readCell, targetOfCell } from "./cells.js";
import { type Copy, labelsWithin } from "./copies.js";
import { typeOfName } from "./frames.js";

/*
 * The meaning of a parameter, a local of a procedure, or the name of a loop with labels. A parameter without a cell
 * stands for its argument, so that symmetry, sleep sets and proofs still recognise `flag[i]`.
 */

/** A large argument counts as several statements towards the limit on copies. */
const NODES_PER_STATEMENT = 4;

/** Lowers the argument of a parameter of the current copy, in the terms of its caller. */
function inCaller<T>({ node }: BindingSymbol, context: Context, lower: (argument: ast.Expr) => T): T {
  const { copy, call } = present(context.copy?.caller);
  const parameters: readonly ast.Node[] = call.procedure.declaration.parameters;
  const argument = present(call.use.arguments[parameters.indexOf(node)]);
  context.countCopy(call.name.span, Math.ceil(allExpressions([argument]).length / NODES_PER_STATEMENT));
  return context.withNewBindings(copy, () => lower(argument));
}

export function targetOfLasting(symbol: BindingSymbol, span: Span, context: Context): Target {
  const { cells } = present(context.copy);
  if (!isVarParameter(symbol)) return targetOfCell(lookUp(symbol.node, cells), span, context);
  const storedKey = (index: ast.ExprNode<"index">): ir.Expr | undefined => {
    const cell = cells.get(index);
    return cell && readCell(cell, (index.keys[0] ?? index).span, context);
  };
  return inCaller(symbol, context, (argument) => lowerTarget(argument, context, storedKey));
}

export function readLasting(symbol: BindingSymbol, node: NodeBase, context: Context): ir.Expr {
  const { type, span } = node;
  if (isVarParameter(symbol) || context.copy?.cells.has(symbol.node))
    return readTarget(targetOfLasting(symbol, span, context), node);
  const argument = inCaller(symbol, context, (each) => lowerExpr(each, context));
  const operand = { ...asArgument(argument, type), span };
  // The call has checked the bounds. A compound value still has to take the keys and the options of the type.
  const isSimple = ["bool", "int", "range", "variants", "symmetric"].includes(type.kind);
  if (isSimple || operand.type === type) return operand;
  const isDeclared = "type" in symbol.node && symbol.node.type !== undefined;
  return {
    kind: "check",
    type: isDeclared ? ir.withAllInts(type) : withKeysOf(withAnyBounds(type), operand.type),
    span,
    operand,
  };
}

/** A symbol stays in the copies of a node, and does not count where expressions are compared as data. */
const OF_MEMBER = Symbol("of member");

/** True for the reads of cells and labels to which `P(i).rpc.tries` is lowered. */
export function isMemberRead(read: ir.ExprNode<"variable" | "at">): boolean {
  return OF_MEMBER in read;
}

/** Marks the reads of an expression, except those of the `instance` in it. */
function asMemberRead(expr: ir.Expr, instance?: ir.Expr): ir.Expr {
  if (expr === instance) return expr;
  if (expr.kind === "variable" || expr.kind === "at") return Object.assign({ [OF_MEMBER]: true }, expr);
  return withChildren(expr, (child) => asMemberRead(child, instance));
}

/** Lowers `P(i).rpc.tries` to a choice by the label, unless all copies have it in one cell. */
export function lowerMember(member: Member, node: NodeBase, context: Context): ir.Expr {
  const { span } = node;
  const { process, instance } = present(processOf(member.process, context));
  const copies = lookUp(process, context.layouts).copies.filter(({ routine }) => routine === member.routine);
  const cellsOf = (copy: Copy): readonly Cell[] => member.binders.flatMap((binder) => copy.cells.get(binder) ?? []);
  const [first, ...others] = new Set(copies.flatMap(cellsOf));
  const substituting = copies.filter((copy) => cellsOf(copy).length === 0);
  const read = (cell: Cell, key: ir.Expr | undefined): ir.Expr =>
    readTarget(targetOfCell(cell, span, context, key), { type: cell.stored, span });
  if (first !== undefined && others.length + substituting.length === 0)
    return asMemberRead(read(first, instance), instance);

  const binding = instance?.kind === "binding" ? instance.binding : instance && context.newBinding("", instance.type);
  const key = binding && readBinding(binding, span);
  const symbol = asKind(context.symbol(present(member.binders[0])), "binding");
  const type = typeOfName(symbol.node, context);
  const cases = [
    ...others.map((cell) => ({ labels: cell.labels, value: read(cell, key) })),
    ...substituting.map((copy) => ({
      labels: labelsWithin(copy),
      value: context.withNewBindings(copy, () => readLasting(symbol, { type, span }, context), binding),
    })),
  ];
  const at = {
    kind: "at",
    type: BOOL,
    span,
    process: lookUp(process.declaration, context.processOf),
    instance: key,
  } as const;
  // Halving keeps the expression shallow, also for thousands of copies. The last case needs no test.
  const choose = (among: readonly { labels: readonly number[]; value: ir.Expr }[]): ir.Expr => {
    if (among.length === 1) return present(among[0]).value;
    const half = among.slice(0, Math.floor(among.length / 2));
    const condition = { ...at, labels: half.flatMap(({ labels }) => labels) };
    return { kind: "if", ...node, condition, then: choose(half), else: choose(among.slice(half.length)) };
  };
  const elsewhere = first === undefined ? blankOf(withBlank(type), span, context) : read(first, key);
  const choice = asMemberRead(choose([...cases, { labels: [], value: elsewhere }]));
  if (binding === undefined || instance === undefined || instance.kind === "binding") return choice;
  return withNaming({ pattern: { kind: "binding", binding }, value: instance }, choice);
}
