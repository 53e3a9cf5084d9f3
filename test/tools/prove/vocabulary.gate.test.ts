import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { TermReader } from "../../../src/tools/prove/samples/term-reader.js";
import { Viewer } from "../../../src/tools/prove/samples/views.js";
import { constantSums } from "../../../src/tools/prove/vocabulary/null-space.js";
import { vocabularyOf } from "../../../src/tools/prove/vocabulary/vocabulary.js";

const modelOf = (text: string) => new Problem({ text }).model;

const shop = modelOf(`spec Shop
  const Stock = 3
  type Clerk = 1..2
  type Note = Order(by: Clerk) | Close
  var shelf: int = Stock
  var latest: Clerk? = none
  channel desk of Note max 2
  def isBusy(c: Clerk) = C(c) at pack or latest == c
  process C(c in Clerk) {
    take: when shelf > 0  shelf := shelf - 1  latest := c
    pack: send Order(c) to desk  goto take
  }
  action Cancel { receive Order(_) from desk  shelf := shelf + 1 }
  constraint Full: shelf == Stock
  invariant Some: shelf > 0`);

describe("the vocabulary", () => {
  const vocabulary = vocabularyOf(shop);

  test("has the equation of what is conserved", () => {
    expect(vocabulary.candidates.map(({ text }) => text)).toContain(
      "sum(if C(p) at pack then 1 else 0 for p in Clerk) + shelf + len(desk) == Stock",
    );
  });

  test("has labels, messages, guarded comparisons and unused definitions", () => {
    expect(vocabulary.scopes[1]?.atoms.map(({ text }) => text)).toEqual(
      expect.arrayContaining([
        "C(p) at pack",
        "Order(p) in range(desk)",
        "(latest != none and latest == p)",
        "isBusy(p)",
      ]),
    );
  });

  test("has no sum over processes in a proof for every size", () => {
    const atoms = vocabularyOf(shop, { general: shop }).scopes.flatMap((scope) => scope.atoms);
    expect(atoms.filter(({ text }) => text.includes("for p in Clerk"))).toEqual([]);
  });

  test("has texts and negations that agree with the views", () => {
    const { binders, atoms } = present(vocabulary.scopes[1]);
    const terms = atoms.flatMap((atom) => [atom.text, atom.negated].map((text) => ({ ...atom, text, guards: [] })));
    const [reader, viewer] = [new TermReader([{ binders, terms }], shop), new Viewer(vocabulary, shop)];
    const { states } = viewer.sample();
    expect(states.length).toBeGreaterThan(20);
    for (const state of states) {
      const rows: number[][] = [];
      reader.read(state.values, (_, row) => rows.push([...row]));
      const bits = viewer.viewsOf(state)[1]?.map((view) => atoms.map((_, at) => (present(view[at >> 5]) >> at) & 1));
      expect(rows).toEqual(bits?.map((row) => row.flatMap((bit) => [bit, 1 - bit])));
    }
  });

  test("is sampled beyond the constraints", () => {
    const { states } = new Viewer(vocabulary, shop).sample();
    expect(states.map(({ values }) => values[0])).toContain(0);
  });
});

test.each([
  ["Node? = [_: none]", 0, "action Adopt(p, q in Node) { when parent[q] == none  parent[q] := p  children[p] += 1 }"],
  ["Node = [p in Node: p]", 1, ""],
])("a counter equals the number of nodes that point to its owner: %s", (pointer, first, adopt) => {
  const { candidates } = vocabularyOf(
    modelOf(`spec Tree
    type Node = 1..3
    var parent: Node -> ${pointer}
    var children: Node -> int = [_: ${first}]
    action Move(p, q, old in Node) { when parent[q] == old  parent[q] := p  children[old] -= 1  children[p] += 1 }
    ${adopt}`),
  );
  const counts = candidates.map(({ text }) => text).filter((text) => text.includes("parent[q] == p then 1"));
  expect(counts).toEqual([expect.stringMatching(/^(?=.*parent\[p\] == p then 1)(?=.*children\[p\])/)]);
});

test("a term that does not compile, or ends in an error, has no value", () => {
  const terms = ["x + 1", "missing", "x + true", "1 div (x - 4)", "x > 0"].map((text) => ({
    text,
    guards: [],
    binders: [],
  }));
  const rows: number[][] = [];
  new TermReader([{ binders: [], terms }], modelOf("spec S var x: int = 4")).read([4], (_, row) => rows.push([...row]));
  expect(rows).toEqual([[5, NaN, NaN, NaN, 1]]);
});

test("the null space is exact for large numbers", () => {
  const rows = [1, 2, 5, 9].map((n) => Float64Array.of(n * 1e12, n * n, 3 * n * 1e12 - n * n + 7));
  expect(constantSums(rows, [0, 1, 2]).map((sum) => Object.fromEntries(sum))).toEqual([{ 0: -3n, 1: 1n, 2: 1n }]);
});
