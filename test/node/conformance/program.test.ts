import { expect, it } from "vitest";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";
import { LOCK_PROGRAM, reportOn } from "./support.js";

const lock = modelOf(textOf("examples/lock.steps"));

it.each([
  [
    "right",
    /^matches\n.*on the tested paths, which took each step at least once.*cover all 30 steps of Lock, and all 66 pairs/s,
  ],
  ["wrong", /^fails\n.*after 3 steps.*holder +3 +null +←.*--replay 'Acquire\(2\)' --replay 'Acquire\(3\)'/s],
  ["ends", /^fails\n.*after 3 steps.*At Release, the program ended with status 0.*␛\[2Jpanic/s],
  ["once", /^fails\n.*at its start.*ended with status 0.*A new process did not fail/s],
  ["twice", /^error E0797: the program answered request \d+ twice/],
  ["late", /^error E0797: the program answered request \d+ twice/],
  ["empty", /^error E0797: the answer has no `state`/],
])("a program in the mode %s", async (mode, report) => {
  expect(await reportOn(lock, [LOCK_PROGRAM, mode])).toMatch(report);
});

it("is undecided about a program that follows no step, and shows only what never changes", async () => {
  const model = modelOf("spec S  const N = 1  var x: 0..1 = 0  action Flip { x := 1 - x }");
  const script = `require("readline").createInterface(process.stdin).on("line", (line) =>
    console.log(JSON.stringify({ id: JSON.parse(line).id, state: { N: 1 } })))`;
  expect(await reportOn(model, ["-e", script])).toMatch(/^undecided\n.*never changed/);
});
