import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import {
  compare,
  domainOf,
  elementsOf,
  fromInteger,
  type Heap,
  isExplicit,
  kindOf,
  textOf,
  toInteger,
  tupleLength,
  type Value,
  valueAt,
  valuesOf,
} from "../../values/index.js";
import { keysOf } from "./places.js";
import type { Shape } from "./shape.js";

/** The most keys, atoms and elements of all variables, and the most parts of one of them. */
const MAX_PARTS = 20_000;
const MAX_VALUE_PARTS = 1000;
const MAX_NESTING = 12;
/** A lookup among more values costs as much as adding one again. */
const MAX_SEEN = 1 << 13;
/** A value outgrows others if it has more than these items, and more than this many times their most. */
const OUTGROWN = { items: 32, factor: 4 };

/** What all parts of the observed states share. */
export interface Tally {
  readonly heap: Heap;
  parts: number;
  /** How often a shape has grown. */
  changes: number;
}

/** Collects values, and finds the least shape that has them all. */
export class Observed {
  readonly #seen = new Set<Value>();
  #low = Number.POSITIVE_INFINITY;
  #high = Number.NEGATIVE_INFINITY;
  readonly #atoms = new Set<Value>();
  #elements: Set<Value> | undefined;
  readonly #entries = new Map<Value, Observed>();
  /** The keys that all functions have. Undefined if there is no function. */
  #required: readonly Value[] | undefined;
  #hasOnlyTuples = true;
  #latest: { readonly domain: Value; readonly parts: readonly Observed[] } | undefined;
  /** The most elements or keys of one value. */
  #mostItems = 0;

  constructor(
    readonly tally: Tally,
    readonly nesting = 0,
  ) {
    if (nesting > MAX_NESTING) throw tooLarge();
  }

  add(value: Value): void {
    if (this.#seen.has(value)) return;
    if (this.#seen.size < MAX_SEEN) this.#seen.add(value);
    const { heap } = this.tally;
    if (!isExplicit(heap, value)) throw tooLarge();
    const kind = kindOf(heap, value);
    if (kind === "integer") this.#addInteger(toInteger(heap, value));
    else if (kind === "set") this.#addSet(elementsOf(heap, value));
    else if (kind !== "function") this.#addTo(this.#atoms, value);
    else {
      const parts = this.#partsOf(value);
      for (let at = 0; at < parts.length; at++) (parts[at] as Observed).add(valueAt(heap, value, at));
    }
  }

  /** Adds the domain of a function. Returns the part for each of its keys. */
  #partsOf(value: Value): readonly Observed[] {
    const { heap } = this.tally;
    const domain = domainOf(heap, value);
    if (this.#latest?.domain !== domain) {
      const keys = keysOf(heap, value);
      this.#mostItems = Math.max(this.#mostItems, keys.length);
      this.#addDomain(keys, tupleLength(heap, value) >= 0);
      this.#latest = { domain, parts: keys.map((key) => this.#at(key)) };
    }
    return this.#latest.parts;
  }

  /** Adds all values of a shape. */
  include({ low, high, atoms, elements, entries, isSequence }: Shape): void {
    if (low <= high) for (const bound of [low, high]) this.#addInteger(bound);
    for (const atom of atoms) this.#addTo(this.#atoms, atom);
    if (elements !== undefined) this.addElements(elements);
    if (entries === undefined) return;
    const isTuple = entries.every(
      ({ key, isOptional }, at) => !isOptional && key === fromInteger(this.tally.heap, at + 1),
    );
    const required = entries.flatMap(({ key, isOptional }) => (isOptional ? [] : [key]));
    this.#addDomain(required, isSequence || isTuple);
    for (const { key, shape } of entries) this.#at(key).include(shape);
  }

  /** Returns the part at a key, if a value had it. */
  find(key: Value): Observed | undefined {
    return this.#entries.get(key);
  }

  /** True if a value, or a part of one, has far more items than all that `other` has in its place. */
  outgrows(other: Observed | undefined): boolean {
    const known = other === undefined ? 0 : other.#mostItems;
    if (this.#mostItems > Math.max(OUTGROWN.items, OUTGROWN.factor * known)) return true;
    for (const [key, part] of this.#entries) if (part.outgrows(other?.find(key))) return true;
    return false;
  }

  shape(): Shape {
    const sorted = (values: Iterable<Value>): Value[] => [...values].sort((a, b) => compare(this.tally.heap, a, b));
    const required = this.#required && new Set(this.#required);
    const isSequence = required !== undefined && this.#hasOnlyTuples && required.size < this.#entries.size;
    const entryOf = (key: Value) => ({
      key,
      isOptional: isSequence || !required?.has(key),
      shape: this.#at(key).shape(),
    });
    return {
      ...(this.#low <= this.#high ? { low: this.#low, high: this.#high } : { low: 0, high: -1 }),
      atoms: sorted(this.#atoms),
      entries: required && sorted(this.#entries.keys()).map(entryOf),
      isSequence,
      elements: this.#elements && sorted(this.#elements),
    };
  }

  #at(key: Value): Observed {
    return this.#entries.getOrInsertComputed(key, () => {
      this.#count(key);
      return new Observed(this.tally, this.nesting + 1);
    });
  }

  #addInteger(number: number): void {
    if (number < this.#low || number > this.#high) this.tally.changes += 1;
    this.#low = Math.min(this.#low, number);
    this.#high = Math.max(this.#high, number);
  }

  #addSet(elements: readonly Value[]): void {
    this.#mostItems = Math.max(this.#mostItems, elements.length);
    this.addElements(elements);
  }

  addElements(elements: readonly Value[]): void {
    this.#elements ??= new Set();
    for (const element of elements) this.#addTo(this.#elements, element);
  }

  #addDomain(keys: readonly Value[], isTuple: boolean): void {
    this.#hasOnlyTuples &&= isTuple;
    this.#required = this.#required?.filter((key, at) => keys[at] === key || keys.includes(key)) ?? keys;
  }

  #addTo(values: Set<Value>, value: Value): void {
    if (values.size < values.add(value).size) this.#count(value);
  }

  #count(value: Value): void {
    const { tally } = this;
    tally.changes += 1;
    if (++tally.parts > MAX_PARTS || roomAfter(tally.heap, value, MAX_VALUE_PARTS) < 0) throw tooLarge();
  }
}

function tooLarge(): Unsupported {
  return new Unsupported("a variable with too many possible parts", undefined);
}

/** Subtracts the number of parts of a value from `room`, and stops below 0. */
function roomAfter(heap: Heap, value: Value, room: number): number {
  if (room < 0 || !isExplicit(heap, value)) return -1;
  const kind = kindOf(heap, value);
  if (kind !== "set" && kind !== "function")
    return room - 1 - (kind === "string" ? textOf(heap, value).length >> 4 : 0);
  const parts = kind === "set" ? elementsOf(heap, value) : [...keysOf(heap, value), ...valuesOf(heap, value)];
  return parts.reduce((rest, part) => roomAfter(heap, part, rest), room - 1);
}
