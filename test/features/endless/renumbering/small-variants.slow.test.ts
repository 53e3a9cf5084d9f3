import { expect, test } from "vitest";
import { startClock } from "../../../../src/check/clock.js";
import { type InternalOptions, splitOptions } from "../../../../src/check/options.js";
import { formatGrowth } from "../../../../src/check/report/remarks/renumbering.js";
import { check } from "../../../../src/features/assembly/check.js";
import { Attempts } from "../../../../src/features/endless/renumbering/attempts.js";
import { nextMoment, takeDue } from "../../../../src/features/endless/renumbering/schedule.js";
import { textOf } from "../../../support/models.js";
import { byGroup } from "../../../support/remarks.js";
import { modelOf } from "../../../support/spec.js";
import { codesOf, specNamed } from "./support.js";

/** Ends a search that no variant has decided, as a time limit would. */
const BOUNDED: InternalOptions = {
  workers: 1,
  seconds: 1000,
  deadline: { clock: startClock({}), seconds: 0, states: 1_500_000 },
};

function textNamed(name: string): string {
  return textOf(`bench/models/renumbering/${name}.steps`);
}

test.each([
  ["till", "owners", "however large `drawn` and `served` grow"],
  ["links", "owners", "however large `sent` and `got` grow"],
  ["colours", "owners with larger gaps", "however large `sent` and `got` grow"],
  ["retry", "repeats", "however many messages wait"],
  ["bit", "repeats", "however many messages wait"],
  ["window", "repeats", "however large `next` and `expected` grow, and however many messages wait"],
])("%s holds by the variant %s", async (name, variant, scope) => {
  const { status, renumbering } = await check(modelOf(textNamed(name)), BOUNDED);
  expect([status, renumbering?.variant]).toEqual(["holds", variant]);
  expect(renumbering && formatGrowth(renumbering)).toBe(scope);
});

test("a verdict without numbers assumes nothing about overflow", async () => {
  expect(codesOf(await check(modelOf(textNamed("bit")), BOUNDED))).not.toContain("no overflow assumed");
});

test("a local is reset before the inference, which sees its first value", async () => {
  expect((await check(specNamed("dead_blank"), { workers: 1 })).status).toBe("fails");
});

test("a family that one claim needs does not cost another claim its verdict", async () => {
  const { claims } = await check(specNamed("kept_grows"), { workers: 1 });
  expect(claims.map(({ status }) => status)).toEqual(["holds within", "holds within", "holds"]);
});

test("a later variant decides a property that a constraint leaves open", async () => {
  const text = `${textNamed("links").replace("action Get", "fair action Get")}
    constraint Few: forall k in 1..K: sent[k] <= 2
    property Drained: always eventually got[1] == sent[1]`;
  const { claims, renumbering } = await check(modelOf(text.replace("K = 6", "K = 7")), { workers: 1 });
  expect([claims[2]?.status, renumbering?.variant]).toEqual(["holds", "owners"]);
});

test("a coarser variant erases no finding", async () => {
  const { findings } = byGroup(await check(specNamed("order_finding"), BOUNDED));
  expect(findings).toMatchObject([{ code: "step never taken", details: { name: "Hurry" } }]);
  expect(codesOf(await check(specNamed("order_spin"), BOUNDED))).toContain("busy wait");
});

test("a finite search keeps its counts, although a small variant holds", async () => {
  const result = await check(specNamed("finite_large"), { workers: 1 });
  expect([result.counts.states, result.exact, result.renumbering]).toEqual([1_341_501, true, undefined]);
});

test("plain renumbering comes first, and has a large budget before order only", () => {
  const attempts = new Attempts(specNamed("counter"), splitOptions({}), startClock({}));
  const order: string[] = [];
  while (nextMoment(attempts) <= 3_000_000) {
    const { trial, stage } = takeDue(attempts);
    order.push(`${trial.row.name} ${stage.budget}`);
  }
  expect(order[0]).toBe("renumbering 16000");
  expect(order.indexOf("renumbering 250000")).toBeLessThan(order.findIndex((each) => each.startsWith("order only")));
});
