import { combine, isInBag, isLargeTree, KIND, lossyCache, type Tree } from "../../../abi/value-tree.js";
import type { Ground } from "./ground.js";

/*
 * Splits the variables into *columns*, by an initial state: at the fields of records, and at one function with a few
 * keys. So `node[_].log` is a column, with a *cell* for each key.
 *
 * The value of a column is *blurred*. It is the bag of its cells. A number becomes its rank among the numbers of the
 * column, and a name becomes "the key of this cell" or "another". So the terms [3, 5, 3] and [2, 1, 1] are one value.
 */

export const MAX_COLUMNS = 62;
const MAX_CELLS = 16;
const MAX_PATH = 3;

/** In a path, the key of the cell. */
const KEY = -1;

export interface Column {
  readonly path: readonly number[];
  /** The `leaf` or the position of each key. A column without keys has one cell. */
  readonly keys: readonly number[] | undefined;
  /** Equal for the columns with the same keys, and -1 without keys. */
  readonly keySet: number;
  readonly cells: number;
  /** The numbers and the longest list of its initial value. */
  first: Pick<Tree, "numbers" | "length"> | undefined;
  /** Maps an exact value to its place in `Columns.table`. */
  readonly places: Map<number, number>;
}

export interface ColumnValue extends Pick<Tree, "exact" | "shape" | "numbers" | "bulk"> {
  readonly cells: readonly Tree[];
  /** By how much its largest number and its longest list exceed the initial ones. */
  readonly risen: number;
  readonly grown: number;
  /** Its place in `Columns.table`, or 0 before it is blurred. */
  place: number;
}

export class Columns {
  readonly all: Column[] = [];
  /** At the place of a value: its blurred hash, and then that of each cell. */
  table = new Int32Array(1 << 14);
  #end = 1 + MAX_CELLS;
  readonly #keySets = new Map<string, number>();
  readonly #readers: ((id: number, to: ColumnValue[]) => void)[] = [];

  /** `ground` has just read an initial state. */
  constructor(ground: Ground) {
    for (let variable = 0; variable < ground.variables; variable++) {
      const first = this.all.length;
      this.#split(ground.treeOf(variable), [], undefined, ground.variables - variable);
      const own = this.all.slice(first);
      const cache = lossyCache<readonly ColumnValue[]>(11, (values) =>
        values.some(({ cells }) => cells.some(isLargeTree)),
      );
      const make = (): readonly ColumnValue[] => {
        const whole = ground.treeOf(variable);
        return own.map((column) => columnValueOf(column, whole));
      };
      this.#readers.push((id, to) => {
        const values = cache(id, make);
        for (let at = 0; at < values.length; at++) to[first + at] = values[at] as ColumnValue;
      });
    }
  }

  /** Reads the columns of one variable of the state that the ground has just read. */
  read(variable: number, id: number, to: ColumnValue[]): void {
    this.#readers[variable]?.(id, to);
  }

  /** Returns the place of a value in `table`. */
  blur(index: number, value: ColumnValue): number {
    const { places, keys, cells } = this.all[index] as Column;
    value.place ||= places.get(value.exact) ?? 0;
    if (value.place !== 0) return value.place;
    const place = this.#end;
    this.#end += 1 + cells;
    if (this.#end > this.table.length) this.table = doubled(this.table);
    let total = 0;
    for (let cell = 0; cell < cells; cell++) {
      const hash = combine(blurred(value.cells[cell] as Tree, value.numbers, keys?.[cell]), index);
      this.table[place + 1 + cell] = hash;
      total = (total + hash) | 0;
    }
    this.table[place] = total;
    places.set(value.exact, place);
    value.place = place;
    return place;
  }

  /** @param left the variables from this one on, which need a column each */
  #split(value: Tree, path: readonly number[], keys: Column["keys"], left: number): void {
    const { kind, parts } = value;
    const [first] = parts;
    const hasRoom = this.all.length + parts.length + left < MAX_COLUMNS;
    const isFunction = (kind === KIND.map || kind === KIND.list) && parts.length > 1 && parts.length <= MAX_CELLS;
    if (kind === KIND.record && first && path.length < MAX_PATH && hasRoom)
      for (const [at, part] of parts.entries()) this.#split(part, [...path, at], keys, left);
    else if (first && isFunction && keys === undefined) {
      const own = parts.map((_, at) => (value.keys[at]?.kind === KIND.name ? value.keys[at].leaf : at));
      this.#split(first, [...path, KEY], own, left);
    } else if (this.all.length < MAX_COLUMNS) {
      const keySet = keys ? this.#keySets.getOrInsert(keys.join(), this.#keySets.size) : -1;
      this.all.push({ path, keys, keySet, cells: keys?.length ?? 1, first: undefined, places: new Map() });
    }
  }
}

export function doubled(array: Int32Array): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(2 * array.length);
  larger.set(array);
  return larger;
}

function columnValueOf(column: Column, whole: Tree): ColumnValue {
  const cells: Tree[] = [];
  let [exact, shape, numbers, length, bulk] = [0, 0, 0, 0, 0];
  for (let key = 0; key < column.cells; key++) {
    // A value that has changed its shape stays whole.
    let cell = whole;
    for (const step of column.path) cell = cell.parts[step === KEY ? key : step] ?? cell;
    cells.push(cell);
    exact = combine(exact, cell.exact);
    shape = (shape + cell.shape) | 0;
    numbers |= cell.numbers;
    length = Math.max(length, cell.length);
    bulk += cell.bulk;
  }
  // The number 0 always has a rank.
  column.first ??= { numbers: numbers | 2, length };
  numbers |= column.first.numbers;
  const risen = Math.clz32(column.first.numbers) - Math.clz32(numbers);
  return { cells, exact, shape, numbers, bulk, risen, grown: length - column.first.length, place: 0 };
}

function blurred(cell: Tree, numbers: number, key: number | undefined): number {
  const leaves = leavesOf(cell);
  let hash = cell.shape;
  for (let at = 0; at < leaves.length; at += 2) {
    const leaf = leaves[at + 1] as number;
    const vague = leaf < 0 ? -1 - Number(leaf === key) : countBits(numbers & ((1 << leaf) - 1));
    hash = (hash + combine(leaves[at] as number, vague)) | 0;
  }
  return hash;
}

/** Returns pairs of a hash of a place in the value, and the `leaf` of the number or name there. */
function leavesOf(value: Tree): readonly number[] {
  if (value.leaves !== undefined) return value.leaves;
  const { kind, parts, keys } = value;
  const leaves: number[] = kind === KIND.name || kind === KIND.number ? [1, value.leaf] : [];
  for (const [at, part] of parts.entries()) {
    const key = keys[at];
    const isBag = isInBag(key, part);
    if (isBag && part.leaf <= 1) continue;
    const element = isBag ? key : part;
    const ofKey = isBag || keys[at]?.kind === KIND.name ? 0 : (keys[at]?.exact ?? 0);
    const place = combine(element.shape, kind === KIND.list || kind === KIND.record ? at : ofKey);
    const inner = leavesOf(element);
    for (let next = 0; next < inner.length; next += 2)
      leaves.push(combine(place, inner[next] as number), inner[next + 1] as number);
    if (kind === KIND.list) leaves.push(place, 0);
    if (key?.kind === KIND.name) leaves.push(place, key.leaf);
  }
  if (!isLargeTree(value)) value.leaves = leaves;
  return leaves;
}

export function countBits(bits: number): number {
  const pairs = bits - ((bits >>> 1) & 0x55555555);
  const fours = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((fours + (fours >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}
