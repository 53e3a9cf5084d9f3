import { present } from "../../base/present.js";
import type { Formula, Formulas } from "../../contracts/ltl.js";
import { ownLevelOf } from "../../model/analysis/levels.js";
import type { Expr, Model } from "../../model/ir.js";
import type { ExprAtom } from "../../model/program/atoms.js";
import { summaryOf } from "../../model/values/evaluation-rules.js";
import { childrenOf, hasPart } from "../../model/visit.js";

/*
 * After a behaviour has stopped, an operand of a temporal operator that uses `taken` is evaluated on the stuttering
 * step. So is a whole property that uses it outside these operators. The rule covers all atoms of the operand, so it
 * does not matter how the operand is divided. In other operands, atoms have the stutter value of core/contracts/ltl.ts.
 */

/** True if an expression, or a definition that it calls, has a `taken` with no temporal operator above it. */
export function usesTaken(expr: Expr, model: Model): boolean {
  if (!summaryOf(expr, model).isTemporal) return hasPart(expr, model.definitions, ({ kind }) => kind === "taken");
  if (ownLevelOf(expr) === "temporal") return false;
  if (expr.kind === "call" && usesTaken(present(model.definitions[expr.definition]).body, model)) return true;
  return childrenOf(expr).some((child) => usesTaken(child, model));
}

/** Returns the literal of an atom about steps in such an operand. The value of `taken` needs no evaluation. */
export function literalWithTaken(number: number, { expr, is }: ExprAtom, formulas: Formulas): Formula {
  if (expr.kind !== "taken") return formulas.evaluatedOnStutter(number);
  return formulas.withStutterValue(formulas.literal("step", number), is === false);
}
