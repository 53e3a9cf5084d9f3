import type { Form } from "../../engine/abi/stored-layout.js";
import { mix } from "../../engine/draws.js";
import type { Random } from "../walk/random-walk.js";
import { type EventCode, NODE } from "./event-code.js";
import type { StateTable } from "./state-table.js";

/*
 * Orders the states of a level: first those with rare values, small numbers and short lists. A *column* has the parts
 * of the variables that differ only in the keys of functions, like `node[_].log`. Its value is the bag of theirs.
 * A *feature* is the values of two columns.
 */

const FEATURES = 1 << 18;

/** Of more pairs of columns, each level draws this many. */
const MAX_PAIRS = 48;

/** A state whose largest number or longest list is larger by 1 weighs so many times less. */
const SIZE_PENALTY = 16;

/** The weight of a state is its rarity to this power. */
const POWER = 4;

interface Leaf {
  readonly column: number;
  /** Triples of a word, a shift and a mask. */
  readonly pieces: Int32Array;
  /** For a number without a bound, the low word of the number that 0 stands for. */
  readonly offset: number | undefined;
  /** For a list or a set in the heap, the words of an element. Otherwise 0. */
  readonly element: number;
}

export class Rarity {
  readonly #leaves: Leaf[] = [];
  readonly #columns = new Map<string, number>();
  readonly #counts = new Int32Array(FEATURES);

  constructor(readonly code: EventCode) {
    const { layout, split, whole } = code.module;
    for (const { name, bit, form } of layout.variables)
      if (split.channels.every((channel) => channel.name !== name)) this.#split(32 * whole + bit, form, name);
  }

  /** Returns the numbers of the states from `first` on, in a random order in which the heavier ones come first. */
  order(table: StateTable, first: number, random: Random): readonly number[] {
    const count = table.size - first;
    const pairs = this.#drawPairs(random);
    const each = pairs.length / 2;
    const features = new Int32Array(count * each);
    const keys = new Float64Array(count);
    const columns = new Int32Array(this.#columns.size);
    const counts = this.#counts.fill(0);
    for (let at = 0; at < count; at++) {
      this.code.call("unpack", table.states, (first + at) * table.width);
      keys[at] = Math.log(SIZE_PENALTY) * this.#measure(columns);
      for (let pair = 0; pair < each; pair++) {
        const one = columns[pairs[2 * pair] as number] as number;
        const other = columns[pairs[2 * pair + 1] as number] as number;
        const feature = mix(one, (3 * other) | 0) & (FEATURES - 1);
        features[at * each + pair] = feature;
        counts[feature] = (counts[feature] as number) + 1;
      }
    }
    for (let at = 0; at < count; at++) {
      let rarity = 1 / count;
      for (let pair = 0; pair < each; pair++) rarity += 1 / (counts[features[at * each + pair] as number] as number);
      // The least of exponential numbers is each one with a chance that is proportional to its rate.
      const exponential = -Math.log((random.below(2 ** 30) + 0.5) / 2 ** 30);
      keys[at] = (keys[at] as number) + Math.log(exponential / rarity ** POWER);
    }
    const order = [...keys.keys()].sort((one, other) => (keys[one] as number) - (keys[other] as number));
    return order.map((at) => first + at);
  }

  #drawPairs(random: Random): Int32Array {
    const all = [...this.#columns.values()].flatMap((one) => Array.from({ length: one + 1 }, (_, at) => [one, at]));
    return Int32Array.from(all.filter(() => random.below(all.length) < MAX_PAIRS).flat());
  }

  /** Hashes the columns of the unpacked state. Returns its largest number plus its longest list. */
  #measure(columns: Int32Array): number {
    const { words } = this.code;
    let [number, list] = [0, 0];
    columns.fill(0);
    for (const { column, pieces, offset, element } of this.#leaves) {
      let hash = column;
      for (let at = 0; at < pieces.length; at += 3) {
        const word = words[pieces[at] as number] as number;
        hash = mix(hash, (word >>> (pieces[at + 1] as number)) & (pieces[at + 2] as number));
      }
      columns[column] = (columns[column] as number) + hash;
      const low = words[pieces[0] as number] as number;
      if (offset !== undefined) number = Math.max(number, Math.abs((low + offset) | 0));
      else if (element > 0) list = Math.max(list, (words[low + NODE.count] as number) / element);
    }
    return number + list;
  }

  #split(bit: number, { row, head, fields, width, low, node }: Form, path: string): void {
    const [only] = fields?.length === 1 && !head ? fields : [];
    if (row && !head)
      for (let at = 0; at < row.count; at++) this.#split(bit + row.bit + at * Number(row.stride), row.form, path);
    else if (only) for (const [at, field] of only.entries()) this.#split(bit + field.bit, field.form, `${path}.${at}`);
    else if (width > 0) {
      const column = this.#columns.get(path) ?? this.#columns.size;
      this.#columns.set(path, column);
      const pieces: number[] = [];
      for (let at = bit; at < bit + width; at = (at | 31) + 1)
        pieces.push(at >> 5, at & 31, (2 ** Math.min(32 - (at & 31), bit + width - at) - 1) | 0);
      const isAligned = bit % 32 === 0;
      const offset = isAligned && width >= 53 && low !== undefined ? Number(BigInt.asIntN(32, BigInt(low))) : undefined;
      this.#leaves.push({ column, pieces: Int32Array.from(pieces), offset, element: (isAligned && node?.words) || 0 });
    }
  }
}
