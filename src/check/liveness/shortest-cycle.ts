import type { Transfers } from "../../core/contracts/temporal.js";
import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import type { Automaton } from "./buchi.js";
import { type FairComponent, takenBy } from "./fair-cycles.js";
import { type TransfersOf, transfersIn, Unreceived, unreceivedOn } from "./fair-loss.js";
import { enabledIn, type FairGroups } from "./fairness.js";
import type { Product } from "./product.js";
import { type Goal, type Limits, Nearest, type Walk } from "./shortest-walks.js";
import type { Graph } from "./state-graph.js";

/*
 * Searches for a short cycle through a fair component that meets all demands of fairness and acceptance. To find a
 * shortest one is as hard as the travelling salesman's problem. If the shortest walk back does not meet all demands,
 * the cycle goes to the nearest vertex that meets another one, until none is left, and then back.
 *
 * The vertices on the best cycle so far are tried first as its start, then all others, the nearest to an initial state
 * first. The search ends if prefix and cycle together can no longer be shorter than the best ones, or after a fixed
 * effort.
 */

export interface CycleContext {
  readonly product: Product;
  readonly graph: Graph;
  readonly fair: FairGroups;
  readonly automaton: Automaton;
}

interface Searched extends CycleContext {
  readonly nearest: Nearest;
}

/** A cycle that begins and ends at `start`. `states`: how many the counterexample has, with its prefix. */
export interface Cycle {
  readonly start: number;
  readonly walk: Walk;
  readonly states: number;
}

const MAX_EDGES = 1 << 24;

/** Returns the cycle with the shortest counterexample found. `components`: at least one, from `fairComponents`. */
export function* shortestCycle([first, ...others]: readonly FairComponent[], given: CycleContext): TimeSliced<Cycle> {
  if (first === undefined) throw new Error("internal error: no component");
  const context = { ...given, nearest: new Nearest(given.product) };
  const walk = cycleFrom(first.entry, first.vertices, context, undefined);
  if (walk === undefined) throw new Error("internal error: a component in which something is missing");
  if (others.length === 0 && isRing(walk, first.vertices, given.product)) return rotate(walk, context);
  const search = new CycleSearch(rotate(walk, context), context);
  for (const component of [first, ...others]) yield* search.searchComponent(component);
  return search.best;
}

/** True if no other edge leaves a vertex of the walk within its component. Every start then gives the same cycle. */
function isRing(walk: Walk, vertices: FairComponent["vertices"], product: Product): boolean {
  return walk.every(({ vertex, edge }) => {
    for (let other = 0; other < product.edges(vertex); other++)
      if (other !== edge && vertices.has(product.target(vertex, other))) return false;
    return true;
  });
}

/** Rotates a closed walk to begin at its vertex nearest to an initial state. */
function rotate(walk: Walk, { product, graph, fair }: CycleContext): Cycle {
  const distances = walk.map(({ vertex }) => product.distance(vertex));
  const before = distances.reduce((least, distance) => Math.min(least, distance));
  const at = distances.indexOf(before);
  const start = walk[at]?.vertex ?? -1;
  const transfersOf = transfersIn(graph, fair);
  // The trace has a stuttering step for each lost message that no edge receives.
  const stuttering = transfersOf
    ? unreceivedOn(walk.map(({ vertex, edge }) => transfersOf(product.step(vertex, edge)))).size
    : 0;
  return { start, walk: [...walk.slice(at), ...walk.slice(0, at)], states: before + walk.length + stuttering };
}

/** Of two counterexamples of the same length, the one with the shorter loop is better. */
function isShorter(one: Cycle, other: Cycle): boolean {
  return one.states < other.states || (one.states === other.states && one.walk.length < other.walk.length);
}

class CycleSearch {
  best: Cycle;
  readonly #context: Searched;
  readonly #effort = { left: MAX_EDGES };
  readonly #tried = new Set<number>();

  constructor(best: Cycle, context: Searched) {
    this.best = best;
    this.#context = context;
  }

  *searchComponent({ vertices, entry }: FairComponent): TimeSliced<void> {
    const { product } = this.#context;
    const nearest = product.distance(entry);
    yield* this.#improveBest(vertices, nearest);
    for (let start = entry; start < product.size && this.#effort.left > 0; start++) {
      if (product.leastStates(start) > this.best.states) return;
      if (start % NODES_PER_SLICE === 0) yield;
      if (!vertices.has(start)) continue;
      if (this.#isShorterFrom(start, vertices, nearest)) yield* this.#improveBest(vertices, nearest);
      yield;
    }
  }

  /** Tries the vertices of the best cycle, and starts over with each better one. */
  *#improveBest(vertices: FairComponent["vertices"], nearest: number): TimeSliced<void> {
    let { walk } = this.best;
    for (let at = 0; at < walk.length && this.#effort.left > 0; at++) {
      yield;
      const start = walk[at]?.vertex ?? -1;
      if (!vertices.has(start) || !this.#isShorterFrom(start, vertices, nearest)) continue;
      walk = this.best.walk;
      at = -1;
    }
  }

  /** `nearest`: the least distance of these vertices from an initial state. */
  #isShorterFrom(start: number, vertices: FairComponent["vertices"], nearest: number): boolean {
    if (this.#tried.has(start)) return false;
    this.#tried.add(start);
    const limits = { maxLength: this.best.states - nearest - 1, effort: this.#effort };
    const walk = limits.maxLength < 1 ? undefined : cycleFrom(start, vertices, this.#context, limits);
    const cycle = walk && rotate(walk, this.#context);
    if (cycle === undefined || !isShorter(cycle, this.best)) return false;
    this.best = cycle;
    return true;
  }
}

/** The acceptance sets, fair groups and lost messages, by number, that a loop still has to meet. */
class UnmetDemands {
  readonly #sets: Set<number>;
  readonly #weak: Set<number>;
  readonly #strong = new Set<number>();
  readonly #taken = new Set<number>();
  readonly #unreceived = new Unreceived();
  readonly #transfersOf: TransfersOf | undefined;
  readonly #acceptance: Automaton["acceptance"];
  readonly #product: Product;
  readonly #graph: Graph;
  readonly #fair: FairGroups;

  constructor({ product, graph, fair, automaton: { acceptance } }: CycleContext) {
    this.#product = product;
    this.#graph = graph;
    this.#fair = fair;
    this.#transfersOf = transfersIn(graph, fair);
    this.#acceptance = acceptance;
    this.#sets = new Set(acceptance.keys());
    const weak = fair.groups.flatMap(({ strength }, group) => (strength === "weak" ? [group] : []));
    this.#weak = new Set(weak);
  }

  get isEmpty(): boolean {
    return this.#sets.size + this.#weak.size + this.#strong.size + this.#unreceived.messages.size === 0;
  }

  isMetIn(vertex: number): boolean {
    const node = this.#product.node(vertex);
    for (const set of this.#sets) if (this.#acceptance[set]?.[node] === true) return true;
    if (this.#receivesMissing(this.#graph.receptions?.at(this.#product.state(vertex)))) return true;
    if (this.#weak.size === 0) return false;
    const enabled = this.#enabledAt(vertex);
    for (const group of this.#weak) if (!enabled.has(group)) return true;
    return false;
  }

  isMetBy(vertex: number, edge: number): boolean {
    if (this.#receivesMissing(this.#transfersOf?.(this.#product.step(vertex, edge)))) return true;
    if (this.#weak.size + this.#strong.size === 0) return false;
    return this.#takenBy(vertex, edge).some((group) => this.#weak.has(group) || this.#strong.has(group));
  }

  /** Adds a vertex to the loop. A strongly fair group that is enabled there is a demand until it takes a step. */
  visit(vertex: number): void {
    const node = this.#product.node(vertex);
    const enabled = this.#enabledAt(vertex);
    if (this.#graph.receptions) this.#unreceived.add(this.#graph.receptions.at(this.#product.state(vertex)));
    for (const set of this.#sets) if (this.#acceptance[set]?.[node] === true) this.#sets.delete(set);
    for (const group of this.#weak) if (!enabled.has(group)) this.#weak.delete(group);
    for (const group of enabled) {
      if (this.#fair.groups[group]?.strength === "strong" && !this.#taken.has(group)) this.#strong.add(group);
    }
  }

  take(vertex: number, edge: number): void {
    if (this.#transfersOf) this.#unreceived.add(this.#transfersOf(this.#product.step(vertex, edge)));
    for (const group of this.#takenBy(vertex, edge)) {
      this.#taken.add(group);
      this.#weak.delete(group);
      this.#strong.delete(group);
    }
  }

  #receivesMissing(transfers: Transfers | undefined): boolean {
    return transfers?.received.some((message) => this.#unreceived.messages.has(message)) === true;
  }

  #enabledAt(vertex: number): ReadonlySet<number> {
    return enabledIn(this.#product.state(vertex), this.#graph, this.#fair);
  }

  #takenBy(vertex: number, edge: number): readonly number[] {
    return takenBy(this.#product.step(vertex, edge), this.#graph, this.#fair);
  }
}

/**
 * Returns the shortest cycle from a vertex if it meets all demands, else one that meets them one after another.
 * Undefined if none is within the limits.
 */
function cycleFrom(
  start: number,
  vertices: FairComponent["vertices"],
  context: Searched,
  limits: Limits | undefined,
): Walk | undefined {
  const { product, nearest } = context;
  const home: Goal = { isThere: () => false, isAlong: (_vertex, _edge, target) => target === start };
  const straight = nearest.walk(start, vertices, home, limits);
  if (straight === undefined || unmetAfter(straight, context).isEmpty) return straight;
  const missing = new UnmetDemands(context);
  const next: Goal = {
    isThere: (vertex) => missing.isMetIn(vertex),
    isAlong: (vertex, edge) => missing.isMetBy(vertex, edge),
  };
  missing.visit(start);
  const cycle: Walk = [];
  let at = start;
  while (!missing.isEmpty || at !== start || cycle.length === 0) {
    const maxLength = (limits?.maxLength ?? Number.POSITIVE_INFINITY) - cycle.length;
    const walk = nearest.walk(at, vertices, missing.isEmpty ? home : next, limits && { ...limits, maxLength });
    if (walk === undefined) return undefined;
    for (const move of walk) {
      at = product.target(move.vertex, move.edge);
      missing.take(move.vertex, move.edge);
      missing.visit(at);
      cycle.push(move);
    }
  }
  return cycle;
}

function unmetAfter(walk: Walk, context: CycleContext): UnmetDemands {
  const missing = new UnmetDemands(context);
  for (const { vertex } of walk) missing.visit(vertex);
  for (const { vertex, edge } of walk) missing.take(vertex, edge);
  return missing;
}
