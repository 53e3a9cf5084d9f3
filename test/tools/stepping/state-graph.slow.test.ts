import { createRequire } from "node:module";
import { describe, expect, it } from "vitest";
import {
  type GraphOptions,
  graphDot,
  graphMermaid,
  graphSvg,
  type LayoutEngine,
  type StateGraph,
  stateGraph,
} from "../../../src/index.js";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";
import { peterson } from "./peterson.js";

const dagre: LayoutEngine = createRequire(import.meta.url)("@dagrejs/dagre");

async function graphOf(file: string, model: string, options: GraphOptions = {}): Promise<StateGraph> {
  const { graph, diagnostics } = await stateGraph(modelOf(textOf(file), model), options);
  if (graph === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return graph;
}

describe("the projection of a state graph", () => {
  it.each([
    ["specs/conformance/peterson.steps", "both", ["turn", "flag[0]"]],
    ["specs/conformance/peterson.steps", "both", ["P(0) at cs"]],
    ["specs/philosophers.steps", "three", ["size({p in Phil: P(p) at eat})"]],
    ["specs/conformance/bakery_slide.steps", "two", ["Mutex"]],
    ["specs/bakery.steps", "two", ["number[1] > number[2]", "P(1) at cs"]],
    ["specs/request_queue.steps", "lost", ["len(net[1, 2])"]],
    ["specs/one_machine.steps", "two", ["true"]],
    ["specs/treiber.steps", "two", ["next[top]"]],
  ])("of %s, model %s, by %j is the same by both engines", async (file, model, by) => {
    const [one, other] = [
      await graphOf(file, model, { by, engine: "reference" }),
      await graphOf(file, model, { by, engine: "generated" }),
    ];
    expect(other).toEqual(one);
  });
});

describe("a state graph", () => {
  it("has every state of a small spec, with its marks", async () => {
    const { graph } = await stateGraph(peterson("swapped").model);
    const counts = [graph?.nodes.length, graph?.states, graph?.isComplete];
    expect(counts).toEqual([graph?.nodes.length, graph?.nodes.length, true]);
    const inside = graph?.nodes.filter(({ breaks }) => breaks.length > 0) ?? [];
    expect(inside.map(({ label }) => label.at(-1))).toEqual(["P(0), P(1) at cs", "P(0), P(1) at cs"]);
    expect(graph?.nodes.filter(({ isInitial }) => isInitial)).toHaveLength(1);
    expect(graph?.edges[0]).toEqual({ from: 0, to: 1, steps: ["P(0): ncs → ask"] });
  });

  it("marks deadlocks, ends, and what is outside a constraint", async () => {
    const text = `spec Ends
var x: 0..3 = 0
action Go { pick n in 1..3 { when x == 0
  x := n } }
done when x == 1
constraint Small: x < 3
invariant I: x < 2`;
    for (const options of [{}, { by: ["x"], engine: "reference" }, { by: ["x"], engine: "generated" }] as const) {
      const { graph } = await stateGraph(modelOf(text), options);
      expect(graph?.nodes.map((node) => [node.isEnd, node.isDeadlock, node.breaks, node.outside])).toEqual([
        [false, false, [], []],
        [true, false, [], []],
        [false, true, ["I"], []],
        [false, false, ["I"], ["Small"]],
      ]);
    }
  });

  it("marks states from which a step breaks a step invariant", async () => {
    const text = `spec Steps
var x: 0..3 = 0
action Set(n in 1..3) { when x < 3
  x := n }
done when x == 3
step invariant Slow: x' <= x + 1
step invariant Known: x' >= 0`;
    for (const by of [[], ["x"]]) {
      const { graph } = await stateGraph(modelOf(text), { by });
      expect(graph?.nodes.map(({ label, stepBreaks }) => [label[0], stepBreaks])).toEqual([
        ["x = 0", ["Slow"]],
        ["x = 1", ["Slow"]],
        ["x = 2", []],
        ["x = 3", []],
      ]);
      if (graph === undefined) throw new Error("no graph");
      for (const drawn of [graphDot(graph), graphMermaid(graph), graphSvg(graph, dagre)])
        expect(drawn.match(/✗ a step breaks Slow/g)).toHaveLength(2);
    }
  });

  it("marks an end with a class that is no keyword of Mermaid", async () => {
    const drawn = graphMermaid(await graphOf("specs/teaching.steps", "two", {}));
    expect(drawn).toContain(":::final");
    expect(drawn).toContain("classDef final ");
  });

  it("names who takes a step, unless all do", async () => {
    const steps = async (by: string, engine: "reference" | "generated") => {
      const graph = await graphOf("specs/conformance/peterson.steps", "both", { by: [by], engine });
      return graph.edges.map((edge) => edge.steps);
    };
    for (const engine of ["reference", "generated"] as const) {
      expect(await steps("P(0) at cs", engine)).toEqual([["P(0): wait"], ["P(0): cs"]]);
      expect(await steps("size({i in 0..1: P(i) at cs})", engine)).toEqual([["P: wait"], ["P: cs"]]);
    }
  });

  it("shows the whole of long values", async () => {
    const graph = await graphOf("specs/transaction_commit.steps", "three");
    const nodes = graphDot(graph).match(/label="phase[^"]*/g);
    expect(new Set(nodes).size).toBe(graph.nodes.length);
  });

  it("gives the reason for an error in an expression, and says if it is not complete", async () => {
    const { model } = peterson("right");
    expect(await stateGraph(model, { by: ["trun"] })).toMatchObject({
      graph: undefined,
      diagnostics: [{ code: "E0203" }],
    });
    expect((await stateGraph(model, { maxNodes: 5 })).graph?.isComplete).toBe(false);
    expect((await stateGraph(model, { maxNodes: 3, by: ["P(0) at ncs", "turn", "flag[0]"] })).graph?.isComplete).toBe(
      false,
    );
  });

  it("is complete if a node has many combinations of marks", async () => {
    const bits = [0, 1, 2, 3, 4, 5, 6];
    const invariants = bits.map((bit) => `invariant I${bit}: on[${bit}]`).join("\n");
    const text = `spec Bits\nvar on: 0..6 -> bool = [i in 0..6: true]\naction Flip(i in 0..6) { on[i] := not on[i] }\n${invariants}`;
    const { graph } = await stateGraph(modelOf(text), { by: ["true"], maxNodes: 1 });
    expect(graph).toMatchObject({ isComplete: true, states: 128, nodes: [{ states: 128 }] });
  });

  it("is text without signs that could be markup", async () => {
    const spec = "spec S\ntype T = a | b\nvar x: T = a\naction A { x := if x == a then b else a }\ninvariant I: x == a";
    const { graph } = await stateGraph(modelOf(spec), { by: ['x == a and 1 < 2 // "&\\'] });
    if (graph === undefined) throw new Error("no graph");
    expect(graphDot(graph)).toContain('n1 [label="x == a and 1 < 2: false\\l1 state\\l✗ I\\l", color=');
    expect(graphMermaid(graph)).toContain('n0["x == a and 1 #60; 2: true<br/>1 state"]:::initial');
    const svg = graphSvg(graph, dagre);
    expect(svg).toMatch(
      /^<svg [\s\S]*<g class="node bad" id="n1"><rect [\s\S]*1 &#60; 2: false<\/text>[\s\S]*<\/svg>\n$/,
    );
  });
});
