import { describe, expect, it } from "vitest";
import { describeAttempt } from "../../../../src/check/report/remarks/renumbering.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { check } from "../../../../src/features/assembly/check.js";
import type { Snapshot } from "../../../../src/speed/search/packed/checkpoint.js";
import { restored, type Saved } from "../../../support/checkpoints.js";
import { useCountingClock } from "../../../support/clock.js";
import { textOf } from "../../../support/models.js";
import { checkThenWalk } from "../../../support/random-runs.js";
import { modelOf } from "../../../support/spec.js";
import { BAKERY, CLOCKS } from "./record.js";

it("a long search says that renumbering still runs", async () => {
  const stop = new AbortController();
  let interim: CheckResult | undefined;
  const onInterim = (now: CheckResult): void => {
    interim = now;
    stop.abort();
  };
  await checkThenWalk(modelOf(`${CLOCKS}\nreachable Near: clock[1] == 1`), { signal: stop.signal, onInterim });
  expect(interim?.renumberingAttempt?.outcome).toBe("running");
});

describe("a check in slices", () => {
  /** Returns a function that runs the next slice. */
  function slicesOf(model: Outline) {
    let saved: Saved | undefined;
    const keep = ({ head, pieces }: Snapshot): void => {
      saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
    };
    return (seconds: number) =>
      check(model, { seconds, keeper: { due: () => false, keep }, from: saved && restored(saved) });
  }

  it("gives all of its time to an attempt for which half was too little", async () => {
    useCountingClock(1);
    const slice = slicesOf(modelOf(BAKERY));
    expect((await slice(0.65)).renumberingAttempt?.outcome).toBe("out of time");
    expect((await slice(0.65)).renumbering?.growing).toEqual(["number"]);
  });

  it("says that they are too short, repeats no attempt in vain, and ends with the time that it names", async () => {
    useCountingClock(1);
    const slice = slicesOf(modelOf(BAKERY));
    const results = [await slice(0.45), await slice(0.45), await slice(0.45)];
    const [first, second, third] = results.map((each) => present(each.renumberingAttempt));
    expect(second?.states).toBeGreaterThan(present(first?.states));
    expect(third).toEqual(second);
    expect(results[2]?.counts.states).toBeGreaterThan(1.5 * present(results[1]).counts.states);
    expect(describeAttempt(present(results[2])).join()).toContain(`Try \`--time ${third?.seconds}s\``);
    expect((await slice(present(third?.seconds))).renumbering?.growing).toEqual(["number"]);
  });

  it("gives the next variant its turn after one that no slice can finish", async () => {
    useCountingClock(1);
    const slice = slicesOf(modelOf(textOf("test/stored/182b76f8/specs/diaries.steps")));
    expect((await slice(0.2)).renumberingAttempt?.variants).toEqual(["renumbering"]);
    expect((await slice(0.05)).renumberingAttempt?.variants).toEqual(["renumbering"]);
    expect((await slice(0.05)).renumberingAttempt?.variants).toEqual(["renumbering", "owners"]);
  });
});
