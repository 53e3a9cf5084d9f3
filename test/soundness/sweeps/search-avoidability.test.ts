import { expect, test } from "vitest";
import type { StepVisitor } from "../../../src/core/contracts/transition-system.js";
import { Avoidance } from "../../../src/speed/search/avoidability.js";
import { faultOf } from "../../support/graph.js";
import { SMALL } from "./search-graphs.js";
import { range } from "./search-oracle.js";
import { expectSame, systemOf } from "./search-runs.js";

/* All graphs of three nodes, with all marks on two of them, against a greatest fixed point. */

const MARKS = ["plain", "forbidden", "outside", "no way in", "forbidden error", "other error", "only crashes"] as const;
type Mark = (typeof MARKS)[number];
const NODES = [0, 1, 2];

/** A bit of `edges` stands for each pair of nodes. */
const TARGETS = range(512).map((edges) => NODES.map((from) => NODES.filter((to) => (edges >> (3 * from + to)) & 1)));

function avoiding(targets: readonly number[][], marks: readonly Mark[], isOutsideSafe: boolean): readonly number[] {
  const maySurvive = (node: number, kept: readonly number[]): boolean => {
    const all = targets[node] ?? [];
    if (marks[node] === "forbidden") return false;
    if (marks[node] === "outside") return isOutsideSafe;
    if (marks[node] === "only crashes") return true;
    const isEnd = marks[node] !== "forbidden error" && all.every((to) => to === node && marks[to] !== "no way in");
    return isEnd || all.some((to) => to !== node && marks[to] !== "no way in" && kept.includes(to));
  };
  return NODES.reduce((kept) => kept.filter((node) => maySurvive(node, kept)), NODES);
}

/** A state is the edges of its graph times 3, plus its node. */
function avoidanceOf(marks: readonly Mark[], maxStates = Infinity): Avoidance<number> {
  const markOf = (state: number): Mark => marks[state % 3] ?? "plain";
  const successors = (state: number, visitor: StepVisitor<number>): void => {
    if (markOf(state) === "only crashes" && visitor.omitsCrashes) return;
    if (markOf(state).endsWith("error")) visitor.fault(faultOf(markOf(state)), 0);
    for (const to of TARGETS[Math.floor(state / 3)]?.[state % 3] ?? []) visitor.step(state - (state % 3) + to, 0);
  };
  const constraints = [() => true, (state: number) => markOf(state) !== "outside"];
  const system = { ...systemOf({ ...SMALL, constraints, hasCrashes: marks.includes("only crashes") }), successors };
  return new Avoidance<number>(
    system,
    {
      state: (state) => markOf(state) === "forbidden",
      step: (_, after) => markOf(after) === "no way in",
      error: ({ message }) => message === "forbidden error",
    },
    maxStates,
  );
}

function verdictOf(avoidance: Avoidance<number>, state: number): string {
  for (const _ of avoidance.advance(state));
  return avoidance.of(state);
}

test("each state has the verdict of the fixed point", () => {
  const seen = new Set<string>();
  const pairs = MARKS.flatMap((one, at) => MARKS.slice(at + 1).map((other) => ["plain", one, other] as const));
  for (const marks of pairs) {
    const avoidance = avoidanceOf(marks);
    const expected = TARGETS.flatMap((targets) => {
      const [sure, hoped] = [avoiding(targets, marks, false), avoiding(targets, marks, true)];
      return NODES.map((node) => (sure.includes(node) ? "yes" : hoped.includes(node) ? "open" : "no"));
    });
    expectSame(
      expected.map((_, state) => verdictOf(avoidance, state)),
      expected,
      marks.join(),
    );
    for (const verdict of expected) seen.add(verdict);
  }
  expect(seen).toEqual(new Set(["yes", "open", "no"]));
});

test("a search beyond its limit decides nothing", () => {
  const chain = 3 * 0b000_100_010;
  const verdicts = [2, 3].map((maxStates) => verdictOf(avoidanceOf(["plain", "plain", "forbidden"], maxStates), chain));
  expect(verdicts).toEqual(["unknown", "no"]);
});
