import type { TimeSliced } from "../../core/contracts/time-slices.js";
import { Arena, Bytes, Numbers, Slice } from "../../speed/search/storage/paged-list.js";
import type { Automaton } from "./buchi.js";
import { WithoutUnfairLosses } from "./fair-loss.js";
import type { FairGroups, GroupBits } from "./fairness.js";
import type { Product } from "./product.js";
import { Components, type Edges } from "./scc.js";
import type { Graph } from "./state-graph.js";

/*
 * Searches for fair runs that visit all acceptance sets infinitely often (Emerson and Lei, "Modalities for model
 * checking", Science of Computer Programming 8, 1987). Such a run ends in a strongly connected component. The component
 * must have a vertex in each acceptance set, and for each weakly fair group a vertex where the group is not enabled, or
 * an edge that takes a step of it. If the whole component lacks one of these, so does every part of it.
 *
 * If a strongly fair group is enabled in some vertices and takes no step inside, a fair run avoids these vertices. They
 * are removed, and the rest is split into components again. fair-loss.ts removes edges in the same way.
 */

/** The nodes that the search for fair components works on. Each has a state of a graph, and each edge a step of it. */
export interface Vertices extends Edges {
  state(vertex: number): number;
  /** The number of the step. Below 0: the behaviour stutters forever. */
  step(vertex: number, edge: number): number;
}

export interface Demands {
  readonly bits: GroupBits;
  /** Sets of vertices. A run must visit each of them infinitely often. */
  readonly acceptance: readonly ((vertex: number) => boolean)[];
  /** The vertices below this one are known to have no such run among them. Saves the job queue 5 % of its time. */
  readonly firstNew?: number;
}

export interface FairComponent {
  readonly vertices: {
    has(vertex: number): boolean;
    /** True for a loss that a fair cycle of these vertices cannot have. */
    avoids(step: number): boolean;
  };
  /** The vertex nearest to an initial state. */
  readonly entry: number;
}

/** The most components to return. Others are unlikely to have a shorter run, and each takes memory. */
const MAX_COMPONENTS = 16;

interface Candidate {
  readonly component: Slice;
  readonly entry: number;
  /** The least number of states of a run that ends there. */
  readonly states: number;
}

/**
 * Returns the components with the shortest possible runs, the best first. The list ends with a component in which a run
 * can stop: its length is exact, so no later one is better.
 */
export function* fairComponents(
  product: Product,
  bits: GroupBits,
  automaton: Automaton,
  arena: Arena,
): TimeSliced<readonly FairComponent[]> {
  const best: (Candidate & { readonly copy: Arena; readonly kept: ReadonlySet<number> | undefined })[] = [];
  const acceptance = automaton.acceptance.map((set) => (vertex: number) => set[product.node(vertex)] === true);
  const candidate = (component: Slice): Candidate => {
    let entry = component.at(0);
    for (let at = 1; at < component.length; at++) entry = Math.min(entry, component.at(at));
    return { component, entry, states: product.leastStates(entry) };
  };
  yield* eachFair(
    product,
    undefined,
    { bits, acceptance },
    {
      maySkip: (component) => {
        const last = best.at(-1);
        if (last === undefined) return false;
        const isFull = best.length === MAX_COMPONENTS || product.hasStopped(last.entry);
        return isFull && order(last, candidate(component)) < 0;
      },
      onFound: (component, kept) => {
        const copy = new Arena(arena);
        best.push({ ...candidate(component.copyTo(new Numbers(copy))), copy, kept });
        best.sort(order);
        const stopped = best.findIndex(({ entry }) => product.hasStopped(entry));
        const count = Math.min(MAX_COMPONENTS, stopped < 0 ? best.length : stopped + 1);
        for (const dropped of best.splice(count)) dropped.copy.release();
      },
    },
    arena,
  );
  const marks = new Bytes(arena, product.size);
  for (const [index, { component, copy }] of best.entries()) {
    for (let at = 0; at < component.length; at++) marks.set(component.at(at), index + 1);
    copy.release();
  }
  return best.map(({ entry, kept }, at) => ({
    entry,
    vertices: {
      has: (vertex) => vertex >= 0 && marks.at(vertex) === at + 1,
      avoids: (step) => kept?.has(bits.transfersOf?.(step).lost ?? -1) === true,
    },
  }));
}

function order(one: Candidate, other: Candidate): number {
  return one.states - other.states || one.entry - other.entry;
}

/** Receives components. The slices are valid only during the call. */
export interface ComponentListener {
  maySkip(component: Slice): boolean;
  /** `kept`: the messages that the run may not lose. */
  onFound(component: Slice, kept: ReadonlySet<number> | undefined): void;
}

/** Reports each component with a run that meets the demands, in the subgraph of `among` (undefined: all vertices). */
export function* eachFair(
  all: Vertices,
  among: Slice | undefined,
  demands: Demands,
  { maySkip, onFound }: ComponentListener,
  within: Arena,
): TimeSliced<void> {
  const arena = new Arena(within);
  const { transfersOf, receptions } = demands.bits;
  const losses = transfersOf && new WithoutUnfairLosses(all, transfersOf, receptions, arena);
  const vertices = losses ?? all;
  const components = new Components(vertices, arena);
  /** The vertices of the parts that remain to be searched, and a stack of their starts and ends. */
  const remaining = new Numbers(arena);
  const bounds = new Numbers(arena);
  const visit = (component: Slice, number: number): void => {
    if (maySkip(component)) return;
    components.sortIfLarge(component, number);
    const isInside = (vertex: number): boolean => components.isIn(vertex, number);
    const result = classify(component, isInside, vertices, demands);
    if (result === "none") return;
    if (result === "fair" && !losses?.removeFrom(component, isInside)) {
      onFound(component, losses?.keptAt(component.at(0)));
      return;
    }
    bounds.push(remaining.length);
    if (result === "fair") component.copyTo(remaining);
    else if (component.copyTo(remaining, result).length === component.length)
      throw new Error("internal error: an unfair component does not shrink");
    bounds.push(remaining.length);
  };
  yield* components.each(among, visit, demands.firstNew);
  while (bounds.length > 0) {
    remaining.length = bounds.pop();
    yield* components.each(new Slice(remaining, bounds.pop()), visit);
  }
  arena.release();
}

/** True if the subgraph of `among` has a run that meets the demands. */
export function* hasFair(vertices: Vertices, among: Slice, demands: Demands, arena: Arena): TimeSliced<boolean> {
  let isFound = false;
  const onFound = (): void => {
    isFound = true;
  };
  const work = eachFair(vertices, among, demands, { maySkip: () => isFound, onFound }, arena);
  while (!isFound && work.next().done !== true) yield;
  return isFound;
}

/**
 * Returns whether the component has such a run, or which of its vertices remain to be searched. For any other set of
 * vertices, "fair" only means that a component of it may have one. It does not look at fair loss.
 */
export function classify(
  component: Slice,
  isInside: (vertex: number) => boolean,
  vertices: Vertices,
  { bits, acceptance }: Demands,
): "fair" | "none" | ((vertex: number) => boolean) {
  if (!acceptance.every((isAccepting) => component.some(isAccepting))) return "none";
  const strong: number[] = [];
  for (let word = 0; word < bits.words; word++) {
    const starved = findStarved(component, isInside, vertices, bits, word);
    if ((starved & (bits.weak[word] ?? 0)) !== 0) return "none";
    strong.push(starved);
  }
  if (strong.every((word) => word === 0)) return "fair";
  return (vertex) => {
    const state = vertices.state(vertex);
    return strong.every((word, at) => (word & bits.enabledIn(state, at)) === 0);
  };
}

/** Returns a word of the groups without a step inside: weak ones enabled in every vertex, and strong ones in some. */
function findStarved(
  component: Slice,
  isInside: (vertex: number) => boolean,
  vertices: Vertices,
  bits: GroupBits,
  word: number,
): number {
  const strong = bits.strong[word] ?? 0;
  let candidates = (bits.weak[word] ?? 0) | strong;
  let everEnabled = 0;
  for (let at = 0; at < component.length && candidates !== 0; at++) {
    const vertex = component.at(at);
    const enabled = bits.enabledIn(vertices.state(vertex), word);
    everEnabled |= enabled;
    candidates &= enabled | strong;
    const edges = (candidates & (enabled | bits.takenWhileDisabled)) === 0 ? 0 : vertices.edges(vertex);
    for (let edge = 0; edge < edges; edge++) {
      const step = vertices.step(vertex, edge);
      const taken = step < 0 ? 0 : bits.takenBy(step, word) & candidates;
      if (taken !== 0 && isInside(vertices.target(vertex, edge))) candidates &= ~taken;
    }
  }
  return candidates & everEnabled;
}

export function takenBy(step: number, graph: Graph, fair: FairGroups): readonly number[] {
  return step < 0 ? [] : fair.groupsOf(graph.actors.at(step));
}
