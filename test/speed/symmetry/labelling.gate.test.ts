import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { mix } from "../../../src/core/model/values/signatures.js";
import { canonicalOrder, type Labelled } from "../../../src/speed/symmetry/labelling.js";
import { type Random, seeded } from "../../support/mutations.js";

/* The labelling search alone, on directed graphs. */

type Edge = readonly [from: number, to: number];

interface Graph {
  readonly size: number;
  readonly edges: readonly Edge[];
}

const upTo = (size: number): number[] => Array.from({ length: size }, (_, at) => at);

function graphOf(size: number, hasEdge: (from: number, to: number) => boolean): Graph {
  return {
    size,
    edges: upTo(size).flatMap((from) => upTo(size).flatMap((to) => (hasEdge(from, to) ? [[from, to] as const] : []))),
  };
}

function renamed({ size, edges }: Graph, names: ArrayLike<number>, count = size): Graph {
  return { size: count, edges: edges.map(([from, to]) => [present(names[from]), present(names[to])]) };
}

function disjoint(...graphs: readonly Graph[]): Graph {
  return graphs.reduce((all, graph) => {
    const moved = renamed(
      graph,
      upTo(graph.size).map((at) => all.size + at),
    );
    return { size: all.size + graph.size, edges: [...all.edges, ...moved.edges] };
  });
}

function shuffled(graph: Graph, random: Random): Graph {
  return renamed(
    graph,
    upTo(graph.size).reduce<number[]>((names, at) => names.toSpliced(random(at + 1), 0, at), []),
  );
}

/** Returns the canonical graph as text, and the number of refinement rounds. Signatures keep the bits of `mask`. */
function label(graph: Graph, mask = -1): { readonly text: string; readonly rounds: number } {
  let rounds = 0;
  const state: Labelled<string> = {
    signatures: (cells) => {
      rounds += 1;
      const sums = new Int32Array(graph.size);
      for (const [from, to] of graph.edges) {
        sums[from] = present(sums[from]) + mix(1, present(cells[to]));
        sums[to] = present(sums[to]) + mix(2, present(cells[from]));
      }
      return sums.map((sum) => sum & mask);
    },
    permuted: (order) =>
      renamed(
        graph,
        upTo(graph.size).map((member) => order.indexOf(member)),
      )
        .edges.map(String)
        .sort()
        .join(" "),
    compare: (left, right) => Number(left > right) - Number(left < right),
  };
  return { text: state.permuted(canonicalOrder([upTo(graph.size)], state)), rounds };
}

describe.each([
  ["whole", -1],
  ["cut to one bit", 1],
  ["all equal", 0],
])("with signatures that are %s", (_, mask) => {
  const count = (graphs: readonly Graph[]): number => new Set(graphs.map((graph) => label(graph, mask).text)).size;

  it("there are 104 relations on three values", () => {
    expect(count(upTo(2 ** 9).map((bits) => graphOf(3, (from, to) => (bits >> (3 * from + to)) % 2 === 1)))).toBe(104);
  });

  it("there are 19 functions on four values", () => {
    expect(count(upTo(4 ** 4).map((digits) => graphOf(4, (from, to) => (digits >> (2 * from)) % 4 === to)))).toBe(19);
  });

  it("a graph of six vertices has one canonical form", () => {
    const random = seeded(6);
    const ring = (size: number) => graphOf(size, (from, to) => (from + 1) % size === to);
    for (const graph of [ring(6), disjoint(ring(2), ring(4)), disjoint(ring(2), ring(2), ring(1), ring(1))])
      expect(count(upTo(3).map(() => shuffled(graph, random)))).toBe(1);
  });
});

describe("graphs that refinement alone does not tell apart", () => {
  const ring = (size: number) => graphOf(size, (from, to) => (from + 1) % size === to);
  const onTorus = (steps: readonly string[]) =>
    graphOf(16, (from, to) => steps.includes(`${(from - to) & 3}${((from >> 2) - (to >> 2)) & 3}`));
  /* Both are strongly regular, with the same parameters. */
  const [rooks, shrikhande] = [
    onTorus(["01", "02", "03", "10", "20", "30"]),
    onTorus(["01", "03", "10", "30", "11", "33"]),
  ];

  it.each([
    ["the rook's graph and the Shrikhande graph", [rooks, shrikhande]],
    ["their unions", [disjoint(rooks, shrikhande), disjoint(shrikhande, shrikhande)]],
    [
      "rings",
      [[12], [6, 6], [3, 3, 6], [4, 4, 4], [2, 2, 2, 3, 3], [1, 1, 2, 4, 4]].map((sizes) =>
        disjoint(...sizes.map(ring)),
      ),
    ],
  ])("have one canonical form each: %s", (_, graphs) => {
    const random = seeded(2014);
    const forms = graphs.map((graph) => new Set(upTo(3).map(() => label(shuffled(graph, random)).text)));
    expect(forms.map(({ size }) => size)).toEqual(graphs.map(() => 1));
    expect(new Set(forms.flatMap((each) => [...each])).size).toBe(graphs.length);
  });

  it.each([
    ["60 isolated vertices", graphOf(60, () => false), 1],
    ["a complete graph", graphOf(20, () => true), 1],
    ["20 pairs", disjoint(...upTo(20).map(() => ring(2))), 2000],
    ["rings of three sizes, five of each", disjoint(...upTo(15).map((at) => ring(2 + (at % 3)))), 4000],
    ["a binary tree", graphOf(63, (from, to) => (from - 1) >> 1 === to), 2000],
  ])("take few rounds of refinement: %s", (_, graph, limit) => {
    expect(label(shuffled(graph, seeded(1))).rounds).toBeLessThanOrEqual(limit);
  });
});
