import type { StateGraph } from "../stepping/state-graph.js";
import { formatPixels, type Point } from "./geometry.js";
import type { GraphLayout, LayoutEngine } from "./graph-svg.js";

/*
 * A compact layout without text: each node is a dot, in the row of its distance from the initial states. Only edges to
 * the next row affect the positions. Routing the others around the nodes would make the picture three times as wide.
 */

const SIZE = 32;

/** By default, a graph of more single states is drawn as dots, so that it fits a screen. */
export const MAX_LABELLED = 20;

export interface Dot extends Point {
  readonly radius: number;
}

export function layoutDots(graph: StateGraph, { graphlib, layout }: LayoutEngine): GraphLayout {
  const depths = depthsOf(graph);
  const plan = new graphlib.Graph({ multigraph: true });
  plan.setGraph({ nodesep: 20, edgesep: 4, ranksep: 26, marginx: SIZE, marginy: 12 });
  for (const node of graph.nodes.keys()) plan.setNode(`n${node}`, { width: SIZE, height: SIZE });
  const isForward = (from: number, to: number): boolean => (depths.get(from) ?? 0) < (depths.get(to) ?? 0);
  for (const { from, to } of graph.edges) if (isForward(from, to)) plan.setEdge(`n${from}`, `n${to}`, {}, "step");
  layout(plan);
  const { width = 0, height = 0 } = plan.graph();
  const centre = (node: number): Dot => ({ ...plan.node(`n${node}`), radius: SIZE / 2 });
  return {
    width,
    height,
    nodes: graph.nodes.map((_, node) => {
      const { x, y } = centre(node);
      return { x: x - SIZE / 2, y: y - SIZE / 2, width: SIZE, height: SIZE, lines: [] };
    }),
    edges: graph.edges.map(({ from, to }) => curve(centre(from), centre(to), isForward(from, to) ? 0 : 1.5 * SIZE)),
  };
}

/** Searches breadth first. The map is also the queue. */
function depthsOf({ nodes, edges }: StateGraph): ReadonlyMap<number, number> {
  const depths = new Map<number, number>(nodes.flatMap(({ isInitial }, node) => (isInitial ? [[node, 0]] : [])));
  for (const [node, depth] of depths)
    for (const { from, to } of edges) if (from === node && !depths.has(to)) depths.set(to, depth + 1);
  return depths;
}

/** Connects the rims of two dots. The control point is `bend` pixels beside the straight line. */
export function curve(from: Dot, to: Dot, bend: number): GraphLayout["edges"][number] {
  const side = bend / Math.hypot(to.x - from.x, to.y - from.y);
  const x = (from.x + to.x) / 2 + side * (to.y - from.y);
  const y = (from.y + to.y) / 2 - side * (to.x - from.x);
  const rim = (dot: Dot): string => {
    const share = dot.radius / Math.hypot(x - dot.x, y - dot.y);
    return `${formatPixels(dot.x + share * (x - dot.x))} ${formatPixels(dot.y + share * (y - dot.y))}`;
  };
  return { x, y, path: `M${rim(from)}Q${formatPixels(x)} ${formatPixels(y)} ${rim(to)}`, lines: [] };
}
