import { expect, it } from "vitest";
import type { InternalOptions } from "../../../../src/check/options.js";
import { describeRungs } from "../../../../src/check/report/remarks/ladder.js";
import { check } from "../../../../src/features/assembly/check.js";
import { modelOf } from "../../../support/spec.js";

const BROADCAST = "round += 1  for n in 1..2 { send round to inbox[n] }";

function checkWithin(sender: string, messages: number, engine: InternalOptions["engine"] = "reference") {
  const model = modelOf(`spec S  channel inbox: 1..2 of int  var round: int = 0  ${sender}
    action Hear(n in 1..2) { receive _ from inbox[n] }  action Tick { round += 1 }`);
  return check(model, { bounded: { messages, numbers: 2 }, engine });
}

it.each([
  ["reference", `action Ask { ${BROADCAST} }`, "Ask"],
  ["generated", `action Ask { ${BROADCAST} }`, "Ask"],
  ["reference", `process P { Ask: ${BROADCAST}  goto Ask }`, "P.Ask"],
  ["generated", `process P { Ask: ${BROADCAST}  goto Ask  on crash { goto done } }`, "P.Ask"],
] as const)("says that a broadcast leaves no room for a late message: %s, %s", async (engine, sender, name) => {
  const tight = await checkWithin(sender, 2, engine);
  expect(tight.bounded?.rung).toMatchObject({ untaken: [], crowded: [name] });
  expect(describeRungs(tight).join()).toContain(`no message is late at ${name}`);
  expect(JSON.stringify(tight.remarks)).not.toContain("other messages");
  expect((await checkWithin(sender, 3, engine)).bounded?.rung?.crowded).toBeUndefined();
});

it("does not blame the bounds for a guard, or for a step that never fits", async () => {
  const guarded = await checkWithin(`action Ask { when inbox[1] == [] and inbox[2] == []  ${BROADCAST} }`, 2);
  const never = await checkWithin(`action Ask { ${BROADCAST} }  action One { send 0 to inbox[1] }`, 1);
  expect([guarded.bounded?.rung?.untaken, guarded.bounded?.rung?.crowded]).toEqual([[], undefined]);
  expect(never.bounded?.rung).toMatchObject({ untaken: ["Ask"], crowded: ["One"] });
});
