import { expect, it, vi } from "vitest";
import { Actors } from "../../../src/core/interpreter/temporal/fairness.js";
import { check } from "../../../src/features/assembly/check.js";
import { modelOf } from "../../support/spec.js";

it("a check can be stopped while it applies the conditions of fairness to a large graph", async () => {
  const model = modelOf(`spec S  var n: 0..39999 = 0  action Up { n := (n + 1) mod 40000 }
    fairness weak: Up when n != 7  property Back: n > 7 ~> n == 0`);
  const stop = new AbortController();
  const applied = vi.spyOn(Actors.prototype, "actorWhere").mockImplementation((actor) => {
    stop.abort();
    return actor;
  });
  const { cut } = await check(model, { signal: stop.signal });
  const steps = applied.mock.calls.length;
  applied.mockRestore();
  expect(cut?.kind).toBe("interrupted");
  expect(steps).toBeLessThan(20_000);
});
