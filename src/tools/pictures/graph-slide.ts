import { formatHeadingLines } from "../../check/report/text.js";
import { present } from "../../core/base/present.js";
import { formatAfterSteps, pluralize } from "../../core/report/phrases.js";
import { groupBy } from "../../core/report/plain-data.js";
import { escapeXml, sanitize } from "../../core/report/printable-text.js";
import { plain } from "../../core/report/style.js";
import type { GraphNode, StateGraph } from "../stepping/state-graph.js";
import { formatPixels } from "./geometry.js";
import { curve, type Dot, layoutDots } from "./graph-dots.js";
import type { GraphLayout, LayoutEngine } from "./graph-svg.js";
import { emphasisOf, formatNodeLines, shortestFailure } from "./graph-text.js";
import { type Text, wrap } from "./text.js";

/*
 * A state graph as a slide of 16:9. Each node is a dot. A shortest counterexample is marked and numbered, and its steps
 * are listed beside the graph. Lengths are in pixels.
 */

const WIDTH = 1280;
const HEIGHT = 720;
const MARGIN = 32;
/** The space between the heading and the legend. */
const TOP = 76;
const BOTTOM = HEIGHT - 56;
/** Distances between the centres of dots. Below `crowded`, the dots of a row are spread evenly. */
const GAP = { max: 90, crowded: 28 };
/** A dot with a number is at least `numbered`, if the rows leave room for that. */
const RADIUS = { max: 20, numbered: 12 };

const LIST = { width: 400, indent: 34, gap: 8, maxSteps: 18 };
/** A text takes the first of these sizes with which it fits. */
const SIZES = { heading: [24, 20, 17, 14, 11], list: [16, 15, 14, 13] };

const STYLE = `
  text { font: 17px system-ui, sans-serif; fill: #1a1a1a }
  .heading { font-weight: 600 }
  .legend { fill: #555 }
  .verdict { font-weight: 600; fill: #c62828 }
  .state { fill: #555 }
  .edge { fill: none; stroke: #8a8a8a; marker-end: url(#arrow) }
  .edge.back { stroke: #cfcfcf; marker-end: url(#arrow-back) }
  .edge.taken { stroke: #1565c0; stroke-width: 3.5; marker-end: url(#arrow-taken) }
  .node circle { fill: #fff; stroke: #555; stroke-width: 1.5 }
  .node text { font-weight: 600; text-anchor: middle; dominant-baseline: central }
  .node.outside circle { stroke-dasharray: 4 }
  .node.bad circle { fill: #ffebee; stroke: #c62828; stroke-width: 2 }
  .node.bad text { fill: #c62828 }
  .node.taken circle { fill: #1565c0; stroke: #1565c0 }
  .node.taken.bad circle { fill: #c62828; stroke: #c62828 }
  .node.taken text { fill: #fff }
  .node circle.ring { fill: none }`;

const ARROWS = [
  ["arrow", "#8a8a8a", 7],
  ["arrow-back", "#cfcfcf", 7],
  ["arrow-taken", "#1565c0", 13],
] as const;

/** Returns an SVG document. Each node has the id `n` and its index, and its text as a tooltip. */
export function graphSlide(graph: StateGraph, engine: LayoutEngine): string {
  const path = shortestFailure(graph);
  const width = WIDTH - 2 * MARGIN - (path.length === 0 ? 0 : LIST.width);
  const dots = fitDots(layoutDots(graph, engine), { width, height: BOTTOM - TOP }, path);
  const markers = ARROWS.map(
    ([id, colour, size]) =>
      `<marker id="${id}" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="${size}" markerHeight="${size}" ` +
      `markerUnits="userSpaceOnUse" orient="auto"><path d="M0 0L8 4L0 8z" fill="${colour}"/></marker>`,
  );
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${HEIGHT}" width="${WIDTH}" height="${HEIGHT}">`,
    `<style>${STYLE}\n</style>`,
    `<defs>${markers.join("")}</defs>`,
    `<rect width="${WIDTH}" height="${HEIGHT}" fill="#fff"/>`,
    ...drawHeading(graph),
    ...drawEdges(graph, dots, path),
    ...drawNodes(graph, dots, path),
    ...drawList(graph, path),
    drawText("legend", MARGIN, HEIGHT - 24, legendOf(graph, path.length > 0), 15),
    "</svg>\n",
  ].join("\n");
}

interface PlacedDot extends Dot {
  /** The distance from the initial states. */
  readonly row: number;
}

/** Stretches a layout to fill the room. Its rows follow each other downwards or to the right, whichever is roomier. */
function fitDots(
  { nodes }: GraphLayout,
  { width, height }: Pick<GraphLayout, "width" | "height">,
  path: readonly number[],
): readonly PlacedDot[] {
  const sorted = nodes.map(({ x, y }, node) => ({ x, y, node })).sort((a, b) => a.y - b.y || a.x - b.x);
  const rows = [...groupBy(sorted, ({ y }) => String(y)).values()];
  const widest = Math.max(...rows.map(({ length }) => length));
  const isDown = Math.min(width / widest, height / rows.length) >= Math.min(height / widest, width / rows.length);
  const [across, along] = isDown ? [width, height] : [height, width];
  const rowGap = Math.min(GAP.max, along / rows.length);
  const [low, high] = [Math.min(...sorted.map(({ x }) => x)), Math.max(...sorted.map(({ x }) => x))];
  const nearest = Math.min(
    high - low + 1,
    ...rows.flatMap((row) => row.slice(1).map(({ x }, at) => x - (row[at]?.x ?? 0))),
  );
  const scale = Math.min(GAP.max / nearest, across / (high - low + nearest));
  const isEven = nearest * scale < GAP.crowded;
  const radius = Math.min(RADIUS.max, 0.36 * (isEven ? across / widest : nearest * scale), 0.3 * rowGap);
  const numbered = Math.max(radius, Math.min(RADIUS.numbered, 0.4 * rowGap));
  const dots: PlacedDot[] = [];
  for (const [row, members] of rows.entries()) {
    for (const [at, { x, node }] of members.entries()) {
      const gap = Math.min(GAP.max, across / members.length);
      const aside = isEven ? (at - (members.length - 1) / 2) * gap : (x - (low + high) / 2) * scale;
      const ahead = (row - (rows.length - 1) / 2) * rowGap;
      const [right, down] = isDown ? [aside, ahead] : [ahead, aside];
      const size = path.includes(node) ? numbered : radius;
      dots[node] = { x: MARGIN + width / 2 + right, y: TOP + height / 2 + down, radius: size, row };
    }
  }
  return dots;
}

/** Steps that lead back are pale and lie below the others. Those of the counterexample lie on top. */
function drawEdges({ edges }: StateGraph, dots: readonly PlacedDot[], path: readonly number[]): string[] {
  const drawn = edges.map(({ from, to, steps, sentences = steps }) => {
    const [start, end] = [present(dots[from]), present(dots[to])];
    const isTaken = path.includes(from) && path[path.indexOf(from) + 1] === to;
    const kind = isTaken ? " taken" : end.row <= start.row ? " back" : "";
    const line = curve(start, end, kind === " back" ? 48 : 0).path;
    return { kind, text: `<path class="edge${kind}" d="${line}">${drawTitle(sentences)}</path>` };
  });
  return [" back", "", " taken"].flatMap((layer) => drawn.flatMap(({ kind, text }) => (kind === layer ? [text] : [])));
}

function drawNodes(graph: StateGraph, dots: readonly Dot[], path: readonly number[]): string[] {
  return graph.nodes.map((node, at) => {
    const { x, y, radius } = present(dots[at]);
    const position = path.indexOf(at);
    const mark = position >= 0 ? String(position) : emphasisOf(node) === "bad" ? "✗" : "";
    return [
      `<g class="node ${emphasisOf(node)}${position < 0 ? "" : " taken"}" id="n${at}" `,
      `transform="translate(${formatPixels(x)} ${formatPixels(y)})">`,
      drawTitle(formatNodeLines(node, graph)),
      node.isEnd ? `<circle class="ring" r="${formatPixels(radius + 4)}"/>` : "",
      `<circle r="${formatPixels(radius)}"/>`,
      node.isInitial ? `<path d="M${formatPixels(-radius - 14)} -7l12 7l-12 7z"/>` : "",
      mark === "" ? "" : `<text style="font-size: ${formatPixels(1.1 * radius)}px">${mark}</text>`,
      "</g>",
    ].join("");
  });
}

function drawHeading(graph: StateGraph): string[] {
  const heading = `${formatHeadingLines(graph, plain).join(" ")}: ${pluralize(graph.states, "state")}`;
  const texts = SIZES.heading.map((size) => wrapAt([heading], size, WIDTH - 2 * MARGIN, true));
  const text = texts.find(({ height }) => height <= TOP - 20) ?? present(texts.at(-1));
  return drawLines("heading", MARGIN, Math.max(0, TOP - text.height) / 2, text);
}

/** Lists the steps of the counterexample, and its last state if there is room. */
function drawList(graph: StateGraph, path: readonly number[]): string[] {
  const last = graph.nodes[path.at(-1) ?? -1];
  if (last === undefined) return [];
  const left = WIDTH - MARGIN - LIST.width + 24;
  const steps = path.map((to, at) => {
    const edge = graph.edges.find((each) => each.from === path[at - 1] && each.to === to);
    return (edge?.sentences ?? edge?.steps)?.[0] ?? "initial state";
  });
  const verdict = wrapAt([verdictOf(last, path.length)], 17, LIST.width, true);
  const lines = drawLines("verdict", left, TOP + LIST.gap, verdict);
  let top = TOP + verdict.height + 3 * LIST.gap;
  for (const { number, text } of fitList(steps, last.label, BOTTOM - top)) {
    if (number !== undefined) {
      const kind = `node taken${number === path.length - 1 ? " bad" : ""}`;
      const dot = `<circle r="11"/><text style="font-size: ${number < 100 ? 13 : 10}px">${number}</text>`;
      lines.push(`<g class="${kind}" transform="translate(${left + 12} ${top + text.font.lineHeight / 2})">${dot}</g>`);
    }
    lines.push(...drawLines(number === undefined ? "state" : "step", left + LIST.indent, top, text));
    top += text.height + LIST.gap;
  }
  return lines;
}

interface ListEntry {
  /** Undefined if the entry is no step. */
  readonly number?: number;
  readonly text: Text;
}

/** A list that is too long gets a smaller font, then loses the state, and then the steps in its middle. */
function fitList(steps: readonly string[], state: readonly string[], height: number): readonly ListEntry[] {
  const listOf = (size: number, count: number, end: readonly string[]): readonly ListEntry[] => {
    const entryOf = (lines: readonly string[]) => ({ text: wrapAt(lines, size, LIST.width - LIST.indent) });
    const entries: ListEntry[] = steps.map((step, number) => ({ number, ...entryOf([step]) }));
    const omitted = steps.length - count;
    if (omitted > 0) entries.splice(count >> 1, omitted, entryOf([`… ${pluralize(omitted, "more step")}`]));
    return [...entries, entryOf(end)];
  };
  const smallest = Math.min(...SIZES.list);
  const lists = [
    ...[state, []].flatMap((end) => SIZES.list.map((size) => listOf(size, steps.length, end))),
    ...Array.from({ length: LIST.maxSteps }, (_, fewer) => listOf(smallest, LIST.maxSteps - fewer, [])),
  ];
  return lists.find((list) => list.reduce((sum, { text }) => sum + text.height + LIST.gap, 0) <= height) ?? [];
}

function wrapAt(paragraphs: readonly string[], size: number, width: number, isBold = false): Text {
  return wrap(paragraphs, { size, lineHeight: size + 4, isBold }, width);
}

function drawLines(kind: string, x: number, top: number, { lines, font }: Text): string[] {
  return lines.map((line, at) => drawText(kind, x, top + at * font.lineHeight + font.size, line, font.size));
}

function verdictOf({ breaks, stepBreaks, isDeadlock }: GraphNode, states: number): string {
  if (breaks.length > 0) return `${breaks[0]} fails ${formatAfterSteps(states)}`;
  return isDeadlock ? `Deadlock ${formatAfterSteps(states)}` : `The next step breaks ${stepBreaks[0]}`;
}

function legendOf({ nodes, by }: StateGraph, hasPath: boolean): string {
  const has = (isWanted: (node: GraphNode) => boolean, text: string) => (nodes.some(isWanted) ? [text] : []);
  return [
    `dot: ${by.length === 0 ? "a state" : "a group of states"}`,
    "arrow: a step",
    "triangle: initial",
    ...has(({ isEnd }) => isEnd, "ring: a run may end"),
    ...has(({ outside }) => outside.length > 0, "dashed: outside a constraint"),
    ...has((node) => emphasisOf(node) === "bad", "red: a failure"),
    ...(hasPath ? ["blue: a shortest counterexample"] : []),
  ].join("  ·  ");
}

function drawText(kind: string, x: number, y: number, text: string, size: number): string {
  const place = `x="${formatPixels(x)}" y="${formatPixels(y)}"`;
  return `<text class="${kind}" ${place} style="font-size: ${size}px">${escapeXml(text)}</text>`;
}

function drawTitle(lines: readonly string[]): string {
  return `<title>${lines.map((line) => escapeXml(sanitize(line))).join("\n")}</title>`;
}
