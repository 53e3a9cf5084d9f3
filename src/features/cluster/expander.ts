import { present } from "../../core/base/present.js";
import type { Warning } from "../../core/base/warning.js";
import { type CompiledModel, STEP_INVARIANT } from "../../speed/abi/abi.js";
import { armsIn, joinArms } from "../../speed/abi/arm-sets.js";
import { type FlatForm, FlatReader, FlatWriter } from "../../speed/abi/flat-form.js";
import type { Sampling } from "../../speed/abi/hosted.js";
import { FlatState, needsFlatForm } from "../../speed/search/runtime/flat-state.js";
import { createMemory, type ExportedFunction, Instance } from "../../speed/search/runtime/instance.js";
import { bytesOf, KEY, sizeAt } from "../../speed/search/words.js";
import { cell, type ExpanderCode, expanderCode, STUCK } from "./expander-code.js";

/** What compiled code reports about a state. For the numbers, see speed/abi/abi.ts. */
export type Happening =
  | { readonly what: "verdict"; readonly kind: number; readonly index: number; readonly truth: number }
  | { readonly what: "step"; readonly index: number; readonly truth: number; readonly branch: number }
  | { readonly what: "error"; readonly transition: number; readonly location: number; readonly branch: number }
  | { readonly what: "stuck"; readonly truth: number }
  | { readonly what: "outside"; readonly index: number };

/** Receives the results of an `Expander`. `index` is that of a state in its batch. */
export interface Receiver {
  /** The portable state is valid during the call. */
  successor(words: Int32Array, at: number, size: number, index: number, branch: number): void;
  happened(happening: Happening, index: number): void;
  /** True to pause soon. */
  readonly isFull: boolean;
}

export type FlagName = "taken" | "changed" | "tried" | "evaluated" | "witnessed";

/** What the findings need: for each transition or site, 1 if its counter of core/contracts/engine.ts is not 0. */
export interface Flags extends Readonly<Record<FlagName, readonly number[]>> {
  readonly warnings: readonly Warning[];
  /** See `Counters.arms`. Releases up to 0.4.0 do not write it. */
  readonly arms?: readonly number[] | undefined;
}

export interface Tally {
  inside: number;
  steps: number;
  /** By constraint. */
  readonly outside: number[];
}

const NO_STATE = -1;

/**
 * Must change with all that `identity` does not show: the meaning of a layout, the representatives of orbits, the order
 * of TLA+ tokens, the numbers of arms, the state that stands for a view, and which states or verdicts a spec has.
 * test/stored/cluster.gate.test.ts notices most of these.
 */
const RULES = 1;

interface Loaded {
  readonly instance: Instance;
  readonly search: ExportedFunction;
  readonly writer: FlatWriter;
  flat: FlatForm | undefined;
}

/** Checks and expands portable states (words.ts) with compiled code. Its heap can be dropped between batches. */
export class Expander {
  readonly model: CompiledModel;
  readonly code: ExpanderCode;
  /** The words of a portable state, or 0 if they vary. */
  readonly width: number;
  /** True if a portable state has a key. */
  readonly isKeyed: boolean;
  readonly #reader = new FlatReader();
  #loaded: Loaded | undefined;
  #receiver: Receiver | undefined;
  #decided: readonly number[] = [];
  #turn = 0;
  #isFiltering = false;
  #isInitial = false;
  #errors = 0;
  #earlierFlags: Flags | undefined;

  /** @throws Unsupported */
  constructor(model: CompiledModel, code = expanderCode(model)) {
    this.model = model;
    this.code = code;
    const layout = model.storage?.().layout;
    const isFlat = model.isHosted === true || (layout !== undefined && needsFlatForm(layout));
    this.width = isFlat ? 0 : 2 * this.code.plan.words64;
    this.isKeyed = model.keyWords64 !== undefined;
  }

  /** Expanders for the same texts and options may share a search if this is equal, whatever their code is. */
  get identity(): string {
    const { storage, transitions, invariants, reachables, constraints, stepInvariants, sites } = this.model;
    const counts = [transitions, invariants, reachables, constraints, stepInvariants, sites];
    const isReduced = this.code.emitted.moved !== undefined;
    const marks = this.model.mayListViews ? ["lists of views"] : [];
    if (this.model.labellingLimit !== undefined) marks.push(`labelling above ${this.model.labellingLimit}`);
    if (this.model.variableOrder !== undefined) marks.push(`variables in the order ${this.model.variableOrder}`);
    return JSON.stringify([RULES, storage?.().layout, this.width, isReduced, counts, ...marks]);
  }

  /**
   * @param decided the claims that are not evaluated: see `EmittedFunctions.undecided`
   * @param isFiltering true to leave out some successors that the receiver has had
   */
  begin(receiver: Receiver, decided: readonly number[], isFiltering: boolean): void {
    this.#receiver = receiver;
    this.#decided = decided;
    this.#isFiltering = isFiltering;
    this.#prepare(this.#loaded ?? this.#load());
  }

  /** Drops the heap. This is also necessary after a call has thrown. */
  reset(): void {
    if (this.#loaded !== undefined) this.#earlierFlags = this.flags;
    this.#loaded = undefined;
  }

  /** Lists the initial states from a branch on. Returns the branch at which it has paused, if it has. */
  initial(firstBranch: number): number | undefined {
    const { instance } = this.#ready();
    const { views } = instance;
    views.put(cell.branch, 0);
    views.put(cell.firstBranch, firstBranch);
    this.#isInitial = true;
    instance.call("initial");
    this.#isInitial = false;
    const isPaused = views.get(cell.isPaused) !== 0;
    this.#drain();
    views.put(cell.firstBranch, 0);
    return isPaused ? views.get(cell.branch) >>> 0 : undefined;
  }

  /** Makes `count` portable states the batch. Replaces the heap before if it has more than `heapBytes`. */
  load(words: Int32Array, count: number, heapBytes: number): void {
    const before = this.#loaded?.instance;
    if (before !== undefined && Math.max(before.heapEnd - this.code.end, before.storeBytes) > heapBytes) this.reset();
    const { instance, flat } = this.#ready();
    const { states, state } = this.code.plan;
    instance.rehash();
    if (flat === undefined) {
      instance.views.words.set(words, states >>> 2);
      return;
    }
    const reader = this.#reader;
    reader.bytes = bytesOf(words);
    for (let index = 0, at = 0; index < count; index++, at += sizeAt(words, at, 0)) {
      reader.at = 4 * (at + 1 + (this.isKeyed ? (words[at + KEY] as number) : 0));
      flat.read(reader, states + index * state);
    }
  }

  /** Checks the states of the batch from `first` up to `end`, and adds to a tally. Returns where it has paused. */
  search(first: number, end: number, isExpanded: boolean, tally: Tally): number {
    const { instance, search } = this.#ready();
    const { views } = instance;
    for (const address of [cell.inside, cell.branches, cell.branches + 4]) views.put(address, 0);
    this.#errors = 0;
    const next = search(first, end, isExpanded ? 1 : 0);
    this.#drain();
    tally.inside += views.get(cell.inside);
    tally.steps += (views.get(cell.branches) >>> 0) + 2 ** 32 * views.get(cell.branches + 4) - this.#errors;
    for (let index = 0; index < this.model.constraints; index++) {
      const counts = this.code.emitted.excluded + 8 * index;
      if (views.get(counts) === 0) continue;
      tally.outside[index] = (tally.outside[index] ?? 0) + views.get(counts);
      this.#receiver?.happened({ what: "outside", index }, views.get(counts + 4));
      views.put(counts, 0);
      views.put(counts + 4, NO_STATE);
    }
    return next;
  }

  /** Covers all states that it has searched. */
  get flags(): Flags {
    const { views } = this.#ready().instance;
    const { plan, emitted } = this.code;
    const { transitions, sites } = this.model;
    const byte = (start: number | undefined, at: number): number =>
      start === undefined ? 0 : (views.bytes[start + at] ?? 0);
    const list = (name: FlagName, length: number, of: (at: number) => number): number[] =>
      Array.from({ length }, (_, at) => (of(at) !== 0 || this.#earlierFlags?.[name][at] === 1 ? 1 : 0));
    const arms = armsIn(views.words, emitted);
    return {
      taken: list("taken", transitions, (at) => byte(plan.isTaken + 1, at)),
      changed: list("changed", transitions, (at) => byte(plan.isChanged + 1, at) | byte(emitted.moved, at)),
      tried: list("tried", transitions, (at) => views.get(emitted.tried + 4 * at)),
      evaluated: list("evaluated", sites, (at) => views.get(emitted.evaluated + 4 * at)),
      witnessed: list("witnessed", sites, (at) => views.get(emitted.witnessed + 4 * at)),
      arms: joinArms(arms.length, [arms, this.#earlierFlags?.arms ?? arms]),
      warnings: [...(this.model.warnings?.found.values() ?? [])],
    };
  }

  /** True if a call has thrown because the heap is full. */
  get isFull(): boolean {
    return this.#loaded?.instance.isFull === true;
  }

  #ready(): Loaded {
    const loaded = this.#loaded ?? this.#prepare(this.#load());
    loaded.instance.views.put(cell.isPaused, 0);
    return loaded;
  }

  #prepare(loaded: Loaded): Loaded {
    const { views } = loaded.instance;
    const { invariants, reachables, stepInvariants } = this.model;
    const { undecided } = this.code.emitted;
    views.bytes.fill(1, undecided, undecided + invariants + reachables + stepInvariants);
    for (const index of this.#decided) views.bytes[undecided + index] = 0;
    views.put(cell.turn, this.#isFiltering ? ++this.#turn : 0);
    views.put(cell.write, this.code.plan.records);
    return loaded;
  }

  #load(): Loaded {
    const { code, hosted } = this.code;
    const report = (happening: Happening): void => this.#receiver?.happened(happening, views.get(cell.index));
    const branch = (): number => views.get(cell.branch) >>> 0;
    const verdict = (kind: number, index: number, truth: number): void => {
      if (kind === STUCK) report({ what: "stuck", truth });
      else if (kind === STEP_INVARIANT) report({ what: "step", index, truth, branch: branch() });
      else report({ what: "verdict", kind, index, truth });
    };
    const fault = (transition: number, location: number): number => {
      report({ what: "error", transition, location, branch: branch() });
      views.put(cell.branch, branch() + 1);
      this.#errors += 1;
      return 0;
    };
    const drain = (): number => {
      this.#drain();
      // One call may intern millions of values. Hosted code grows its table itself.
      if (hosted === undefined) instance.rehash();
      if (this.#receiver?.isFull !== true) return 0;
      views.put(cell.isPaused, 1);
      return this.#isInitial ? 1 : 0;
    };
    const instance = new Instance(code, createMemory(this.code), { verdict, fault, drain, hosted });
    if (instance.evaluator !== undefined) instance.evaluator.sampling = failingSample();
    const { views } = instance;
    const layout = this.model.storage?.().layout;
    const flat =
      this.width > 0 ? undefined : (instance.evaluator?.flatForm() ?? (layout && new FlatState(instance, layout)));
    this.#isInitial = false;
    this.#loaded = { instance, search: instance.function("search"), writer: new FlatWriter(), flat };
    return this.#loaded;
  }

  #drain(): void {
    const { instance, flat, writer } = this.#loaded as Loaded;
    const receiver = this.#receiver as Receiver;
    const { records, state } = this.code.plan;
    const { words } = instance.views;
    const size = state >>> 2;
    for (let at = records >>> 2, end = instance.views.get(cell.write) >>> 2; at < end; at += size + 2) {
      const index = words[at + size] as number;
      const branch = (words[at + size + 1] as number) >>> 0;
      if (flat === undefined) {
        receiver.successor(words, at, size, index, branch);
        continue;
      }
      writer.length = 4;
      if (this.isKeyed) {
        writer.length += 4;
        present(flat.writeKey).call(flat, 4 * at, writer);
        closeWords(writer, KEY);
      }
      flat.write(4 * at, writer);
      closeWords(writer, 0);
      receiver.successor(writer.words, 0, writer.length >>> 2, index, branch);
    }
    instance.views.put(cell.write, records);
  }
}

/** Fills up the last word, and puts the number of words from `start` on into that word. */
function closeWords(writer: FlatWriter, start: number): void {
  writer.reserve(4);
  while ((writer.length & 3) !== 0) writer.bytes[writer.length++] = 0;
  writer.words[start] = (writer.length >>> 2) - start;
}

/** States of a cluster have no numbers, so each heap counts its own. Other workers have used their results already. */
function failingSample(): Sampling {
  let count = 0;
  return {
    numberOf: () => count++,
    onDifference: () => {
      throw new Error("a memoised result differs from a plain evaluation, so check the model on one machine");
    },
  };
}
