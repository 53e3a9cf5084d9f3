import { readFileSync } from "node:fs";
import { check } from "everystep";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/present.js";
import type { SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../../worker/compile.js";
import { standingOf } from "../../worker/game/standing.js";
import { replayTrace } from "../../worker/walks.js";

const FILES = ["examples/cap.steps", "examples/partial_cut.steps", "examples/12-printer.steps"];
const MOVES = 25;

const cases = FILES.flatMap((file) => {
  const text = readFileSync(new URL(`../../../${file}`, import.meta.url), "utf8");
  return [...text.matchAll(/^model (\w+)/gm)].map(([, model]): SpecInput => ({ file, text, model, constants: {} }));
});

describe.each(cases)("a game of $file, model $model", (spec) => {
  it("is won by each counterexample of the check, and breaks no claim that holds", async () => {
    const stepper = await stepperOf(spec);
    const names = stepper.model.claims.map(({ name }) => name);
    const { claims } = await check(stepper.model, { claims: names, continue: true });
    for (const { name, status, trace, kind } of claims) {
      if (status !== "fails" || trace === undefined || kind !== "property") continue;
      const { start, steps, back } = await replayTrace({ spec, trace });
      const walk = { start, steps: back ? [...steps, back.step] : steps };
      expect((await standingOf({ spec, walk, last: back ? undefined : "stop" })).text).toContain(`You broke ${name}`);
    }
    const holding = claims.filter(({ status }) => status === "holds");
    for (let seed = 1; seed <= 4; seed++) {
      let walk: Walk = { start: present(stepper.initialStates(1)[0]), steps: [] };
      for (let move = 0, random = seed; move < MOVES; move++) {
        for (const last of [undefined, "stop"] as const) {
          const { text } = await standingOf({ spec, walk, last });
          for (const { name } of holding) expect(text).not.toContain(`You broke ${name}`);
        }
        random = (random * 48_271) % 2_147_483_647;
        const enabled = stepper.steps(walk.steps.at(-1)?.state ?? walk.start);
        const step = enabled[random % enabled.length];
        if (step?.state === undefined) break;
        walk = { ...walk, steps: [...walk.steps, step] };
      }
    }
  });
});
