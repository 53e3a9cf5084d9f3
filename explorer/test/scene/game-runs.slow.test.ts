import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check, compile, createStepper } from "../../../src/index.js";
import { modelOf } from "../../worker/compile.js";
import { standingOf } from "../../worker/game/standing.js";
import { runOfGame } from "../../worker/game/written-run.js";
import { replayTrace } from "../../worker/walks.js";
import { specIn } from "./game-specs.js";

it.each([
  ["dijkstra", "starves", "loop"],
  ["cap", "waits", "stop"],
  ["bakery", "x86", "broken"],
  ["byzantine", "three", "broken"],
])("the counterexample of %s in the model %s is a win whose run fits", async (name, model, kind) => {
  const spec = specIn(`examples/${name}.steps`, model);
  const { claims } = await check(await modelOf(spec));
  const failed = present(claims.find(({ status }) => status === "fails"));
  const { start, steps, back } = await replayTrace({ spec, trace: present(failed.trace) });
  const walk = { start, steps: back ? [...steps, back.step] : steps, end: back ? undefined : ("stop" as const) };
  expect((await standingOf({ spec, walk })).win).toMatchObject({ kind, claims: [failed.name] });
  const run = await runOfGame({ spec, walk });
  expect(run).toContain(`fails ${failed.name}\n}`);
  const written = present(compile(spec.text + run, { model }).model);
  expect(await createStepper(written).follow("game1")).toMatchObject({
    kind: "fits",
    steps: { length: walk.steps.length },
  });
});
