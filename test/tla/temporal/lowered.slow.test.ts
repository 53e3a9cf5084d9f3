import { afterEach, describe, expect, test, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { check } from "../../../src/features/assembly/check.js";
import { Actors } from "../../../src/tla/temporal/actors.js";
import { Atoms } from "../../../src/tla/temporal/atoms.js";
import { CODES, type Code } from "../../check/lowered/both.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { comparable, modelOf, statuses, TRUSTED_VIEW } from "../packed/modules.js";
import { modelOf as modelOfFiles } from "../random/compare-lowered.js";
import { type RandomModel, randomTemporalModel } from "./random-temporal.js";

useSmallBatches();

const SEEDS = Number(process.env.TEMPORAL_SEEDS ?? 10);

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

async function checkLowered(model: Outline, code: Code) {
  let notLowered: string | undefined;
  vi.stubEnv("EVERYSTEP_FORCE", code);
  const result = await check(model, { onProfile: (profile) => ({ notLowered } = profile) });
  vi.unstubAllEnvs();
  expect(result.engine.isLowered ?? false).toBe(notLowered === undefined);
  return { result, notLowered };
}

/** Expects the verdicts, lassos and findings of the reference engine. */
async function compare(make: () => Outline, code: Code) {
  const { result, notLowered } = await checkLowered(make(), code);
  expect(comparable(result)).toEqual(comparable(await check(make(), { engine: "reference" })));
  return { status: statuses(result).Prop, notLowered };
}

function ring(fairness: string, property: string): Outline {
  const body = `VARIABLES x, y
vars == <<x, y>>
Move(k) == x = k /\\ x' = (k + 1) % 40 /\\ y' = y
Flip == y' = 1 - y /\\ x' = x
FlipOrJump == y' = 1 - y /\\ x' \\in {x, 39}
Jump == y = 1 /\\ x' = 39 /\\ y' = y
Spec == x = 0 /\\ y = 0 /\\ [][Flip \\/ FlipOrJump \\/ Jump \\/ \\E k \\in 0..39 : Move(k)]_vars /\\ ${fairness}
Prop == ${property}`;
  return modelOf(body, "", { config: { name: "M.cfg", text: "SPECIFICATION Spec PROPERTY Prop" } });
}

async function compareRandom(files: RandomModel, code: Code): Promise<void> {
  const { notLowered } = await compare(() => modelOfFiles(files, TRUSTED_VIEW), code);
  const isExcused = code === "interning" && notLowered?.includes("`ENABLED` for the variables of an instance");
  if (!isExcused) expect(notLowered).toBeUndefined();
}

const seeds = Array.from({ length: SEEDS }, (_, seed) => seed);
const VIEWS = ["<<x, y>>", "<<x, f>>", "<<f, y, x % 2>>", "x + y", "vars"];

test.each(seeds)("random module %i with fairness and a view", async (seed) => {
  const files = randomTemporalModel(seed);
  const text = present(files["M.tla"]).replace("====", `Seen == ${VIEWS[seed % VIEWS.length]}\n====`);
  await compareRandom({ ...files, "M.tla": text, "M.cfg": `${files["M.cfg"]}VIEW Seen` }, "interning");
});

describe.each(CODES)("%s", (code) => {
  test.each(seeds)("random module %i with fairness", (seed) => compareRandom(randomTemporalModel(seed), code));

  test.each([
    ["\\A k \\in 0..39 : WF_vars(Move(k))", "[]<>(x = 39)", "holds"],
    ["\\A k \\in 0..37 : WF_vars(Move(k))", "[]<>(x = 39)", "fails"],
    ["WF_vars(Flip) /\\ SF_vars(Jump)", "<>(x = 39)", "holds"],
    ["WF_vars(Flip) /\\ WF_vars(Jump)", "<>(x = 39)", "fails"],
    ["WF_vars(Flip)", "[]<><<FlipOrJump>>_vars", "holds"],
    ["WF_vars(FlipOrJump)", "<>(x = 39)", "fails"],
    ["WF_x(FlipOrJump)", "<>(x = 39)", "holds"],
    ["WF_x(x # 20 /\\ FlipOrJump)", "<>(x = 39)", "fails"],
  ])("under %s, %s: %s", async (fairness, property, status) => {
    expect(await compare(() => ring(fairness, property), code)).toEqual({ status, notLowered: undefined });
  });

  test.each([
    ["an error in a state", "[]<>(1 \\div (IF x = 30 THEN 0 ELSE 1) = 1)"],
    ["an error on a step", "[]<><<1 \\div (IF x' = 30 THEN 0 ELSE 1) = 1>>_vars"],
    ["a warning", "[]<>([<<0>> EXCEPT ![IF x = 30 THEN 2 ELSE 1] = 0] = <<0>>)"],
  ])("%s goes back to the evaluator", async (_, property) => {
    const { notLowered } = await compare(() => ring("WF_vars(Flip)", property), code);
    expect(notLowered).toMatch(/does not support .* temporal formula/);
  });

  test("the sample finds a wrong atom of states", async () => {
    vi.spyOn(Atoms.prototype, "code").mockReturnValue(() => true);
    const { notLowered } = await checkLowered(ring("TRUE", "<>(x = 0)"), code);
    expect(notLowered).toContain("disagree about a temporal formula");
  });

  test("the sample finds a wrong actor", async () => {
    vi.spyOn(Actors.prototype, "ofStep").mockReturnValueOnce(1);
    const { notLowered } = await checkLowered(ring("TRUE", "<>(x = 0)"), code);
    expect(notLowered).toContain("disagree about a temporal formula");
  });
});
