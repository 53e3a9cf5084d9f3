import { EvaluationFault } from "../engine/transition-system.js";
import { evaluate } from "../interpreter/semantics/expressions.js";
import { Frame, newEnvironment } from "../interpreter/semantics/frame.js";
import { programOf } from "../interpreter/semantics/program.js";
import type { Expr, ExprNode, Model, Pattern, Type } from "../model/ir.js";
import { eachExpr } from "../model/visit.js";
import { hasCollections, sizeOf, valuesOf } from "../values/domain.js";
import { freeIn } from "../values/evaluation-rules.js";

/*
 * Decides whether `{e for x in S}` has a distinct element for each choice of its names, so that a sum over it includes
 * every value. This is so if each name can be recovered from the element: `{2 * x + 1 for x in S}`, `{(x, f[x]) for x
 * in S}`. It is also so if e depends on constants alone and has a different value for each x: `{Price[x] for x in S}`,
 * if no two prices are equal.
 */

const MAX_VALUES = 1000;

/** True if different choices give different elements. */
export function isInjective({ binders, element }: ExprNode<"map">, model: Model): boolean {
  const patterns = binders.flatMap((binder) => binder.patterns);
  const numbers = patterns.flatMap(numbersIn);
  const names = new Set(numbers);
  if (names.size > 0 && numbers.every((number) => number !== undefined && isRecoverable(element, number, names)))
    return true;
  const [pattern, ...others] = patterns;
  return pattern?.kind === "binding" && others.length === 0 && hasDistinctValues(element, pattern.binding, model);
}

/** Returns the numbers of the names in a pattern; undefined for a part without a name. */
function numbersIn(pattern: Pattern): readonly (number | undefined)[] {
  if (pattern.kind === "binding") return [pattern.binding.number];
  return pattern.kind === "tuple" ? pattern.items.flatMap(numbersIn) : [undefined];
}

/** True if the value of a name can be recovered from the element. `names`: all names that vary. */
function isRecoverable(element: Expr, number: number, names: ReadonlySet<number | undefined>): boolean {
  const isUsedIn = (expr: Expr): boolean => {
    let isFound = false;
    eachExpr(expr, (part) => {
      isFound ||= part.kind === "binding" && names.has(part.binding.number);
    });
    return isFound;
  };
  const isRecoverableFrom = (expr: Expr): boolean => {
    switch (expr.kind) {
      case "binding":
        return expr.binding.number === number;
      case "check":
      case "require":
      case "negate":
        return isRecoverableFrom(expr.operand);
      case "tuple":
        return expr.items.some(isRecoverableFrom);
      case "record":
        return expr.fields.some(isRecoverableFrom);
      case "variant":
        return expr.arguments.some(isRecoverableFrom);
      case "arithmetic": {
        const [changing, fixed] = isUsedIn(expr.left) ? [expr.left, expr.right] : [expr.right, expr.left];
        if (isUsedIn(fixed) || !isRecoverableFrom(changing)) return false;
        if (expr.operator === "*") return fixed.kind === "literal" && fixed.value !== 0;
        return expr.operator === "+" || expr.operator === "-";
      }
      default:
        return false;
    }
  };
  return isRecoverableFrom(element);
}

/** True if the element is a number that depends on constants and one name, and differs for each of its values. */
function hasDistinctValues(
  element: Expr,
  { number, type }: { readonly number: number; readonly type: Type },
  model: Model,
): boolean {
  const free = freeIn(element, model);
  if (free === undefined || [...free].some((each) => each !== number)) return false;
  if (element.type.kind !== "int" && element.type.kind !== "range") return false;
  if (hasCollections(type) || sizeOf(type) > MAX_VALUES) return false;
  const program = programOf(model);
  const environment = newEnvironment(program);
  const frame = new Frame(program, [], environment);
  try {
    const values = valuesOf(type).map((value) => {
      environment[number] = value;
      return evaluate(element, frame);
    });
    return new Set(values).size === values.length;
  } catch (error) {
    if (error instanceof EvaluationFault) return false;
    throw error;
  }
}
