import { describe, expect, it } from "vitest";
import { check } from "../../../src/agenda/check.js";
import { hasRemark } from "../../../src/engine/remark.js";
import { modelOf } from "../../support/spec.js";
import { design, failing } from "./support.js";

/* The counts are those of twins that count down by hand. */

describe("a timed design", () => {
  it.each([
    ["breaker", "right", 60, true],
    ["bucket", "two", 162, false],
    ["fischer", "right", 103, true],
    ["generals", "right", 9351, true],
    ["heartbeat", "right", 133, true],
    ["lease", "right", 2562, true],
    ["pause", "right", 729, true],
    ["pause", "fenced", 1493, true],
    ["physical_clocks", "right", 23_948, false],
    ["raft_lease", "right", 5533, true],
    ["wrap", "right", 18_606, false],
  ])("%s holds in its model %s", async (name, model, states, coversHalfTicks) => {
    const result = await check(modelOf(design(name), model), { workers: 1 });
    expect([result.status, (result.renumbering ?? result).counts.states]).toEqual(["holds", states]);
    expect(hasRemark(result, "half ticks undecided")).toBe(!coversHalfTicks);
    expect(result.remarks.filter(({ level }) => level === "doubt")).toEqual([]);
  });

  it.each([
    ["bucket", "faulty", "Limited", 6],
    ["fischer", "faulty", "Mutex", 10],
    ["generals", "faulty", "Agree", 10],
    ["heartbeat", "faulty", "Accurate", 10],
    ["lease", "faulty", "OneLeader", 16],
    ["pause", "faulty", "InOrder", 10],
    ["physical_clocks", "faulty", "Close", 43],
    ["raft_lease", "faulty", "FreshReads", 6],
    ["wrap", "faulty", "NoMixUp", 16],
  ])("%s fails in its model %s, also with --reduce", async (name, model, claim, steps) => {
    for (const reduce of [false, true]) {
      const result = await check(modelOf(design(name), model), { workers: 1, reduce });
      expect(result.claims.find((each) => each.name === claim)?.trace?.states.length).toBe(steps + 1);
      expect(failing(result)).toEqual([claim]);
    }
  });

  it.each([
    ["breaker", "faulty", "Retries"],
    ["breaker", "stuck", "Admits"],
    ["lease", "late", "OneLeader"],
  ])("%s fails in its model %s", async (name, model, claim) => {
    expect(failing(await check(modelOf(design(name), model), { workers: 1 }))).toContain(claim);
  });
});
