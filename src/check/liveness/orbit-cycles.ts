import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { type Arena, Bytes, Numbers, Slice } from "../../speed/search/storage/paged-list.js";
import type { Action } from "./formula-orbits.js";
import type { Labels, OrbitProduct } from "./orbit-product.js";
import { Components, type Edges } from "./scc.js";

/*
 * Finds fair components in a product over orbits (Emerson and Sistla, "Utilizing symmetry when model-checking under
 * fairness assumptions", TOPLAS 19(4), 1997; Gyuris and Sistla, "On-the-fly model checking under fairness that exploits
 * symmetry", Formal Methods in System Design 15, 1999). The conditions are those of fair-cycles.ts. But the permutation
 * of each edge renames the fair groups, so a group is followed along its *thread*: the pairs of a vertex and the name
 * that the group has there. So is a message of a `fair lossy` channel. See docs/internals/symmetry.md.
 */

/** An edge of a path. */
export interface Move {
  readonly to: number;
  readonly label: number;
}

/** What a search inside a component looks for. It carries an item along, which each edge permutes. */
export interface Goal {
  readonly permute: Action;
  isAt(vertex: number, item: number): boolean;
  isOn(label: number, item: number): boolean;
  /** The search gives up after this many pairs of a vertex and an item. Required if there may be many items. */
  readonly limit?: number;
}

export class OrbitCycles implements Edges {
  readonly size: number;
  /** What a cycle must contain if it loses a message. */
  readonly receipt: Goal;
  /** By edge: 1 for a loss that no fair cycle has. */
  readonly #isRemoved: Bytes;
  readonly #product: OrbitProduct;
  readonly #labels: Labels;
  readonly #arena: Arena;
  /** For each vertex, the number of the latest component that it was in. */
  readonly #componentOf: Numbers;
  #components = 0;
  /** The queue of the latest search: a vertex, its item, the index of the pair before, and the label between them. */
  readonly #queue: Readonly<Record<"vertices" | "items" | "parents" | "labels", Numbers>>;
  /** By item and vertex: 1 while the pair is in the queue of a running search. */
  readonly #seen: Bytes[] = [];
  readonly #goals: Readonly<Record<"weak" | "strong", Goal>>;

  constructor(product: OrbitProduct, labels: Labels, arena: Arena) {
    this.#product = product;
    this.#labels = labels;
    this.#arena = arena;
    const list = (): Numbers => new Numbers(arena);
    this.#componentOf = list();
    this.#queue = { vertices: list(), items: list(), parents: list(), labels: list() };
    const isOn = (label: number, group: number): boolean => labels.groupsOf(label).includes(group);
    this.#goals = {
      weak: { permute: labels.permuteGroup, isOn, isAt: (vertex, group) => !this.isEnabled(vertex, group) },
      strong: { permute: labels.permuteGroup, isOn, isAt: () => false },
    };
    this.size = product.size;
    this.#isRemoved = new Bytes(arena, labels.loss ? product.numberOfEdge(product.size, 0) : 0);
    const isReceived = (label: number, message: number) =>
      labels.loss?.transfersOf(label).received.includes(message) === true;
    const isReceivedIn = (vertex: number, message: number) =>
      product.bits.receptions?.at(product.state(vertex)).received.includes(message) === true;
    this.receipt = { permute: labels.loss?.permute ?? (() => 0), isOn: isReceived, isAt: isReceivedIn };
  }

  edges(vertex: number): number {
    return this.#product.edges(vertex);
  }

  target(vertex: number, edge: number): number {
    const isRemoved = this.#isRemoved.length > 0 && this.#isRemoved.at(this.#product.numberOfEdge(vertex, edge)) === 1;
    return isRemoved ? -1 : this.#product.target(vertex, edge);
  }

  /** A loss leaves fewer messages, so it is no loop. */
  hasLoop(vertex: number): boolean {
    return this.#product.hasLoop(vertex);
  }

  /** Returns the vertex nearest to an initial state that is in a fair and accepting component. */
  *findEntry(): TimeSliced<number | undefined> {
    const product = this.#product;
    const components = new Components(this, this.#arena);
    /** A stack of accepting components: their vertices, and where each begins. */
    const [stack, starts] = [new Numbers(this.#arena), new Numbers(this.#arena)];
    const push = (component: Slice): void => {
      const isVisited = (set: readonly boolean[]) => component.some((vertex) => set[product.node(vertex)] === true);
      if (!product.automaton.acceptance.every(isVisited)) return;
      starts.push(stack.length);
      component.copyTo(stack);
    };
    yield* components.each(undefined, push);
    const rest = new Numbers(this.#arena);
    let best: number | undefined;
    while (starts.length > 0) {
      const component = new Slice(stack, starts.pop());
      stack.length -= component.length;
      const entry = this.#enter(component);
      if (this.#components % NODES_PER_SLICE === 0) yield;
      if (best !== undefined && (product.leastStates(best) - product.leastStates(entry) || best - entry) < 0) continue;
      const starved = yield* this.#findStarved(entry);
      if (starved === undefined) best = entry;
      if (starved !== "strong") continue;
      rest.length = 0;
      yield* components.each(
        component.copyTo(rest, (vertex) => this.#componentOf.at(vertex) !== 0),
        push,
      );
    }
    return best;
  }

  /** Returns what a cycle must contain to be fair to a group that is enabled in it. */
  goalOf(group: number): Goal {
    return this.#goals[this.#labels.groups[group]?.strength ?? "weak"];
  }

  isEnabled(vertex: number, group: number): boolean {
    const product = this.#product;
    return ((product.bits.enabledIn(product.state(vertex), group >>> 5) >>> (group & 31)) & 1) === 1;
  }

  /** Returns a shortest path to a goal inside the component of its first vertex, or undefined. */
  *findPath(from: number, item: number, goal: Goal): TimeSliced<Move[] | undefined> {
    if (goal.isAt(from, item)) return [];
    const { vertices, items } = this.#queue;
    for (const list of Object.values(this.#queue)) list.length = 0;
    const few = goal.limit === undefined ? undefined : new Set<number>();
    this.#mark(from, item, few);
    this.#enqueue(from, item, 0, 0);
    let isFound = false;
    for (let at = 0; !isFound && at < vertices.length && at !== goal.limit; at++) {
      isFound = this.#expand(at, goal, few);
      if (at % NODES_PER_SLICE === NODES_PER_SLICE - 1) yield;
    }
    if (few === undefined) for (let at = 0; at < items.length; at++) this.#seen[items.at(at)]?.set(vertices.at(at), 0);
    return isFound ? this.#pathToLast() : undefined;
  }

  /** Gives the component a new number, and returns its first vertex. */
  #enter(component: Slice): number {
    this.#components += 1;
    let entry = component.at(0);
    for (let at = 0; at < component.length; at++) {
      this.#componentOf.set(component.at(at), this.#components);
      entry = Math.min(entry, component.at(at));
    }
    return entry;
  }

  /**
   * Returns the strength of a group that the component starves. Every thread passes every vertex, so the groups of one
   * vertex suffice. The vertices in which a starved, strongly fair group is enabled leave the component.
   * A message that is never received counts as such a group, and its losses leave.
   */
  *#findStarved(entry: number): TimeSliced<"weak" | "strong" | undefined> {
    const { groups } = this.#labels;
    for (let group = 0; group < groups.length; group++) {
      if (groups[group]?.strength !== "weak" || !this.isEnabled(entry, group)) continue;
      if ((yield* this.findPath(entry, group, this.#goals.weak)) === undefined) return "weak";
    }
    const disabled = new Set<number>();
    for (let group = 0; group < groups.length; group++) {
      if (groups[group]?.strength !== "strong" || disabled.has(group)) continue;
      if ((yield* this.findPath(entry, group, this.#goals.strong)) !== undefined) continue;
      if (this.#removeEnabled(entry, disabled)) return "strong";
    }
    for (const message of this.#labels.loss?.messages.keys() ?? []) {
      if ((yield* this.findPath(entry, message, this.receipt)) !== undefined) continue;
      if (this.#removeLosses()) return "strong";
    }
    return undefined;
  }

  /** Removes the edges of the component that lose the thread in the queue, and returns whether there were any. */
  #removeLosses(): boolean {
    const product = this.#product;
    const { vertices, items } = this.#queue;
    let hasRemoved = false;
    for (let at = 0; at < vertices.length; at++) {
      const vertex = vertices.at(at);
      for (let edge = 0, edges = product.edges(vertex); edge < edges; edge++) {
        const to = this.target(vertex, edge);
        if (to < 0 || this.#componentOf.at(to) !== this.#componentOf.at(vertex)) continue;
        if (this.#labels.loss?.transfersOf(product.label(vertex, edge)).lost !== items.at(at)) continue;
        this.#isRemoved.set(product.numberOfEdge(vertex, edge), 1);
        hasRemoved = true;
      }
    }
    return hasRemoved;
  }

  /**
   * Removes the vertices in which the thread in the queue is enabled, and returns whether there were any. Adds the
   * groups that the thread has at the entry to `groups`.
   */
  #removeEnabled(entry: number, groups: Set<number>): boolean {
    const { vertices, items } = this.#queue;
    let hasRemoved = false;
    for (let at = 0; at < vertices.length; at++) {
      if (vertices.at(at) === entry) groups.add(items.at(at));
      if (!this.isEnabled(vertices.at(at), items.at(at))) continue;
      this.#componentOf.set(vertices.at(at), 0);
      hasRemoved = true;
    }
    return hasRemoved;
  }

  /** Adds the successors of a pair to the queue. Returns true if the last one reaches the goal. */
  #expand(at: number, goal: Goal, few: Set<number> | undefined): boolean {
    const product = this.#product;
    const vertex = this.#queue.vertices.at(at);
    const item = this.#queue.items.at(at);
    const component = this.#componentOf.at(vertex);
    const edges = product.edges(vertex);
    for (let edge = 0; edge < edges; edge++) {
      const to = this.target(vertex, edge);
      if (to < 0 || this.#componentOf.at(to) !== component) continue;
      const label = product.label(vertex, edge);
      const image = goal.permute(item, this.#labels.permutationOf(label));
      const isNew = this.#mark(to, image, few);
      const isGoal = goal.isOn(label, item) || (isNew && goal.isAt(to, image));
      if (isNew || isGoal) this.#enqueue(to, image, at, label);
      if (isGoal) return true;
    }
    return false;
  }

  /** Marks a pair as seen, in `few` if that is given. Returns true if it is new. */
  #mark(vertex: number, item: number, few: Set<number> | undefined): boolean {
    if (few !== undefined) return few.size < few.add(item * this.#product.size + vertex).size;
    this.#seen[item] ??= new Bytes(this.#arena);
    if (this.#seen[item].at(vertex) === 1) return false;
    this.#seen[item].set(vertex, 1);
    return true;
  }

  #enqueue(vertex: number, item: number, parent: number, label: number): void {
    const { vertices, items, parents, labels } = this.#queue;
    vertices.push(vertex);
    items.push(item);
    parents.push(parent);
    labels.push(label);
  }

  #pathToLast(): Move[] {
    const { vertices, parents, labels } = this.#queue;
    const path: Move[] = [];
    for (let at = vertices.length - 1; at > 0; at = parents.at(at))
      path.push({ to: vertices.at(at), label: labels.at(at) });
    return path.reverse();
  }
}
