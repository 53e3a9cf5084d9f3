import { seeded } from "../../support/mutations.js";
import { type Branch, type Graph, range, type Truth } from "./search-oracle.js";

/* The graphs of the sweeps over searches. */

/** Of five transitions, this one only stutters, and the last one is never taken. */
const STUTTERING = 3;

/**
 * Returns a graph with levels of these widths, two constraints that overlap, and no failure. Besides the branch that
 * finds a node, there are branches to itself, to its level and to all earlier ones.
 */
export function layered(widths: readonly number[], seed = 1): Graph {
  const random = seeded(seed);
  const initial: Branch[] = [];
  const branches: Branch[][] = [];
  const outside = new Map<number, number>();
  let sources = [initial];
  for (const width of widths) {
    const nodes = range(width).map((at) => branches.length + at);
    for (const to of nodes) {
      sources[random(sources.length)]?.push({ to, by: random(STUTTERING) });
      branches.push(random(6) === 0 ? [{ to, by: STUTTERING }] : []);
      if (to !== nodes[width >> 1] && random(4) === 0) outside.set(to, random(3));
      for (const among of [width, branches.length]) {
        const other = branches.length - 1 - random(Math.min(among, branches.length));
        sources[random(sources.length)]?.push({ to: other, by: random(STUTTERING) });
      }
    }
    sources = nodes.filter((node) => !outside.has(node)).map((node) => branches[node] ?? []);
  }
  // Only a search that expands a node outside a constraint finds the last node.
  for (const node of outside.keys()) branches[node]?.push({ to: branches.length, by: 0 });
  return {
    initial,
    branches: [...branches, []],
    transitions: 5,
    invariants: [() => true],
    reachables: [() => false],
    constraints: [0, 1].map((kind) => (node) => (outside.get(node) ?? kind) === kind),
    stepInvariants: [() => true],
    mayTerminate: () => true,
  };
}

function withClaim(kind: "invariants" | "reachables" | "constraints", truth: Truth) {
  return (graph: Graph, marked: number): Graph => {
    const claim = (node: number): Truth => (node === marked ? truth : kind !== "reachables");
    return { ...graph, [kind]: [...graph[kind], claim] };
  };
}

function withStepClaim(truth: Truth) {
  return (graph: Graph, marked: number): Graph => {
    const claim = (from: number, to: number): Truth => (from >= marked && to % 3 === marked % 3 ? truth : true);
    return { ...graph, stepInvariants: [...graph.stepInvariants, claim] };
  };
}

function withEnd(truth: Truth) {
  return (graph: Graph, marked: number): Graph => {
    const stuck = graph.branches.length;
    const branches = graph.branches.map((own, node) => (node === marked ? [...own, { to: stuck, by: 0 }] : own));
    const mayTerminate = (node: number): Truth => (node === stuck ? truth : graph.mayTerminate(node));
    return { ...graph, branches: [...branches, []], mayTerminate };
  };
}

/** Each adds one kind of event at a node, or near it. */
export const EVENTS: Readonly<Record<string, (graph: Graph, node: number) => Graph>> = {
  "error 1": (graph, node) => ({ ...graph, initial: graph.initial.toSpliced(node, 0, { error: 1, by: 0 }) }),
  "error 2": withClaim("invariants", 2),
  "error 3": withClaim("reachables", 3),
  "error 4": withClaim("constraints", 4),
  "error 5": withEnd(5),
  "error 6": (graph, marked) => ({
    ...graph,
    branches: graph.branches.map((own, node) => (node === marked ? own.toSpliced(1, 0, { error: 6, by: 1 }) : own)),
  }),
  deadlock: withEnd(false),
  "invariant 1": withClaim("invariants", false),
  "reachable 1": withClaim("reachables", true),
  "step invariant 1": withStepClaim(false),
  "error 7": withStepClaim(7),
};

/** Adds claims that have an error, are decided later, and would have another error in the last nodes. */
function withDecidedClaims(graph: Graph, size: number): Graph {
  const claim = (usual: boolean, error: number) => (node: number) => {
    if (node >= size - 2 && node < size) return error + 1;
    if (node === size >> 3) return error;
    return node >= size >> 1 && node < size ? !usual : usual;
  };
  return {
    ...graph,
    invariants: [...graph.invariants, claim(true, 10)],
    reachables: [...graph.reachables, claim(false, 12)],
    stepInvariants: [...graph.stepInvariants, claim(true, 14)],
  };
}

/** Spreads all kinds of events over a graph. */
export function withAllEvents(graph: Graph): Graph {
  const size = graph.branches.length - 1;
  const inside = range(size).filter((node) => graph.constraints.every((each) => each(node)));
  const kinds = Object.values(EVENTS);
  const nodeFor = (at: number): number => inside[Math.floor((at * (inside.length - 3)) / (kinds.length - 1))] ?? 0;
  return kinds.reduce((before, add, at) => add(before, nodeFor(at)), withDecidedClaims(graph, size));
}

/** Narrow levels are searched together from the eighth on. */
export const SMALL = layered([4, 5, 1, 2, 1, 2, 1, 2, 3, 1, 3, 2]);

/** Branch indices pass 255 among the initial states, in a wide level, and in a narrow one. */
export const MEDIUM = layered([90, 1, 100, 60, 40, 9, 2, 3, 1, 128, 129, 20, 3, 2, 2]);

export function withoutPredicates(graph: Graph): Graph {
  return { ...graph, invariants: [], reachables: [], constraints: [], stepInvariants: [] };
}

/** Gives each node a twin with the same view, and with its branches in the opposite order. */
export function withView(graph: Graph): Graph {
  const toTwins = (branches: readonly Branch[]) =>
    branches.map((branch, at) => ("to" in branch ? { ...branch, to: 2 * branch.to + (at % 2) } : branch));
  return {
    ...withoutPredicates(graph),
    initial: toTwins(graph.initial),
    branches: graph.branches.flatMap((own) => [toTwins(own), toTwins(own.toReversed())]),
    invariants: [(node) => (node % 101 === 100 ? 2 : true)],
    constraints: graph.constraints.map((each) => (node) => each(node >> 1)),
    hasView: true,
  };
}
