import { present } from "../../../core/base/present.js";
import { SearchCounters } from "../../../core/contracts/search-counters.js";
import type { Arrival } from "../../../core/search/path.js";
import { type CompiledModel, STEP_INVARIANT, TRUE } from "../../abi/abi.js";
import type { SearchListener } from "../packed/search-listener.js";
import { type CoveringCode, CURRENT, loadCoveringCode } from "./covering-code.js";
import { type SplitState, StateSplitter } from "./split-states.js";

/*
 * A search of a model whose channels are sets of messages. A state is *covered* by one with the same rest and all its
 * messages, which has all its branches. So only states that are not covered are stored, and only maximal ones are
 * expanded. A successor that covers its own state takes the place of that at once: the search *saturates*.
 *
 * Each stored state is reachable, but its path may not be a shortest one. docs/internals/sets.md has the argument.
 */

export interface CoveringOptions {
  /** The names of the variables that are sets of messages. */
  readonly sets: readonly string[];
  readonly maxStates?: number | undefined;
  /** In bytes. */
  readonly memory?: number | undefined;
  readonly stop?: (() => boolean) | undefined;
}

interface Successor extends SplitState {
  readonly packed: readonly number[];
  readonly branch: number;
}

export interface StoredState extends Arrival {
  readonly packed: readonly number[];
  readonly messages: bigint;
  readonly number: number;
  readonly depth: number;
  /** False once it is expanded or covered, and outside a constraint. */
  isOpen: boolean;
}

/** Beside the words of the state. */
const BYTES_PER_STATE = 400;
const EXPANSIONS_BETWEEN_STOP_CHECKS = 16;

export class Covering {
  readonly counters = new SearchCounters();
  readonly states: StoredState[] = [];
  /** For each transition: 1 if it was ever taken. */
  readonly taken: Uint8Array;
  readonly code: CoveringCode;
  readonly splitter: StateSplitter;
  /** By rest, the stored states that no other one covers. */
  readonly #maximal = new Map<string, StoredState[]>();
  /** The number of the first state that may be open. */
  #next = 0;
  #expansions = 0;
  /** The state that is being expanded, and its branches so far. */
  #from: (StoredState & SplitState) | undefined;
  #branches = 0;
  #successors: Successor[] = [];
  #saturated: Successor | undefined;

  /** @throws Unsupported */
  constructor(
    readonly model: CompiledModel,
    readonly listener: SearchListener,
    readonly options: CoveringOptions,
  ) {
    this.taken = new Uint8Array(model.transitions);
    this.code = loadCoveringCode(model, {
      emit: (state, transition) => Number(this.#onBranch(state >>> 0, transition)),
      fault: (transition, location) =>
        Number(this.#endIf(listener.onError(this.#from?.number ?? -1, this.#branches++, transition, location))),
      verdict: (kind, index, truth, number) => {
        if (kind !== STEP_INVARIANT) this.#endIf(listener.onVerdict(kind, index, truth, number));
        else this.#endIf(listener.onStepVerdict(index, truth, present(this.#from).number, this.#branches));
      },
    });
    this.splitter = new StateSplitter(present(model.storage?.()).layout, options.sets, this.code.instance.views);
  }

  /** Expands about `count` more states. Returns false at the end. */
  advance(count: number): boolean {
    const { counters } = this;
    try {
      if (counters.level === 0) this.#begin();
      for (let left = count; left > 0 && counters.end === undefined; left--) {
        const state = this.states[this.#next++];
        if (state === undefined) counters.end = "exhausted";
        for (let at = state; at?.isOpen && counters.end === undefined;) at = this.#expand(at);
      }
    } catch (error) {
      if (!this.code.instance.isFull && !(error instanceof RangeError)) throw error;
      counters.end = "memory";
    }
    return counters.end === undefined;
  }

  #begin(): void {
    this.code.instance.call("initial");
    for (const each of this.#successors) this.#add(each, undefined);
    this.counters.enterFirstLevel();
  }

  /** Returns the successor that has covered the state, if that is new. */
  #expand(state: StoredState): StoredState | undefined {
    const { instance, emitted } = this.code;
    this.#from = { ...state, ...this.splitter.split(state.packed) };
    this.#branches = 0;
    this.#successors = [];
    this.#saturated = undefined;
    this.counters.level = state.depth;
    instance.rehash();
    instance.call("expand", this.#load(state.packed));
    if (++this.#expansions % EXPANSIONS_BETWEEN_STOP_CHECKS === 0) this.#checkLimits();
    if (this.#saturated !== undefined) return this.#add(this.#saturated, state);
    if (this.counters.end !== undefined) return undefined;
    if (this.#branches === 0 || emitted.hasCrashes) {
      const truth = instance.call("mayTerminate", CURRENT);
      if (truth !== TRUE) this.#endIf(this.listener.onDeadlock(state.number, truth));
    }
    for (const each of this.#successors) this.#add(each, state);
    this.#close(state);
    return undefined;
  }

  /** Returns true to end the expansion. */
  #onBranch(address: number, transition: number): boolean {
    const from = this.#from;
    const branch = this.#branches++;
    const { words } = this.code.instance.views;
    const start = address / 4;
    if (from !== undefined) {
      this.taken[transition] = 1;
      // Most branches receive an old message again. They are not counted.
      if (from.packed.every((word, at) => word === words[start + at])) return this.counters.end !== undefined;
      this.counters.steps += 1;
    }
    const packed = new Array<number>(this.model.words);
    for (let at = 0; at < packed.length; at++) packed[at] = words[start + at] ?? 0;
    const { rest, messages } = this.splitter.split(packed);
    const successor = { packed, branch, rest, messages };
    if (rest === from?.rest && messages !== from.messages && covers(successor, from)) this.#saturated = successor;
    else if (this.#successors.push(successor) > (this.options.maxStates ?? Infinity))
      this.counters.end ??= "max-states";
    return this.#saturated !== undefined || this.counters.end !== undefined;
  }

  /** Stores and checks a state, unless it is covered. */
  #add({ rest, messages, packed, branch }: Successor, from: StoredState | undefined): StoredState | undefined {
    const { counters, states } = this;
    const depth = (from?.depth ?? 0) + 1;
    const state = { packed, messages, number: states.length, from: from?.number, branch, depth, isOpen: false };
    const rivals = this.#maximal.getOrInsert(rest, []);
    const covering = rivals.findIndex((each) => covers(each, state));
    counters.comparisons += covering < 0 ? 3 * rivals.length : covering + 1;
    if (covering >= 0) return undefined;
    if (counters.states === this.options.maxStates) counters.end ??= "max-states";
    if (counters.end !== undefined) return undefined;
    for (const each of rivals) if (covers(state, each)) this.#close(each);
    this.#maximal.set(rest, [...rivals.filter((each) => !covers(state, each)), state]);
    states.push(state);
    state.isOpen = this.code.instance.call("checkState", this.#load(packed), state.number) !== 0;
    counters.addFound(1, Number(state.isOpen));
    return state;
  }

  #close(state: StoredState): void {
    if (state.isOpen) this.counters.expanded += 1;
    state.isOpen = false;
  }

  #load(packed: readonly number[]): number {
    this.code.instance.views.words.set(packed, CURRENT / 4);
    return CURRENT;
  }

  #checkLimits(): void {
    const { memory = Infinity, stop } = this.options;
    const perState = BYTES_PER_STATE + 8 * this.model.words + 4 * this.splitter.layout.words;
    if (this.code.instance.heapEnd + perState * this.states.length > memory) this.counters.end ??= "memory";
    if (stop?.()) this.counters.end ??= "stopped";
  }

  #endIf(isViolation: boolean): boolean {
    if (isViolation) this.counters.end ??= "violation";
    return isViolation;
  }
}

/** Requires equal rests. */
function covers(larger: Pick<SplitState, "messages">, smaller: Pick<SplitState, "messages">): boolean {
  return (larger.messages & smaller.messages) === smaller.messages;
}
