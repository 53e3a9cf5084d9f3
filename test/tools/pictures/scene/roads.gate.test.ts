import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compile } from "../../../../src/index.js";
import { crosses, distance, isInside, lengthOf } from "../../../../src/tools/pictures/geometry.js";
import { linksAt, placeLetters } from "../../../../src/tools/pictures/scene/roads.js";
import { formatSceneSvg, type Scene, stageOf } from "../../../../src/tools/pictures/scene/scene.js";
import { PALETTE } from "../../../../src/tools/pictures/svg-file.js";
import { compileSpec, textOf } from "../../../support/models.js";
import { sceneOfFailure, sceneOfSteps } from "./scenes.js";

const SLIDE = { width: 960, height: 540 };

/** A sends these messages to B. The claim fails once B has one. */
const sending = (kinds: readonly string[], more = "", guard = "true", claim = "not got[B]") => `
  type P = A | B
  type Word = ${kinds.join(" | ")} | Unused
  var sent: P -> bool = [_: false]
  var got: P -> bool = [_: false]
  channel inbox: P of Word
  action Tell(p in {A}) { when not sent[p]  sent[p] := true  ${kinds.map((kind) => `send ${kind} to inbox[B]`).join("  ")} }
  action Hear(p in {B}) { when ${guard}  receive _ from inbox[p]  got[p] := true }
  done when true
  invariant Claim: ${claim}
  ${more}`;

it.each([2, 3])("each of %i messages on a road has its own arrow, and lies on no other", async (count) => {
  const scene = await sceneOfSteps(sending(["Ask", "Bid", "Pay"].slice(0, count)));
  for (const frame of [1, 2]) {
    const { placed, arrows } = placeLetters(stageOf(scene, SLIDE), frame);
    expect(placed).toHaveLength(count);
    for (const { box, lane } of placed)
      expect(arrows.filter((each) => crosses(each.lane, box))).toMatchObject([{ lane }]);
  }
});

it.each([240, 260, 280, 300, 320, 340, 380])(
  "an arrow stays above the verdict on a phone, in %i px",
  async (height) => {
    const { roads, area } = stageOf(await sceneOfSteps(sending(["Ask"])), { width: 360, height });
    const points = [...roads.values()].flat(2);
    expect(points).not.toEqual([]);
    expect(points.filter((point) => !isInside(point, area))).toEqual([]);
  },
);

it.each([
  [["Ask", "Paid"], "{}", 0],
  [["attack", "retreat"], "{}", 0],
  [["attack", "retreat"], "{A}", 1],
  [["commit", "abort"], "{A}", 1],
  [["Ask", "Bid", "Pay"], "{A}", 0],
])("of the messages %j, with the traitors %s, %i are black", async (kinds, traitors, count) => {
  const svg = formatSceneSvg(await sceneOfSteps(sending(kinds, `const Traitors: set of P = ${traitors}`)), 1);
  expect(svg.match(new RegExp(`class="letter sent">\\s*<rect[^>]*fill="${PALETTE.text}"`, "g")) ?? []).toHaveLength(
    count,
  );
});

describe("a road that can be cut", () => {
  const CUT = "var cut: bool = false\naction Cut { when sent[A]  cut := true }";
  const passesGap = (scene: Scene, frame: number): boolean => {
    const stage = stageOf(scene, SLIDE);
    const { gap } = present(linksAt(stage, frame)[0]);
    const { lane } = present(placeLetters(stage, frame).arrows.find(({ kind }) => kind === "message"));
    return lengthOf(lane) > distance(present(lane[0]), gap);
  };

  it("is there from the start, and stops a message once it is cut", async () => {
    const scene = await sceneOfSteps(sending(["Ask"], CUT, "not cut", "not cut"));
    const stage = stageOf(scene, SLIDE);
    expect([0, 1, 2].map((frame) => linksAt(stage, frame).map(({ isCut }) => isCut))).toEqual([
      [false],
      [false],
      [true],
    ]);
    expect([passesGap(scene, 1), passesGap(scene, 2)]).toEqual([true, false]);
  });

  it("lets a message pass that the trace delivers during the cut", async () => {
    expect(passesGap(await sceneOfSteps(sending(["Ask"], CUT, "cut")), 2)).toBe(true);
  });

  it("lets a message pass if only the other direction is cut", async () => {
    const more = "var cut: set of (P, P) = {}\naction Cut { when sent[A]  cut := {(B, A)} }";
    expect(passesGap(await sceneOfSteps(sending(["Ask"], more, "true", "cut == {}")), 2)).toBe(true);
  });

  it("is no card in a trace that never cuts it", async () => {
    const scene = present(
      await sceneOfFailure(compile(textOf("examples/cap.steps").replace("read != old", "read != new"))),
    );
    expect(scene.cards.map(({ name }) => name)).toEqual(["Constantinople", "Syracuse"]);
    expect(scene.links).toEqual([["Constantinople", "Syracuse"]]);
  });
});

it("marked steps that have no room are named by their numbers", async () => {
  const scene = present(await sceneOfFailure(compileSpec("specs/rounds_as_told.steps", "seven_false_commander")));
  expect(formatSceneSvg(scene)).toContain("the others to retreat (lie). Also step 7.<");
});
