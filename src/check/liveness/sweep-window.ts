import type { Bytes } from "../../speed/search/storage/paged-list.js";
import type { Graph } from "./state-graph.js";

/** Powers of two: the most states in a block, the most steps in an average one, and the most marks that are copied. */
export const sweepSizes = { block: 1 << 12, steps: 1 << 16, window: 1 << 22 };

/**
 * Plain arrays for a sweep over a graph, which are faster than its paged lists: the steps of a block of states, and the
 * marks of the states around it. Most steps lead there. This halves the time of a sweep.
 */
export class SweepWindow {
  /** The steps of the block's state i are those from `offsets[i]` up to `offsets[i + 1]`, less `offsets[0]`. */
  readonly offsets: Uint32Array;
  targets = new Uint32Array();
  /** The marks of the states from `first` on. Those in the list are out of date until `flush`. */
  readonly marks: Uint8Array;
  first = 0;
  /** The number of states in a block. */
  readonly block: number;
  readonly #words: Int32Array;
  readonly #graph: Graph;
  readonly #list: Bytes;

  constructor(graph: Graph, list: Bytes) {
    this.#graph = graph;
    this.#list = list;
    const fitting = (sweepSizes.steps * (graph.growth?.finished ?? graph.states)) / (graph.targets.length + 1);
    this.block = Math.min(sweepSizes.block, 2 ** Math.floor(Math.log2(fitting + 1))) | 0;
    this.offsets = new Uint32Array(Math.min(graph.states, this.block) + 1);
    const length = Math.min(graph.states, sweepSizes.window);
    this.#words = new Int32Array(Math.ceil(length / 4));
    this.marks = new Uint8Array(this.#words.buffer, 0, length);
    list.read(0, this.marks);
  }

  /** Divides a range of states into blocks. */
  *blocks(first: number, end: number): Generator<readonly [first: number, end: number]> {
    for (let from = first; from < end;) {
      const to = Math.min(end, from - (from % this.block) + this.block);
      // V8 may hold the bounds as floats, and would compile the sweeps again for those.
      yield [from >>> 0, to >>> 0];
      from = to;
    }
  }

  /** Returns the marks of a block. Moves the window so that they are in its first half. */
  marksOf(first: number, end: number): Uint8Array {
    const { length } = this.marks;
    const start = Math.min(this.#graph.states - length, first - (first % Math.ceil(length / 2)));
    if (start !== this.first) {
      this.flush();
      this.first = start;
      this.#list.read(start, this.marks);
    }
    return this.marks.subarray(first - start, end - start);
  }

  /** Returns false only if all marks of a block are even. */
  mayHaveOdd(first: number, end: number): boolean {
    const { byteOffset, length } = this.marksOf(first, end);
    const words = this.#words;
    let bits = 0;
    for (let at = byteOffset >> 2, last = (byteOffset + length + 3) >> 2; at < last; at++) bits |= words[at] ?? 0;
    return (bits & 0x01010101) !== 0;
  }

  loadSteps(first: number, end: number): void {
    const { offsets, targets } = this.#graph;
    const steps = offsets.at(end) - offsets.at(first);
    if (steps > this.targets.length) this.targets = new Uint32Array(2 * steps);
    offsets.read(first, this.offsets.subarray(0, end - first + 1));
    targets.read(offsets.at(first), this.targets.subarray(0, steps));
  }

  at(state: number): number {
    const index = state - this.first;
    return index >= 0 && index < this.marks.length ? (this.marks[index] ?? 0) : this.#list.at(state);
  }

  set(state: number, mark: number): void {
    const index = state - this.first;
    if (index >= 0 && index < this.marks.length) this.marks[index] = mark;
    else this.#list.set(state, mark);
  }

  flush(): void {
    this.#list.write(this.first, this.marks);
  }
}
