import { describe, expect, it } from "vitest";
import { formatTimeScope } from "../../../src/core/contracts/remarks/time-scope.js";
import { check } from "../../../src/features/assembly/check.js";
import { modelOf } from "../../support/spec.js";
import { design, failing } from "./support.js";

/* The counts are those of twins that count down by hand. */

const [CONTINUOUS, HALVES, TICKS] = ["in continuous time", "in whole and half ticks", "within ticks"];

describe("a timed design", () => {
  it.each([
    ["breaker", "right", 60, HALVES],
    ["bucket", "two", 162, TICKS],
    ["fischer", "right", 103, HALVES],
    ["generals", "right", 9351, HALVES],
    ["heartbeat", "right", 133, HALVES],
    ["lease", "right", 2562, CONTINUOUS],
    ["pause", "right", 729, CONTINUOUS],
    ["pause", "fenced", 1493, CONTINUOUS],
    ["physical_clocks", "right", 23_948, TICKS],
    ["raft_lease", "right", 5533, CONTINUOUS],
    ["wrap", "right", 18_606, CONTINUOUS],
  ])("%s holds in its model %s", async (name, model, states, scope) => {
    const result = await check(modelOf(design(name), model), { workers: 1 });
    expect([result.status, (result.renumbering ?? result).counts.states]).toEqual(["holds", states]);
    expect(formatTimeScope(result)).toBe(scope);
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
