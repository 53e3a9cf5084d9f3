import { present } from "../../base/present.js";
import { FlatReader } from "../../engine/abi/flat-form.js";
import { FlatQueue } from "../archive/flat-queue.js";
import { KeySet } from "../archive/key-set.js";
import type { MemoryBudget } from "../storage/memory-budget.js";
import type { Rows } from "../storage/row-file.js";
import type { DelayedDuplicates } from "./delayed-duplicates.js";
import type { FoundStates } from "./found-states.js";
import type { ValueHeap } from "./value-heap.js";
import type { Workers } from "./workers.js";

/**
 * The states of a search whose interned values exceed memory (docs/internals/visited-set.md). The keys of all visited
 * states and the queue are in a flat form, so the search can drop its values between any two batches. The shards are
 * only a cache of recent states then: a state that is new to its shard is looked up here.
 *
 * All methods run in the first worker, and can throw `DiskError`.
 */
export class Archive {
  readonly keys: KeySet;
  readonly queue: FlatQueue;
  readonly #workers: Workers;
  readonly #values: ValueHeap;

  /** @param bytes of memory for the index of keys */
  constructor(workers: Workers, values: ValueHeap, budget: MemoryBudget, bytes: number) {
    this.#workers = workers;
    this.#values = values;
    values.indexBytes = bytes;
    this.keys = new KeySet(present(budget.disk), bytes);
    this.queue = new FlatQueue(workers.plan.state, values, budget.chunks);
  }

  /** Adds the packed state at an address to those visited. Returns true if it is new. */
  add(address: number): boolean {
    const { form, writer } = this.#values;
    writer.length = 0;
    form.writeKey(address, writer);
    return this.keys.add(writer);
  }

  /** Adds the records of a batch that are new to their shards. Keeps those that are new, and gives them positions. */
  addBatch(): void {
    const { plan, worker } = this.#workers;
    const { views } = worker;
    const { words } = views;
    for (let shard = 0; shard < plan.shards; shard++) {
      const count = views.get(plan.newCounts + 4 * shard);
      if (count <= 0) continue;
      const first = worker.newRecordsOf(shard);
      let kept = first;
      for (let record = first; record < first + count * plan.record; record += plan.record) {
        if (!this.add(record)) continue;
        for (let at = 0; kept < record && at < plan.record; at += 4)
          words[(kept + at) >>> 2] = words[(record + at) >>> 2] as number;
        kept += plan.record;
      }
      views.put(plan.newCounts + 4 * shard, (kept - first) / plan.record);
      worker.call.put(first, kept, shard);
    }
  }

  /** Packs `count` states of the queue at an address. */
  read(first: number, count: number, address: number): void {
    const { plan, worker } = this.#workers;
    // A form leaves out the padding.
    worker.views.words.fill(0, address >>> 2, (address + count * plan.state) >>> 2);
    this.queue.read(first, count, address);
  }

  /** Packs one state of the queue, between two batches. */
  readRow(number: number, into: Uint8Array): void {
    const { area, worker } = this.#workers;
    this.read(number, 1, area.stage);
    into.set(worker.views.bytes.subarray(area.stage, area.stage + into.length));
  }

  /** Takes the visited set and the queue from a search that has no candidates. */
  takeOver(delayed: DelayedDuplicates, foundStates: FoundStates, relieveMemory: (more: readonly Rows[]) => void): void {
    const { plan, worker, shards } = this.#workers;
    const room = plan.batch * plan.state;
    for (const shard of shards.keys()) {
      for (const states of delayed.save(shard)) {
        for (let from = 0; from < states.length; from += room) {
          const some = states.subarray(from, from + room);
          worker.views.bytes.set(some, plan.states);
          for (let at = 0; at < some.length; at += plan.state) this.add(plan.states + at);
        }
      }
    }
    delayed.becomeCache();
    const { states } = foundStates;
    this.queue.starts.load(states.first, states.first, () => {});
    foundStates.archive = this;
    while (states.first < states.length) {
      const count = Math.min(plan.batch, states.length - states.first);
      states.read(states.first, worker.views.bytes.subarray(plan.states, plan.states + count * plan.state));
      this.queue.append(plan.states, count);
      states.dropBefore(states.first + count);
      relieveMemory([states]);
    }
    states.clear();
  }

  /** Drops the values and the recent states. The packed states in `kept` are changed in place, and stay valid. */
  dropValues(kept: readonly Uint8Array[]): void {
    const { area, worker, shards } = this.#workers;
    const values = this.#values;
    const reader = new FlatReader();
    values.writer.length = 0;
    for (const row of kept) {
      worker.views.bytes.set(row, area.stage);
      values.form.write(area.stage, values.writer);
    }
    reader.bytes = values.writer.bytes.slice(0, values.writer.length);
    for (const shard of shards) shard.clearTable();
    values.clear();
    for (const row of kept) {
      values.form.read(reader, area.stage);
      row.set(worker.views.bytes.subarray(area.stage, area.stage + row.length));
    }
  }
}
