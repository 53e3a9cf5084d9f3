import { expect, it } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import type { InternalOptions } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { withSeparateReads } from "../../../../src/features/memory/memory.js";
import { useCountingClock } from "../../../support/clock.js";
import { textOf } from "../../../support/models.js";
import { modelOf } from "../../../support/spec.js";

const BAKERY = textOf("bench/models/renumbering/as_printed.steps");
const withCounter = (rest = "") =>
  modelOf(`${BAKERY.replace("cs:  skip", "cs: x := (x + 1) mod 3")}\nvar x: 0.. = 0\n${rest}`);

/** Returns the limits on states of the searches beside the first 100,000 real states. */
async function listBudgets(text: string) {
  const controller = new AbortController();
  const budgets: (number | undefined)[] = [];
  let isBeyond = false;
  const options: InternalOptions = {
    signal: controller.signal,
    isTemporalAtEnd: true,
    isTemporalOnlyIfComplete: true,
    onPause: ({ counts }) => {
      // This precedes the round in which renumbering gets one more turn.
      if (isBeyond) controller.abort();
      isBeyond = counts.states > 100_000;
    },
    onSearchBegin: (own) => budgets.push(own.maxStates),
  };
  await check(modelOf(text), options);
  return budgets;
}

it("a variant that is near its end gets more states at once, and the bakery needs no further search", async () => {
  expect(await listBudgets(BAKERY.replace("N = 2", "N = 3"))).toEqual([16_000, 250_000, 1000]);
});

it("a variant that is far from its end waits", async () => {
  expect(await listBudgets(textOf("bench/models/renumbering/deep_bug.steps"))).toEqual([16_000]);
});

it("under `memory`, an unrelated number of the same type is no obstacle", async () => {
  const result = await check(withCounter("constraint Few: number[1] < 4"));
  expect(result).toMatchObject({ status: "holds", renumbering: { growing: ["number"] } });
});

it("separate reads change no count", async () => {
  const model = withCounter("constraint Few: number[1] < 4");
  expect((await checkClaims(present(withSeparateReads(model)))).counts).toEqual((await checkClaims(model)).counts);
  expect(withSeparateReads({ ...model, claims: [] })).toBeUndefined();
});

it.each([undefined, 1e6])("a search with a monitor keeps the pauses of its caller: %s s", async (seconds) => {
  useCountingClock(10);
  let pauses = 0;
  const options: InternalOptions = { seconds, maxStates: 5000, stepsPerTurn: "rising" };
  await checkClaims(modelOf(textOf("specs/applied_twice.steps")), options, async () => void pauses++);
  expect(pauses).toBeGreaterThan(0);
});
