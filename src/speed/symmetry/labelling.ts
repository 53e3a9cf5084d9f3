import { hasSortedMailboxes } from "../../core/base/channel-order.js";
import { present } from "../../core/base/present.js";
import type { Model } from "../../core/model/ir.js";
import { mix, Signer } from "../../core/model/values/signatures.js";
import type { Value } from "../../core/model/values/value.js";
import type { StateSymmetry } from "./orbits.js";

/*
 * Canonical labelling by individualisation and refinement, the method of nauty (S. G. Hartke and A. J. Radcliffe,
 * "McKay's canonical graph labeling algorithm"). It selects the representative if members have too many orders to try.
 *
 * The members of all types are numbered together. A node of the search tree is an ordered partition of them into
 * *cells*. The root has one cell for each run of equal marks.
 *
 * - *Refinement* splits cells by the signatures of their members (signatures.ts), until none splits. The *trace* of a
 *   node is a hash of these signatures.
 * - The members of a cell are *twins* if no permutation of them changes the state. Any order of them is as good as
 *   another, so they keep the one they have.
 * - For any other cell, each member gives a child: it gets a cell of its own, and refinement follows.
 * - A leaf has only cells of one member, so it is an order of the members.
 *
 * No step depends on the numbers of members, so the states of an orbit have the same tree, up to the permutation. The
 * best leaf has the least traces on its path, and among those the least permuted state. Hashes only shape the tree. If
 * they collide, it has more leaves, and the result is still one state of the orbit and the same for all of them.
 *
 * Two leaves with the same state give an automorphism. It maps the subtree of the one to that of the other, so the
 * search returns to their common ancestor. There it skips the members that automorphisms map to earlier ones.
 *
 * compiler/symmetry/labelling.ts takes the same steps. Checkpoints hold representatives, so any change of the tree or
 * of the hashes needs a new mark in their heads.
 */

/** A state as the search sees it. `P` is the state after a permutation. */
export interface Labelled<P> {
  /** Returns a signature for each member. `cells` has the position at which the cell of each member begins. */
  signatures(cells: Int32Array): Int32Array;
  /** Returns the state in which the member `order[i]` has become member i. */
  permuted(order: Int32Array): P;
  compare(left: P, right: P): number;
}

/** Stands for the level of a position at which no cell begins. */
export const INSIDE_CELL = 0x7fffffff;
/** Stands for the trace of a leaf's child. It is less than any other. */
export const LEAF = -1;

/**
 * Returns the order of the members in the representative.
 *
 * @param cells the members by their marks, type by type
 */
export function canonicalOrder<P>(cells: readonly (readonly number[])[], state: Labelled<P>): Int32Array {
  return new LabellingSearch(new Partition(cells), state).run();
}

/** The partitions on the path from the root to a node. */
class Partition {
  readonly order: Int32Array;
  /** For each member, the position at which its cell begins. */
  readonly cells: Int32Array;
  /** For each position and for the end, the level from which a cell begins there. */
  readonly #levels: Int32Array;

  constructor(cells: readonly (readonly number[])[]) {
    this.order = Int32Array.from(cells.flat());
    this.cells = new Int32Array(this.order.length);
    this.#levels = Int32Array.from([...cells.flatMap((cell) => cell.map((_, at) => (at > 0 ? INSIDE_CELL : 0))), 0]);
  }

  /** Undoes the splits of deeper levels. Returns the start of the first cell with several members, or the end. */
  restore(level: number): number {
    const { order, cells } = this;
    let [start, first] = [0, order.length];
    order.forEach((member, at) => {
      if (present(this.#levels[at]) <= level) start = at;
      else {
        this.#levels[at] = INSIDE_CELL;
        first = Math.min(first, start);
      }
      cells[member] = start;
    });
    return first;
  }

  cellAt(start: number): Int32Array {
    let end = start + 1;
    while (this.#levels[end] === INSIDE_CELL) end += 1;
    return this.order.slice(start, end);
  }

  separate(start: number, count: number, level: number): void {
    this.#levels.fill(level, start + 1, start + count);
  }

  /** Moves a member to the start of its cell, and splits the cell after it. */
  individualise(member: number, start: number, level: number): void {
    const { order } = this;
    order[order.indexOf(member)] = present(order[start]);
    order[start] = member;
    this.separate(start, 2, level);
  }

  /** Returns the trace. */
  refine(level: number, state: Pick<Labelled<unknown>, "signatures">): number {
    const { order } = this;
    let trace = 0;
    for (let isSplit = true; this.restore(level) < order.length && isSplit;) {
      const signatures = state.signatures(this.cells);
      const signatureAt = (at: number): number => present(signatures[present(order[at])]);
      order.forEach((member, from) => {
        let to = from;
        for (; this.#levels[to] === INSIDE_CELL && signatureAt(to - 1) > present(signatures[member]); to--)
          order[to] = present(order[to - 1]);
        order[to] = member;
      });
      isSplit = false;
      for (let at = 0; at < order.length; at++) {
        trace = mix(trace, signatureAt(at));
        if (this.#levels[at] !== INSIDE_CELL || signatureAt(at) === signatureAt(at - 1)) continue;
        this.#levels[at] = level;
        isSplit = true;
      }
    }
    return trace >>> 1;
  }
}

class LabellingSearch<P> {
  readonly #partition: Partition;
  readonly #state: Labelled<P>;
  readonly #identity: Int32Array;
  readonly #original: P;
  /** For each level, the least trace of a child, among the nodes with the least traces before it. */
  readonly #traces: number[] = [];
  #best: { readonly order: Int32Array; readonly state: P } | undefined;
  /** The level of the last node that the paths to the current node and to the best leaf share. */
  #common = -1;
  /** Union-find of the members under the automorphisms found since the best leaf. A root is the least of its class. */
  readonly #parents: Int32Array;

  constructor(partition: Partition, state: Labelled<P>) {
    this.#partition = partition;
    this.#state = state;
    this.#identity = partition.order.map((_, at) => at);
    this.#original = state.permuted(this.#identity);
    this.#parents = this.#identity.slice();
  }

  run(): Int32Array {
    this.#partition.refine(0, this.#state);
    this.#search(0);
    return present(this.#best).order;
  }

  /** Searches below the current node. Returns the level at which the search goes on, or a deeper one. */
  #search(level: number): number {
    const partition = this.#partition;
    const start = this.#separateTwins(level);
    if (start === partition.order.length) return this.#visitLeaf(level);
    const members = partition.cellAt(start).sort();
    const enter = (member: number): boolean => {
      partition.restore(level);
      partition.individualise(member, start, level + 1);
      return this.#admit(level, partition.refine(level + 1, this.#state));
    };
    // Finds the least trace first. Otherwise each better child would discard the search of a whole subtree.
    if (level >= this.#traces.length) for (const member of members) enter(member);
    for (const member of members) {
      if ((this.#common >= level && this.#parents[member] !== member) || !enter(member)) continue;
      this.#common = Math.min(this.#common, level);
      const next = this.#search(level + 1);
      if (next < level) return next;
    }
    return level;
  }

  /** Splits cells of twins, up to the first other cell with several members. Returns its start, or the end. */
  #separateTwins(level: number): number {
    const partition = this.#partition;
    for (;;) {
      const start = partition.restore(level);
      if (start === partition.order.length) return start;
      const cell = partition.cellAt(start);
      // A transposition and a cycle of all members generate every permutation.
      if (!this.#isAutomorphism(cell.subarray(0, 2)) || (cell.length > 2 && !this.#isAutomorphism(cell))) return start;
      partition.separate(start, cell.length, level);
    }
  }

  #isAutomorphism(cycle: Int32Array): boolean {
    const order = this.#identity.slice();
    cycle.forEach((member, at) => {
      order[member] = present(cycle[(at + 1) % cycle.length]);
    });
    return this.#state.compare(this.#state.permuted(order), this.#original) === 0;
  }

  /** Records the trace of a child. Returns false if the best leaf cannot be below that child. */
  #admit(level: number, trace: number): boolean {
    const least = this.#traces[level];
    if (least !== undefined && trace >= least) return trace === least;
    this.#traces.length = level;
    this.#traces.push(trace);
    this.#best = undefined;
    return true;
  }

  #visitLeaf(level: number): number {
    this.#admit(level, LEAF);
    const { order } = this.#partition;
    const [state, best] = [this.#state.permuted(order), this.#best];
    const comparison = best === undefined ? -1 : this.#state.compare(state, best.state);
    if (comparison < 0) {
      this.#best = { order: order.slice(), state };
      this.#common = level;
      this.#parents.set(this.#identity);
    }
    if (comparison !== 0) return level;
    order.forEach((member, at) => {
      const [one, other] = [this.#rootOf(member), this.#rootOf(present(best?.order[at]))];
      this.#parents[Math.max(one, other)] = Math.min(one, other);
    });
    return this.#common;
  }

  #rootOf(member: number): number {
    let root = member;
    while (this.#parents[root] !== root) root = present(this.#parents[root]);
    return root;
  }
}

/** Returns the number of each type's first member, if the members of all types are numbered together. */
export function firstMembersOf({ types }: StateSymmetry): ReadonlyMap<string, number> {
  return new Map(types.map(({ name }, at) => [name, types.slice(0, at).reduce((sum, { size }) => sum + size, 0)]));
}

/** Returns the signature of each member, from the variables that marks do not determine. */
export function signaturesOf(
  values: readonly Value[],
  cells: Int32Array,
  symmetry: StateSymmetry,
  model: Model,
): Int32Array {
  const signer = new Signer(firstMembersOf(symmetry), cells);
  symmetry.undetermined.forEach((slot, at) => {
    signer.sign(
      present(values[slot]),
      present(model.variables[slot]).type,
      mix(0, at),
      hasSortedMailboxes(slot, model),
    );
  });
  return signer.signatures;
}
