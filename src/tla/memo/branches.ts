import { elementAt, isExplicit, kindOf, sizeOf, UNSET, type Value } from "../values/index.js";
import type { Memo } from "./memo.js";
import { NO_CHANGE, type Patch, type Patches } from "./patches.js";
import { SharedGuards } from "./shared-guards.js";
import type { Input, Site } from "./site.js";

/*
 * The sites of actions. A result is its number of words and a list of branches, in the array of trees.ts. A branch is
 * its number of changes, and two words for each: twice the index of a variable and its value, or twice the index plus
 * one and a patch. The number `DEAD` starts one change that led to no successor, or was only read. It is applied all
 * the same, because it can fail.
 *
 * While a site records, successors are only collected. An inner site of the same action adds its reads and its branches
 * to those of the outer one.
 */

const DEAD = -1;
/** No walk draws from a set of this size. */
const MAX_LOOP = 256;
const MAX_BRANCH_WORDS = 1 << 12;
const MAX_COLLECTED_WORDS = 1 << 20;

/** Ends a recording, during which the search sees no successor and cannot stop. */
export class TooManyBranches extends Error {}

type Step = () => boolean;

export class Branches {
  /** For each variable of the successor that has a value: its patch, or `UNSET` if the value is not relative. */
  readonly patches: Int32Array;
  /** The number of successors that were collected or emitted. */
  count = 0;
  readonly guards: SharedGuards;
  readonly #memo: Memo;
  readonly #patcher: Patches;
  readonly #now: Int32Array;
  readonly #next: Int32Array;
  #collected = new Int32Array(1 << 10);
  #length = 0;

  constructor(memo: Memo, patcher: Patches, now: Int32Array, next: Int32Array) {
    this.#memo = memo;
    this.#patcher = patcher;
    this.#now = now;
    this.#next = next;
    this.patches = new Int32Array(now.length);
    this.guards = new SharedGuards(memo);
  }

  /** Collects the successor in `next`. */
  collect(): void {
    const { patches } = this;
    const collected = this.#withRoom(1 + 2 * patches.length);
    const start = this.#length;
    let end = start + 1;
    for (let index = 0; index < patches.length; index++) {
      const patch = patches[index] as Patch;
      if (patch === NO_CHANGE) continue;
      collected[end++] = patch === UNSET ? 2 * index : 2 * index + 1;
      collected[end++] = patch === UNSET ? (this.#next[index] as Value) : patch;
    }
    collected[start] = (end - start) >> 1;
    this.#length = end;
    this.count += 1;
  }

  collectDead(index: number, patch: Patch): void {
    const collected = this.#withRoom(3);
    collected[this.#length++] = DEAD;
    collected[this.#length++] = 2 * index + 1;
    collected[this.#length++] = patch;
  }

  #withRoom(words: number): Int32Array {
    if (this.#length > MAX_COLLECTED_WORDS) throw new TooManyBranches();
    if (this.#length + words > this.#collected.length) {
      const larger = new Int32Array(2 * (this.#length + words));
      larger.set(this.#collected);
      this.#collected = larger;
    }
    return this.#collected;
  }

  /**
   * Runs an action in which no variable has a value yet. `emit` receives the successors, unless a site is recording.
   */
  run(site: Site, code: Step, emit: Step): boolean {
    const { bit, input } = site;
    const isSkipped = bit >= 0 && input !== undefined && !this.#memo.isOn && this.guards.isDisabled(bit, input.value);
    return isSkipped || this.#run(site, code, emit, false);
  }

  /** Like `run`, with each element of a set in the only input. Returns undefined if the caller has to do that. */
  runEach(site: Site, set: Value, code: Step, emit: Step): boolean | undefined {
    const { heap, isOn } = this.#memo;
    const { guards } = this;
    const { bit, input } = site;
    if (isOn || !isExplicit(heap, set) || kindOf(heap, set) !== "set") return undefined;
    const size = sizeOf(heap, set);
    if (size > MAX_LOOP) return undefined;
    for (let at = 0; at < size; at++) {
      const element = elementAt(heap, set, at);
      if (bit >= 0 && guards.isDisabled(bit, element)) continue;
      (input as Input).value = element;
      if (!this.#run(site, code, emit, false)) return false;
    }
    return true;
  }

  /** Like `run` for a whole action. It may find and leave values in `next`. */
  runWhole(site: Site, code: Step, emit: Step): boolean {
    return this.#run(site, code, emit, true);
  }

  #run(site: Site, code: Step, emit: Step, isWhole: boolean): boolean {
    const memo = this.#memo;
    if (site.resting > 0) {
      site.resting -= 1;
      return (!isWhole || this.#reset()) && code();
    }
    const events = memo.watch?.events;
    if (!memo.find(site, memo.isOn)) return this.#record(site, code, emit);
    site.hit();
    const { leaf } = memo;
    const { words } = memo.trees;
    const length = words[leaf] as number;
    if (length === 0) {
      if (leaf !== 0 && memo.watch?.events === events) this.guards.disable(site, leaf);
      return true;
    }
    if (!memo.isOn) return this.#emit(words, leaf + 1, leaf + 1 + length, emit) && (isWhole || this.#reset());
    const collected = this.#withRoom(length);
    for (let at = 1; at <= length; at++) collected[this.#length++] = words[leaf + at] as number;
    this.count += 1;
    return true;
  }

  #record(site: Site, code: Step, emit: Step): boolean {
    const memo = this.#memo;
    if (!memo.isOn) this.#length = 0;
    const start = this.#length;
    this.#reset();
    memo.record(site, code, () => this.#keep(site, start), memo.isOn);
    if (memo.isOn || this.#length === 0) return true;
    return this.#emit(this.#collected, 0, this.#length, emit) && this.#reset();
  }

  #keep(site: Site, start: number): number | undefined {
    const length = this.#length - start;
    if (length === 0) return this.guards.join(site);
    if (length > MAX_BRANCH_WORDS) return undefined;
    const { trees } = this.#memo;
    const at = trees.allocate(1 + length);
    const { words } = trees;
    words[at] = length;
    for (let index = 0; index < length; index++) words[at + 1 + index] = this.#collected[start + index] as number;
    return at;
  }

  #emit(words: Int32Array, start: number, end: number, emit: Step): boolean {
    const now = this.#now;
    const next = this.#next;
    for (let at = start; at < end;) {
      const changes = words[at++] as number;
      for (let index = 0; index < now.length; index++) next[index] = now[index] as Value;
      for (const last = at + (changes === DEAD ? 2 : 2 * changes); at < last; at += 2) {
        const target = words[at] as number;
        const given = words[at + 1] as Value;
        next[target >> 1] = (target & 1) === 0 ? given : this.#patcher.apply(now[target >> 1] as Value, given);
      }
      if (changes !== DEAD && !emit()) return false;
    }
    return true;
  }

  #reset(): true {
    const next = this.#next;
    for (let index = 0; index < next.length; index++) next[index] = UNSET;
    return true;
  }
}
