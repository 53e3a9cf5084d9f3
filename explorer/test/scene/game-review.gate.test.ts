import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { textOf } from "../../../test/support/models.js";
import type { SpecInput, Walk } from "../../types.js";
import { stepperOf } from "../../worker/compile.js";
import { describeMoves, rightModelOf } from "../../worker/game/review.js";
import { turnAfter } from "../../worker/game.js";

const specOf = (text: string, model?: string): SpecInput => ({ file: "game.steps", text, model, constants: {} });

/** Returns the walk that takes the first enabled step so many times. */
async function firstSteps(spec: SpecInput, count: number): Promise<Walk> {
  const stepper = await stepperOf(spec);
  let walk: Walk = { start: present(stepper.initialStates()[0]), steps: [] };
  while (walk.steps.length < count)
    walk = { ...walk, steps: [...walk.steps, present(stepper.steps(walk.steps.at(-1)?.state ?? walk.start)[0])] };
  return walk;
}

describe("the model to which a win leads", () => {
  it.each([
    ["cap", "waits", "connected"],
    ["seven_generals", "six", "seven"],
    ["bakery", "x86", "paper"],
    // No model of these specs checks the broken claim, and expects it to hold.
    ["last_letter", "caught", undefined],
    ["dijkstra", "starves", undefined],
    ["cap", "connected", undefined],
  ])("of %s in the model %s is %s", async (name, model, right) => {
    expect(await rightModelOf(specOf(textOf(`examples/${name}.steps`), model))).toBe(right);
  });
});

describe("the words of a move", () => {
  const echo = (says: string) =>
    specOf(`spec Echo
channel mail: 1..2 of 1..1 max 1, duplicating
var isSent: bool = false
var got: bool = false
action Send(n in {1}) { when not isSent  isSent := true  send 1 to mail[2] }
action Take(n in {2}) ${says} { receive _ from mail[n]  got := true }`);

  it.each([
    ['says "it arrives"', "it arrives"],
    ["", "Take(2)"],
  ])("differ if a copy of the message stays: %s", async (says, title) => {
    const spec = echo(says);
    const { moves } = await turnAfter({ spec, walk: await firstSteps(spec, 1) });
    expect(moves.map(({ text }) => text).sort()).toEqual([title, `${title}, and a copy stays`]);
  });

  it("say in a review what the move has changed", async () => {
    const spec = echo('says "it arrives"');
    const [, second] = await describeMoves({ spec, walk: await firstSteps(spec, 2) });
    expect(second).toEqual({ number: 2, text: "it arrives", detail: "got: false → true" });
  });
});
