import { present } from "../../../../core/base/present.js";
import { FAULT, type RecordingCells } from "../../../abi/abi.js";
import { type ArchiveForm, FlatWriter } from "../../../abi/flat-form.js";
import type { HostEvaluator, StepRecorder } from "../../../abi/hosted.js";
import { type NodeStore, sealedEnd } from "../../../abi/node-store.js";
import { copyRange, type MemoryViews } from "../../../wasm/memory.js";
import { cell, type Plan } from "./memory-map.js";

/*
 * Each worker writes an entry for each state that it expands on the fast path. An entry is 32-bit words:
 *
 *   header   see `entry`
 *   truths   two bits for each atom: its truth, with `FAULT` for any error
 *   steps    for each branch its actor. Then for each 32 words of the target, a mask of those that differ from the
 *            source, and these words. With an archive, the length and the bytes of the target's flat key replace them
 *
 * The workers share one buffer. It begins with the range of each block's entries, and the room for the entries of each
 * worker follows. If that room is full, the worker writes no further entry in this batch.
 */

/** Indices into an entry: the number of its state, its size in words, and the number of branches. */
export const entry = { state: 0, size: 1, branches: 2, truths: 3 } as const;

export const TRUTHS_PER_WORD = 16;

/** The data that a recorder is created from. It can be sent to a thread. */
export interface RecorderSetup {
  readonly atoms: readonly number[];
  readonly words: Int32Array;
  /** The index of a word that is not 0 if the search has an archive. */
  readonly hasArchive: number;
  /** The worker's room in `words`. The first word holds the index of the next entry, or 0 if nothing is recorded. */
  readonly start: number;
  readonly end: number;
}

export class BatchRecorder implements StepRecorder {
  readonly atoms: readonly number[];
  readonly #setup: RecorderSetup;
  readonly #plan: Plan;
  readonly #views: MemoryViews;
  readonly #store: NodeStore | undefined;
  /** Defined during a block whose targets are written as flat keys. */
  #form: ArchiveForm | undefined;
  #writer: FlatWriter | undefined;
  /** The index of the source state in the memory of the code. */
  #source = 0;
  /** The indices of the current entry and of its end. The end is 0 if the entry is abandoned. */
  #entry = 0;
  #next = 0;

  constructor(setup: RecorderSetup, plan: Plan, views: MemoryViews, store: NodeStore | undefined) {
    this.#store = store;
    this.atoms = setup.atoms;
    this.#setup = setup;
    this.#plan = plan;
    this.#views = views;
  }

  /** Records the states that the evaluator expands during `expand`, as the block with this index. */
  recordBlock(index: number, evaluator: HostEvaluator, expand: () => void): void {
    const { words, start, hasArchive } = this.#setup;
    if (words[hasArchive] !== 0) this.#form = evaluator.archiveForm(sealedEnd(present(this.#store)));
    const first = words[start] ?? 0;
    this.#entry = first;
    evaluator.recorder = this;
    try {
      expand();
    } finally {
      evaluator.recorder = undefined;
      this.#form = undefined;
    }
    words[2 * index] = first;
    words[2 * index + 1] = this.#entry;
  }

  /** The same for compiled code, which writes the entries into its own memory. */
  copyBlock(index: number, cells: RecordingCells, expand: () => void): void {
    const { words, start, end, hasArchive } = this.#setup;
    // Compiled code cannot write the flat keys that an archive needs.
    const [views, plan, first] = [this.#views, this.#plan, words[hasArchive] ? 0 : (words[start] ?? 0)];
    views.put(cells.next, cells.start);
    views.put(cells.limit, first === 0 ? 0 : Math.min(cells.end, cells.start + 4 * (end - first)));
    try {
      expand();
      const entries = views.words.subarray(cells.start >>> 2, views.get(cells.next) >>> 2);
      const [last, number] = [first + entries.length, views.get(cell.first)];
      words.set(entries, first);
      for (let at = first; at < last; at += words[at + entry.size] as number)
        words[at + entry.state] = number + ((words[at + entry.state] as number) - plan.states) / plan.state;
      words.set([first, last], 2 * index);
      words[start] = views.get(cells.limit) === 0 ? 0 : last;
    } finally {
      views.put(cells.limit, 0);
    }
  }

  begin(state: number): boolean {
    const { words, start } = this.#setup;
    const plan = this.#plan;
    const size = entry.truths + Math.ceil(this.atoms.length / TRUTHS_PER_WORD);
    this.#next = words[start] === 0 ? 0 : this.#entry;
    if (!this.#hasRoom(size)) return false;
    for (let at = 0; at < size; at++) words[this.#next++] = 0;
    words[this.#entry + entry.state] = this.#views.get(cell.first) + (state - plan.states) / plan.state;
    this.#source = state >>> 2;
    return true;
  }

  addStep(target: number, actor: number): void {
    if (this.#form === undefined) this.#addChanges(target, actor);
    else this.#addKey(target, actor, this.#form);
    if (this.#next === 0) return;
    const { words } = this.#setup;
    words[this.#entry + entry.branches] = (words[this.#entry + entry.branches] as number) + 1;
  }

  #addKey(target: number, actor: number, form: ArchiveForm): void {
    this.#writer ??= new FlatWriter();
    const key = this.#writer;
    key.length = 0;
    form.writeKey(target, key);
    const size = (key.length + 3) >>> 2;
    if (!this.#hasRoom(2 + size)) return;
    const { words } = this.#setup;
    words[this.#next++] = actor;
    words[this.#next++] = key.length;
    copyRange(key.words, 0, words, this.#next, size);
    this.#next += size;
  }

  #addChanges(target: number, actor: number): void {
    const count = this.#plan.words;
    if (!this.#hasRoom(1 + 2 * count)) return;
    const { words } = this.#setup;
    const memory = this.#views.words;
    let next = this.#next;
    words[next++] = actor;
    for (let at = 0, mask = 0; at < count; at++) {
      if ((at & 31) === 0) {
        mask = next++;
        words[mask] = 0;
      }
      const word = memory[(target >>> 2) + at] as number;
      if (word === memory[this.#source + at]) continue;
      words[mask] = (words[mask] as number) | (1 << at);
      words[next++] = word;
    }
    this.#next = next;
  }

  end(truthOf: (index: number) => number): void {
    if (this.#next === 0) return;
    const { words, start } = this.#setup;
    for (let index = 0; index < this.atoms.length; index++) {
      const at = this.#entry + entry.truths + Math.floor(index / TRUTHS_PER_WORD);
      words[at] = (words[at] as number) | (Math.min(truthOf(index), FAULT) << (2 * index));
    }
    words[this.#entry + entry.size] = this.#next - this.#entry;
    this.#entry = this.#next;
    words[start] = this.#next;
  }

  #hasRoom(size: number): boolean {
    const { words, start, end } = this.#setup;
    if (this.#next > 0 && this.#next + size <= end) return true;
    this.#next = 0;
    words[start] = 0;
    return false;
  }
}
