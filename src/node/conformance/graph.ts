import { limits } from "../../core/base/limits.js";
import { present } from "../../core/base/present.js";
import type { Call, Calls } from "../../core/contracts/calls.js";
import { type Datum, partsOf } from "../../core/contracts/datum.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { NamedValue, Trace, TraceStep } from "../../core/contracts/result.js";
import { groupBy } from "../../core/report/plain-data.js";
import { formatArguments, inLanguage } from "../../core/report/values.js";
import { NOWHERE, VisitedSet } from "../../core/search/visited-set.js";
import { languageOf } from "../../speed/language.js";
import { isInConstraints } from "../../speed/search/traversal.js";
import { brokenModel, tooManySteps } from "./errors.js";
import { eachInitialState } from "./initial-states.js";
import { namedValues } from "./shown-values.js";

/*
 * The reachable states, without any reduction, and one edge for each branch. The root stands for a program that has
 * not started: its edges lead to the initial states, and their choices are the values of the variables.
 */

export interface Node {
  readonly id: number;
  readonly state: unknown;
  /** The last edge of a shortest path from the root. */
  readonly parent: Edge | undefined;
  readonly edges: Edge[];
}

export interface Edge {
  readonly id: number;
  readonly from: Node;
  readonly to: Node;
  /** Its position in `from.edges`. */
  readonly index: number;
  /** Its position in `Calls.branches`. */
  readonly branch: number;
  readonly call: NamedCall;
}

/** Equal calls are one object. */
export interface NamedCall extends Call {
  readonly id: number;
  /** `Acquire(1)` */
  readonly text: string;
}

export interface GraphOptions {
  /** Chooses among the names of a step. Default: the first. */
  readonly choose?: (calls: readonly Call[]) => Call;
  /** Returns true to leave out a call from a state. */
  readonly isSkipped?: ((call: Call, values: readonly NamedValue[]) => boolean) | undefined;
  /** If present, the graph ends where this returns true, or at the limit. It gets the number of expanded states. */
  readonly isCut?: ((expanded: number) => boolean) | undefined;
  /** True if states that keep growing count as the limit. They would fill the memory long before it. */
  readonly endsAtGrowth?: boolean;
  /** Acts as a further constraint. */
  readonly bounds?: TestBounds;
  /** Returns true for a state that is expanded even after the graph has ended, up to twice the limit. */
  readonly isNeeded?: (state: unknown) => boolean;
}

export interface TestBounds {
  includes(state: unknown): boolean;
  /** A sentence that says why they apply. */
  readonly note: string;
}

const START: NamedCall = { id: -1, name: "start", args: [], text: "start" };

/** A state with this many more values than the first is taken for one of a list or mailbox that grows for ever. */
const MAX_GROWTH = 1000;

export class Graph {
  readonly root: Node = { id: -1, state: undefined, parent: undefined, edges: [] };
  readonly nodes: Node[] = [];
  /** Those of the root come first. */
  readonly edges: Edge[] = [];
  /** Numbers of states that are not expanded, because of a constraint and because the graph is cut. */
  outside = 0;
  unexplored = 0;
  /** The number of steps that are left out. */
  skipped = 0;
  readonly bounds: TestBounds | undefined;
  readonly #store: VisitedSet<unknown>;
  readonly #named = new Map<string, NamedCall>();
  readonly #byCall = new Map<Node, ReadonlyMap<NamedCall, readonly Edge[]>>();
  readonly #byChoices = new Map<string, ReadonlyMap<string, readonly Edge[]>>();
  readonly #choices = new Map<Node, readonly (readonly NamedValue[])[]>();

  /** @throws CallError E0793, E0794 */
  constructor(
    readonly engine: Engine<unknown>,
    readonly calls: Calls<unknown>,
    { choose = (names) => present(names[0]), isSkipped, isCut, endsAtGrowth, bounds, isNeeded }: GraphOptions,
  ) {
    const { name } = engine.model;
    this.#store = new VisitedSet(this.calls);
    this.bounds = bounds;
    let hasGrown = false;
    const hasRoom = (): boolean => !hasGrown && this.edges.length <= limits.testedSteps.value;
    const isKept = ({ state }: Node) => this.edges.length <= 2 * limits.testedSteps.value && isNeeded?.(state);
    eachInitialState(engine, calls, (state) => {
      const known = this.nodes.length;
      if (this.#store.add(state, NOWHERE, 0) === known) this.#connect(this.root, START, state, known);
      return hasRoom();
    });
    if (!hasRoom()) throw tooManySteps(name);
    let expanded = 0;
    for (const node of this.nodes) {
      if (endsAtGrowth && Number.isInteger(Math.log2(node.id))) hasGrown ||= this.#growthOf(node) > MAX_GROWTH;
      if (!isInConstraints(node.state, engine.system) || bounds?.includes(node.state) === false) this.outside += 1;
      else if ((this.unexplored > 0 || !hasRoom() || isCut?.(expanded++)) && !isKept(node)) this.unexplored += 1;
      else this.#expand(node, choose, isSkipped);
      if (!hasRoom() && isCut === undefined) throw tooManySteps(name);
    }
  }

  get steps(): number {
    return this.edges.length - this.root.edges.length;
  }

  /** Returns the edges of a call out of a state: its outcomes. */
  outcomes(node: Node, call: NamedCall): readonly Edge[] {
    if (node.edges.length < 16) return node.edges.filter((edge) => edge.call === call);
    const byCall = this.#byCall.getOrInsertComputed(node, ({ edges }) => Map.groupBy(edges, (edge) => edge.call));
    return byCall.get(call) ?? [];
  }

  /** Returns the outcomes out of a state that agree with an edge in its call and in some of its choices. */
  outcomesLike(node: Node, like: Edge, names: readonly string[]): readonly Edge[] {
    const outcomes = this.outcomes(node, like.call);
    if (names.length === 0 || (outcomes.length === 1 && outcomes[0] === like)) return outcomes;
    const keyOf = (edge: Edge): string => {
      const choices = this.choices(edge);
      return JSON.stringify(names.map((name) => choices.find((each) => each.name === name)));
    };
    const groups = this.#byChoices.getOrInsertComputed(JSON.stringify([node.id, like.call.id, names]), () =>
      groupBy(outcomes, keyOf),
    );
    return groups.get(keyOf(like)) ?? [];
  }

  choices({ from, to, index }: Edge): readonly NamedValue[] {
    if (from === this.root) return this.valuesOf(to);
    const all = this.#choices.getOrInsertComputed(from, ({ state, edges }) => {
      const branches = this.calls.branches(state);
      return edges.map(({ branch, call }) => present(branches[branch]).choices(call.name));
    });
    return present(all[index]);
  }

  valuesOf({ state }: Node): readonly NamedValue[] {
    return namedValues(this.engine, this.calls, state);
  }

  describe({ from, branch }: Edge): TraceStep {
    return present(this.calls.branches(from.state)[branch]).describe();
  }

  /** Returns a shortest path from the root. */
  routeTo(node: Node): Edge[] {
    const route: Edge[] = [];
    for (let edge = node.parent; edge !== undefined; edge = edge.from.parent) route.push(edge);
    return route.reverse();
  }

  traceOf(path: readonly Edge[]): Trace {
    const { engine } = this;
    const states = path.map((edge) => ({
      step: edge.from === this.root ? undefined : this.describe(edge),
      values: engine.values(edge.to.state),
      shows: engine.shows(edge.to.state),
    }));
    return { language: languageOf(engine.model).name, states, variables: engine.variables };
  }

  /** Runs a formatter in the language of the spec. */
  format<T>(format: () => T): T {
    return inLanguage(languageOf(this.engine.model).name, format);
  }

  #growthOf(node: Node): number {
    const sizeOf = ({ state }: Node): number => countValues(this.engine.values(state));
    return sizeOf(node) - sizeOf(present(this.nodes[0]));
  }

  #expand(node: Node, choose: (calls: readonly Call[]) => Call, isSkipped: GraphOptions["isSkipped"]): void {
    for (const [branch, { next, fault, calls }] of this.calls.branches(node.state).entries()) {
      const { name, args } = fault === undefined ? choose(calls) : present(calls[0]);
      const values = args.map(({ value }) => value);
      const call = this.#named.getOrInsertComputed(name + JSON.stringify(args), () => {
        return { id: this.#named.size, name, args, text: name + this.format(() => formatArguments(values)) };
      });
      if (fault !== undefined)
        throw brokenModel(this.engine.model.name, `has an error in ${call.text}: ${fault.message}`);
      if (isSkipped?.(call, this.valuesOf(node))) this.skipped += 1;
      else this.#connect(node, call, next, branch);
    }
  }

  #connect(from: Node, call: NamedCall, state: unknown, branch: number): void {
    const id = this.#store.add(state, NOWHERE, 0);
    const edge = { id: this.edges.length, from, to: from, index: from.edges.length, branch, call };
    edge.to = this.nodes[id] ??= { id, state, parent: edge, edges: [] };
    this.edges.push(edge);
    from.edges.push(edge);
  }
}

function countValues(values: readonly Datum[]): number {
  const inside = (value: Datum) =>
    typeof value !== "object" || value === null || "string" in value ? [] : partsOf(value);
  return values.reduce<number>((sum, value) => sum + 1 + countValues(inside(value)), 0);
}
