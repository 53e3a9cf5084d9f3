import { bufferFor, type Disk, openOwnFile, sharedFileOf } from "../storage/disk.js";
import { READ, RunFile, type SharedRuns } from "./run-file.js";
import type { Shard } from "./shard.js";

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

const NO_RUNS: SharedRuns = { file: undefined, index: new Uint32Array(0) };

/** The runs of a shard, as the first worker owns them. Only it creates and removes their file. */
export class Runs {
  readonly #shard: Shard;
  readonly #disk: Disk;
  readonly #name: string;
  #shared = NO_RUNS;

  /** @throws RangeError if there is no memory for blocks */
  constructor(shard: Shard, disk: Disk, name: string) {
    this.#shard = shard;
    this.#disk = disk;
    this.#name = name;
    if (!shard.reserve(READ)) throw new RangeError("no memory for blocks");
  }

  /** Valid until `reserve` is called. */
  get shared(): SharedRuns {
    return this.#shared;
  }

  get #file(): RunFile {
    return new RunFile(this.#shard, this.#shared, openOwnFile);
  }

  get length(): number {
    return this.#file.runs;
  }

  /** States on disk. */
  get size(): number {
    return this.#file.states;
  }

  /**
   * Prepares the file and its index for one more run.
   *
   * @throws DiskError
   */
  reserve(states = this.#shard.size): void {
    const length = this.#file.indexLengthFor(states);
    if (length <= this.#shared.index.length) return;
    const index = new Uint32Array(bufferFor(this.#disk, 2 * length * Uint32Array.BYTES_PER_ELEMENT));
    index.set(this.#shared.index);
    this.#shared = { file: this.#shared.file ?? sharedFileOf(this.#disk.create(this.#name)), index };
  }

  /** See `RunFile.mark`. */
  mark(): void {
    this.#file.mark();
  }

  /** See `RunFile.spill`. */
  spill(): void {
    this.reserve();
    this.#file.spill();
  }

  /** @throws DiskError */
  remove(): void {
    const { file } = this.#shared;
    this.#shared = NO_RUNS;
    if (file !== undefined) openOwnFile(file).remove();
  }

  /** @throws DiskError */
  has(state: Uint8Array): boolean {
    return this.#file.has(state);
  }

  /**
   * Yields all states in pieces, those of the shard first: `size + shard.size` states, some of them possibly twice. A
   * piece is valid until the next one is requested.
   *
   * @throws DiskError
   */
  *save(): Generator<Uint8Array, void, undefined> {
    yield* this.#shard.save();
    const file = this.#file;
    for (let block = 0; block < file.blocks; block++) yield file.read(block, block + 1);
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
    this.add(count - 1, take);
    return true;
  }

  /**
   * Writes `count` saved states as a run. The all-zero state of one or two words must not be among them.
   *
   * @throws DiskError
   */
  add(count: number, take: (into: Uint8Array) => void): void {
    this.reserve(count);
    const file = this.#file;
    file.write((at) => {
      const states = this.#shard.packed(0, Math.min(file.blockStates, count - at));
      if (states.length > 0) take(states);
      return { states, ...this.#shard.range(states.length / this.#shard.stateBytes) };
    });
  }
}
