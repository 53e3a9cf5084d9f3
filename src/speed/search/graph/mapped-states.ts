import { type FlatForm, FlatWriter } from "../../abi/flat-form.js";
import { NODE_HEADER } from "../../abi/heap-layout.js";
import { FlatIndex } from "../archive/flat-index.js";
import type { Disk } from "../storage/disk.js";
import { Arena, Numbers } from "../storage/paged-list.js";
import { CHUNK, Chunks, Rows } from "../storage/row-file.js";

const INDEX_BYTES = 2 * CHUNK;

/** Roughly the memory that mapped states take once they are on disk. */
export const SPILLED_BYTES = INDEX_BYTES + 6 * CHUNK;

/** A heap in which a packed mapped state is a node. */
export interface MappedHeap {
  readonly form: FlatForm;
  /** Returns the node of the state that `pack` writes at an address. */
  intern(pack: (address: number) => void): number;
}

/**
 * Numbers the mapped states of a refinement from 1 on. The node 0, of a failed mapping, has the number 0. At first
 * they are in a heap. They move to disk when that is first dropped, and keep their numbers.
 */
export class MappedStates {
  readonly #arena: Arena;
  readonly #numberByNode: Numbers;
  readonly #nodeByNumber: Numbers;
  #spilled: SpilledStates | undefined;

  constructor(within: Arena) {
    this.#arena = new Arena(within);
    this.#numberByNode = new Numbers(this.#arena);
    this.#nodeByNumber = new Numbers(this.#arena, 1);
  }

  numberOf(node: number, heap: MappedHeap): number {
    if (node === 0) return 0;
    if (this.#spilled !== undefined) return 1 + this.#spilled.add(node, heap);
    const known = this.#numberByNode.at(node);
    if (known > 0) return known;
    const number = this.#nodeByNumber.length;
    this.#nodeByNumber.push(node);
    this.#numberByNode.set(node, number);
    return number;
  }

  nodeOf(number: number, heap: MappedHeap): number {
    const spilled = this.#spilled;
    if (spilled === undefined) return this.#nodeByNumber.at(number);
    return number && heap.intern((address) => heap.form.read(spilled.index.formOf(number - 1), address));
  }

  /**
   * Must be called before each drop of the heap.
   *
   * @throws DiskError
   */
  leave(heap: MappedHeap, disk: Disk): void {
    if (this.#spilled === undefined) {
      const spilled = new SpilledStates(disk);
      for (let number = 1; number < this.#nodeByNumber.length; number++) {
        if (1 + spilled.add(this.#nodeByNumber.at(number), heap) !== number)
          throw new Error("internal error: two mapped states with one form");
      }
      this.#spilled = spilled;
      this.#arena.release();
    }
    this.#spilled.writer.reset();
  }
}

class SpilledStates {
  readonly index: FlatIndex;
  readonly writer = new FlatWriter();
  readonly #disk: Disk;
  readonly #starts: Rows;
  readonly #forms: Rows;
  readonly #start = new Float64Array(1);

  constructor(disk: Disk) {
    const chunks = new Chunks();
    this.#disk = disk;
    this.#starts = new Rows(8, { chunks, name: "mapped-starts" });
    this.#forms = new Rows(1, { chunks, name: "mapped-forms" });
    this.index = new FlatIndex({ starts: this.#starts, forms: this.#forms }, { disk, bytes: INDEX_BYTES });
  }

  /** Returns the index of a state, and adds the state if it is new. */
  add(node: number, { form }: MappedHeap): number {
    const { writer } = this;
    writer.length = 0;
    form.write(4 * node + NODE_HEADER, writer);
    const known = this.index.find(writer.bytes, 0, writer.length);
    if (known !== undefined) return known;
    this.#start[0] = this.#forms.length;
    this.#starts.append(new Uint8Array(this.#start.buffer));
    this.#forms.append(writer.bytes.subarray(0, writer.length));
    for (const rows of [this.#starts, this.#forms]) if (rows.bytes > CHUNK) rows.spill(this.#disk);
    return this.#starts.length - 1;
  }
}
