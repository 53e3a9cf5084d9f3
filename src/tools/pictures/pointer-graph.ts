import type { Edge, Graph } from "../../check/report/state-tables/blocks.js";
import { widthOf } from "../../core/report/printable-text.js";
import { grow, isInside, type Point, pathOf, type Size } from "./geometry.js";
import type { LayoutGraph } from "./graph-svg.js";

/* Places the nodes of a graph: on a circle, or in layers with dagre. Distances are pixels at a font of 12 pixels. */

export interface Dagre {
  readonly graphlib: { readonly Graph: new (options: { multigraph: boolean }) => LayoutGraph };
  layout(plan: LayoutGraph, options: { disableOptimalOrderHeuristic: boolean }): unknown;
}

type Line = { readonly text: string; readonly old?: string | undefined };
type Box = Point & Size & { readonly lines: readonly Line[] };
type Route = { readonly points: readonly Point[]; readonly label: Point };

export interface Picture extends Size {
  /** `x` and `y` are the centre. */
  readonly nodes: readonly Box[];
  readonly edges: readonly {
    readonly edge: Edge;
    readonly path: string;
    readonly head: string;
    readonly label: Point;
  }[];
}

export const LINE_HEIGHT = 14;
const CHARACTER = 7.3;
const MARGIN = 4;
/** A list that is wider runs downwards. */
const MAX_LIST_WIDTH = 420;

/** Returns the height that a tree with one detail per node needs; 0 for other graphs. */
export function reservedHeightOf({ levels = 0 }: Graph): number {
  return Math.max(0, levels * (8 + 2 * LINE_HEIGHT) + (levels - 1) * 32 + 2 * MARGIN);
}

export function layOutGraph(graph: Graph, dagre: Dagre): Picture {
  const sized = graph.nodes.map(({ key, details }) => {
    const lines: readonly Line[] = [{ text: key }, ...details];
    const width = Math.max(
      details.length > 0 ? 30 : 22,
      12 + CHARACTER * Math.max(...lines.map(({ text }) => widthOf(text))),
    );
    return { lines, width, height: 8 + LINE_HEIGHT * lines.length };
  });
  const indexOf = (key: string): number => graph.nodes.findIndex((node) => node.key === key);
  const links = graph.edges.map((edge) => ({ edge, from: indexOf(edge.from), to: indexOf(edge.to) }));
  const { centres, routes } = graph.isRing ? placeOnRing(sized) : placeInLayers(sized, links, dagre);
  const boxes = sized.map((box, at) => ({ ...box, x: centres[at]?.x ?? 0, y: centres[at]?.y ?? 0 }));
  const routed = links.flatMap((link, at) => {
    const [from, to] = [boxes[link.from], boxes[link.to]];
    const parallel = links.filter((other) => other.from === link.from && other.to === link.to);
    const hasOpposite = links.some((other) => other.from === link.to && other.to === link.from);
    const bend = 14 * (parallel.indexOf(link) + Number(hasOpposite));
    return from && to ? [{ edge: link.edge, ...(routes.get(at) ?? routeBetween(from, to, bend, boxes)) }] : [];
  });
  return frame(boxes, routed);
}

function placeOnRing(sizes: readonly Size[]) {
  const [width, height] = [Math.max(...sizes.map((size) => size.width)), sizes[0]?.height ?? 0];
  const spread = 1 / (2 * Math.sin(Math.PI / Math.max(2, sizes.length)));
  const centres = sizes.map((_, at) => {
    const angle = sizes.length === 2 ? (at - 0.5) * Math.PI : (2 * Math.PI * at) / sizes.length;
    return { x: (width + 56) * spread * Math.sin(angle), y: -(height + 30) * spread * Math.cos(angle) };
  });
  return { centres, routes: new Map<number, Route>() };
}

interface Link {
  readonly edge: Edge;
  readonly from: number;
  readonly to: number;
}

function placeInLayers(sizes: readonly Size[], links: readonly Link[], { graphlib, layout }: Dagre) {
  // An arrow to a node that an earlier part points to makes no layer: the leaves of a B+ tree stay side by side.
  const isLayering = (link: Link): boolean =>
    link.from !== link.to && !links.some(({ edge, to }) => to === link.to && edge.part < link.edge.part);
  const layering = links.filter(isLayering);
  const hasDistinct = (side: "from" | "to") => new Set(layering.map((link) => link[side])).size === layering.length;
  const isList =
    links.every(({ edge }) => edge.label === "") &&
    hasDistinct("from") &&
    sizes.reduce((sum, { width }) => sum + width + 24, 0) <= MAX_LIST_WIDTH;
  const hasLabels = layering.some(({ edge }) => edge.label !== "");
  const plan = new graphlib.Graph({ multigraph: true });
  const nodesep = isList ? 8 : layering.length < links.length ? 38 : 12;
  plan.setGraph({ rankdir: isList ? "LR" : "TB", nodesep, edgesep: 8, ranksep: hasLabels ? 20 : 26 });
  for (const [at, { width, height }] of sizes.entries()) plan.setNode(`n${at}`, { width, height });
  for (const [at, { from, to, edge }] of layering.entries()) {
    const label = { width: CHARACTER * widthOf(edge.label), height: edge.label === "" ? 0 : 12, labelpos: "c" };
    plan.setEdge(`n${from}`, `n${to}`, label, `e${at}`);
  }
  // In a tree, the first order has no crossings, and it keeps the children in the order of their sequence.
  layout(plan, { disableOptimalOrderHeuristic: hasDistinct("to") });
  const routes = new Map<number, Route>();
  // The arrows of a tree are straight lines.
  for (const [at, link] of hasDistinct("to") && !hasLabels ? [] : layering.entries()) {
    const { points, x = 0, y = 0 } = plan.edge(`n${link.from}`, `n${link.to}`, `e${at}`);
    routes.set(links.indexOf(link), { points, label: link.edge.label === "" ? (points[0] ?? { x, y }) : { x, y } });
  }
  return { centres: sizes.map((_, at) => plan.node(`n${at}`)), routes };
}

/** Connects two boxes by a curve that is at least `bend` beside the straight line, and passes the other boxes. */
function routeBetween(from: Box, to: Box, bend: number, boxes: readonly Box[]): Route {
  if (from === to) {
    const [x, y] = [from.x + from.width / 2, from.y];
    const points = [-1, 1].flatMap((side) =>
      [
        { x: x - 1, y: y + 5 * side },
        { x: x + 20, y: y + 13 * side },
      ].toSorted((a, b) => side * (b.x - a.x)),
    );
    return { points, label: { x: x + 22, y: y - 16 } };
  }
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const beside = (distance: number, share = 0.5): Point => ({
    x: from.x + share * (to.x - from.x) - (distance * (to.y - from.y)) / length,
    y: from.y + share * (to.y - from.y) + (distance * (to.x - from.x)) / length,
  });
  const isClear = (distance: number): boolean =>
    [0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8].every((share) => {
      const point = beside(2 * share * (1 - share) * distance, share);
      return !boxes.some((box) => box !== from && box !== to && isInside(point, grow(box, 2)));
    });
  const distance = [0, 25, 50, 75, 100].map((more) => bend + more).find(isClear) ?? bend;
  const control = beside(distance);
  return { points: [rimOf(from, control), control, rimOf(to, control)], label: beside(distance / 2 + 9) };
}

/** Returns the point where the line from the centre of a box towards another point leaves the box. */
function rimOf(box: Box, { x, y }: Point): Point {
  const share = 1 / Math.max(Math.abs(x - box.x) / (box.width / 2 + 1), Math.abs(y - box.y) / (box.height / 2 + 1), 1);
  return { x: box.x + share * (x - box.x), y: box.y + share * (y - box.y) };
}

/** Moves everything into a frame that starts at the origin. */
function frame(boxes: readonly Box[], routes: readonly (Route & { readonly edge: Edge })[]): Picture {
  const extents: readonly (Point & Size)[] = [
    ...boxes,
    ...routes.flatMap(({ points }) => points.map((point) => ({ ...point, width: 0, height: 0 }))),
    ...routes.map(({ label, edge }) => ({ ...label, width: CHARACTER * widthOf(edge.label), height: LINE_HEIGHT })),
  ];
  const left = Math.min(...extents.map(({ x, width }) => x - width / 2)) - MARGIN;
  const top = Math.min(...extents.map(({ y, height }) => y - height / 2)) - MARGIN;
  const move = ({ x, y }: Point): Point => ({ x: Math.round(x - left), y: Math.round(y - top) });
  return {
    width: Math.ceil(Math.max(left, ...extents.map(({ x, width }) => x + width / 2)) - left + MARGIN),
    height: Math.ceil(Math.max(top, ...extents.map(({ y, height }) => y + height / 2)) - top + MARGIN),
    nodes: boxes.map((box) => ({ ...box, ...move(box) })),
    edges: routes.map(({ edge, points, label }) => ({ edge, ...drawArrow(points.map(move)), label: move(label) })),
  };
}

/** Returns a smooth path that has the inner points as its control points, and the corners of the arrowhead. */
function drawArrow(points: readonly Point[]): { readonly path: string; readonly head: string } {
  const [tip = { x: 0, y: 0 }, last = tip] = points.toReversed();
  const angle = Math.atan2(tip.y - last.y, tip.x - last.x);
  const corner = (turn: number) => `${tip.x - 8 * Math.cos(angle + turn)},${tip.y - 8 * Math.sin(angle + turn)}`;
  return { path: pathOf(points), head: `${tip.x},${tip.y} ${corner(0.4)} ${corner(-0.4)}` };
}
