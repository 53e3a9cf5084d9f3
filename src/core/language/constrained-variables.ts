import type { Expr } from "../model/ir.js";
import { allStatements } from "../model/steps.js";
import { hasPart, ownExpressions } from "../model/visit.js";
import type { Model } from "./model.js";

function reads(expr: Expr, slot: number, { definitions }: Model): boolean {
  return hasPart(expr, definitions, (part) => part.kind === "variable" && part.slot === slot);
}

export function isConstrained(slot: number, model: Model): boolean {
  return model.constraints.some(({ predicate }) => reads(predicate, slot, model));
}

/** True if a step reads a variable of a constraint, except to assign that variable. */
export function readsConstrained(model: Model): boolean {
  const slots = [...model.variables.keys()].filter((slot) => isConstrained(slot, model));
  if (model.channels.some(({ slot }) => slots.includes(slot))) return true;
  return allStatements(model).some((each) => {
    const others = slots.filter((slot) => each.kind !== "assign" || each.slot !== slot);
    return ownExpressions(each).some((expr) => others.some((slot) => reads(expr, slot, model)));
  });
}
