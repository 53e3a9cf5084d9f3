import { expect, onTestFinished, test, vi } from "vitest";
import { check } from "../../../src/index.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import { restored, type Saved } from "../../support/checkpoints.js";
import { byGroup } from "../../support/remarks.js";
import { modelOf } from "../../support/spec.js";

test.each([
  ["busy wait", "up[i] := true  wait: while up[1 - i] { skip }", ""],
  ["wait after write", "up[i] := true  when not up[1 - i]", ""],
  ["change never visible", "n += 1  assert n == 1  n -= 1", ""],
  ["only the initial state", "skip", "property Late: x == 1 => always x == 1"],
])("`%s` stands beside `linearizable`, from every checkpoint", async (code, entry, claim) => {
  const model = modelOf(`spec S  var x: 0..2 = 0  var n: int = 0  var up: 0..1 -> bool = [_: false]
    procedure inc(i: 0..1): int {
      enter: ${entry}
      add: x += 1  up[i] := false  return x
    }
    process P(i in 0..1) { start: inc(i) }
    linearizable Counter from r: int = 0 { inc(_) becomes r + 1 returns r + 1 }
    ${claim}`);
  // A checkpoint is taken only between two time slices.
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += 10));
  onTestFinished(() => clock.mockRestore());
  const all: Saved[] = [];
  const keep = ({ head, pieces }: Snapshot) =>
    all.push({ head: structuredClone(head), bytes: Buffer.concat([...pieces()]) });
  const whole = await check(model, { engine: "generated", keeper: { due: () => true, keep } });
  expect(byGroup(whole)).toMatchObject({ status: "holds", general: [{ code }, { code: "depends on atomicity" }] });
  expect(all.length).toBeGreaterThan(0);
  for (const saved of all) {
    const { status, general } = byGroup(await check(model, { engine: "generated", from: restored(saved) }));
    expect([status, general]).toEqual(["holds", byGroup(whole).general]);
  }
});
