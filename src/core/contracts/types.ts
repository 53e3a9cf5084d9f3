/**
 * A bound as an expression in the constants that a proof leaves symbolic. A string is the name of one in the spec that
 * is proved, also in the types of a spec that it refines. A divisor is a positive number.
 */
export type Bound =
  | number
  | string
  | { readonly operator: "+" | "-" | "*" | "div" | "mod" | "min" | "max"; readonly left: Bound; readonly right: Bound };

/** A type has a `Bound` beside a number exactly if that number depends on a symbolic constant. */
export type Type =
  | { readonly kind: "bool" }
  /** `instant`: it is a written `time`, which has this name among all others. See docs/internals/time.md. */
  | { readonly kind: "int"; readonly instant?: string }
  /**
   * May be empty only if no value of the type is ever stored. `isOpen`: the type is `low..`, which has no upper bound.
   * `high` is then the greatest int that the engines can compute.
   */
  | {
      readonly kind: "range";
      readonly low: number;
      readonly high: number;
      readonly isOpen?: true | undefined;
      readonly lowBound?: Bound;
      readonly highBound?: Bound;
      /** Present if it holds `t - now` for an instant t. `low` also stands for all earlier instants. */
      readonly instant?: string;
    }
  /**
   * An enumeration or a tagged union; `name` is the declared one. Also used for the labels of a process (see
   * `Process`).
   */
  | { readonly kind: "variants"; readonly name: string; readonly variants: readonly VariantType[] }
  | { readonly kind: "record"; readonly fields: readonly FieldType[] }
  /** `isShownAsFirst`: it is a message with a countdown, which descriptions leave out. */
  | { readonly kind: "tuple"; readonly items: readonly Type[]; readonly isShownAsFirst?: true }
  /** `none` or a value of `of`; never nested. */
  | { readonly kind: "option"; readonly of: Type }
  | { readonly kind: "set"; readonly of: Type }
  /** `max`: the maximum length, if bounded. */
  | { readonly kind: "seq"; readonly of: Type; readonly max: number | undefined; readonly maxBound?: Bound }
  /** `isDense`: there is a place for every key, however many there are. See `isSparse` in sizes.ts. */
  | { readonly kind: "function"; readonly key: Type; readonly value: Type; readonly isDense?: true | undefined }
  | { readonly kind: "symmetric"; readonly name: string; readonly size: number; readonly sizeBound?: Bound };

export interface VariantType {
  readonly name: string;
  readonly fields: readonly FieldType[];
}

export interface FieldType {
  readonly name: string;
  readonly type: Type;
}

/** A function `K -> V?` with more keys than this is stored by its entries, in both engines. */
export const MAX_DENSE_KEYS = 256;

/** Returns the types of the parts of a value. */
export function componentsOf(type: Type): readonly Type[] {
  switch (type.kind) {
    case "bool":
    case "int":
    case "range":
    case "symmetric":
      return [];
    case "variants":
      return type.variants.flatMap(({ fields }) => fields.map((field) => field.type));
    case "record":
      return type.fields.map((field) => field.type);
    case "tuple":
      return type.items;
    case "option":
    case "set":
    case "seq":
      return [type.of];
    case "function":
      return [type.key, type.value];
  }
}

/** Returns one list for each variant, or the only one of a record or tuple. */
export function fieldTypesOf(type: Type): readonly (readonly Type[])[] {
  if (type.kind !== "variants") return [componentsOf(type)];
  return type.variants.map(({ fields }) => fields.map((field) => field.type));
}

export function unwrapped(type: Type): Type {
  return type.kind === "option" ? type.of : type;
}

/** Returns the type with each of its parts replaced. */
export function mapComponents(type: Type, replace: (part: Type) => Type): Type {
  const replaceFields = (fields: readonly FieldType[]): readonly FieldType[] =>
    fields.map((field) => ({ name: field.name, type: replace(field.type) }));
  switch (type.kind) {
    case "bool":
    case "int":
    case "range":
    case "symmetric":
      return type;
    case "variants":
      return { ...type, variants: type.variants.map(({ name, fields }) => ({ name, fields: replaceFields(fields) })) };
    case "record":
      return { kind: "record", fields: replaceFields(type.fields) };
    case "tuple":
      return { kind: "tuple", items: type.items.map(replace) };
    case "option":
      return { kind: "option", of: replace(type.of) };
    case "set":
      return { kind: "set", of: replace(type.of) };
    case "seq":
      return { ...type, of: replace(type.of) };
    case "function":
      return { ...type, key: replace(type.key), value: replace(type.value) };
  }
}

/** The ints that arithmetic can give. */
export const ALL_INTS = { kind: "range", low: -Number.MAX_SAFE_INTEGER, high: Number.MAX_SAFE_INTEGER } as const;

/**
 * Returns the type of a value that is not stored, in which an `int` has no bounds. The fields of variants keep theirs:
 * equal types of variants have one encoding everywhere.
 */
export function withAllInts(type: Type): Type {
  if (type.kind === "int") return ALL_INTS;
  // Other keys would make it another function.
  if (type.kind === "function") return hasInt(type.value) ? { ...type, value: withAllInts(type.value) } : type;
  return type.kind !== "variants" && componentsOf(type).some(hasInt) ? mapComponents(type, withAllInts) : type;
}

/** True if two types differ only in the bounds of their numbers and sequences. */
export function hasSameKind(one: Type, other: Type): boolean {
  const withoutBounds = (type: Type): Type => {
    if (type.kind === "seq") return { kind: "seq", of: withoutBounds(type.of), max: undefined };
    return type.kind === "range" ? { kind: "int" } : mapComponents(type, withoutBounds);
  };
  return typeName(withoutBounds(one)) === typeName(withoutBounds(other));
}

/** True for `int` and `low..`. */
export function isUnboundedInt(type: Type): boolean {
  return type.kind === "int" || (type.kind === "range" && type.isOpen === true);
}

function hasInt(type: Type): boolean {
  return type.kind === "int" || (type.kind !== "variants" && componentsOf(type).some(hasInt));
}

/** Returns a name as its own file writes it: `yes` for `Q.yes`. */
export function withoutAlias(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1);
}

/** Returns a type in the syntax of the language. Declared types appear by name, if it is known. */
export function typeName(type: Type): string {
  switch (type.kind) {
    case "bool":
    case "int":
      return type.kind;
    case "range":
      return type === ALL_INTS ? "int" : `${type.low}..${type.isOpen ? "" : type.high}`;
    case "variants":
    case "symmetric":
      return type.name;
    case "record":
      return `{${type.fields.map((field) => `${field.name}: ${typeName(field.type)}`).join(", ")}}`;
    case "tuple":
      return `(${type.items.map(typeName).join(", ")})`;
    case "option":
      return `${typeName(type.of)}?`;
    case "set":
      return `set of ${typeName(type.of)}`;
    case "seq":
      return `seq of ${typeName(type.of)}${type.max === undefined ? "" : ` max ${type.max}`}`;
    case "function":
      return `${typeName(type.key)} -> ${typeName(type.value)}`;
  }
}
