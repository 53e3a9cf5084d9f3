import type { Binder, Definition, Expr, Parameter } from "../core.js";
import { Cell, type Runtime } from "./context.js";
import { is, type Scope, type Term } from "./scope.js";
import { definitionOf, homeOf, isRecursiveCall, unfold } from "./unfold.js";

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

function namesBoundBy(expr: Expr): readonly Parameter[] {
  if (expr.kind === "lambda") return expr.parameters;
  if (expr.kind === "except") return expr.updates.map(({ old }) => old);
  if ("binder" in expr) return expr.binder.names;
  return "binders" in expr ? expr.binders.flatMap(({ names }) => names) : [];
}

/** Bounds the terms that one traversal enters. Each call of an operator has its own copy of the body. */
const MAX_ENTERED = 100_000;

/**
 * Visits a term and the terms inside it, through names. A recursive definition is entered once.
 *
 * @param visit returns true to go into the term, which `mayEnter` forbids after `MAX_ENTERED` terms
 */
export function traverse(root: Term, run: Runtime, visit: (term: Term, mayEnter: boolean) => boolean): void {
  const seen = new Map<Scope, Set<Expr | Definition>>();
  const isNew = (scope: Scope, key: Expr | Definition): boolean => {
    const keys = seen.get(scope) ?? new Set();
    seen.set(scope, keys);
    return keys.size < keys.add(key).size;
  };
  const pending = [root];
  for (let entered = 0, term = pending.pop(); term !== undefined; term = pending.pop()) {
    const mayEnter = entered < MAX_ENTERED;
    if (!isNew(term.scope, term.expr) || !visit(term, mayEnter) || !mayEnter) continue;
    entered += 1;
    const { expr } = term;
    const isRepeated =
      is(term, "call") && isRecursiveCall(term, run) && !isNew(homeOf(term), definitionOf(term) as Definition);
    const inner = isRepeated ? undefined : unfold(term, run)?.term;
    if (inner !== undefined) pending.push(inner);
    else {
      const names = namesBoundBy(expr).map((name) => [name, { kind: "cell", cell: new Cell() }] as const);
      const scope = names.length === 0 ? term.scope : term.scope.with(names);
      for (const child of childrenOf(expr)) pending.push({ expr: child, scope });
    }
  }
}
