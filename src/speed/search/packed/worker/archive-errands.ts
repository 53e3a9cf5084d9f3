import { FlatReader } from "../../../abi/flat-form.js";
import type { StoredLayout } from "../../../abi/stored-layout.js";
import { KeyAdder, type SharedKeys } from "../../archive/key-adder.js";
import type { OpenFile } from "../../storage/disk.js";
import type { RunPart } from "./errands.js";
import type { SearchWorker } from "./worker.js";

/*
 * The workers' share of an archive (../archive.ts).
 *
 *   pack       interns the flat states in the exchange
 *   flatten    writes flat states into the exchange
 *   takeKeys   adds the keys of states that were visited before the archive opened
 *   addKeys    keeps those new records of a shard whose keys are new too, and gives them positions
 *
 * A part of `addKeys` is a shard. A part of the others is a block of the packed states in `Exchange.job`.
 */

export const archiveKinds = ["pack", "flatten", "takeKeys", "addKeys"] as const;

export interface ArchiveErrand {
  readonly kind: (typeof archiveKinds)[number];
  readonly layout: StoredLayout;
  readonly exchange: Exchange;
  readonly keys: SharedKeys;
}

/** Shared memory in which flat states pass between the queue and the workers. */
export interface Exchange {
  /** See `job`. */
  readonly job: Uint32Array;
  /** For each block, the start and the end of its forms in `bytes`. The start is `NO_ROOM` if they did not fit. */
  readonly ranges: Int32Array;
  /** For each state, the start of its form among those of its block. */
  readonly offsets: Int32Array;
  readonly bytes: Uint8Array;
}

/** Indices into `Exchange.job`: consecutive packed states, how many a block has, and the bytes in use. */
export const job = { address: 0, count: 1, block: 2, used: 3 } as const;

export const NO_ROOM = -1;

/** The share of the exchange that one block may take. This bounds the memory of each worker. */
const BLOCK_SHARE = 1 / 4;

interface Block {
  readonly part: number;
  /** The index of its first state in the job, and the address of that state. */
  readonly first: number;
  readonly address: number;
  readonly count: number;
}

export function prepareArchiveErrand(errand: ArchiveErrand, worker: SearchWorker, open: OpenFile): RunPart {
  const { plan, views } = worker;
  const { job: cells, ranges, offsets, bytes } = errand.exchange;
  const flattener = worker.flattenerFor(errand.layout);
  const adder = new KeyAdder(errand.keys, open);
  const reader = new FlatReader();
  reader.bytes = bytes;

  const blockAt = (part: number): Block => {
    const size = cells[job.block] as number;
    const first = part * size;
    const address = (cells[job.address] as number) + first * plan.state;
    return { part, first, address, count: Math.min(size, (cells[job.count] as number) - first) };
  };

  const pack = ({ part, address, count }: Block): void => {
    const { form } = flattener;
    // A form leaves out the padding.
    views.words.fill(0, address >>> 2, (address + count * plan.state) >>> 2);
    reader.at = ranges[2 * part] as number;
    for (let at = 0; at < count; at++) form.read(reader, address + at * plan.state);
  };

  const flatten = ({ part, first, address, count }: Block): void => {
    const { form, writer } = flattener;
    ranges[2 * part] = NO_ROOM;
    if ((cells[job.used] as number) > bytes.length) return;
    writer.length = 0;
    for (let at = 0; at < count; at++) {
      offsets[first + at] = writer.length;
      form.write(address + at * plan.state, writer);
      if (writer.length > BLOCK_SHARE * bytes.length) return;
    }
    // V8 copies shared memory by words only if it is aligned.
    const start = Atomics.add(cells, job.used, 8 * Math.ceil(writer.length / 8));
    if (start + writer.length > bytes.length) return;
    bytes.set(writer.bytes.subarray(0, writer.length), start);
    ranges[2 * part] = start;
    ranges[2 * part + 1] = start + writer.length;
  };

  const takeKeys = ({ address, count }: Block): void => {
    for (let at = 0; at < count; at++) adder.addNew(flattener.keyAt(address + at * plan.state));
    adder.flush();
  };

  /** Equal keys of a batch have met in one shard, so its new records all differ, as the adder needs. */
  const addKeys = (shard: number): void => {
    const { words } = views;
    const count = views.get(plan.newCounts + 4 * shard);
    if (count <= 0) return;
    const first = worker.newRecordsOf(shard);
    let kept = first;
    for (let record = first; record < first + count * plan.record; record += plan.record) {
      if (!adder.add(flattener.keyAt(record))) continue;
      for (let at = 0; kept < record && at < plan.record; at += 4)
        words[(kept + at) >>> 2] = words[(record + at) >>> 2] as number;
      kept += plan.record;
    }
    adder.flush();
    views.put(plan.newCounts + 4 * shard, (kept - first) / plan.record);
    worker.call.put(first, kept, shard);
  };

  return (part) => {
    worker.instance.seeGrowth();
    if (errand.kind === "addKeys") addKeys(part);
    else ({ pack, flatten, takeKeys })[errand.kind](blockAt(part));
  };
}
