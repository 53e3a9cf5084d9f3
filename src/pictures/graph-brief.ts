import type { StateGraph } from "../explore/state-graph.js";
import { sanitize } from "../report/printable-text.js";
import { type GraphForm, type GraphLayout, type LayoutEngine, layoutInForm } from "./graph-svg.js";

/* A state graph from afar: fewer characters and less space, so that the letters can be larger. */

/** Returns a layout that runs downwards, and one that runs to the right. `lines` returns the whole text of a node. */
export function layoutBriefly(graph: StateGraph, engine: LayoutEngine, lines: GraphForm["lines"]): GraphLayout[] {
  return ["TB", "LR"].map((rankdir) =>
    layoutInForm(graph, engine, {
      lines: (node) => briefState(lines(node)),
      edgeLines: ({ steps, sentences = steps }) => briefStep(sentences.map((each) => sanitize(each))),
      padding: 3,
      spacing: { rankdir, nodesep: 12, edgesep: 8, ranksep: 20, marginx: 12, marginy: 6 },
    }),
  );
}

/** `a, b = 0` or `P(1), P(2) at read` */
const LINE = /^(.*?) (=|at) (.*)$/;
/** The shape and the colour of a box show these. */
const MARK = /^(initial|end|✗ .*)$/;

/** Returns the first line of a state, and of the others only the labels of processes and the values. */
export function briefState([first = "", ...others]: readonly string[]): readonly string[] {
  const [labels, values]: [string[], string[]] = [[], []];
  for (const line of others.filter((each) => !MARK.test(each))) {
    const [, names = "", sign, value = line] = LINE.exec(line) ?? [];
    const owners = names.replace(/\(.*?\)|\[.*?\]/g, "").split(", ");
    (sign === "at" ? labels : values).push(...owners.map(() => value.trim()));
  }
  const rest = labels.length > 0 ? [labels.join(", "), values.join(", ")] : inTwoLines(values, ", ");
  return [first, ...rest.filter(Boolean)];
}

/** Returns the sentence of the first step of an arrow, or else its name. */
export function briefStep([first = "", ...others]: readonly string[]): readonly string[] {
  const words = first.replace(/.* — /, "").split(" ");
  return inTwoLines(others.length > 0 ? [...words, "…"] : words, " ");
}

/** Joins the parts into at most two lines of about equal length. */
function inTwoLines(parts: readonly string[], separator: string): readonly string[] {
  const splits = parts.map((_, at) =>
    [parts.slice(0, at + 1), parts.slice(at + 1)].map((half) => half.join(separator)),
  );
  const widthOf = (lines: readonly string[]): number => Math.max(...lines.map(({ length }) => length));
  return splits.sort((one, other) => widthOf(one) - widthOf(other))[0]?.filter(Boolean) ?? [];
}
