import { orderOfSymmetric } from "../errors/types.js";
import type * as ast from "../syntax/ast.js";
import type { Inference } from "./context.js";
import { symmetricTypeIn } from "./infinite-types.js";
import type { Signature, Type, TypeVariable } from "./typed-spec.js";
import { ERROR_TYPE, INT, isNumeric } from "./unify.js";

/*
 * `<`, `min` and `max` take values of every type without symmetric parts. A definition that orders values of a type
 * parameter passes this requirement on to its uses.
 *
 * An operand, or an item of a tuple that is one, must not be `none`. If nothing determines its type, it is an int.
 */

/** A type whose values are ordered. `isOperand`: false if they are only parts of the values that are compared. */
export interface OrderedType {
  readonly type: Type;
  readonly isOperand: boolean;
}

/** Reports symmetric values in the type, once all types are known. `what`: the operation that needs an order. */
export function requireOrdered(t: Inference, at: ast.Node, type: Type, what: string, isOperand = true): void {
  t.ordered.push({ type, isOperand });
  t.finalChecks.push(() => {
    const symmetric = symmetricTypeIn(t, type);
    if (symmetric !== undefined) t.report(orderOfSymmetric(at.span, what, symmetric));
  });
}

/** Closes the requirements of one definition, or of the whole spec. Call it after generalising the definition. */
export function settleOrdered(t: Inference, ordered: readonly OrderedType[]): void {
  for (const { type, isOperand } of ordered) {
    const whole = t.types.nonOptional(type);
    const operands = !isOperand
      ? []
      : whole.kind === "tuple"
        ? whole.items.map((i) => t.types.nonOptional(i))
        : [whole];
    t.types.eachUnknown(type, (unknown) => {
      const isDirect = operands.includes(unknown);
      if (t.generic.has(unknown.id))
        t.orderedParameters.set(unknown, isDirect || t.orderedParameters.get(unknown) === true);
      else if (isDirect && unknown !== ERROR_TYPE) t.types.unify(unknown, INT);
    });
  }
}

/**
 * Applies the requirements of a definition to one use, after its arguments are checked, and returns its result type.
 * An operand takes neither the `?` nor the range of its argument.
 */
export function orderArguments(t: Inference, use: ast.Node, name: string, signature: Signature, result: Type): Type {
  const chosen = new Map<TypeVariable, Type>(t.instantiation.get(use));
  const ordered = [...chosen].filter(([variable]) => t.orderedParameters.has(variable));
  if (ordered.length === 0) return result;
  for (const [variable, type] of ordered) {
    const isOperand = t.orderedParameters.get(variable) === true;
    if (isOperand) chosen.set(variable, operandType(t, type));
    requireOrdered(t, use, type, `\`${name}\``, isOperand);
  }
  t.instantiation.set(use, chosen);
  return t.types.substitute(signature.result, (variable) => chosen.get(variable) ?? variable);
}

export function operandType(t: Inference, type: Type): Type {
  const value = t.types.nonOptional(type);
  return isNumeric(value) ? INT : value;
}
