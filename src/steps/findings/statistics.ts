import { AccessWalk } from "../../typed/ir/analysis/accesses.js";
import type { Access, Expr, Model, Statement } from "../../typed/ir/ir.js";
import { blocksOf, eachBinding, hasPart, ownExpressions } from "../../typed/ir/visit.js";
import { statementsIn } from "../../typed/program/program.js";
import type { Builder } from "../memory/terms.js";

/*
 * A *statistic* is a global number that steers no step, such as a count of tries. Only claims, assertions and the
 * updates of other such places read it. A place is a slot and its fields, without keys: "3.1." for `lock[i].spins`.
 */

function placeOf({ slot, path }: { readonly slot: number; readonly path: readonly Access[] }): string {
  return `${slot}.${path.map((step) => (step.kind === "field" ? `${step.field}.` : "")).join("")}`;
}

/** Returns the statistics among `stamps`. Without them, returns the computed ones that no `property` reads. */
export function statisticsOf(model: Model, stamps?: readonly number[]): readonly string[] {
  const places = new Set<string>();
  const names = new Set<number>();
  const walk = new AccessWalk(model, {
    access: (access) => places.add(placeOf(access)),
    expr: (expr) => expr.kind === "binding" && names.add(expr.binding.number),
  });
  const steers = (statement: Statement): boolean => {
    if (statement.kind === "assign") {
      const place = placeOf(statement);
      return [...places].some((read) => read.startsWith(place) || place.startsWith(read));
    }
    if (statement.kind === "let") {
      const bound: number[] = [];
      eachBinding(statement.pattern, ({ number }) => bound.push(number));
      return bound.some((number) => names.has(number));
    }
    const inner = blocksOf(statement);
    return inner.length === 0 || statement.kind === "pick" ? statement.kind !== "assert" : inner.flat().some(steers);
  };
  for (const { set } of model.actions.flatMap(({ parameters }) => parameters)) walk.visitExpr(set);
  for (const { kind, predicate } of stamps ? [] : model.claims)
    if (kind === "property" && predicate) walk.visitExpr(predicate);
  const steps = [...model.actions, ...model.processes.flatMap(({ labels }) => labels)];
  const rest = new Set(steps.flatMap(({ body }) => statementsIn(body)));
  for (let size = 0; size !== rest.size; ) {
    size = rest.size;
    for (const each of [...rest].filter(steers)) {
      rest.delete(each);
      for (const expr of ownExpressions(each)) walk.visitExpr(expr);
    }
  }
  const isCount = (slot: number, value: Expr): boolean => {
    const isComputed = hasPart(value, model.definitions, ({ kind }) => kind === "arithmetic");
    return stamps ? stamps.includes(slot) && (isComputed || ["int", "range"].includes(value.type.kind)) : isComputed;
  };
  return [...rest].flatMap((each) =>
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
