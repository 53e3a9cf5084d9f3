import { present } from "../../base/present.js";
import type * as ir from "../../model/ir.js";
import { hasPart } from "../../model/visit.js";
import { NOW } from "../names/builtin-names.js";
import { type AnySymbol, type DefinitionSymbol, type ProcessSymbol, processNamedBy } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { labelsOfPath } from "./calls/copies.js";
import { readLasting } from "./calls/lasting-names.js";
import { asKind, type Context, lookUp, readBinding } from "./context.js";
import { asFormula, lowerArgument, lowerExpr, lowerPart, type NodeBase } from "./expressions.js";
import { emptyMap } from "./maps.js";
import { lowerFlushed } from "./memory.js";
import { withPatternsOf } from "./pattern-parameters.js";
import { lowerCallOfRecursive, lowerComponent } from "./recursion.js";
import { NOW_SLOT } from "./time/lower.js";
import { readTarget } from "./var-parameters.js";

export function lowerName(expr: ast.ExprNode<"name">, node: NodeBase, context: Context): ir.Expr {
  const symbol = context.symbol(expr);
  switch (symbol.kind) {
    case "const": {
      const index = lowerConstant(symbol.declaration, expr, context);
      if (context.hasDisplayTypes && context.constants[index]?.type !== node.type)
        return context.inInstance(new Map(), () => lowerPart(context.value(symbol.declaration), node.type, context));
      return { kind: "constant", ...node, index };
    }
    case "type":
      return { kind: "domain", ...node, of: elementTypeOf(node.type) };
    case "variant":
      return { kind: "variant", ...node, variant: symbol.index, arguments: [] };
    case "variable":
    case "channel":
      return { kind: "variable", ...node, slot: lookUp(symbol.declaration, context.slotOf) };
    case "local":
      return lowerLocal(symbol, currentInstance(context.process(symbol.process), expr, context), node, context);
    case "binding":
      if (symbol.isLasting && !context.isRebound(symbol)) return readLasting(symbol, node, context);
      if (context.targets.has(symbol)) return readTarget(lookUp(symbol, context.targets), node);
      // A sentence may take a `[]` for a map that its step takes for a sequence.
      if (node.type.kind === "function" && context.binding(symbol).type.kind === "seq") return emptyMap(node);
      return { kind: "binding", ...node, binding: context.binding(symbol) };
    case "definition":
      if (context.typed.resolved.recursion.has(symbol.declaration))
        return lowerCallOfRecursive(expr, lowerDefinition(symbol, expr, context), node, context);
      return { kind: "call", ...node, definition: lowerDefinition(symbol, expr, context), arguments: [] };
    case "builtin":
      return symbol === NOW ? { kind: "variable", ...node, slot: NOW_SLOT } : lowerFlushed(expr, context);
    default:
      throw new Error(`lower: a ${symbol.kind} is no value`);
  }
}

export function currentInstance(process: ProcessSymbol, at: ast.Node, context: Context): ir.Expr | undefined {
  return process.parameter && readBinding(context.binding(process.parameter), at.span);
}

export function lowerLocal(
  symbol: Extract<AnySymbol, { kind: "local" }>,
  instance: ir.Expr | undefined,
  node: NodeBase,
  context: Context,
): ir.Expr {
  const slot = lookUp(symbol.declaration, context.slotOf);
  if (instance === undefined) return { kind: "variable", ...node, slot };
  const type: ir.Type = { kind: "function", key: instance.type, value: node.type };
  return { kind: "apply", ...node, target: { kind: "variable", type, span: node.span, slot }, key: instance };
}

export function processOf(
  expr: ast.Expr,
  context: Context,
): { readonly process: ProcessSymbol; readonly instance: ir.Expr | undefined } | undefined {
  const symbol = processNamedBy(expr, context.typed.resolved);
  if (symbol === undefined) return undefined;
  const argument = expr.kind === "call" ? expr.arguments[0] : undefined;
  if (argument === undefined || symbol.parameter === undefined) return { process: symbol, instance: undefined };
  return { process: symbol, instance: lowerArgument(argument, context.binding(symbol.parameter).type, context) };
}

export function lowerAt(expr: ast.ExprNode<"at">, context: Context): ir.ExprOf["at"] {
  const { process, instance } = present(processOf(expr.process, context));
  const labels = [...new Set(expr.labels.flatMap(({ text }) => labelsOfPath(text, lookUp(process, context.layouts))))];
  return { process: lookUp(process.declaration, context.processOf), instance, labels };
}

export function lowerStepReference(step: ast.StepReference, context: Context): ir.StepReference {
  const symbol = asKind(context.symbol(step.name), "action", "process");
  const lower = (types: readonly ir.Type[]): readonly (ir.Expr | undefined)[] =>
    step.arguments.map((argument, i) =>
      argument === undefined ? undefined : lowerArgument(argument, types[i] ?? context.typeOf(argument), context),
    );
  if (symbol.kind === "action") {
    const index = lookUp(symbol.declaration, context.actionOf);
    return { kind: "action", index, arguments: lower(parameterTypes(symbol.declaration, context)) };
  }
  const types = symbol.parameter === undefined ? [] : [context.binding(symbol.parameter).type];
  return { kind: "process", index: lookUp(symbol.declaration, context.processOf), arguments: lower(types) };
}

function parameterTypes(action: ast.ActionDeclaration, context: Context): readonly ir.Type[] {
  return action.parameters.flatMap(({ patterns, set }) => {
    const type = context.typeOf(set);
    return patterns.map(() => elementTypeOf(type.kind === "option" ? type.of : type));
  });
}

export function lowerConstant(declaration: ast.ConstDeclaration, at: ast.Node, context: Context): number {
  const cached = context.constantOf.get(declaration);
  if (cached !== undefined) return cached;
  return context.whileEvaluating(declaration, at.span, () => {
    const type = context.declaredType(declaration);
    const value = lowerValueOfConstant(declaration, type, context);
    const constant = { name: declaration.name.text, type, ...value, inTypes: context.inTypes.has(declaration) };
    const usesConstant = hasPart(value.value, context.definitions, ({ kind }) => kind === "constant");
    const isDerived = usesConstant && !context.values.has(declaration);
    const index = context.constants.push({ ...constant, ...(isDerived && { isDerived }), span: declaration.span }) - 1;
    context.constantOf.set(declaration, index);
    return index;
  });
}

function lowerValueOfConstant(
  declaration: ast.ConstDeclaration,
  type: ir.Type,
  context: Context,
): Pick<ir.Constant, "value" | "isSymbolic"> {
  const { symbolic, typed } = context;
  if (symbolic?.has(declaration, context))
    return { value: symbolic.sampleOf(declaration, type, context), isSymbolic: true };
  // The default of a retyped constant has another type, and is never evaluated.
  if (typed.resolved.retyped?.has(declaration)) return { value: lowerExpr(declaration.value, context) };
  return { value: lowerPart(context.value(declaration), type, context) };
}

/** Only a definition that is not generic can be lowered without a use. */
export function lowerDefinition(symbol: DefinitionSymbol, use: ast.Expr | undefined, context: Context): number {
  const substitution = context.substitution(use ?? symbol.declaration);
  const key = context.definitionKey(symbol, substitution);
  const cached = (use && context.recursiveUses.get(use)) ?? context.definitionOf.get(key);
  if (cached !== undefined) return cached;
  const members = context.typed.resolved.recursion.get(symbol.declaration);
  if (members !== undefined) {
    const first = context.inInstance(substitution, () => lowerComponent(members, context));
    for (const [at, member] of members.entries())
      context.definitionOf.set(context.definitionKey(member, substitution), first + at);
    return lookUp(key, context.definitionOf);
  }
  const definition = context.inInstance(substitution, (): ir.Definition => {
    const { declaration } = symbol;
    const parameters = declaration.parameters.map((parameter) =>
      parameter.pattern === undefined
        ? context.bindingOf(parameter)
        : context.newBinding(parameter.name.text, context.patternType(parameter.pattern)),
    );
    const value = asFormula(lowerExpr(declaration.body, context), context);
    const body = withPatternsOf(declaration, parameters, value, context);
    return { name: symbol.name, parameters, body, doc: declaration.doc, span: declaration.span };
  });
  const index = context.definitions.push(definition) - 1;
  context.definitionOf.set(key, index);
  return index;
}

export function elementTypeOf(type: ir.Type): ir.Type {
  return asKind(type, "set").of;
}
