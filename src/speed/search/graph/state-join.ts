import type { TimeSliced } from "../../../core/contracts/time-slices.js";
import type { StateRows } from "../packed/retained-states.js";
import { PAGE_BYTES } from "../storage/page-pool.js";
import { Arena, Numbers } from "../storage/paged-list.js";
import { wordsOf } from "../words.js";
import type { StateNumbering } from "./state-index.js";

/*
 * Finds the numbers of states if an index of all states does not fit in memory, by a partitioned hash join
 * (M. Kitsuregawa, H. Tanaka and T. Moto-oka, "Application of hash to data base machine and its architecture", New
 * Generation Computing 1, 1983). The hash of a state selects its partition.
 *
 *   1. `request` appends each wanted state to its partition.
 *   2. `resolve` appends all states with their numbers. Then it makes a hash table for one partition after another, and
 *      looks up the requests there. States are compared in full.
 *   3. `find` receives the wanted states again, in the same order, and takes the next answer of each one's partition.
 *
 * Memory should hold a page of each partition, or one whole partition. There are as many partitions as each has pages.
 */

const SLOTS_PER_STATE = 2;
const STATES_PER_READ = 1 << 12;

interface Partition {
  /** Holds all lists but the answers. */
  readonly arena: Arena;
  /** The words of each state, and its number. */
  readonly rows: Numbers;
  readonly requests: Numbers;
  readonly answers: Numbers;
  answered: number;
}

export class StateJoin implements StateNumbering {
  readonly arena: Arena;
  readonly #states: StateRows;
  /** 32-bit words per state. */
  readonly #size: number;
  /** The first words, which identify a state. */
  readonly #keySize: number;
  readonly #partitions: readonly Partition[];
  #found = new Uint32Array();
  /** The words of all states, for `copyStates`. */
  readonly #words: Numbers;

  constructor(states: StateRows, within: Arena, keyWords64 = states.width / 8) {
    this.arena = new Arena(within);
    this.#states = states;
    this.#size = states.width / 4;
    this.#keySize = 2 * keyWords64;
    this.#words = new Numbers(this.arena);
    const pages = (4 * states.length * (this.#size + 1 + SLOTS_PER_STATE)) / PAGE_BYTES;
    this.#partitions = Array.from({ length: Math.ceil(Math.sqrt(pages)) }, () => {
      const arena = new Arena(this.arena);
      const answers = new Numbers(this.arena);
      return { arena, rows: new Numbers(arena), requests: new Numbers(arena), answers, answered: 0 };
    });
  }

  request(states: Uint8Array): void {
    const words = wordsOf(states);
    for (let at = 0; at < words.length; at += this.#size) this.#push(words, at, this.#partitionOf(words, at).requests);
  }

  *resolve(): TimeSliced<void> {
    for (const { first, words } of this.#readStates()) {
      this.#addRows(first, words);
      yield;
    }
    for (const partition of this.#partitions) {
      this.#answer(partition, this.#createTable(partition));
      partition.arena.release();
      yield;
    }
  }

  /** The result is valid until the next call. */
  find(states: Uint8Array, count: number): Uint32Array {
    if (this.#found.length < count) this.#found = new Uint32Array(2 * count);
    const words = wordsOf(states);
    for (let at = 0; at < count; at++) {
      const partition = this.#partitionOf(words, at * this.#size);
      if (partition.answered === partition.answers.length) throw new Error("internal error: a state without a request");
      this.#found[at] = partition.answers.at(partition.answered++);
    }
    return this.#found.subarray(0, count);
  }

  copyStates(numbers: Uint32Array, into: Int32Array): void {
    if (this.#words.length === 0) for (const { words } of this.#readStates()) this.#words.append(words);
    let to = 0;
    for (const number of numbers)
      for (let word = 0; word < this.#size; word++) into[to++] = this.#words.at(number * this.#size + word);
  }

  *#readStates(): Generator<{ readonly first: number; readonly words: Int32Array }> {
    const { length, width } = this.#states;
    const buffer = new Uint8Array(STATES_PER_READ * width);
    for (let first = 0; first < length; first += STATES_PER_READ) {
      const some = buffer.subarray(0, (length - first) * width);
      this.#states.read(first, some);
      yield { first, words: wordsOf(some) };
    }
  }

  #addRows(first: number, words: Int32Array): void {
    for (let at = 0, number = first; at < words.length; at += this.#size) {
      const { rows } = this.#partitionOf(words, at);
      this.#push(words, at, rows);
      rows.push(number++);
    }
  }

  /** Returns a hash table with linear probing. A slot holds the index of a number in `rows`, or 0 if it is free. */
  #createTable({ arena, rows }: Partition): Numbers {
    const size = this.#size;
    const table = new Numbers(arena, (SLOTS_PER_STATE * rows.length) / (size + 1) + 1);
    for (let row = 0; row < rows.length; row += size + 1) {
      let slot = this.#homeOf(rows, row, table);
      while (table.at(slot) !== 0) slot = slot + 1 < table.length ? slot + 1 : 0;
      table.set(slot, row + size);
    }
    return table;
  }

  #answer({ rows, requests, answers }: Partition, table: Numbers): void {
    const size = this.#size;
    for (let at = 0; at < requests.length; at += size) {
      for (let slot = this.#homeOf(requests, at, table); ; slot = slot + 1 < table.length ? slot + 1 : 0) {
        const entry = table.at(slot);
        if (entry === 0) throw new Error("internal error: a state that was not found before");
        let word = 0;
        while (word < this.#keySize && rows.at(entry - size + word) === requests.at(at + word)) word++;
        if (word < this.#keySize) continue;
        answers.push(rows.at(entry));
        break;
      }
    }
  }

  #push(words: Int32Array, at: number, list: Numbers): void {
    for (let word = 0; word < this.#size; word++) list.push(words[at + word] ?? 0);
  }

  #partitionOf(words: Int32Array, at: number): Partition {
    let hash = 0;
    for (let word = 0; word < this.#keySize; word++) hash = mix(hash, words[at + word] ?? 0);
    const partition = this.#partitions[scale(hash, this.#partitions.length)];
    if (partition === undefined) throw new Error("internal error: no such partition");
    return partition;
  }

  /** This hash has another seed than the one that selects the partition. */
  #homeOf(list: Numbers, at: number, table: Numbers): number {
    let hash = 0x3c6ef372;
    for (let word = 0; word < this.#keySize; word++) hash = mix(hash, list.at(at + word));
    return scale(hash, table.length);
  }
}

function mix(hash: number, word: number): number {
  const product = Math.imul(hash ^ word, 0x9e3779b1);
  return Math.imul(product ^ (product >>> 15), 0x85ebca6b);
}

/** Maps a hash to 0..count-1 by its high bits. */
function scale(hash: number, count: number): number {
  return (((hash >>> 1) * count) / 2 ** 31) | 0;
}
