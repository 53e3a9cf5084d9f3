import { present } from "../../../base/present.js";
import { isInside } from "../../../base/source.js";
import * as ir from "../../../model/ir.js";
import { storedWithoutType } from "../../errors/calls.js";
import { findVariablePart } from "../../names/constant-expressions.js";
import { StateUses } from "../../names/state-uses.js";
import { type AnySymbol, type Call, isAssignable, varArgumentsOf } from "../../names/symbols.js";
import { hasSteps } from "../../processes/paths.js";
import type * as ast from "../../syntax/ast.js";
import { allExpressions, localsOf, namesIn, rootOf, statementsIn } from "../../syntax/visit.js";
import { ConstantError } from "../bounds.js";
import { asKind, type Context, INT, lookUp } from "../context.js";
import { withAnyBounds, withoutMax } from "../range-checks.js";
import { type Cell, type CellRequest, cellFor } from "./cells.js";
import { type Copy, type Layout, type Position, statementsAround } from "./copies.js";
import { declaredTypeOf, mayExceedType, withNonEmptyRanges } from "./inferred-types.js";

/*
 * Decides what calls and loops store. All copies of a procedure in a process share their cells, since there is no
 * recursion. No expression is lowered here, so the slots do not depend on the claims.
 */

type For = ast.StatementNode<"for">;

export function allocateFrames(layout: Layout, context: Context): void {
  for (const copy of layout.copies) {
    context.inCopy(copy, () => {
      if (copy.caller !== undefined) allocateCall(copy.caller.call, copy, context);
      for (const statement of statementsIn(copy.routine.declaration.body))
        if (statement.kind === "for" && hasSteps(statement, context.typed.resolved))
          allocateLoop(statement, copy, context);
    });
  }
  for (const { index, copy, position } of layout.labels)
    for (const cell of cellsOnStack(copy, position)) cell.labels.push(index);
}

type Wish = Pick<CellRequest, "name" | "type" | "kind" | "constant">;

/** Gives `node` a cell that lasts as long as `scope`, which is a procedure or a loop. */
function allocate(node: ast.Node, scope: ast.Node, wish: Wish, copy: Copy, context: Context): void {
  const name = copy.caller === undefined ? wish.name : `${copy.routine.name}.${wish.name}`;
  // Loops with the same name share its cell: they cannot be nested.
  const key = wish.kind === "named" ? name : `${name} ${scope.span.start}`;
  const cell = cellFor({ ...wish, name, key, span: node.span, process: copy.layout.process }, context);
  copy.cells.set(node, cell);
  copy.scopes.getOrInsert(scope, []).push(cell);
}

function allocateCall({ use, procedure }: Call, copy: Copy, context: Context): void {
  const { declaration } = procedure;
  const { resolved } = context.typed;
  const caller = present(copy.caller).copy;
  // A call can change a local of its caller only through a `var` parameter.
  const passed = varArgumentsOf(use, procedure).map((each) => resolved.symbolOf.get(rootOf(each) ?? each));
  const isUnchanged = (symbol: AnySymbol): boolean =>
    isLocal(symbol) && passed.every((root) => root !== undefined && root !== symbol);
  for (const [at, parameter] of declaration.parameters.entries()) {
    const argument = present(use.arguments[at]);
    const name = parameter.name.text;
    if (parameter.isVariable) {
      for (const [depth, index] of indicesIn(argument).entries()) {
        if (index.keys.every((key) => isStable(key, copy, context, isUnchanged))) continue;
        const outer = ir.unwrapped(declaredTypeOf(index.target, caller, context));
        const type = outer.kind === "function" ? outer.key : INT;
        allocate(index, declaration, { name: `${name}.key${depth + 1}`, type, kind: "hidden" }, copy, context);
      }
    } else if (!isStable(argument, copy, context)) {
      const type = typeOfName(parameter, context);
      if (parameter.type === undefined)
        throw new ConstantError(storedWithoutType(parameter, argument, ir.typeName(type)));
      allocate(parameter, declaration, { name, type, kind: "named" }, copy, context);
    }
  }
  for (const local of localsOf(declaration)) {
    const { name, value } = local;
    const constant = resolved.calls.has(local) || findVariablePart(value, resolved) ? undefined : value;
    const wish = { name: name.text, type: typeOfName(name, context), kind: "named", constant } as const;
    allocate(name, declaration, wish, copy, context);
  }
}

function allocateLoop(loop: For, copy: Copy, context: Context): void {
  const { patterns, set } = present(loop.binders[0]);
  const names = patterns.flatMap(namesIn).filter((name) => context.symbol(name).kind === "binding");
  const isLoose = mayExceedType(set, copy, context);
  const widen = (type: ir.Type) => (isLoose ? withAnyBounds(type) : withNonEmptyRanges(type, context));
  for (const name of names)
    allocate(name, loop, { name: name.text, type: widen(typeOfName(name, context)), kind: "named" }, copy, context);
  if (countedRange(loop, copy, context) !== undefined || hasStableSet(loop, copy, context)) return;
  const values = widen(ir.unwrapped(context.typeOf(set)));
  const root = rootOf(set);
  // Only a declared `max` is known to hold.
  const isDeclared = root !== undefined && ["variable", "local"].includes(context.symbol(root).kind);
  const type = isDeclared ? values : withoutMax(values);
  allocate(loop, loop, { name: `${names[0]?.text ?? "for"}.pending`, type, kind: "hidden" }, copy, context);
}

/** Returns the bounds of a loop whose name alone determines the pending elements. */
export function countedRange(loop: For, copy: Copy, context: Context): { low: ast.Expr; high: ast.Expr } | undefined {
  const { patterns, set, condition } = present(loop.binders[0]);
  if (condition !== undefined || patterns[0]?.kind !== "name") return undefined;
  if (set.kind === "binary" && set.operator === "..")
    return isStable(set.right, copy, context) ? { low: set.left, high: set.right } : undefined;
  if (set.kind !== "name" || context.symbol(set).kind !== "type") return undefined;
  const { of } = asKind(lookUp(set, context.typed.typeOf), "set");
  return of.kind === "range" && of.high !== undefined ? { low: of.low, high: of.high } : undefined;
}

/** True if the pending elements are those of the set above the name. A lemma can then describe them. */
function hasStableSet(loop: For, copy: Copy, context: Context): boolean {
  const { patterns, set, condition } = present(loop.binders[0]);
  const type = context.typeOf(set);
  const isOfScalars = type.kind === "set" && ["int", "range", "variants"].includes(type.of.kind);
  if (!isOfScalars || context.typed.unorderedLoops.has(loop) || !copy.cells.has(present(patterns[0]))) return false;
  return isStable(set, copy, context) && (condition === undefined || isStable(condition, copy, context));
}

export function typeOfName(node: ast.Node, context: Context): ir.Type {
  return context.bindingType(asKind(context.symbol(node), "binding"));
}

/** Returns the parts `…[k]` of a path, from left to right. */
export function indicesIn(path: ast.Expr): readonly ast.ExprNode<"index">[] {
  if (path.kind === "index") return [...indicesIn(path.target), path];
  return path.kind === "field" ? indicesIn(path.target) : [];
}

/**
 * True if the value cannot change before the statement with the expression has ended. It may use constants, the
 * parameter of the process, value parameters, the names of loops with labels, and those that are `isUnchanged`.
 */
function isStable(
  e: ast.Expr,
  { layout }: Copy,
  context: Context,
  isUnchanged?: (symbol: AnySymbol) => boolean,
): boolean {
  const { symbolOf, recursion } = context.typed.resolved;
  const uses = new StateUses(symbolOf, recursion);
  return allExpressions([e]).every((part) => {
    const symbol = symbolOf.get(part);
    if (part.kind === "name" && symbol !== undefined && isUnchanged?.(symbol)) return true;
    if (symbol?.kind !== "binding") return uses.directUses(part).length === 0;
    if (symbol === layout.process.parameter || isInside(symbol.node.span, e.span)) return true;
    return symbol.isLasting === true && !isAssignable(symbol);
  });
}

function isLocal(symbol: AnySymbol): boolean {
  return symbol.kind === "binding" ? symbol.isVar === true && symbol.isLasting === true : symbol.kind === "local";
}

/** Returns the cells of the loops around a position, and of its call. */
export function cellsOfFrame(copy: Copy, position: Position | undefined): readonly Cell[] {
  return [...statementsAround(position), copy.routine.declaration].flatMap((scope) => copy.scopes.get(scope) ?? []);
}

/** Returns all cells that are in use at a position. */
export function cellsOnStack(copy: Copy, position: Position): readonly Cell[] {
  const { caller } = copy;
  return [...cellsOfFrame(copy, position), ...(caller === undefined ? [] : cellsOnStack(caller.copy, caller.position))];
}
