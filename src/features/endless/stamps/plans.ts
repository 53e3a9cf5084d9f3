import { present } from "../../../core/base/present.js";
import type { Builder } from "../../../core/model/build/terms.js";
import { componentsOf, type Expr, type Type } from "../../../core/model/ir.js";
import { INT, setOf } from "../../../core/model/terms.js";
import { STAMPS, type Tables, withFewOutcomes } from "./tables.js";

/*
 * A *plan* combines one table of each owner whose stamps move. It is a set of triples: an owner, an old number and
 * a new one. A step picks one plan, so the order of the owners does not show, and symmetry is kept.
 */

/** @param pair the type of an owner with a stamp */
export function planTypeOf(pair: Type): Type {
  return setOf({ kind: "tuple", items: [...componentsOf(pair), INT] });
}

/** Returns the set of all plans for a set of pairs of an owner and a stamp. */
export function plansFor(pairs: Expr, tables: Tables): Expr {
  const { t } = tables;
  const type = planTypeOf(present(componentsOf(pairs.type)[0]));
  const owners = t.map(pairs, (pair) => t.field(pair, 0));
  const first = t.check(t.set(type, t.set(present(componentsOf(type)[0]))), setOf(type));
  const extend = (plans: Expr, owner: Expr, stamps: Expr): Expr => {
    const [eachPlan, plan] = t.each(plans);
    const [eachTable, table] = t.each(tables.of(stamps));
    const moves = t.map(stamps, (old) => t.tuple(owner, old, tables.lookUp(old, stamps, table)));
    const longer = t.check(t.join("union", plan, moves), type);
    return withFewOutcomes(t.collect([eachPlan, eachTable], longer), t);
  };
  const write = (plans: Expr, owner: Expr): Expr =>
    t.let(stampsOf(owner, pairs, t), (stamps) => t.if(tables.mayMove(stamps), extend(plans, owner, stamps), plans));
  return t.fold(owners, first, write, { isUnordered: true });
}

/** Returns the new number of an owner's stamp. */
export function lookUpIn(plan: Expr, owner: Expr, old: Expr, t: Builder): Expr {
  const moves = t.let(owner, (own) =>
    t.filter(plan, (move) => t.all([t.equal(t.field(move, 1), old), t.equal(t.field(move, 0), own)])),
  );
  const numbers = t.map(moves, (move) => t.field(move, 2));
  return t.let(numbers, (found) => t.if(t.isEmpty(found), t.check(old, INT), t.builtin("min", INT, found)));
}

function stampsOf(owner: Expr, pairs: Expr, t: Builder): Expr {
  const own = t.filter(pairs, (pair) => t.equal(t.field(pair, 0), owner));
  const numbers = t.map(own, (pair) => t.field(pair, 1));
  return t.check(numbers, STAMPS);
}
