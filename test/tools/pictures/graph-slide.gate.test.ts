import { createRequire } from "node:module";
import { describe, expect, it } from "vitest";
import { type GraphOptions, graphSvg, type LayoutEngine, type StateGraph, stateGraph } from "../../../src/index.js";
import { graphSlide } from "../../../src/tools/pictures/graph-slide.js";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";

const dagre: LayoutEngine = createRequire(import.meta.url)("@dagrejs/dagre");
const peterson = textOf("examples/04-peterson.steps");
const chain = (last: number, rest = "") =>
  `spec C\nvar x: 0..99 = 0\naction Up { when x < ${last}  x := x + 1 }\n${rest}`;

async function graphOf(text: string, model?: string, options: GraphOptions = {}): Promise<StateGraph> {
  const { graph, diagnostics } = await stateGraph(modelOf(text, model), options);
  if (graph === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return graph;
}

const textsOf = (svg: string, kind: string) =>
  [...svg.matchAll(new RegExp(`<text class="${kind}"[^>]*>([^<]*)`, "g"))].map(([, text]) => text);
const countTaken = (svg: string) => svg.split('class="edge taken"').length - 1;

const dotsOf = (svg: string) =>
  [...svg.matchAll(/id="n\d+" transform="translate\(([\d.]+) ([\d.]+)\).*?<circle r="([^"]+)"/gs)].map(
    ([, x, y, r]) => ({
      x: Number(x),
      y: Number(y),
      r: Number(r),
    }),
  );

describe("a state graph as a slide", () => {
  it.each([
    ["Peterson", peterson, "swapped", 13],
    ["one state", chain(0), undefined, 20],
    ["a chain", chain(25), undefined, 12],
    ["a wide graph", "spec W\nprocess P(i in 1..4) { a: skip  b: skip }", undefined, 12],
  ])("fits %s beside the list, with dots that do not touch", async (_, text, model, least) => {
    const dots = dotsOf(graphSlide(await graphOf(text, model), dagre));
    expect(Math.min(...dots.map(({ r }) => r))).toBeGreaterThanOrEqual(least);
    const right = text.includes("spec W") ? 1248 : 848;
    expect(dots.filter(({ x, y, r }) => !(x - r >= 32 && x + r <= right && y - r >= 76 && y + r <= 664))).toEqual([]);
    const touching = dots.filter((a) => dots.some((b) => a !== b && Math.hypot(a.x - b.x, a.y - b.y) < a.r + b.r));
    expect(touching).toEqual([]);
  });

  it("has every state, beside the steps of a shortest counterexample", async () => {
    const svg = graphSlide(await graphOf(peterson, "swapped"), dagre);
    expect([dotsOf(svg).length, countTaken(svg)]).toEqual([98, 8]);
    expect(textsOf(svg, "verdict")).toEqual(["MutualExclusion fails after 8 steps"]);
    expect(textsOf(svg, "step").join(" ")).toMatch(
      /P\(0\): second → wait — .*flag\[0\] := true P\(0\): wait → cs — reads [^P]*$/,
    );
    expect(textsOf(svg, "state")).toContain("P(0), P(1) at cs");
  });

  it.each([
    [chain(40), "Deadlock after 40 steps", 40],
    [chain(3, "invariant Big: x > 0"), "Big fails in an initial state", 0],
    [chain(3, "step invariant Low: x' < 2"), "The next step breaks Low", 1],
    [chain(3, "done when x == 3"), undefined, 0],
  ])("marks the nearest failure of %j, also with labels", async (text, verdict, steps) => {
    const graph = await graphOf(text);
    const svg = graphSlide(graph, dagre);
    expect([textsOf(svg, "verdict")[0], countTaken(svg)]).toEqual([verdict, steps]);
    expect(textsOf(svg, "step").length).toBeLessThan(19);
    expect(countTaken(graphSvg(graph, dagre))).toBe(steps);
  });

  it("wraps the sentences of steps, and cuts nothing", async () => {
    const sentence = "the only process counts up by one, and says so at a length that no line of the list can hold";
    const graph = await graphOf(chain(1).replace("Up", `Up says "${sentence}"`));
    expect(graph.edges).toEqual([{ from: 0, to: 1, steps: ["Up"], sentences: [sentence] }]);
    const lines = textsOf(graphSlide(graph, dagre), "step");
    expect([lines.length, lines.join(" ")]).toEqual([4, `initial state ${sentence}`]);
    expect(graphSvg(graph, dagre).replace(/(<[^>]*>)+/g, " ")).toContain(sentence);
  });

  it("marks no path between groups, which need not be a trace", async () => {
    const graph = await graphOf(peterson, "swapped", { by: ["P(0) at cs", "P(1) at cs"] });
    expect([countTaken(graphSlide(graph, dagre)), countTaken(graphSvg(graph, dagre))]).toEqual([0, 0]);
  });

  it("keeps markup in labels as text", async () => {
    const graph = await graphOf(chain(1));
    const nodes = graph.nodes.map((node) => ({ ...node, label: ["<script>"], breaks: ["<script>"] }));
    expect(graphSlide({ ...graph, spec: "<script>", nodes }, dagre)).not.toContain("<script");
  });
});

describe("grouping by a process", () => {
  const spec = `spec S
process P(i in 1..2) { var n: 0..1 = 0  a: n := 1 }
process Q { b: skip }
def one(k) = k`;

  it.each([
    ["P(1)", ["P(1) at a", "P(1) at done"]],
    [" P(one(2)) ", ["P(one(2)) at a", "P(one(2)) at done"]],
    ["Q", ["Q at b", "Q at done"]],
    ["P", ["P(1), P(2) at a", "P(1) at done; P(2) at a", "P(1) at a; P(2) at done", "P(1), P(2) at done"]],
    ["P(1).n + one(2)", ["P(1).n + one(2): 2", "P(1).n + one(2): 3"]],
  ])("%s gives its labels, in both engines", async (by, labels) => {
    for (const engine of ["reference", "generated"] as const)
      expect((await graphOf(spec, undefined, { by: [by], engine })).nodes.flatMap(({ label }) => label)).toEqual(
        labels,
      );
  });

  it.each(["P(true)", "P(k)", "Q(1)"])("reports the error in %s once", async (by) => {
    const { graph, diagnostics } = await stateGraph(modelOf(spec), { by: [by] });
    expect([graph, diagnostics.length]).toEqual([undefined, 1]);
  });
});
