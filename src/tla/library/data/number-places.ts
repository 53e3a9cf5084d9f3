import type { Diagnostic } from "../../../core/base/diagnostic.js";

/** The name of a field, or an index from 1. Undefined stands for any key, and for the elements of a set. */
export type PlaceKey = string | number | undefined;

/** Further keys of a value share one place, so that a long file has few places. */
const MAX_FIELDS = 256;
const MAX_INDICES = 8;

/** Where a value has numbers of a JSON file that lost their fraction or their high bits. */
export class NumberPlaces {
  readonly parts = new Map<PlaceKey, Set<NumberPlaces>>();
  /** About the first such number that is the value itself. */
  warning: Diagnostic | undefined;

  /** Returns the places of the part at a path, and creates them if they are new. */
  descend(path: readonly PlaceKey[], mayAddKeys: boolean): NumberPlaces {
    return path.reduce((places: NumberPlaces, key) => places.#part(key, mayAddKeys), this);
  }

  #part(key: PlaceKey, mayAddKeys: boolean): NumberPlaces {
    const maxKeys = typeof key === "number" ? MAX_INDICES : MAX_FIELDS;
    const hasRoom = this.parts.has(key) || (mayAddKeys && this.parts.size < maxKeys);
    const known = this.parts.getOrInsertComputed(hasRoom ? key : undefined, () => new Set<NumberPlaces>());
    const [part = new NumberPlaces()] = known;
    known.add(part);
    return part;
  }
}

/** The changed numbers of a file. */
export interface ChangedNumbers {
  readonly places: NumberPlaces;
  /** Those of all its places, in the order of the text. */
  readonly warnings: Diagnostic[];
}
