import type { Binding, Expr, Type } from "../../../../core/model/ir.js";
import { namesBoundBy } from "../../../../core/model/visit.js";

/** Members without expressions or bindings. */
const FOREIGN = ["span", "type", "of"];

/** Hands out binding numbers. The engines need a number of its own for each place that binds a name. */
export class Names {
  /** @param count the first free number */
  constructor(public count: number) {}

  fresh(name: string, type: Type): Binding {
    return { number: this.count++, name, type };
  }

  /** Copies a formula that may contain a part several times. The copy shares no node, no binding and no site. */
  unique(formula: Expr): Expr {
    return this.#copy(formula, new Map()) as Expr;
  }

  /** Reads the formula as plain data, so that it misses no member. */
  #copy(part: unknown, outer: ReadonlyMap<number, Binding>): unknown {
    if (typeof part !== "object" || part === null) return part;
    if (Array.isArray(part)) return part.map((each) => this.#copy(each, outer));
    if ("number" in part) return outer.get((part as Binding).number) ?? part;
    const inner = new Map(outer);
    const bound = "span" in part ? namesBoundBy(part as Expr) : [];
    for (const { number, name, type } of bound) inner.set(number, this.fresh(name, type));
    const members = Object.entries(part).map(([key, value]) => {
      if (key === "site") return [key, undefined];
      return [key, FOREIGN.includes(key) ? value : this.#copy(value, inner)];
    });
    return Object.fromEntries(members);
  }
}
