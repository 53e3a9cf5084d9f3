import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { FaultAt } from "../../core/contracts/transition-system.js";
import { Arena, Bytes, Numbers, type PagedList } from "../../speed/search/storage/paged-list.js";
import type { Automaton } from "./buchi.js";
import type { GroupBits } from "./fairness.js";
import { MAX_NODES, NodeSets } from "./node-sets.js";
import { hasFairCycle, MAX_KEPT_PARTS, States } from "./persistence.js";
import type { PredicateTable } from "./product.js";
import { ReachablePart } from "./reachable-part.js";
import type { Graph } from "./state-graph.js";
import { IN } from "./trim.js";

/*
 * Proves without a product that an automaton accepts no fair behaviour. One sweep finds for each state the set of nodes
 * in which a run can be there, and continues when the graph grows. An accepted run ends in one component of the
 * automaton. So its behaviour stops, or ends in a fair cycle of states that all have a node of this component. If there
 * is such a cycle, the run may still not exist, and the product decides.
 */

export interface RunConditions {
  readonly graph: Graph;
  readonly bits: GroupBits;
  /** True if a run that reaches a final node counts. */
  readonly allowsPrefix: boolean;
}

/**
 * Returns false only if the product has no counterexample and meets no error. No step may lead to its own state.
 *
 * @param key see `refute`
 */
export function* mayAccept(
  automaton: Automaton,
  truths: PredicateTable,
  conditions: RunConditions,
  key: string,
): TimeSliced<boolean> {
  const { graph, bits, allowsPrefix } = conditions;
  if (automaton.nodes.length > MAX_NODES) return true;
  const growth = key === "" ? undefined : graph.growth;
  const ownKey = `nodes ${allowsPrefix} ${key}`;
  const kept = growth?.parts.get(ownKey);
  const reached = kept instanceof ReachedNodes ? kept : new ReachedNodes((growth ?? graph).arena, automaton);
  // The sweep cannot be continued if this work is abandoned or throws.
  growth?.parts.delete(ownKey);
  const sets = new NodeSets(reached.automaton, truths);
  let isPossible = true;
  try {
    isPossible = !(yield* reached.extend(sets, conditions)) || (yield* reached.hasCycle(sets, graph, bits));
  } catch (error) {
    if (!(error instanceof FaultAt)) throw error;
  }
  if (!isPossible && growth !== undefined && growth.parts.size < MAX_KEPT_PARTS) growth.parts.set(ownKey, reached);
  else reached.arena.release();
  return isPossible;
}

class ReachedNodes {
  readonly arena: Arena;
  readonly automaton: Automaton;
  /** By state: the nodes that follow those of its predecessors. The state need not satisfy their literals. */
  readonly #offered: PagedList;
  /** The number of states that the sweep has passed. */
  #swept = 0;
  /** Pairs of a state behind the sweep and the nodes that are new to it. */
  #queue: Numbers;
  #spare: Numbers;
  /** The nodes that some state has that is not open. */
  #anywhere = 0;
  /** For components of one node, the states that have it. */
  readonly #parts: { readonly node: number; readonly part: ReachablePart }[] = [];

  constructor(within: Arena, automaton: Automaton) {
    this.automaton = automaton;
    this.arena = new Arena(within);
    this.#offered = automaton.nodes.length <= 8 ? new Bytes(this.arena) : new Numbers(this.arena);
    this.#queue = new Numbers(this.arena);
    this.#spare = new Numbers(this.arena);
  }

  /** Adds the new states of the graph. Returns false, and is unusable then, if a run may stop or reach a final node. */
  *extend(sets: NodeSets, conditions: RunConditions): TimeSliced<boolean> {
    const { graph } = conditions;
    const finished = graph.growth?.finished ?? graph.states;
    for (const state of graph.initial) this.#offer(state, sets.initial);
    for (let first = this.#swept; first < graph.states; first += NODES_PER_SLICE) {
      if (!this.#sweep(first, Math.min(graph.states, first + NODES_PER_SLICE), sets, conditions)) return false;
      yield;
    }
    while (this.#queue.length > 0) {
      const queue = this.#queue;
      [this.#queue, this.#spare] = [this.#spare, queue];
      for (let first = 0; first < queue.length; first += 2 * NODES_PER_SLICE) {
        if (!this.#revisit(queue, first, sets, conditions)) return false;
        yield;
      }
      queue.length = 0;
    }
    // The others may get steps.
    this.#swept = finished;
    return true;
  }

  /** True if a fair cycle has nodes of one component of the automaton in each state, and meets its acceptance sets. */
  *hasCycle(sets: NodeSets, graph: Graph, bits: GroupBits): TimeSliced<boolean> {
    for (const component of sets.components) {
      if ((component & this.#anywhere) === 0) continue;
      const isPersistence = (component & (component - 1)) === 0 && (component & sets.withSteps) === 0;
      const work = isPersistence
        ? this.#hasCycleAt(component, sets, graph, bits)
        : this.#hasCycleIn(component, sets, graph, bits);
      if (yield* work) return true;
    }
    return false;
  }

  /** A run can stay at this node as long as its literals are true. So the search of persistence.ts applies. */
  *#hasCycleAt(node: number, sets: NodeSets, graph: Graph, bits: GroupBits): TimeSliced<boolean> {
    const known = this.#parts.find((each) => each.node === node);
    const part = known?.part ?? new ReachablePart(this.arena);
    if (known === undefined) this.#parts.push({ node, part });
    yield* part.extend(graph, {
      mayBeginAnywhere: true,
      mayBegin: (state) => (this.#offered.at(state) & node) !== 0,
      mayStay: (state) => sets.allowedIn(node, state) !== 0,
      // The sweep has found no stop.
      isAccepting: () => false,
      bits,
    });
    if (!part.mayHaveCycle) return false;
    const demands = { bits, acceptance: [] };
    return yield* graph.arena.during((arena) => hasFairCycle(graph, new States(graph), part.marks, demands, arena));
  }

  #hasCycleIn(component: number, sets: NodeSets, graph: Graph, bits: GroupBits): TimeSliced<boolean> {
    const nodesOf = (state: number): number => {
      const nodes = this.#offered.at(state) & component;
      return nodes === 0 || graph.isOpen(state) ? 0 : sets.allowedIn(nodes, state);
    };
    const along = (among: number): States => new StatesAlong(graph, sets, nodesOf, among);
    const acceptance = sets.acceptance
      .filter((set) => (component & ~set) !== 0)
      .map((set) => {
        if ((set & component & sets.withSteps) === 0) return (state: number) => (nodesOf(state) & set) !== 0;
        const vertices = along(set);
        return (state: number) => hasEdge(vertices, state);
      });
    const vertices = (component & sets.withSteps) === 0 ? new States(graph) : along(component);
    return graph.arena.during(function* (arena) {
      const marks = new Bytes(arena, graph.states);
      for (let first = 0; first < graph.states; first += NODES_PER_SLICE) {
        mark(marks, first, Math.min(graph.states, first + NODES_PER_SLICE), nodesOf);
        yield;
      }
      return yield* hasFairCycle(graph, vertices, marks, { bits, acceptance }, arena);
    });
  }

  #sweep(first: number, end: number, sets: NodeSets, conditions: RunConditions): boolean {
    for (let state = first; state < end; state++) {
      this.#swept = state + 1;
      if (!this.#visit(state, this.#offered.at(state), sets, conditions)) return false;
    }
    return true;
  }

  #revisit(queue: Numbers, first: number, sets: NodeSets, conditions: RunConditions): boolean {
    for (let at = first, end = Math.min(queue.length, first + 2 * NODES_PER_SLICE); at < end; at += 2) {
      const state = queue.at(at);
      const added = queue.at(at + 1);
      if (!this.#visit(state, added, sets, conditions)) return false;
      for (const { node, part } of this.#parts) if ((added & node) !== 0) part.beginIn(state);
    }
    return true;
  }

  #visit(state: number, offered: number, sets: NodeSets, { graph, bits, allowsPrefix }: RunConditions): boolean {
    const final = allowsPrefix ? offered & sets.final : 0;
    if (graph.isOpen(state)) return final === 0 || sets.allowedIn(final, state) === 0;
    const nodes = sets.allowedIn(offered, state);
    if (nodes === 0) return true;
    if ((nodes & final) !== 0) return false;
    this.#anywhere |= nodes;
    const { offsets, targets } = graph;
    const first = offsets.at(state);
    const end = offsets.at(state + 1);
    const next = sets.after(nodes);
    const hasSteps = (nodes & sets.withSteps) !== 0;
    for (let step = first; step < end; step++) {
      const target = targets.at(step);
      this.#offer(target, hasSteps ? sets.after(sets.allowedOn(nodes, step, state, target)) : next);
    }
    return (first < end && bits.isFair(first)) || !(bits.mayStop(state) && sets.acceptsStop(nodes, state));
  }

  #offer(state: number, nodes: number): void {
    const old = this.#offered.at(state);
    const added = nodes & ~old;
    if (added === 0) return;
    this.#offered.set(state, old | added);
    if (state >= this.#swept) return;
    this.#queue.push(state);
    this.#queue.push(added);
  }
}

function mark(marks: Bytes, first: number, end: number, nodesOf: (state: number) => number): void {
  for (let state = first; state < end; state++) if (nodesOf(state) !== 0) marks.set(state, IN);
}

function hasEdge(vertices: States, state: number): boolean {
  for (let edge = vertices.edges(state) - 1; edge >= 0; edge--) if (vertices.target(state, edge) >= 0) return true;
  return false;
}

/** The states of a graph, with the steps on which a run can go from a node of `among` to one of `nodesOf`. */
class StatesAlong extends States {
  readonly #sets: NodeSets;
  readonly #nodesOf: (state: number) => number;
  readonly #among: number;

  constructor(graph: Graph, sets: NodeSets, nodesOf: (state: number) => number, among: number) {
    super(graph);
    this.#sets = sets;
    this.#nodesOf = nodesOf;
    this.#among = among;
  }

  override target(vertex: number, edge: number): number {
    const target = super.target(vertex, edge);
    const nodes = this.#sets.allowedOn(this.#nodesOf(vertex) & this.#among, this.step(vertex, edge), vertex, target);
    return (this.#sets.after(nodes) & this.#nodesOf(target)) === 0 ? -1 : target;
  }
}
