import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { type Arena, Numbers, Slice } from "../../speed/search/storage/paged-list.js";

/*
 * Strongly connected components: Tarjan ("Depth-first search and linear graph algorithms", SIAM J. Computing 1(2),
 * 1972), in the form that needs least memory: Pearce ("A space-efficient algorithm for finding strongly connected
 * components", Information Processing Letters 116(1), 2016, algorithm PEA_FIND_SCC2), with an explicit stack instead of
 * recursion.
 *
 * The rank of a vertex is 0 until it is visited. On the path it is its visit number, then the least visit number known
 * to be reachable from it, and finally the number of its component. Components are numbered downwards, and their
 * numbers are greater than every visit number. So are the ranks of vertices outside the searched part, which the search
 * therefore ignores.
 */

/** A graph whose edges are computed on demand. An edge may lead nowhere (-1). */
export interface Edges {
  readonly size: number;
  edges(vertex: number): number;
  target(vertex: number, edge: number): number;
  hasLoop(vertex: number): boolean;
}

/** Returns the first edge between two vertices, or -1. */
export function findEdge(graph: Edges, from: number, to: number): number {
  for (let edge = 0, edges = graph.edges(from); edge < edges; edge++) if (graph.target(from, edge) === to) return edge;
  return -1;
}

/** The rank of a vertex that was never in a searched part. No component has a greater number. */
const OUTSIDE = 2 ** 32 - 1;

/** A component is sorted by a pass over all vertices, if it has at least one in this many. */
const MAX_VERTICES_PER_SORTED = 16;

/** Receives the vertices of a component and its number. The slice is valid only during the call. */
export type Visit = (component: Slice, number: number) => void;

export class Components {
  readonly #graph: Edges;
  readonly #rank: Numbers;
  /** The depth-first path without its last vertex: the next four fields of each vertex. */
  readonly #path: Numbers;
  /** The last vertex of the path, the least rank found from it, its next edge and its number of edges. */
  #vertex = 0;
  #least = 0;
  #edge = 0;
  #edges = 0;
  /** Vertices that the search has left and whose component is still unknown. */
  readonly #open: Numbers;
  #opened = 0;
  #visits = 1;
  #number = OUTSIDE;

  constructor(graph: Edges, arena: Arena) {
    const { size } = graph;
    this.#graph = graph;
    this.#rank = new Numbers(arena, size, OUTSIDE);
    this.#path = new Numbers(arena);
    this.#open = new Numbers(arena, size);
  }

  /**
   * Calls `visit` with each component that has an edge, in the subgraph of `vertices` (undefined: the whole graph).
   * Leaves out those that no vertex from `firstRoot` on leads to. Their vertices keep the rank 0, so a later call
   * may only search within a visited component.
   */
  *each(vertices: Slice | undefined, visit: Visit, firstRoot = 0): TimeSliced<void> {
    const ranks = this.#rank;
    const count = vertices?.length ?? ranks.length;
    for (let at = 0; at < count; at++) ranks.set(vertices?.at(at) ?? at, 0);
    for (let at = 0; at < count; at++) {
      const vertex = vertices?.at(at) ?? at;
      if (at % NODES_PER_SLICE === 0) yield;
      if (vertex < firstRoot || ranks.at(vertex) !== 0) continue;
      this.#enter(vertex);
      while (this.#walk(visit)) yield;
    }
  }

  /** True if the vertex is in the component of this number. Valid until its part is searched again. */
  isIn(vertex: number, number: number): boolean {
    return vertex >= 0 && this.#rank.at(vertex) === number;
  }

  /** Makes a component that is being visited ascend, so that passes over it read memory and disk in order. */
  sortIfLarge(component: Slice, number: number): void {
    if (component.length * MAX_VERTICES_PER_SORTED < this.#rank.length) return;
    for (let vertex = 0, at = 0; at < component.length; vertex++)
      if (this.isIn(vertex, number)) component.set(at++, vertex);
  }

  #enter(vertex: number): void {
    this.#vertex = vertex;
    this.#least = this.#visits++;
    this.#edge = 0;
    this.#edges = this.#graph.edges(vertex);
    this.#rank.set(vertex, this.#least);
  }

  /** Continues the search for a limited number of visits. Returns false at its end. */
  #walk(visit: Visit): boolean {
    const path = this.#path;
    for (let left = NODES_PER_SLICE; left > 0; left--) {
      const target = this.#findUnvisited();
      if (target >= 0) {
        path.push(this.#vertex);
        path.push(this.#least);
        path.push(this.#edge);
        path.push(this.#edges);
        this.#enter(target);
        continue;
      }
      const rank = this.#least;
      if (rank < this.#rank.at(this.#vertex)) {
        this.#rank.set(this.#vertex, rank);
        this.#open.set(this.#opened++, this.#vertex);
      } else this.#leaveRoot(this.#vertex, rank, visit);
      if (path.length === 0) return false;
      this.#edges = path.pop();
      this.#edge = path.pop();
      this.#least = Math.min(rank, path.pop());
      this.#vertex = path.pop();
    }
    return true;
  }

  /** Returns the next unvisited successor, or -1. Updates the least rank from the successors before it. */
  #findUnvisited(): number {
    while (this.#edge < this.#edges) {
      const target = this.#graph.target(this.#vertex, this.#edge++);
      if (target < 0) continue;
      const rank = this.#rank.at(target);
      if (rank === 0) return target;
      if (rank < this.#least) this.#least = rank;
    }
    return -1;
  }

  #leaveRoot(vertex: number, own: number, visit: Visit): void {
    const ranks = this.#rank;
    const open = this.#open;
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
