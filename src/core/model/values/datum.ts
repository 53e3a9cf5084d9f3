import { Set as ImmutableSet, List } from "immutable";
import { present } from "../../base/present.js";
import type { Datum } from "../../contracts/datum.js";
import type { Type } from "../ir.js";
import { functionFrom } from "./domain.js";
import { elementsOf, entriesOf, itemTypes, keysOf, Product, product, SparseMap, type Value } from "./value.js";

/** Converts a value to plain data, with sets and functions in canonical order. */
export function toDatum(value: Value): Datum {
  if (value === null || typeof value !== "object") return value;
  if (value instanceof Product) return productDatum(value);
  if (List.isList(value)) return { seq: value.toArray().map(toDatum) };
  if (ImmutableSet.isSet(value)) return { set: elementsOf(value).map(toDatum) };
  const table = entriesOf(value);
  const entries = keysOf(table).map((key) => [toDatum(key), toDatum(present(table.get(key)))] as const);
  if (!(value instanceof SparseMap)) return { function: entries };
  const datum = { function: entries, sparse: true } as const;
  sparseKeyTypes.set(datum, value.keys.type);
  return datum;
}

/** The type of the keys of each sparse map that `toDatum` has made. */
export const sparseKeyTypes = new WeakMap<object, Type>();

function productDatum({ shape, items }: Product): Datum {
  const data = items.map(toDatum);
  switch (shape.kind) {
    case "variant":
      return data.length === 0
        ? { variant: shape.name }
        : { variant: shape.name, arguments: data, fields: shape.fields };
    case "record":
      return { record: data.map((datum, at) => [present(shape.fields[at]), datum]) };
    case "tuple":
      return shape.isShownAsFirst ? present(data[0]) : { tuple: data };
  }
}

/** Converts a datum that `toDatum` made back to a value of the type. */
export function fromDatum(datum: Datum, type: Type): Value {
  if (type.kind === "option") return datum === null ? null : fromDatum(datum, type.of);
  if (datum === null || typeof datum !== "object") return datum;
  if ("variant" in datum) return variantFrom(datum, type);
  if ("record" in datum)
    return productFrom(
      datum.record.map(([, item]) => item),
      type,
    );
  if ("tuple" in datum) return productFrom(datum.tuple, type);
  if ("set" in datum && type.kind === "set") return ImmutableSet(datum.set.map((item) => fromDatum(item, type.of)));
  if ("seq" in datum && type.kind === "seq") return List(datum.seq.map((item) => fromDatum(item, type.of)));
  if ("function" in datum && type.kind === "function") {
    return functionFrom(
      type,
      datum.function.map(([key, value]) => [fromDatum(key, type.key), fromDatum(value, type.value)]),
    );
  }
  throw new Error(`internal error: a datum that is no ${type.kind}`);
}

function variantFrom(datum: Extract<Datum, { readonly variant: string }>, type: Type): Value {
  if (type.kind === "symmetric") return product(type, Number(datum.variant.slice(type.name.length + 1)) - 1, []);
  if (type.kind !== "variants") throw new Error(`internal error: a variant that is no ${type.kind}`);
  const index = type.variants.findIndex((variant) => variant.name === datum.variant);
  return productFrom(datum.arguments ?? [], type, index);
}

function productFrom(data: readonly Datum[], type: Type, index = 0): Value {
  const items = itemTypes(type, index).map((of, at) => fromDatum(present(data[at]), of));
  return product(type, index, items);
}
