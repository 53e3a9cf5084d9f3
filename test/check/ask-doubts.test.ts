import { expect, it } from "vitest";
import { NO_PLACE } from "../../src/core/contracts/note.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { remarkOn } from "../../src/core/contracts/remark.js";
import type { Doubt, Question } from "../../src/core/contracts/remarks/doubt.js";
import { check } from "../../src/features/assembly/check.js";
import { steps } from "../../src/features/assembly/languages.js";
import { modelOf } from "../support/spec.js";

const counter = (limit: number) =>
  modelOf(`spec S
var x: 0..3 = 0
action Up { x := (x + 1) mod 4 }
action Never { when x > 3  x := 0 }
invariant Low: x <= ${limit}`);

const withDoubts = (...doubts: Doubt[]): Outline => {
  const language = { ...steps, doubts };
  return { ...counter(3), language };
};

it("without doubts, a check has the same verdicts and no remark", async () => {
  const [usual, bare] = [await check(counter(3)), await check(withDoubts())];
  expect(usual.remarks).toMatchObject([{ code: "step never taken", details: { name: "Never" } }]);
  expect(bare).toMatchObject({ status: "holds", claims: usual.claims, counts: usual.counts, remarks: [] });
});

it("an incomplete search drops a remark that needs all states", async () => {
  const remark = remarkOn("change never visible", { claims: ["Low"], span: NO_PLACE, message: "unseen" });
  const model = withDoubts({ find: () => [remark] });
  expect((await check(model)).remarks).toEqual([remark]);
  expect((await check(model, { maxStates: 2 })).remarks).toEqual([]);
});

it("two questions with one name get their own results", async () => {
  const statuses: string[] = [];
  const ask = (limit: number): Question => ({
    name: "same",
    leaveOpen: () => (result) => result,
    async answer(search) {
      statuses.push((await search(counter(limit), ["Low"])).status);
      return (result) => result;
    },
  });
  await check(withDoubts({ questions: () => [ask(3), ask(2)] }));
  expect(statuses).toEqual(["holds", "fails"]);
});
