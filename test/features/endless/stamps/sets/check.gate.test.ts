import { describe, expect, test } from "vitest";
import { describeAttempt, formatVariant } from "../../../../../src/check/report/remarks/renumbering.js";
import { byGroup } from "../../../../support/remarks.js";
import { checkUpTo, readSpec, statusesOf } from "./traps.js";

const BLOWUP = readSpec("../../../../../bench/models/renumbering/lossy_blowup");

describe("a check with sets of messages", { timeout: 120_000 }, () => {
  test("decides a spec with retries, up to symmetry", async () => {
    const text = readSpec("../../../../../bench/models/renumbering/retries_until_answered");
    const { status, renumbering } = await checkUpTo(text, 10_000);
    expect([status, renumbering?.variant, renumbering?.counts.states]).toEqual(["holds", "sets", 156]);
    expect(renumbering && formatVariant(renumbering)).toBe(" with sets of messages");
  });

  test("covers the sets that outgrow a small attempt", async () => {
    const { status, renumbering } = await checkUpTo(
      readSpec("../../../../../bench/models/renumbering/replication"),
      20_000,
    );
    expect([status, renumbering?.variant, renumbering?.counts.states]).toEqual(["holds", "covering", 23_433]);
  });

  test("does not say that a step which only receives changes nothing", async () => {
    const { status, renumbering, findings } = byGroup(
      await checkUpTo(`${BLOWUP}action Drop { receive _ from answers }`, 10_000),
    );
    expect([status, renumbering?.counts.states, findings]).toEqual(["holds", 97, []]);
  });

  test("says that a step without messages changes nothing", async () => {
    const { renumbering, findings } = byGroup(await checkUpTo(`${BLOWUP}action Idle { asked := asked }`, Infinity));
    expect([renumbering?.variant, findings]).toMatchObject([
      "sets",
      [{ code: "step changes nothing", details: { name: "Idle" } }],
    ]);
  });

  test("decides the other claims beside a property, and leaves that to the real search", async () => {
    const result = await checkUpTo(`${BLOWUP}property Stays: always (asked => always asked)`, 10_000);
    expect([result.status, result.cut?.kind]).toEqual(["incomplete", "interrupted"]);
    expect(statusesOf(result)).toEqual({ deadlock: "holds", AllAgreed: "holds", Stays: "undecided" });
    expect(describeAttempt(result)).toEqual([
      "Shown however many messages wait: no deadlock and AllAgreed. " +
        "The rest needs the real search, because of line 26: sets of messages cannot decide `property`.",
    ]);
  });

  test("gives no verdict if a step needs its own message twice", async () => {
    expect(statusesOf(await checkUpTo(readSpec("traps/own_vote_twice"), 10_000))).toEqual({ deadlock: "undecided" });
  });
});
