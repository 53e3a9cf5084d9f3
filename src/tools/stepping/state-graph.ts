import { headOf } from "../../check/build-result.js";
import { initialStates } from "../../check/point-of-no-return.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import { asUnsupported } from "../../core/contracts/language/unsupported.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import type { Signal } from "../../core/contracts/time-slices.js";
import type { Threads } from "../../speed/search/runtime/team.js";
import { projectCompiled } from "./compiled-projection.js";
import { engineOf, plainState, storedEngineOf } from "./engine-of.js";
import { findNearest } from "./find-nearest.js";
import { groupingOf, nodeLabel } from "./graph-grouping.js";
import { buildInterpretedGraph } from "./interpreted-graph.js";
import type { StepperState } from "./stepper.js";

/** The reachable states and the steps between them, or a projection of them. */
export interface StateGraph extends Pick<CheckResult, "language" | "spec" | "file" | "model" | "constants"> {
  /** The expressions by which the states are grouped. Empty if each state is a node. */
  readonly by: readonly string[];
  /** In the order in which a breadth-first search finds them. */
  readonly nodes: readonly GraphNode[];
  readonly edges: readonly GraphEdge[];
  /** Number of states in all nodes. */
  readonly states: number;
  /** False if the graph has more than `maxNodes` nodes, or the call was aborted. Then nodes and edges are missing. */
  readonly isComplete: boolean;
}

export interface GraphNode {
  /** The lines of the state, or the values of the expressions: `turn = 1`, `P(0) at cs: true`. */
  readonly label: readonly string[];
  /** Number of states in the node. */
  readonly states: number;
  readonly isInitial: boolean;
  /** True if a run may end in one of its states: no step is enabled there, and this is not a deadlock. */
  readonly isEnd: boolean;
  readonly isDeadlock: boolean;
  /** Names of the invariants that are false in one of its states. */
  readonly breaks: readonly string[];
  /** Names of the step invariants that a step from one of its states violates. */
  readonly stepBreaks: readonly string[];
  /** Names of the constraints that are false in one of its states. No steps are taken from there. */
  readonly outside: readonly string[];
}

/** All steps from one node to another one. Steps that stay in a node are left out. */
export interface GraphEdge {
  /** Indices of nodes. */
  readonly from: number;
  readonly to: number;
  /**
   * Names of the steps: `P(0): ask → give`. In a projection `P(0): ask`, or `P: ask` if all processes that take
   * such a step between nodes take it here.
   */
  readonly steps: readonly string[];
  /** For each of `steps`, its sentence or its effects. Absent in a projection, and if the steps have only names. */
  readonly sentences?: readonly string[] | undefined;
}

export interface GraphOptions {
  /** Expressions by which the states are grouped. A process stands for its label. Default: each state is a node. */
  readonly by?: readonly string[] | undefined;
  /** Default 300, which is about as many as a picture can show. */
  readonly maxNodes?: number | undefined;
  /** Default: `generated` for a projection, if it supports the spec. Both give the same graph. */
  readonly engine?: "reference" | "generated" | undefined;
  readonly signal?: Signal | undefined;
  /** As for `check`. */
  readonly workers?: number | undefined;
  readonly threads?: Threads | undefined;
}

export const MAX_NODES = 300;

export interface GraphResult {
  /** Undefined if an expression has errors. */
  readonly graph: StateGraph | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Returns the state graph of a model as data, or a projection of it.
 *
 * @throws Unsupported if `options.engine` is `generated` and does not support the spec
 */
export async function stateGraph(model: Outline, options: GraphOptions = {}): Promise<GraphResult> {
  const by = options.by ?? [];
  const grouping = groupingOf(model, by);
  if ("diagnostics" in grouping) return { graph: undefined, diagnostics: grouping.diagnostics };
  const head = { ...headOf(engineOf(model)), by };
  const limits = { ...options, maxNodes: options.maxNodes ?? MAX_NODES };
  if (by.length > 0 && options.engine !== "reference") {
    try {
      return { graph: { ...head, ...(await projectCompiled(model, by, limits)) }, diagnostics: [] };
    } catch (error) {
      const refused = asUnsupported(error);
      if (options.engine === "generated" || refused === undefined) throw refused ?? error;
    }
  }
  return { graph: { ...head, ...(await buildInterpretedGraph(grouping, limits)) }, diagnostics: [] };
}

/** Relates the nodes of a state graph to single states. */
export interface GraphPlaces {
  /** Returns the index of the node of a state; -1 if the graph has none. */
  nodeOf(state: StepperState): number;
  /** Returns a shortest path from an initial state to a state of this node; undefined if the search ended early. */
  pathTo(node: number, signal?: Signal): Promise<readonly StepperState[] | undefined>;
}

/** `model` is that of the graph. `maxStates` limits the search for a path. */
export function graphPlaces(
  model: Outline,
  graph: Pick<StateGraph, "nodes" | "by">,
  maxStates = Number.POSITIVE_INFINITY,
): GraphPlaces {
  const grouping = groupingOf(model, graph.by);
  if ("diagnostics" in grouping) throw new RangeError("the graph does not belong to this model");
  const [engine, stored] = [engineOf(model), storedEngineOf(model)];
  const labelOf = (state: unknown) =>
    nodeLabel(grouping, engine === stored ? state : stored.stateOf(engine.values(state)));
  const nodes = new Map<string, number>();
  for (const [node, { label, outside }] of graph.nodes.entries())
    if (outside.length === 0 || !nodes.has(JSON.stringify(label))) nodes.set(JSON.stringify(label), node);
  return {
    nodeOf: ({ values }) => nodes.get(JSON.stringify(labelOf(engine.stateOf(values)))) ?? -1,
    pathTo: async (node, signal) => {
      const wanted = JSON.stringify(graph.nodes[node]?.label);
      const query = { valueIn: (state: unknown) => ({ value: JSON.stringify(labelOf(state)) === wanted }) };
      const starts = initialStates(engine.system);
      const found = await findNearest(engine.system, starts, query, maxStates, signal);
      if (found.kind !== "found") return undefined;
      return found.path.map(({ state }) => plainState(engine, state));
    },
  };
}
