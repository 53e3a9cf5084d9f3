import type { Disk, DiskFile } from "../storage/disk.js";
import type { Range, Shard, TakenStates } from "./shard.js";

/*
 * The part of a shard that does not fit in memory (see docs/internals/visited-set.md), with delayed duplicate detection
 * (Stern & Dill 1998; Korf 2003; Munagala & Ranade 1999). `mark` reads all runs, and marks their states in the shard.
 * Candidates without a mark are new. All candidates must be resolved at the end of a level, and before the shard is
 * emptied again.
 *
 * A run has the order of the shard's slots, which is nearly that of hashes. So a run and the shard are read from start
 * to end together, and both stay in the caches. A run from a saved search consists of several such pieces. Marked
 * states are not written again, so runs have no state in common. A block of a run is read only if a candidate has a
 * hash in the block's range.
 */

/** Approximate bytes of a block. */
const BLOCK = 1 << 14;

/** Approximate number of packed states per read. */
const READ = 1 << 13;

interface Run {
  readonly file: DiskFile;
  readonly states: number;
  /** The range of hashes of each block. */
  readonly ranges: readonly Range[];
}

export class Runs {
  readonly #shard: Shard;
  readonly #disk: Disk;
  readonly #name: string;
  /** Bytes per state, and states per block. */
  readonly #state: number;
  readonly #block: number;
  #runs: Run[] = [];

  /** @throws RangeError if there is no memory for blocks */
  constructor(shard: Shard, words64: number, disk: Disk, name: string) {
    this.#shard = shard;
    this.#disk = disk;
    this.#name = name;
    this.#state = 8 * words64;
    this.#block = Math.max(1, Math.floor(BLOCK / this.#state));
    if (!shard.reserve(Math.max(READ, this.#block))) throw new RangeError("no memory for blocks");
  }

  get length(): number {
    return this.#runs.length;
  }

  /** States on disk. */
  get size(): number {
    return this.#runs.reduce((sum, { states }) => sum + states, 0);
  }

  /**
   * Marks the states of the shard that are also on disk. It may skip states whose hashes were not noted.
   *
   * @throws RangeError if there is no memory for marks; DiskError
   */
  mark(): void {
    this.#beginMarks();
    const { notes } = this.#shard;
    for (const run of this.#runs) {
      const wanted = run.ranges.map((range) => isNoted(notes, range));
      this.#readAll(
        run,
        (block) => wanted[block] === true,
        (count) => this.#shard.mark(count),
      );
    }
    notes.fill(0);
  }

  /**
   * Writes the unmarked states to disk, and empties the shard. Requires a call of `mark`, and no new state since.
   *
   * @throws DiskError; the shard then still has all states
   */
  spill(): void {
    this.#shard.beginTaking();
    this.#write(() => this.#shard.take(this.#block));
    this.#shard.clearTable();
  }

  /** @throws DiskError */
  remove(): void {
    for (const { file } of this.#runs.splice(0)) file.remove();
  }

  /** @throws DiskError */
  has(state: Uint8Array): boolean {
    const wanted = state.slice();
    this.#shard.packed(0, 1).set(wanted);
    const { least: hash } = this.#shard.range(1);
    return this.#runs.some((run) =>
      run.ranges.some(({ least, greatest }, block) => {
        if (hash < least || hash > greatest) return false;
        return isAmong(wanted, this.#shard.packed(0, this.#read(run, block, block + 1)), 2 * this.#shard.keyWords64);
      }),
    );
  }

  /**
   * Yields all states in pieces, those of the shard first: `size + shard.size` states, some of them possibly twice. A
   * piece is valid until the next one is requested.
   *
   * @throws DiskError
   */
  *save(): Generator<Uint8Array, void, undefined> {
    yield* this.#shard.save();
    for (const run of this.#runs) {
      for (let block = 0; block < run.ranges.length; block++) {
        yield this.#shard.packed(0, this.#read(run, block, block + 1));
      }
    }
  }

  /**
   * Loads `count` saved states into an empty set: into the shard if there is memory for all of them, otherwise into one
   * run. The first state always goes to the shard, because it may be the all-zero state, which is never in a run.
   * `take` fills its argument with the next bytes.
   *
   * @returns false if there is no memory for a single state
   * @throws DiskError
   */
  load(count: number, take: (into: Uint8Array) => void): boolean {
    if (this.#shard.fits(count)) return this.#shard.load(count, take);
    if (!this.#shard.load(1, take)) return false;
    this.#write((at) => {
      const states = this.#shard.packed(0, Math.min(this.#block, count - 1 - at));
      if (states.length > 0) take(states);
      return { states, ...this.#shard.range(states.length / this.#state) };
    });
    return true;
  }

  get #maxStates(): number {
    return Math.max(this.#block, Math.min(READ, this.#shard.room));
  }

  #beginMarks(): void {
    if (!this.#shard.beginMarks()) throw new RangeError("no memory for marks");
  }

  /**
   * @param next returns the block after `at` states. Only the last block may be shorter. An empty one ends the run.
   * @throws DiskError and any error of `next`; the run then does not exist
   */
  #write(next: (at: number) => TakenStates): void {
    const file = this.#disk.create(this.#name);
    const ranges: Range[] = [];
    let bytes = 0;
    try {
      for (;;) {
        const { states, least, greatest } = next(bytes / this.#state);
        if (states.length === 0) break;
        file.write(bytes, states);
        bytes += states.length;
        ranges.push({ least, greatest });
      }
    } catch (error) {
      file.remove();
      throw error;
    }
    this.#runs.push({ file, states: bytes / this.#state, ranges });
  }

  /** Reads the wanted blocks, as many at once as fit. Calls `then` with the number of states in the batch area. */
  #readAll(run: Run, wanted: (block: number) => boolean, then: (count: number) => void): void {
    const maxBlocks = Math.floor(this.#maxStates / this.#block);
    let first = 0;
    for (let block = 0; block <= run.ranges.length; block++) {
      const isEnd = block === run.ranges.length || !wanted(block);
      if (block > first && (isEnd || block - first === maxBlocks)) {
        then(this.#read(run, first, block));
        first = block;
      }
      if (isEnd) first = block + 1;
    }
  }

  /** Reads the blocks from `first` up to `end` into the batch area. Returns the number of states. */
  #read({ file, states }: Run, first: number, end: number): number {
    const from = first * this.#block;
    const count = Math.min(end * this.#block, states) - from;
    file.read(from * this.#state, this.#shard.packed(0, count));
    return count;
  }
}

function isNoted(notes: Uint8Array, { least, greatest }: Range): boolean {
  for (let bit = least >>> 16; bit <= greatest >>> 16; bit++) {
    const byte = notes[bit >> 3] ?? 0;
    if (byte === 0) bit |= 7;
    else if ((byte & (1 << (bit & 7))) !== 0) return true;
  }
  return false;
}

function isAmong(state: Uint8Array, states: Uint8Array, keyWords: number): boolean {
  const wanted = new Uint32Array(state.buffer, state.byteOffset, state.length / 4);
  const words = new Uint32Array(states.buffer, states.byteOffset, states.length / 4);
  for (let at = 0; at < words.length; at += wanted.length) {
    let same = 0;
    while (same < keyWords && words[at + same] === wanted[same]) same += 1;
    if (same === keyWords) return true;
  }
  return false;
}
