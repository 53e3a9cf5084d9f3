import { present } from "../../../base/present.js";
import { isInside } from "../../../base/source.js";
import * as ir from "../../../model/ir.js";
import { combineBounds } from "../../../model/symbolic-bounds.js";
import type { BindingSymbol, DefinitionSymbol } from "../../names/symbols.js";
import type * as ast from "../../syntax/ast.js";
import { allExpressions, rangeIn, rootOf, statementExpressions, statementsIn } from "../../syntax/visit.js";
import { fieldIndex, fieldType } from "../access.js";
import { asKind, type Context } from "../context.js";
import type { Copy } from "./copies.js";

/*
 * The cells of loops and keys have no declared type, and a value may exceed the bounds of its inferred one. Each store
 * is checked, so bounds that are too narrow would be an error that the spec does not have.
 */

/** Returns the argument for a name, if that is a parameter whose bounds no call checks. */
function uncheckedArgument(name: ast.Expr, { caller }: Copy, context: Context): ast.Expr | undefined {
  const symbol = context.typed.resolved.symbolOf.get(name);
  if (caller === undefined || symbol?.kind !== "binding") return undefined;
  const { use, procedure } = caller.call;
  const isUnchecked = (each: ast.Parameter) => each === symbol.node && (each.isVariable || each.type === undefined);
  return use.arguments[procedure.declaration.parameters.findIndex(isUnchecked)];
}

/** Follows parameters to their arguments. Inference may give a parameter the bounds of another call. */
export function declaredTypeOf(e: ast.Expr, copy: Copy, context: Context): ir.Type {
  const argument = uncheckedArgument(e, copy, context);
  if (argument !== undefined) return declaredTypeOf(argument, present(copy.caller).copy, context);
  const root = rootOf(e);
  if ((e.kind === "index" || e.kind === "field") && root && uncheckedArgument(root, copy, context)) {
    const outer = ir.unwrapped(declaredTypeOf(e.target, copy, context));
    if (e.kind === "field" && outer.kind === "record") return fieldType(outer, fieldIndex(outer, e.name.text));
    if (outer.kind === "function") return outer.value;
    if (e.kind === "index" && outer.kind === "seq" && rangeIn(e.keys) === undefined) return outer.of;
  }
  return context.inCopy(copy, () => context.typeOf(e));
}

/** True if the expression depends on a value that may have other bounds than inference assumed. */
export function mayExceedType(expr: ast.Expr, copy: Copy, context: Context): boolean {
  const { symbolOf } = context.typed.resolved;
  const statements = statementsIn(copy.routine.declaration.body);
  const sources = new Set([expr]);
  const isLooseName = ({ node }: BindingSymbol): boolean => {
    const statement = statements.findLast(({ span }) => isInside(node.span, span));
    if (statement?.kind === "var" && statement.name === node) return statement.type === undefined;
    for (const source of statement ? statementExpressions(statement) : []) sources.add(source);
    return false;
  };
  const isLoose = (part: ast.Expr): boolean => {
    const argument = uncheckedArgument(part, copy, context);
    if (argument !== undefined) {
      const caller = present(copy.caller).copy;
      if (declaredTypeOf(part, copy, context) !== context.typeOf(part)) return true;
      return context.inCopy(caller, () => mayExceedType(argument, caller, context));
    }
    const symbol = symbolOf.get(part.kind === "call" ? part.callee : part);
    if (symbol?.kind === "binding") return isLooseName(symbol);
    if (symbol?.kind !== "definition") return context.typed.resolved.members.has(part);
    sources.add(symbol.declaration.body);
    return isLooseUse(part, symbol, context);
  };
  // Iteration over a set includes the elements added meanwhile.
  for (const source of sources) if (allExpressions([source]).some(isLoose)) return true;
  return false;
}

/** The arguments and the result of a definition are not checked against their types. */
function isLooseUse(use: ast.Expr, { declaration }: DefinitionSymbol, context: Context): boolean {
  if (context.typed.resolved.recursion.has(declaration)) return true;
  const isLoose = (given: ir.Type, assumed: ir.Type): boolean => given !== assumed && assumed.kind !== "int";
  const given = use.kind === "call" ? use.arguments.map((argument) => context.typeOf(argument)) : [];
  const result = context.typeOf(use);
  return context.inInstance(context.substitution(use), () => {
    const assumed = declaration.parameters.map((each) => context.bindingType(asKind(context.symbol(each), "binding")));
    if (given.some((type, at) => isLoose(type, present(assumed[at])))) return true;
    return isLoose(context.typeOf(declaration.body), result);
  });
}

/** Gives each range at least its lower bound, so that the name of a loop over `2..N` has a blank for every N. */
export function withNonEmptyRanges(type: ir.Type, context: Context): ir.Type {
  if (type.kind === "tuple" || type.kind === "record")
    return ir.mapComponents(type, (part) => withNonEmptyRanges(part, context));
  if (type.kind === "function") return { ...type, value: withNonEmptyRanges(type.value, context) };
  if (type.kind !== "range" || type.isOpen) return type;
  const [low, high] = [type.lowBound ?? type.low, type.highBound ?? type.high];
  if (context.symbolic?.isRequired(low, high)) return type;
  const highBound = combineBounds("max", low, high);
  return { ...type, high: Math.max(type.low, type.high), ...(typeof highBound !== "number" && { highBound }) };
}
