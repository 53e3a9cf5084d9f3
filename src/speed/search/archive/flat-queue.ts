import { type FlatForm, FlatReader, type FlatWriter } from "../../abi/flat-form.js";
import type { MemoryBudget } from "../storage/memory-budget.js";
import { Rows } from "../storage/row-file.js";

/** The most states that are converted at once, and roughly their most bytes. */
const PIECE = 1 << 10;
const PIECE_BYTES = 1 << 18;

/** Converts the packed states in a memory. Both members belong to its present heap. */
export interface Flattening {
  readonly form: FlatForm;
  readonly writer: FlatWriter;
}

/** States by number, in a form that refers to no value that a search may drop. */
export class FlatQueue {
  /** For each state, its position in `forms` as a 64-bit float. */
  readonly starts: Rows;
  readonly forms: Rows;
  readonly #budget: MemoryBudget;
  readonly #width: number;
  readonly #flattening: Flattening;
  readonly #positions = new Float64Array(PIECE + 1);
  readonly #reader = new FlatReader();
  #room = new Uint8Array(0);

  /** @param width bytes of a packed state */
  constructor(width: number, flattening: Flattening, budget: MemoryBudget) {
    const { chunks } = budget;
    this.#budget = budget;
    this.starts = new Rows(8, { chunks, name: "starts" });
    this.forms = new Rows(1, { chunks, name: "forms" });
    this.#width = width;
    this.#flattening = flattening;
  }

  /** Adds the consecutive packed states at an address. */
  append(address: number, count: number): void {
    const { form, writer } = this.#flattening;
    const positions = this.#positions;
    for (let done = 0; done < count;) {
      const start = this.forms.length;
      let size = 0;
      for (writer.length = 0; done < count && size < PIECE && writer.length < PIECE_BYTES; done++) {
        positions[size++] = start + writer.length;
        form.write(address + done * this.#width, writer);
      }
      this.#addForms(writer.bytes.subarray(0, writer.length));
      this.starts.append(new Uint8Array(positions.buffer, 0, 8 * size));
    }
  }

  /** Adds states that are flat already. `offsets` has the start of each in `bytes`. */
  appendForms(bytes: Uint8Array, offsets: Int32Array): void {
    const positions = this.#positions;
    const start = this.forms.length;
    for (let done = 0; done < offsets.length;) {
      let size = 0;
      while (done < offsets.length && size < PIECE) positions[size++] = start + (offsets[done++] as number);
      this.starts.append(new Uint8Array(positions.buffer, 0, 8 * size));
    }
    this.#addForms(bytes);
  }

  /** States that share their values can be far larger when they are flat. So this cannot wait for the batch to end. */
  #addForms(bytes: Uint8Array): void {
    const { disk, queueShare, total } = this.#budget;
    this.forms.append(bytes);
    const excess = this.forms.bytes - queueShare * total;
    if (disk !== undefined && excess > 0) this.forms.spill(disk, excess);
  }

  /** Returns where a state starts in `forms`, or would start. */
  positionOf(number: number): number {
    return this.#positionsOf(number, 0)[0] as number;
  }

  /** Halves a count until that many states from `first` on have at most these bytes, or are one. */
  countWithin(first: number, count: number, bytes: number): number {
    const end = this.positionOf(first) + bytes;
    let fitting = count;
    while (fitting > 1 && this.positionOf(first + fitting) > end) fitting >>= 1;
    return fitting;
  }

  /**
   * Packs `count` states from the number `first` on at an address. This interns their values.
   *
   * @throws DiskError
   */
  read(first: number, count: number, address: number): void {
    const { form } = this.#flattening;
    const reader = this.#reader;
    for (let done = 0; done < count;) {
      const positions = this.#positionsOf(first + done, Math.min(PIECE, count - done));
      const start = positions[0] as number;
      let size = positions.length - 1;
      while (size > 1 && (positions[size] as number) - start > PIECE_BYTES) size >>= 1;
      const bytes = (positions[size] as number) - start;
      if (bytes > this.#room.length) this.#room = new Uint8Array(2 * bytes);
      reader.bytes = this.#room.subarray(0, bytes);
      reader.at = 0;
      this.forms.read(start, reader.bytes);
      for (const end = done + size; done < end; done++) form.read(reader, address + done * this.#width);
    }
  }

  /** @throws DiskError */
  dropBefore(number: number): void {
    if (number <= this.starts.first) return;
    this.forms.dropBefore(this.positionOf(number));
    this.starts.dropBefore(number);
  }

  /** Returns the starts of some states, and the end of the last one. */
  #positionsOf(first: number, count: number): Float64Array {
    const positions = this.#positions;
    positions[count] = this.forms.length;
    this.starts.read(first, new Uint8Array(positions.buffer, 0, 8 * Math.min(count + 1, this.starts.length - first)));
    return positions.subarray(0, count + 1);
  }
}
