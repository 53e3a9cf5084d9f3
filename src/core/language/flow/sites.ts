import { present } from "../../base/present.js";
import { componentsOf, fieldTypesOf, type Type } from "../../model/ir.js";
import { isUnbounded } from "./shapes.js";

/* An *atom* of a stored stamp is a key on the way to it, or a plain field beside that way. */

/** A part of a variable, with the values of its atoms by name. */
export interface Site<T> {
  readonly path: string;
  readonly atoms: ReadonlyMap<string, T>;
}

export function siteOfSlot<T>(slot: number): Site<T> {
  return { path: `${slot}`, atoms: new Map() };
}

export function siteOfElement<T>({ path, atoms }: Site<T>): Site<T> {
  return { path: `${path}/e`, atoms };
}

/** @param part returns an item of a key that is a tuple, or the whole key */
export function siteOfValue<T>({ path, atoms }: Site<T>, key: Type, part: (at: number | undefined) => T): Site<T> {
  const items = key.kind === "tuple" ? [...key.items.keys()] : [undefined];
  return {
    path: `${path}/k`,
    atoms: new Map([...atoms, ...items.map((at) => [`${path}:k${at ?? ""}`, part(at)] as const)]),
  };
}

export function siteOfField<T>(
  site: Site<T>,
  type: Type,
  variant: number,
  at: number,
  field: (at: number) => T,
): Site<T> {
  const atoms = new Map(site.atoms);
  for (const [other, of] of present(fieldTypesOf(type)[variant]).entries())
    if (other !== at && isPlain(of)) atoms.set(`${site.path}/${variant}.${other}`, field(other));
  return { path: `${site.path}/${variant}.${at}`, atoms };
}

function isPlain(type: Type): boolean {
  return componentsOf(type).length === 0 && !isUnbounded(type);
}
