import { compare, elementAt, type Heap, type Permutation, permute, sizeOf, type Value } from "../values/index.js";

/*
 * Builds the images of sets without comparing values. The sets of a search, such as those of messages, are many, but
 * have few different elements. These get numbers and ranks, so a bitset of ranks sorts them.
 */

const MAX_ELEMENTS = 1 << 12;
const MAX_IMAGES = 1 << 22;
const TABLE_BITS = 14;

export class SetImages {
  readonly #heap: Heap;
  readonly #group: readonly Permutation[];
  readonly #capacity: number;
  /** A hash table of the numbers of elements, which start at 1. */
  readonly #numbers = new Uint16Array(1 << TABLE_BITS);
  /** By number. */
  readonly #elements = new Int32Array(MAX_ELEMENTS);
  readonly #ranks = new Uint16Array(MAX_ELEMENTS);
  /** By permutation and number: the number of the image, or 0 if it is not known. */
  readonly #images: Uint16Array;
  /** The numbers, by rank. */
  readonly #sorted: number[] = [];
  readonly #members = new Uint16Array(MAX_ELEMENTS);
  readonly #bits = new Int32Array(MAX_ELEMENTS / 32);

  constructor(heap: Heap, group: readonly Permutation[]) {
    this.#heap = heap;
    this.#group = group;
    this.#capacity = Math.min(MAX_ELEMENTS, Math.floor(MAX_IMAGES / group.length));
    this.#images = new Uint16Array(this.#capacity * group.length);
  }

  /** Returns undefined if there may be no room for the elements of the storable set, and their images. */
  imageOf(set: Value, permutation: number): Value | undefined {
    const heap = this.#heap;
    const size = sizeOf(heap, set);
    if (this.#sorted.length + 2 * size >= this.#capacity) return undefined;
    const images = this.#images;
    for (let at = 0, row = permutation * this.#capacity; at < size; at++) {
      const element = elementAt(heap, set, at);
      const entry = row + this.#numberOf(element);
      images[entry] ||= this.#numberOf(permute(heap, element, this.#group[permutation] as Permutation));
      this.#members[at] = images[entry] as number;
    }
    return this.#setOfMembers(size, heap.header(set));
  }

  #setOfMembers(size: number, header: number): Value {
    const start = this.#heap.begin(size + 1);
    const { words } = this.#heap;
    const bits = this.#bits;
    for (let at = 0; at < size; at++) {
      const rank = this.#ranks[this.#members[at] as number] as number;
      bits[rank >> 5] = (bits[rank >> 5] as number) | (1 << rank);
    }
    words[start] = header;
    for (let word = 0, count = 0; count < size; word++) {
      for (let rest = bits[word] as number; rest !== 0; rest &= rest - 1) {
        const rank = 32 * word + 31 - Math.clz32(rest & -rest);
        words[start + ++count] = this.#elements[this.#sorted[rank] as number] as Value;
      }
      bits[word] = 0;
    }
    return this.#heap.finish(size + 1);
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
