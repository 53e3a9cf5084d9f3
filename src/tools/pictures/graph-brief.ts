import { groupBy } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { StateGraph } from "../stepping/state-graph.js";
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

/** `P(1), P(2) at read` or `P(1).seen, P(2).seen = 0` */
const OF_MEMBERS = /^((?:\w+\(\w+\)(?:\.\w+)?(?:, )?)+) (?:at|(?<=\.\w+ )=) (.*)$/;
const OWNER = /(\w+)\((\w+)\)(?:\.(\w+))?/g;
/** The shape and the colour of a box show these. */
const MARK = /^(initial|end|✗ .*)$/;

/**
 * Returns the lines of a state without its marks. If one process has members, they lose its name: each gets a line
 * such as `1 at read`, and each local has one line with its values in the same order, such as `seen = 0, 1`.
 */
export function briefState(lines: readonly string[]): readonly string[] {
  const whole = lines.filter((line) => !MARK.test(line));
  const parts = whole.flatMap((line) => {
    const [, owners = "", value] = OF_MEMBERS.exec(line) ?? [];
    return [...owners.matchAll(OWNER)].map(([, process, member = "", local = ""]) => ({
      process,
      member,
      local,
      value,
    }));
  });
  parts.sort((one, other) => one.member.localeCompare(other.member, "en", { numeric: true }));
  const byLocal = groupBy(parts, ({ local }) => local);
  const labels = byLocal.get("") ?? [];
  const isRegular = [...byLocal.values()].every(({ length }) => length === labels.length);
  const isWrapped = whole.some((line) => line.startsWith(" "));
  if (!isRegular || isWrapped || new Set(parts.map(({ process }) => process)).size > 1) return whole;
  const locals = [...byLocal].filter(([local]) => local !== "");
  return [
    ...whole.filter((line) => !OF_MEMBERS.test(line)),
    ...labels.map(({ member, value }) => `${member} at ${value}`),
    ...locals.map(([local, own]) => `${local} = ${own.map(({ value }) => value).join(", ")}`),
  ];
}

/** Returns the sentence of the first step of an arrow, or else its name. */
export function briefStep([first = "", ...others]: readonly string[]): readonly string[] {
  const words = first.replace(/.* — /, "").split(" ");
  return inTwoLines(others.length > 0 ? [...words, "…"] : words);
}

/** Joins the parts into at most two lines of about equal length. */
function inTwoLines(parts: readonly string[]): readonly string[] {
  const splits = parts.map((_, at) => [parts.slice(0, at + 1), parts.slice(at + 1)].map((half) => half.join(" ")));
  const widthOf = (lines: readonly string[]): number => Math.max(...lines.map(({ length }) => length));
  return splits.sort((one, other) => widthOf(one) - widthOf(other))[0]?.filter(Boolean) ?? [];
}
