import { describe, expect, it } from "vitest";
import { startClock } from "../../../../src/check/clock.js";
import type { InternalOptions } from "../../../../src/check/options.js";
import { describeAttempt, describeResuming } from "../../../../src/check/report/remarks/renumbering.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { check } from "../../../../src/features/assembly/check.js";
import { textOf } from "../../../support/models.js";
import { checkThenWalk } from "../../../support/random-runs.js";
import { modelOf } from "../../../support/spec.js";
import { BAKERY, CLOCKS } from "./record.js";

const SHOP = `spec Shop
  var drawn: int = 0
  var served: int = 0
  action Draw { when drawn < served + 2  drawn += 1 }
  action Serve { when served < drawn  served += 1 }
  invariant InTurn: served <= drawn
`;
const GAP = `spec Gap  var a: int = 0  var b: int = 10  var turn: 0..9 = 0
  action Go { if turn < 5 { a += 1 } else { b += 1 }  turn := (turn + 1) mod 10 }
  invariant Apart: a < b`;
const RESENT = `spec Resent  channel road of bool  var isOpen: bool = false
  action Send { send true to road }
  action Take { receive _ from road  isOpen := true }
`;
const MINUTES = `spec Minutes  var tick: 0..99 = 0  var second: 0..59 = 0  var minute: int = 0
  action Tick {
    tick := (tick + 1) mod 100
    if tick == 0 { if second == 59 { second := 0  minute += 1 } else { second += 1 } }
  }`;

/** Ends the search as a time limit does, after the pause with the first attempt. */
function checkOneAttempt(text: string): Promise<CheckResult> {
  const deadline = { clock: startClock({}), seconds: 0, states: Infinity };
  const onPause: InternalOptions["onPause"] = ({ counts }) => {
    if (counts.states >= 10_000) deadline.states = Math.min(deadline.states, counts.states);
  };
  const options: InternalOptions = { seconds: 1000, onPause, deadline };
  return check(modelOf(text), options);
}

describe("a search that is cut off records that renumbering", () => {
  it("is refused at a line", async () => {
    const result = await check(modelOf(`${SHOP}action Even { when drawn mod 2 == 0 }`), { maxStates: 1000 });
    expect(result.renumberingAttempt).toMatchObject({ outcome: "refused", obstacle: { line: 7 } });
    expect(describeAttempt(result).join()).toMatch(/^`drawn` and `served` cannot be renumbered because of line 7/);
    expect(describeResuming(result).join()).toContain("can only find a violation");
  });

  it("is not refused because of a number that a later variant leaves alone", async () => {
    const result = await check(modelOf(textOf("bench/models/renumbering/till.steps")), { maxStates: 100 });
    expect(result.renumberingAttempt).toMatchObject({ outcome: "switched off", variables: ["drawn", "served"] });
  });

  it("could merge the repeats in a channel", async () => {
    const result = await check(modelOf(RESENT), { maxStates: 100 });
    expect(result.renumberingAttempt).toMatchObject({ outcome: "switched off", channels: ["road"] });
    expect(describeAttempt(result).join()).toContain("however many messages wait");
  });

  it.each([
    ["invariant Short: len(road) != 9000", "it reads"],
    ["step invariant Kept: isOpen => isOpen' or road == []", "`step invariant`"],
  ])("cannot merge repeats because of %s", async (claim, reason) => {
    const result = await check(modelOf(`${RESENT}${claim}`), { maxStates: 100 });
    expect(result.renumberingAttempt).toMatchObject({ outcome: "refused", obstacle: { line: 4 } });
    expect(describeAttempt(result).join()).toContain(`in \`road\` cannot be merged because of line 4: ${reason}`);
  });

  it.each([
    ["reachable Far: drawn == 900000", "`reachable` depends on the numbers themselves"],
    ["var n: 0..9 = 0  action Up { when n < 9  n += 1 }  constraint Low: n < 2", "this bound cuts off states"],
  ])("is refused after an attempt: %s", async (more, reason) => {
    const { renumberingAttempt } = await checkOneAttempt(SHOP + more);
    expect(renumberingAttempt).toMatchObject({ outcome: "refused", obstacle: { line: 7, reason } });
  });

  it.each([
    [{ maxStates: 100 }, "max-states"],
    [{ maxDepth: 5 }, "max-depth"],
  ])("is switched off by %o", async (options, option) => {
    const result = await check(modelOf(`${SHOP}reachable Near: drawn == 90`), options);
    expect(result.renumberingAttempt).toEqual({ outcome: "switched off", option, variables: ["drawn", "served"] });
    expect(describeAttempt(result).join()).toContain(`\`--${option}\` switches off`);
  });

  it("has no proof that the spec is endless", async () => {
    const { renumberingAttempt } = await checkThenWalk(modelOf(MINUTES), { maxStates: 100_001 });
    expect(renumberingAttempt).toEqual({ outcome: "not endless", variables: ["minute"] });
  });

  it("has too large a variant", async () => {
    const { renumberingAttempt } = await checkOneAttempt(CLOCKS);
    expect(renumberingAttempt).toEqual({
      outcome: "too large",
      states: 16_000,
      variables: ["clock"],
      variants: ["renumbering"],
    });
  });

  it("has a failure in the variant", async () => {
    const result = await checkOneAttempt(GAP);
    expect(result.status).toBe("incomplete");
    expect(result.renumberingAttempt).toEqual({
      outcome: "failed",
      claims: ["Apart"],
      variables: ["a", "b"],
      variants: ["renumbering"],
    });
  });

  it("has a deadlock in the variant", async () => {
    const result = await checkOneAttempt(GAP.replace("Go {", "Go { when a < b ").replace("invariant Apart: a < b", ""));
    expect(describeAttempt(result, true).join(" ")).toContain("there is a deadlock. That decides nothing");
  });

  it("was interrupted", async () => {
    const stop = new AbortController();
    const result = await check(modelOf(BAKERY), {
      signal: stop.signal,
      onProgress: ({ activity }) => activity === "checking with renumbering" && stop.abort(),
    });
    expect(result.renumberingAttempt?.outcome).toBe("out of time");
    expect(describeAttempt(result).join()).toContain("Let the check end by itself");
  });
});

it.each([
  ["has no such numbers", "spec Dial  var n: 0..9999 = 0  action Up { n := (n + 1) mod 10000 }"],
  ["is finite", SHOP.replace("when drawn <", "when drawn < 900 and drawn <")],
])("a spec that %s gets no record", async (_, text) => {
  const result = await check(modelOf(text), { maxStates: 500 });
  expect(result.cut).toBeDefined();
  expect(result).not.toHaveProperty("renumberingAttempt");
});
