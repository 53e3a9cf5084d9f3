import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check, createStepper, findIndistinguishable, replay } from "../../../src/index.js";
import { alignRuns } from "../../../src/tools/pictures/two-runs-layout.js";
import { storiesOf } from "../../../src/tools/pictures/two-runs-stories.js";
import { formatTwoRunsSvg } from "../../../src/tools/pictures/two-runs-svg.js";
import { firstRunOf } from "../../../src/tools/stepping/first-run.js";
import { describeIndistinguishable, describeReplay } from "../../../src/tools/stepping/two-runs.js";
import { modelOf } from "../../support/spec.js";

const spec = `spec Hidden
const Open: bool = true
var secret: 0..2 = 0
process Other { a: when Reader.n == 0  secret := 1  b: when Reader.n == 0  secret := 2 }
process Reader { var n: 0..2 = 0  c: when Open  n := 1  d: n := 2 }
def seen = Reader.n
invariant Low: seen < 2
model open { }
model closed with Open = false { }`;
const model = modelOf(spec);
const first = present(firstRunOf(await check(model, { engine: "reference" })));

async function search(view: string, condition: string) {
  const stepper = createStepper(model);
  const result = await findIndistinguishable(stepper, first.trace, { view, condition });
  if (!("views" in result)) throw new Error(result.kind);
  const second = result.kind === "found" ? { model, trace: stepper.trace(result.start, result.steps) } : undefined;
  return storiesOf(describeIndistinguishable(first, stepper, result, { view, condition }), { ...first, model }, second);
}

describe("the picture of two runs", () => {
  it("aligns the steps that change the view, although one run has more steps", async () => {
    const { stories, runs } = await search("seen", "secret == 2");
    const least = runs.rows.map(() => ({ above: 0, below: 0 }));
    const { layouts, rows } = alignRuns(stories, runs.rows, least, { width: 500, height: 500 });
    const places = layouts.map((layout) => layout.rows.map(({ y }) => rows.findIndex((row) => row.y === y)));
    expect(places).toEqual([
      [0, 3, 4],
      [0, 1, 2, 3, 4],
    ]);
  });

  it.each([
    ["seen", "Reader"],
    ["Reader.n > 5", "Reader"],
    ["Open", undefined],
  ])("finds the observer of %s", async (view, observer) => {
    const { stories } = await search(view, "secret == 2 and seen > 0");
    expect(stories.map(({ causality, highlighted = -1 }) => causality.columns[highlighted])).toEqual([
      observer,
      observer,
    ]);
  });

  it("draws one run if there is no second one, and keeps markup as text", async () => {
    const svg = formatTwoRunsSvg(await search("seen", "false"), "<script>");
    expect(svg.match(/class="one-run"|None: |<script/g)).toEqual(["None: ", 'class="one-run"']);
  });

  it("shows why a replay stops at its first step", () => {
    const closed = createStepper(modelOf(spec, "closed"));
    const replayed = present(replay(closed, first.trace, { of: model }));
    const second = { model: closed.model, trace: closed.trace(replayed.start, replayed.steps) };
    const svg = formatTwoRunsSvg(storiesOf(describeReplay(first, closed, replayed), { ...first, model }, second), "");
    expect(svg).toMatch(/>Step 1: blocked<.*when Open/s);
    expect(svg).not.toMatch(/NaN|Infinity/);
  });
});
