import { expect, it } from "vitest";
import { withoutTakenElsewhere } from "../../../src/check/further/taken-elsewhere.js";
import { check } from "../../../src/features/assembly/check.js";
import { byGroup } from "../../support/remarks.js";
import { modelOf } from "../../support/spec.js";

const modelWith = (max: number) =>
  modelOf(`spec S  const Max = ${max}
    var crashes: 1..2 -> 0.. = [_: 0]  var x: 0..1 = 0
    action Work { x := 1 - x }
    action Crash(n in 1..2) { when sum(crashes[k] for k in 1..2) < Max  crashes[n] += 1 }
    action Repair { when crashes[1] == 2 + x  x := 1 }`);

it.each([
  [[], ["Crash", "Repair"]],
  [[0, 1], ["Repair"]],
  [[1, 2], []],
])("beside models with the bounds %j, the untaken steps are %j", async (bounds, names) => {
  const others = bounds.map((max) => () => modelWith(max));
  const { findings } = byGroup(
    await withoutTakenElsewhere(await check(modelWith(0)), [() => undefined, ...others], {}),
  );
  expect(findings.filter(({ code }) => code === "step never taken")).toMatchObject(
    names.map((name) => ({ details: { name } })),
  );
});
