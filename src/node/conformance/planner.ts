import type { Edge, Node } from "./graph.js";

/*
 * Chooses the steps of a test while it runs, because the program decides among the outcomes of a call.
 *
 * Positions are visited breadth first, along the edges that the program has taken. While a position has a wanted edge,
 * a new path goes there by the shortest route. It then takes wanted edges, or walks to nearby ones, until it is long
 * enough. An edge is wanted until it is taken, or until the program has often chosen another outcome.
 *
 * To cover steps, a position is a state. To cover pairs of consecutive steps, it is the last edge: the switch cover of
 * Chow, "Testing Software Design Modeled by Finite-State Machines", 1978. Each position exists twice, because a call
 * that is refused while the state is uncertain can be made once it is certain.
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
const MAX_DETOUR = 50;

class Position {
  readonly marks: number[];
  /** The position before it on a shortest route. Defined once it is queued. */
  before: { readonly position: Position; readonly edge: Edge } | undefined;
  /** The position after each edge, as far as it was needed. */
  readonly next: (Position | undefined)[];
  /** A lower bound of the steps to a wanted edge, and the index of the edge that begins them. */
  distance = 0;
  best = 0;
  isFinished = false;
  /** Number of calls that were made here for wanted edges. */
  tries = 0;
  #first = 0;

  constructor(
    readonly node: Node,
    readonly isCertain: boolean,
    markOf: (edge: Edge) => number,
  ) {
    this.marks = node.edges.map(markOf);
    this.next = node.edges.map(() => undefined);
  }

  get wanted(): Edge | undefined {
    while ((this.marks[this.#first] ?? 0) < 0) this.#first += 1;
    return this.node.edges[this.#first];
  }
}

/** The next edge at each position of a route. */
type Route = Map<Position, Edge>;

export function* plan(root: Node, goal: Goal): Plan {
  const [certain, uncertain] = [new Map<object, Position>(), new Map<object, Position>()];
  const after = (last: Edge, isCertain: boolean): Position =>
    (isCertain ? certain : uncertain).getOrInsertComputed(goal.after(last), () => {
      return new Position(last.to, isCertain, (edge) => goal.markOf(edge, last));
    });
  const follow = (position: Position, edge: Edge): Position => {
    position.next[edge.index] ??= after(edge, true);
    return position.next[edge.index] as Position;
  };
  const start = new Position(root, true, (edge) => goal.markOf(edge, undefined));
  const queue = [start];

  const enqueue = (position: Position, edge: Edge): void => {
    const next = follow(position, edge);
    if (next.before !== undefined) return;
    next.before = { position, edge };
    queue.push(next);
  };

  /** Returns the next position. */
  const record = (position: Position, planned: Edge, { offered, taken }: Exclude<Reply, string>): Position => {
    const { marks, next, node } = position;
    const first = taken[0] as Edge;
    const isCertain = taken.every(({ to }) => to === first.to);
    let own: Edge | undefined;
    for (const edge of taken) {
      if (edge.from !== node) continue;
      if (own === undefined || edge === planned) own = edge;
      if (marks[edge.index] === TAKEN && next[edge.index]?.isCertain === isCertain) continue;
      marks[edge.index] = TAKEN;
      next[edge.index] = after(edge, isCertain);
      if (position.isFinished) enqueue(position, edge);
    }
    if (offered.length > taken.length) {
      const indices = offered.flatMap(({ from, index }) => (from === node ? [index] : []));
      const patience = goal.attempts * Math.max(1, indices.filter((index) => marks[index] === TAKEN).length);
      for (const index of indices) {
        const misses = marks[index] ?? 0;
        if (misses >= 0) marks[index] = misses + 1 < patience ? misses + 1 : GIVEN_UP;
      }
    }
    return own === undefined ? after(first, isCertain) : follow(position, own);
  };

  /**
   * Returns the first edge towards a nearest wanted edge, if that is nearer than `limit`. Distances only grow, so all
   * searches share their bounds, as for shortest augmenting paths (Ahuja and Orlin, 1991).
   */
  const findNearby = (from: Position, limit: number): Edge | undefined => {
    const way = [from];
    for (let position = from; from.distance < limit; position = way[way.length - 1] ?? from) {
      if (position.distance === 0 && position.wanted !== undefined) return from.node.edges[from.best];
      const { marks, next, node } = position;
      let least = MAX_DETOUR;
      for (let index = 0; index < marks.length; index++) {
        if (marks[index] !== TAKEN) continue;
        const { distance } = next[index] ?? follow(position, node.edges[index] as Edge);
        if (distance < least) position.best = index;
        least = Math.min(least, distance);
      }
      if (least < position.distance) {
        way.push(next[position.best] as Position);
      } else {
        position.distance = least + 1;
        if (position !== from) way.pop();
      }
    }
    return undefined;
  };

  function* walk(target: Position): Plan {
    let route: Route | undefined = routeTo(target);
    let position = start;
    for (let left = route.size + Math.max(PATH_LENGTH, route.size); left > 0;) {
      if (position === target) route = undefined;
      const { wanted } = position;
      const edge = route?.get(position) ?? wanted ?? findNearby(position, Math.min(left, MAX_DETOUR));
      if (edge === undefined) return;
      if (edge === wanted) position.tries += 1;
      const reply = yield edge;
      if (typeof reply === "string") {
        if (edge === wanted) position.marks[edge.index] = GIVEN_UP;
        if (edge !== wanted || reply === "lost") return;
        continue;
      }
      position = record(position, edge, reply);
      left -= 1;
    }
  }

  for (const target of queue) {
    for (let failures = 0; target.wanted !== undefined && failures < goal.attempts;) {
      const { tries } = target;
      yield* walk(target);
      failures = target.tries === tries ? failures + 1 : 0;
    }
    target.isFinished = true;
    for (const edge of target.node.edges) if (target.marks[edge.index] === TAKEN) enqueue(target, edge);
  }
}

function routeTo(target: Position): Route {
  const route: Route = new Map();
  for (let hop = target.before; hop !== undefined; hop = hop.position.before) route.set(hop.position, hop.edge);
  return route;
}
