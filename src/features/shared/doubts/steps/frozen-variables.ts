import { present } from "../../../../core/base/present.js";
import { shapeOf } from "../../../../core/interpreter/temporal/property-atoms.js";
import { changesOf } from "../../../../core/model/analysis/accesses.js";
import { readsOf } from "../../../../core/model/analysis/live-locals.js";
import type { Access, Expr, Model, Statement } from "../../../../core/model/ir.js";
import { slotsWrittenIn } from "../../../../core/model/program/program.js";
import { allStatements } from "../../../../core/model/steps.js";
import { freeNamesIn, summaryOf } from "../../../../core/model/values/evaluation-rules.js";
import { unchecked } from "../../../../core/model/visit.js";

/** See `ClaimTexts.frozenReads`. */
export function frozenReads(model: Model): readonly (readonly string[])[] {
  const frozen = frozenSlots(model);
  if (frozen.size === 0 || frozen.size === model.variables.length) return [];
  return model.claims.map(({ predicate }) => {
    const slots = predicate === undefined ? [] : [...readsOf([predicate], model)];
    return slots.every((slot) => frozen.has(slot)) ? slots.map((slot) => present(model.variables[slot]).name) : [];
  });
}

function frozenSlots(model: Model): ReadonlySet<number> {
  const frozen = new Set(model.variables.keys());
  for (const { pc } of model.processes) frozen.delete(pc);
  const filled = slotsWrittenIn(model.init, model);
  // A channel may lose what `init` has sent.
  for (const { slot } of model.channels) if (filled.includes(slot)) frozen.delete(slot);
  for (const statement of allStatements(model)) {
    for (const { slot } of changesOf(statement, model))
      if (frozen.has(slot) && (filled.includes(slot) || !keepsValue(statement, model))) frozen.delete(slot);
  }
  return frozen;
}

/** True for `x := x`, and for an assignment of the constant with which the variable starts. */
export function keepsValue(statement: Statement, model: Model): boolean {
  if (statement.kind !== "assign") return false;
  const { slot, path } = statement;
  const value = unchecked(statement.value);
  if (path.length === 0 && value.kind === "variable" && value.slot === slot) return true;
  const { initial, parameter } = model.initialisations.find((each) => each.slot === slot) ?? {};
  if (initial?.kind !== "value" || summaryOf(value, model).isFlexible || freeNamesIn(value).length > 0) return false;
  const start = entryOf(initial.value, parameter === undefined ? path : path.slice(1));
  return start !== undefined && shapeOf(start) === shapeOf(value);
}

function entryOf(whole: Expr, [access, ...rest]: readonly Access[]): Expr | undefined {
  const expr = unchecked(whole);
  if (access === undefined) return expr;
  if (access.kind === "field" && expr.kind === "record") return entryOf(present(expr.fields[access.field]), rest);
  const isTotal = expr.kind === "function" && expr.binders.every(({ set }) => set.kind === "domain");
  return isTotal ? entryOf(expr.body, rest) : undefined;
}
