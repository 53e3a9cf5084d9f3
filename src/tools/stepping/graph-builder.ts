import type { Engine } from "../../core/contracts/engine.js";
import { asLabelStep } from "../../core/contracts/label-step.js";
import type { TraceStep } from "../../core/contracts/result.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatStep } from "../../core/report/step.js";
import { storedEngineOf } from "./engine-of.js";
import { type Grouping, nodeLabel } from "./graph-grouping.js";
import type { GraphEdge, GraphNode, StateGraph } from "./state-graph.js";

type Marks = Pick<GraphNode, "isInitial" | "isEnd" | "isDeadlock">;

interface Connection extends Pick<GraphEdge, "from" | "to"> {
  readonly steps: StepNames;
  /** By the name of the step. */
  readonly sentences: Map<string, string>;
}

/** Collects nodes and edges. In a projection, states with equal labels share a node. */
export class GraphBuilder {
  readonly #engine: Engine<unknown>;
  readonly #nodes: GraphNode[] = [];
  readonly #indices = new Map<string, number>();
  readonly #edges = new Map<string, Connection>();
  /** The names of all steps between nodes. */
  readonly #steps = new StepNames();

  constructor(readonly grouping: Grouping) {
    this.#engine = storedEngineOf(grouping.model);
  }

  get size(): number {
    return this.#nodes.length;
  }

  /** Adds `states` states that have the label of this one. Returns the index of their node. */
  add(state: unknown, states: number, marks: Marks): number {
    const label = nodeLabel(this.grouping, state);
    const { system, invariants, model } = this.#engine;
    const claims = invariants.map((claim) => model.claims[claim]?.name ?? "");
    const breaks = claims.filter((_, index) => system.invariant(index, state) === false);
    const constraints = model.constraints.map(({ name }) => name);
    const outside = constraints.filter((_, index) => system.constraint(index, state) === false);
    // An action constraint of TLA+ puts a copy of a state outside.
    const key = JSON.stringify(this.grouping.by.length === 0 ? [this.#engine.values(state), outside] : label);
    const index = this.#indices.getOrInsert(key, this.size);
    const node = this.#nodes[index];
    if (node === undefined) {
      this.#nodes.push({ label, states, ...marks, breaks, stepBreaks: [], outside });
      return index;
    }
    this.#nodes[index] = {
      label,
      states: node.states + states,
      isInitial: node.isInitial || marks.isInitial,
      isEnd: node.isEnd || marks.isEnd,
      isDeadlock: node.isDeadlock || marks.isDeadlock,
      breaks: [...new Set([...node.breaks, ...breaks])],
      stepBreaks: node.stepBreaks,
      outside: [...new Set([...node.outside, ...outside])],
    };
    return index;
  }

  /** Marks a node because a step from one of its states violates a step invariant. */
  addBrokenStep(index: number, claim: string): void {
    const node = this.#nodes[index];
    if (node === undefined || node.stepBreaks.includes(claim)) return;
    this.#nodes[index] = { ...node, stepBreaks: [...node.stepBreaks, claim] };
  }

  /** Adds a step. In a projection, steps of one `kind` differ only in their actor. */
  connect(from: number, to: number, { kind, name }: StepName, sentence?: string): void {
    if (from === to) return;
    const found = this.#edges.getOrInsertComputed(`${from} ${to}`, () => ({
      from,
      to,
      steps: new StepNames(),
      sentences: new Map(),
    }));
    if (sentence !== undefined) found.sentences.set(name, sentence);
    found.steps.add(kind, name);
    this.#steps.add(kind, name);
  }

  graph(isComplete: boolean): Pick<StateGraph, "nodes" | "edges" | "states" | "isComplete"> {
    const nodes = this.#nodes;
    const edges = [...this.#edges.values()].map(({ steps: names, sentences, ...edge }): GraphEdge => {
      const steps = names.within(this.#steps);
      return {
        ...edge,
        steps,
        ...(sentences.size > 0 && { sentences: steps.map((name) => sentences.get(name) ?? name) }),
      };
    });
    edges.sort((one, other) => one.from - other.from || one.to - other.to);
    return { nodes, edges, states: nodes.reduce((sum, { states }) => sum + states, 0), isComplete };
  }
}

/** `P(1): ask` and its kind `P: ask`, or `Send(1)` and `Send` */
export interface StepName {
  readonly kind: string;
  readonly name: string;
}

/** Returns the name of a step without the label that it leads to, and without messages. */
export function stepName(step: TraceStep, { code }: Engine<unknown>): StepName {
  if (step.kind === "lose") return { kind: `lose ${sanitize(step.name)}`, name: `lose ${sanitize(step.name)}` };
  const short = { ...asLabelStep(step), to: undefined, isUnfinished: undefined, branches: undefined };
  const kind = formatStep({ ...short, arguments: [] });
  return { kind, name: code?.hasFewInstances(step) === false ? kind : formatStep(short) };
}

/** The names of some steps, by their kind. */
class StepNames {
  readonly #names = new Map<string, Set<string>>();

  add(kind: string, name: string): void {
    this.#names.getOrInsert(kind, new Set()).add(name);
  }

  /** Returns the names in order. If all steps of a kind are here, and there are several, the kind stands for them. */
  within(all: StepNames): readonly string[] {
    const names = [...this.#names].flatMap(([kind, own]) =>
      own.size > 1 && own.size === all.#names.get(kind)?.size ? [kind] : [...own],
    );
    return names.sort();
  }
}
