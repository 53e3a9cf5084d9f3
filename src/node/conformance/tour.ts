import { present } from "../../core/base/present.js";
import type { Edge, Graph, Node } from "./graph.js";
import { LongPaths } from "./long-paths.js";
import { GIVEN_UP, type Plan, plan, type Reply, TAKEN } from "./planner.js";
import { SwarmPaths } from "./swarm-paths.js";

export interface TourOptions {
  /** The most steps of all paths together. */
  readonly maxSteps?: number | undefined;
  /** True for all pairs of consecutive steps, false for neither pairs nor long paths. Default: 2,000 further steps. */
  readonly pairs?: boolean | undefined;
  /** How often a call is repeated for an outcome that the program does not choose. Default 10. */
  readonly attempts?: number | undefined;
  /** Chooses the long paths. Default 1. */
  readonly seed?: number | undefined;
}

/** Why a step is not covered. */
export type Reason = "not taken" | "not reached" | "ambiguous" | "budget";

const STEPS_FOR_PAIRS = 2000;
const ATTEMPTS = 10;
/** Long paths get the steps that pairs have left, but at least this many, and this share of the test before them. */
const FOR_LONG_PATHS = { least: 1000, share: 0.1 };
/** Swarm paths get the last `share` of those steps, and lengthen the whole test by the fraction `further`. */
const FOR_SWARMS = { share: 1 / 3, further: 0.09 };
const SEED = 1;

/** What is known of an edge. A larger number replaces a smaller one. */
const known = { nothing: 0, declined: 1, refused: 2, possible: 3, covered: 4 } as const;

/** Plans all paths of a test within its budget, and records what they have covered. */
export class Tour {
  paths = 0;
  /** Steps of all paths, without their starts. */
  steps = 0;
  /** True if the budget ended before every step was tried. */
  isCut = false;
  /** The seed of the long paths, and the number of steps before them. */
  long: { readonly seed: number; readonly after: number } | undefined;
  /** The steps that pairs have left. */
  #unused = 0;
  readonly #known: Uint8Array;
  /** For each edge, the first one with the same call between the same states. Pairs consist of those. */
  readonly #firsts: readonly Edge[];
  readonly #pairs = new Set<number>();
  /** For each edge, the last one that has followed it. Routes repeat, and this is faster than the set. */
  readonly #seconds: Int32Array;
  #path: Exclude<Reply, string>[] = [];

  constructor(readonly graph: Graph) {
    this.#known = new Uint8Array(graph.edges.length);
    this.#seconds = new Int32Array(graph.edges.length);
    this.#firsts = [graph.root, ...graph.nodes].flatMap(({ edges }) => {
      const firsts = new Map<number, Edge>();
      return edges.map((edge) => firsts.getOrInsert(edge.call.id * graph.nodes.length + edge.to.id, edge));
    });
  }

  /** `isLate`: returns true to end the tour. */
  *plan({ maxSteps = Infinity, pairs, attempts = ATTEMPTS }: TourOptions, isLate = () => false): Plan {
    const { root } = this.graph;
    const isSpent = (): boolean => this.steps >= maxSteps || (this.paths > 0 && isLate());
    // A caller may abandon the plan.
    this.isCut = true;
    this.isCut = yield* this.#follow(plan(root, { after: ({ to }) => to, markOf: () => 0, attempts }), isSpent);
    if (this.isCut || pairs === false) return;
    const end = this.steps + STEPS_FOR_PAIRS;
    const markOf = (edge: Edge, last: Edge | undefined): number => {
      if (!this.#isTaken(edge) || this.#firstOf(edge) !== edge) return GIVEN_UP;
      return last === undefined || this.#pairs.has(this.#pairOf(last, edge)) ? TAKEN : 0;
    };
    const ofPairs = plan(root, { after: (edge) => this.#firstOf(edge), markOf, attempts });
    yield* this.#follow(ofPairs, () => isSpent() || (!pairs && this.steps >= end));
    this.#unused = end - this.steps;
  }

  /**
   * Like `plan`, but long paths follow.
   *
   * @param isFilled true if they use up `maxSteps`, or go on until `isLate` returns true
   */
  *planTest(options: TourOptions, isLate: () => boolean, isFilled = false): Plan {
    const { maxSteps = Infinity, pairs, seed = SEED } = options;
    const isSpent = (): boolean => this.steps >= maxSteps || isLate();
    yield* this.plan(options, isLate);
    if (isSpent() || this.steps === 0 || (pairs === false && !isFilled)) return;
    this.long = { seed, after: this.steps };
    const paths = new LongPaths(this.graph, this.#isTaken, seed);
    const swarms = new SwarmPaths(this.graph, this.#isTaken, seed);
    const usual = Math.max(this.#unused, FOR_LONG_PATHS.least, Math.floor(FOR_LONG_PATHS.share * this.steps));
    // If only the time ends the test, each round is twice as long as the one before.
    for (let round = isFilled && maxSteps < Infinity ? maxSteps : usual; ; round *= 2) {
      const { steps } = this;
      const length = Math.min(round, maxSteps - steps);
      const end = Math.min(maxSteps, steps + length + Math.floor(FOR_SWARMS.further * (steps + length)));
      const reserve = Math.floor(FOR_SWARMS.share * length);
      yield* this.#follow(paths.plan(length), () => this.steps >= steps + length - reserve || isLate());
      const ofSwarms = swarms.plan(Math.max(end - this.steps, swarms.leastSteps));
      // Each action has to be the goal of a path, however many there are.
      const last = Math.max(end, this.steps + swarms.leastSteps / 2);
      yield* this.#follow(ofSwarms, () => this.steps >= last || isSpent());
      if (!isFilled || isSpent() || this.steps === steps) return;
    }
  }

  /** Records what became of an edge. The plan does that itself. */
  record(edge: Edge, reply: Reply): void {
    if (typeof reply === "string") {
      this.#learn([edge], known.refused);
      return;
    }
    if (edge.from === this.graph.root) this.endPath();
    this[edge.from === this.graph.root ? "paths" : "steps"] += 1;
    this.#path.push(reply);
  }

  /** A step is covered if the observations of the whole path leave no other explanation. */
  endPath(): void {
    let later: readonly Edge[] | undefined;
    let second: Edge | undefined;
    for (const { offered, taken } of this.#path.reverse()) {
      later = later === undefined ? taken : keep(taken, "to", later);
      const first = this.#firstOf(present(later[0]));
      const isCertain = later.length === 1 || later.every((edge) => this.#firstOf(edge) === first);
      this.#learn(later, isCertain ? known.covered : known.possible);
      if (offered.length > later.length) this.#learn(keep(offered, "from", later), known.declined);
      if (isCertain && second !== undefined && this.#seconds[first.id] !== second.id) {
        this.#seconds[first.id] = second.id;
        this.#pairs.add(this.#pairOf(first, second));
      }
      second = isCertain ? first : undefined;
    }
    this.#path = [];
  }

  /** Returns undefined for a step that is covered. */
  reasonFor({ id }: Edge): Reason | undefined {
    const mark = present(this.#known[id]);
    if (mark === known.nothing) return this.isCut ? "budget" : "not reached";
    return mark === known.covered ? undefined : mark === known.declined ? "not taken" : "ambiguous";
  }

  countCovered(): number {
    return this.#known.subarray(this.graph.root.edges.length).filter((mark) => mark === known.covered).length;
  }

  countPairs(): { readonly total: number; readonly covered: number } {
    const { edges, root } = this.graph;
    const isStep = (edge: Edge): boolean => edge.from !== root && this.#firstOf(edge) === edge;
    const degrees = new Map<Node, number>();
    const degreeOf = (node: Node): number => node.edges.filter(isStep).length;
    const total = edges.filter(isStep).reduce((sum, { to }) => sum + degrees.getOrInsertComputed(to, degreeOf), 0);
    return { total, covered: [...this.#pairs].filter((pair) => pair >= root.edges.length * edges.length).length };
  }

  /** Returns true if the budget has ended the plan. */
  *#follow(edges: Plan, isSpent: () => boolean): Generator<Edge, boolean, Reply> {
    let next = edges.next();
    while (!next.done && !isSpent()) {
      const reply = yield next.value;
      this.record(next.value, reply);
      next = edges.next(reply);
    }
    this.endPath();
    return !next.done;
  }

  #learn(edges: readonly Edge[], mark: number): void {
    // A long path ends at a random step, before later observations can explain it.
    if (this.long !== undefined && mark !== known.covered) return;
    for (const { id } of edges) this.#known[id] = Math.max(present(this.#known[id]), mark);
  }

  readonly #isTaken = ({ id }: Edge): boolean => present(this.#known[id]) >= known.possible;

  #firstOf({ id }: Edge): Edge {
    return present(this.#firsts[id]);
  }

  #pairOf(first: Edge, second: Edge): number {
    return this.#firstOf(first).id * this.graph.edges.length + second.id;
  }
}

/** Returns the edges with an end at which one of the others starts. There is at least one. */
function keep(edges: readonly Edge[], end: "from" | "to", others: readonly Edge[]): readonly Edge[] {
  if (edges.length === 1) return edges;
  const starts = new Set(others.map(({ from }) => from));
  return edges.filter((edge) => starts.has(edge[end]));
}
