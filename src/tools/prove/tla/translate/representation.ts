import type { Interval } from "./bounds.js";

/*
 * How the translation holds a TLA+ value, as plain data. Under one representation, each value has at most one form.
 * Here and in translation.ts, a `name` is the user's, and an `id` is a name in the translation.
 */

/** A string or a model value, as `toDatum` gives it. */
export type Atom = { readonly string: string } | { readonly variant: string };

export interface RepresentedField {
  readonly name: string;
  readonly id: string;
  readonly of: Representation;
}

/** One kind of value in a mixture. */
export interface Variant {
  readonly id: string;
  readonly of: Representation;
  /**
   * The arguments: the whole value, or these fields of a record. What is left out, a field or the whole value, is an
   * `atom` with one possible value.
   */
  readonly stores: "value" | readonly string[];
}

export type Representation =
  /** No value occurs here, as in a set that stays empty. It is declared as `bool`. */
  | { readonly kind: "nothing" }
  | { readonly kind: "boolean" }
  /** The declared type can be wider. */
  | ({ readonly kind: "integer" } & Interval)
  /** A variant without arguments: see `Translation.atoms`. Its enum can have more members than the `possible` ones. */
  | { readonly kind: "atom"; readonly possible: readonly Atom[] }
  /** The number i stands for the i-th element of the `Sort` with this name. */
  | { readonly kind: "element"; readonly sort: string }
  | { readonly kind: "set" | "sequence"; readonly of: Representation }
  /** It has at least two items. */
  | { readonly kind: "tuple"; readonly items: readonly Representation[] }
  | { readonly kind: "record"; readonly fields: readonly RepresentedField[] }
  /** `K -> V`. The TLA+ value may be a tuple or a record, as may that of a `map`. */
  | { readonly kind: "function"; readonly key: Representation; readonly of: Representation }
  /** `K -> V?`, with `none` outside the domain. If `isBoxed`, V is a mixture, and an entry is the record `{v: V}`. */
  | { readonly kind: "map"; readonly key: Representation; readonly of: Representation; readonly isBoxed: boolean }
  | { readonly kind: "option"; readonly none: Atom; readonly of: Representation }
  | { readonly kind: "union"; readonly variants: readonly Variant[] };
