import type { Datum } from "../../../core/contracts/datum.js";
import type { Value } from "../../values/index.js";

/** The values that a variable, or a part of one, can hold in a lowered model. All lists are in the order of values. */
export interface Shape<V = Value> {
  /** Its integers. There are none if `high` is below `low`. */
  readonly low: number;
  readonly high: number;
  /** Its Booleans, strings and model values. */
  readonly atoms: readonly V[];
  /** The possible keys, if it can be a function. */
  readonly entries?: readonly ShapeEntry<V>[] | undefined;
  /** True if each of its functions is a sequence, of any length up to the number of entries. */
  readonly isSequence: boolean;
  /** The possible elements, if it can be a set. */
  readonly elements?: readonly V[] | undefined;
}

export interface ShapeEntry<V = Value> {
  readonly key: V;
  readonly isOptional: boolean;
  readonly shape: Shape<V>;
}

/** Plain data that determines the lowered code of a spec. */
export interface SavedShapes {
  /** One for each of `Spec.variables`. */
  readonly variables: readonly Shape<Datum>[];
  /** How deep a recursion that depends on the state is unrolled. */
  readonly depth: number;
  /** The premises of claims that an earlier search has met, by their indices. They need no code. */
  readonly met?: readonly number[];
}

/** The same for interned code, which has no shapes. */
export interface SavedInterning extends Pick<SavedShapes, "met"> {
  readonly isInterned: true;
}

export function mapShape<A, B>(shape: Shape<A>, convert: (value: A) => B): Shape<B> {
  const { low, high, atoms, entries, isSequence, elements } = shape;
  const convertEntry = (entry: ShapeEntry<A>): ShapeEntry<B> => ({
    key: convert(entry.key),
    isOptional: entry.isOptional,
    shape: mapShape(entry.shape, convert),
  });
  return {
    low,
    high,
    atoms: atoms.map(convert),
    isSequence,
    ...(entries && { entries: entries.map(convertEntry) }),
    ...(elements && { elements: elements.map(convert) }),
  };
}
