import type { FairGroup, FairLoss } from "../../core/contracts/temporal.js";
import { Bytes, Numbers, type PagedList } from "../../speed/search/storage/paged-list.js";
import { type TransfersOf, transfersIn } from "./fair-loss.js";
import type { Graph } from "./state-graph.js";

export interface FairGroups {
  readonly groups: readonly { readonly strength: "weak" | "strong" }[];
  groupsOf(actor: number): readonly number[];
  /** Returns a word of the groups that are enabled in a state. Default: the groups of its steps. */
  readonly enabledIn?: ((state: number, word: number) => number) | undefined;
  readonly loss?: Omit<FairLoss, "permuteMessage"> | undefined;
}

export interface NamedGroups extends FairGroups {
  readonly groups: readonly FairGroup[];
}

/** Returns the groups that have an enabled step in the state. Stuttering steps do not count. */
export function enabledIn(state: number, graph: Graph, fair: FairGroups): Set<number> {
  const given = fair.enabledIn;
  if (given !== undefined)
    return new Set([...fair.groups.keys()].filter((group) => (given(state, group >> 5) & (1 << group)) !== 0));
  const enabled = new Set<number>();
  const end = graph.offsets.at(state + 1);
  for (let step = graph.offsets.at(state); step < end; step++) {
    for (const group of fair.groupsOf(graph.actors.at(step))) enabled.add(group);
  }
  return enabled;
}

/** Groups per word. */
const BITS = 32;

/** Sets of fair groups as bits, and the groups that are enabled in each state. Stuttering steps do not count. */
export class GroupBits {
  readonly words: number;
  readonly weak: Uint32Array;
  readonly strong: Uint32Array;
  /** All bits if a group may take a step from a state in which it is not enabled, else 0. */
  readonly takenWhileDisabled: number;
  /** Undefined if no channel is `fair lossy`. */
  readonly transfersOf: TransfersOf | undefined;
  readonly receptions: Graph["receptions"];
  readonly #graph: Graph;
  readonly #given: FairGroups["enabledIn"];
  readonly #actors: PagedList;
  /** By actor: `words` words each. */
  readonly #takenBy: Uint32Array;
  readonly #isFair: Uint8Array;
  /** By state: `words` words each. Computed after many calls of `enabledIn`. Until then, each call reads the steps. */
  #enabled: Numbers | undefined;
  #calls = 0;

  constructor(graph: Graph, fair: FairGroups) {
    const words = Math.max(1, Math.ceil(fair.groups.length / BITS));
    this.words = words;
    this.#graph = graph;
    this.#given = fair.enabledIn;
    this.takenWhileDisabled = fair.enabledIn === undefined ? 0 : -1;
    this.#actors = graph.actors;
    this.transfersOf = transfersIn(graph, fair);
    this.receptions = graph.receptions;
    this.weak = this.#of(fair.groups.flatMap(({ strength }, group) => (strength === "weak" ? [group] : [])));
    this.strong = this.#of(fair.groups.flatMap(({ strength }, group) => (strength === "strong" ? [group] : [])));
    const max = greatest(this.#actors, graph.offsets.at(graph.states));
    this.#takenBy = new Uint32Array((max + 1) * words);
    for (let actor = 0; actor <= max; actor++) this.#takenBy.set(this.#of(fair.groupsOf(actor)), actor * words);
    this.#isFair = Uint8Array.from({ length: max + 1 }, (_, actor) => (fair.groupsOf(actor).length > 0 ? 1 : 0));
    if (fair.enabledIn !== undefined) this.#isFair.fill(0);
  }

  enabledIn(state: number, word: number): number {
    if (this.#enabled !== undefined) return this.#enabled.at(state * this.words + word);
    if (this.#given !== undefined) return this.#given(state, word);
    this.#calls += 1;
    if (this.#calls > this.#graph.states) this.#enabled = this.#inAll();
    return this.#possibleIn(state, word);
  }

  takenBy(step: number, word: number): number {
    return this.#takenBy[this.#actors.at(step) * this.words + word] ?? 0;
  }

  /** True if the step shows that a group is enabled in its state. */
  isFair(step: number): boolean {
    return this.#isFair[this.#actors.at(step)] !== 0;
  }

  /** True if fairness lets a behaviour stutter in the state forever. */
  mayStop(state: number): boolean {
    if (this.#given !== undefined) {
      for (let word = 0; word < this.words; word++) if (this.#given(state, word) !== 0) return false;
      return !this.#graph.isOpen(state);
    }
    const { offsets } = this.#graph;
    const end = offsets.at(state + 1);
    for (let step = offsets.at(state); step < end; step++) if (this.isFair(step)) return false;
    return !this.#graph.isOpen(state);
  }

  #of(groups: readonly number[]): Uint32Array {
    const bits = new Uint32Array(this.words);
    for (const group of groups) {
      const word = Math.floor(group / BITS);
      bits[word] = (bits[word] ?? 0) | (1 << (group % BITS));
    }
    return bits;
  }

  #possibleIn(state: number, word: number): number {
    const { offsets } = this.#graph;
    const end = offsets.at(state + 1);
    let groups = 0;
    for (let step = offsets.at(state); step < end; step++) groups |= this.takenBy(step, word);
    return groups;
  }

  #inAll(): Numbers {
    const { states } = this.#graph;
    const enabled = new Numbers(this.#graph.arena, states * this.words);
    for (let state = 0, at = 0; state < states; state++) {
      for (let word = 0; word < this.words; word++) enabled.set(at++, this.#possibleIn(state, word));
    }
    return enabled;
  }
}

/** Returns an upper bound of the numbers. */
function greatest(numbers: PagedList, count: number): number {
  if (numbers instanceof Bytes) return 255;
  let max = 0;
  for (let at = 0; at < count; at++) {
    const number = numbers.at(at);
    if (number > max) max = number;
  }
  return max;
}

const bitsOfGraphs = new WeakMap<Graph, { readonly fair: FairGroups; readonly bits: GroupBits }>();

/** Returns the bits of a graph, computed once. The graph must not change any more. */
export function bitsOf(graph: Graph, fair: FairGroups): GroupBits {
  const known = bitsOfGraphs.get(graph);
  if (known?.fair === fair) return known.bits;
  const bits = new GroupBits(graph, fair);
  bitsOfGraphs.set(graph, { fair, bits });
  return bits;
}
