/* Breadth-first search over numbered nodes, one branch after another. It shares no code with src/. */

/** A number is the location of an error. */
export type Truth = boolean | number;
export type Predicate = (node: number) => Truth;
/** `by` is the transition. */
export type Branch = { readonly by: number } & ({ readonly to: number } | { readonly error: number });

export interface Graph {
  readonly initial: readonly Branch[];
  /** By node. */
  readonly branches: readonly (readonly Branch[])[];
  readonly transitions: number;
  readonly invariants: readonly Predicate[];
  readonly reachables: readonly Predicate[];
  readonly constraints: readonly Predicate[];
  readonly stepInvariants: readonly ((from: number, to: number) => Truth)[];
  readonly mayTerminate: Predicate;
  /** True if a node with branches has to pass `mayTerminate` too. */
  readonly hasCrashes?: boolean;
  /** True if the nodes 2n and 2n + 1 count as one, and the first to be found stands for both. */
  readonly hasView?: boolean;
}

export interface Limits {
  readonly endsAtFailure?: boolean;
  readonly maxStates?: number;
  readonly maxDepth?: number;
}

/** A state by its number, or -1 before the initial states, and the index of one of its branches. */
export type Place = readonly [state: number, branch?: number];

export interface Outcome {
  end: string | undefined;
  readonly counts: Record<"states" | "initial" | "outside" | "steps" | "depth" | "expanded", number>;
  /** For each state, the branch that has found it. */
  readonly arrivals: Place[];
  /** The first place of each violation, witness, error and deadlock, and of a state outside each constraint. */
  readonly events: Record<string, Place>;
  /** The number of states outside each constraint. */
  readonly excluded: number[];
}

export const isInside = ({ constraints }: Graph, node: number) => constraints.every((each) => each(node) === true);
export const isFailure = (event: string): boolean => !/^(reachable|outside)/.test(event);
export const range = (length: number): number[] => Array.from({ length }, (_, at) => at);

export class OracleSearch {
  readonly outcome: Outcome;
  /** For each state, its node and the number of states on a shortest path. */
  readonly nodes: number[] = [];
  readonly levels: number[] = [];
  /** By transition. */
  readonly taken: boolean[];
  readonly changed: boolean[];
  readonly #numbers = new Map<number, number>();

  constructor(
    readonly graph: Graph,
    readonly limits: Limits = {},
  ) {
    const counts = { states: 0, initial: 0, outside: 0, steps: 0, depth: 0, expanded: 0 };
    this.outcome = { end: undefined, counts, arrivals: [], events: {}, excluded: graph.constraints.map(() => 0) };
    this.taken = range(graph.transitions).map(() => false);
    this.changed = [...this.taken];
    this.#follow(-1, graph.initial);
    counts.initial = counts.states;
    for (const [state, node] of this.nodes.entries()) if (isInside(graph, node)) this.#expand(state, node);
    this.outcome.end ??= "exhausted";
  }

  numberOf(node: number): number | undefined {
    return this.#numbers.get(this.graph.hasView ? node >> 1 : node);
  }

  #expand(state: number, node: number): void {
    const { graph, outcome } = this;
    const branches = graph.branches[node] ?? [];
    if (this.levels[state] === this.limits.maxDepth) outcome.end ??= "max-depth";
    this.#follow(state, branches);
    if (outcome.end !== undefined) return;
    outcome.counts.expanded += 1;
    if (branches.length > 0 && !graph.hasCrashes) return;
    const truth = graph.mayTerminate(node);
    if (truth !== true) this.#report(truth === false ? "deadlock" : `error ${truth}`, [state]);
  }

  #follow(state: number, branches: readonly Branch[]): void {
    const from = this.nodes[state];
    for (const [at, branch] of branches.entries()) {
      if (this.outcome.end !== undefined) return;
      if ("error" in branch) {
        this.#report(`error ${branch.error}`, from === undefined ? [state] : [state, at]);
        continue;
      }
      if (from !== undefined) this.#takeStep(from, branch.to, branch.by, [state, at]);
      if (this.numberOf(branch.to) === undefined) this.#add(branch.to, [state, at]);
    }
  }

  #takeStep(from: number, to: number, by: number, place: Place): void {
    this.outcome.counts.steps += 1;
    this.taken[by] = true;
    this.changed[by] ||= from !== to;
    for (const [at, claim] of this.graph.stepInvariants.entries())
      this.#check(`step invariant ${at}`, claim(from, to), true, place);
  }

  #add(node: number, arrival: Place): void {
    const { graph, outcome } = this;
    const { counts, excluded } = outcome;
    if (counts.states === this.limits.maxStates) {
      outcome.end ??= "max-states";
      return;
    }
    const state = this.nodes.push(node) - 1;
    const level = 1 + (this.levels[arrival[0]] ?? 0);
    this.levels.push(level);
    this.#numbers.set(graph.hasView ? node >> 1 : node, state);
    outcome.arrivals.push(arrival);
    for (const [at, claim] of graph.invariants.entries()) this.#check(`invariant ${at}`, claim(node), true, [state]);
    for (const [at, claim] of graph.reachables.entries()) this.#check(`reachable ${at}`, claim(node), false, [state]);
    for (const [at, constraint] of graph.constraints.entries()) {
      const truth = constraint(node);
      if (truth === true) continue;
      excluded[at] = (excluded[at] ?? 0) + 1;
      this.#report(`outside ${at}`, [state]);
      if (truth !== false) this.#report(`error ${truth}`, [state]);
    }
    if (isInside(graph, node)) {
      counts.states += 1;
      counts.depth = level;
    } else counts.outside += 1;
  }

  /** A claim that is decided has no further errors. */
  #check(claim: string, truth: Truth, usual: boolean, place: Place): void {
    if (truth === usual || claim in this.outcome.events) return;
    this.#report(typeof truth === "number" ? `error ${truth}` : claim, place);
  }

  #report(event: string, place: Place): void {
    this.outcome.events[event] ??= place;
    if (this.limits.endsAtFailure && isFailure(event)) this.outcome.end ??= "violation";
  }
}
