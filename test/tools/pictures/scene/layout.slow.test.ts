import { describe, expect, it } from "vitest";
import { figureOf } from "../../../../src/check/report/titled-traces.js";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { present } from "../../../../src/core/base/present.js";
import { compile } from "../../../../src/index.js";
import { sceneOf } from "../../../../src/tools/pictures/scene/scene.js";
import { flawsOf, read } from "./layout.js";
import { sceneOfFailure } from "./scenes.js";

describe("nothing in a scene overlaps or is cut off", () => {
  it.each([2, 3, 4, 5, 6, 7])("with %i actors and crowded roads", async (count) => {
    const model = present(compile(read("crowd.steps").replace("N = 3", `N = ${count}`)).model);
    const { trace } = present(figureOf(await simulate(model, { runs: 1, steps: 20, seed: 1 })));
    const scene = present(sceneOf(trace, model));
    expect(scene.cards).toHaveLength(count);
    expect(flawsOf(scene)).toEqual([]);
  });

  it.each([
    ["byzantine", "three"],

    ["rumour", "bored"],
    ["partial_cut", "cut"],
    ["partial_cut", "collisions"],
  ])("in %s", async (name, model) => {
    const scene = await sceneOfFailure(compile(read(`../../../../examples/${name}.steps`), { model }), 1);
    expect(flawsOf(present(scene))).toEqual([]);
  });
});
