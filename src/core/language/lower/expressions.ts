import { observeMemory } from "../../base/memory-observer.js";
import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import { isRecursive } from "../../model/analysis/call-graph.js";
import { ownLevelOf } from "../../model/analysis/levels.js";
import * as ir from "../../model/ir.js";
import { WILDCARD } from "../../model/terms.js";
import { hasPart } from "../../model/visit.js";
import { isVector, mayOrderSequences, orderOfSequences, orderOfSets, orderOfVectors } from "../errors/orders.js";
import type { BuiltinName } from "../names/builtin-names.js";
import type * as ast from "../syntax/ast.js";
import { lowerField, lowerIndex, lowerSuffix, lowerWith } from "./access.js";
import { lowerBuiltin } from "./builtins.js";
import { asKind, type Context } from "./context.js";
import { lowerFold, lowerSeqMap } from "./loops.js";
import { asCompared, emptyMap, functionNode, lowerEntries, withOwnKeys } from "./maps.js";
import { lowerBinder, lowerBinders, lowerPattern } from "./patterns.js";
import { passByName, warnOfKeptStep } from "./primed-parameters.js";
import { isAlwaysInType, mayHoldNone, withAnyBounds, withoutNone } from "./range-checks.js";
import { lowerRanking } from "./rankings.js";
import { lowerCallOfRecursive } from "./recursion.js";
import { elementTypeOf, lowerAt, lowerDefinition, lowerName, lowerStepReference } from "./references.js";
import { lowerDeadlineOf } from "./time/lower.js";
import { bindsNames, lowerBindingJunction, lowerIs, lowerToMatch } from "./variant-tests.js";

/** Lowers an expression and makes its implicit parts explicit. */
export function lowerExpr(expr: ast.Expr, context: Context): ir.Expr {
  observeMemory();
  const result = context.results.get(expr);
  if (result !== undefined) return result;
  if (expr.kind === "paren") return { ...lowerExpr(expr.inner, context), span: expr.inner.span };
  const { span } = expr;
  const type = context.typeOf(expr);
  const node = { type, span };
  const lower = (inner: ast.Expr): ir.Expr => lowerExpr(inner, context);
  const value = (inner: ast.Expr): ir.Expr => lowerValue(inner, context);
  switch (expr.kind) {
    case "int":
    case "bool":
      return { kind: "literal", ...node, value: expr.value };
    case "none":
      return { kind: "literal", ...node, value: null };
    case "name":
      return lowerName(expr, node, context);
    case "call":
      return lowerCall(expr, node, context);
    case "enabled":
    case "taken":
      if ("isDeadline" in expr) return lowerDeadlineOf(lowerStepReference(expr.step, context), node, context);
      return { kind: expr.kind, ...node, step: lowerStepReference(expr.step, context) };
    case "index":
      return lowerIndex(expr, node, context);
    case "suffix":
      return lowerSuffix(expr, context);
    case "field":
      return lowerField(expr, node, context);
    case "prime":
      return { kind: "prime", ...node, operand: lower(expr.operand) };
    case "unary":
      return lowerUnary(expr, node, context);
    case "binary":
      return lowerBinary(expr, node, context);
    case "at": {
      if (expr.ranking !== undefined) return lowerRanking(expr, context);
      const test: ir.Expr = { kind: "at", ...node, ...lowerAt(expr, context) };
      return expr.isNegated ? { kind: "not", ...node, operand: test } : test;
    }
    case "is":
      return lowerIs(expr, context);
    case "with":
      return lowerWith(expr, context);
    case "quantifier": {
      const binders = lowerBinders(expr.binders, context);
      const site = context.addSite("quantifier", span);
      return { kind: "quantifier", ...node, quantifier: expr.quantifier, binders, body: value(expr.body), site };
    }
    case "the":
      return { kind: "the", ...node, binder: lowerBinder(expr, context), body: value(expr.body) };
    case "let":
      return warnOfKeptStep({ kind: "let", ...node, ...lowerLet(expr, context), body: lower(expr.body) }, context);
    case "if":
      return lowerIf(expr, node, lower, context);
    case "fold":
      return lowerFold(expr, node, context);
    case "seqMap":
      return lowerSeqMap(expr, node, context);
    case "filter":
      return { kind: "filter", ...node, binder: lowerBinder(expr, context), predicate: value(expr.predicate) };
    case "map": {
      const binders = lowerBinders(expr.binders, context);
      return { kind: "map", ...node, binders, element: lower(expr.element) };
    }
    case "set":
    case "seq":
      if (type.kind === "function") return emptyMap(node);
      if (expr.kind === "set" && expr.elements.length > 1)
        return withOwnKeys({ kind: "set", ...node, elements: expr.elements.map(lower) });
      return { kind: expr.kind, ...node, elements: expr.elements.map(lower) };
    case "function":
      return functionNode(lowerBinders(expr.binders, context), lower(expr.body), node);
    case "entries":
      return lowerEntries(expr, node, context);
    case "record":
      return lowerRecord(expr, node, context);
    case "tuple":
      return { kind: "tuple", ...node, items: expr.items.map(lower) };
    case "match": {
      const subject = lower(expr.subject);
      const arms = expr.arms.map((arm) => ({ pattern: lowerPattern(arm.pattern, context), body: lower(arm.body) }));
      return warnOfKeptStep({ kind: "match", ...node, subject, arms }, context);
    }
    case "typeSet":
      return { kind: "domain", ...node, of: elementTypeOf(type) };
  }
}

export function lowerIf(
  expr: ast.ExprNode<"if">,
  node: NodeBase,
  lower: (branch: ast.Expr) => ir.Expr,
  context: Context,
): ir.Expr {
  if (!bindsNames(expr.condition, context)) {
    const condition = lowerValue(expr.condition, context);
    return { kind: "if", ...node, condition, then: lower(expr.then), else: lower(expr.else) };
  }
  const { subject, pattern } = lowerToMatch(expr.condition, context);
  const arms = [
    { pattern, body: lower(expr.then) },
    { pattern: WILDCARD, body: lower(expr.else) },
  ];
  return { kind: "match", ...node, subject, arms };
}

export interface NodeBase {
  readonly type: ir.Type;
  readonly span: Span;
}

/** Lowers an expression where a T is needed: a `T?` is checked for `none`. */
export function lowerValue(expr: ast.Expr, context: Context): ir.Expr {
  return requireValue(asFormula(lowerExpr(expr, context), context));
}

/** A temporal formula has no value to check for `none`. If it is optional, its branches are checked instead. */
export function asFormula(expr: ir.Expr, context: Context): ir.Expr {
  const isTemporal = (part: ir.Expr): boolean => ownLevelOf(part) === "temporal";
  if (expr.type.kind !== "option" || !hasPart(expr, context.definitions, isTemporal)) return expr;
  const type = expr.type.of;
  const branch = (part: ir.Expr): ir.Expr => requireValue(asFormula(part, context));
  switch (expr.kind) {
    case "if":
      return { ...expr, type, then: branch(expr.then), else: branch(expr.else) };
    case "let":
      return { ...expr, type, body: branch(expr.body) };
    case "match":
      return { ...expr, type, arms: expr.arms.map((arm) => ({ ...arm, body: branch(arm.body) })) };
    case "call":
      return { ...expr, type };
    default:
      return expr;
  }
}

export function requireValue(expr: ir.Expr): ir.Expr {
  return expr.type.kind === "option" ? { kind: "require", type: expr.type.of, span: expr.span, operand: expr } : expr;
}

/** Lowers an expression whose value must belong to `type`. */
export function lowerChecked(expr: ast.Expr, type: ir.Type, context: Context): ir.Expr {
  return withTypeCheck(lowerExpr(expr, context), type);
}

/** Lowers a part of a value that is not stored yet: the ranges of its type count, and those of its ints do not. */
export function lowerPart(expr: ast.Expr, type: ir.Type, context: Context): ir.Expr {
  return withTypeCheck(lowerExpr(expr, context), ir.withAllInts(type));
}

export function withTypeCheck(expr: ir.Expr, type: ir.Type): ir.Expr {
  return isAlwaysInType(expr, type) ? expr : { kind: "check", type, span: expr.span, operand: expr };
}

/** Lowers the value and the pattern of a `let`. A name that inference takes for a T is never bound to `none`. */
export function lowerLet(
  written: { readonly pattern: ast.Pattern; readonly value: ast.Expr },
  context: Context,
): { readonly pattern: ir.Pattern; readonly value: ir.Expr } {
  const value = lowerExpr(written.value, context);
  const pattern = lowerPattern(written.pattern, context);
  const mayMatchNone = pattern.kind !== "binding" || pattern.binding.type.kind === "option";
  return { pattern, value: mayMatchNone ? value : requireValue(value) };
}

/** Lowers an argument of `type`. Nothing is stored, so its bounds are not checked. */
export function lowerArgument(expr: ast.Expr, type: ir.Type, context: Context): ir.Expr {
  return asArgument(lowerExpr(expr, context), type);
}

/** Returns an argument as a value of `type`. */
export function asArgument(lowered: ir.Expr, type: ir.Type): ir.Expr {
  const value = type.kind === "option" ? lowered : requireValue(lowered);
  if (!mayHoldNone(value.type, type)) return value;
  return { kind: "check", type: withAnyBounds(withoutNone(value.type, type)), span: value.span, operand: value };
}

function lowerCall(expr: ast.ExprNode<"call">, node: NodeBase, context: Context): ir.Expr {
  const symbol = context.symbol(expr.callee);
  switch (symbol.kind) {
    case "definition": {
      const definition = lowerDefinition(symbol, expr, context);
      if (isRecursive(definition, context)) return lowerCallOfRecursive(expr, definition, node, context);
      const parameters = context.definitions[definition]?.parameters ?? [];
      const values = expr.arguments.map((argument, i) =>
        lowerArgument(argument, parameters[i]?.type ?? context.typeOf(argument), context),
      );
      return passByName({ kind: "call", ...node, definition, arguments: values }, context);
    }
    case "variant":
      return {
        kind: "variant",
        ...node,
        variant: symbol.index,
        arguments: expr.arguments.map((argument, i) =>
          lowerChecked(argument, variantField(node.type, symbol.index, i), context),
        ),
      };
    case "builtin":
      return lowerBuiltin(symbol.name as BuiltinName, expr, node, context);
    default:
      throw new Error(`lower: a ${symbol.kind} is not called`);
  }
}

function variantField(type: ir.Type, variant: number, field: number): ir.Type {
  return present(asKind(type, "variants").variants[variant]?.fields[field]).type;
}

function lowerUnary(expr: ast.ExprNode<"unary">, node: NodeBase, context: Context): ir.Expr {
  const operand = lowerValue(expr.operand, context);
  switch (expr.operator) {
    case "not":
      return { kind: "not", ...node, operand };
    case "-":
      if (operand.kind === "literal" && typeof operand.value === "number")
        return { ...operand, ...node, value: -operand.value };
      return { kind: "negate", ...node, operand };
    case "always":
    case "eventually":
      return { kind: expr.operator, ...node, operand };
  }
}

/** Fields are in the order of the type, not of the literal. They have the types of their values, so none is checked. */
function lowerRecord(expr: ast.ExprNode<"record">, node: NodeBase, context: Context): ir.Expr {
  const fields = asKind(node.type, "record").fields.map((field) => {
    const written = present(expr.fields.find((each) => each.name.text === field.name));
    return lowerExpr(written.value, context);
  });
  return { kind: "record", ...node, fields };
}

export function lowerTemplate(template: ast.Template | undefined, context: Context): ir.Template | undefined {
  if (template === undefined) return undefined;
  const parts = template.parts.map((part) => (typeof part === "string" ? part : lowerExpr(part, context)));
  const { condition, otherwise } = template;
  if (condition === undefined) return { parts };
  return { parts, condition: lowerValue(condition, context), otherwise: lowerTemplate(otherwise, context) };
}

function lowerBinary(expr: ast.ExprNode<"binary">, node: NodeBase, context: Context): ir.Expr {
  const { operator } = expr;
  if (operator === "==" || operator === "!=") {
    const sides = {
      left: asCompared(lowerExpr(expr.left, context)),
      right: asCompared(lowerExpr(expr.right, context)),
    };
    return { kind: "equal", ...node, negated: operator === "!=", ...sides };
  }
  if (operator === "in" || operator === "not in") {
    const sides = {
      element: asCompared(lowerExpr(expr.left, context)),
      set: asCompared(lowerValue(expr.right, context)),
    };
    return { kind: "member", ...node, negated: operator === "not in", ...sides };
  }
  if ((operator === "and" || operator === "=>") && bindsNames(expr.left, context))
    return lowerBindingJunction(expr, node, context);
  // The operands of the other operators must not be `none`.
  const site = operator === "=>" ? context.addSite("implies", expr.left.span) : undefined;
  const left = lowerValue(expr.left, context);
  const right = lowerValue(expr.right, context);
  const sides = { ...node, left, right };
  switch (operator) {
    case "and":
    case "or":
    case "union":
    case "intersect":
    case "until":
      return { kind: operator, ...sides };
    case "~>":
      return { kind: "leadsTo", ...sides };
    case "<=>":
      return { kind: "iff", ...sides };
    case "=>":
      return { kind: "implies", ...sides, site };
    case "<":
    case "<=":
    case ">":
    case ">=":
      if (left.type.kind === "set") context.orderWarnings.set(expr.left.span.end, orderOfSets(expr));
      else if (isVector(left.type))
        context.orderWarnings.set(expr.left.span.end, orderOfVectors(expr, left.type, context.typed));
      else if (mayOrderSequences(left) && mayOrderSequences(right))
        context.orderWarnings.set(expr.left.span.end, orderOfSequences(operator, expr.span));
      return { kind: "compare", ...sides, operator };
    case "subset of":
      return { kind: "subset", ...node, left: asCompared(left), right: asCompared(right) };
    case "\\":
      return { kind: "difference", ...sides };
    case "..":
      return { kind: "interval", ...node, low: left, high: right };
    case "+":
    case "-":
    case "*":
    case "div":
    case "mod":
    case "&":
    case "& ~":
    case "|":
    case "^":
    case "<<":
    case ">>":
      return { kind: "arithmetic", ...sides, operator };
    case "++":
      return { kind: "concat", ...sides };
  }
}
