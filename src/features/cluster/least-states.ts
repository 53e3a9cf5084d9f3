import { Words } from "../../speed/search/runtime/word-list.js";
import type { Disk, DiskFile } from "../../speed/search/storage/disk.js";
import { bytesOf, hashAt, isSameAt, KEY } from "../../speed/search/words.js";
import type { BatchPlace } from "./files.js";
import type { Group } from "./out-files.js";
import { homeOf, PartitionFull } from "./visited-states.js";

/*
 * Under a view, one state stands for all with its key. The first to arrive would depend on the partitions and their
 * memory, so a level takes the least one. A hash table has the least state so far for each key. If it is full, it moves
 * to buckets on the disk, by a digit of the hash. Each bucket is then reduced in the same way, by the next digit.
 *
 * An entry is the hash of the key, the three words of the origin, and a portable state with a key.
 */

const ORIGIN = 1;
const STATE = 4;
/** In place of the origin, if a lesser state has come. */
const REPLACED = -1;

const DIGIT_BITS = 4;
const BUCKETS = 1 << DIGIT_BITS;
const FIRST_SLOTS = 1 << 6;
/** This many keys stay in memory under any limit. */
const MIN_KEYS = 4;
const CHUNK_WORDS = 1 << 16;
/** An index into the entries has 31 bits. */
const MAX_BYTES = 2 ** 31;

interface Chunk {
  readonly position: number;
  readonly words: number;
}

/** Reduces the successors that a partition receives in one level to the least one of each key. */
export class LeastStates {
  /** The number of states that gave way to another. A commit checks that no other state is lost. */
  dropped = 0;
  readonly #entries: Words;
  readonly #maxBytes: number;
  readonly #disk: Disk | undefined;
  readonly #shift: number;
  readonly #buckets: Chunk[][] = Array.from({ length: BUCKETS }, () => []);
  readonly #chunk = new Words();
  /** A slot is the hash of a key, and the start of its state in `#entries`. */
  #slots = new Int32Array(2 * FIRST_SLOTS);
  #keys = 0;
  #file: DiskFile | undefined;
  #fileBytes = 0;

  /** @param shift the number of low bits in which all hashes agree */
  constructor(buffer: Words, maxBytes: number, disk: Disk | undefined, shift = 0) {
    buffer.length = 0;
    this.#entries = buffer;
    this.#maxBytes = Math.min(maxBytes, MAX_BYTES);
    this.#disk = disk;
    this.#shift = shift;
  }

  /** @throws DiskError, PartitionFull */
  add({ origin, words }: Group): void {
    const header = Int32Array.of(0, ...origin);
    for (let at = 0; at < words.length; at += words[at] as number) {
      header[0] = hashAt(words, at + KEY, words[at + KEY] as number);
      this.#offer(header, 0, words, at);
    }
  }

  /**
   * Yields each least state, which is valid until the next. Neighbours with equal origins share that array.
   *
   * @throws DiskError
   */
  *drain(): Generator<Group, void, undefined> {
    if (this.#file !== undefined) return yield* this.#drainBuckets(this.#file);
    const { array, length } = this.#entries;
    let origin: BatchPlace = [REPLACED, 0, 0];
    for (let at = 0; at < length; at = endOf(array, at)) {
      const word = (index: number): number => array[at + ORIGIN + index] as number;
      if (word(0) === REPLACED) continue;
      if (origin.some((known, index) => known !== word(index))) origin = [word(0), word(1), word(2)];
      yield { origin, words: array.subarray(at + STATE, endOf(array, at)) };
    }
  }

  *#drainBuckets(file: DiskFile): Generator<Group, void, undefined> {
    this.#spill();
    this.#slots = new Int32Array(0);
    for (const chunks of this.#buckets) {
      if (chunks.length === 0) continue;
      const bucket = new LeastStates(this.#entries, this.#maxBytes, this.#disk, this.#shift + DIGIT_BITS);
      for (const { position, words } of chunks) {
        const array = this.#chunk.reserve(words);
        file.read(position, bytesOf(array.subarray(0, words)));
        for (let at = 0; at < words; at = endOf(array, at)) bucket.#offer(array, at, array, at + STATE);
      }
      yield* bucket.drain();
      this.dropped += bucket.dropped;
    }
    file.remove();
  }

  #offer(header: Int32Array, headerAt: number, words: Int32Array, at: number): void {
    const entries = this.#entries;
    const hash = header[headerAt] as number;
    const slot = this.#find(hash, words, at);
    const known = this.#slots[slot + 1] as number;
    if (known === 0) this.#keys += 1;
    else {
      this.dropped += 1;
      if (!isLess(words, at, entries.array, known)) return;
      entries.array[known - STATE + ORIGIN] = REPLACED;
    }
    entries.append(header, headerAt, STATE);
    this.#slots[slot] = hash;
    this.#slots[slot + 1] = entries.length;
    entries.append(words, at, words[at] as number);
    if (4 * entries.length + 32 * this.#keys > this.#maxBytes) this.#makeRoom();
    if (4 * this.#keys > this.#slots.length) this.#rebuild(2 * this.#slots.length);
  }

  /** Returns the slot with the key of a state, or the free one where it belongs. */
  #find(hash: number, words: Int32Array, at: number): number {
    const slots = this.#slots;
    const { array } = this.#entries;
    const mask = slots.length - 1;
    for (let slot = homeOf(hash, mask); ; slot = (slot + 2) & mask) {
      const known = slots[slot + 1] as number;
      if (known === 0) return slot;
      if (slots[slot] === hash && isSameAt(array, known + KEY, words, at + KEY, words[at + KEY] as number)) return slot;
    }
  }

  /** Drops the replaced entries, and gives the others slots in a table of this many words. */
  #rebuild(words: number): void {
    const entries = this.#entries;
    const { array, length } = entries;
    this.#slots = words === this.#slots.length ? this.#slots.fill(0) : new Int32Array(words);
    entries.length = 0;
    for (let at = 0, end = 0; at < length; at = end) {
      end = endOf(array, at);
      if (array[at + ORIGIN] === REPLACED) continue;
      const slot = this.#find(array[at] as number, array, at + STATE);
      this.#slots[slot] = array[at] as number;
      this.#slots[slot + 1] = entries.length + STATE;
      entries.append(array, at, end - at);
    }
  }

  #makeRoom(): void {
    const before = this.#entries.length;
    this.#rebuild(this.#slots.length);
    if (2 * this.#entries.length > before && this.#keys > MIN_KEYS && this.#shift < 32) this.#spill();
  }

  #spill(): void {
    if (this.#disk === undefined) throw new PartitionFull();
    this.#file ??= this.#disk.create("level");
    const { array, length } = this.#entries;
    for (const [digit, chunks] of this.#buckets.entries()) {
      for (let at = 0; at < length; at = endOf(array, at)) {
        if (((array[at] as number) >>> this.#shift) % BUCKETS !== digit || array[at + ORIGIN] === REPLACED) continue;
        this.#chunk.append(array, at, endOf(array, at) - at);
        if (this.#chunk.length >= CHUNK_WORDS) chunks.push(this.#writeChunk(this.#file));
      }
      if (this.#chunk.length > 0) chunks.push(this.#writeChunk(this.#file));
    }
    this.#slots.fill(0);
    this.#entries.length = this.#keys = 0;
  }

  #writeChunk(file: DiskFile): Chunk {
    const chunk = { position: this.#fileBytes, words: this.#chunk.length };
    file.write(chunk.position, bytesOf(this.#chunk.used));
    this.#fileBytes += 4 * chunk.words;
    this.#chunk.length = 0;
    return chunk;
  }
}

function endOf(entries: Int32Array, start: number): number {
  return start + STATE + (entries[start + STATE] as number);
}

/** Orders portable states by their words, of which the first is the size. This order is part of `RULES`. */
function isLess(one: Int32Array, start: number, other: Int32Array, otherStart: number): boolean {
  for (let at = 0; at < (one[start] as number); at++)
    if (one[start + at] !== other[otherStart + at])
      return (one[start + at] as number) < (other[otherStart + at] as number);
  return false;
}
