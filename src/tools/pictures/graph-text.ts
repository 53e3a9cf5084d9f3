import { fillLines } from "../../check/report/fill-lines.js";
import { escapeForFlowchart, MAX_TEXT } from "../../check/report/formats/mermaid.js";
import { pluralize } from "../../core/report/phrases.js";
import { escapeDot, sanitize } from "../../core/report/printable-text.js";
import type { GraphNode, StateGraph } from "../stepping/state-graph.js";

/* A state graph in the languages of Graphviz and Mermaid, and as JSON. */

/** Longer lines are broken. */
const MAX_LABEL_LENGTH = 60;
/** If more steps lead from one node to another, they are counted. */
const MAX_STEPS = 3;

/** Returns the lines of a node: its label, how many states it stands for, and its marks. */
export function formatNodeLines(node: GraphNode, { by }: StateGraph): string[] {
  const count = by.length === 0 ? [] : [pluralize(node.states, "state")];
  const marks = [
    ...node.breaks.map((name) => `✗ ${name}`),
    ...node.stepBreaks.map((name) => `✗ a step breaks ${name}`),
    ...(node.isDeadlock ? ["✗ deadlock"] : []),
    ...(node.isEnd ? ["end"] : []),
    ...node.outside.map((name) => `outside ${name}`),
  ];
  return [...node.label, ...count, ...marks].flatMap((line) => wrapLine(sanitize(line)));
}

/** Breaks a long line between words. It is not cut off, because its end may distinguish two nodes. */
function wrapLine(line: string, columns = MAX_LABEL_LENGTH): string[] {
  return fillLines(line.split(" "), " ", columns, "  ");
}

/** The sentence after the name of a step begins a new line. */
export function formatEdgeLines(steps: readonly string[], columns?: number): string[] {
  const shown = steps
    .slice(0, MAX_STEPS)
    .flatMap((step) => step.split(" — "))
    .flatMap((line) => wrapLine(sanitize(line), columns));
  const omitted = Math.max(0, steps.length - MAX_STEPS);
  return omitted === 0 ? shown : [...shown, `and ${omitted} more`];
}

/** The class of a node. None is called `end`, which is a keyword of Mermaid. */
export type Emphasis = "bad" | "outside" | "initial" | "final" | "plain";

/** Returns the most important mark of a node. */
export function emphasisOf({ breaks, stepBreaks, isDeadlock, outside, isInitial, isEnd }: GraphNode): Emphasis {
  if (breaks.length > 0 || stepBreaks.length > 0 || isDeadlock) return "bad";
  if (outside.length > 0) return "outside";
  if (isInitial) return "initial";
  return isEnd ? "final" : "plain";
}

/**
 * Returns the nodes of a shortest path to a failure; none if no node has one. A path between groups of states need not
 * be a trace, so a projection has none either.
 */
export function shortestFailure({ nodes, edges, by }: StateGraph): readonly number[] {
  // Nodes are in breadth-first order, and edges in the order of their sources.
  const last = by.length > 0 ? -1 : nodes.findIndex((node) => emphasisOf(node) === "bad");
  const parents = new Map(edges.toReversed().map(({ from, to }) => [to, from]));
  const path: number[] = [];
  for (let node = last; node >= 0; node = nodes[node]?.isInitial ? -1 : (parents.get(node) ?? -1)) path.push(node);
  return path.reverse();
}

const DOT: Readonly<Record<Emphasis, string>> = {
  bad: ', color="#c62828", fillcolor="#ffebee", style="rounded,filled"',
  outside: ', style="rounded,dashed"',
  initial: "",
  final: ", peripheries=2",
  plain: "",
};

/** Returns the graph for Graphviz. An arrow from a point leads to each initial node. */
export function graphDot(graph: StateGraph): string {
  const nodes = graph.nodes.flatMap((node, at) => {
    const line = `n${at} [label=${quoteForDot(formatNodeLines(node, graph), "\\l")}${DOT[emphasisOf(node)]}];`;
    return node.isInitial ? [line, `i${at} [shape=point];`, `i${at} -> n${at};`] : [line];
  });
  const edges = graph.edges.map(
    (edge) => `n${edge.from} -> n${edge.to} [label=${quoteForDot(formatEdgeLines(edge.steps), "\\n")}];`,
  );
  const style = ['node [shape=box, style=rounded, fontname="monospace"];', 'edge [fontname="monospace", fontsize=10];'];
  return `digraph {\n${[...style, ...nodes, ...edges].map((line) => `  ${line}\n`).join("")}}\n`;
}

/** `end`: the escape sequence that ends a line, and aligns it. */
function quoteForDot(lines: readonly string[], end: string): string {
  const text = lines.map(escapeDot);
  return `"${end === "\\l" ? text.map((line) => line + end).join("") : text.join(end)}"`;
}

/** Returns the graph as a flowchart of Mermaid. */
export function graphMermaid(graph: StateGraph): string {
  const nodes = graph.nodes.flatMap((node, at) => {
    const label = formatNodeLines(node, graph).map(escapeForFlowchart).join("<br/>");
    const line = `n${at}["${label}"]:::${emphasisOf(node)}`;
    return node.isInitial ? [line, `i${at}(( )) --> n${at}`] : [line];
  });
  const edges = graph.edges.map((edge) => {
    return `n${edge.from} -->|"${formatEdgeLines(edge.steps).map(escapeForFlowchart).join("<br/>")}"| n${edge.to}`;
  });
  const classes = [
    "classDef bad stroke:#c62828,fill:#ffebee,color:#000",
    "classDef outside stroke-dasharray:4",
    "classDef final stroke-width:3px",
  ].filter((line) => graph.nodes.some((node) => line.startsWith(`classDef ${emphasisOf(node)} `)));
  return `flowchart TD\n${[...nodes, ...edges, ...classes].map((line) => `    ${line}\n`).join("")}`;
}

/** Mermaid's default for `maxEdges`. */
const MAX_EDGES = 500;

/** Returns why Mermaid refuses `text`, the flowchart of the graph; undefined if it draws it. */
export function excessForMermaid({ nodes, edges }: StateGraph, text: string): string | undefined {
  const arrows = edges.length + nodes.filter(({ isInitial }) => isInitial).length;
  const [size, max, unit] = arrows > MAX_EDGES ? [arrows, MAX_EDGES, "edges"] : [text.length, MAX_TEXT, "characters"];
  if (size <= max) return undefined;
  const [has, most] = [size, max].map((count) => count.toLocaleString("en-US"));
  return `the graph has ${has} ${unit}, and Mermaid draws at most ${most} by default`;
}
