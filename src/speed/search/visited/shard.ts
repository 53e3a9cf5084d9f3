import { copyRange, type Memory } from "../../wasm/memory.js";
import { createTableMemory, PAGE } from "../runtime/instance.js";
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
import { PAGES, ShardMemory } from "./shard-memory.js";

export interface ShardPlan {
  readonly words64: number;
  /** The first words, if only they identify a state. */
  readonly keyWords64?: number | undefined;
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

/** Initial number of records in the batch area. */
const INITIAL_RECORDS = 64;

/** The table stays aligned. */
const FILTER_UNIT = 4096;

/** Slots per call of `move`. Between two calls, the runtime can replace baseline code by optimised code. */
const SLOTS_PER_MOVE = 1 << 16;

/**
 * One shard of the visited set: an exact set of states in its own WebAssembly memory. The caller writes records to the
 * batch area, then looks them up. A record is the words of a state and one more word, which the shard does not read.
 *
 * All data of a shard is in its memory. Instances over the same memory, in several threads, are the same shard, and
 * must not be used at the same time.
 */
export class Shard extends ShardMemory {
  /** @throws RangeError if there is no memory */
  static memory({ words64, isShared }: ShardPlan): Memory {
    const initial = Math.ceil((tableAfter(words64, INITIAL_RECORDS) + INITIAL_SLOTS * slotBytes(words64)) / PAGE);
    return createTableMemory(initial, PAGES, isShared);
  }

  readonly keyWords64: number;
  readonly #words64: number;
  readonly #call: Calls;

  constructor({ words64, keyWords64 = words64, maxBytes, isShared }: ShardPlan, memory: Memory) {
    super(memory, maxBytes);
    this.#words64 = words64;
    this.keyWords64 = keyWords64;
    this.#call = instantiateKernel(words64, isShared, memory, keyWords64);
    if (this.get(cell.buckets) === 0) this.#begin();
  }

  /** Number of records that fit in the batch area. */
  get room(): number {
    return this.get(cell.room);
  }

  get stateBytes(): number {
    return 8 * this.#words64;
  }

  get size(): number {
    return this.get(cell.size);
  }

  /** The memory of all states. If it is used for something else, the shard is lost. */
  get table(): Uint8Array {
    this.updateViews();
    return this.byteView.subarray(this.get(cell.table), this.#end());
  }

  get bytes(): number {
    return this.get(cell.bytes);
  }

  /**
   * Enlarges the batch area to at least `records` records, or to twice as many if there is memory, because the table
   * has to move. Returns false, and changes nothing, if there is no memory.
   */
  reserve(records: number): boolean {
    return records <= this.room || this.#reserve(2 * records) || this.#reserve(records);
  }

  #reserve(records: number): boolean {
    const by = tableAfter(this.#words64, records) - this.#filterStart;
    if (!this.growWithinLimit(this.#end() + by)) return false;
    this.#moveUp(by);
    this.put(cell.room, records);
    return true;
  }

  get #filterStart(): number {
    return this.get(cell.table) - this.get(cell.filterBytes);
  }

  /** Moves all areas behind the batch. */
  #moveUp(by: number): void {
    this.#dropMarks();
    this.byteView.copyWithin(this.#filterStart + by, this.#filterStart, this.#end());
    for (const each of [cell.table, cell.tableEnd, cell.store]) this.put(each, this.get(each) + by);
  }

  /** Gives an empty shard a filter, with which `mark` skips most states that are no candidates. */
  addFilter(): void {
    const marks = marksBytes(this.#slots());
    const bytes = FILTER_UNIT * Math.ceil(marks / FILTER_UNIT);
    // At the end of its addresses, a shard can do without a filter, but not without marks.
    if (this.get(cell.filterBytes) > 0 || !this.growMemory(this.#end() + bytes + marks)) return;
    this.#moveUp(bytes);
    this.put(cell.filterBytes, bytes);
    this.noteAll(false);
  }

  /** Notes all hashes, or none. */
  noteAll(isNoted = true): void {
    this.notes.fill(isNoted ? 255 : 0);
    this.wordView.fill(isNoted ? -1 : 0, this.#filterStart / 4, this.get(cell.table) / 4);
  }

  /** Returns the batch area from record `from` on. Valid until a method other than `batch` is called. */
  batch(from: number): Uint8Array {
    const record = 8 * this.#words64 + 8;
    this.updateViews();
    return this.byteView.subarray(BATCH + from * record, BATCH + this.room * record);
  }

  /** Copies `count` records from `words`, from the index `at` on, to the batch area, from record `first` on. */
  writeRecords(first: number, count: number, words: Int32Array, at: number): void {
    const width = 2 * this.#words64 + 2;
    this.updateViews();
    copyRange(words, at, this.wordView, BATCH / 4 + first * width, count * width);
  }

  /** Copies the first `count` records of the batch area to `words`, from the index `at` on. */
  readRecords(count: number, words: Int32Array, at: number): void {
    this.updateViews();
    copyRange(this.wordView, BATCH / 4, words, at, count * (2 * this.#words64 + 2));
  }

  /** Makes room for `states` states in total. Returns false if there is no memory for them. */
  makeRoom(states: number): boolean {
    if (states <= this.size + this.spare) return true;
    const sizes = this.#sizes(states);
    const wanted = slotsFor(sizes);
    if (wanted === undefined) return false;
    this.#dropMarks();
    if (wanted !== sizes.slots && this.#grow(wanted, states)) return true;
    return suffices(sizes) && this.growWithinLimit(this.#end(states));
  }

  /**
   * Looks up the first `count` records of the batch area, in order. Adds the new states, and moves their records to the
   * start of the area. Returns their number, or -1 if there is no memory for them; then nothing was added.
   */
  probe(count: number): number {
    if (!this.makeRoom(this.size + count)) return -1;
    this.#call.probe(count);
    return this.get(cell.count);
  }

  /** Like `probe`, for at most `spare` records at the index `from` of `words`. Copies the new ones to `to`. */
  probeFew(words: Int32Array, from: number, count: number, to: number): number {
    const width = 2 * this.#words64 + 2;
    copyRange(words, from, this.wordView, BATCH / 4, count * width);
    this.#call.probe(count);
    const found = this.get(cell.count);
    copyRange(this.wordView, BATCH / 4, words, to, found * width);
    return found;
  }

  fits(count: number): boolean {
    return count <= this.spare || slotsFor(this.#sizes(this.size + count)) !== undefined;
  }

  /** How many states can be added before something has to grow, or marks have to be dropped. */
  get spare(): number {
    this.updateViews();
    const slots = this.#slots();
    const inTable = this.get(cell.marks) === 0 ? slots * MAX_LOAD - this.size : -Infinity;
    const inStore = (this.bytes - this.#end() - marksBytes(slots)) / (8 * this.#words64);
    return Math.floor(isInline(this.#words64) ? inTable : Math.min(inTable, inStore));
  }

  /** Yields all `size` states in pieces. A piece is valid until the next one is requested. */
  *save(): Generator<Uint8Array, void, undefined> {
    if (this.get(cell.zero) !== 0) yield new Uint8Array(8 * this.#words64);
    this.put(cell.walk, this.get(cell.table));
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
    for (let left = size; left > 0;) {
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
    this.updateViews();
    return this.byteView.subarray(BATCH + from * state, BATCH + (from + count) * state);
  }

  /** Clears all marks. Marks are valid until states are added. Returns false if there is no memory for them. */
  beginMarks(): boolean {
    this.#dropMarks();
    const end = Math.ceil(this.#end() / 8) * 8;
    const bytes = marksBytes(this.#slots());
    if (!this.growMemory(end + bytes)) return false;
    this.byteView.fill(0, end, end + bytes);
    this.put(cell.marks, end);
    return true;
  }

  /** Marks those of the first `count` packed states in the batch area that are in the set, at least the noted ones. */
  mark(count: number): void {
    this.#call.mark(this.get(cell.filterBytes) === 0 ? count : this.#call.keepNoted(count));
  }

  /** Moves the records of unmarked states to the start, and returns their number. All states must be in the set. */
  unmarked(count: number): number {
    this.#requireMarks();
    this.#call.unmarked(count);
    return this.get(cell.count);
  }

  /** Makes `take` begin at the start of the table. */
  beginTaking(): void {
    this.#requireMarks();
    this.put(cell.walk, this.get(cell.table));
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
    return { least: this.get(cell.least), greatest: this.get(cell.greatest) };
  }

  /** Removes all states that have a slot. */
  clearTable(): void {
    this.#dropMarks();
    this.updateViews();
    this.byteView.fill(0, this.get(cell.table), this.get(cell.tableEnd));
    this.put(cell.size, this.get(cell.zero));
    this.put(cell.longest, 0);
  }

  /** Notes the hashes of the first `count` records. */
  note(count: number): void {
    this.#call.note(count);
  }

  /** Returns the notes: bit n is set if a noted hash begins with the 16 bits n. */
  get notes(): Uint8Array {
    this.updateViews();
    return this.byteView.subarray(NOTES, NOTES + NOTES_BYTES);
  }

  #begin(): void {
    const table = tableAfter(this.#words64, INITIAL_RECORDS);
    const end = table + INITIAL_SLOTS * slotBytes(this.#words64);
    this.put(cell.bytes, this.byteView.length);
    this.put(cell.room, INITIAL_RECORDS);
    this.put(cell.table, table);
    this.put(cell.tableEnd, end);
    this.put(cell.store, end);
    this.put(cell.buckets, (INITIAL_SLOTS * slotBytes(this.#words64)) / BUCKET);
  }

  #slots(): number {
    return (this.get(cell.buckets) * BUCKET) / slotBytes(this.#words64);
  }

  /** Returns the end of the table and the store. */
  #end(states = this.size): number {
    return isInline(this.#words64) ? this.get(cell.tableEnd) : this.get(cell.store) + 8 * this.#words64 * states;
  }

  #sizes(states: number): Sizes {
    const bytes = Math.max(this.limit(), this.bytes) - this.get(cell.table);
    const aside = asideBytes(this.get(cell.longest), MIN_FACTOR);
    return { words64: this.#words64, slots: this.#slots(), states, bytes, aside };
  }

  #grow(slots: number, states: number): boolean {
    const words64 = this.#words64;
    const size = slotBytes(words64);
    const [table, tableEnd] = [this.get(cell.table), this.get(cell.tableEnd)];
    const by = slots * size - (tableEnd - table);
    const end = this.#end() + by;
    const aside = asideBytes(this.get(cell.longest), slots / this.#slots());
    if (!this.growWithinLimit(Math.max(end + aside, table + bytesNeeded(words64, slots, states)))) return false;
    if (!isInline(words64)) {
      const store = this.get(cell.store);
      this.byteView.copyWithin(store + by, store, end - by);
      this.byteView.fill(0, tableEnd, tableEnd + by);
    } else this.touchPages(tableEnd, tableEnd + by);
    this.put(cell.store, this.get(cell.store) + by);
    this.put(cell.tableEnd, tableEnd + by);
    this.put(cell.buckets, (slots * size) / BUCKET);
    this.put(cell.walk, tableEnd);
    this.put(cell.longest, 0);
    this.put(cell.asideStart, end);
    this.put(cell.aside, end);
    this.put(cell.asideEnd, end + aside);
    while (this.#call.move(SLOTS_PER_MOVE) !== 0);
    this.#call.putAside();
    return true;
  }

  #requireMarks(): void {
    if (this.get(cell.marks) === 0) throw new Error("internal error: the shard has no marks");
  }

  #dropMarks(): void {
    const marks = this.get(cell.marks);
    if (marks === 0) return;
    this.updateViews();
    this.byteView.fill(0, marks, marks + marksBytes(this.#slots()));
    this.put(cell.marks, 0);
  }
}
