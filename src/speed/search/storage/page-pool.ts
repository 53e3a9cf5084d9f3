import type { Disk, DiskFile } from "./disk.js";

/*
 * A buffer pool: frames of memory for the pages of lists (paged-list.ts). If no more memory is to be had, a page that
 * was not used lately moves to a file, and its frame is reused. The clock algorithm chooses it (F. J. Corbató, "A
 * paging experiment with the Multics system", 1968). A list does not record its accesses. Instead, the hand of the
 * clock unmaps each page that it passes, and evicts those that no access has mapped again since its previous round.
 */

export const PAGE_BITS = 14;
export const PAGE_BYTES = 1 << PAGE_BITS;

/** The memory and the disk of a pool. A chunk consists of whole pages. */
export interface PageSource {
  readonly disk: Disk | undefined;
  /** Returns more memory, or undefined if there is none for a pool that holds this many bytes. */
  take(held: number): Uint8Array | undefined;
  give(chunk: Uint8Array): void;
}

export interface PageOwner {
  /** Makes the next access to the page call `PagePool.touch`. */
  unmap(page: number): void;
  /** Receives the slot of an unmapped page that has lost its frame. */
  onEvict(page: number, slot: number): void;
}

/** The slot of a page that was never written to the file. */
export const NO_SLOT = -1;

export class Frame {
  readonly words: Uint32Array;
  owner: PageOwner | undefined;
  page = 0;
  /** The position of the page in the file, in pages. */
  slot = NO_SLOT;
  isDirty = false;
  isMapped = false;

  constructor(readonly bytes: Uint8Array) {
    this.words = new Uint32Array(bytes.buffer, bytes.byteOffset, PAGE_BYTES / 4);
  }
}

const UNBOUNDED: PageSource = { disk: undefined, take: () => new Uint8Array(PAGE_BYTES), give: () => {} };

/** Evictions between two requests for more memory. */
const EVICTIONS_PER_REQUEST = 64;

export class PagePool {
  readonly #source: PageSource;
  #chunks: Uint8Array[] = [];
  #frames: Frame[] = [];
  #freeFrames: Frame[] = [];
  #hand = 0;
  #evictionsLeft = 0;
  #file: DiskFile | undefined;
  #slots = 0;
  readonly #freeSlots: number[] = [];

  constructor(source = UNBOUNDED) {
    this.#source = source;
  }

  /** Bytes in memory. */
  get bytes(): number {
    return this.#frames.length * PAGE_BYTES;
  }

  /**
   * Returns a frame with the content of a slot. For `NO_SLOT`, its content is arbitrary.
   *
   * @throws DiskError; RangeError if there is neither memory nor a disk
   */
  load(owner: PageOwner, page: number, slot: number): Frame {
    const frame = this.#freeFrames.at(-1) ?? this.#addFreeFrame();
    if (slot !== NO_SLOT) this.#file?.read(slot * PAGE_BYTES, frame.bytes);
    this.#freeFrames.pop();
    frame.owner = owner;
    frame.page = page;
    frame.slot = slot;
    frame.isDirty = false;
    return frame;
  }

  touch(frame: Frame, isWrite: boolean): void {
    frame.isMapped = true;
    frame.isDirty ||= isWrite;
  }

  /** Discards a page, given by its frame or its slot. */
  discard(place: Frame | number): void {
    const slot = typeof place === "number" ? place : place.slot;
    if (slot !== NO_SLOT) this.#freeSlots.push(slot);
    if (typeof place !== "number") this.#free(place);
  }

  /**
   * Moves all pages to disk, and returns all memory to the source. Without a disk, does so only if there are no pages.
   *
   * @throws DiskError
   */
  spill(): void {
    if (this.#source.disk === undefined && this.#freeFrames.length < this.#frames.length) return;
    for (const frame of this.#frames) if (frame.owner !== undefined) this.#evict(frame);
    for (const chunk of this.#chunks) this.#source.give(chunk);
    this.#chunks = [];
    this.#frames = [];
    this.#freeFrames = [];
    this.#evictionsLeft = 0;
  }

  #addFreeFrame(): Frame {
    if (this.#evictionsLeft === 0) this.#grow();
    const free = this.#freeFrames.at(-1);
    if (free !== undefined) return free;
    const victim = this.#findVictim();
    this.#evict(victim);
    this.#evictionsLeft = (this.#evictionsLeft || EVICTIONS_PER_REQUEST) - 1;
    return victim;
  }

  #grow(): void {
    const chunk = this.#source.take(this.bytes);
    if (chunk === undefined) return;
    this.#chunks.push(chunk);
    for (let end = chunk.length; end > 0; end -= PAGE_BYTES) {
      const frame = new Frame(chunk.subarray(end - PAGE_BYTES, end));
      this.#frames.push(frame);
      this.#freeFrames.push(frame);
    }
  }

  #findVictim(): Frame {
    for (;;) {
      this.#hand = this.#hand + 1 < this.#frames.length ? this.#hand + 1 : 0;
      const frame = this.#frames[this.#hand];
      if (frame === undefined || this.#source.disk === undefined) throw new RangeError("no memory left");
      if (!frame.isMapped) return frame;
      frame.isMapped = false;
      frame.owner?.unmap(frame.page);
    }
  }

  /** If the disk fails, the page keeps its frame. */
  #evict(frame: Frame): void {
    if (frame.isDirty) {
      this.#file ??= this.#source.disk?.create("graph");
      if (frame.slot === NO_SLOT) frame.slot = this.#freeSlots.pop() ?? this.#slots++;
      this.#file?.write(frame.slot * PAGE_BYTES, frame.bytes);
    }
    frame.owner?.unmap(frame.page);
    frame.owner?.onEvict(frame.page, frame.slot);
    this.#free(frame);
  }

  #free(frame: Frame): void {
    frame.owner = undefined;
    this.#freeFrames.push(frame);
  }
}
