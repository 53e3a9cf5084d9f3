import { compare, type Heap, type Value } from "../values/index.js";
import type { ImageSorter } from "../values/permute.js";

/*
 * Sorts the images of sets and domains without comparing values. The sets and bags of messages are many, but
 * have few different elements. These get numbers and ranks, so a bitset of ranks sorts them.
 */

const MAX_ELEMENTS = 1 << 12;
/** Full tables start anew after this many sets, which pay for ranking the elements again. */
const MIN_USES = 1 << 17;
const TABLE_BITS = 14;

export class SetImages implements ImageSorter {
  readonly #heap: Heap;
  /** A hash table of the numbers of elements, which start at 1. */
  readonly #numbers = new Uint16Array(1 << TABLE_BITS);
  /** By number. */
  readonly #elements = new Int32Array(MAX_ELEMENTS);
  readonly #ranks = new Uint16Array(MAX_ELEMENTS);
  /** The numbers, by rank. */
  readonly #sorted: number[] = [];
  readonly #members = new Uint16Array(MAX_ELEMENTS);
  /** By rank: the index among the items. */
  readonly #origins = new Uint16Array(MAX_ELEMENTS);
  readonly #bits = new Int32Array(MAX_ELEMENTS / 32);
  /** The number of sets since the tables were empty. */
  #uses = 0;

  constructor(heap: Heap) {
    this.#heap = heap;
  }

  sort(items: Value[], count: number, origins: number[]): boolean {
    if (this.#uses < MIN_USES) this.#uses += 1;
    if (this.#sorted.length + count >= MAX_ELEMENTS) {
      if (this.#uses === MIN_USES) this.#clear();
      return false;
    }
    const members = this.#members;
    const bits = this.#bits;
    for (let at = 0; at < count; at++) members[at] = this.#numberOf(items[at] as Value);
    for (let at = 0; at < count; at++) {
      const rank = this.#ranks[members[at] as number] as number;
      bits[rank >> 5] = (bits[rank >> 5] as number) | (1 << rank);
      this.#origins[rank] = at;
    }
    for (let word = 0, done = 0; done < count; word++) {
      for (let rest = bits[word] as number; rest !== 0; rest &= rest - 1) {
        const origin = this.#origins[32 * word + 31 - Math.clz32(rest & -rest)] as number;
        origins[done] = origin;
        items[done++] = this.#elements[members[origin] as number] as Value;
      }
      bits[word] = 0;
    }
    return true;
  }

  #clear(): void {
    this.#numbers.fill(0);
    this.#sorted.length = 0;
    this.#uses = 0;
  }

  #numberOf(element: Value): number {
    const numbers = this.#numbers;
    for (let slot = Math.imul(element, 0x9e37_79b1) >>> (32 - TABLE_BITS); ; slot = (slot + 1) % numbers.length) {
      numbers[slot] ||= this.#add(element);
      const number = numbers[slot] as number;
      if (this.#elements[number] === element) return number;
    }
  }

  #add(element: Value): number {
    const sorted = this.#sorted;
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (compare(this.#heap, element, this.#elements[sorted[middle] as number] as Value) < 0) high = middle;
      else low = middle + 1;
    }
    sorted.splice(low, 0, sorted.length + 1);
    for (let rank = low; rank < sorted.length; rank++) this.#ranks[sorted[rank] as number] = rank;
    this.#elements[sorted.length] = element;
    return sorted.length;
  }
}
