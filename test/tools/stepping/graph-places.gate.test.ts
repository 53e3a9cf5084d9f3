import { describe, expect, it } from "vitest";
import { graphPlaces, stateGraph } from "../../../src/index.js";
import { peterson } from "./peterson.js";

describe("the places of states in a graph", () => {
  const stepper = peterson("swapped");

  it.each([[[]], [["turn", "{i in Proc: P(i) at cs}"]]])("takes a shortest path to every node, by %j", async (by) => {
    const { graph } = await stateGraph(stepper.model, { by });
    if (graph === undefined) throw new Error("no graph");
    const places = graphPlaces(stepper.model, graph);
    for (const node of graph.nodes.keys()) {
      const path = (await places.pathTo(node)) ?? [];
      const nodes = path.map((state) => places.nodeOf(state));
      expect(nodes.indexOf(node)).toBe(path.length - 1);
      expect(stepper.initialStates()).toContainEqual(path[0]);
      for (const [at, next] of path.slice(1).entries()) {
        const from = path[at];
        const after = from === undefined ? [] : stepper.steps(from).map(({ state }) => state);
        expect(after).toContainEqual(next);
      }
    }
  });

  it("finds no path if it is aborted", async () => {
    const { graph } = await stateGraph(stepper.model);
    if (graph === undefined) throw new Error("no graph");
    expect(await graphPlaces(stepper.model, graph).pathTo(graph.nodes.length - 1, AbortSignal.abort())).toBeUndefined();
  });
});
