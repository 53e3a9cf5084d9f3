import { describe, expect, it } from "vitest";
import { figureOf } from "../../../../src/check/report/titled-traces.js";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { present } from "../../../../src/core/base/present.js";
import { compile } from "../../../../src/index.js";
import { sceneOf } from "../../../../src/tools/pictures/scene/scene.js";
import { flawsOf, read } from "./layout.js";

describe("nothing in a scene overlaps or is cut off", () => {
  it("with the rows of seven generals", async () => {
    const model = present(compile(read("../../../../examples/seven_generals.steps"), { model: "one_round" }).model);
    const { trace } = present(figureOf(await simulate(model, { runs: 1, steps: 7, seed: 1 })));
    expect(flawsOf(present(sceneOf(trace, model)))).toEqual([]);
  });
});
