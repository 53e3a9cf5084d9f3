import { present } from "../../base/present.js";
import type { Expr, ExprNode, Type } from "../../model/ir.js";
import { BOOL, elementsOf, range, withBounds, withBoundsFor } from "../../model/values/bounded-types.js";
import { freeNamesIn } from "../../model/values/evaluation-rules.js";
import { Typing } from "../../model/values/infer-bounds.js";
import type { Value } from "../../model/values/value.js";
import type { Frame } from "../semantics/frame.js";
import { type Elements, iterate, valuesIn } from "../semantics/sets.js";

/* The cases into which a formula is divided if a value in it depends on the state. */

export const MAX_CASES = 1000;

export interface Cases {
  readonly values: readonly Value[];
  /**
   * Defined if there may be no case. It ends in an error for a value without a case, and is true otherwise. If the
   * value is that of a step, so is the guard: where no step is taken, its stutter value is that of the whole formula.
   */
  readonly guard: Expr | undefined;
}

/**
 * Returns the possible values of an expression, or those of its elements; undefined if there are too many. They follow
 * from the types of the variables. The static type of the expression is only a second choice: nothing checks it.
 */
export function casesOf(expr: Expr, of: "value" | "elements", frame: Frame): Cases | undefined {
  const valuesOf = (type: Type) => atMostMaxCases(valuesIn(of === "value" ? type : elementsOf(type)));
  const inferred = valuesOf(inferType(expr, frame));
  if (inferred !== undefined)
    return { values: inferred, guard: frame.summaryOf(expr).isStep ? trueOfEveryStep(expr) : undefined };
  const values = valuesOf(expr.type);
  return values && { values, guard: isDefined({ kind: "check", type: expr.type, span: expr.span, operand: expr }) };
}

function trueOfEveryStep({ span }: Expr): Expr {
  return { kind: "prime", type: BOOL, span, operand: { kind: "literal", type: BOOL, span, value: true } };
}

function inferType(expr: Expr, frame: Frame): Type {
  const { program } = frame;
  const { model } = program;
  const slot = (index: number) => ({ type: withBounds(present(model.variables[index]).type) });
  const typing = new Typing({ model, program, callTypes: new Map(), slot });
  for (const { binding, value } of frame.boundOf(freeNamesIn(expr))) {
    const type = typeof value === "number" ? range(value, value) : withBoundsFor(value, binding.type);
    typing.types.set(binding.number, type);
  }
  return typing.of(expr);
}

/** `elements`: undefined if they cannot be enumerated. */
export function atMostMaxCases(elements: Elements | undefined): readonly Value[] | undefined {
  if (elements === undefined) return undefined;
  const few: Value[] = [];
  for (const value of iterate(elements)) if (few.push(value) > MAX_CASES) return undefined;
  return few;
}

/** Returns a predicate that has the errors of an expression, and is true otherwise. */
export function isDefined(expr: Expr): Expr {
  return { kind: "equal", type: BOOL, span: expr.span, negated: false, left: expr, right: expr };
}

/** Returns a predicate that has the error of a value that matches no pattern, and is true otherwise. */
export function isMatched(expr: ExprNode<"let" | "match">): Expr {
  const body: Expr = { kind: "literal", type: BOOL, span: expr.span, value: true };
  return expr.kind === "let" ? { ...expr, body } : { ...expr, arms: expr.arms.map((arm) => ({ ...arm, body })) };
}
