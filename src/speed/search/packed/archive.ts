import { present } from "../../../core/base/present.js";
import { FlatReader } from "../../abi/flat-form.js";
import { FlatQueue } from "../archive/flat-queue.js";
import { KeySet } from "../archive/key-set.js";
import type { MemoryBudget } from "../storage/memory-budget.js";
import type { Rows } from "../storage/row-file.js";
import type { RowSample } from "../storage/state-sample.js";
import { ArchiveTeam } from "./archive-team.js";
import type { DelayedDuplicates } from "./delayed-duplicates.js";
import type { FoundStates } from "./found-states.js";
import type { ValueHeap } from "./value-heap.js";
import type { Workers } from "./workers.js";

/** The flat states of the sample may take as much as those of a batch, or this much. */
const MIN_SAMPLE_BYTES = 2 ** 21;

/**
 * The states of a search whose interned values exceed memory (docs/internals/visited-set.md). The keys of all visited
 * states and the queue are in a flat form, so the search can drop its values between any two batches. The shards are
 * only a cache of recent states then: a state that is new to its shard is looked up here.
 *
 * The first worker calls all methods, outside any phase. They can throw `DiskError`.
 */
export class Archive {
  readonly keys: KeySet;
  readonly queue: FlatQueue;
  readonly team: ArchiveTeam;
  readonly #workers: Workers;
  readonly #values: ValueHeap;

  readonly #batchBytes: number;
  readonly #budget: MemoryBudget;

  /**
   * @param bytes of memory for the index of keys
   * @param batchBytes the most bytes of the flat states of a batch
   */
  constructor(workers: Workers, values: ValueHeap, budget: MemoryBudget, bytes: number, batchBytes: number) {
    const { plan } = workers;
    this.#workers = workers;
    this.#values = values;
    this.#batchBytes = batchBytes;
    values.indexBytes = bytes;
    this.keys = new KeySet(present(budget.disk), bytes, undefined, Math.max(plan.records, plan.batch));
    this.#budget = budget;
    this.queue = this.createQueue();
    this.team = new ArchiveTeam(workers, this.keys, this.queue, values.layout, batchBytes);
  }

  /** Adds the packed state at an address to those visited. Returns true if it is new. */
  add(address: number): boolean {
    return this.keys.add(this.#values.flattener.keyAt(address));
  }

  /** Returns how many of these states of the queue a batch has memory for. */
  batchOf(first: number, count: number): number {
    return this.queue.countWithin(first, count, this.#batchBytes);
  }

  /** Packs one state of the queue, between two batches. */
  readRow(number: number, into: Uint8Array): void {
    const { area, worker } = this.#workers;
    this.team.read(number, 1, area.stage);
    into.set(worker.views.bytes.subarray(area.stage, area.stage + into.length));
  }

  /** Takes the visited set and the queue from a search that has no candidates. */
  takeOver(delayed: DelayedDuplicates, foundStates: FoundStates, relieveMemory: (more: readonly Rows[]) => void): void {
    this.#takeKeys(delayed);
    delayed.becomeCache();
    this.takeQueue(foundStates, relieveMemory);
  }

  /** Takes only the queue. That is enough if the search has ended for good. */
  takeQueue(foundStates: FoundStates, relieveMemory: (more: readonly Rows[]) => void): void {
    const { plan, worker } = this.#workers;
    const { states } = foundStates;
    this.queue.starts.load(states.first, states.first, () => {});
    foundStates.archive = this;
    while (states.first < states.length) {
      const count = Math.min(plan.batch, states.length - states.first);
      states.read(states.first, worker.views.bytes.subarray(plan.states, plan.states + count * plan.state));
      this.team.append(plan.states, count);
      states.dropBefore(states.first + count);
      relieveMemory([states]);
    }
    states.clear();
  }

  #takeKeys(delayed: DelayedDuplicates): void {
    const { plan, worker, shards } = this.#workers;
    const room = plan.batch * plan.state;
    let filled = 0;
    for (const shard of shards.keys()) {
      for (const states of delayed.save(shard)) {
        for (let from = 0; from < states.length;) {
          const some = states.subarray(from, from + room - filled);
          worker.views.bytes.set(some, plan.states + filled);
          from += some.length;
          filled = (filled + some.length) % room;
          if (filled === 0) this.team.takeKeys(plan.states, plan.batch);
        }
      }
    }
    this.team.takeKeys(plan.states, filled / plan.state);
  }

  createQueue(): FlatQueue {
    return new FlatQueue(this.#workers.plan.state, this.#values, this.#budget);
  }

  /** Drops the values and the recent states. The states of the sample stay valid, but it may lose huge ones. */
  dropValues(sample: RowSample, shards = this.#workers.shards): void {
    const { area, worker } = this.#workers;
    const values = this.#values;
    const reader = new FlatReader();
    values.writer.length = 0;
    const kept = sample.keepIf((row) => {
      if (values.writer.length > Math.max(MIN_SAMPLE_BYTES, this.#batchBytes)) return false;
      worker.views.bytes.set(row, area.stage);
      values.form.write(area.stage, values.writer);
      return true;
    });
    reader.bytes = values.writer.bytes.slice(0, values.writer.length);
    for (const shard of shards) shard.clearTable();
    values.clear();
    for (const row of kept) {
      values.form.read(reader, area.stage);
      row.set(worker.views.bytes.subarray(area.stage, area.stage + row.length));
    }
  }
}
