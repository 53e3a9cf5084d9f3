import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compile } from "../../../../src/index.js";
import { grow, overlaps } from "../../../../src/tools/pictures/geometry.js";
import { drawScene, formatSceneSvg, stageOf } from "../../../../src/tools/pictures/scene/scene.js";
import { PALETTE } from "../../../../src/tools/pictures/svg-file.js";
import { sceneOfFailure, sceneOfSteps } from "./scenes.js";

async function sceneOfExample(name: string, model: string, more = "") {
  const text = readFileSync(new URL(`../../../../examples/${name}.steps`, import.meta.url), "utf8");
  return present(await sceneOfFailure(compile(text + more, { model })));
}

describe("a card", () => {
  it("keeps its column for a participant from which nothing has arrived", async () => {
    const { rows } = await sceneOfExample("byzantine", "three");
    const michael = rows.find(({ owner, name }) => owner === "Michael" && name === "heard");
    expect(michael?.strip?.keys).toEqual(["Romanos", "Zoe", "Michael"]);
  });

  it("is red if it is in any pair that breaks the claim", async () => {
    const { cards } = await sceneOfExample("faulty_bus", "split");
    expect(cards.filter(({ isFault }) => isFault)).toHaveLength(4);
  });

  it.each(["forall p, q in P", "forall p in P: forall q in P", "got[B] > 0 => forall p, q in P"])(
    "is not red if it is in no such pair of `%s`",
    async (pair) => {
      const { cards } = await sceneOfSteps(`
      type P = A | B | C | D
      var got: P -> 0..2 = [A: 1, C: 1, _: 0]
      channel inbox: P of 0..2
      action Tell(p in {A}) { when inbox[B] == []  send 2 to inbox[B] }
      action Hear(p in P) { receive v from inbox[p]  got[p] := v }
      invariant Claim: ${pair}: got[p] + got[q] != 3`);
      expect(cards.flatMap(({ name, isFault }) => (isFault ? name : []))).toEqual(["A", "B", "C"]);
    },
  );
});

it("ticks the message that has just been delivered, and not one that waits", async () => {
  const svg = formatSceneSvg(await sceneOfExample("byzantine", "three"));
  const textOf = (phase: string) => new RegExp(`class="letter ${phase}".*?>([^<>]+)</text`, "s").exec(svg)?.[1];
  expect([textOf("ending"), textOf("waiting")]).toEqual(["✓ retreat", "attack"]);
});

it("keeps the rows of four generals on a phone, and their messages apart", async () => {
  const claim = "invariant Open: decided != Lieutenants\nmodel whole { fails Open }";
  const scene = await sceneOfExample("byzantine", "whole", claim);
  const ending = { verdict: "", claim: "", reason: "", steps: "" };
  const stage = stageOf({ ...scene, ending }, { width: 389, height: 400 });
  expect(stage.width).toBe(389);
  expect(stage.cards.filter(({ rows }) => rows.some(({ row }) => row.name === "heard"))).toHaveLength(3);
  for (const frame of scene.frames.keys()) {
    const boxes = drawScene(stage, frame, PALETTE).messages.flatMap(({ at, posts }) => (posts[0] ? grow(at, 4) : []));
    expect(boxes.filter((one, at) => boxes.slice(0, at).some((other) => overlaps(one, other)))).toEqual([]);
  }
});

it("names the strips of seven generals, also where they have only initials", async () => {
  const claim = "invariant Early: heard[2][M][1] == none\nmodel early with M = 1, T = 0 { fails Early }";
  const svg = formatSceneSvg(await sceneOfExample("seven_generals", "early", claim));
  expect(svg).toMatch(/>(cells: )?orders[,<]/);
});

it("shows the reports of which the generals take the majority", async () => {
  const claim = "invariant Early: heard[2][M][1] == none\nmodel early with T = 0 { fails Early }";
  const scene = await sceneOfExample("seven_generals", "early", claim);
  const reports = present(scene.rows.find(({ owner, name }) => owner === "general 2" && name === "reports")?.strip);
  expect(reports.cells.map((cells) => cells.filter(Boolean).length)).toEqual([0, 0, 1, 1, 2, 3, 4, 5, 0]);
  expect(formatSceneSvg(scene).match(/class="cleared"/g)).toHaveLength(25);
  expect(scene.rows.map(({ name }) => name)).not.toContain("chain");
});
