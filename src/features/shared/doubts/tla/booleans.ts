import type { Expr } from "../../../../tla/core.js";
import type { Restriction } from "../../../../tla/engine/notes/conjuncts.js";
import { bodyOf } from "../../../../tla/evaluate/index.js";

const FORMULAS: ReadonlySet<string> = new Set([
  ..."boolean and or forall exists not enabled implies equivalent equal unequal in notIn subsetEq".split(" "),
]);
const NATIVE_PREDICATE = /^([<>]=?|(Is|Are)[A-Z]\w*|Contains|Assert)$/;

/**
 * True if the text shows that the value of an expression is `TRUE` or `FALSE`.
 *
 * @param restrictions say which values the variables have
 */
export function isBoolean(root: Expr, restrictions: readonly Restriction[]): boolean {
  const seen = new Set<Expr>();
  /** Tests the part of the value at these keys. With `isSet`, the value is an element of `expr`. */
  const test = (expr: Expr | undefined, keys: readonly Expr[], isSet: boolean): boolean => {
    if (expr === undefined || seen.has(expr)) return false;
    seen.add(expr);
    const [key, ...rest] = keys;
    if (FORMULAS.has("operator" in expr ? expr.operator : expr.kind)) return true;
    switch (expr.kind) {
      case "native":
        return NATIVE_PREDICATE.test(expr.name);
      case "call":
        if (expr.target.kind !== "variable") return test(bodyOf(expr), keys, isSet);
        return restrictions.some(
          ({ variable, operator, right }) =>
            variable === expr.target && operator !== "subsetEq" && test(right, keys, isSet || operator === "in"),
        );
      case "let":
      case "instance":
        return test(expr.body, keys, isSet);
      case "if":
        return test(expr.then, keys, isSet) || test(expr.else, keys, isSet);
      case "case":
        return expr.arms.some(({ value }) => test(value, keys, isSet));
      case "apply":
        return test(expr.function, [expr.key, ...keys], isSet);
      case "function":
        return key !== undefined && test(expr.body, rest, isSet);
      case "binary":
        return key !== undefined && expr.operator === "functionSet" && test(expr.right, rest, isSet);
      case "record":
      case "recordSet":
        return key?.kind === "string" && test(expr.fields.find(({ name }) => name === key.value)?.value, rest, isSet);
      case "set":
        return isSet && test(expr.items[0], keys, false);
      default:
        return isSet && expr.kind === "builtinSet" && expr.of === "boolean";
    }
  };
  return test(root, [], false);
}
