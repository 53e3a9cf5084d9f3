import type { StoredLayout } from "../../abi/stored-layout.js";
import type { FlatQueue } from "../archive/flat-queue.js";
import type { KeySet } from "../archive/key-set.js";
import { type ArchiveErrand, type Exchange, job, NO_ROOM } from "./worker/archive-errands.js";
import type { Workers } from "./workers.js";

/** Blocks of a job for each worker. At its end, a worker waits for half a block on average. */
const BLOCKS_PER_WORKER = 8;

/** Fewer states than this share of a wide level are converted faster than the workers wake. */
const MIN_SHARE_OF_WIDE = 1 / 8;

/** The share of the exchange that a job is meant to fill. The size of its states is a guess. */
const PLANNED_SHARE = 0.6;

/** Lets all workers convert the states of an archive, and look up their keys: see worker/archive-errands.ts. */
export class ArchiveTeam {
  readonly #workers: Workers;
  readonly #keys: KeySet;
  readonly #queue: FlatQueue;
  readonly #layout: StoredLayout;
  readonly #exchange: Exchange;
  readonly #errands = new Map<ArchiveErrand["kind"], ArchiveErrand>();
  /** Bytes of a flat state, lately. */
  #stateBytes: number;

  /** @param bytes of the exchange. They become resident only if several workers use them. */
  constructor(workers: Workers, keys: KeySet, queue: FlatQueue, layout: StoredLayout, bytes: number) {
    const { plan } = workers;
    const Buffer = plan.workers > 1 ? SharedArrayBuffer : ArrayBuffer;
    this.#workers = workers;
    this.#keys = keys;
    this.#queue = queue;
    this.#layout = layout;
    this.#stateBytes = plan.state;
    this.#exchange = {
      job: new Uint32Array(new Buffer(4 * Object.keys(job).length)),
      ranges: new Int32Array(new Buffer(8 * BLOCKS_PER_WORKER * plan.workers)),
      offsets: new Int32Array(new Buffer(4 * plan.batch)),
      bytes: new Uint8Array(new Buffer(bytes)),
    };
  }

  /**
   * Adds the records of a batch that are new to their shards, and keeps those that are new. Their commit can wait
   * until the other workers expand the next batch.
   */
  addKeys(): void {
    const { plan, isParallel } = this.#workers;
    this.#keys.commit();
    this.#workers.share(this.#errand("addKeys"), plan.shards, isParallel);
  }

  /** Adds the keys of the packed states at an address, which are all new. */
  takeKeys(address: number, count: number): void {
    if (count === 0) return;
    const { parts } = this.#beginJob(address, count);
    this.#workers.share(this.#errand("takeKeys"), parts);
    this.#keys.commit();
  }

  /** Like `FlatQueue.read`. */
  read(first: number, count: number, address: number): void {
    const { plan, worker } = this.#workers;
    const queue = this.#queue;
    const { bytes, ranges } = this.#exchange;
    if (!this.#isWorthSharing(count) || queue.countWithin(first, count, bytes.length) < count) {
      // A form leaves out the padding.
      worker.views.words.fill(0, address >>> 2, (address + count * plan.state) >>> 2);
      queue.read(first, count, address);
      return;
    }
    const { block, parts } = this.#beginJob(address, count);
    // V8 copies shared memory by words only if both sides are aligned alike.
    const [start, end] = [queue.positionOf(first), queue.positionOf(first + count)];
    const skipped = Math.min(start % 8, bytes.length - (end - start));
    queue.forms.read(start, bytes.subarray(skipped, skipped + end - start));
    for (let part = 0; part < parts; part++)
      ranges[2 * part] = skipped + queue.positionOf(first + part * block) - start;
    this.#workers.share(this.#errand("pack"), parts);
  }

  /** Like `FlatQueue.append`. */
  append(address: number, count: number): void {
    const { plan } = this.#workers;
    const { forms } = this.#queue;
    if (!this.#isWorthSharing(count)) {
      this.#queue.append(address, count);
      return;
    }
    for (let done = 0; done < count;) {
      const fitting = Math.ceil((PLANNED_SHARE * this.#exchange.bytes.length) / this.#stateBytes);
      const size = Math.min(count - done, plan.batch, fitting);
      const before = forms.length;
      this.#appendTogether(address + done * plan.state, size);
      this.#stateBytes = (forms.length - before) / size;
      done += size;
    }
  }

  #appendTogether(address: number, count: number): void {
    const { bytes, ranges, offsets } = this.#exchange;
    const { block, parts } = this.#beginJob(address, count);
    this.#workers.share(this.#errand("flatten"), parts);
    for (let part = 0, first = 0; part < parts; part++, first += block) {
      const end = Math.min(count, first + block);
      const start = ranges[2 * part];
      if (start === NO_ROOM) this.#queue.append(address + first * this.#workers.plan.state, end - first);
      else this.#queue.appendForms(bytes.subarray(start, ranges[2 * part + 1]), offsets.subarray(first, end));
    }
  }

  #isWorthSharing(count: number): boolean {
    const { sharers, isParallel, plan } = this.#workers;
    return isParallel && sharers > 1 && count > Math.max(1, MIN_SHARE_OF_WIDE * plan.wide);
  }

  #beginJob(address: number, count: number): { readonly block: number; readonly parts: number } {
    const block = Math.ceil(count / (BLOCKS_PER_WORKER * this.#workers.sharers));
    const cells = this.#exchange.job;
    cells[job.address] = address;
    cells[job.count] = count;
    cells[job.block] = block;
    cells[job.used] = 0;
    return { block, parts: Math.ceil(count / block) };
  }

  /** Returns the same object as long as the index has the same runs, so that it is rarely sent. */
  #errand(kind: ArchiveErrand["kind"]): ArchiveErrand {
    const keys = this.#keys.shared;
    const last = this.#errands.get(kind);
    if (last?.keys === keys) return last;
    const errand = { kind, keys, layout: this.#layout, exchange: this.#exchange };
    this.#errands.set(kind, errand);
    return errand;
  }
}
