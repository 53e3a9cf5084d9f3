import { type Frame, NO_SLOT, PAGE_BITS, type PageOwner, PagePool } from "./page-pool.js";

/*
 * Lists of numbers with random access that may exceed memory. Their pages are in a pool (page-pool.ts), and take no
 * room until they are used. Every access may throw a `DiskError`, or a `RangeError` if there is neither memory nor a
 * disk.
 */

/** Owns lists, and other arenas, so that they are released together. */
export class Arena {
  readonly pool: PagePool;
  readonly #parent: Arena | undefined;
  readonly #owned = new Set<{ release(): void }>();

  constructor(within: PagePool | Arena = new PagePool()) {
    this.pool = within instanceof Arena ? within.pool : within;
    this.#parent = within instanceof Arena ? within : undefined;
    this.#parent?.add(this);
  }

  add(item: { release(): void }): void {
    this.#owned.add(item);
  }

  /** Returns the pages of all lists to the pool. Neither the arena nor the lists may be used afterwards. */
  release(): void {
    for (const item of this.#owned) item.release();
    this.#owned.clear();
    if (this.#parent !== undefined) this.#parent.#owned.delete(this);
  }

  /** Runs work with an arena that is released at its end. */
  *during<T>(work: (arena: Arena) => Generator<undefined, T>): Generator<undefined, T> {
    const arena = new Arena(this);
    try {
      return yield* work(arena);
    } finally {
      arena.release();
    }
  }
}

/** Indices have 32 bits. */
const MAX_LENGTH = 2 ** 32;

type Items = Uint8Array | Uint32Array | Int32Array;

export abstract class PagedList<Page extends Items = Items> implements PageOwner {
  /** May be changed. An item that was cut off keeps its value. */
  length = 0;
  /** The mapped pages. A page is writable only if the pool has noted that it changes. */
  protected readonly readable: (Page | undefined)[] = [undefined];
  protected readonly writable: (Page | undefined)[] = [undefined];
  /** The frame of each page, or its slot. */
  readonly #places: (Frame | number)[] = [NO_SLOT];
  readonly #pool: PagePool;
  readonly #initial: number;

  /** @param initial the value of items that were never set */
  constructor(arena = new Arena(), length = 0, initial = 0) {
    if (length > MAX_LENGTH) throw new RangeError("more memory than an index reaches");
    this.#pool = arena.pool;
    this.#initial = initial;
    this.length = length;
    arena.add(this);
  }

  /** The index must not be negative. */
  abstract at(index: number): number;
  abstract set(index: number, item: number): void;
  /** The binary logarithm of the number of items in a page. */
  protected abstract get bits(): number;
  protected abstract pageOf(frame: Frame): Page;

  write(first: number, items: Items): void {
    this.#eachPiece(first, items.length, true, (piece, at) => piece.set(items.subarray(at, at + piece.length)));
  }

  append(items: Items): void {
    this.write(this.length, items);
    this.length += items.length;
  }

  /** Fills `into` with the items from the index `first` on. */
  read(first: number, into: Items): void {
    this.#eachPiece(first, into.length, false, (piece, at) => into.set(piece, at));
  }

  *[Symbol.iterator](): Iterator<number> {
    for (let index = 0; index < this.length; index++) yield this.at(index);
  }

  release(): void {
    for (const place of this.#places) this.#pool.discard(place);
    for (const table of [this.#places, this.readable, this.writable]) table.length = 0;
  }

  unmap(page: number): void {
    this.readable[page] = undefined;
    this.writable[page] = undefined;
  }

  onEvict(page: number, slot: number): void {
    this.#places[page] = slot;
  }

  /** Returns a page, which is valid until the next access to any list of the pool. */
  protected map(page: number, isWrite: boolean): Page {
    if (page >= this.#places.length) this.#addPages(page);
    const place = this.#places[page] ?? NO_SLOT;
    const frame = typeof place === "number" ? this.#pool.load(this, page, place) : place;
    const items = this.pageOf(frame);
    if (place === NO_SLOT) items.fill(this.#initial);
    this.#pool.touch(frame, isWrite);
    this.#places[page] = frame;
    this.readable[page] = items;
    if (isWrite) this.writable[page] = items;
    return items;
  }

  #addPages(last: number): void {
    if (this.#places.length === 0) throw new Error("internal error: a list that was released");
    if (last === (MAX_LENGTH - 1) >>> this.bits) throw new RangeError("more memory than an index reaches");
    while (this.#places.length <= last) {
      this.#places.push(NO_SLOT);
      this.readable.push(undefined);
      this.writable.push(undefined);
    }
  }

  #eachPiece(first: number, count: number, isWrite: boolean, visit: (piece: Items, at: number) => void): void {
    const { bits } = this;
    for (let at = 0; at < count;) {
      const from = (first + at) & ((1 << bits) - 1);
      const piece = this.map((first + at) >>> bits, isWrite).subarray(from, from + count - at);
      visit(piece, at);
      at += piece.length;
    }
  }
}

/*
 * Each kind of list has its own accessors, so that the runtime compiles them for one kind of page. They have the size
 * of a page, 2^14 bytes, as literals: a constant of the module would be loaded at each access.
 */

/** Numbers in 0..2^32-1. */
export class Numbers extends PagedList<Uint32Array> {
  static from(items: Iterable<number>, arena?: Arena): Numbers {
    const list = new Numbers(arena);
    for (const item of items) list.push(item);
    return list;
  }

  at(index: number): number {
    const page = index >>> 12;
    return (this.readable[page] ?? this.map(page, false))[index & 0xfff] ?? 0;
  }

  set(index: number, item: number): void {
    const page = index >>> 12;
    (this.writable[page] ?? this.map(page, true))[index & 0xfff] = item;
  }

  push(item: number): void {
    this.set(this.length++, item);
  }

  pop(): number {
    return this.at(--this.length);
  }

  protected get bits(): number {
    return PAGE_BITS - 2;
  }

  protected pageOf({ words }: Frame): Uint32Array {
    return words;
  }
}

/** Numbers in 0..255. */
export class Bytes extends PagedList<Uint8Array> {
  at(index: number): number {
    const page = index >>> 14;
    return (this.readable[page] ?? this.map(page, false))[index & 0x3fff] ?? 0;
  }

  set(index: number, item: number): void {
    const page = index >>> 14;
    (this.writable[page] ?? this.map(page, true))[index & 0x3fff] = item;
  }

  protected get bits(): number {
    return PAGE_BITS;
  }

  protected pageOf({ bytes }: Frame): Uint8Array {
    return bytes;
  }
}

/** Consecutive items of a list, without a copy. */
export class Slice {
  readonly length: number;
  readonly #list: Numbers;
  readonly #first: number;

  constructor(list: Numbers, first = 0, end = list.length) {
    this.#list = list;
    this.#first = first;
    this.length = end - first;
  }

  at(index: number): number {
    return this.#list.at(this.#first + index);
  }

  set(index: number, item: number): void {
    this.#list.set(this.#first + index, item);
  }

  some(isWanted: (item: number) => boolean): boolean {
    for (let index = 0; index < this.length; index++) if (isWanted(this.at(index))) return true;
    return false;
  }

  /** Appends the wanted items to another list, and returns them there. */
  copyTo(list: Numbers, isWanted: (item: number) => boolean = () => true): Slice {
    const first = list.length;
    for (let index = 0; index < this.length; index++) if (isWanted(this.at(index))) list.push(this.at(index));
    return new Slice(list, first);
  }
}
