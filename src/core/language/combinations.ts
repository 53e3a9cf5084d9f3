import { present } from "../base/present.js";
import type { Span } from "../base/source.js";
import type { Datum } from "../contracts/datum.js";
import type { Refused } from "../contracts/language/combinations.js";
import { evaluateConstants } from "../interpreter/semantics/abstract-program.js";
import { toDatum } from "../model/values/datum.js";
import { lowerAlone, type TypedChoice } from "./lower/lower-to-ir.js";
import type * as ast from "./syntax/ast.js";
import { declarationsOf } from "./syntax/visit.js";

/*
 * Evaluates the set of `with N in 0..4`, and the assumptions. Each is lowered alone, because the rest of the spec may
 * have errors with these constants: with N = 0, `assume N > 0` is false, and `var turn: 1..N` has no value.
 */

/** See `EvaluateSet`. */
export function evaluateSet(name: string, open: readonly string[], choice: TypedChoice) {
  const { value } = present(choice.model?.constants.find((each) => each.name.text === name));
  return evaluateAlone(value, choice, open);
}

export function locateFalseAssumption(choice: TypedChoice): Span | undefined {
  return declarationsOf(choice.typed.resolved.spec.declarations, "assume").find(({ condition }) => {
    const evaluated = evaluateAlone(condition, choice);
    return evaluated !== undefined && "value" in evaluated && evaluated.value === false;
  })?.span;
}

function evaluateAlone(
  expr: ast.Expr,
  choice: TypedChoice,
  open: readonly string[] = [],
): { readonly value: Datum } | Refused | undefined {
  const { model: part, diagnostics } = lowerAlone(expr, choice, evaluateConstants);
  if (part === undefined) return { diagnostics };
  if (part.constants.some(({ name }) => open.includes(name))) return undefined;
  const values = evaluateConstants(part);
  return "code" in values ? { diagnostics: [values] } : { value: toDatum(values.at(-1) ?? null) };
}
