import {
  between,
  entriesOf,
  FIELDS,
  isCompound,
  isSame,
  itemsOf,
  mapping,
  nth,
  product,
  record,
  seq,
  set,
  subsets,
  tuple,
  type Value,
  variant,
} from "./steps-values-oracle.js";

/** A type of `.steps`, and its values. */
export interface Type {
  readonly text: string;
  /** The declarations of the names in the text. */
  readonly declarations: readonly string[];
  /** A few values. The first two are extremes, and the others differ from one of those in a single part. */
  readonly samples: readonly Value[];
  /** The value must have the shape of the type. */
  has(value: Value): boolean;
  /** Returns the least values in ascending order. */
  first(limit: number): readonly Value[];
}

export const sampleOf = ({ samples }: Type, index: number): Value => nth(samples, index % samples.length);

const declarationsOf = (types: readonly Type[]) => types.flatMap(({ declarations }) => declarations);
const fieldsOf = (types: readonly Type[]) => types.map(({ text }, at) => `${FIELDS[at]}: ${text}`);

function distinct(values: readonly Value[]): Value[] {
  return values.filter((value, at) => values.findIndex((each) => isSame(each, value)) === at);
}

function listed(text: string, values: readonly Value[]): Type {
  return {
    text,
    declarations: [],
    samples: values,
    has: (value) => value !== null,
    first: (limit) => values.slice(0, limit),
  };
}

export function named(name: string, type: Type): Type {
  return { ...type, text: name, declarations: [...type.declarations, `type ${name} = ${type.text}`] };
}

export const bool = listed("bool", [false, true]);

export function symmetric(name: string, size: number): Type {
  const members = between(1, size).map((at) => variant(`${name}#${at}`));
  return named(name, listed(`symmetric ${size}`, members));
}

export function range(low: number, high: number): Type {
  const has = (value: Value) => typeof value === "number" && low <= value && value <= high;
  return {
    text: `${low}..${high}`,
    declarations: [],
    samples: distinct([low, high, low + 1, low + Math.ceil((high - low) / 2)].filter(has)),
    has,
    first: (limit) => between(low, Math.min(high, low + limit - 1)),
  };
}

export const int: Type = { ...range(-(2 ** 31), 2 ** 31 - 1), text: "int" };

/** Returns a type with 2 ** width values. */
export function bits(width: number): Type {
  return width <= 52 ? range(-3, 2 ** width - 4) : tupleOf(bits(width - 30), bits(30));
}

function productOf(text: string, types: readonly Type[], build: (...items: Value[]) => Value): Type {
  const [lows, highs] = [types.map((type) => sampleOf(type, 0)), types.map((type) => sampleOf(type, 1))];
  const varied = (at: number, sample: number) => {
    const { samples } = nth(types, at);
    return lows.with(at, nth(samples, Math.min(sample, samples.length - 1)));
  };
  const last = types.length - 1;
  const others = last < 0 ? [] : [varied(last, 2), varied(0, 3), highs.with(last >> 1, nth(lows, last >> 1))];
  return {
    text,
    declarations: declarationsOf(types),
    samples: distinct([lows, highs, ...others].map((items) => build(...items))),
    has: (value) => isCompound(value) && value.items.every((each, at) => nth(types, at).has(each)),
    first: (limit) => {
      const factors = types.map((type) => type.first(limit));
      return product(factors, limit).map((items) => build(...items));
    },
  };
}

export function tupleOf(...types: readonly Type[]): Type {
  return productOf(`(${types.map(({ text }) => text)})`, types, tuple);
}

export function recordOf(...types: readonly Type[]): Type {
  return productOf(`{${fieldsOf(types)}}`, types, record);
}

/** The variants of `V` are `V0`, `V1` and so on. */
export function variantsOf(name: string, ...fields: readonly (readonly Type[])[]): Type {
  const cases = fields.map((types, at) => {
    const text = types.length === 0 ? name + at : `${name}${at}(${fieldsOf(types)})`;
    return productOf(text, types, (...items) => variant(name + at, ...items));
  });
  return named(name, {
    text: cases.map(({ text }) => text).join(" | "),
    declarations: declarationsOf(cases),
    samples: distinct([1, 0, 2].flatMap((at) => cases.map((each) => sampleOf(each, at)))),
    has: (value) => isCompound(value) && nth(cases, Number(value.name.slice(name.length))).has(value),
    first: (limit) => cases.flatMap((each) => each.first(limit)).slice(0, limit),
  });
}

export function optionOf(type: Type): Type {
  return {
    text: `(${type.text})?`,
    declarations: type.declarations,
    samples: distinct([null, sampleOf(type, 1), ...type.samples]),
    has: (value) => value === null || type.has(value),
    first: (limit) => [null, ...type.first(limit - 1)],
  };
}

/** The elements of the samples of a collection, as indices into the samples of the element type. */
const CONTENTS = [[], [1, 3, 0, 2, 4], [1, 2], [1, 0], [0], [3, 2, 2]];

const contentsOf = (type: Type) => CONTENTS.map((indices) => indices.map((at) => sampleOf(type, at)));

export function setOf(type: Type): Type {
  return {
    text: `(set of ${type.text})`,
    declarations: type.declarations,
    samples: distinct(contentsOf(type).map(set)),
    has: (value) => isCompound(value) && value.items.every(type.has),
    first: (limit) => subsets(type.first(limit), limit),
  };
}

export function seqOf(type: Type, max = Number.POSITIVE_INFINITY): Type {
  const full = max > 5 && max < 70 ? [between(1, max).map((at) => sampleOf(type, at))] : [];
  return {
    text: Number.isFinite(max) ? `(seq of ${type.text} max ${max})` : `(seq of ${type.text})`,
    declarations: type.declarations,
    samples: distinct([...contentsOf(type), ...full].map((items) => seq(items.slice(0, max)))),
    has: (value) => isCompound(value) && value.items.length <= max && value.items.every(type.has),
    first: (limit) => {
      const found: Value[] = [];
      for (let length = 0; length <= max && found.length < limit; length++)
        found.push(...product<Value>(Array(length).fill(type.first(limit)), limit - found.length).map(seq));
      return found;
    },
  };
}

/** No function with more keys is enumerated. */
export const MAX_KEYS = 300;

/** `K -> V`, which is a map if V has `none`. */
export function functionOf(key: Type, value: Type): Type {
  const isMap = value.has(null);
  const keys = key.first(MAX_KEYS);
  const ofKeys = (...items: Value[]) => mapping(items.map((each, at) => [nth(keys, at), each]));
  const ofSome = (some: Value, from: number) =>
    mapping(itemsOf(some).map((each, at) => [each, sampleOf(value, from + at)]));
  const dense = productOf(`(${key.text} -> ${value.text})`, Array(keys.length).fill(value), ofKeys);
  const sparse = [...setOf(key).samples.map((some) => ofSome(some, 1)), ofSome(sampleOf(setOf(key), 2), 2)];
  return {
    ...dense,
    declarations: declarationsOf([key, value]),
    samples: distinct(isMap ? sparse : [...dense.samples, ofSome(seq(keys), 1)]),
    has: (map) =>
      isCompound(map) &&
      (isMap || map.items.length === keys.length) &&
      entriesOf(map).every(([at, held]) => key.has(at) && value.has(held)),
  };
}
