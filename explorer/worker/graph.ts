import {
  type GraphLayout,
  type GraphNode,
  type GraphPlaces,
  graphPlaces,
  type LayoutEngine,
  layoutGraph,
  type StateGraph,
  type StepperState,
} from "everystep";
import { present } from "../../src/core/base/present.js";
import type { Outline, ProcessOutline } from "../../src/core/contracts/outline.js";
import { layoutBriefly } from "../../src/tools/pictures/graph-brief.js";
import { layoutDots, MAX_LABELLED } from "../../src/tools/pictures/graph-dots.js";
import { formatNodeLines } from "../../src/tools/pictures/graph-text.js";
import { engineOf, storedEngineOf } from "../../src/tools/stepping/engine-of.js";
import { type FiniteGraph, finiteGraphOf } from "../../src/tools/stepping/finite-graph.js";
import { groupingOf } from "../../src/tools/stepping/graph-grouping.js";
import { stateGraph } from "../../src/tools/stepping/state-graph.js";
import type { SpecInput, Walk } from "../types.js";
import type { Context } from "./calls.js";
import { diagnosticText, modelOf } from "./compile.js";
import { replayTrace } from "./walks.js";

/* The state graph, or a projection of it. The layout engine is loaded for the first graph. */

/** Expressions by which states are grouped. None: each state is a node. */
export interface Projection {
  readonly title: string;
  readonly by: readonly string[];
}

export interface DrawnGraph extends Pick<StateGraph, "nodes" | "edges" | "states"> {
  readonly layout: GraphLayout;
  /** Smaller layouts with brief texts. Dots and large graphs have none. */
  readonly briefs: readonly GraphLayout[];
  /** The text of each node. */
  readonly labels: readonly (readonly string[])[];
  /** False if nodes are drawn as dots, and edges without text. */
  readonly hasLabels: boolean;
}

export type GraphDrawing =
  | { readonly kind: "done"; readonly graph: DrawnGraph; readonly note: string | undefined }
  | { readonly kind: "too large" }
  | { readonly kind: "endless"; readonly growing: string }
  | { readonly kind: "error"; readonly message: string };

interface GraphRequest {
  readonly spec: SpecInput;
  readonly by: readonly string[];
}

interface DrawRequest extends GraphRequest {
  /** If undefined, it depends on the size of the graph. */
  readonly withLabels: boolean | undefined;
  /** True for a projection that the user did not choose. It is drawn only if it is small enough for labels. */
  readonly isAutomatic: boolean;
}

/* A larger graph is unreadable. */
const MAX_NODES = 300;
const MAX_EDGES = 800;
/** A larger graph fits no screen, even with brief texts. */
const MAX_BRIEF = 50;

/** A walk has real numbers, so it may never reach a renumbered node. */
const MAX_WALKED_STATES = 20_000;

let latest: { readonly key: string; readonly places: GraphPlaces } | undefined;

const finiteGraphs = new WeakMap<Outline, Promise<FiniteGraph>>();

export async function drawGraph(
  { spec, by, withLabels, isAutomatic }: DrawRequest,
  { signal }: Context,
): Promise<GraphDrawing> {
  const model = await modelOf(spec);
  const { model: drawn, growing, note } = await finiteGraphs.getOrInsertComputed(model, () => finiteGraphOf(model));
  if (drawn === undefined) return { kind: "endless", growing: present(growing[0]) };
  const isRenumbered = drawn !== model;
  const { graph, diagnostics } = await stateGraph(drawn, {
    by,
    maxNodes: isAutomatic ? MAX_LABELLED : MAX_NODES,
    signal,
  });
  if (graph === undefined) return { kind: "error", message: diagnostics.map(diagnosticText).join("; ") };
  const { nodes, edges, states, isComplete } = graph;
  if (!isComplete || edges.length > MAX_EDGES) return { kind: "too large" };
  const places = graphPlaces(model, graph, isRenumbered ? MAX_WALKED_STATES : undefined);
  if (!signal.aborted) latest = { key: keyOf({ spec, by }), places };
  // The types of dagre omit the fields that a layout adds to nodes and edges.
  const dagre = (await import("@dagrejs/dagre")).default as unknown as LayoutEngine;
  const hasLabels = withLabels ?? (by.length > 0 || nodes.length <= MAX_LABELLED);
  const label = (node: GraphNode) => linesOf(node, graph, model);
  const layout = hasLabels ? layoutGraph(graph, dagre, label) : layoutDots(graph, dagre);
  const briefs = hasLabels && nodes.length <= MAX_BRIEF ? layoutBriefly(graph, dagre, label) : [];
  return { kind: "done", graph: { nodes, edges, states, layout, briefs, labels: nodes.map(label), hasLabels }, note };
}

/** Returns the nodes of the latest graph that these states belong to. */
export function nodesOf({
  spec,
  by,
  path,
}: GraphRequest & { readonly path: readonly StepperState[] }): readonly number[] {
  return latest?.key === keyOf({ spec, by }) ? path.map((state) => latest?.places.nodeOf(state) ?? -1) : [];
}

/** Returns a shortest walk to a state of a node of the latest graph. */
export async function walkToNode(
  { spec, by, node }: GraphRequest & { readonly node: number },
  { signal }: Context,
): Promise<Walk | undefined> {
  const model = await modelOf(spec);
  const path = latest?.key === keyOf({ spec, by }) ? await latest.places.pathTo(node, signal) : undefined;
  if (path === undefined) return undefined;
  const states = path.map((state) => ({ step: undefined, ...state }));
  return replayTrace({
    spec,
    trace: { states, variables: engineOf(model).variables },
  });
}

/** Proposes projections: where the processes are, then each variable, then each claim. */
export async function projections(spec: SpecInput): Promise<readonly Projection[]> {
  const model = await modelOf(spec);
  const places = (model.processes ?? []).flatMap((process) => labelsOf(process, model).map(({ text }) => text));
  const claims = model.claims.filter(
    ({ kind, linearizable }) => (kind === "invariant" && !linearizable) || kind === "reachable",
  );
  const variables = storedEngineOf(model).variables.filter(
    ({ role, scope, name }) =>
      role === "variable" && scope === undefined && !(model.time && "diagnostics" in groupingOf(model, [name])),
  );
  return [
    { title: "nothing", by: [] },
    ...(places.length === 0 ? [] : [{ title: "process labels", by: places }]),
    ...[...variables, ...claims].map(({ name }) => ({ title: name, by: [name] })),
  ];
}

/** For each label, the members of the process that are there: `{i in Proc: P(i) at cs}`. */
function labelsOf({ name, set, labels }: ProcessOutline, { source }: Outline) {
  return labels.map((label) => ({
    label: label.name,
    text:
      set === undefined ? `${name} at ${label.name}` : `{p in ${source.slice(set.span)}: ${name}(p) at ${label.name}}`,
  }));
}

/** Returns the text of a node, with `1 at cs` for the expressions of `labelsOf`. It omits unoccupied labels. */
function linesOf(node: GraphNode, graph: StateGraph, model: Outline): readonly string[] {
  const places = new Map(
    (model.processes ?? []).flatMap((process) => labelsOf(process, model)).map(({ label, text }) => [text, label]),
  );
  const label = node.label.flatMap((line, at) => {
    const text = graph.by[at] ?? "";
    const place = places.get(text);
    if (place === undefined) return [line];
    const value = line.slice(line.lastIndexOf(": ") + 2);
    if (value === "{}" || value === "false") return [];
    return [value === "true" ? text : `${value.slice(1, -1)} at ${place}`];
  });
  return [...formatNodeLines({ ...node, label }, graph), ...(node.isInitial ? ["initial"] : [])];
}

function keyOf({ spec, by }: GraphRequest): string {
  return JSON.stringify([spec, by]);
}
