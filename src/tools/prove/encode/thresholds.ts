import type { Expr, Model } from "../../../core/model/ir.js";
import { eachSearchedPart } from "../../../core/model/program/program.js";
import { hasPart } from "../../../core/model/visit.js";

const known = new WeakMap<Model, boolean>();

/**
 * True if the spec compares a size with a symbolic constant or with another size. `size(S) <= 1` is then encoded as a
 * count too, so that the solver can relate them. Both encodings are exact.
 */
export function hasThresholds(model: Model): boolean {
  const has = (expr: Expr, test: (part: Expr) => boolean): boolean => hasPart(expr, model.definitions, test);
  const isSize = (part: Expr): boolean => part.kind === "builtin" && part.name === "size";
  const isLarge = (part: Expr): boolean => {
    const constant = part.kind === "constant" ? model.constants[part.index] : undefined;
    return constant === undefined ? isSize(part) : constant.isSymbolic || has(constant.value, isLarge);
  };
  return known.getOrInsertComputed(model, () => {
    let isFound = false;
    const visit = (expr: Expr): void => {
      if (expr.kind !== "compare" && expr.kind !== "equal") return;
      const { left, right } = expr;
      isFound ||= (has(left, isSize) && has(right, isLarge)) || (has(right, isSize) && has(left, isLarge));
    };
    if (model.proof?.every.length) eachSearchedPart(model, { statement: () => {}, expr: visit });
    return isFound;
  });
}
