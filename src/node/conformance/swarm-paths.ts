import { isDeepStrictEqual } from "node:util";
import { present } from "../../core/base/present.js";
import { groupBy } from "../../core/report/plain-data.js";
import { Random } from "../../speed/search/walk/random-walk.js";
import type { Edge, Graph, NamedCall, Node } from "./graph.js";
import { nodeAfter, START } from "./long-paths.js";
import type { Plan, Reply } from "./planner.js";

/*
 * Random paths for a bug that needs one call many times, such as the fourth renewal of a lease. Among many actions, one
 * that clears the hidden count nearly always comes first. So each path uses only a few actions and arguments: Groce et
 * al., "Swarm Testing", 2012.
 *
 * Even a walk of `Renew` and `Tick` mostly lets the lease expire. So a path has a *goal*: a call that changes the
 * state, or one that does not. It repeatedly takes a shortest way to that goal, with its other actions between.
 * Each action is first the goal of a path without others.
 *
 * Often another call shows the count, as a login does after five bad passwords. So a path ends with *probes*: calls of
 * a few other actions, first those that share arguments with the goal.
 */

/** The steps after the route. A path with other actions doubles them a random number of times, up to a share of all. */
const LENGTH = { least: 24, share: 1 / 32 };
const LEAST_STEPS = 1000;
/** A path begins with one of this many nearest edges of its kind, so that its route is short. */
const NEAREST = 200;
const MAX_OTHERS = 3;
const MAX_PROBES = 3;
/** The edges that one search for a goal may read. */
const MAX_SEARCH = 20_000;

interface Swarm {
  /** The first goal. */
  readonly first: Edge;
  /** The actions that may come before each step towards the goal, and the probability of each. */
  readonly others: readonly string[];
  readonly chance: number;
  /** True if each action keeps its arguments for as long as they are enabled. */
  readonly hasFewArguments: boolean;
}

export class SwarmPaths {
  readonly #random: Random;
  /** The nearest edges of each action that change the state, and those that do not. */
  readonly #kinds: readonly (readonly Edge[])[];
  readonly #names: readonly string[];

  /** `isTaken`: true for an edge that the program has taken before. Paths use only those. */
  constructor(
    readonly graph: Graph,
    readonly isTaken: (edge: Edge) => boolean,
    seed: number,
  ) {
    this.#random = new Random(seed);
    const edges = graph.edges.slice(graph.root.edges.length).filter(isTaken);
    this.#kinds = [...groupBy(edges, kindOf).values()].map((own) => own.slice(0, NEAREST));
    this.#names = [...new Set(this.#kinds.map(([edge]) => present(edge).call.name))];
  }

  /** The paths without other actions take about half of these steps. */
  get leastSteps(): number {
    return Math.max(LEAST_STEPS, 2 * this.#kinds.length * (START + LENGTH.least));
  }

  /** Takes at most this many steps, and the probes of its last path. A refused call counts as one. */
  *plan(steps: number): Plan {
    const doublings = Math.floor(Math.log2(Math.max(1, (LENGTH.share * steps) / LENGTH.least)));
    const alone = Math.max(LENGTH.least, Math.floor(steps / (2 * this.#kinds.length)) - START - MAX_PROBES);
    for (let left = steps, count = 0; left > 0 && this.#kinds.length > 0; count++) {
      const swarm = this.#drawSwarm(count);
      const route = [...this.graph.routeTo(swarm.first.from), swarm.first];
      const length = swarm.others.length === 0 ? alone : LENGTH.least * 2 ** this.#random.below(doublings + 1);
      left -= START + (yield* this.#walk(swarm, route, Math.min(left, route.length + length)));
    }
  }

  /** `count`: the number of paths before this one. */
  #drawSwarm(count: number): Swarm {
    const isAlone = count < this.#kinds.length;
    const first = isAlone
      ? this.#drawBest(present(this.#kinds[count]), rateProbes)
      : this.#random.oneOf(this.#random.oneOf(this.#kinds));
    const length = isAlone ? 0 : 1 + this.#random.below(MAX_OTHERS);
    const others = Array.from({ length }, () => this.#random.oneOf(this.#names));
    return {
      first,
      others,
      chance: this.#random.oneOf([0.5, 1]),
      hasFewArguments: isAlone || this.#random.chance(0.5),
    };
  }

  /** Returns the number of steps that it has tried. */
  *#walk(swarm: Swarm, route: readonly Edge[], length: number): Generator<Edge, number, Reply> {
    const { first, others, chance, hasFewArguments } = swarm;
    const isGoal = (edge: Edge): boolean =>
      kindOf(edge) === kindOf(first) && (!hasFewArguments || edge.call === first.call);
    const calls = new Map<string, NamedCall>();
    let way = route;
    let node = this.graph.root;
    let due: string[] = [];
    let at = 0;
    for (; at <= length; at++) {
      let other: Edge | undefined;
      while (other === undefined && due.length > 0) other = this.#edgeOf(present(due.pop()), node, calls);
      if (other !== undefined && hasFewArguments) calls.set(other.call.name, other.call);
      if (other === undefined && way[0]?.from !== node) way = this.#findWay(node, isGoal);
      const edge = other ?? way[0];
      if (edge === undefined) break;
      const reply = yield edge;
      if (reply === "lost" || (reply === "refused" && other === undefined)) return at;
      if (reply !== "refused") node = nodeAfter(edge, reply);
      if (other !== undefined) continue;
      way = way.slice(1);
      if (at >= route.length - 1) due = others.filter(() => this.#random.chance(chance));
    }
    return at + (yield* this.#probe(node, first.call));
  }

  /** Returns the number of steps that it has tried. */
  *#probe(from: Node, goal: NamedCall): Generator<Edge, number, Reply> {
    const called = new Set([goal.name]);
    for (let node = from; called.size <= MAX_PROBES;) {
      const edges = node.edges.filter((edge) => this.isTaken(edge) && !called.has(edge.call.name));
      if (edges.length === 0) break;
      const edge = this.#drawBest(edges, ({ call }) => countSharedArguments(call, goal));
      called.add(edge.call.name);
      const reply = yield edge;
      if (reply === "lost") break;
      if (reply !== "refused") node = nodeAfter(edge, reply);
    }
    return called.size - 1;
  }

  /** Draws an edge of an action. Prefers its call in `calls`. */
  #edgeOf(name: string, { edges }: Node, calls: ReadonlyMap<string, NamedCall>): Edge | undefined {
    const own = edges.filter((edge) => edge.call.name === name && this.isTaken(edge));
    return own.find(({ call }) => call === calls.get(name)) ?? (own.length > 0 ? this.#random.oneOf(own) : undefined);
  }

  /** Returns a shortest path that ends with a goal, or none if no goal is near. */
  #findWay(from: Node, isGoal: (edge: Edge) => boolean): readonly Edge[] {
    const ways = new Map<Node, readonly Edge[]>([[from, []]]);
    let work = 0;
    for (const [{ edges }, way] of ways) {
      const taken = edges.filter(this.isTaken);
      const goals = taken.filter(isGoal);
      if (goals.length > 0) return [...way, this.#random.oneOf(goals)];
      work += edges.length + way.length;
      if (work > MAX_SEARCH) break;
      for (const edge of taken) ways.getOrInsertComputed(edge.to, () => [...way, edge]);
    }
    return [];
  }

  #drawBest(edges: readonly Edge[], rate: (edge: Edge) => number): Edge {
    const rates = edges.map(rate);
    const best = rates.reduce((one, other) => Math.max(one, other));
    return this.#random.oneOf(edges.filter((_, at) => rates[at] === best));
  }
}

function kindOf({ call, from, to }: Edge): string {
  return `${call.name} ${from === to ? "keeps" : "changes"}`;
}

/** Counts the actions that are enabled after a goal with one of its arguments. */
function rateProbes({ call: goal, to }: Edge): number {
  return new Set(to.edges.flatMap(({ call }) => (countSharedArguments(call, goal) > 0 ? call.name : []))).size;
}

/** An argument with the same value counts once, and twice if it also has the same name. */
function countSharedArguments(call: NamedCall, goal: NamedCall): number {
  const shared = call.args.flatMap((one) =>
    goal.args
      .filter((other) => isDeepStrictEqual(one.value, other.value))
      .map(({ name }) => (name === one.name ? 2 : 1)),
  );
  return shared.reduce((sum, each) => sum + each, 0);
}
