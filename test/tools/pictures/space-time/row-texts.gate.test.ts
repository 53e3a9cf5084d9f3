import { describe, expect, it } from "vitest";
import { figureOf } from "../../../../src/check/report/titled-traces.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { compile } from "../../../../src/index.js";
import { layOut } from "../../../../src/tools/pictures/space-time/layout.js";
import { storyOf } from "../../../../src/tools/pictures/space-time/space-time-svg.js";
import { textOfRow } from "./inspect-layout.js";

async function draw({ model }: { readonly model: Outline | undefined }) {
  const { trace } = present(figureOf(await check(present(model), { engine: "reference" })));
  return { story: storyOf(trace, present(model), {}) };
}

const serverWith = (body: string) =>
  compile(`spec Rows
type Result = ok | refused
type Key = {a: 1..1}
channel requests of 1..1
var applied: 1..2 -> set of 1..1 = [_: {}]
var grid: 1..2 -> 1..2 -> bool = [_: [_: false]]
var byKey: Key -> bool = [_: false]
var log: seq of 0..1 = [0, 0]
var node: {term: 0..1, vote: 0..1} = {term: 0, vote: 0}
var last: Result = ok
procedure work() { var n: 0..1 = 0  one: n := 0  last := refused  two: skip }
process Client { ask: send 1 to requests }
process Server {
  var result: Result = ok
  serve: receive _ from requests  ${body}
}
invariant Busy: not Server at done`);

describe("the row of a step", () => {
  it.each([
    ["result := ok  applied[1] := {1}", "applied[1]: {} → {1}"],
    ["applied[1] := {}  applied[2] := {1}", "applied[2]: {} → {1}; applied[1]: stays {}"],
    ["grid[1][2] := false  grid[2][1] := true", "grid[2][1]: false → true; grid[1][2]: stays false"],
    ["node.term := 0  node.vote := 1", "node.vote: 0 → 1; node.term: stays 0"],
    ["result := ok  log[2] := 1  byKey[{a: 1}] := true", "byKey[{a: 1}]: false → true; log[2]: 0 → 1"],
    ["result := refused  result := ok  node.term := 1", "node.term: 0 → 1"],
    ["result := last  node.term := 1", "reads last = ok; node.term: 0 → 1; result: stays ok"],
    ["result := last", "reads last = ok; result: stays ok"],
    ["result := ok", ""],
  ])("shows the real change of `%s` first", async (body, changes) => {
    const { story } = await draw(serverWith(body));
    const facts = present(story.facts?.[1]).filter(({ kind }) => kind !== "receive");
    expect(facts.map(({ text }) => text).join("; ")).toBe(changes);
  });

  it("does so in a procedure, and in PlusCal", async () => {
    const { story } = await draw(serverWith("work()"));
    expect(story.facts?.[2]?.map(({ text }) => text)).toEqual(["last: ok → refused"]);
    const text = `---- MODULE A ----
(* --algorithm A { variable x = 0; process (P \\in {1}) variables r = 0, s = 0; { a: r := 0; s := 1; x := 1 } } *)
Zero == x = 0
====`;
    const config = { name: "A.cfg", text: "SPECIFICATION Spec INVARIANT Zero" };
    const tla = await draw(compileTla(text, { name: "A.tla", config }));
    expect(tla.story.facts?.[0]?.map((fact) => fact.text)).toEqual(["x: 0 → 1", "s: 0 → 1"]);
  });

  it("keeps its words at every width", async () => {
    const { story } = await draw(serverWith("result := refused  applied[1] := {1}  work()"));
    for (let width = 240; width < 900; width += 80) {
      const text = textOfRow(layOut(story, { width }), 2);
      for (const words of ["serve → work.one", "applied[1]: {} → {1}", "result: ok → refused", "calls work()"])
        expect(text).toContain(words);
    }
  });

  it("quotes the code of an error without backticks", async () => {
    const model = present(serverWith("node.term += 2").model);
    const figure = present(figureOf(await check(model, { engine: "reference" })));
    expect(storyOf(figure.trace, model, figure).reason).toMatch(/^node.term \+ 2 is 2, /);
  });
});
