import { present } from "../../core/base/present.js";
import { withAnyBounds } from "../../core/language/lower/range-checks.js";
import { placeOf } from "../../core/model/analysis/cells.js";
import type { AddedVariable, Builder } from "../../core/model/build/terms.js";
import type { Block, Expr, Type } from "../../core/model/ir.js";

export type Temporary = Pick<AddedVariable, "get" | "put" | "blank">;

/** The temporaries of all split steps. Each takes room in a state, so the steps share them. */
export class Temporaries {
  readonly #byType = new Map<string, Temporary[]>();
  readonly #taken = new Set<Temporary>();

  constructor(readonly t: Builder) {}

  /** Returns one that the current step does not use yet. Compiled code does not blank it, so assign it first. */
  take(type: Type): Temporary {
    const known = this.#byType.getOrInsert(JSON.stringify(type), []);
    const temporary = known.find((each) => !this.#taken.has(each)) ?? this.#create(type);
    if (!known.includes(temporary)) known.push(temporary);
    this.#taken.add(temporary);
    return temporary;
  }

  /** Ends a step, and returns the statements that blank its temporaries. */
  release(): Block {
    const blanks = [...this.#taken].map((each) => each.blank());
    this.#taken.clear();
    return blanks;
  }

  #create(type: Type): Temporary {
    const { t } = this;
    if (type.kind === "bool") return t.variable("t", type, t.truth(false));
    if (type.kind === "range" && type.low <= 0 && type.high >= 0) return t.variable("t", type, t.number(0));
    if (type.kind === "set") return t.variable("t", type, t.set(type.of));
    if (type.kind === "option") return t.variable("t", type, t.none(type.of));
    const optional = t.variable("t", { kind: "option", of: type }, t.none(type));
    return { ...optional, get: () => t.node("require", type, { operand: optional.get() }) };
  }
}

/** Returns a type that has each value of the expression. The ranges of an inferred type are no such promise. */
export function storedTypeOf(expr: Expr, t: Builder): Type {
  const place = placeOf(expr);
  if (place !== undefined) return t.place(place).type;
  if (expr.kind === "domain" || expr.kind === "check") return expr.type;
  if (expr.kind === "interval" && expr.type.kind === "set" && expr.type.of.kind === "range") return expr.type;
  if (expr.kind === "difference") return storedTypeOf(expr.left, t);
  if (expr.kind === "filter") return storedTypeOf(expr.binder.set, t);
  if (expr.kind === "call") return storedTypeOf(present(t.definitions[expr.definition]).body, t);
  return withAnyBounds(expr.type);
}
