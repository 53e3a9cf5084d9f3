import type { Bytes } from "../../speed/search/storage/paged-list.js";
import type { Automaton } from "./buchi.js";
import { areTrueOn, type PredicateTable, STOPPING, satisfies } from "./product.js";

/** The most nodes of an automaton whose sets of nodes are numbers, with one bit for each node. */
export const MAX_NODES = 31;

/** The nodes that need an atom to be true in their state, and those that need it to be false. */
interface AtomUse {
  readonly atom: number;
  readonly ifTrue: number;
  readonly ifFalse: number;
  table: Bytes | undefined;
}

/** Runs an automaton on sets of nodes. It meets the same errors in predicates as `Product` does for each node. */
export class NodeSets {
  readonly initial: number;
  readonly final: number;
  /** The nodes that have literals about steps. */
  readonly withSteps: number;
  readonly acceptance: readonly number[];
  /** The strongly connected components in which a run can be accepted. */
  readonly components: readonly number[];
  readonly #nodes: Automaton["nodes"];
  readonly #next: Int32Array;
  readonly #uses: readonly AtomUse[];
  readonly #truths: PredicateTable;
  readonly #hasComponent = new Map<number, boolean>();
  readonly #inComponents: number;

  constructor({ initial, nodes, acceptance }: Automaton, truths: PredicateTable) {
    const where = (isIn: (node: Automaton["nodes"][number], at: number) => boolean): number =>
      setOf(nodes.flatMap((node, at) => (isIn(node, at) ? [at] : [])));
    const needing = (atom: number, isNegated: boolean): number =>
      where(({ states }) => states.some((each) => each.atom === atom && each.isNegated === isNegated));
    this.#nodes = nodes;
    this.#truths = truths;
    this.#next = Int32Array.from(nodes, ({ next }) => setOf(next));
    this.#uses = [...new Set(nodes.flatMap(({ states }) => states.map(({ atom }) => atom)))].map((atom) => ({
      atom,
      ifTrue: needing(atom, false),
      ifFalse: needing(atom, true),
      table: undefined,
    }));
    this.initial = setOf(initial);
    this.final = where(({ isFinal }) => isFinal);
    this.withSteps = where(({ steps }) => steps.length > 0);
    this.acceptance = acceptance.map((set) => where((_, at) => set[at] === true));
    this.components = this.#componentsOf(where(() => true));
    this.#inComponents = this.components.reduce((all, each) => all | each, 0);
  }

  /** Returns the successors of the nodes. */
  after(nodes: number): number {
    let next = 0;
    for (let left = nodes; left !== 0; left &= left - 1) next |= this.#next[firstOf(left)] ?? 0;
    return next;
  }

  /** Returns those of the nodes whose literals are true in the state. */
  allowedIn(nodes: number, state: number): number {
    const uses = this.#uses;
    let allowed = nodes;
    for (let at = 0; at < uses.length; at++) {
      const use = uses[at];
      if (use === undefined || (nodes & (use.ifTrue | use.ifFalse)) === 0) continue;
      use.table ??= this.#truths.tableOf?.(use.atom);
      const truth = use.table === undefined ? 2 : use.table.at(state);
      if (truth > 1) return this.#allowedInOrder(nodes, state);
      allowed &= ~(truth === 1 ? use.ifFalse : use.ifTrue);
    }
    return allowed;
  }

  /** Returns those of the nodes whose literals are true of the step. */
  allowedOn(nodes: number, step: number, from: number, to: number): number {
    let allowed = nodes;
    for (let left = nodes & this.withSteps; left !== 0; left &= left - 1)
      if (!areTrueOn(this.#nodes[firstOf(left)]?.steps ?? [], this.#truths, step, from, to)) allowed &= ~(left & -left);
    return allowed;
  }

  /** True if a run from one of the nodes, which the state allows, accepts that the behaviour stops there. */
  acceptsStop(nodes: number, state: number): boolean {
    let [seen, staying] = [nodes, 0];
    for (let latest = nodes; latest !== 0;) {
      const allowed = this.allowedOn(latest, STOPPING, state, state);
      const next = this.after(allowed) & ~seen;
      staying |= allowed & this.#inComponents;
      seen |= next;
      latest = next === 0 ? 0 : this.allowedIn(next, state);
    }
    return staying !== 0 && this.#hasComponentIn(staying);
  }

  #hasComponentIn(nodes: number): boolean {
    if (!this.#hasComponent.has(nodes)) this.#hasComponent.set(nodes, this.#componentsOf(nodes).length > 0);
    return this.#hasComponent.get(nodes) === true;
  }

  #allowedInOrder(nodes: number, state: number): number {
    let allowed = 0;
    for (let left = nodes; left !== 0; left &= left - 1)
      if (satisfies(state, this.#nodes[firstOf(left)], this.#truths)) allowed |= left & -left;
    return allowed;
  }

  /** Returns the components of a part of the automaton that have a cycle and a node of each acceptance set. */
  #componentsOf(part: number): number[] {
    const reached = this.#nodes.map((_, node) => {
      let all = 0;
      for (let latest = (1 << node) & part; latest !== 0; all |= latest) latest = this.after(latest) & part & ~all;
      return all;
    });
    const components = reached.map(
      (own, node) => own & setOf(reached.flatMap((other, at) => ((other & (1 << node)) === 0 ? [] : [at]))),
    );
    return [...new Set(components)].filter((each) => each !== 0 && this.acceptance.every((set) => (set & each) !== 0));
  }
}

function setOf(nodes: readonly number[]): number {
  return nodes.reduce((set, node) => set | (1 << node), 0);
}

function firstOf(nodes: number): number {
  return 31 - Math.clz32(nodes & -nodes);
}
