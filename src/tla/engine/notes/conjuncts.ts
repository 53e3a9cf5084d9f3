import type { Declaration, Definition, Expr, Instance } from "../../core.js";
import { bodyOf, reachedFrom } from "../../evaluate/index.js";

/* Takes formulas apart by their text alone. Notes are also about definitions that could not be evaluated. */

export interface WrittenConjunct {
  readonly expr: Expr;
  /** The outermost one around it. */
  readonly instance: Instance | undefined;
  /** True if it stands under a `[]`. */
  readonly isAlways: boolean;
}

/** Splits a formula at `/\`, through `[]`, `LET`, instances and names without arguments. */
export function writtenConjuncts(formula: Expr): readonly WrittenConjunct[] {
  const found: WrittenConjunct[] = [];
  const seen = new Map<Instance | undefined, Set<Expr>>();
  const pending: WrittenConjunct[] = [{ expr: formula, instance: undefined, isAlways: false }];
  for (const each of pending) {
    const { expr, instance } = each;
    const known = seen.get(instance) ?? new Set();
    if (known.has(expr)) continue;
    seen.set(instance, known.add(expr));
    const body = expr.kind === "call" && expr.args.length === 0 ? bodyOf(expr) : undefined;
    if (body !== undefined) pending.push({ ...each, expr: body });
    else if (expr.kind === "and") for (const item of expr.items) pending.push({ ...each, expr: item });
    else if (expr.kind === "let") pending.push({ ...each, expr: expr.body });
    else if (expr.kind === "instance") pending.push({ ...each, expr: expr.body, instance: instance ?? expr.instance });
    else if (expr.kind === "unary" && expr.operator === "always")
      pending.push({ instance, expr: expr.operand, isAlways: true });
    else found.push(each);
  }
  return found;
}

/** Returns the body that a definition shares with the copies that instances make of it. */
export function writtenBody({ body }: Pick<Definition, "body">): Expr {
  const inner = body.kind === "instance" ? bodyOf(body.body) : undefined;
  return inner === undefined ? body : writtenBody({ body: inner });
}

export function isUsedIn(part: Definition | undefined, { body }: Definition): boolean {
  return part !== undefined && reachedFrom([body]).has(writtenBody(part));
}

export interface Restriction {
  readonly variable: Declaration;
  readonly operator: "equal" | "in" | "subsetEq";
  readonly right: Expr;
}

/** Matches `v = e`, `v \in e` and `v \subseteq e` for a variable `v`. */
export function restrictionOf(expr: Expr): Restriction | undefined {
  if (expr.kind !== "binary" || expr.left.kind !== "call" || expr.left.target.kind !== "variable") return undefined;
  const { operator, right } = expr;
  const isMatch = operator === "equal" || operator === "in" || operator === "subsetEq";
  return isMatch ? { variable: expr.left.target, operator, right } : undefined;
}

/** True if a definition uses the specification of a named instance. */
export function isRefinement(definition: Definition): boolean {
  return [...reachedFrom([definition.body])].some((expr) => {
    const body = expr.kind === "call" && expr.target.name.includes("!") ? bodyOf(expr) : undefined;
    return body !== undefined && writtenConjuncts(body).some((each) => each.expr.kind === "box");
  });
}
