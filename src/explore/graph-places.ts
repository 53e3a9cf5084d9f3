import { initialStates } from "../check/point-of-no-return.js";
import type { Signal } from "../engine/time-slices.js";
import { interpret } from "../interpreter/engine.js";
import { compileQueries } from "../model/compile-queries.js";
import type { Model } from "../model/ir.js";
import { decodeState } from "./decode-state.js";
import { findNearest } from "./find-nearest.js";
import { NodeLabels } from "./graph-builder.js";
import type { StateGraph } from "./state-graph.js";
import type { StepperState } from "./stepper.js";

/** Relates the nodes of a state graph to single states. */
export interface GraphPlaces {
  /** Returns the index of the node of a state; -1 if the graph has none. */
  nodeOf(state: StepperState): number;
  /** Returns a shortest path from an initial state to a state of this node; undefined if the search was aborted. */
  pathTo(node: number, signal?: Signal): Promise<readonly StepperState[] | undefined>;
}

/** `model` is that of the graph. */
export function graphPlaces(model: Model, graph: Pick<StateGraph, "nodes" | "by">): GraphPlaces {
  const { model: copy, expressions } = compileQueries(model, graph.by);
  if (copy === undefined) throw new RangeError("the graph does not belong to this model");
  const engine = interpret(model, []);
  const labels = new NodeLabels(interpret(copy, []), graph.by, expressions);
  const nodes = new Map(graph.nodes.map(({ label }, node) => [JSON.stringify(label), node]));
  return {
    nodeOf: ({ values }) => nodes.get(JSON.stringify(labels.of(decodeState(values, model)))) ?? -1,
    pathTo: async (node, signal) => {
      const wanted = JSON.stringify(graph.nodes[node]?.label);
      const isThere = {
        valueIn: (state: Parameters<NodeLabels["of"]>[0]) => ({ value: JSON.stringify(labels.of(state)) === wanted }),
      };
      const starts = initialStates(engine.system);
      const found = await findNearest(engine.system, starts, isThere, Number.POSITIVE_INFINITY, signal);
      if (found.kind !== "found") return undefined;
      return found.path.map(({ state }) => ({ values: engine.values(state), shows: engine.shows(state) }));
    },
  };
}
