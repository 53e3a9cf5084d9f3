import { present } from "../../../../core/base/present.js";
import { isUnbounded } from "../../../../core/language/flow/shapes.js";
import { type Site, siteOfElement, siteOfField } from "../../../../core/language/flow/sites.js";
import { componentsOf, fieldTypesOf, type Type, unwrapped } from "../../../../core/model/ir.js";
import { type Facts, type Origin, type Symbolic, type Symbols, siteAtKey, type Term } from "./symbols.js";

/** What a comparison finds out. */
export type Test = "equality" | "order";

/** An atom of one path, and an atom of another. */
export type AtomPair = readonly [string, string];

/** Records the stored stamps that are compared, or of which one is copied to the other. */
export class Meetings {
  /** For two paths that meet, the atoms that are equal at all their meetings. It has both directions. */
  readonly agreeing = new Map<string, Map<string, readonly AtomPair[]>>();
  /** The paths that are assigned. An atom among them can change while its stamp stays. */
  readonly assigned = new Set<string>();

  constructor(readonly symbols: Symbols) {}

  /** Two values are compared where the facts are true. */
  compare(left: Symbolic, right: Symbolic, whole: Type, test: Test, facts: Facts): void {
    const type = unwrapped(whole);
    this.symbols.countWork();
    if (componentsOf(type).length === 0) {
      for (const one of left.origins) for (const other of right.origins) this.#meet(one, other, facts);
    } else if (left.options || right.options) {
      for (const one of left.options ?? [left])
        for (const other of right.options ?? [right]) this.compare(one, other, type, test, facts);
    } else if (type.kind === "function") {
      const key = this.symbols.plain();
      this.compare(left.value(key), right.value(key), type.value, test, facts);
    } else if (type.kind === "set" || type.kind === "seq") {
      this.compare(left.element(), right.element(), type.of, test, facts);
      // Each set is sorted first.
      if (type.kind === "set" && test === "order")
        for (const set of [left, right]) this.compareElements(set, type.of, test, facts);
    } else
      for (const [variant, types] of fieldTypesOf(type).entries()) {
        const fields = types.map((of, at) => ({ of, one: left.field(variant, at), other: right.field(variant, at) }));
        for (const [at, { of, one, other }] of fields.entries()) {
          // If one of these differs, the field does not matter.
          const deciding = (test === "order" ? fields.slice(0, at) : fields).filter(isFixed);
          const equal = deciding.map((each) => [each.one.term, each.other.term] as const);
          this.compare(one, other, of, test, [...facts, ...equal]);
        }
      }
  }

  /** The elements of a collection are sorted, or equal ones are dropped. */
  compareElements(all: Symbolic, element: Type, test: Test, facts: Facts): void {
    this.compare(all.element(), all.element(), element, test, facts);
  }

  /** A value is stored at a site where the facts are true. */
  copy(value: Symbolic, whole: Type, site: Site<Term>, facts: Facts): void {
    const type = unwrapped(whole);
    if (!isUnbounded(type)) return;
    if (componentsOf(type).length === 0) {
      for (const origin of value.origins) this.#meet({ ...site, facts: [] }, origin, facts);
    } else if (value.options) {
      for (const each of value.options) this.copy(each, type, site, facts);
    } else if (type.kind === "function") {
      const key = this.symbols.plain();
      this.copy(value.value(key), type.value, siteAtKey(site, type, key), facts);
    } else if (type.kind === "set" || type.kind === "seq") {
      this.copy(value.element(), type.of, siteOfElement(site), facts);
    } else
      for (const [variant, types] of fieldTypesOf(type).entries()) {
        const fields = types.map((_, at) => value.field(variant, at));
        for (const [at, of] of types.entries()) {
          const inner = siteOfField(site, type, variant, at, (other) => present(fields[other]).term);
          this.copy(present(fields[at]), of, inner, facts);
        }
      }
  }

  #meet(left: Origin, right: Origin, facts: Facts): void {
    const all = [...facts, ...left.facts, ...right.facts];
    this.symbols.countWork(1 + all.length);
    const classOf = classesOf(all);
    this.#narrow(left, right, classOf);
    this.#narrow(right, left, classOf);
  }

  #narrow(one: Origin, other: Origin, classOf: (term: Term) => Term): void {
    const partners = this.agreeing.get(one.path) ?? new Map<string, readonly AtomPair[]>();
    const before =
      partners.get(other.path) ??
      [...one.atoms.keys()].flatMap((own) => [...other.atoms.keys()].map((theirs) => [own, theirs] as const));
    const isEqual = ([own, theirs]: AtomPair): boolean =>
      classOf(present(one.atoms.get(own))) === classOf(present(other.atoms.get(theirs)));
    this.agreeing.set(one.path, partners.set(other.path, before.filter(isEqual)));
  }
}

/** True if renumbering changes neither value of a field. */
function isFixed({ of, one, other }: { of: Type; one: Symbolic; other: Symbolic }): boolean {
  return componentsOf(of).length === 0 && one.origins.length + other.origins.length === 0;
}

/** Returns a function with the same result for all terms that the facts make equal. */
function classesOf(facts: Facts): (term: Term) => Term {
  const parents = new Map<Term, Term>();
  const classOf = (term: Term): Term => {
    const parent = parents.get(term);
    return parent === undefined ? term : classOf(parent);
  };
  for (const [one, other] of facts) if (classOf(one) !== classOf(other)) parents.set(classOf(one), classOf(other));
  return classOf;
}
