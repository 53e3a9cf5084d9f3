import { isStackOverflow } from "../../../../core/base/limits.js";
import { present } from "../../../../core/base/present.js";
import { placesAt } from "../../../../core/language/flow/places.js";
import { TooComplex } from "../../../../core/language/flow/shapes.js";
import {
  type Site,
  siteOfElement,
  siteOfField,
  siteOfSlot,
  siteOfValue,
} from "../../../../core/language/flow/sites.js";
import type { Model, Places, StampFamily } from "../../../../core/language/model.js";
import { componentsOf, fieldTypesOf, type Type, typeName } from "../../../../core/model/ir.js";
import type { Rule } from "../rule.js";
import type { Meetings } from "./meetings.js";
import { findMeetings } from "./steps.js";

/* Chooses the atoms that name the owner of each stamp. docs/internals/owners.md has the argument. */

/** By path, one atom. */
type Choice = ReadonlyMap<string, string>;

/** Stamps that never meet those of another owner get an order of their own. */
export const OWNERS: Rule = {
  refine(families, model, { claims }) {
    if (model.memory || families.length === 0) return undefined;
    try {
      const meetings = findMeetings(model, claims);
      const refined = families.map((family) => ({ ...family, owners: ownersOf(family, model, meetings) }));
      return refined.some(({ owners }) => owners) ? refined : undefined;
    } catch (error) {
      if (error instanceof TooComplex || isStackOverflow(error)) return undefined;
      throw error;
    }
  },
};

/** If several choices work, the owner is the tuple of their atoms. */
function ownersOf(family: StampFamily, model: Model, meetings: Meetings): StampFamily["owners"] {
  const sites = family.slots.flatMap((slot) =>
    sitesIn(present(model.variables[slot]).type, family.places[slot], siteOfSlot(slot)),
  );
  const [first, ...others] = sites;
  const choices = [...present(first).atoms].flatMap(([atom, type]) => {
    const candidates = new Map(others.map(({ path, atoms }) => [path, atomsLike(type, atoms)]));
    return choose(new Map([[present(first).path, [atom]], ...candidates]), meetings) ?? [];
  });
  if (choices.length === 0) return undefined;
  return new Map(sites.map(({ path }) => [path, choices.map((choice) => present(choice.get(path)))]));
}

/** Returns the sites of the stamps in a value, with the types of their atoms. */
function sitesIn(type: Type, places: Places, site: Site<Type>): readonly Site<Type>[] {
  if (places === undefined) return [];
  if (places === true) return [site];
  if (type.kind === "option") return sitesIn(type.of, places, site);
  if (type.kind === "set" || type.kind === "seq") return sitesIn(type.of, placesAt(places, 0), siteOfElement(site));
  if (type.kind === "function") {
    const inner = siteOfValue(site, type.key, (at) =>
      at === undefined ? type.key : present(componentsOf(type.key)[at]),
    );
    return sitesIn(type.value, placesAt(places, 1), inner);
  }
  return fieldTypesOf(type).flatMap((types, variant) =>
    types.flatMap((of, at) => {
      const inner = siteOfField(site, type, variant, at, (other) => present(types[other]));
      return sitesIn(of, placesAt(type.kind === "variants" ? placesAt(places, variant) : places, at), inner);
    }),
  );
}

/** The renumbering puts all owners into one set, so they need one type. It widens ranges. */
function atomsLike(type: Type, atoms: Site<Type>["atoms"]): readonly string[] {
  const nameOf = (each: Type): string => (each.kind === "range" ? "int" : typeName(each));
  return [...atoms].filter(([, each]) => nameOf(each) === nameOf(type)).map(([atom]) => atom);
}

/** Finds one of the candidates for each of their paths, and an atom for each path that these meet. */
function choose(candidates: ReadonlyMap<string, readonly string[]>, meetings: Meetings): Choice | undefined {
  const { agreeing, assigned, symbols } = meetings;
  const partnersOf = (path: string) => [...(agreeing.get(path) ?? [])];
  // Each path follows one that it meets, if there is any. Temporaries and accumulators are found on the way.
  const reached = new Set<string>();
  const reach = (path: string): void => {
    if (reached.has(path)) return;
    reached.add(path);
    for (const [partner] of partnersOf(path)) reach(partner);
  };
  for (const path of candidates.keys()) reach(path);
  const paths = [...reached];

  const extend = (chosen: Choice): Choice | undefined => {
    const path = paths[chosen.size];
    if (path === undefined) return chosen;
    const partners = partnersOf(path);
    const atoms = candidates.get(path) ?? partners.flatMap(([, pairs]) => pairs.map(([own]) => own));
    for (const atom of new Set(atoms)) {
      symbols.countWork(1 + partners.length);
      const next = new Map(chosen).set(path, atom);
      const agrees = partners.every(
        ([partner, pairs]) =>
          !next.has(partner) || pairs.some(([own, its]) => own === atom && its === next.get(partner)),
      );
      const found = agrees && !assigned.has(atom) ? extend(next) : undefined;
      if (found) return found;
    }
    return undefined;
  };
  return extend(new Map());
}
