import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { check, compile } from "../../../src/index.js";

async function statusesOf(text: string) {
  const read = () => "spec Rising  var n: 0..3 = 0  action Up { when n < 3  n += 1 }";
  const { model } = compile(`spec S  ${text}`, { read });
  const { engine, claims } = await check(present(model), { engine: "generated", continue: true });
  expect(engine.name).toBe("generated");
  return Object.fromEntries(claims.map(({ name, status }) => [name, status]));
}

it("a step invariant is still checked when other claims are decided", async () => {
  const statuses = await statusesOf(`var n: 0..3 = 0  action Up { n := (n + 1) mod 4 }
    invariant Zero: n == 0  reachable One: n == 1  step invariant Rises: n' > n`);
  expect(statuses).toEqual({ deadlock: "holds", Zero: "fails", One: "holds", Rises: "fails" });
});

it("a step is mapped anew if its state differs from the last one only in a later word", async () => {
  const statuses = await statusesOf(`var first: int = 0  var n: 0..3 = 0  var last: int = 0
    action Flip { n := 1 - n }  refines Rising from "rising.steps"`);
  expect(statuses.Rising).toBe("fails");
});
