/* Walks and tests of resolved expressions. They read only the tree, and evaluate nothing. */
import { closureOf } from "../core/base/closure.js";
import type { Binder, Declaration, Expr, Named, Parameter } from "./core.js";

/** Returns the expressions directly inside one, without the bodies of the definitions that it names. */
export function childrenOf(expr: Expr): readonly Expr[] {
  switch (expr.kind) {
    case "call":
    case "native":
      return expr.args;
    case "lambda":
    case "let":
      return [expr.body];
    case "instance":
      return [...expr.instance.substitutions.map((each) => each.expr), expr.body];
    case "and":
    case "or":
    case "set":
    case "tuple":
    case "product":
      return expr.items;
    case "unary":
      return [expr.operand];
    case "binary":
      return [expr.left, expr.right];
    case "if":
      return [expr.condition, expr.then, expr.else];
    case "case":
      return [...expr.arms.flatMap(({ guard, value }) => [guard, value]), ...(expr.other ? [expr.other] : [])];
    case "forall":
    case "exists":
    case "image":
    case "function":
    case "choose":
    case "filter":
      return [...setsOf(bindersOf(expr)), expr.body];
    case "record":
    case "recordSet":
      return expr.fields.map(({ value }) => value);
    case "apply":
      return [expr.function, expr.key];
    case "except":
      return [expr.function, ...expr.updates.flatMap(({ path, value }) => [...path, value])];
    case "box":
    case "angle":
    case "fairness":
      return [expr.action, expr.subscript];
    default:
      return [];
  }
}

export function setsOf(binders: readonly Binder[]): readonly Expr[] {
  return binders.flatMap(({ set }) => set ?? []);
}

export function bindersOf(expr: Expr): readonly Binder[] {
  return "binder" in expr ? [expr.binder] : "binders" in expr ? expr.binders : [];
}

export function namesBoundBy(expr: Expr): readonly Parameter[] {
  if (expr.kind === "lambda") return expr.parameters;
  if (expr.kind === "except") return expr.updates.map(({ old }) => old);
  return bindersOf(expr).flatMap(({ names }) => names);
}

/** Returns the arms of a fork: a disjunction, an `IF` or a `CASE`. Other expressions have none. */
export function armsOf(expr: Expr): readonly Expr[] {
  if (expr.kind === "or") return expr.items.length > 1 ? expr.items : [];
  if (expr.kind === "if") return [expr.then, expr.else];
  return expr.kind === "case" ? [...expr.arms.map(({ value }) => value), ...(expr.other ? [expr.other] : [])] : [];
}

export function guardsOf(fork: Expr): readonly Expr[] {
  return fork.kind === "if" ? [fork.condition] : fork.kind === "case" ? fork.arms.map(({ guard }) => guard) : [];
}

/** Returns the parts of an action that can be actions. It enters no name, `LET` or instance. */
export function subactionsOf(expr: Expr): readonly Expr[] {
  switch (expr.kind) {
    case "or":
    case "and":
      return expr.items;
    case "box":
    case "angle":
      return [expr.action];
    case "forall":
    case "exists":
      return [expr.body];
    case "binary":
      return expr.operator === "implies" ? [expr.right] : expr.operator === "compose" ? [expr.left, expr.right] : [];
    default:
      return armsOf(expr);
  }
}

/** Returns the body of the definition that a call names, directly or through a constant of the root module. */
export function bodyOf(expr: Expr): Expr | undefined {
  if (expr.kind !== "call" || expr.target.kind === "parameter") return undefined;
  return (expr.target.kind === "definition" ? expr.target : expr.target.definition)?.body;
}

/** Returns the expressions directly inside one, and the body of the definition that it names. */
export function partsOf(expr: Expr): readonly Expr[] {
  const body = bodyOf(expr);
  return body === undefined ? childrenOf(expr) : [...childrenOf(expr), body];
}

/** Returns all expressions inside the given ones and inside the definitions that they reach. */
export function reachedFrom(roots: readonly Expr[]): ReadonlySet<Expr> {
  return closureOf(roots, partsOf);
}

/** Like `reachedFrom`, for entries of the configuration, which may be absent. */
export function reachedBy(entries: readonly (Pick<Named, "expr"> | undefined)[]): readonly Expr[] {
  return [...reachedFrom(entries.flatMap((each) => each?.expr ?? []))];
}

export function isTemporal(formula: Expr): boolean {
  return [...reachedFrom([formula])].some(
    (expr) =>
      expr.kind === "fairness" || ("operator" in expr && ["always", "eventually", "leadsTo"].includes(expr.operator)),
  );
}

export function variableOf(expr: Expr): Declaration | undefined {
  return expr.kind === "call" && expr.target.kind === "variable" ? expr.target : undefined;
}

export function isAboutNextState(expr: Expr): boolean {
  return expr.kind === "unary" && (expr.operator === "prime" || expr.operator === "unchanged");
}

/** Returns the name of the native operator that an expression calls. */
export function nativeNameOf(call: Expr): string | undefined {
  const body = bodyOf(call);
  return body?.kind === "native" ? body.name : undefined;
}

/** True if two trees differ only in their spans. Names must be identical, so two binders are never the same. */
export function isSameTree(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) return false;
  const [fields, others] = [Object.entries(one), new Map(Object.entries(other))];
  const isSameField = ([key, value]: [string, unknown]): boolean =>
    key === "span" || (key === "target" ? value === others.get(key) : isSameTree(value, others.get(key)));
  return fields.length === others.size && fields.every(isSameField);
}
