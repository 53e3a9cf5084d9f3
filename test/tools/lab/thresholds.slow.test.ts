import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { Source } from "../../../src/core/base/source.js";
import { gradeAnswer } from "../../../src/tools/lab/grade.js";
import { handoutOf } from "../../../src/tools/lab/handout.js";
import { readLab } from "../../../src/tools/lab/read-lab.js";
import { textOf } from "../../support/models.js";
import { useSmallBatches } from "../../support/small-batches.js";

/*
 * The hidden tests of lab 14 are inequalities. A handout lacks them, so its search alone has to reject each wrong
 * combination of thresholds. The expected combinations are the solutions of those inequalities.
 */

useSmallBatches();

const NAMES = ["toGetReady", "toJoin", "toDeliver"];
const handout = handoutOf(present(readLab(textOf("docs/teaching/labs/14-thresholds.steps")).lab));

it.each([
  { servers: 6, crashes: 1, right: ["4 2 4"] },
  { servers: 5, crashes: 0, right: ["4 2 3", "4 2 4", "4 3 4"] },
])("of all thresholds for $servers servers, accepts only $right", async ({ servers, crashes, right }) => {
  const lab = present(readLab(handout.replace("model lab", `model lab with N = ${servers}, C = ${crashes}`)).lab);
  const counts = Array.from({ length: servers }, (_, at) => at + 1);
  const combinations = counts.flatMap((ready) => counts.flatMap((join) => counts.map((last) => [ready, join, last])));
  const accepted: string[] = [];
  for (const thresholds of combinations) {
    const text = NAMES.map((name, at) => `def ${name}(n: int, f: int, c: int): int = ${thresholds[at]}`).join("\n");
    const { status, cause } = await gradeAnswer(lab, new Source("answer.steps", text), { hint: false });
    if (status === "right") accepted.push(thresholds.join(" "));
    else expect(cause, text).toMatch(/` fails$/);
  }
  expect(accepted).toEqual(right);
});
