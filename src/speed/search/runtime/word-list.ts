import { copyRange } from "../../wasm/memory.js";

/** A list of 32-bit words that grows. */
export class Words {
  array: Int32Array = new Int32Array(64);
  length = 0;

  /** Returns `array`, with room for `count` more words. */
  reserve(count: number): Int32Array {
    if (this.length + count > this.array.length) {
      const larger = new Int32Array(Math.ceil(1.5 * (this.length + count)));
      larger.set(this.array.subarray(0, this.length));
      this.array = larger;
    }
    return this.array;
  }

  push(word: number): void {
    this.reserve(1)[this.length++] = word;
  }

  append(from: Int32Array, start: number, count: number): void {
    copyRange(from, start, this.reserve(count), this.length, count);
    this.length += count;
  }

  get used(): Int32Array {
    return this.array.subarray(0, this.length);
  }
}
