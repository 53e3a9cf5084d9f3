import { present } from "../../../core/base/present.js";
import { COST_ROW_BYTES, type CompiledModel } from "../../abi/abi.js";
import type { ArchiveForm, FlatWriter } from "../../abi/flat-form.js";
import { heap, initializeHeap, MAX_ADDRESS } from "../../abi/heap-layout.js";
import { capacityOf, dropUnsealed, endOf, tableOf, UNIT_WORDS } from "../../abi/node-store.js";
import type { StoredLayout } from "../../abi/stored-layout.js";
import type { Flattener } from "../runtime/flattener.js";
import { cell } from "./worker/memory-map.js";
import type { WorkerCode } from "./worker/worker-code.js";
import type { Workers } from "./workers.js";

/** From this many nodes for each bucket on, the next batch may enlarge the table. */
const HIGH_LOAD = 0.8;
const PAGE_WORDS = 1 << 10;

/** The interned values of a search, whether they are in the memory of compiled code or in a store. */
export class ValueHeap {
  /** Bytes of the index of the archive. */
  indexBytes = 0;
  readonly #workers: Workers;
  readonly #model: CompiledModel;
  readonly #start: number;
  #layout: StoredLayout | undefined;
  #peak = 0;
  readonly #listeners: (() => void)[] = [];

  constructor(workers: Workers, model: CompiledModel) {
    this.#workers = workers;
    this.#model = model;
    this.#start = present(workers.heapStart);
  }

  get bytes(): number {
    const { storeBytes, heapEnd } = this.#workers.worker.instance;
    return storeBytes + heapEnd - this.#start;
  }

  /** The most `bytes` so far. They stay resident. */
  get peak(): number {
    return Math.max(this.#peak, this.bytes);
  }

  get held(): number {
    return this.peak + this.indexBytes;
  }

  get capacity(): number {
    const { store } = this.#workers;
    return store === undefined ? MAX_ADDRESS - this.#start : capacityOf(store);
  }

  /** Bytes that a larger hash table is about to take. */
  get tableGrowth(): number {
    const { store, worker } = this.#workers;
    const { nodes, buckets } = store
      ? tableOf(store)
      : { nodes: worker.views.get(heap.count), buckets: worker.views.get(heap.mask) + 1 };
    return nodes < HIGH_LOAD * buckets || buckets === store?.buckets.length ? 0 : (store ? 12 : 16) * buckets;
  }

  /** Runs phases in which the workers stop, as if their buffers were full, once they have added this many bytes. */
  growingAtMost<T>(bytes: number, run: () => T): T {
    const { store, worker } = this.#workers;
    const ceiling = store === undefined ? worker.instance.heapEnd + bytes : endOf(store) + bytes / (4 * UNIT_WORDS);
    worker.views.put(cell.ceiling, Math.min(MAX_ADDRESS, Math.ceil(ceiling)));
    try {
      return run();
    } finally {
      worker.views.put(cell.ceiling, 0);
    }
  }

  get layout(): StoredLayout {
    this.#layout ??= present(this.#model.storage?.()).layout;
    return this.#layout;
  }

  /** For the memory of the first worker. */
  get flattener(): Flattener {
    return this.#workers.worker.flattenerFor(this.layout);
  }

  get form(): ArchiveForm {
    return this.flattener.form;
  }

  get writer(): FlatWriter {
    return this.flattener.writer;
  }

  /** The listener is called once, while the values are still there. */
  onNextClear(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /**
   * Drops all values that are not sealed. Any cache of the workers' code may refer to them, so that code starts anew,
   * and keeps only its counters.
   */
  clear(): void {
    for (const listener of this.#listeners.splice(0)) listener();
    const workers = this.#workers;
    const { views, heapEnd } = workers.worker.instance;
    const counters = workers.codes
      .flatMap((code) => this.#countersOf(code))
      .map(([address, bytes]) => ({ address, saved: views.bytes.slice(address, address + bytes) }));
    this.#peak = this.peak;
    for (const { area, end } of workers.codes) clearRange(views.words, area.base, end);
    clearRange(views.words, this.#start, heapEnd);
    // The table cannot grow during the next batch.
    initializeHeap(views.words, this.#start, views.get(heap.mask) + 1);
    workers.heapGaps.restore([]);
    if (workers.store !== undefined) dropUnsealed(workers.store);
    workers.restart();
    for (const { address, saved } of counters) views.bytes.set(saved, address);
  }

  #countersOf(code: WorkerCode): readonly (readonly [address: number, bytes: number])[] {
    const { transitions, sites, constraints } = this.#model;
    const ranges = [
      [code.tried, 4 * transitions],
      [code.evaluated, 4 * sites],
      [code.witnessed, 4 * sites],
      [code.excluded, 8 * constraints],
      [code.moved, transitions],
      [code.arms?.address, 4 * (code.arms?.words ?? 0)],
      [code.profile, COST_ROW_BYTES * (transitions + 1)],
    ] as const;
    return ranges.flatMap(([address, bytes]) => (address === undefined ? [] : [[address, bytes] as const]));
  }
}

/** Sets the bytes between two addresses to 0. Pages that were never written to do not become resident. */
function clearRange(words: Int32Array, from: number, to: number): void {
  for (let at = from / 4, end = Math.ceil(to / 4); at < end;) {
    const next = words[at] === 0 ? at + 1 : Math.min(end, (at | (PAGE_WORDS - 1)) + 1);
    if (words[at] !== 0) words.fill(0, at, next);
    at = next;
  }
}
