import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { simulateWithHangs } from "../../../src/features/assembly/simulate-hangs.js";
import { formatReport } from "../../../src/library-reports.js";
import { modelOf } from "../../support/spec.js";
import { checked } from "./support.js";

it("has true instants in a counterexample whose first steps are omitted", async () => {
  const text = `spec Long
    var start: time = now
    var next: time = now + 1
    var n: int = 0
    action Count within 1 { when now >= next  next := now + 1  n += 1 }
    invariant Few: n < 40100`;
  const { claims } = await simulateWithHangs(modelOf(text), { runs: 1, steps: 200_000 });
  const { omitted = 0, states } = present(claims[0]?.trace);
  const [now, start] = present(states.at(-1)).values;
  expect(omitted).toBeGreaterThan(0);
  expect([now, start]).toEqual([omitted + states.length - 1 - 40_100, 0]);
});

/** Three ages of up to `limit` ticks, each of which can restart. */
const timers = (limit: number) => `spec Timers
  var at: 1..3 -> time = [_: now]
  action Reset(k in 1..3) { when now >= at[k] + ${limit} or now <= at[k] + ${limit}  at[k] := now }
  invariant Past: at[1] <= now`;

it("searches half ticks for a property without a cap", async () => {
  const text = `${timers(25)}\n  property Stays: always at[1] <= now`;
  const report = formatReport(await checked(text, { engine: "generated" }));
  expect(report).toMatch(/Past +holds in continuous time.*Stays +holds in whole and half ticks/s);
});
