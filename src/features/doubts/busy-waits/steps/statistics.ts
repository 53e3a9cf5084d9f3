import { AccessWalk } from "../../../../core/model/analysis/accesses.js";
import type { Builder } from "../../../../core/model/build/terms.js";
import type { Access, Expr, Model, Statement } from "../../../../core/model/ir.js";
import { allStatements } from "../../../../core/model/steps.js";
import { bindingsOf, blocksOf, hasPart, ownExpressions } from "../../../../core/model/visit.js";

/*
 * A *statistic* is a global number that steers no step, such as a count of tries. Only claims, assertions and the
 * updates of other such places read it. A place is a slot and its fields, without keys: "3.1." for `lock[i].spins`.
 */

export function placeOf({ slot, path }: { readonly slot: number; readonly path: readonly Access[] }): string {
  return `${slot}.${path.map((step) => (step.kind === "field" ? `${step.field}.` : "")).join("")}`;
}

export function overlap(one: string, other: string): boolean {
  return one.startsWith(other) || other.startsWith(one);
}

/** Returns the needed statements, and those that they or the expressions depend on. */
export function sliceOf(
  statements: readonly Statement[],
  isNeeded: (statement: Statement) => boolean,
  model: Model,
  exprs: readonly Expr[] = [],
): readonly Statement[] {
  const places = new Set<string>();
  const names = new Set<number>();
  const walk = new AccessWalk(model, {
    access: (access) => places.add(placeOf(access)),
    expr: (expr) => expr.kind === "binding" && names.add(expr.binding.number),
  });
  const steers = (statement: Statement): boolean => {
    if (statement.kind === "assign") return [...places].some((read) => overlap(read, placeOf(statement)));
    if (statement.kind === "let") return bindingsOf(statement.pattern).some(({ number }) => names.has(number));
    return isNeeded(statement) || blocksOf(statement).flat().some(steers);
  };
  for (const expr of exprs) walk.visitExpr(expr);
  const rest = new Set(statements);
  for (let size = 0; size !== rest.size;) {
    size = rest.size;
    for (const each of [...rest].filter(steers)) {
      rest.delete(each);
      for (const expr of ownExpressions(each)) walk.visitExpr(expr);
    }
  }
  return statements.filter((each) => !rest.has(each));
}

/** Returns the statistics among `stamps`. Without them, returns the computed ones that no `property` reads. */
export function statisticsOf(model: Model, stamps?: readonly number[]): readonly string[] {
  const sets = model.actions.flatMap(({ parameters }) => parameters.map(({ set }) => set));
  const properties = model.claims.flatMap(({ kind, predicate }) => (!stamps && kind === "property" && predicate) || []);
  const all = allStatements(model);
  const isNeeded = (each: Statement): boolean =>
    each.kind === "pick" || (each.kind !== "assert" && blocksOf(each).length === 0);
  const steering = new Set(sliceOf(all, isNeeded, model, [...sets, ...properties]));
  const rest = all.filter((each) => !steering.has(each));
  const isCount = (slot: number, value: Expr): boolean => {
    const isComputed = hasPart(value, model.definitions, ({ kind }) => kind === "arithmetic");
    return stamps ? stamps.includes(slot) && (isComputed || ["int", "range"].includes(value.type.kind)) : isComputed;
  };
  return rest.flatMap((each) =>
    each.kind === "assign" && model.variables[each.slot]?.role.kind === "variable" && isCount(each.slot, each.value)
      ? placeOf(each)
      : [],
  );
}

export function hasStatistic(place: string, statistics: readonly string[]): boolean {
  return statistics.some((each) => each.startsWith(place));
}

/** Compares two values of a place. Within sequences and optional values, statistics are compared too. */
export function equalBesides(statistics: readonly string[], place: string, one: Expr, other: Expr, t: Builder): Expr {
  const { type } = one;
  if (statistics.includes(place)) return t.truth(true);
  if (!hasStatistic(place, statistics)) return t.equal(one, other);
  if (type.kind === "function") {
    const at = (key: Expr): Expr => equalBesides(statistics, place, t.apply(one, key), t.apply(other, key), t);
    if (type.value.kind !== "option") return t.quantify("forall", t.allKeys(type), at);
  }
  if (type.kind !== "record") return t.equal(one, other);
  return t.all(
    type.fields.map((_, at) => equalBesides(statistics, `${place}${at}.`, t.field(one, at), t.field(other, at), t)),
  );
}
