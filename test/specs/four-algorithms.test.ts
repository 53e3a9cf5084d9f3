import { describe, expect, it } from "vitest";
import type { CompileOptions } from "../../src/core/language/compilation.js";
import { check } from "../../src/features/assembly/check.js";
import { readerFor, textOf } from "../support/models.js";
import { checkByReference } from "../support/reference-check.js";

/** Expects the same counts, verdicts and traces of both engines. Returns the number of states and one verdict. */
async function checkWithBoth(spec: string, claim: string, choice: CompileOptions) {
  const file = `specs/${spec}.steps`;
  const reference = await checkByReference(textOf(file), { name: file, read: readerFor(file), ...choice });
  const compiled = await check(reference.model, { engine: "generated", continue: true });

  expect(compiled.engine.name).toBe("generated");
  expect([...reference.faults, ...compiled.faults]).toEqual([]);
  expect(compiled.counts).toEqual(reference.counts);
  expect(compiled.claims).toEqual(reference.claims);

  const { status, trace } = reference.claims.find(({ name }) => name === claim) ?? expect.unreachable();
  return { states: reference.counts.states, status, stepsToFailure: trace && trace.states.length - 1 };
}

describe("Dijkstra's mutex", () => {
  it("lets at most one process in", async () => {
    // This model also has a lasso, in which a process starves.
    const found = await checkWithBoth("dijkstra", "MutualExclusion", { model: "two" });
    expect(found).toEqual({ states: 410, status: "holds" });
  });

  it("lets two in if they do not check the other flags", async () => {
    const found = await checkWithBoth("broken/dijkstra_no_question", "MutualExclusion", { model: "two" });
    expect(found).toEqual({ states: 192, status: "fails", stepsToFailure: 11 });
  });
});

describe("the bakery", () => {
  it("serves every waiting process", async () => {
    const found = await checkWithBoth("bakery_bounded", "Served", { model: "two" });
    expect(found).toEqual({ states: 349, status: "holds" });
  });

  it("serves two at once without `choosing`", async () => {
    const found = await checkWithBoth("broken/bakery_no_choosing", "MutualExclusion", { model: "two" });
    expect(found).toEqual({ states: 840, status: "fails", stepsToFailure: 18 });
  });
});

describe("Lamport clocks", () => {
  // With two events for each process, the interpreter takes seconds.
  const oneEvent = { model: "two", constants: { Events: "1" } };

  it("respect causality", async () => {
    const found = await checkWithBoth("clocks", "ClockCondition", oneEvent);
    expect(found).toEqual({ states: 88, status: "holds" });
  });

  it("violate it if a receipt can have the time of its message", async () => {
    const found = await checkWithBoth("broken/clocks_same_time", "ClockCondition", oneEvent);
    expect(found).toEqual({ states: 88, status: "fails", stepsToFailure: 2 });
  });
});

describe("Byzantine generals", () => {
  it("withstand one traitor among four", async () => {
    const found = await checkWithBoth("byzantine", "IC2", { model: "four" });
    expect(found).toEqual({ states: 852, status: "holds" });
  });

  it("are misled by one traitor among three", async () => {
    const found = await checkWithBoth("byzantine", "IC2", { model: "three" });
    expect(found).toEqual({ states: 32, status: "fails", stepsToFailure: 4 });
  });
});
