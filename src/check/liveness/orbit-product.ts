import type { Formulas, Literal } from "../../core/contracts/ltl.js";
import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { type Arena, Numbers } from "../../speed/search/storage/paged-list.js";
import { type Automaton, type AutomatonNode, automatonOf } from "./buchi.js";
import type { StepTransfers } from "./fair-loss.js";
import { bitsOf, type FairGroups, type GroupBits } from "./fairness.js";
import type { Action, FormulaOrbit } from "./formula-orbits.js";
import { areTrueOn, hasVertex, type PredicateTable, STOPPING } from "./product.js";
import { type Edges, findEdge } from "./scc.js";
import type { Graph } from "./state-graph.js";

/*
 * The graph of a search of orbits is the annotated quotient of Emerson and Sistla ("Symmetry and model checking",
 * Formal Methods in System Design 9, 1996). Each step has a *label* in place of its actor. The label includes the
 * permutation that maps the successor to its representative. A step may lead back to its own representative.
 */

/** `groupsOf` takes a label. `groups` is closed under permutations. */
export interface Labels extends FairGroups {
  permutationOf(label: number): number;
  readonly permuteGroup: Action;
  /** Its messages are closed under permutations, too. */
  readonly loss?:
    | (NonNullable<FairGroups["loss"]> & Required<StepTransfers> & { readonly permute: Action })
    | undefined;
}

/** The label of stuttering forever: no group, and the identity. */
export const STUTTERING = 0;

/** In the table of vertices: the state does not satisfy the literals of the node. */
const REJECTED = 2 ** 32 - 1;

/**
 * The product of a graph of orbits and the automaton of a negated formula. A vertex consists of a state, the instance
 * that the formula is in terms of that representative, a node, and whether the behaviour has stopped.
 */
export class OrbitProduct implements Edges {
  readonly bits: GroupBits;
  readonly automaton: Automaton;
  readonly #graph: Graph;
  readonly #labels: Labels;
  readonly #orbit: FormulaOrbit;
  readonly #truths: PredicateTable;
  /** True if the negation is `eventually p`. Then the automaton is that of p, and begins in every state. */
  readonly #mayBeginAnywhere: boolean;
  readonly #hasFinalNode: boolean;
  /** The nodes with the atoms of each instance. A *copy* is an index here: `instance * nodes + node`. */
  readonly #copies: readonly AutomatonNode[];
  /** By state and copy: the vertex plus one. */
  readonly #moving: Numbers;
  readonly #stopped: Numbers;
  /** By vertex. A kind is twice the copy, plus one if the behaviour has stopped. A parent is a vertex plus one. */
  readonly #states: Numbers;
  readonly #kinds: Numbers;
  readonly #parents: Numbers;
  readonly #distances: Numbers;
  readonly #offsets: Numbers;
  /** By edge. */
  readonly #targets: Numbers;
  readonly #edgeLabels: Numbers;

  constructor(
    orbit: FormulaOrbit,
    formulas: Formulas,
    graph: Graph,
    labels: Labels,
    truths: PredicateTable,
    arena: Arena,
  ) {
    const negation = formulas.not(formulas.withStutterValue(orbit.formula, true));
    const top = formulas.node(negation);
    const begun = top.kind === "until" && top.left === formulas.true ? top.right : negation;
    this.#mayBeginAnywhere = begun !== negation;
    this.automaton = automatonOf(begun, formulas);
    this.#hasFinalNode = this.automaton.nodes.some(({ isFinal }) => isFinal);
    this.bits = bitsOf(graph, labels);
    this.#graph = graph;
    this.#labels = labels;
    this.#orbit = orbit;
    this.#truths = truths;
    this.#copies = orbit.instances.flatMap((images) => {
      const replace = (each: Literal): Literal => ({ ...each, atom: images[orbit.atoms.indexOf(each.atom)] ?? 0 });
      return this.automaton.nodes.map((node) => ({
        ...node,
        states: node.states.map(replace),
        steps: node.steps.map(replace),
      }));
    });
    this.#moving = new Numbers(arena, graph.states * this.#copies.length);
    this.#stopped = new Numbers(arena, this.#moving.length);
    this.#states = new Numbers(arena);
    this.#kinds = new Numbers(arena);
    this.#parents = new Numbers(arena);
    this.#distances = new Numbers(arena);
    this.#offsets = Numbers.from([0], arena);
    this.#targets = new Numbers(arena);
    this.#edgeLabels = new Numbers(arena);
  }

  /** Finds all vertices level by level. Those in which the automaton begins join at the level of their state. */
  *grow(): TimeSliced<void> {
    let [state, levelEnd, vertex] = [0, this.#graph.initial.length, 0];
    for (let distance = 0; state < levelEnd || vertex < this.size; distance++) {
      for (const end = levelEnd; state < end; state++) {
        this.#begin(state, distance);
        if (this.#mayBeginAnywhere) levelEnd = Math.max(levelEnd, this.#greatestTarget(state) + 1);
        if (state % NODES_PER_SLICE === 0) yield;
      }
      for (const end = this.size; vertex < end; vertex++) {
        this.#expand(vertex);
        if (vertex % NODES_PER_SLICE === 0) yield;
      }
    }
  }

  get size(): number {
    return this.#states.length;
  }

  state(vertex: number): number {
    return this.#states.at(vertex);
  }

  node(vertex: number): number {
    return (this.#kinds.at(vertex) >>> 1) % this.automaton.nodes.length;
  }

  /** Returns the vertex from which it was found, or -1 if the automaton begins in it. */
  parent(vertex: number): number {
    return this.#parents.at(vertex) - 1;
  }

  /** Returns the least number of states of a lasso whose loop begins at the vertex. */
  leastStates(vertex: number): number {
    return this.#distances.at(vertex) + 2 - (this.#kinds.at(vertex) & 1);
  }

  edges(vertex: number): number {
    return this.#offsets.at(vertex + 1) - this.#offsets.at(vertex);
  }

  target(vertex: number, edge: number): number {
    return this.#targets.at(this.numberOfEdge(vertex, edge));
  }

  numberOfEdge(vertex: number, edge: number): number {
    return this.#offsets.at(vertex) + edge;
  }

  label(vertex: number, edge: number): number {
    return this.#edgeLabels.at(this.#offsets.at(vertex) + edge);
  }

  hasLoop(vertex: number): boolean {
    return findEdge(this, vertex, vertex) >= 0;
  }

  #greatestTarget(state: number): number {
    const { offsets, targets } = this.#graph;
    let greatest = 0;
    if (this.#graph.isOpen(state)) return greatest;
    const end = offsets.at(state + 1);
    for (let step = offsets.at(state); step < end; step++) greatest = Math.max(greatest, targets.at(step));
    return greatest;
  }

  #begin(state: number, distance: number): void {
    const { nodes, initial } = this.automaton;
    for (let first = 0; first < this.#copies.length; first += nodes.length)
      for (const node of initial) this.#find(state, 2 * (first + node), -1, distance);
  }

  #expand(vertex: number): void {
    const graph = this.#graph;
    const state = this.state(vertex);
    const kind = this.#kinds.at(vertex);
    const nodes = this.automaton.nodes.length;
    const instance = Math.floor((kind >>> 1) / nodes);
    const distance = this.#distances.at(vertex);
    const { steps = [], next = [] } = this.#copies[kind >>> 1] ?? {};
    const end = kind & 1 || graph.isOpen(state) ? 0 : graph.offsets.at(state + 1);
    for (let step = graph.offsets.at(state); step < end; step++) {
      const to = graph.targets.at(step);
      if ((graph.isOpen(to) && !this.#hasFinalNode) || !areTrueOn(steps, this.#truths, step, state, to)) continue;
      const label = graph.actors.at(step);
      const first = nodes * this.#orbit.permuteInstance(instance, this.#labels.permutationOf(label));
      for (const node of next) this.#addEdge(this.#find(to, 2 * (first + node), vertex, distance + 1), label);
    }
    if (this.bits.mayStop(state) && areTrueOn(steps, this.#truths, STOPPING, state, state)) {
      for (const node of next)
        this.#addEdge(this.#find(state, 2 * (nodes * instance + node) + 1, vertex, distance), STUTTERING);
    }
    this.#offsets.push(this.#targets.length);
  }

  #addEdge(target: number, label: number): void {
    if (target < 0) return;
    this.#targets.push(target);
    this.#edgeLabels.push(label);
  }

  /** Returns a vertex, which is added if it is new. Returns -1 if the state does not satisfy its node. */
  #find(state: number, kind: number, parent: number, distance: number): number {
    const table = kind & 1 ? this.#stopped : this.#moving;
    const key = state * this.#copies.length + (kind >>> 1);
    const known = table.at(key);
    if (known !== 0) return known === REJECTED ? -1 : known - 1;
    if (!hasVertex(state, this.#copies[kind >>> 1], this.#graph, this.#truths)) {
      table.set(key, REJECTED);
      return -1;
    }
    this.#states.push(state);
    this.#kinds.push(kind);
    this.#parents.push(parent + 1);
    this.#distances.push(distance);
    table.set(key, this.size);
    return this.size - 1;
  }
}
