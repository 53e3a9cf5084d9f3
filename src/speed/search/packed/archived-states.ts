import type { TimeSliced } from "../../../core/contracts/time-slices.js";
import type { MemoryViews } from "../../wasm/memory.js";
import type { FlatIndex } from "../archive/flat-index.js";
import type { ValueHeap } from "./value-heap.js";

const STATES_PER_SLICE = 1 << 12;

/**
 * The numbering of states that are in the archive of a search. Each array of packed states must be a part of the
 * search's memory. Packing a state interns its values, which makes all views of that memory invalid.
 */
export class ArchivedStates {
  readonly #index: FlatIndex;
  readonly #heap: ValueHeap;
  readonly #views: MemoryViews;
  readonly #width: number;
  #found = new Uint32Array();

  /** @param width bytes of a packed state */
  constructor(index: FlatIndex, heap: ValueHeap, views: MemoryViews, width: number) {
    this.#index = index;
    this.#heap = heap;
    this.#views = views;
    this.#width = width;
  }

  /** Does the work for the states below a number that the next `find` would otherwise do at once. */
  *prepare(end: number): TimeSliced<void> {
    while (this.#index.inserted < end) {
      this.#index.insertNext();
      if (this.#index.inserted % STATES_PER_SLICE === 0) yield;
    }
  }

  /** The result is valid until the next call. */
  find({ byteOffset }: Uint8Array, count: number): Uint32Array {
    const { form, writer } = this.#heap;
    if (this.#found.length < count) this.#found = new Uint32Array(2 * count);
    for (let at = 0; at < count; at++) {
      writer.length = 0;
      form.writeKey(byteOffset + at * this.#width, writer);
      this.#found[at] = this.numberOf(writer.bytes, 0, writer.length);
    }
    return this.#found.subarray(0, count);
  }

  /** Returns the number of the state whose flat key is some of these bytes. */
  numberOf(bytes: Uint8Array, start: number, length: number): number {
    const number = this.#index.find(bytes, start, length);
    if (number === undefined) throw new Error("internal error: a state that was not found before");
    return number;
  }

  copyStates(numbers: Uint32Array, { byteOffset }: Int32Array): void {
    for (const [at, number] of numbers.entries()) this.#pack(number, byteOffset + at * this.#width);
  }

  /** Fills the array with the states from the number `first` on. */
  read(first: number, { byteOffset, length }: Uint8Array): void {
    for (let at = 0; at * this.#width < length; at++) this.#pack(first + at, byteOffset + at * this.#width);
  }

  #pack(number: number, address: number): void {
    // A form leaves out the padding.
    this.#views.put(address + this.#width - 4, 0);
    this.#heap.form.read(this.#index.formOf(number), address);
  }
}
