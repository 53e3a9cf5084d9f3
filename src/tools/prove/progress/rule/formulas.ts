import type { Span } from "../../../../core/base/source.js";
import type { Binder, Binding, Expr, Pattern, Type } from "../../../../core/model/ir.js";

/* Builds formulas of the typed model. A node has the span of its operands. `Names.unique` finishes a formula. */

export const BOOL = { kind: "bool" } as const;

/** What surrounds a formula: a `forall`, the left side of `=>`, or a `let`. */
export type Scope =
  | { readonly binders: readonly Binder[] }
  | { readonly given: Expr }
  | { readonly pattern: Pattern; readonly value: Expr };

export function truth(value: boolean, span: Span): Expr {
  return { kind: "literal", type: BOOL, span, value };
}

export function not(operand: Expr): Expr {
  return { kind: "not", type: BOOL, span: operand.span, operand };
}

export function and(first: Expr, ...others: readonly (Expr | undefined)[]): Expr {
  return others.reduce<Expr>((left, right) => (right ? join("and", left, right) : left), first);
}

export function or(first: Expr, ...others: readonly (Expr | undefined)[]): Expr {
  return others.reduce<Expr>((left, right) => (right ? join("or", left, right) : left), first);
}

export function all([first, ...others]: readonly Expr[], span: Span): Expr {
  return first ? and(first, ...others) : truth(true, span);
}

export function some([first, ...others]: readonly Expr[], span: Span): Expr {
  return first ? or(first, ...others) : truth(false, span);
}

export function join(kind: "and" | "or" | "subset", left: Expr, right: Expr): Expr {
  return { kind, type: BOOL, span: right.span, left, right };
}

export function implies(left: Expr, right: Expr): Expr {
  return { kind: "implies", type: BOOL, span: right.span, left, right, site: undefined };
}

export function equal(left: Expr, right: Expr): Expr {
  return { kind: "equal", type: BOOL, span: right.span, left, right, negated: false };
}

export function compare(left: Expr, operator: "<" | "<=", right: Expr): Expr {
  return { kind: "compare", type: BOOL, span: right.span, operator, left, right };
}

export function next(operand: Expr): Expr {
  return { kind: "prime", type: operand.type, span: operand.span, operand };
}

export function read(binding: Binding, span: Span): Expr {
  return { kind: "binding", type: binding.type, span, binding };
}

export function binderOf(binding: Binding, set: Expr): Binder {
  return { patterns: [{ kind: "binding", binding }], set };
}

export function quantified(quantifier: "forall" | "exists", binders: readonly Binder[], body: Expr): Expr {
  if (binders.length === 0) return body;
  return { kind: "quantifier", type: BOOL, span: body.span, quantifier, binders, body, site: undefined };
}

/** The first scope is the outermost. */
export function within(scopes: readonly Scope[], formula: Expr): Expr {
  return scopes.reduceRight((body, scope): Expr => {
    if ("binders" in scope) return quantified("forall", scope.binders, body);
    return "given" in scope ? implies(scope.given, body) : { kind: "let", type: BOOL, span: body.span, ...scope, body };
  }, formula);
}

export function valuesOf(type: Type, span: Span): Expr {
  return { kind: "domain", type: { kind: "set", of: type }, span, of: type };
}
