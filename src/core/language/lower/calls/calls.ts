import { present } from "../../../base/present.js";
import type { Span } from "../../../base/source.js";
import type * as ir from "../../../model/ir.js";
import { isInSync } from "../../modules/sync.js";
import type { Call } from "../../names/symbols.js";
import { lineOf } from "../../print/expressions.js";
import type * as ast from "../../syntax/ast.js";
import { lowerKey } from "../access.js";
import { asKind, BOOL, type Context, lookUp, readBinding } from "../context.js";
import { lowerFrom } from "../continuations.js";
import { lowerChecked, lowerExpr, lowerPart } from "../expressions.js";
import { namingBlock } from "../patterns.js";
import type { Place } from "../places.js";
import { blankCells, fillCell } from "./cells.js";
import type { Copy } from "./copies.js";
import { cellsOfFrame, indicesIn, typeOfName } from "./frames.js";
import { readLasting } from "./lasting-names.js";

/*
 * Only labels end steps. So a call becomes the code of the procedure up to its first labels, and a `return` becomes the
 * code after the call, up to the caller's next labels. Each branch of both ends in `goto`.
 */

export function lowerEntry(call: Call, place: Place, context: Context): ir.Block {
  const callee = lookUp(call, present(context.copy).callees);
  const { parameters, body } = call.procedure.declaration;
  const passed = parameters.flatMap((parameter, at) =>
    pass(present(call.use.arguments[at]), parameter, callee, context),
  );
  const event: ir.CallEvent = { kind: "call", call: describeCall(callee, context) };
  const entry = context.inCopy(callee, () =>
    lowerFrom({ block: body, index: 0, outer: undefined }, inOtherBody(place, call), context),
  );
  return [...evaluateBeforeStoring(passed, context), eventStatement(event, call.use.span), ...entry];
}

/** An argument can read `P(i).f.x`, which is blank until all arguments are evaluated. */
function evaluateBeforeStoring(passed: ir.Block, context: Context): ir.Block {
  const last = passed.findLast(({ kind }) => kind === "assign");
  const stores: ir.Statement[] = [];
  const evaluations = passed.flatMap((statement) => {
    if (statement.kind !== "assign" || statement === last) return statement;
    const { value, span } = statement;
    const binding = context.newBinding("", value.type);
    stores.push({ ...statement, value: readBinding(binding, span) });
    return namingBlock({ pattern: { kind: "binding", binding }, value });
  });
  return [...evaluations, ...stores];
}

/** Evaluates an argument, or the keys of a `var` argument. One that is not stored may still be an error. */
function pass(argument: ast.Expr, parameter: ast.Parameter, callee: Copy, context: Context): ir.Block {
  const evaluate = (lower: () => ir.Expr): ir.Block => {
    const value = context.withNewBindings(present(context.copy), lower);
    const isPlain = ["literal", "constant", "binding"].includes(value.kind) || isPlainVariant(value);
    return isPlain ? [] : namingBlock({ pattern: { kind: "wildcard" }, value });
  };
  if (parameter.isVariable) {
    return indicesIn(argument).flatMap((index) => {
      const cell = callee.cells.get(index);
      if (cell !== undefined) return fillCell(cell, lowerKey(index.keys, cell.type, context), context);
      return index.keys.flatMap((key) => evaluate(() => lowerExpr(key, context)));
    });
  }
  const cell = callee.cells.get(parameter);
  if (cell !== undefined) return [fillCell(cell, lowerExpr(argument, context), context)];
  const type = parameter.type && typeOfName(parameter, context);
  return evaluate(() => (type === undefined ? lowerExpr(argument, context) : lowerPart(argument, type, context)));
}

function isPlainVariant(value: ir.Expr): boolean {
  return value.kind === "variant" && value.arguments.length === 0;
}

/** `value` is absent exactly if the procedure has no result. */
export function lowerReturn(value: ast.Expr | undefined, span: Span, place: Place, context: Context): ir.Block {
  const callee = present(context.copy);
  const { copy, call, position } = present(callee.caller);
  const event: ir.CallEvent = { kind: "return", call: describeCall(callee, context) };
  let leave = eventStatement(event, span);
  if (value !== undefined) {
    const type = context.concrete(lookUp(call.procedure, context.typed.signature).result);
    const binding = context.newBinding("", type);
    leave = { ...leave, pattern: { kind: "binding", binding }, value: lowerChecked(value, type, context) };
    context.results.set(call.use, readBinding(binding, call.use.span));
  }
  const blanks = blankCells(cellsOfFrame(callee, place.outer), span, context);
  const rest = context.inCopy(copy, () => lowerFrom(position, inOtherBody(place, call), context, call));
  return [leave, ...blanks, ...rest];
}

function inOtherBody(place: Place, call: Call): Place {
  return { ...place, loops: [], guest: { call, previous: place.guest?.previous } };
}

function eventStatement(event: ir.CallEvent, span: Span): ir.StatementNode<"let"> {
  const value: ir.Expr = { kind: "literal", type: BOOL, span, value: true };
  return { kind: "let", span, pattern: { kind: "wildcard" }, value, isParameter: true, event };
}

const described = new WeakMap<Copy, ir.CallSite>();

export function describeCall(callee: Copy, context: Context): ir.CallSite {
  return described.getOrInsertComputed(callee, () => {
    const { use, procedure } = present(callee.caller).call;
    const parameters = procedure.declaration.parameters.map((parameter, at) => {
      const { text: name, span } = parameter.name;
      const symbol = asKind(context.symbol(parameter), "binding");
      const read = () => readLasting(symbol, { type: context.bindingType(symbol), span }, context);
      const value = context.inCopy(callee, read);
      return parameter.isVariable
        ? { name, value: lineOf(present(use.arguments[at])), target: value }
        : { name, value };
    });
    const declaration = procedure.declaration.span;
    const site = { procedure: procedure.name, path: callee.path.join("."), parameters, declaration, span: use.span };
    return isInSync(declaration, context.typed.resolved.source) ? { ...site, isBuiltIn: true } : site;
  });
}
