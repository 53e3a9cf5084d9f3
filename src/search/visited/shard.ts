import { copyRange, type Memory } from "../../compiler/wasm/memory.js";
import {
  asideBytes,
  bytesNeeded,
  INITIAL_SLOTS,
  MAX_LOAD,
  MIN_FACTOR,
  marksBytes,
  type Sizes,
  slotsFor,
  suffices,
} from "./growth.js";
import { BUCKET, isInline, slotBytes } from "./hash-table.js";
import { type Calls, instantiateKernel } from "./kernel.js";
import { BATCH, cell, NOTES, NOTES_BYTES, tableAfter } from "./memory-map.js";

export interface ShardPlan {
  readonly words64: number;
  /** The most bytes that it may use. */
  readonly maxBytes: number;
  /** True if several threads use it, one at a time. */
  readonly isShared: boolean;
}

/** A range of high halves of hashes, both ends included. */
export interface Range {
  readonly least: number;
  readonly greatest: number;
}

export interface TakenStates extends Range {
  readonly states: Uint8Array;
}

const PAGE = 65536;

/** The least bytes of a page of the system's memory. */
const SYSTEM_PAGE = 4096;

/** The most pages: 4 GiB less one page, because the end of the memory must be an address too. */
const PAGES = 65535;

/** A memory grows by at least this part of itself if the limit allows it. */
const GROWTH_DIVISOR = 32;

/** Initial number of records in the batch area. */
const INITIAL_RECORDS = 64;

/** Slots per call of `move`. Between two calls, the runtime can replace baseline code by optimised code. */
const SLOTS_PER_MOVE = 1 << 16;

/**
 * One shard of the visited set: an exact set of states in its own WebAssembly memory. The caller writes records to the
 * batch area, then looks them up. A record is the words of a state and one more word, which the shard does not read.
 *
 * All data of a shard is in its memory. Instances over the same memory, in several threads, are the same shard, and
 * must not be used at the same time.
 */
export class Shard {
  /** @throws RangeError if there is no memory */
  static memory({ words64, isShared }: ShardPlan): Memory {
    const initial = Math.ceil((tableAfter(words64, INITIAL_RECORDS) + INITIAL_SLOTS * slotBytes(words64)) / PAGE);
    for (let maximum = PAGES; ; maximum = Math.floor(maximum / 2)) {
      try {
        return new WebAssembly.Memory({ initial, maximum, shared: isShared });
      } catch (error) {
        if (!(error instanceof RangeError) || maximum < 2 * initial) throw error;
      }
    }
  }

  /** May be changed at any time. */
  maxBytes: number;

  readonly #words64: number;
  readonly #memory: Memory;
  readonly #call: Calls;
  #bytes: Uint8Array = new Uint8Array(0);
  #words: Int32Array = new Int32Array(0);

  constructor({ words64, maxBytes, isShared }: ShardPlan, memory: Memory) {
    this.maxBytes = maxBytes;
    this.#words64 = words64;
    this.#memory = memory;
    this.#call = instantiateKernel(words64, isShared, memory);
    if (this.#get(cell.buckets) === 0) this.#begin();
  }

  /** Number of records that fit in the batch area. */
  get room(): number {
    return this.#get(cell.room);
  }

  get size(): number {
    return this.#get(cell.size);
  }

  /** The memory of all states. If it is used for something else, the shard is lost. */
  get table(): Uint8Array {
    this.#updateViews();
    return this.#bytes.subarray(this.#get(cell.table), this.#end());
  }

  get bytes(): number {
    return this.#get(cell.bytes);
  }

  /**
   * Enlarges the batch area to at least `records` records, or to twice as many if there is memory, because the table
   * has to move. Returns false, and changes nothing, if there is no memory.
   */
  reserve(records: number): boolean {
    return records <= this.room || this.#reserve(2 * records) || this.#reserve(records);
  }

  #reserve(records: number): boolean {
    const table = this.#get(cell.table);
    const by = tableAfter(this.#words64, records) - table;
    const end = this.#end();
    if (!this.#growWithinLimit(end + by)) return false;
    this.#dropMarks();
    this.#bytes.copyWithin(table + by, table, end);
    for (const each of [cell.table, cell.tableEnd, cell.store]) this.#put(each, this.#get(each) + by);
    this.#put(cell.room, records);
    return true;
  }

  /** Returns the batch area from record `from` on. Valid until a method other than `batch` is called. */
  batch(from: number): Uint8Array {
    const record = 8 * this.#words64 + 8;
    this.#updateViews();
    return this.#bytes.subarray(BATCH + from * record, BATCH + this.room * record);
  }

  /** Copies `count` records from `words`, from the index `at` on, to the batch area, from record `first` on. */
  writeRecords(first: number, count: number, words: Int32Array, at: number): void {
    const width = 2 * this.#words64 + 2;
    this.#updateViews();
    copyRange(words, at, this.#words, BATCH / 4 + first * width, count * width);
  }

  /** Copies the first `count` records of the batch area to `words`, from the index `at` on. */
  readRecords(count: number, words: Int32Array, at: number): void {
    this.#updateViews();
    copyRange(this.#words, BATCH / 4, words, at, count * (2 * this.#words64 + 2));
  }

  /** Makes room for `states` states in total. Returns false if there is no memory for them. */
  makeRoom(states: number): boolean {
    if (this.#hasRoom(states) && this.#get(cell.marks) === 0) return true;
    const sizes = this.#sizes(states);
    const wanted = slotsFor(sizes);
    if (wanted === undefined) return false;
    this.#dropMarks();
    if (wanted !== sizes.slots && this.#grow(wanted, states)) return true;
    return suffices(sizes) && this.#growWithinLimit(this.#end(states));
  }

  /**
   * Looks up the first `count` records of the batch area, in order. Adds the new states, and moves their records to the
   * start of the area. Returns their number, or -1 if there is no memory for them; then nothing was added.
   */
  probe(count: number): number {
    if (!this.makeRoom(this.size + count)) return -1;
    this.#call.probe(count);
    return this.#get(cell.count);
  }

  fits(count: number): boolean {
    const states = this.size + count;
    return this.#hasRoom(states) || slotsFor(this.#sizes(states)) !== undefined;
  }

  /** True if nothing has to grow for this many states. */
  #hasRoom(states: number): boolean {
    const slots = this.#slots();
    if (states > slots * MAX_LOAD) return false;
    return isInline(this.#words64) || this.#end(states) + marksBytes(slots) <= this.bytes;
  }

  /** Yields all `size` states in pieces. A piece is valid until the next one is requested. */
  *save(): Generator<Uint8Array, void, undefined> {
    if (this.#get(cell.zero) !== 0) yield new Uint8Array(8 * this.#words64);
    this.#put(cell.walk, this.#get(cell.table));
    for (;;) {
      const count = this.#call.take(this.room, 1);
      if (count === 0) return;
      yield this.packed(0, count);
    }
  }

  /**
   * Adds the `size` states that another shard saved. Returns false if there is no memory for them. `take` fills its
   * argument with the next bytes.
   */
  load(size: number, take: (into: Uint8Array) => void): boolean {
    if (!this.makeRoom(this.size + size)) return false;
    for (let left = size; left > 0; ) {
      const count = Math.min(left, this.room);
      take(this.packed(0, count));
      this.#call.add(count);
      left -= count;
    }
    return true;
  }

  /** Returns the part of the batch area for `count` packed states, from state `from` on. */
  packed(from: number, count: number): Uint8Array {
    const state = 8 * this.#words64;
    this.#updateViews();
    return this.#bytes.subarray(BATCH + from * state, BATCH + (from + count) * state);
  }

  /** Clears all marks. Marks are valid until states are added. Returns false if there is no memory for them. */
  beginMarks(): boolean {
    this.#dropMarks();
    const end = Math.ceil(this.#end() / 8) * 8;
    const bytes = marksBytes(this.#slots());
    if (!this.#growMemory(end + bytes)) return false;
    this.#bytes.fill(0, end, end + bytes);
    this.#put(cell.marks, end);
    return true;
  }

  /** Marks those of the first `count` packed states in the batch area that are in the set. */
  mark(count: number): void {
    this.#call.mark(count);
  }

  /** Moves the records of unmarked states to the start, and returns their number. All states must be in the set. */
  unmarked(count: number): number {
    this.#call.unmarked(count);
    return this.#get(cell.count);
  }

  /** Makes `take` begin at the start of the table. */
  beginTaking(): void {
    this.#put(cell.walk, this.#get(cell.table));
  }

  /**
   * Returns the next `count` unmarked states, packed, and the range of their hashes. At the end it returns fewer, then
   * none. The all-zero state is not among them if states have one or two words.
   */
  take(count: number): TakenStates {
    const taken = this.#call.take(count, 0);
    return { states: this.packed(0, taken), ...this.range(taken) };
  }

  /** Returns the range of the hashes of the first `count` packed states in the batch area. */
  range(count: number): Range {
    this.#call.range(count);
    return { least: this.#get(cell.least), greatest: this.#get(cell.greatest) };
  }

  /** Removes all states that have a slot. */
  clearTable(): void {
    this.#dropMarks();
    this.#updateViews();
    this.#bytes.fill(0, this.#get(cell.table), this.#get(cell.tableEnd));
    this.#put(cell.size, this.#get(cell.zero));
    this.#put(cell.longest, 0);
  }

  /** Notes the highest 16 bits of the hashes of the first `count` records. */
  note(count: number): void {
    this.#call.note(count);
  }

  /** Returns the notes: bit n is set if n was noted. The caller may clear them. */
  get notes(): Uint8Array {
    this.#updateViews();
    return this.#bytes.subarray(NOTES, NOTES + NOTES_BYTES);
  }

  #begin(): void {
    const table = tableAfter(this.#words64, INITIAL_RECORDS);
    const end = table + INITIAL_SLOTS * slotBytes(this.#words64);
    this.#put(cell.bytes, this.#bytes.length);
    this.#put(cell.room, INITIAL_RECORDS);
    this.#put(cell.table, table);
    this.#put(cell.tableEnd, end);
    this.#put(cell.store, end);
    this.#put(cell.buckets, (INITIAL_SLOTS * slotBytes(this.#words64)) / BUCKET);
  }

  #slots(): number {
    return (this.#get(cell.buckets) * BUCKET) / slotBytes(this.#words64);
  }

  /** Returns the end of the table and the store. */
  #end(states = this.size): number {
    return isInline(this.#words64) ? this.#get(cell.tableEnd) : this.#get(cell.store) + 8 * this.#words64 * states;
  }

  #sizes(states: number): Sizes {
    const bytes = Math.max(this.#limit(), this.bytes) - this.#get(cell.table);
    const aside = asideBytes(this.#get(cell.longest), MIN_FACTOR);
    return { words64: this.#words64, slots: this.#slots(), states, bytes, aside };
  }

  #grow(slots: number, states: number): boolean {
    const words64 = this.#words64;
    const size = slotBytes(words64);
    const [table, tableEnd] = [this.#get(cell.table), this.#get(cell.tableEnd)];
    const by = slots * size - (tableEnd - table);
    const end = this.#end() + by;
    const aside = asideBytes(this.#get(cell.longest), slots / this.#slots());
    if (!this.#growWithinLimit(Math.max(end + aside, table + bytesNeeded(words64, slots, states)))) return false;
    if (!isInline(words64)) {
      const store = this.#get(cell.store);
      this.#bytes.copyWithin(store + by, store, end - by);
      this.#bytes.fill(0, tableEnd, tableEnd + by);
    } else this.#touchPages(tableEnd, tableEnd + by);
    this.#put(cell.store, this.#get(cell.store) + by);
    this.#put(cell.tableEnd, tableEnd + by);
    this.#put(cell.buckets, (slots * size) / BUCKET);
    this.#put(cell.walk, tableEnd);
    this.#put(cell.longest, 0);
    this.#put(cell.asideStart, end);
    this.#put(cell.aside, end);
    this.#put(cell.asideEnd, end + aside);
    while (this.#call.move(SLOTS_PER_MOVE) !== 0);
    this.#call.putAside();
    return true;
  }

  /**
   * Writes to each page of new memory. The system allocates a page at the first write. If a page is read first, the
   * system maps a shared page of zeros, and replacing that page interrupts all processors.
   */
  #touchPages(from: number, to: number): void {
    for (let word = Math.ceil(from / 4); word < to / 4; word += SYSTEM_PAGE / 4) this.#words[word] = 0;
  }

  /** Grows the memory to at least `bytes` bytes if the limit allows it. */
  #growWithinLimit(bytes: number): boolean {
    this.#updateViews();
    return (bytes <= this.#bytes.length || bytes <= this.#limit()) && this.#growMemory(bytes);
  }

  /** Grows the memory to at least `bytes` bytes, and by more if the limit allows it, because growing is slow. */
  #growMemory(bytes: number): boolean {
    this.#updateViews();
    const { length } = this.#bytes;
    const needed = Math.ceil((bytes - length) / PAGE);
    if (needed <= 0) return true;
    const amply = Math.floor(Math.min(length / GROWTH_DIVISOR, this.#limit() - length) / PAGE);
    return (amply > needed && this.#extendBy(amply)) || this.#extendBy(needed);
  }

  #extendBy(pages: number): boolean {
    try {
      const before = this.#memory.grow(pages);
      this.#createViews();
      this.#put(cell.bytes, (before + pages) * PAGE);
    } catch (error) {
      if (error instanceof RangeError) return false;
      throw error;
    }
    return true;
  }

  #limit(): number {
    return Math.min(PAGES, Math.floor(this.maxBytes / PAGE)) * PAGE;
  }

  #dropMarks(): void {
    const marks = this.#get(cell.marks);
    if (marks === 0) return;
    this.#updateViews();
    this.#bytes.fill(0, marks, marks + marksBytes(this.#slots()));
    this.#put(cell.marks, 0);
  }

  /** Updates the views if the memory has grown, possibly in another thread. */
  #updateViews(): void {
    if (this.#get(cell.bytes) !== this.#bytes.length) this.#createViews();
  }

  #createViews(): void {
    const { buffer } = this.#memory;
    this.#bytes = new Uint8Array(buffer);
    this.#words = new Int32Array(buffer);
  }

  /** Older views of a shared memory still have the cells. Those of any other memory are empty. */
  #get(address: number): number {
    if (this.#words.length === 0) this.#createViews();
    return (this.#words[address >>> 2] ?? 0) >>> 0;
  }

  #put(address: number, value: number): void {
    this.#words[address / 4] = value;
  }
}
