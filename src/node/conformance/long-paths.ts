import { cyclicComponents } from "../../core/base/components.js";
import { present } from "../../core/base/present.js";
import { Random } from "../../speed/search/walk/random-walk.js";
import type { Edge, Graph, NamedCall, Node } from "./graph.js";
import type { Plan, Reply } from "./planner.js";

/*
 * Random paths for the state that a program has beyond its spec: a counter, a pool, an index that wraps around.
 *
 * A uniform walk soon takes a step that resets such a state, or one without a way back. So a path goes to a strongly
 * connected component, and stays there until shortly before its end. It consists of phases. At first, each action
 * has one phase that prefers it, and one that avoids it. Each later phase avoids a random half of the actions: Groce et
 * al., "Swarm Testing", 2012.
 */

/** A path gets this share of the steps that are left, within these limits. */
const LENGTH = { share: 2 / 3, least: 50, most: 100_000 };
/** A start counts as this many steps, because it is often slow, and the paths of some models are all short. */
export const START = 10;
/** The last steps of a path may leave its component. */
const LAST_STEPS = 20;
/** A random phase has 16 to 256 steps. In a path of over 2,048 steps, it can have an eighth of them. */
const PHASE = { least: 16, most: 256, share: 1 / 8 };

interface Phase {
  readonly length: number;
  readonly isWanted: (edge: Edge) => boolean;
}

export class LongPaths {
  readonly #random: Random;
  readonly #components = new Map<Node, readonly Node[]>();
  /** The component with the most actions. The first path goes there. */
  readonly #main: { readonly nodes: readonly Node[]; readonly names: readonly string[] } | undefined;
  /** The phases that come before the random ones. Undefined before the first path. */
  #phases: Phase[] | undefined;

  /** `isTaken`: true for an edge that the program has taken before. Paths prefer those. */
  constructor(
    readonly graph: Graph,
    readonly isTaken: (edge: Edge) => boolean,
    seed: number,
  ) {
    this.#random = new Random(seed);
    const successorsOf = ({ edges }: Node): Node[] => edges.filter(isTaken).map(({ to }) => to);
    const components = cyclicComponents(graph.nodes, successorsOf);
    for (const nodes of components) for (const node of nodes) this.#components.set(node, nodes);
    const nearestFirst = components.toSorted(([a], [b]) => present(a).id - present(b).id);
    const ranked = nearestFirst.map((nodes) => ({ nodes, names: this.#namesWithin(nodes) }));
    this.#main = ranked.sort((a, b) => b.names.length - a.names.length || b.nodes.length - a.nodes.length)[0];
  }

  /** Takes at most this many steps. A refused call counts as one. */
  *plan(steps: number): Plan {
    const cyclic = [...this.#components.keys()];
    for (let left = steps; left > 0;) {
      const target = this.#phases === undefined ? this.#main?.nodes[0] : this.#draw(cyclic);
      const length = Math.min(left, Math.max(LENGTH.least, Math.ceil(LENGTH.share * left)), LENGTH.most);
      this.#phases ??= this.#listPhases(length);
      left -= START + (yield* this.#walk(target === undefined ? [] : this.graph.routeTo(target), length));
    }
  }

  /** Returns the number of steps that it has tried. */
  *#walk(route: readonly Edge[], length: number): Generator<Edge, number, Reply> {
    const refused = new Set<NamedCall>();
    let node = this.graph.root;
    let phase: Phase = { length: route.length, isWanted: () => true };
    let end = phase.length;
    for (let at = 0; at <= length; at++) {
      if (at === end) {
        phase = this.#phases?.shift() ?? this.#drawPhase(length);
        end += phase.length;
      }
      const component = at < length - LAST_STEPS ? this.#components.get(node) : undefined;
      const stays = ({ to }: Edge): boolean => component === undefined || this.#components.get(to) === component;
      const enabled = node.edges.filter(({ call }) => !refused.has(call));
      const next = route[at];
      const edge =
        next?.from === node ? next : this.#choose([this.isTaken, stays, phase.isWanted].reduce(prefer, enabled));
      if (edge === undefined) return at - 1;
      const reply = yield edge;
      if (reply === "lost") return at;
      if (reply === "refused") {
        refused.add(edge.call);
      } else {
        refused.clear();
        node = nodeAfter(edge, reply);
      }
    }
    return length;
  }

  #namesWithin(nodes: readonly Node[]): string[] {
    const isWithin = (edge: Edge): boolean => this.isTaken(edge) && this.#components.get(edge.to) === nodes;
    return [...new Set(nodes.flatMap(({ edges }) => edges.filter(isWithin).map(({ call }) => call.name)))];
  }

  /** Divides the steps of a path among the actions. */
  #listPhases(steps: number): Phase[] {
    const names = this.#main?.names ?? [];
    const length = Math.max(PHASE.least, Math.floor(steps / (2 * names.length)));
    const phasesOf = (isPreferred: boolean): Phase[] =>
      names.map((name) => ({ length, isWanted: ({ call }) => (call.name === name) === isPreferred }));
    return [...phasesOf(true), ...phasesOf(false)];
  }

  /** Some phases also avoid half of the arguments of the other actions. */
  #drawPhase(steps: number): Phase {
    const doublings = Math.floor(Math.log2(Math.max(PHASE.most, PHASE.share * steps) / PHASE.least));
    const length = PHASE.least * 2 ** this.#random.below(doublings + 1);
    const hasAllArguments = this.#random.chance(0.5);
    const kept = new Map<string | NamedCall, boolean>();
    const isKept = (key: string | NamedCall): boolean => kept.getOrInsertComputed(key, () => this.#random.chance(0.5));
    const isWanted = ({ call }: Edge): boolean =>
      isKept(call.name) && (hasAllArguments || call.args.length === 0 || isKept(call));
    return { length, isWanted };
  }

  /** An action with many arguments is as likely as one without any. */
  #choose(edges: readonly Edge[]): Edge | undefined {
    const name = this.#draw([...new Set(edges.map(({ call }) => call.name))]);
    return this.#draw(edges.filter(({ call }) => call.name === name));
  }

  #draw<T>(items: readonly T[]): T | undefined {
    return items.length === 0 ? undefined : items[this.#random.below(items.length)];
  }
}

/** Returns the state after a planned edge, or after the outcome that the program has chosen in its place. */
export function nodeAfter(edge: Edge, { taken }: Exclude<Reply, string>): Node {
  return (taken.includes(edge) ? edge : present(taken[0])).to;
}

function prefer(edges: Edge[], isPreferred: (edge: Edge) => boolean): Edge[] {
  const preferred = edges.filter(isPreferred);
  return preferred.length > 0 ? preferred : edges;
}
