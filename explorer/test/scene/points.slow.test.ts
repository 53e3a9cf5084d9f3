import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { tableOf } from "../../diagrams/frame-table.js";
import { parsePath } from "../../page/session/link.js";
import type { SpecInput, Walk } from "../../types.js";
import { diagramStory } from "../../worker/causal-order.js";
import { stepperOf } from "../../worker/compile.js";
import { standingOf } from "../../worker/game/standing.js";
import { followRun } from "../../worker/named-run.js";
import { sceneOfWalk } from "../../worker/scene.js";
import { specIn } from "./game-specs.js";

/** Returns the scene of a game, whose moves are those of these actors. */
async function sceneOfGame(text: string, moves: string) {
  const spec: SpecInput = { file: "game.steps", text: `spec S\n${text}`, model: undefined, constants: {} };
  const stepper = await stepperOf(spec);
  let game: Walk = { start: present(stepper.initialStates(1)[0]), steps: [] };
  for (const move of moves.split(" ")) {
    const enabled = stepper.steps(game.steps.at(-1)?.state ?? game.start);
    const step = move === "stop" ? move : present(enabled.find(({ actor }) => actor === move));
    game = step === "stop" || !step.state ? { ...game, end: step } : { ...game, steps: [...game.steps, step] };
  }
  const walk = { start: game.start, steps: game.steps };
  const standing = await standingOf({ spec, walk: game });
  return { walk, standing, ...present(await sceneOfWalk({ spec, walk, order: undefined, isPlaying: true, game })) };
}

const flag = (look: string) => `var flag: bool = false
var got: bool = false
process Setter { raise: flag := true }
process Waiter { look: ${look}  got := true }
property Gets: eventually got`;
const TURNS = `var x: 0..1 = 0
process P(i in 1..2) { enter: x := 1  leave: x := 0  goto enter }
property Served: forall i in 1..2: always eventually P(i) at leave`;

it.each([
  ["an assertion", flag("assert not flag"), "Setter Waiter", "Waiter", "✗ an assertion fails in Waiter at look"],
  ["a deadlock", flag("when not flag"), "Setter", "Waiter", "✗ deadlock"],
  ["a stop", flag("when flag"), "Setter stop", "Waiter", "✗ Gets is violated"],
  ["a loop", TURNS, "P(1) P(1)", "P(2)", "✗ Served is violated"],
])("a game that is won by %s ends with a red card", async (_, text, moves, red, verdict) => {
  const { cards, ending, endsAt, walk } = await sceneOfGame(text, moves);
  expect(cards.filter(({ isFault }) => isFault).map(({ name }) => name)).toEqual([red]);
  expect([ending.verdict, endsAt]).toEqual([verdict, walk.steps.length + Number(verdict.includes("assertion"))]);
});

it("a rising loop names only the entries that rise", async () => {
  const text = `var promised: 1..3 -> int = [_: 0]
    fair process P(p in 1..2) { bid: promised[p] := max(range(promised)) + 1  goto bid }
    property Ends: eventually promised[3] > promised[1]`;
  const { standing } = await sceneOfGame(text, Array(4).fill("P(1) P(2)").join(" "));
  expect(standing.text).toContain("each round raises promised[1] and promised[2] by 2");
});

it("so does a later part of a long walk, although the loop starts before it", async () => {
  const text = "spec S  var count: 1..2 -> int = [_: 0]  action Turn { count[1] += 1 }";
  const spec: SpecInput = { file: "long.steps", text, model: undefined, constants: {} };
  const stepper = await stepperOf(spec);
  const loopStart = present(stepper.initialStates(1)[0]);
  const start = present(stepper.steps(loopStart)[0]?.state);
  const second = present(stepper.steps(start)[0]);
  const step = present(stepper.steps(present(second.state))[0]);
  const to = present(stepper.trace(start, [second, step]).states.at(-1));
  const back = { step, to: 0, rising: { to, rises: [{ variables: ["count"], by: 3 }] } };
  const walk = { start, steps: [second], back };
  const { rises } = await diagramStory({ spec, walk, order: undefined, first: 1, loopStart });
  expect(rises).toEqual([{ variables: ["count[1]"], by: 3 }]);
});

it("the table of the generals has the reports behind each order, and marks the lies", async () => {
  const spec = specIn("examples/seven_generals.steps", "seven");
  const context = { signal: new AbortController().signal, progress() {} };
  const { walk } = present(await followRun({ spec, names: ["same_lies"] }, context));
  const scene = present(await sceneOfWalk({ spec, walk, order: undefined }));
  const rowAt = (index: number) =>
    present(tableOf(scene, index).rows.find(({ text }) => text.startsWith("general 3"))).cells.map(
      ({ text, elements }) => elements?.shown.map((each) => each.text + (each.mark ? "!" : "")).join("") ?? text,
    );
  expect(rowAt(15)).toEqual(["A", "", "", "", "R!R!AAAA", "", "", ""]);
  expect(rowAt(43)).toEqual(["A", "R!R!AAAA", "R!R!AAAA", "", "R!R!AAAA", "R!R!AAAA", "R!R!AAAA", "attacks"]);
});

it("a short link names a state and a table", () => {
  expect(parsePath("a.steps?run=tie&state=6&scene=table")).toMatchObject({ position: 6, isSceneTable: true });
  expect(parsePath("a.steps?run=tie&state=-1&scene")).toMatchObject({ position: undefined, isSceneTable: undefined });
});
