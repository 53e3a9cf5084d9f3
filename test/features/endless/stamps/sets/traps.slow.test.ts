import { describe, expect, test } from "vitest";
import { checkUpTo, readSpec, statusesOf } from "./traps.js";

describe("a spec that fools a careless set of messages", { timeout: 600_000 }, () => {
  test.each([
    "lost_request",
    "left_over",
    "timeout_on_silence",
    "fifo_gap",
    "loss_is_a_step",
    "too_early",
    "asserting_echo",
  ])("fails: %s", async (name) => expect((await checkUpTo(readSpec(`traps/${name}`), 5_000_000)).status).toBe("fails"));

  test.each([
    ["weak_fairness", "Arrives"],
    ["past_the_size_limit", "Small"],
    ["own_vote_twice", "deadlock"],
  ])("does not hold: %s", async (name, claim) => {
    expect(statusesOf(await checkUpTo(readSpec(`traps/${name}`), 100_000))[claim]).not.toBe("holds");
  });

  test("holds although a set would let it pay twice", async () => {
    expect((await checkUpTo(readSpec("traps/paid_once"), 5_000_000)).status).toBe("holds");
  });
});
