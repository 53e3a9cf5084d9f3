import { type FlatForm, FlatReader, FlatWriter } from "../../abi/flat-form.js";

/*
 * Keeps the initial states of compiled code for all its walks. They have their flat form, which outlasts a clearing of
 * the heap. For example, a walk from one of 100,000 initial states reads that one, and does not evaluate `Init`.
 */

/** With more bytes, each walk lists the states again. */
const MAX_BYTES = 1 << 28;

export class InitialStates {
  readonly #writer = new FlatWriter();
  readonly #reader = new FlatReader();
  /** Where the bytes of each state begin. */
  readonly #starts: number[] = [];

  get count(): number {
    return this.#starts.length;
  }

  get bytes(): number {
    return this.#writer.length + 8 * this.count;
  }

  get isFull(): boolean {
    return this.bytes > MAX_BYTES;
  }

  /** Adds the packed state at an address. The heap must not be cleared between two calls. */
  add(form: FlatForm, address: number): void {
    this.#starts.push(this.#writer.length);
    form.write(address, this.#writer);
  }

  /** Packs a state at an address. */
  read(index: number, form: FlatForm, address: number): void {
    this.#reader.bytes = this.#writer.bytes;
    this.#reader.at = this.#starts[index] ?? 0;
    form.read(this.#reader, address);
  }
}
