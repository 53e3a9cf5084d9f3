import type { Binder, Expr } from "../core.js";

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
      return [...setsOf(expr.binders), expr.body];
    case "choose":
    case "filter":
      return [...setsOf([expr.binder]), expr.body];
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

/** Returns the body of the definition that a call names, directly or through a constant of the root module. */
export function bodyOf(expr: Expr): Expr | undefined {
  if (expr.kind !== "call" || expr.target.kind === "parameter") return undefined;
  return (expr.target.kind === "definition" ? expr.target : expr.target.definition)?.body;
}

/** Returns all expressions inside the given ones and inside the definitions that they reach. */
export function reachedFrom(roots: readonly Expr[]): ReadonlySet<Expr> {
  const reached = new Set(roots);
  for (const expr of reached) {
    for (const child of childrenOf(expr)) reached.add(child);
    const body = bodyOf(expr);
    if (body !== undefined) reached.add(body);
  }
  return reached;
}
