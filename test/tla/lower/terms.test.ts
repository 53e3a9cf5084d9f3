import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compute } from "../../../src/core/model/arithmetic.js";
import * as terms from "../../../src/tla/lower/terms/index.js";
import { numberOf } from "./node-values.js";

const RANGES = [
  [0, 1],
  [0, 1],
  [-1, 0, 1, 2],
  [0, 1, 300],
];
const STATES = RANGES.reduce<number[][]>((rows, range) => rows.flatMap((row) => range.map((n) => [...row, n])), [[]]);

/** The kinds of the operands (`c` for a condition), how to build the node, and what it means. */
type Form = readonly [string, (...nodes: terms.Node[]) => terms.Node, (...values: number[]) => number | boolean];

function selected(subject: terms.Node, ...values: terms.Node[]): terms.Node {
  const zero = terms.literal(0);
  const guards = [terms.less(subject, zero), terms.equals(subject, zero), terms.less(zero, subject)];
  return terms.select(guards.map((guard, at) => ({ guard, value: present(values[at]) })));
}

const FORMS: readonly Form[] = [
  ["c", terms.not, (a) => !a],
  ["cc", terms.and, (a, b) => a && b],
  ["cc", terms.or, (a, b) => a || b],
  ["cc", terms.iff, (a, b) => a === b],
  ["cc", (a, b) => terms.and(a, terms.assuming(a, b)), (a, b) => a && b],
  ["ccc", (...nodes) => terms.all(nodes), (...values) => values.every(Boolean)],
  ["ccc", (...nodes) => terms.some(nodes), (...values) => values.some(Boolean)],
  ["ccc", (...nodes) => terms.count(nodes), (a, b, c) => a + b + c],
  ["cii", terms.ifElse, (a, b, c) => (a ? b : c)],
  ["ii", terms.equals, (a, b) => a === b],
  ["ii", terms.less, (a, b) => a < b],
  ["ii", (a, b) => terms.arithmetic("-", a, b), (a, b) => a - b],
  ["ii", (a, b) => terms.arithmetic("div", a, b), (a, b) => compute("div", a, Math.max(1, b))],
  ["ii", (a, b) => terms.arithmetic("mod", a, b), (a, b) => compute("mod", a, Math.max(1, b))],
  ["iiii", selected, (a, b, c, d) => (a < 0 ? b : a === 0 ? c : d)],
];

test("folding keeps the values and the bounds of random terms", () => {
  let seed = 1;
  const pick = <T>(items: readonly T[]): T => {
    seed = (seed * 48271) % 2147483647;
    return present(items[seed % items.length]);
  };
  for (let round = 0; round < 200; round++) {
    const graph = new terms.Graph();
    const cells = RANGES.map((range, slot) => graph.cell({ slot, low: Math.min(...range), high: Math.max(...range) }));
    const integers = [...cells, ...[-1, 0, 1, 2].map(terms.literal)];
    const conditions = cells.map((cell) => terms.equals(cell, terms.literal(1)));
    const states = STATES.map((state) => ({ state, known: new Map<terms.Node, number>() }));
    for (let step = 0; step < 100; step++) {
      const [kinds, build, meaning] = pick(FORMS);
      const operands = [...kinds].map((kind) => pick(kind === "c" ? conditions : integers));
      const node = build(...operands);
      const wrong = states.find(({ state, known }) => {
        const values = operands.map((operand) => numberOf(operand, state, known));
        return numberOf(node, state, known) !== Number(meaning(...values));
      });
      if (wrong !== undefined) expect.fail(`round ${round}, step ${step}, state ${wrong.state}`);
      if (node.operation !== "truth") (node.isCondition ? conditions : integers).push(node);
    }
  }
});
