import { RANGE_HEAD_BYTES, rangeBytes, rangeField, rangeStatus } from "../../abi/induction.js";

/**
 * Consecutive type-correct states, as the stack of a depth-first search over the values of cells. It consists of bytes
 * alone, so that threads can exchange it.
 */
export class ChoiceRange {
  /** Returns the range of all states. */
  static all(sizes: readonly number[]): ChoiceRange {
    const range = new ChoiceRange(new Uint8Array(rangeBytes(sizes.length)));
    range.chosen.fill(-1);
    range.ends.set(sizes);
    return range;
  }

  readonly bytes: Uint8Array;
  readonly head: Float64Array;
  /** For each cell up to `depth`: the index of the value chosen last or -1, and the index after its last value. */
  readonly chosen: Int32Array;
  readonly ends: Int32Array;

  constructor(bytes: Uint8Array) {
    const { buffer, byteOffset } = bytes;
    const cells = (bytes.length - RANGE_HEAD_BYTES) / 8;
    this.bytes = bytes;
    this.head = new Float64Array(buffer, byteOffset, RANGE_HEAD_BYTES / 8);
    this.chosen = new Int32Array(buffer, byteOffset + RANGE_HEAD_BYTES, cells);
    this.ends = new Int32Array(buffer, byteOffset + RANGE_HEAD_BYTES + 4 * cells, cells);
  }

  get(name: keyof typeof rangeField): number {
    return this.head[rangeField[name]] ?? 0;
  }

  is(status: keyof typeof rangeStatus): boolean {
    return this.get("status") === rangeStatus[status];
  }

  close(): void {
    this.head[rangeField.status] = rangeStatus.done;
  }

  /** The first cell that has values to give to another range; the number of cells if there is none. */
  get splitCell(): number {
    const depth = this.get("depth");
    for (let cell = 0; cell <= depth; cell++) if (this.#countLeft(cell) > (cell === depth ? 1 : 0)) return cell;
    return this.chosen.length;
  }

  /** Removes the later half of the values left for `splitCell`, and returns it as a range. */
  split(): ChoiceRange | undefined {
    const cell = this.splitCell;
    const end = this.ends[cell];
    if (end === undefined) return undefined;
    const middle = end - Math.ceil(this.#countLeft(cell) / 2);
    const later = new ChoiceRange(this.bytes.slice());
    later.head.set([rangeStatus.open, cell, 0, 0]);
    later.chosen[cell] = middle - 1;
    this.ends[cell] = middle;
    return later;
  }

  #countLeft(cell: number): number {
    return (this.ends[cell] ?? 0) - (this.chosen[cell] ?? 0) - 1;
  }
}
