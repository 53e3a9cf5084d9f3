import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { Literal } from "../../core/contracts/ltl.js";
import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { FaultAt } from "../../core/contracts/transition-system.js";
import { type Arena, type Bytes, Numbers } from "../../speed/search/storage/paged-list.js";
import type { Automaton, AutomatonNode } from "./buchi.js";
import type { Vertices } from "./fair-cycles.js";
import type { GroupBits } from "./fairness.js";
import { findEdge } from "./scc.js";
import type { Graph } from "./state-graph.js";

/** The values of atomic predicates: of a state, or of a step (by its number in the graph) between two states. */
export interface PredicateTable {
  ofState(atom: number, state: number): boolean;
  /** Returns for each state 0 for false, 1 for true, or another value if only `ofState` has the answer. */
  tableOf?(atom: number): Bytes;
  ofStep(atom: number, step: number, from: number, to: number): boolean;
}

/** The step of an edge that stutters forever. */
export const STOPPING = -1;

/** True if a literal about a step is true of this one, which may be `STOPPING`. */
export function isTrueOn(literal: Literal, truths: PredicateTable, step: number, from: number, to: number): boolean {
  if (step === STOPPING && literal.isTrueOnStutter !== undefined) return literal.isTrueOnStutter;
  return truths.ofStep(literal.atom, step, from, to) !== literal.isNegated;
}

export function areTrueOn(all: readonly Literal[], truths: PredicateTable, step: number, from: number, to: number) {
  for (const literal of all) if (!isTrueOn(literal, truths, step, from, to)) return false;
  return true;
}

/** True if a state satisfies the literals of a node. A false literal guards the later ones against errors. */
export function satisfies(state: number, node: AutomatonNode | undefined, truths: PredicateTable): boolean {
  for (const { atom, isNegated } of node?.states ?? []) if (truths.ofState(atom, state) === isNegated) return false;
  return true;
}

/** True if a product has a vertex for the state and the node. */
export function hasVertex(state: number, node: AutomatonNode | undefined, graph: Graph, truths: PredicateTable) {
  return graph.isOpen(state) ? mayEndIn(node, () => satisfies(state, node, truths)) : satisfies(state, node, truths);
}

/** True if a bad prefix ends in an open state. Errors there do not count: the state may be outside a constraint. */
function mayEndIn(node: AutomatonNode | undefined, isAllowed: () => boolean): boolean {
  return node?.isFinal === true && unlessThrown([FaultAt], isAllowed) === true;
}

/** Returns the nearest vertex with a final node. The path to it is a bad prefix. */
export function findFinal(
  product: { readonly size: number; node(vertex: number): number },
  { nodes }: Automaton,
): number | undefined {
  if (!nodes.some(({ isFinal }) => isFinal)) return undefined;
  for (let vertex = 0; vertex < product.size; vertex++) if (nodes[product.node(vertex)]?.isFinal) return vertex;
  return undefined;
}

/**
 * The reachable part of the product of graph and automaton. A vertex is a state, a node of the automaton whose literals
 * the state satisfies, and whether the behaviour has stopped there forever, which fairness must allow. Vertices are
 * numbered in breadth-first order. Edges are not stored, but computed again. The product is complete after `grow`.
 */
export class Product implements Vertices {
  readonly arena: Arena;
  readonly #graph: Graph;
  readonly #automaton: Automaton;
  readonly #truths: PredicateTable;
  readonly #bits: GroupBits;
  readonly #states: Numbers;
  /** Four times the node, plus two if the behaviour may stop, plus one if it has stopped. */
  readonly #nodes: Numbers;
  readonly #parents: Numbers;
  readonly #distances: Numbers;
  /** Vertex plus one by state and node, for vertices that continue and for those that have stopped. 0: none. */
  readonly #moving: Numbers;
  readonly #stopped: Numbers;
  /** The vertex whose edges were read last: its state, its steps, and the successors and literals of its node. */
  #selected = -1;
  #from = 0;
  #firstStep = 0;
  #steps = 0;
  #edges = 0;
  #nextNodes: readonly number[] = [];
  #stepLiterals: readonly Literal[] = [];

  constructor(graph: Graph, bits: GroupBits, automaton: Automaton, truths: PredicateTable, arena: Arena) {
    this.arena = arena;
    this.#states = new Numbers(arena);
    this.#nodes = new Numbers(arena);
    this.#parents = new Numbers(arena);
    this.#distances = new Numbers(arena);
    this.#graph = graph;
    this.#automaton = automaton;
    this.#truths = truths;
    this.#bits = bits;
    this.#moving = new Numbers(arena, graph.states * automaton.nodes.length);
    this.#stopped = new Numbers(arena, this.#moving.length);
    for (const state of graph.initial) for (const node of automaton.initial) this.#find(state, node, false, -1);
  }

  *grow(): TimeSliced<void> {
    for (let vertex = 0; vertex < this.size; vertex++) {
      const edges = this.edges(vertex);
      for (let edge = 0; edge < edges; edge++) this.#follow(vertex, edge, true);
      if (vertex % NODES_PER_SLICE === 0) yield;
    }
  }

  get size(): number {
    return this.#states.length;
  }

  state(vertex: number): number {
    return this.#states.at(vertex);
  }

  node(vertex: number): number {
    return this.#nodes.at(vertex) >> 2;
  }

  hasStopped(vertex: number): boolean {
    return (this.#nodes.at(vertex) & 1) === 1;
  }

  /** The vertex from which it was first found. Undefined for initial vertices. */
  parent(vertex: number): number | undefined {
    const parent = this.#parents.at(vertex);
    return parent === 0 ? undefined : parent - 1;
  }

  /** The first vertex with the state in which the behaviour has not stopped. */
  firstWith(state: number): number | undefined {
    const vertices = this.#automaton.nodes.flatMap((_, node) => this.#known(state, node, false));
    const found = vertices.filter((vertex) => vertex >= 0);
    return found.length === 0 ? undefined : Math.min(...found);
  }

  /** Steps on the shortest path from an initial state. */
  distance(vertex: number): number {
    return this.#distances.at(vertex);
  }

  /** The least number of states of a lasso whose loop begins at the vertex. A loop without a stop has two or more. */
  leastStates(vertex: number): number {
    return this.distance(vertex) + (this.hasStopped(vertex) ? 1 : 2);
  }

  /** The number of edges. Some of them may lead nowhere. */
  edges(vertex: number): number {
    if (vertex !== this.#selected) this.#select(vertex);
    return this.#edges;
  }

  hasLoop(vertex: number): boolean {
    return (this.hasStopped(vertex) || this.#graph.hasLoops === true) && findEdge(this, vertex, vertex) >= 0;
  }

  target(vertex: number, edge: number): number {
    return this.#follow(vertex, edge, false);
  }

  step(vertex: number, edge: number): number {
    if (vertex !== this.#selected) this.#select(vertex);
    const at = Math.floor(edge / this.#nextNodes.length);
    return at < this.#steps ? this.#firstStep + at : STOPPING;
  }

  #select(vertex: number): void {
    const { offsets } = this.#graph;
    const word = this.#nodes.at(vertex);
    const node = this.#automaton.nodes[word >> 2];
    this.#from = this.state(vertex);
    this.#firstStep = offsets.at(this.#from);
    this.#steps =
      (word & 1) === 1 || (node?.isFinal && this.#graph.isOpen(this.#from))
        ? 0
        : offsets.at(this.#from + 1) - this.#firstStep;
    this.#nextNodes = node?.next ?? [];
    this.#stepLiterals = node?.steps ?? [];
    this.#edges = (this.#steps + ((word >> 1) & 1)) * this.#nextNodes.length;
    this.#selected = vertex;
  }

  #follow(vertex: number, edge: number, mayAdd: boolean): number {
    const step = this.step(vertex, edge);
    const to = this.#nextNodes[edge % this.#nextNodes.length] ?? 0;
    const hasStopped = step === STOPPING;
    const state = hasStopped ? this.#from : this.#graph.targets.at(step);
    if (this.#stepLiterals.length > 0) {
      const isAllowed = (): boolean => areTrueOn(this.#stepLiterals, this.#truths, step, this.#from, state);
      if (!(this.#graph.isOpen(state) ? mayEndIn(this.#automaton.nodes[to], isAllowed) : isAllowed())) return -1;
    }
    return mayAdd ? this.#find(state, to, hasStopped, vertex) : this.#known(state, to, hasStopped);
  }

  #known(state: number, node: number, hasStopped: boolean): number {
    const key = state * this.#automaton.nodes.length + node;
    return (hasStopped ? this.#stopped : this.#moving).at(key) - 1;
  }

  #find(state: number, node: number, hasStopped: boolean, parent: number): number {
    const known = this.#known(state, node, hasStopped);
    if (known >= 0 || !hasVertex(state, this.#automaton.nodes[node], this.#graph, this.#truths)) return known;
    const vertex = this.size;
    this.#states.push(state);
    this.#nodes.push(4 * node + (this.#bits.mayStop(state) ? 2 : 0) + (hasStopped ? 1 : 0));
    this.#parents.push(parent + 1);
    this.#distances.push(parent < 0 ? 0 : this.#distances.at(parent) + (hasStopped ? 0 : 1));
    const key = state * this.#automaton.nodes.length + node;
    (hasStopped ? this.#stopped : this.#moving).set(key, vertex + 1);
    return vertex;
  }
}
