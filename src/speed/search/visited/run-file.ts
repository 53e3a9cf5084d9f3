import { present } from "../../../core/base/present.js";
import type { DiskFile, OpenFile, SharedFile } from "../storage/disk.js";
import { isSameAt, wordsOf } from "../words.js";
import type { Range, Shard, TakenStates } from "./shard.js";

/** All runs of a shard, one after another in a file. Any thread can use them, one at a time. */
export interface SharedRuns {
  /** Undefined before the first run. */
  readonly file: SharedFile | undefined;
  /** A `head`, and then an `entry` for each block. */
  readonly index: Uint32Array;
}

const head = { runs: 0, blocks: 1, words: 2 } as const;

/** The range of the hashes of a block, and the number of states up to its end. */
const entry = { least: 0, greatest: 1, end: 2, words: 3 } as const;

/** Approximate bytes of a block. */
const BLOCK = 1 << 14;

/** Approximate number of packed states per read. It is at least a block. */
export const READ = 1 << 13;

/** Reads and writes the runs of a shard (disk-runs.ts). It keeps nothing but what `SharedRuns` has. */
export class RunFile {
  /** The most states in a block. */
  readonly blockStates: number;
  readonly #shard: Shard;
  readonly #file: DiskFile | undefined;
  readonly #index: Uint32Array;

  constructor(shard: Shard, { file, index }: SharedRuns, open: OpenFile) {
    this.#shard = shard;
    this.#file = file && open(file);
    this.#index = index;
    this.blockStates = Math.max(1, Math.floor(BLOCK / shard.stateBytes));
  }

  get runs(): number {
    return this.#index[head.runs] ?? 0;
  }

  get blocks(): number {
    return this.#index[head.blocks] ?? 0;
  }

  get states(): number {
    return this.#statesBefore(this.blocks);
  }

  /** Returns the length of an index with room for one more run of this many states. */
  indexLengthFor(states: number): number {
    return entryOf(this.blocks + Math.ceil(states / this.blockStates));
  }

  /**
   * Marks the states of the shard that are also on disk. It may skip states whose hashes were not noted.
   *
   * @throws RangeError if there is no memory for marks; DiskError
   */
  mark(): void {
    if (!this.#shard.beginMarks()) throw new RangeError("no memory for marks");
    const { notes } = this.#shard;
    const { blocks } = this;
    const maxBlocks = Math.floor(READ / this.blockStates);
    for (let first = 0, block = 0; block <= blocks; block++) {
      const isEnd = block === blocks || !isNoted(notes, this.#rangeOf(block));
      if (block > first && (isEnd || block - first === maxBlocks)) {
        this.#shard.mark(this.read(first, block).length / this.#shard.stateBytes);
        first = block;
      }
      if (isEnd) first = block + 1;
    }
    this.#shard.noteAll(false);
  }

  /**
   * Writes the unmarked states as a run, and empties the shard. Requires a call of `mark`, and no new state since.
   *
   * @throws DiskError; the shard then still has all states
   */
  spill(): void {
    this.#shard.beginTaking();
    this.write(() => this.#shard.take(this.blockStates));
    this.#shard.clearTable();
    this.#shard.addFilter();
  }

  /** @throws DiskError */
  has(state: Uint8Array): boolean {
    const wanted = state.slice();
    this.#shard.packed(0, 1).set(wanted);
    const { least: hash } = this.#shard.range(1);
    for (let block = 0, { blocks } = this; block < blocks; block++) {
      const { least, greatest } = this.#rangeOf(block);
      if (hash < least || hash > greatest) continue;
      if (isAmong(wanted, this.read(block, block + 1), 2 * this.#shard.keyWords64)) return true;
    }
    return false;
  }

  /**
   * Adds a run. Requires a call of `Runs.reserve`.
   *
   * @param next returns the block after `at` states. Only the last block may be shorter. An empty one ends the run.
   * @throws DiskError and any error of `next`; the run then does not exist
   */
  write(next: (at: number) => TakenStates): void {
    const { stateBytes } = this.#shard;
    const first = this.states;
    let block = this.blocks;
    for (let end = first; ; block++) {
      const { states, least, greatest } = next(end - first);
      if (states.length === 0) break;
      present(this.#file).write(end * stateBytes, states);
      end += states.length / stateBytes;
      this.#index.set([least, greatest, end], entryOf(block));
    }
    this.#index[head.blocks] = block;
    this.#index[head.runs] = this.runs + 1;
  }

  /**
   * Reads the blocks from `first` up to `end` into the batch area of the shard, and returns their states.
   *
   * @throws DiskError
   */
  read(first: number, end: number): Uint8Array {
    const from = this.#statesBefore(first);
    const states = this.#shard.packed(0, this.#statesBefore(end) - from);
    present(this.#file).read(from * this.#shard.stateBytes, states);
    return states;
  }

  #statesBefore(block: number): number {
    return block === 0 ? 0 : (this.#index[entryOf(block - 1) + entry.end] ?? 0);
  }

  #rangeOf(block: number): Range {
    const at = entryOf(block);
    return { least: this.#index[at + entry.least] ?? 0, greatest: this.#index[at + entry.greatest] ?? 0 };
  }
}

function entryOf(block: number): number {
  return head.words + entry.words * block;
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
  const [wanted, words] = [wordsOf(state), wordsOf(states)];
  for (let at = 0; at < words.length; at += wanted.length) if (isSameAt(words, at, wanted, 0, keyWords)) return true;
  return false;
}
