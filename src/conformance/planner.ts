import { cached } from "../values/value.js";
import type { Edge, Node } from "./graph.js";

/*
 * Chooses the steps of a test while it runs, because the program decides among the outcomes of a call.
 *
 * Positions are visited breadth first, along the edges that the program has taken. While a position has a wanted edge,
 * a new path goes there by the shortest route. It then takes wanted edges, or walks to nearby ones, until it is long
 * enough. An edge is wanted until it is taken, or until the program has often chosen another outcome.
 *
 * To cover steps, a position is a state. To cover pairs of consecutive steps, it is the last edge: the switch cover of
 * Chow, "Testing Software Design Modeled by Finite-State Machines", 1978.
 */

/**
 * What became of a planned edge. `offered`: the outcomes that the program had. `taken`: those that agree with the
 * observation. `refused`: no call was made. `lost`: the path cannot go on.
 */
export type Reply = { readonly offered: readonly Edge[]; readonly taken: readonly Edge[] } | "refused" | "lost";

/** Yields the edges to try. One out of the root begins a new path. */
export type Plan = Generator<Edge, void, Reply>;

export interface Goal {
  /** The position after an edge is identified by this object. */
  after(edge: Edge): object;
  /** Returns `TAKEN`, `GIVEN_UP` or 0 for an edge before the first path. `last`: an edge that leads to its position. */
  markOf(edge: Edge, last: Edge | undefined): number;
  /** How often an outcome is waited for, if the call has had only one other. */
  readonly attempts: number;
}

/** Other marks count how often the program has chosen another outcome. */
export const TAKEN = -1;
export const GIVEN_UP = -2;

/** A path has this many steps after its route, or as many as the route, if that is longer. */
const PATH_LENGTH = 50;
/** The most edges that one search for a nearby wanted edge follows. */
const LOOKAHEAD = 1000;

class Position {
  readonly marks: number[];
  /** The position before it on a shortest route. Defined once it is queued. */
  before: { readonly position: Position; readonly edge: Edge } | undefined;
  isFinished = false;
  /** Number of calls that were made here for wanted edges. */
  tries = 0;
  #first = 0;

  constructor(
    readonly node: Node,
    markOf: (edge: Edge) => number,
  ) {
    this.marks = node.edges.map(markOf);
  }

  get wanted(): Edge | undefined {
    while ((this.marks[this.#first] ?? 0) < 0) this.#first += 1;
    return this.node.edges[this.#first];
  }
}

/** The next edge at each position of a route. */
type Route = Map<Position, Edge>;

export function* plan(root: Node, goal: Goal): Plan {
  const positions = new Map<object, Position>();
  const after = (last: Edge): Position =>
    cached(positions, goal.after(last), () => new Position(last.to, (edge) => goal.markOf(edge, last)));
  const start = new Position(root, (edge) => goal.markOf(edge, undefined));
  const queue = [start];

  const enqueue = (position: Position, edge: Edge): void => {
    const next = after(edge);
    if (next.before !== undefined) return;
    next.before = { position, edge };
    queue.push(next);
  };

  const record = (position: Position, { offered, taken }: Exclude<Reply, string>): void => {
    const { marks, node } = position;
    for (const edge of taken.filter(({ from }) => from === node)) {
      marks[edge.index] = TAKEN;
      if (position.isFinished) enqueue(position, edge);
    }
    const own = offered.filter(({ from }) => from === node);
    const patience = goal.attempts * Math.max(1, own.filter(({ index }) => marks[index] === TAKEN).length);
    for (const { index } of own) {
      const misses = marks[index] ?? 0;
      if (misses >= 0) marks[index] = misses + 1 < patience ? misses + 1 : GIVEN_UP;
    }
  };

  const findNearby = (from: Position, maxLength: number): Route | undefined => {
    const found = new Map<Position, Position["before"]>([[from, undefined]]);
    let budget = LOOKAHEAD;
    for (let level = [from], length = 1; level.length > 0 && length < maxLength; length++) {
      const next: Position[] = [];
      for (const position of level) {
        for (const edge of position.node.edges) {
          if (--budget < 0) return undefined;
          const other = position.marks[edge.index] === TAKEN ? after(edge) : undefined;
          if (other === undefined || found.has(other)) continue;
          found.set(other, { position, edge });
          if (other.wanted !== undefined) return routeTo(other, (each) => found.get(each));
          next.push(other);
        }
      }
      level = next;
    }
    return undefined;
  };

  function* walk(target: Position): Plan {
    let route: Route | undefined = routeTo(target, ({ before }) => before);
    let detour: Route | undefined;
    let position = start;
    for (let left = route.size + Math.max(PATH_LENGTH, route.size); left > 0; ) {
      if (position === target) route = undefined;
      const { wanted } = position;
      const isOff = wanted === undefined && !route?.has(position) && !detour?.has(position);
      if (isOff || wanted !== undefined) detour = isOff ? findNearby(position, left) : undefined;
      const edge = route?.get(position) ?? wanted ?? detour?.get(position);
      if (edge === undefined) return;
      if (edge === wanted) position.tries += 1;
      const reply = yield edge;
      if (typeof reply === "string") {
        if (edge === wanted) position.marks[edge.index] = GIVEN_UP;
        if (edge !== wanted || reply === "lost") return;
        continue;
      }
      record(position, reply);
      const { taken } = reply;
      const { node } = position;
      position = after(taken.includes(edge) ? edge : (taken.find(({ from }) => from === node) ?? (taken[0] as Edge)));
      left -= 1;
    }
  }

  for (const target of queue) {
    for (let failures = 0; target.wanted !== undefined && failures < goal.attempts; ) {
      const { tries } = target;
      yield* walk(target);
      failures = target.tries === tries ? failures + 1 : 0;
    }
    target.isFinished = true;
    for (const edge of target.node.edges) if (target.marks[edge.index] === TAKEN) enqueue(target, edge);
  }
}

function routeTo(target: Position, before: (position: Position) => Position["before"]): Route {
  const route: Route = new Map();
  for (let hop = before(target); hop !== undefined; hop = before(hop.position)) route.set(hop.position, hop.edge);
  return route;
}
