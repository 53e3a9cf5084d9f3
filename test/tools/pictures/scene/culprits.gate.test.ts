import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { compile } from "../../../../src/index.js";
import { formatSceneSvg, type Scene, stageOf } from "../../../../src/tools/pictures/scene/scene.js";
import { PALETTE } from "../../../../src/tools/pictures/svg-file.js";
import { compileSpec } from "../../../support/models.js";
import { sceneOfFailure, sceneOfSteps } from "./scenes.js";

const redOf = ({ cards }: Scene) => cards.flatMap(({ name, isFault }) => (isFault ? name : []));

/** Returns the line that the card of a process marks in each frame. */
const markedOf = ({ memory }: Scene, card: number) =>
  present(memory).frames.map(({ processes }) => {
    const { code, line } = present(processes[card]);
    return memory?.codes[code]?.lines[line]?.text;
  });

describe("a failed assertion", () => {
  it("has a red card and a marked line, in the frame of its step", async () => {
    const scene = await sceneOfSteps(`
      var x: 0..2 = 0
      process Writer { put: x := 1 }
      process Reader {
        get: x += 1
             assert x == 1
      }`);
    expect(redOf(scene)).toEqual(["Reader"]);
    expect(markedOf(scene, 1)).toEqual(["x += 1", "x += 1", "assert x == 1"]);
    expect([1, 2].map((frame) => formatSceneSvg(scene, frame).includes("✗ Reader"))).toEqual([false, true]);
  });

  it("has a red card among messages", async () => {
    const scene = await sceneOfSteps(`
      channel wire of bool max 1
      process Sender { put: send true to wire }
      process Receiver { get: receive m from wire  assert not m }`);
    expect(redOf(scene)).toEqual(["Receiver"]);
  });

  it("has both in PlusCal, and the memory has its comments", async () => {
    const text = String.raw`---- MODULE M ----
EXTENDS Naturals, TLC
(* --algorithm M {
variables x = 0; \* how many entered
process (P \in {1, 2}) {
  one: x := x + 1;
       assert x = 1
}
} *)
====`;
    const config = { name: "M.cfg", text: "SPECIFICATION Spec" };
    const scene = present(await sceneOfFailure(compileTla(text, { name: "M.tla", config })));
    expect(redOf(scene)).toEqual(["P(2)"]);
    expect(markedOf(scene, 1).at(-1)).toBe("assert x = 1");
    expect(scene.memory?.comments).toEqual(["how many entered"]);
  });
});

it.each([
  ["is blocked", "fair process Waiter { wait: when x == 2  got := true }", ["Waiter"]],
  ["is never scheduled", "process Waiter { wait: got := true }", ["Waiter"]],
  ["is one of two that wait", "process Waiter(i in 1..2) { wait: got := true }", []],
])("a claim without names starves a process that %s", async (_, waiter, red) => {
  const scene = await sceneOfSteps(`
    var x: 0..2 = 0
    var got: bool = false
    fair process Spinner { spin: x := 1 - x  goto spin }
    ${waiter}
    property Gets: eventually got`);
  expect(redOf(scene)).toEqual(red);
});

it("three cards share the width, and the memory with its comments has the fourth quarter", async () => {
  const scene = await sceneOfSteps(`
var x: 0..3 = 0  // those that came
process P(i in 1..3) { add: x += 1 }
invariant Few: x < 3`);
  const { cards, panel } = present(stageOf(scene, { width: 960, height: 540 }).layout);
  expect(cards.map(({ width }) => width)).toEqual([456, 456, 456]);
  expect(panel.x - panel.width / 2).toBeGreaterThan(480);
  expect(panel.y - panel.height / 2).toBe(present(cards[2]).y - present(cards[2]).height / 2);
  expect(formatSceneSvg(scene)).toContain(">those that came<");
});

it("if the memory needs the middle, the card that is alone in its column has the whole height", async () => {
  const scene = await sceneOfSteps(`
var x: 1..8 -> bool = [_: false]
process P(i in 1..3) { ${[1, 2, 3, 4, 5, 6, 7, 8].map((key) => `set${key}: x[${key}] := true`).join("\n")} }
invariant Few: not x[8]`);
  const { cards, views } = present(stageOf(scene, { width: 960, height: 400 }).layout);
  expect(cards.map(({ x }) => x < 480)).toEqual([true, false, true]);
  expect(views.at(-1)?.map(({ first, end }) => end - first === 8)).toEqual([false, true, false]);
});

it("the memory of a starved process keeps its comments on a projector", async () => {
  const scene = present(await sceneOfFailure(compileSpec("examples/dijkstra.steps", "starves")));
  const { comments } = present(stageOf(scene, { width: 960, height: 408 }).layout);
  expect(comments.flatMap(({ lines }) => lines)).toContain("has the turn");
});

it("all members that keep a replaced announcement are red", async () => {
  const scene = present(await sceneOfFailure(compileSpec("examples/announcements.steps", "lost_update")));
  expect(redOf(scene).sort()).toEqual(["Anna", "John", "Zoe"]);
});

it("`show false_x` makes cells of x red, and has no row", async () => {
  const text = `spec S
    type P = A | B | C
    type Word = yes | no
    var heard: P -> P -> Word? = [_: [_: none]]
    action Tell(p in {A}) { heard[B][p] := yes  heard[C][p] := no }
    show false_heard(p in P) = {q in P: heard[p][q] == no}
    show false_start(p in P) = {q in P: heard[p][q] == yes}
    invariant Same: heard[B] == heard[C]`;
  const scene = present(await sceneOfFailure(compile(text)));
  const own = scene.rows.filter(({ owner }) => owner === "C");
  expect(own.map(({ name, strip }) => [name, strip?.lies])).toEqual([
    ["false_start", undefined],
    ["heard", [[], ["A"]]],
  ]);
  expect(formatSceneSvg(scene)).toMatch(new RegExp(`<rect[^>]*fill="${PALETTE.bad}"[^>]*>\\s*<text[^>]*>no<`));
});
