import { expect, it } from "vitest";
import { check } from "../../../src/agenda/check.js";
import { present } from "../../../src/base/present.js";
import { detailOf, stateFingerprint, stepFingerprint } from "../../fingerprints.js";
import type { SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../../worker/compile.js";
import { passTime } from "../../worker/game/pass-time.js";
import { standingOf } from "../../worker/game/standing.js";
import { turnAfter } from "../../worker/game.js";
import { replayLink, replayTrace } from "../../worker/walks.js";

const text = `spec Timer
var next: time = now + 5
var rung: bool = false
channel bell of bool, delay 2
action Ring within 3 { when now >= next  next := now + 5  send true to bell }
action Hear { receive _ from bell }
property Rung: eventually rung`;
const spec: SpecInput = { file: "timer.steps", text, model: undefined, constants: {} };

/** `wait` lets time pass. */
async function play(...moves: readonly string[]): Promise<Walk> {
  const stepper = await stepperOf(spec);
  const start = present(stepper.initialStates()[0]);
  const steps: Walk["steps"][number][] = [];
  for (const move of moves) {
    const state = steps.at(-1)?.state ?? start;
    const named = stepper.steps(state).filter(({ actor }) => actor === move);
    steps.push(...(move === "wait" ? await passTime({ spec, state }) : named));
  }
  return { start, steps };
}

it("one click lets time pass until a step is enabled, or no tick can pass", async () => {
  expect((await play("wait")).steps).toHaveLength(5);
  expect((await play("wait", "wait")).steps).toHaveLength(8);
  expect((await turnAfter({ spec, walk: await play("wait") })).moves.map((each) => each.text)).toEqual([
    "Ring",
    "1 tick passes",
  ]);
});

it("a loop wins, although `now` rises", async () => {
  const walk = await play("wait", "Ring", "Hear", "wait");
  expect((await standingOf({ spec, walk })).text).toMatch(/You broke Rung: moves 6 to 12 repeat for ever/);
});

it("a counterexample and a link are replayed", async () => {
  const { claims } = await check((await stepperOf(spec)).model, { engine: "reference" });
  const trace = present(claims.find(({ name }) => name === "Rung")?.trace);
  const { start, steps, back } = await replayTrace({ spec, trace });
  expect([steps.length, back?.to]).toEqual([trace.states.length - 1, trace.loop?.start]);
  const fingerprints = [stateFingerprint(start), ...steps.map((step) => stepFingerprint(step))];
  const details = [{ state: start }, ...steps].map(detailOf);
  expect((await replayLink({ spec, fingerprints, details, starts: [] }))?.steps).toEqual(steps);
});
