import { present } from "../../base/present.js";
import { countWork } from "../../interpreter/semantics/work.js";
import { compute } from "../../model/arithmetic.js";
import { componentsOf, fieldTypesOf, type Type } from "../../model/ir.js";
import {
  asProduct,
  asSet,
  elementsOf,
  FunctionValue,
  heldKeysOf,
  isSequence,
  Product,
  type Value,
} from "../../model/values/value.js";
import type { Places, StampFamily } from "../model.js";
import { type Family, isLeaf, type Shape } from "./shapes.js";
import { type Site, siteOfElement, siteOfField, siteOfSlot, siteOfValue } from "./sites.js";

/** A stamp that starts above this may overflow within the reach of a search. */
export const MAX_INITIAL = 1_000_000;

export function placesAt(places: Places, at: number): Places {
  return places === true ? undefined : places?.[at];
}

export function placesOf(shape: Shape, family: Family): Places {
  if (isLeaf(shape)) return shape.family?.root === family || undefined;
  const parts = shape?.map((part) => placesOf(part, family));
  return parts?.some(Boolean) ? parts : undefined;
}

/** A value, taken apart. */
export interface Stripped {
  /** Equal for two values of one type exactly if they differ only in their stamps, by multiples of the periods. */
  readonly rest: string;
  /** By family, in canonical order. */
  readonly stamps: readonly (readonly number[])[];
  /** The owner of each of `stamps`, for the families that have owners. */
  readonly owners: readonly (readonly string[])[];
}

/** A part of a value, with the values of its atoms. */
interface Position {
  readonly site: Site<Value>;
  readonly type: Type;
}

/** Takes the stamps out of the value of a variable. Owners need its type. */
export function strip(whole: Value, slot: number, families: readonly StampFamily[], type?: Type): Stripped {
  const stamps = families.map((): number[] => []);
  const owners = families.map((): string[] => []);
  const textOf = (value: Value, places: readonly Places[], position?: Position): string => {
    countWork(1);
    if (typeof value === "number" && places.includes(true)) {
      const family = places.indexOf(true);
      const atoms = position && families[family]?.owners?.get(position.site.path);
      present(stamps[family]).push(value);
      if (atoms)
        present(owners[family]).push(atoms.map((atom) => textOf(present(position.site.atoms.get(atom)), [])).join());
      const { period } = present(families[family]);
      return period === 1 ? "#" : `#${compute("mod", value, period)}`;
    }
    if (typeof value !== "object" || value === null) return String(value);
    const inside = (at: number, outer = places) => outer.map((each) => placesAt(each, at));
    if (value instanceof Product) {
      const fields = value.shape.kind === "variant" ? inside(value.shape.index) : places;
      const items = value.items.map((item, at) =>
        textOf(item, inside(at, fields), position && inField(position, value, at)),
      );
      return `${value.shape.index}(${items})`;
    }
    if (value instanceof FunctionValue) {
      const { entries } = value;
      const textAt = (key: Value) => textOf(entries.get(key, null), inside(1), position && atKey(position, key));
      return `[${heldKeysOf(entries).map((key) => `${textOf(key, [])}:${textAt(key)}`)}]`;
    }
    const elements: readonly Value[] = isSequence(value) ? value.toArray() : elementsOf(asSet(value));
    return `{${elements.map((each) => textOf(each, inside(0), position && inElement(position)))}}`;
  };
  const places = families.map((family) => family.places[slot]);
  const hasOwners = families.some((family, at) => family.owners && places[at]);
  const position = hasOwners && type ? positionOf(siteOfSlot(slot), type) : undefined;
  return { rest: textOf(whole, places, position), stamps, owners };
}

/** Puts the parts of a state together. */
export function joinParts(parts: readonly Stripped[], families: readonly StampFamily[]): Stripped {
  return {
    rest: parts.map((part) => part.rest).join(),
    stamps: families.map(({ slots }, at) => slots.flatMap((slot) => present(parts[slot]?.stamps[at]))),
    owners: families.map(({ slots, owners }, at) =>
      owners ? slots.flatMap((slot) => present(parts[slot]?.owners[at])) : [],
    ),
  };
}

function positionOf(site: Site<Value>, type: Type): Position {
  return { site, type: type.kind === "option" ? type.of : type };
}

function inField({ site, type }: Position, { shape, items }: Product, at: number): Position {
  const variant = shape.kind === "variant" ? shape.index : 0;
  const inner = siteOfField(site, type, variant, at, (other) => present(items[other]));
  return positionOf(inner, present(fieldTypesOf(type)[variant]?.[at]));
}

function atKey({ site, type }: Position, key: Value): Position {
  const [keyType, valueType] = componentsOf(type);
  const inner = siteOfValue(site, present(keyType), (at) =>
    at === undefined ? key : present(asProduct(key).items[at]),
  );
  return positionOf(inner, present(valueType));
}

function inElement({ site, type }: Position): Position {
  return positionOf(siteOfElement(site), present(componentsOf(type)[0]));
}
