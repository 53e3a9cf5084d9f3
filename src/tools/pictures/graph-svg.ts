import { escapeXml, widthOf } from "../../core/report/printable-text.js";
import type { GraphEdge, GraphNode, StateGraph } from "../stepping/state-graph.js";
import { formatPixels, type Point, pathOf, type Size } from "./geometry.js";
import { emphasisOf, formatEdgeLines, formatNodeLines, shortestFailure } from "./graph-text.js";

/*
 * A state graph as a picture. The caller passes the layout engine, so that only callers that draw load one:
 * `@dagrejs/dagre`, which Mermaid uses as well.
 */

/** The part of `@dagrejs/dagre` that is used. */
export interface LayoutEngine {
  readonly graphlib: { readonly Graph: new (options?: { multigraph?: boolean }) => LayoutGraph };
  layout(graph: LayoutGraph): unknown;
}

export interface LayoutGraph {
  setGraph(label: object): unknown;
  setDefaultEdgeLabel(label: () => object): unknown;
  setNode(name: string, label: object): unknown;
  setEdge(from: string, to: string, label: object, name: string): unknown;
  graph(): { readonly width?: number; readonly height?: number };
  node(name: string): Point & { readonly width: number; readonly height: number };
  edge(from: string, to: string, name: string): Point & { readonly points: readonly Point[] };
}

const FONT = 12;
const COLUMN = 0.61 * FONT;
const LINE = 1.35 * FONT;
const PADDING = 8;
const EDGE_COLUMNS = 30;

const STYLE = `
  text { font: ${FONT}px ui-monospace, monospace; fill: #1a1a1a; white-space: pre }
  .node rect { fill: #fff; stroke: #444 }
  .initial rect { stroke: #1565c0; stroke-width: 2.5 }
  .final rect { stroke-width: 3 }
  .outside rect { stroke-dasharray: 4 }
  .bad rect { fill: #ffebee; stroke: #c62828; stroke-width: 2 }
  .edge path { fill: none; stroke: #777 }
  .edge text { font-size: ${FONT - 2}px; fill: #444; text-anchor: middle }
  .edge text { paint-order: stroke; stroke: #fff; stroke-width: 4 }
  .edge.taken path { stroke: #1565c0; stroke-width: 3 }
  .edge.taken text { fill: #1565c0; font-weight: bold }
  #arrow-taken path { fill: #1565c0 }
  marker path { fill: #777 }`;

/** Where the parts of a graph are in its picture. Lengths are in pixels. */
export interface GraphLayout {
  readonly width: number;
  readonly height: number;
  /** `x` and `y` are those of the upper left corner. */
  readonly nodes: readonly (Point & Size & { readonly lines: readonly string[] })[];
  /** `x` and `y` are the middle of the text. `path` is that of an SVG. */
  readonly edges: readonly (Point & { readonly path: string; readonly lines: readonly string[] })[];
}

/** Places the nodes and edges. `lines` returns the text of a node. */
export function layoutGraph(
  graph: StateGraph,
  engine: LayoutEngine,
  lines: (node: GraphNode) => readonly string[] = (node) => formatNodeLines(node, graph),
): GraphLayout {
  const spacing = { nodesep: 30, ranksep: 40, marginx: 12, marginy: 12 };
  return layoutInForm(graph, engine, { lines, edgeLines: linesOf, padding: PADDING, spacing });
}

export interface GraphForm {
  readonly lines: (node: GraphNode) => readonly string[];
  readonly edgeLines: (edge: GraphEdge) => readonly string[];
  /** Around the text of a node. */
  readonly padding: number;
  /** The options of the layout engine. */
  readonly spacing: object;
}

export function layoutInForm(
  graph: StateGraph,
  { graphlib, layout }: LayoutEngine,
  { lines, edgeLines, padding, spacing }: GraphForm,
): GraphLayout {
  const plan = new graphlib.Graph({ multigraph: true });
  plan.setGraph({ ...spacing });
  plan.setDefaultEdgeLabel(() => ({}));
  const labels = graph.nodes.map(lines);
  for (const [at, label] of labels.entries()) plan.setNode(`n${at}`, sizeOf(label, padding));
  for (const [at, edge] of graph.edges.entries()) {
    const [upper, lower] = endsOf(edge);
    plan.setEdge(upper, lower, { ...sizeOf(edgeLines(edge), 2), labelpos: "c" }, `${at}`);
  }
  layout(plan);
  const { width = 0, height = 0 } = plan.graph();
  return {
    width,
    height,
    nodes: labels.map((label, at) => {
      const { x, y, width, height } = plan.node(`n${at}`);
      return { x: x - width / 2, y: y - height / 2, width, height, lines: label };
    }),
    edges: graph.edges.map((edge, at) => {
      const { points, x, y } = plan.edge(...endsOf(edge), `${at}`);
      const path = pathOf(edge.from < edge.to ? points : points.toReversed());
      return { x, y, path, lines: edgeLines(edge) };
    }),
  };
}

function linesOf({ steps, sentences = steps }: GraphEdge): readonly string[] {
  return formatEdgeLines([...new Set(sentences)], EDGE_COLUMNS).map((line) => line.trim());
}

/** Returns the ends of an edge from top to bottom. Nodes that the search found later are further down. */
function endsOf({ from, to }: GraphEdge): [upper: string, lower: string] {
  return from < to ? [`n${from}`, `n${to}`] : [`n${to}`, `n${from}`];
}

/** Returns an SVG document. Each node has the id `n` and its index. A shortest counterexample is blue. */
export function graphSvg(graph: StateGraph, engine: LayoutEngine): string {
  const plan = layoutGraph(graph, engine);
  const nodes = plan.nodes.map(({ x, y, width, height, lines }, at) => {
    const node = graph.nodes[at];
    const size = `width="${formatPixels(width)}" height="${formatPixels(height)}"`;
    return [
      `<g class="node ${node && emphasisOf(node)}${node?.isInitial ? " initial" : ""}" id="n${at}">`,
      `<rect x="${formatPixels(x)}" y="${formatPixels(y)}" ${size} rx="6"/>`,
      ...drawText(lines, x + PADDING, y + PADDING),
      "</g>",
    ].join("");
  });
  const failure = shortestFailure(graph);
  const taken = new Set(failure.map((to, at) => `${failure[at - 1]} ${to}`));
  const edges = plan.edges.map(({ x, y, path, lines }, at) => {
    const isTaken = taken.has(`${graph.edges[at]?.from} ${graph.edges[at]?.to}`);
    const [kind, marker] = isTaken ? ["edge taken", "arrow-taken"] : ["edge", "arrow"];
    const text = drawText(lines, x, y - (lines.length * LINE) / 2).join("");
    return `<g class="${kind}"><path d="${path}" marker-end="url(#${marker})"/>${text}</g>`;
  });
  const arrow = (id: string, size: number): string =>
    `<marker id="${id}" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="${size}" markerHeight="${size}" ` +
    'orient="auto"><path d="M0 0L8 4L0 8z"/></marker>';
  const [wide, high] = [formatPixels(plan.width), formatPixels(plan.height)];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${wide} ${high}" width="${wide}">`,
    `<style>${STYLE}\n</style>`,
    `<defs>${arrow("arrow", 7)}${arrow("arrow-taken", 4)}</defs>`,
    ...edges,
    ...nodes,
    "</svg>\n",
  ].join("\n");
}

export function sizeOf(lines: readonly string[], padding: number): { readonly width: number; readonly height: number } {
  const columns = Math.max(1, ...lines.map(widthOf));
  return { width: columns * COLUMN + 2 * padding, height: lines.length * LINE + 2 * padding };
}

function drawText(lines: readonly string[], x: number, top: number): string[] {
  return lines.map(
    (line, at) => `<text x="${formatPixels(x)}" y="${formatPixels(top + at * LINE + FONT)}">${escapeXml(line)}</text>`,
  );
}
