import { NOWHERE, Predecessors, STEP, WIDE } from "../storage/predecessors.js";
import { type Chunks, Rows } from "../storage/row-file.js";
import { RowSample, type SampledRows } from "../storage/state-sample.js";
import type { Archive } from "./archive.js";
import type { Workers } from "./workers.js";

const ROWS_AT_ONCE = 1 << 16;

export interface FoundStatesOptions {
  readonly hasConstraints: boolean;
  readonly hasSleepSets: boolean;
  /** Keep states after their expansion. */
  readonly retainStates: boolean;
}

/**
 * All states found, by number: the predecessor of each, and the packed state until it is expanded. With constraints, a
 * byte for each state is not zero if the state is excluded, that is, not expanded. With sleep sets
 * (speed/compiler/steps/sleep-sets.ts), another byte holds the sleep set.
 */
export class FoundStates {
  readonly sample = new RowSample();
  /** If defined, it has the states, and the list `states` is empty. */
  archive: Archive | undefined;
  readonly states: Rows;
  readonly excluded: Rows | undefined;
  readonly sleepSets: Rows | undefined;
  readonly predecessors: Predecessors;
  readonly #retainStates: boolean;
  readonly #chunks: Chunks;
  /** A buffer for `Predecessors.wide`. */
  #pairs = new Uint32Array(0);

  /** @param state bytes of a packed state */
  constructor(state: number, { hasConstraints, hasSleepSets, retainStates }: FoundStatesOptions, chunks: Chunks) {
    this.#retainStates = retainStates;
    this.#chunks = chunks;
    this.states = new Rows(state, { chunks, name: "states" });
    this.excluded = hasConstraints ? new Rows(1, { chunks, name: "excluded" }) : undefined;
    this.sleepSets = hasSleepSets ? new Rows(1, { chunks, name: "sleep-sets" }) : undefined;
    this.predecessors = new Predecessors(chunks);
  }

  /**
   * Adds the `count` states that the workers have just accepted.
   *
   * @param hasWideBranch true if a branch index does not fit its row of predecessors
   * @param firstBranch is added to each branch index
   */
  append(workers: Workers, count: number, hasWideBranch: boolean, firstBranch = 0): void {
    const { plan, worker } = workers;
    const { bytes } = worker.views;
    if (hasWideBranch || firstBranch > 0) this.#addWideBranches(workers, count, firstBranch);
    this.archive?.team.append(plan.newStates, count);
    workers.copier.run((copy) => {
      if (this.archive === undefined)
        this.states.append(bytes.subarray(plan.newStates, plan.newStates + count * plan.state), copy);
      this.excluded?.append(bytes.subarray(plan.newExcluded, plan.newExcluded + count), copy);
      this.sleepSets?.append(bytes.subarray(plan.newSleepSets, plan.newSleepSets + count), copy);
      this.predecessors.rows.append(bytes.subarray(plan.predecessors, plan.predecessors + count * STEP), copy);
    });
  }

  /** Adds `firstBranch` to the branch indices of the accepted states, and stores those that do not fit their rows. */
  #addWideBranches({ plan, worker }: Workers, count: number, firstBranch: number): void {
    const { bytes, words } = worker.views;
    const first = this.length;
    if (this.#pairs.length < 2 * count) this.#pairs = new Uint32Array(2 * count);
    const pairs = this.#pairs;
    const indices = plan.branchIndices >>> 2;
    let length = 0;
    for (let at = 0, last = plan.predecessors + STEP - 1; at < count; at++, last += STEP) {
      const narrow = bytes[last] as number;
      const branch = firstBranch + (narrow === WIDE ? (words[indices + at] as number) : narrow);
      bytes[last] = Math.min(branch, WIDE);
      if (branch < WIDE) continue;
      pairs[length++] = first + at;
      pairs[length++] = branch;
    }
    this.predecessors.wide.append(new Uint8Array(pairs.buffer, 0, 4 * length));
  }

  /** The packed states, wherever they are. They can be read one at a time, between two batches. */
  get rows(): SampledRows {
    const { archive } = this;
    if (archive === undefined) return this.states;
    const { first, length } = archive.queue.starts;
    return { first, length, width: this.states.width, read: (number, into) => archive.readRow(number, into) };
  }

  /** All lists, in the order in which a checkpoint stores them. */
  get lists(): readonly Rows[] {
    const bytes = [this.excluded, this.sleepSets].filter((list) => list !== undefined);
    return [this.archive?.queue.starts ?? this.states, ...bytes, ...this.predecessors.lists];
  }

  /** All lists that can move to disk. */
  get movable(): readonly Rows[] {
    return this.archive === undefined ? this.lists : [...this.lists, this.archive.queue.forms];
  }

  get length(): number {
    return this.predecessors.length;
  }

  /** Returns a copy of a state that is not dropped. */
  wordsOf(number: number): Uint32Array {
    const row = new Uint32Array(this.states.width / 4);
    this.rows.read(number, new Uint8Array(row.buffer));
    return row;
  }

  /** Copies `count` states from the number `first` on into the memory of the workers. */
  copyToBatch({ plan, worker, copier }: Workers, first: number, count: number): void {
    this.archive?.team.read(first, count, plan.states);
    const { bytes } = worker.views;
    const states = bytes.subarray(plan.states, plan.states + count * plan.state);
    if (this.archive === undefined) copier.run((copy) => this.states.read(first, states, copy));
    this.excluded?.read(first, bytes.subarray(plan.excluded, plan.excluded + count));
    this.sleepSets?.read(first, bytes.subarray(plan.sleepSets, plan.sleepSets + count));
  }

  /** Adds one state from the memory of the workers, with an empty sleep set. `pushExcluded` must follow. */
  push(state: Uint8Array, predecessor: number, branch: number): void {
    this.predecessors.push(predecessor, branch);
    if (this.archive !== undefined) this.archive.queue.append(state.byteOffset, 1);
    else this.states.append(state);
    this.sleepSets?.append(Uint8Array.of(0));
  }

  pushExcluded(isExcluded: boolean): void {
    this.excluded?.append(Uint8Array.of(isExcluded ? 1 : 0));
  }

  /** Creates an empty list of rows of another width, in the same memory. */
  createList(width: number): Rows {
    return new Rows(width, { chunks: this.#chunks, name: "stored" });
  }

  /** The number of the first state in the lists once `expanded` states are expanded. */
  firstRetained(expanded: number): number {
    return this.#retainStates ? 0 : expanded;
  }

  /** How many states are initial. They come first. */
  get initial(): number {
    const row = new Uint8Array(this.predecessors.rows.width);
    const view = new DataView(row.buffer);
    let [low, high] = [0, this.length];
    while (low < high) {
      // It starts with the first rows, since most specs have few initial states.
      const middle = Math.min(2 * low, Math.floor((low + high) / 2));
      this.predecessors.rows.read(middle, row);
      if (view.getUint32(0, true) === NOWHERE) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Returns the number of the next state to expand once this many are expanded. Excluded states are skipped. */
  positionAfter(expanded: number): number {
    const { excluded, length } = this;
    if (excluded === undefined) return expanded;
    const rows = new Uint8Array(ROWS_AT_ONCE);
    for (let first = 0, left = expanded; first < length; first += rows.length) {
      const some = rows.subarray(0, length - first);
      excluded.read(first, some);
      for (const [at, row] of some.entries()) if (row === 0 && left-- === 0) return first + at;
    }
    return length;
  }

  /** Drops what only the expansion of earlier states needs. */
  dropBefore(number: number): void {
    this.sample.addBefore(number, this.rows);
    this.sleepSets?.dropBefore(number);
    if (this.#retainStates) return;
    (this.archive?.queue ?? this.states).dropBefore(number);
    this.excluded?.dropBefore(number);
  }
}
