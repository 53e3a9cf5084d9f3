import { check } from "everystep";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { selectClaims } from "../../../src/core/verdict/select-claims.js";
import { textOf } from "../../../test/support/models.js";
import type { SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../../worker/compile.js";
import { standingOf } from "../../worker/game/standing.js";
import { replayTrace } from "../../worker/walks.js";
import { specIn } from "./game-specs.js";

const OWN = "explorer/test/scene/specs";
const FILES = [
  ...["cap", "partial_cut", "12-printer", "last_letter", "dijkstra", "bakery"].map((name) => `examples/${name}.steps`),
  ...["retry", "masked", "handover", "flags"].map((name) => `${OWN}/${name}.steps`),
];
const MODULES = {
  Early: [
    ...["Short", "NotEarly", "Traced", "Shallow", "Deaf"].map((name) => `INIT Init NEXT Next INVARIANT ${name}`),
    "INIT Init NEXT Next INVARIANT Deaf ACTION_CONSTRAINT Silent",
    "INIT Init NEXT Next INVARIANT Deaf CONSTRAINT Young",
    "INIT Init NEXT Timed INVARIANT Deaf CHECK_DEADLOCK FALSE",
  ],
  Twins: ["INVARIANT Fresh", "PROPERTY Settles", "PROPERTIES Turns Stays"].map((each) => `SPECIFICATION Spec ${each}`),
  Spin: ["INVARIANT Free", "PROPERTY Served", "INVARIANT Mutex PROPERTY Used"].map(
    (each) => `SPECIFICATION Spec ${each}`,
  ),
};
/** These read the level, so a game leaves them to the check. */
const UNPLAYABLE = ["Short"];
const SEEDS = 4;
const MOVES = 25;

const cases = [
  ...FILES.flatMap((file) => [...textOf(file).matchAll(/^model (\w+)/gm)].map(([, name]) => [file, name])),
  ...Object.entries(MODULES).flatMap(([name, configs]) => configs.map((config) => [`${OWN}/${name}.tla`, config])),
].map(([file, model]) => ({ file: present(file), model: present(model) }));

/** Yields each beginning of a random game. Its states are copies, as those of the page are. */
async function* randomGame(spec: SpecInput, seed: number): AsyncGenerator<Walk> {
  const stepper = await stepperOf(spec);
  const starts = stepper.initialStates(SEEDS);
  let walk: Walk = { start: present(starts[seed % starts.length]), steps: [] };
  for (let move = 0, random = seed; move < MOVES; move++) {
    yield walk;
    random = (random * 48_271) % 2_147_483_647;
    const enabled = stepper.steps(walk.steps.at(-1)?.state ?? walk.start);
    const step = enabled[random % enabled.length];
    if (step?.state === undefined) return;
    walk = { ...walk, steps: [...walk.steps, structuredClone(step)] };
  }
}

describe.each(cases)("a game of $file, model $model", ({ file, model }) => {
  const spec = specIn(file, model);

  it("is won by each counterexample of the check, and breaks no claim that holds", async () => {
    const { model: outline } = await stepperOf(spec);
    const names = outline.claims.map(({ name }) => name);
    const selected = selectClaims(outline, undefined).map((claim) => names[claim]);
    // With a seed and no limit, the check also seeks rising loops.
    const options = file.endsWith("partial_cut.steps") ? { seed: 1 } : { maxStates: 20_000 };
    const { claims } = await check(outline, { claims: names, continue: true, ...options });
    for (const { name, status, trace, kind } of claims) {
      if (status !== "fails" || trace === undefined || !/invariant|property|deadlock/.test(kind)) continue;
      const { start, steps, back } = structuredClone(await replayTrace({ spec, trace }));
      const walk = { start, steps: back ? [...steps, back.step] : steps };
      const last = kind === "property" && !back ? "stop" : undefined;
      const { text, tone } = await standingOf({ spec, walk: { ...walk, end: last } });
      if (kind === "deadlock") expect(text).toMatch(/^✗ Deadlock/);
      else if (UNPLAYABLE.includes(name)) expect([tone, text]).toEqual(["", `${name} needs a check.`]);
      else if (selected.includes(name)) expect(text).toMatch(new RegExp(`^✗ You broke [\\w, ]*\\b${name}\\b`));
      else expect(text).toMatch(new RegExp(`^✗ You broke (?!${name}\\b)|\\b${name}\\b[\\w, ]* broken, but`));
    }

    const failing = claims.filter(({ status }) => status === "fails").map(({ name }) => name);
    const holding = claims.filter(({ name, status }) => status === "holds" && !failing.includes(name));
    const mayWin = claims.some(
      ({ name, status }) => status === "fails" && (name === "deadlock" || selected.includes(name)),
    );
    for (let seed = 1; seed <= SEEDS; seed++)
      for await (const walk of randomGame(spec, seed))
        for (const last of [undefined, "stop"] as const) {
          const { text, tone } = await standingOf({ spec, walk: { ...walk, end: last } });
          if (text.includes("beyond the constraint")) continue;
          if (!mayWin) expect(tone, text).not.toBe("bad");
          for (const { name } of holding)
            expect(text).not.toMatch(new RegExp(`You broke [\\w, ]*\\b${name}\\b|\\b${name}\\b[\\w, ]* broken`));
        }
  });
});
