import type { Memory } from "../../wasm/memory.js";
import { PAGE } from "../runtime/instance.js";
import { cell } from "./memory-map.js";

/** The least bytes of a page of the system's memory. */
const SYSTEM_PAGE = 4096;

/** The most pages: 4 GiB less one page, because the end of the memory must be an address too. */
export const PAGES = 65535;

/** A memory grows by at least this part of itself if the limit allows it. */
const GROWTH_DIVISOR = 32;

/** The memory of a shard, which any thread may grow up to a limit. */
export class ShardMemory {
  /** May be changed at any time. */
  maxBytes: number;
  readonly #memory: Memory;
  protected byteView: Uint8Array = new Uint8Array(0);
  protected wordView: Int32Array = new Int32Array(0);

  constructor(memory: Memory, maxBytes: number) {
    this.#memory = memory;
    this.maxBytes = maxBytes;
  }

  /**
   * Writes to each page of new memory. The system allocates a page at the first write. If a page is read first, the
   * system maps a shared page of zeros, and replacing that page interrupts all processors.
   */
  protected touchPages(from: number, to: number): void {
    for (let word = Math.ceil(from / 4); word < to / 4; word += SYSTEM_PAGE / 4) this.wordView[word] = 0;
  }

  /** Grows the memory to at least `bytes` bytes if the limit allows it. */
  protected growWithinLimit(bytes: number): boolean {
    this.updateViews();
    return (bytes <= this.byteView.length || bytes <= this.limit()) && this.growMemory(bytes);
  }

  /** Grows the memory to at least `bytes` bytes, and by more if the limit allows it, because growing is slow. */
  protected growMemory(bytes: number): boolean {
    this.updateViews();
    const { length } = this.byteView;
    const needed = Math.ceil((bytes - length) / PAGE);
    if (needed <= 0) return true;
    const amply = Math.floor(Math.min(length / GROWTH_DIVISOR, this.limit() - length) / PAGE);
    return (amply > needed && this.#extendBy(amply)) || this.#extendBy(needed);
  }

  #extendBy(pages: number): boolean {
    try {
      const before = this.#memory.grow(pages);
      this.#createViews();
      this.put(cell.bytes, (before + pages) * PAGE);
    } catch (error) {
      if (error instanceof RangeError) return false;
      throw error;
    }
    return true;
  }

  protected limit(): number {
    return Math.min(PAGES, Math.floor(this.maxBytes / PAGE)) * PAGE;
  }

  /** Updates the views if the memory has grown, possibly in another thread. */
  protected updateViews(): void {
    if (this.get(cell.bytes) !== this.byteView.length) this.#createViews();
  }

  #createViews(): void {
    const { buffer } = this.#memory;
    this.byteView = new Uint8Array(buffer);
    this.wordView = new Int32Array(buffer);
  }

  /** Older views of a shared memory still have the cells. Those of any other memory are empty. */
  protected get(address: number): number {
    if (this.wordView.length === 0) this.#createViews();
    return (this.wordView[address >>> 2] ?? 0) >>> 0;
  }

  protected put(address: number, value: number): void {
    this.wordView[address / 4] = value;
  }
}
