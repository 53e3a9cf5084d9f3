import { expect, test } from "vitest";
import { startClock } from "../../../../src/check/clock.js";
import type { InternalOptions } from "../../../../src/check/options.js";
import { check } from "../../../../src/features/assembly/check.js";
import { specNamed } from "./support.js";

/** Ends a search that no variant has decided, as a time limit would. */
const BOUNDED: InternalOptions = {
  workers: 1,
  seconds: 1000,
  deadline: { clock: startClock({}), seconds: 0, states: 10_000_000 },
};

test("repeats and order only decide a spec that has too many states with its gaps", async () => {
  const { status, renumbering } = await check(specNamed("order_repeats"), BOUNDED);
  expect(status).toBe("holds");
  expect(renumbering).toMatchObject({ variant: "repeats and order only", counts: { states: 56_196 } });
});
