import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import {
  domainOf,
  elementAt,
  elementsOf,
  explicit,
  fromInteger,
  functionFrom,
  type Heap,
  kindOf,
  sizeOf,
  sortedSetOf,
  toInteger,
  tupleLength,
  type Value,
  valueAt,
} from "../../values/index.js";
import type { Shape } from "./shape.js";

/*
 * A lowered state is a list of integer cells. A cell that a value does not use holds its least number, so each value
 * has one encoding.
 */

export interface Cell {
  /** The index into the cells of a state. -1 if `low` equals `high`: such a cell is not stored. */
  readonly slot: number;
  readonly low: number;
  readonly high: number;
}

/** The cells of one value. */
export interface Place {
  readonly shape: Shape;
  /** An integer as itself. After `shape.high` come the atoms, then `functionTag`, then `setTag`. */
  readonly tag: Cell;
  readonly atomTags: ReadonlyMap<Value, number>;
  readonly functionTag: number | undefined;
  readonly setTag: number | undefined;
  /** Defined if `shape.isSequence`. */
  readonly length: Cell | undefined;
  /** By key. */
  readonly entries: ReadonlyMap<Value, PlaceEntry>;
  /** The number of keys that each function has. */
  readonly required: number;
  /** By element: 1 if the set has it. */
  readonly bits: ReadonlyMap<Value, Cell>;
}

export interface PlaceEntry {
  /** 1 if the function has the key. Undefined if it always has, or if the length tells. */
  readonly flag: Cell | undefined;
  readonly place: Place;
}

const MAX_CELLS = 4096;

export function addCell(cells: Cell[], low: number, high: number): Cell {
  if (high - low >= 2 ** 31) throw new Unsupported("a number with a range of more than 31 bits", undefined);
  const cell = { slot: low < high ? cells.length : -1, low, high };
  if (low < high && cells.push(cell) > MAX_CELLS)
    throw new Unsupported(`a state of more than ${MAX_CELLS} parts`, undefined);
  return cell;
}

/** Appends the cells of a shape to `cells`. */
export function placeOf(shape: Shape, cells: Cell[]): Place {
  const { low, high, atoms, entries, isSequence, elements } = shape;
  // V8 may hold `high` as a float. The id in a pair with it would become one too, which deoptimises the evaluator.
  let last = high | 0;
  const atomTags = new Map(atoms.map((atom) => [atom, ++last]));
  const functionTag = entries && ++last;
  const setTag = elements && ++last;
  return {
    shape,
    tag: addCell(cells, low, Math.max(low, last)),
    atomTags,
    functionTag,
    setTag,
    length: entries && isSequence ? addCell(cells, 0, entries.length) : undefined,
    entries: new Map(
      entries?.map((entry) => {
        const flag = entry.isOptional && !isSequence ? addCell(cells, 0, 1) : undefined;
        return [entry.key, { flag, place: placeOf(entry.shape, cells) }];
      }),
    ),
    required: entries?.filter((entry) => !entry.isOptional).length ?? 0,
    bits: new Map(elements?.map((element) => [element, addCell(cells, 0, 1)])),
  };
}

export function keysOf(heap: Heap, value: Value): readonly Value[] {
  return elementsOf(heap, explicit(heap, domainOf(heap, value)));
}

/** Calls `put` for the cells that a value uses. Returns false if the value is outside the shape. */
export function encode(heap: Heap, place: Place, value: Value, put: (cell: Cell, number: number) => void): boolean {
  const tag = tagOf(heap, place, value);
  if (tag === undefined) return false;
  put(place.tag, tag);
  if (tag === place.functionTag) return encodeFunction(heap, place, value, put);
  if (tag !== place.setTag) return true;
  for (const element of elementsOf(heap, value)) {
    const bit = place.bits.get(element);
    if (bit === undefined) return false;
    put(bit, 1);
  }
  return true;
}

function tagOf(heap: Heap, { shape, atomTags, functionTag, setTag }: Place, value: Value): number | undefined {
  const kind = kindOf(heap, value);
  if (kind !== "integer") return kind === "function" ? functionTag : kind === "set" ? setTag : atomTags.get(value);
  const number = toInteger(heap, value);
  return number >= shape.low && number <= shape.high ? number : undefined;
}

function encodeFunction(heap: Heap, place: Place, value: Value, put: (cell: Cell, number: number) => void): boolean {
  const domain = explicit(heap, domainOf(heap, value));
  const size = sizeOf(heap, domain);
  let required = 0;
  for (let at = 0; at < size; at++) {
    const entry = place.entries.get(elementAt(heap, domain, at));
    if (entry === undefined || !encode(heap, entry.place, valueAt(heap, value, at), put)) return false;
    if (entry.flag === undefined) required += 1;
    else put(entry.flag, 1);
  }
  if (place.length === undefined) return required === place.required;
  put(place.length, size);
  return tupleLength(heap, value) >= 0;
}

/** @param state the number in each stored cell */
export function decode(heap: Heap, place: Place, state: ArrayLike<number>): Value {
  const get = ({ slot, low }: Cell): number => state[slot] ?? low;
  const { shape, length } = place;
  const tag = get(place.tag);
  if (tag <= shape.high) return fromInteger(heap, tag);
  if (tag === place.setTag) {
    const elements = [...place.bits].flatMap(([element, bit]) => (get(bit) === 1 ? [element] : []));
    return sortedSetOf(heap, elements);
  }
  if (tag !== place.functionTag) return present(shape.atoms[tag - shape.high - 1]);
  const entries = [...place.entries].filter(([, { flag }], at) => (length ? at < get(length) : !flag || get(flag)));
  const values = entries.map(([, entry]) => decode(heap, entry.place, state));
  return functionFrom(
    heap,
    entries.map(([key]) => key),
    values,
  );
}
