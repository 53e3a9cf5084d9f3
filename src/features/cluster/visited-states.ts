import { Words } from "../../speed/search/runtime/word-list.js";
import type { Disk, DiskFile } from "../../speed/search/storage/disk.js";
import { Runs } from "../../speed/search/visited/disk-runs.js";
import { Shard } from "../../speed/search/visited/shard.js";
import { bytesOf, hashAt, isSameAt, KEY } from "../../speed/search/words.js";

/*
 * The visited states of one partition, compared in full. What does not fit into memory moves to a local disk. A state
 * that `add` takes for new is then only a candidate, until `dropKnown` has read the disk (delayed duplicate detection).
 */

export interface VisitedStates {
  readonly bytes: number;
  readonly hasSpilled: boolean;
  maxBytes: number;
  /** Adds the states of at most `MAX_RECORDS` records, and appends the new records to `fresh`. False if it is full. */
  add(records: Words, count: number, fresh: Words): boolean;
  /** Removes the records whose states are on the disk. They are all that `add` has appended since the last call. */
  dropKnown(fresh: Words): void;
  /** Moves all states to the disk. Returns false if there are none, or there is no disk. */
  spill(): boolean;
}

/** A partition does not fit into memory, and may not use a disk. */
export class PartitionFull extends Error {}

export const MAX_RECORDS = 1 << 12;

export function visitedStates(
  { width, isKeyed }: { readonly width: number; readonly isKeyed: boolean },
  maxBytes: number,
  disk: Disk | undefined,
): VisitedStates {
  const visited = width === 0 ? new FlatStates(isKeyed ? KEY : 0, disk) : new PackedStates(width, disk);
  visited.maxBytes = maxBytes;
  return visited;
}

/** The memory of WebAssembly ends at 4 GiB, and an index into an array of words has 31 bits. */
const MAX_BYTES = 3 * 2 ** 30;

class PackedStates implements VisitedStates {
  maxBytes = 0;
  readonly #shard: Shard;
  readonly #runs: Runs | undefined;
  readonly #record: number;

  constructor(width: number, disk: Disk | undefined) {
    // Shared memory does not detach its buffer when it grows, which would slow down all typed arrays.
    const plan = { words64: width / 2, maxBytes: MAX_BYTES, isShared: true };
    this.#shard = new Shard(plan, Shard.memory(plan));
    this.#record = width + 2;
    if (!this.#shard.reserve(MAX_RECORDS)) throw new RangeError("no memory for a partition");
    this.#runs = disk && new Runs(this.#shard, disk, "partition");
  }

  get bytes(): number {
    return this.#shard.bytes;
  }

  get hasSpilled(): boolean {
    return (this.#runs?.length ?? 0) > 0;
  }

  add(records: Words, count: number, fresh: Words): boolean {
    const shard = this.#shard;
    shard.maxBytes = shard.size <= 1 ? MAX_BYTES : Math.min(this.maxBytes, MAX_BYTES);
    if (!shard.makeRoom(shard.size + count)) return false;
    shard.writeRecords(0, count, records.array, 0);
    const found = shard.probe(count);
    if (this.hasSpilled) shard.note(found);
    shard.readRecords(found, fresh.reserve(found * this.#record), fresh.length);
    fresh.length += found * this.#record;
    return true;
  }

  dropKnown(fresh: Words): void {
    if (!this.hasSpilled || fresh.length === 0) return;
    const [shard, record] = [this.#shard, this.#record];
    const { array, length } = fresh;
    this.#runs?.mark();
    fresh.length = 0;
    for (let at = 0; at < length; at += MAX_RECORDS * record) {
      const count = Math.min(MAX_RECORDS, (length - at) / record);
      shard.writeRecords(0, count, array, at);
      const found = shard.unmarked(count);
      shard.readRecords(found, array, fresh.length);
      fresh.length += found * record;
    }
  }

  spill(): boolean {
    if (this.#runs === undefined || this.#shard.size <= 1) return false;
    // All hashes count as noted, so that no state is written twice.
    this.#shard.noteAll();
    this.#runs.mark();
    this.#runs.spill();
    return true;
  }
}

const PAGE_BITS = 16;
const FIRST_SLOTS = 1 << 10;
/** Set in the first word of a stored state that is also on the disk. */
const MARK = 1 << 30;

/** States of varying length, or only their keys, in pages. A slot is the hash of a state, and its place plus one. */
class FlatStates implements VisitedStates {
  maxBytes = 0;
  /** The index in a record of the part that is stored. */
  readonly #key: number;
  readonly #disk: Disk | undefined;
  #file: DiskFile | undefined;
  /** The words of each page on the disk. */
  readonly #spilled: number[] = [];
  #slots = new Int32Array(2 * FIRST_SLOTS);
  #size = 0;
  readonly #pages: Words[] = [];
  /** The number of pages in use, and the bytes of these. */
  #used = 0;
  #usedBytes = 0;

  constructor(key: number, disk: Disk | undefined) {
    this.#key = key;
    this.#disk = disk;
  }

  get bytes(): number {
    return this.#slots.byteLength + this.#pages.reduce((sum, { array }) => sum + array.byteLength, 0);
  }

  get hasSpilled(): boolean {
    return this.#spilled.length > 0;
  }

  add({ array, length }: Words, count: number, fresh: Words): boolean {
    let words = this.#slots.length;
    while (8 * (this.#size + count) > 3 * words) words *= 2;
    const needed = this.#usedBytes + 4 * length + (words > this.#slots.length ? 6 : 4) * words;
    if (this.#size > 0 && needed > Math.min(this.maxBytes, MAX_BYTES)) return false;
    if (words > this.#slots.length) this.#grow(words);
    const slots = this.#slots;
    for (let at = 0; at < length; at += (array[at] as number) + 2) {
      const key = at + this.#key;
      const size = array[key] as number;
      const hash = hashAt(array, key, size);
      const slot = this.#find(array, key, size, hash);
      if (slots[slot + 1] !== 0) continue;
      slots[slot] = hash;
      slots[slot + 1] = this.#store(array, key, size) + 1;
      this.#size += 1;
      fresh.append(array, at, (array[at] as number) + 2);
    }
    return true;
  }

  dropKnown(fresh: Words): void {
    if (!this.hasSpilled || fresh.length === 0) return;
    const buffer = new Words();
    let position = 0;
    for (const length of this.#spilled) {
      const page = buffer.reserve(length);
      this.#file?.read(position, bytesOf(page.subarray(0, length)));
      position += 4 * length;
      for (let at = 0; at < length; at += page[at] as number) this.#firstWord(page, at, MARK);
    }
    const { array, length } = fresh;
    fresh.length = 0;
    for (let at = 0, size = 0; at < length; at += size) {
      size = (array[at] as number) + 2;
      if ((this.#firstWord(array, at + this.#key, 0) & MARK) === 0) fresh.append(array, at, size);
    }
  }

  spill(): boolean {
    if (this.#disk === undefined || this.#size === 0) return false;
    this.#file ??= this.#disk.create("partition");
    let position = 4 * this.#spilled.reduce((sum, length) => sum + length, 0);
    for (const page of this.#pages.slice(0, this.#used)) {
      const { array, length } = page;
      page.length = 0;
      for (let at = 0, size = 0; at < length; at += size) {
        size = (array[at] as number) & ~MARK;
        if (size === array[at]) page.append(array, at, size);
      }
      this.#file.write(position, bytesOf(page.used));
      position += 4 * page.length;
      this.#spilled.push(page.length);
      page.length = 0;
    }
    this.#slots.fill(0);
    this.#size = this.#used = this.#usedBytes = 0;
    return true;
  }

  /** Adds bits to the first word of a stored state, and returns that word. Returns 0 if the state is not there. */
  #firstWord(words: Int32Array, at: number, bits: number): number {
    const size = words[at] as number;
    const place = (this.#slots[this.#find(words, at, size, hashAt(words, at, size)) + 1] as number) - 1;
    if (place < 0) return 0;
    const { array } = this.#pages[place >> PAGE_BITS] as Words;
    const start = place & ((1 << PAGE_BITS) - 1);
    array[start] = (array[start] as number) | bits;
    return array[start] as number;
  }

  /** Returns the slot of a state, or the free one where it belongs. */
  #find(words: Int32Array, at: number, size: number, hash: number): number {
    const slots = this.#slots;
    const mask = slots.length - 1;
    for (let slot = homeOf(hash, mask); ; slot = (slot + 2) & mask) {
      const place = (slots[slot + 1] as number) - 1;
      if (place < 0) return slot;
      if (slots[slot] !== hash) continue;
      const { array } = this.#pages[place >> PAGE_BITS] as Words;
      const start = place & ((1 << PAGE_BITS) - 1);
      if (((array[start] as number) & ~MARK) === size && isSameAt(array, start + 1, words, at + 1, size - 1))
        return slot;
    }
  }

  #store(words: Int32Array, at: number, size: number): number {
    let page = this.#pages[this.#used - 1];
    if (page === undefined || page.length + size > 1 << PAGE_BITS) {
      page = this.#pages[this.#used] ?? new Words();
      this.#pages[this.#used++] = page;
      // The first page grows with the partition.
      const words = Math.max(size, 1 << PAGE_BITS);
      if (this.#used > 1 && page.array.length < words) page.array = new Int32Array(words);
      this.#usedBytes += 4 * words;
    }
    page.append(words, at, size);
    return ((this.#used - 1) << PAGE_BITS) + page.length - size;
  }

  #grow(words: number): void {
    const old = this.#slots;
    const slots = new Int32Array(words);
    for (let at = 0; at < old.length; at += 2) {
      if (old[at + 1] === 0) continue;
      let slot = homeOf(old[at] as number, words - 1);
      while (slots[slot + 1] !== 0) slot = (slot + 2) & (words - 1);
      slots[slot] = old[at] as number;
      slots[slot + 1] = old[at + 1] as number;
    }
    this.#slots = slots;
  }
}

/** The high bits of a hash are the same in a whole partition. */
export function homeOf(hash: number, mask: number): number {
  return ((hash ^ (hash >>> 16)) << 1) & mask;
}
