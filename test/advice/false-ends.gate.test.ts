import { describe, expect, test } from "vitest";
import { applyEdits } from "../../src/core/contracts/crash-caveat.js";
import { endVariant } from "../../src/features/doubts/false-ends/false-ends.js";
import { modelOf } from "../support/spec.js";
import { ATOMIC, BUGS, CODE, COUNTER, checkText, listEnds } from "./false-ends.js";

describe.each(Object.entries(BUGS))("%s", (_, [buggy, [wrong, right]]) => {
  test("fails the advised claim only while it has the bug", async () => {
    const repair = listEnds(await checkText(buggy))[0]?.repair;
    const obeyed = applyEdits(`spec S\n${buggy}`, repair?.edits ?? []).slice("spec S\n".length);
    expect(repair?.advice).toContain(`\`${obeyed.slice(buggy.length).trim()}\``);
    expect((await checkText(obeyed)).claims.at(-1)?.status).toBe("fails");
    expect((await checkText(obeyed.replace(wrong, right))).status).toBe("holds");
  });
});

test("a state with an enabled action is no end", async () => {
  expect(
    listEnds(await checkText(`${COUNTER}\naction Correct { when n == 1 and P(1) at done and P(2) at done  n := 2 }`)),
  ).toEqual([]);
});

test("an error of the condition at such an end is shown, and changes no status", async () => {
  const result = await checkText(COUNTER.replace("n == 2", "2 div (n - 1) == 2"));
  expect(result.status).toBe("holds");
  expect(listEnds(result)).toMatchObject([{ code: CODE, evidence: { faults: [{ during: "done when" }] } }]);
});

test("a constraint that cuts off other runs hides no end, and leaves none open", async () => {
  const bounded = `${COUNTER}\nvar k: 0..3 = 0\naction Up { when k < 3 and n == 0  k += 1 }\nconstraint Few: k < 2`;
  expect(listEnds(await checkText(bounded))).toMatchObject([{ code: CODE }]);
  expect(listEnds(await checkText(bounded.replace(...ATOMIC)))).toEqual([]);
});

test("a model that lists its claims is told to list the new one", async () => {
  const result = await checkText(`${COUNTER}\ninvariant Small: n <= 2\nmodel m { holds Small }`);
  expect(listEnds(result)[0]?.repair?.advice).toContain("list Finished in the model");
});

test("a search that is cut off shows an end that it has passed", async () => {
  const text = `var n: 0..999 = 0\nprocess P { a: either { n += 1  when n < 999  goto a } or { skip } }\ndone when n > 5`;
  expect(listEnds(await checkText(text, { maxStates: 100 }))).toMatchObject([{ code: CODE }]);
});

test.each([
  ["no process", "var n: 0..1 = 0\naction A { when n == 0  n := 1 }\ndone when n == 1"],
  ["no `done when`", COUNTER.replace("done when n == 2", "")],
  ["`done when true`", COUNTER.replace("n == 2", "true")],
  ["a condition that the end implies", COUNTER.replace("n == 2", "n == 2 or forall i in 1..2: P(i) at done")],
  ["a process that never ends", `${COUNTER}\nprocess Server { serve: when n == 2  n := 0  goto serve }`],
])("a spec with %s needs no further search", (_, text) => {
  expect(endVariant(modelOf(`spec S\n${text}`))).toBeUndefined();
});
