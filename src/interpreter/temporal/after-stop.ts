import type { Expr, ExprNode, Model } from "../../model/ir.js";
import { hasPart, withChildren } from "../../model/visit.js";
import { BOOL } from "../../values/bounded-types.js";
import { summaryOf } from "../../values/evaluation-rules.js";
import { present } from "../../values/value.js";

/*
 * The value of a predicate with `taken` after a behaviour has stopped. There `taken` is false, whatever operator is
 * above it. A predicate whose value then still depends on a prime has the stutter value of engine/ltl.ts.
 */

/** Returns a literal or a predicate of the last state; undefined if the predicate has the usual stutter value. */
export function afterStop(predicate: Expr, model: Model): Expr | undefined {
  if (!hasTaken(predicate, model)) return undefined;
  const rest = withoutTaken(predicate, model);
  return summaryOf(rest, model).isStep ? undefined : rest;
}

function hasTaken(expr: Expr, model: Model): boolean {
  return summaryOf(expr, model).isStep && hasPart(expr, model.definitions, ({ kind }) => kind === "taken");
}

/** Expands the definitions that use `taken`. None of them is recursive. */
function withoutTaken(expr: Expr, model: Model): Expr {
  if (!hasTaken(expr, model)) return expr;
  if (expr.kind === "taken") return literal(false, expr);
  const whole = withChildren(expr, (child) => withoutTaken(child, model));
  if (whole.kind !== "call") return simplify(whole);
  const { body } = present(model.definitions[whole.definition]);
  return simplify(withArguments(whole, withoutTaken(body, model), model));
}

/** Binds all parameters at once, because an argument may call the same definition. */
function withArguments(call: ExprNode<"call">, body: Expr, model: Model): Expr {
  const { parameters } = present(model.definitions[call.definition]);
  const { type, span, arguments: items } = call;
  if (items.length === 0) return body;
  return {
    kind: "let",
    type,
    span,
    pattern: { kind: "tuple", items: parameters.map((binding) => ({ kind: "binding", binding })) },
    value: { kind: "tuple", items, type: { kind: "tuple", items: items.map((item) => item.type) }, span },
    body,
  };
}

/** Removes the parts of a node that its literal operands make irrelevant. */
function simplify(expr: Expr): Expr {
  switch (expr.kind) {
    case "not":
      return is(true, expr.operand) || is(false, expr.operand) ? literal(is(false, expr.operand), expr) : expr;
    case "and":
    case "or": {
      const deciding = expr.kind === "or";
      if (is(deciding, expr.left) || is(deciding, expr.right)) return literal(deciding, expr);
      return is(!deciding, expr.left) ? expr.right : is(!deciding, expr.right) ? expr.left : expr;
    }
    case "implies":
      if (is(false, expr.left) || is(true, expr.right)) return literal(true, expr);
      return is(true, expr.left) ? expr.right : expr;
    case "if":
      return is(true, expr.condition) ? expr.then : is(false, expr.condition) ? expr.else : expr;
    case "quantifier":
      return is(expr.quantifier === "forall", expr.body) ? expr.body : expr;
    case "let":
      return is(true, expr.body) || is(false, expr.body) ? expr.body : expr;
    default:
      return expr;
  }
}

function is(value: boolean, expr: Expr): boolean {
  return expr.kind === "literal" && expr.value === value;
}

function literal(value: boolean, { span }: Expr): Expr {
  return { kind: "literal", type: BOOL, span, value };
}
