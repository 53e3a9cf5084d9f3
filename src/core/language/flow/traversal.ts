import { present } from "../../base/present.js";
import type { Builder } from "../../model/build/terms.js";
import { componentsOf, type Expr, fieldTypesOf, type Pattern, type Type } from "../../model/ir.js";
import type { Places } from "../model.js";
import { placesAt } from "./places.js";
import { type Site, siteOfElement, siteOfField, siteOfValue } from "./sites.js";

/** Returns what becomes of one stamp. */
export type Visit = (stamp: Expr, site: Site<Expr>) => Expr;

/** Writes the expressions that reach each stamp in a value. */
export class Traversal {
  constructor(readonly t: Builder) {}

  /** Returns the set of the results of `visit`. The value has at least one place of a stamp. */
  collect(value: Expr, places: Places, site: Site<Expr>, visit: Visit): Expr {
    const { t } = this;
    const { type } = value;
    if (type.kind === "option") {
      const some = this.collect(t.node("require", type.of, { operand: value }), places, site, visit);
      return t.if(t.equal(value, t.none(type.of)), this.#emptyLike(some), some);
    }
    if (places === true) {
      const result = visit(value, site);
      return t.set(result.type, result);
    }
    const inner = (element: Expr) => this.collect(element, placesAt(places, 0), siteOfElement(site), visit);
    if (type.kind === "set") return this.unite(value, inner);
    if (type.kind === "function")
      return this.unite(t.keys(value), (key) =>
        this.collect(t.apply(value, key), placesAt(places, 1), this.siteAt(site, type.key, key), visit),
      );
    if (type.kind === "seq") return this.unite(t.positions(value), (index) => inner(t.element(value, index)));
    const arms = this.#armsOf(value, places, site);
    const sets = arms.map(({ parts }) =>
      parts.flatMap((part) => (part.places ? this.collect(part.value, part.places, part.site, visit) : [])),
    );
    const bodies = sets.map((own) =>
      own.length === 0 ? this.#emptyLike(present(sets.flat()[0])) : t.join("union", ...own),
    );
    return this.#match(value, arms, bodies);
  }

  /** Returns the value with the result of `visit` in place of each stamp. */
  map(value: Expr, places: Places, site: Site<Expr>, visit: Visit): Expr {
    return places ? this.t.check(this.#mapParts(value, places, site, visit), value.type) : value;
  }

  unite(set: Expr, write: (element: Expr) => Expr): Expr {
    const [outer, element] = this.t.each(set);
    const [inner, stamp] = this.t.each(write(element));
    return this.t.collect([outer, inner], stamp);
  }

  /** Returns the site of a function's value at a key. */
  siteAt(site: Site<Expr>, type: Type, key: Expr): Site<Expr> {
    return siteOfValue(site, type, (at) => (at === undefined ? key : this.t.field(key, at)));
  }

  #mapParts(value: Expr, places: Places, site: Site<Expr>, visit: Visit): Expr {
    const { t } = this;
    const { type } = value;
    const inner = (element: Expr) => this.map(element, placesAt(places, 0), siteOfElement(site), visit);
    if (type.kind === "option") {
      const some = this.map(t.node("require", type.of, { operand: value }), places, site, visit);
      return t.if(t.equal(value, t.none(type.of)), value, some);
    }
    if (places === true) return t.let(value, (old) => visit(old, site));
    if (type.kind === "set") return t.map(value, inner);
    if (type.kind === "function") {
      const [binder, key] = t.each(t.keys(value));
      const body = this.map(t.apply(value, key), placesAt(places, 1), this.siteAt(site, type.key, key), visit);
      return t.node("function", type, { binders: [binder], body });
    }
    if (type.kind === "seq")
      return t.fold(t.positions(value), value, (target, index) =>
        t.node("withElement", type, { target, index, value: inner(t.element(value, index)) }),
      );
    const arms = this.#armsOf(value, places, site);
    const bodies = arms.map(({ parts }, variant) => {
      const items = parts.map((part) => this.map(part.value, part.places, part.site, visit));
      if (type.kind === "record") return t.node("record", type, { fields: items });
      return type.kind === "tuple" ? t.tuple(...items) : t.node("variant", type, { variant, arguments: items });
    });
    return this.#match(value, arms, bodies);
  }

  /** Takes a record, a tuple or a variant apart. */
  #armsOf(subject: Expr, places: Places, site: Site<Expr>): readonly Arm[] {
    const { t } = this;
    const { type } = subject;
    const isVariant = type.kind === "variants";
    return fieldTypesOf(type).map((types, variant) => {
      const names = type.kind === "record" ? undefined : types.map((each) => t.name(each));
      const values = names?.map(({ value }) => value) ?? types.map((_, at) => t.field(subject, at));
      const parts = values.map((value, at) => ({
        value,
        places: placesAt(isVariant ? placesAt(places, variant) : places, at),
        site: siteOfField(site, type, variant, at, (of) => present(values[of])),
      }));
      const items = names?.map(({ pattern }) => pattern);
      if (items === undefined) return { parts };
      return { parts, pattern: isVariant ? { kind: "variant", variant, arguments: items } : { kind: "tuple", items } };
    });
  }

  #match(subject: Expr, arms: readonly Arm[], bodies: readonly Expr[]): Expr {
    const first = present(bodies[0]);
    if (subject.type.kind === "record") return first;
    const filled = arms.map(({ pattern }, at) => ({ pattern: present(pattern), body: present(bodies[at]) }));
    return this.t.node("match", first.type, { subject, arms: filled });
  }

  #emptyLike(set: Expr): Expr {
    return this.t.set(present(componentsOf(set.type)[0]));
  }
}

interface Arm {
  /** A record needs none. */
  readonly pattern?: Pattern;
  readonly parts: readonly { readonly value: Expr; readonly places: Places; readonly site: Site<Expr> }[];
}
