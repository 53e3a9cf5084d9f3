import type { Rows } from "./row-file.js";

const PAGE = 1 << 12;

/** Reads short pieces of a list that drops no rows. A direct-mapped cache of pages spares most reads of the disk. */
export class CachedRows {
  readonly #rows: Rows;
  readonly #pages: Uint8Array;
  /** For each slot, the position after its last valid byte. */
  readonly #ends: Float64Array;

  /** @param rows their width divides the size of a page */
  constructor(rows: Rows, bytes: number) {
    this.#rows = rows;
    this.#ends = new Float64Array(Math.ceil(bytes / PAGE));
    this.#pages = new Uint8Array(PAGE * this.#ends.length);
  }

  /**
   * Copies `count` bytes from a position on to the start of `into`.
   *
   * @throws DiskError
   */
  read(position: number, count: number, into: Uint8Array): void {
    const pages = this.#pages;
    for (let done = 0; done < count;) {
      const page = Math.floor((position + done) / PAGE);
      const end = Math.min(count, PAGE * (page + 1) - position) | 0;
      const shift = (PAGE * (this.#slotOf(page, position + end) - page) + position) | 0;
      for (; done < end; done++) into[done] = pages[shift + done] as number;
    }
  }

  /** Returns the slot of a page, which is valid at least up to the position `end`. */
  #slotOf(page: number, end: number): number {
    const slot = page % this.#ends.length;
    const start = PAGE * page;
    const validEnd = this.#ends[slot] as number;
    if (end <= validEnd && validEnd <= start + PAGE) return slot;
    const { length, width } = this.#rows;
    const bytes = Math.min(PAGE, length * width - start);
    this.#ends[slot] = 0;
    this.#rows.read(start / width, this.#pages.subarray(PAGE * slot, PAGE * slot + bytes));
    this.#ends[slot] = start + bytes;
    return slot;
  }
}
