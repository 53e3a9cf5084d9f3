import type { TraceStep } from "../engine/result.js";
import type { InterpretedEngine } from "../interpreter/engine.js";
import { queryOf } from "../interpreter/queries.js";
import type { State } from "../interpreter/semantics/frame.js";
import { programOf } from "../interpreter/semantics/program.js";
import type { Expr, Model } from "../model/ir.js";
import { hasFewInstances } from "../program/atoms.js";
import { sanitize } from "../report/printable-text.js";
import { formatStateLines } from "../report/state.js";
import { formatStep } from "../report/step.js";
import { formatGroup } from "./graph-grouping.js";
import type { GraphEdge, GraphNode, StateGraph } from "./state-graph.js";

type Marks = Pick<GraphNode, "isInitial" | "isEnd" | "isDeadlock">;

/** Collects nodes and edges. In a projection, states with equal labels share a node. */
export class GraphBuilder {
  readonly #engine: InterpretedEngine;
  readonly #by: readonly string[];
  readonly #labelOf: (state: State) => readonly string[];
  readonly #nodes = new Map<string, { readonly index: number; node: GraphNode }>();
  readonly #edges = new Map<string, { readonly edge: GraphEdge; readonly steps: StepNames }>();
  /** The names of all steps between nodes. */
  readonly #steps = new StepNames();

  /** `expressions` are those of `by`, and belong to the model of the engine. */
  constructor(engine: InterpretedEngine, by: readonly string[], expressions: readonly Expr[]) {
    this.#engine = engine;
    this.#by = by;
    this.#labelOf = createLabeller(engine, by, expressions);
  }

  get size(): number {
    return this.#nodes.size;
  }

  /** Adds `states` states that have the label of this one. Returns the index of their node. */
  add(state: State, states: number, marks: Marks): number {
    const label = this.#labelOf(state);
    const key = JSON.stringify(this.#by.length === 0 ? this.#engine.values(state) : label);
    const { system, invariants, model } = this.#engine;
    const claims = invariants.map((claim) => model.claims[claim]?.name ?? "");
    const breaks = claims.filter((_, index) => system.invariant(index, state) === false);
    const constraints = model.constraints.map(({ name }) => name);
    const outside = constraints.filter((_, index) => system.constraint(index, state) === false);
    const found = this.#nodes.get(key);
    if (found === undefined) {
      const index = this.#nodes.size;
      this.#nodes.set(key, { index, node: { label, states, ...marks, breaks, stepBreaks: [], outside } });
      return index;
    }
    const { node } = found;
    found.node = {
      label,
      states: node.states + states,
      isInitial: node.isInitial || marks.isInitial,
      isEnd: node.isEnd || marks.isEnd,
      isDeadlock: node.isDeadlock || marks.isDeadlock,
      breaks: [...new Set([...node.breaks, ...breaks])],
      stepBreaks: node.stepBreaks,
      outside: [...new Set([...node.outside, ...outside])],
    };
    return found.index;
  }

  /** Marks a node because a step from one of its states violates a step invariant. */
  addBrokenStep(node: number, claim: string): void {
    const found = [...this.#nodes.values()][node];
    if (found === undefined || found.node.stepBreaks.includes(claim)) return;
    found.node = { ...found.node, stepBreaks: [...found.node.stepBreaks, claim] };
  }

  /** Adds a step. In a projection, steps of one `kind` differ only in their actor. */
  connect(from: number, to: number, { kind, name }: StepName): void {
    if (from === to) return;
    const key = `${from} ${to}`;
    const found = this.#edges.get(key) ?? { edge: { from, to, steps: [] }, steps: new StepNames() };
    found.steps.add(kind, name);
    this.#steps.add(kind, name);
    this.#edges.set(key, found);
  }

  graph(isComplete: boolean): Pick<StateGraph, "nodes" | "edges" | "states" | "isComplete"> {
    const nodes = [...this.#nodes.values()].map(({ node }) => node);
    const edges = [...this.#edges.values()].map(({ edge, steps }) => ({ ...edge, steps: steps.within(this.#steps) }));
    edges.sort((one, other) => one.from - other.from || one.to - other.to);
    return { nodes, edges, states: nodes.reduce((sum, { states }) => sum + states, 0), isComplete };
  }
}

/**
 * Returns a function that labels the node of a state. Different nodes have different labels. `expressions` are those
 * of `by`, and belong to the model of the engine.
 */
export function createLabeller(engine: InterpretedEngine, by: readonly string[], expressions: readonly Expr[]) {
  const queries = expressions.map((expr) => queryOf(expr, programOf(engine.model)));
  return (state: State): readonly string[] => {
    if (by.length === 0) {
      const values = engine.values(state);
      const trace = { variables: engine.variables, states: [{ step: undefined, values, shows: [] }] };
      return formatStateLines(trace, values).map(({ text }) => text);
    }
    return queries.map((query, at) => {
      const result = query.valueIn(state);
      const value = "value" in result ? result.value : { error: result.fault.message };
      return formatGroup(by[at] ?? "", value, engine.model);
    });
  };
}

/** `P(1): ask` and its kind `P: ask`, or `Send(1)` and `Send` */
export interface StepName {
  readonly kind: string;
  readonly name: string;
}

/** Returns the name of a step without the label that it leads to, and without messages. */
export function stepName(step: TraceStep, { actions }: Model): StepName {
  if (step.kind === "lose") return { kind: `lose ${sanitize(step.name)}`, name: `lose ${sanitize(step.name)}` };
  const short = { ...step, to: undefined };
  const kind = formatStep({ ...short, arguments: [] });
  const action = step.kind === "action" ? actions.find(({ name }) => name === step.name) : undefined;
  return { kind, name: action === undefined || hasFewInstances(action) ? formatStep(short) : kind };
}

/** The names of some steps, by their kind. */
class StepNames {
  readonly #names = new Map<string, Set<string>>();

  add(kind: string, name: string): void {
    this.#names.set(kind, (this.#names.get(kind) ?? new Set()).add(name));
  }

  /** Returns the names in order. If all steps of a kind are here, and there are several, the kind stands for them. */
  within(all: StepNames): readonly string[] {
    const names = [...this.#names].flatMap(([kind, own]) =>
      own.size > 1 && own.size === all.#names.get(kind)?.size ? [kind] : [...own],
    );
    return names.sort();
  }
}
