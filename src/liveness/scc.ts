import { NODES_PER_SLICE, type TimeSliced } from "../engine/time-slices.js";
import { type Arena, Bytes, Numbers, Slice } from "../search/storage/paged-list.js";

/*
 * Strongly connected components: Tarjan ("Depth-first search and linear graph algorithms", SIAM J. Computing 1(2),
 * 1972), in the form that needs least memory: Pearce ("A space-efficient algorithm for finding strongly connected
 * components", Information Processing Letters 116(1), 2016, algorithm PEA_FIND_SCC2), with an explicit stack instead of
 * recursion.
 *
 * The rank of a vertex is 0 until it is visited. Then it is the least visit number known to be reachable from it, and
 * finally the number of its component. Components are numbered downwards, and their numbers are greater than every
 * visit number. So are the ranks of vertices outside the searched part, which the search therefore ignores.
 */

/** A graph whose edges are computed on demand. An edge may lead nowhere (-1). */
export interface Edges {
  readonly size: number;
  edges(vertex: number): number;
  target(vertex: number, edge: number): number;
  hasLoop(vertex: number): boolean;
}

/** The rank of a vertex that was never in a searched part. No component has a greater number. */
const OUTSIDE = 2 ** 32 - 1;

/** Receives the vertices of a component and its number. The slice is valid only during the call. */
export type Visit = (component: Slice, number: number) => void;

export class Components {
  readonly #graph: Edges;
  readonly #rank: Numbers;
  /** The depth-first path: its vertices, the edge followed from each, and 1 if it reaches no earlier vertex so far. */
  readonly #path: Numbers;
  readonly #edge: Numbers;
  readonly #isRoot: Bytes;
  /** Vertices that the search has left and whose component is still unknown. */
  readonly #open: Numbers;
  #depth = 0;
  #opened = 0;
  #visits = 1;
  #number = OUTSIDE;

  constructor(graph: Edges, arena: Arena) {
    const { size } = graph;
    this.#graph = graph;
    this.#rank = new Numbers(arena, size, OUTSIDE);
    this.#path = new Numbers(arena, size);
    this.#edge = new Numbers(arena, size);
    this.#isRoot = new Bytes(arena, size);
    this.#open = new Numbers(arena, size);
  }

  /** Calls `visit` with each component that has an edge, in the subgraph of `vertices` (undefined: the whole graph). */
  *each(vertices: Slice | undefined, visit: Visit): TimeSliced<void> {
    const ranks = this.#rank;
    const count = vertices?.length ?? ranks.length;
    for (let at = 0; at < count; at++) ranks.set(vertices?.at(at) ?? at, 0);
    for (let at = 0; at < count; at++) {
      const vertex = vertices?.at(at) ?? at;
      if (at % NODES_PER_SLICE === 0) yield;
      if (ranks.at(vertex) !== 0) continue;
      this.#enter(vertex);
      while (this.#walk(visit)) yield;
    }
  }

  /** True if the vertex is in the component of this number. Valid until its part is searched again. */
  isIn(vertex: number, number: number): boolean {
    return vertex >= 0 && this.#rank.at(vertex) === number;
  }

  #enter(vertex: number): void {
    this.#rank.set(vertex, this.#visits++);
    this.#isRoot.set(this.#depth, 1);
    this.#edge.set(this.#depth, 0);
    this.#path.set(this.#depth++, vertex);
  }

  /** Continues the search for a limited number of visits. Returns false at its end. */
  #walk(visit: Visit): boolean {
    for (let left = NODES_PER_SLICE; this.#depth > 0; ) {
      const vertex = this.#path.at(this.#depth - 1);
      const target = this.#unvisited(vertex);
      if (target < 0) this.#leave(vertex, visit);
      else {
        this.#enter(target);
        left -= 1;
        if (left === 0) return true;
      }
    }
    return false;
  }

  /** Returns the next unvisited successor, or -1. Updates the rank from the successors before it. */
  #unvisited(vertex: number): number {
    const graph = this.#graph;
    const ranks = this.#rank;
    const edges = graph.edges(vertex);
    let least = ranks.at(vertex);
    let found = -1;
    let edge = this.#edge.at(this.#depth - 1);
    for (; edge < edges; edge++) {
      const target = graph.target(vertex, edge);
      if (target < 0) continue;
      const rank = ranks.at(target);
      if (rank === 0) {
        found = target;
        break;
      }
      if (rank < least) least = rank;
    }
    // The next call starts with the same edge, to read the rank that its target has by then.
    this.#edge.set(this.#depth - 1, edge);
    if (least < ranks.at(vertex)) {
      ranks.set(vertex, least);
      this.#isRoot.set(this.#depth - 1, 0);
    }
    return found;
  }

  #leave(vertex: number, visit: Visit): void {
    const ranks = this.#rank;
    const open = this.#open;
    this.#depth -= 1;
    if (this.#isRoot.at(this.#depth) === 0) {
      open.set(this.#opened++, vertex);
      return;
    }
    const own = ranks.at(vertex);
    this.#number -= 1;
    if (this.#opened === 0 || own > ranks.at(open.at(this.#opened - 1))) {
      this.#leaveSingle(vertex, visit);
      return;
    }
    let first = this.#opened;
    for (; first > 0 && own <= ranks.at(open.at(first - 1)); first--) ranks.set(open.at(first - 1), this.#number);
    ranks.set(vertex, this.#number);
    open.set(this.#opened, vertex);
    const component = new Slice(open, first, this.#opened + 1);
    this.#visits -= component.length;
    this.#opened = first;
    visit(component, this.#number);
  }

  #leaveSingle(vertex: number, visit: Visit): void {
    this.#rank.set(vertex, this.#number);
    this.#visits -= 1;
    if (!this.#graph.hasLoop(vertex)) return;
    this.#open.set(this.#opened, vertex);
    visit(new Slice(this.#open, this.#opened, this.#opened + 1), this.#number);
  }
}
