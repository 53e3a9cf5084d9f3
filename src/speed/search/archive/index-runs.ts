import { bufferFor, type Disk, type DiskFile, type OpenFile, type SharedFile, sharedFileOf } from "../storage/disk.js";

/*
 * The part of an index that is on disk: runs of entries that are sorted by their first word, a signed hash. A run is
 * merged with the one before it until that has twice its size. So there are few runs, and an entry is rewritten only a
 * logarithmic number of times (O'Neil et al., "The log-structured merge-tree", 1996).
 */

/** Words of an entry. */
export const ENTRY = 3;

/** Entries that a lookup reads at once. Memory has the first hash of each such block. */
const BLOCK = 256;
/** Entries that a merge reads at once. */
const PIECE = 32 * BLOCK;

/** Receives an entry as an index into words. Returns true if it is the wanted one. */
export type EntryTest = (words: Int32Array, at: number) => boolean;

/** A run as any thread can read it. */
export interface SharedRun {
  readonly file: SharedFile;
  readonly size: number;
  readonly firsts: Int32Array;
}

export class RunReader {
  readonly #runs: readonly Run[];
  readonly #block = new Int32Array(ENTRY * BLOCK);
  readonly #blockBytes = new Uint8Array(this.#block.buffer);

  constructor(runs: readonly SharedRun[], open: OpenFile) {
    this.#runs = runs.map(({ file, size, firsts }) => new Run(open(file), size, firsts));
  }

  /** Tests the entries with a hash, the newest first. */
  some(hash: number, isWanted: EntryTest): boolean {
    const words = this.#block;
    for (let index = this.#runs.length - 1; index >= 0; index--) {
      const run = this.#runs[index] as Run;
      const { firsts } = run;
      let block = Math.max(0, countBelow(firsts, firsts.length, 1, hash) - 1);
      for (; block < firsts.length && (firsts[block] as number) <= hash; block++) {
        const count = run.read(block * BLOCK, this.#blockBytes);
        for (let at = countBelow(words, count, ENTRY, hash); at < count && words[ENTRY * at] === hash; at++)
          if (isWanted(words, ENTRY * at)) return true;
      }
    }
    return false;
  }
}

export class IndexRuns {
  readonly #disk: Disk;
  readonly #runs: Run[] = [];

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /** Adds sorted entries. */
  add(entries: Int32Array): void {
    let run = this.#createRun(entries.length / ENTRY);
    run.append(entries);
    while ((this.#runs.at(-1)?.size ?? Infinity) < 2 * run.size) run = this.#merge(this.#runs.pop() as Run, run);
    this.#runs.push(run);
  }

  get shared(): readonly SharedRun[] {
    return this.#runs.map(({ file, size, firsts }) => ({ file: sharedFileOf(file), size, firsts }));
  }

  #createRun(size: number): Run {
    const firsts = new Int32Array(bufferFor(this.#disk, 4 * Math.ceil(size / BLOCK)));
    return new Run(this.#disk.create("index"), size, firsts);
  }

  #merge(older: Run, newer: Run): Run {
    const merged = this.#createRun(older.size + newer.size);
    const [one, other] = [new Cursor(older), new Cursor(newer)];
    const piece = new Int32Array(ENTRY * PIECE);
    for (let left = merged.size; left > 0; left -= PIECE) {
      const end = ENTRY * Math.min(left, PIECE);
      for (let at = 0; at < end; at += ENTRY) (one.hash <= other.hash ? one : other).moveTo(piece, at);
      merged.append(piece.subarray(0, end));
    }
    older.file.remove();
    newer.file.remove();
    return merged;
  }
}

class Run {
  #written = 0;

  constructor(
    readonly file: DiskFile,
    readonly size: number,
    readonly firsts: Int32Array,
  ) {}

  /** Only the last entries may end inside a block. */
  append(entries: Int32Array): void {
    const count = entries.length / ENTRY;
    for (let at = 0; at < count; at += BLOCK) this.firsts[(this.#written + at) / BLOCK] = entries[ENTRY * at] as number;
    this.file.write(4 * ENTRY * this.#written, new Uint8Array(entries.buffer, entries.byteOffset, entries.byteLength));
    this.#written += count;
  }

  /** Reads as many entries from `first` on as fit. Returns their number. */
  read(first: number, into: Uint8Array): number {
    const bytes = Math.min(into.length, 4 * ENTRY * (this.size - first));
    if (bytes > 0) this.file.read(4 * ENTRY * first, bytes < into.length ? into.subarray(0, bytes) : into);
    return bytes / (4 * ENTRY);
  }
}

class Cursor {
  /** Of the next entry. Infinite at the end. */
  hash = Number.POSITIVE_INFINITY;
  readonly #run: Run;
  readonly #words = new Int32Array(ENTRY * PIECE);
  #read = 0;
  #at = 0;
  #end = 0;

  constructor(run: Run) {
    this.#run = run;
    this.#fill();
  }

  moveTo(into: Int32Array, to: number): void {
    const words = this.#words;
    for (let word = 0; word < ENTRY; word++) into[to + word] = words[this.#at++] as number;
    if (this.#at < this.#end) this.hash = words[this.#at] as number;
    else this.#fill();
  }

  #fill(): void {
    const count = this.#run.read(this.#read, new Uint8Array(this.#words.buffer));
    this.#read += count;
    this.#at = 0;
    this.#end = ENTRY * count;
    this.hash = count > 0 ? (this.#words[0] as number) : Number.POSITIVE_INFINITY;
  }
}

/** Returns how many of `count` ascending numbers, `stride` words apart, are less than a hash. */
function countBelow(words: Int32Array, count: number, stride: number, hash: number): number {
  let low = 0;
  for (let high = count; low < high;) {
    const middle = (low + high) >>> 1;
    if ((words[stride * middle] as number) < hash) low = middle + 1;
    else high = middle;
  }
  return low;
}
