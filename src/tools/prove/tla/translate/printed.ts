import type { Expr, ExprNode } from "../../../../tla/core.js";
import { childrenOf } from "../../../../tla/evaluate/index.js";
import { extremeOf } from "./choose.js";
import { and, FAILED_ASSERTION, ifElse, or, TRUE } from "./code.js";
import { translateCondition } from "./conditions.js";
import { bindings, setsOf, translateValue } from "./expressions.js";
import type { Code } from "./node.js";
import { isRecursive } from "./recursion.js";
import { evaluationOfAll, mapWays } from "./relations.js";
import { attempt, open, reaches, type Scope } from "./scope.js";
import { Untranslatable } from "./translation.js";
import { boolean, evaluationOf } from "./values.js";

/* The errors in a message of `Print` or `Assert`. A message may show any candidate of a choice. */

const isOpen = (expr: Expr, scope: Scope): boolean =>
  reaches({ expr, scope }, ({ kind }) => kind === "choose" || kind === "case");

/** Evaluates the parts of a message that have a translation, such as the `f[k]` of `"at " \o ToString(f[k])`. */
export function evaluationOfPrinted(given: Expr, outer: Scope): Code {
  const { expr, scope, definition } = open(given, outer);
  if (expr.kind === "string") return TRUE;
  const whole = isOpen(expr, scope) ? undefined : attempt(() => evaluationOf([translateValue(given, outer)]));
  if (whole !== undefined && !(whole instanceof Untranslatable)) return whole;
  if (definition && isRecursive(definition)) return TRUE;
  const parts = attempt(() => evaluationOfParts(expr, scope));
  return parts instanceof Untranslatable ? TRUE : parts;
}

function evaluationOfParts(expr: Expr, scope: Scope): Code {
  switch (expr.kind) {
    case "native":
    case "tuple":
    case "record":
    case "set":
      return and(childrenOf(expr).map((part) => evaluationOfPrinted(part, scope)));
    case "binary": {
      const operands = expr.operator === "implies" ? [expr.left] : [expr.left, expr.right];
      return and(operands.map((part) => evaluationOfPrinted(part, scope)));
    }
    case "apply":
      return evaluationOfPrinted(expr.key, scope);
    case "if":
      return evaluationOfArms([{ guard: expr.condition, value: expr.then }], expr.else, scope);
    case "case":
      return evaluationOfArms(expr.arms, expr.other, scope);
    case "choose": {
      const { binder, body, span } = expr;
      const hasCandidate: Expr = { kind: "exists", binders: [binder], body, span };
      if (isOpen(hasCandidate, scope)) return TRUE;
      if (extremeOf(expr, scope)) return evaluationOf([translateValue(expr, scope)]);
      return or([translateCondition(hasCandidate, scope), FAILED_ASSERTION]);
    }
    case "function":
    case "image": {
      if (expr.binders.some(({ set }) => set && isOpen(set, scope))) return TRUE;
      const sets = setsOf(expr.binders, scope);
      const ways = bindings(expr.binders, scope, sets);
      const entries = mapWays(ways, (inner) => boolean(evaluationOfPrinted(expr.body, inner)));
      return and([evaluationOf(sets), evaluationOfAll(entries)]);
    }
    default:
      return TRUE;
  }
}

/** Takes the first arm that applies, as TLC does. */
function evaluationOfArms([arm, ...later]: ExprNode<"case">["arms"], other: Expr | undefined, scope: Scope): Code {
  if (arm === undefined) return other ? evaluationOfPrinted(other, scope) : FAILED_ASSERTION;
  if (isOpen(arm.guard, scope)) return evaluationOfPrinted(arm.guard, scope);
  const guard = translateCondition(arm.guard, scope);
  return ifElse(guard, evaluationOfPrinted(arm.value, scope), evaluationOfArms(later, other, scope));
}
