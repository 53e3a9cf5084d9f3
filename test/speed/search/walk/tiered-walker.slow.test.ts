import { afterEach, describe, expect, test, vi } from "vitest";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { requireShortcuts } from "../../../support/shortcuts.js";
import { ReadyThreads } from "../../../support/threads.js";
import { modelOf } from "../../../tla/packed/modules.js";
import { expectWalksOfInterpreter, specWith } from "./tiered-walker.js";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

describe("interned code has the walks of the interpreter", () => {
  test.each([
    ["a false invariant", "FALSE", "INVARIANT Other"],
    ["a false claim about steps", "FALSE", "PROPERTY Steps"],
    ["an error in a claim", "FALSE", "INVARIANT Known"],
    ["an error in an action", "x = 9 /\\ Note(log[9])", ""],
    ["a wide choice", String.raw`x = 5 /\ \E v \in 1..1000 : Note(v % 7)`, ""],
    [
      "a wide choice after steps outside a constraint",
      String.raw`x = 7 /\ \E v \in x..999 : Note(v % 10)`,
      "CONSTRAINT Other",
    ],
    ["a wide set for each process", String.raw`\E p \in 3..4 : x = p /\ x' \in Wide[p] /\ log' = log`, ""],
    ["a number of 32 bits", String.raw`x = 5 /\ x' = x /\ log' = <<[at |-> {1}, n |-> x * 400000000]>>`, ""],
  ])("and leaves %s to the evaluator", (_, action, config) => {
    const definitions = String.raw`Wide == [p \in 3..4 |-> 1..(100 * p)] `;
    const { lowered, left } = expectWalksOfInterpreter(modelOf(definitions + specWith(action), config));
    expect(lowered).toBeGreaterThan(200);
    expect(left).toBeGreaterThan(0);
  });
});

describe("a simulation", () => {
  const model = () => modelOf(specWith(String.raw`x = 10 /\ \E v \in 1..1000 : Note(v % 10)`), "INVARIANT Other");

  test("moves in the middle, and has the result of the evaluator with any number of workers", async () => {
    const options = { seed: 3, runs: 8000, steps: 12, mix: true };
    vi.stubEnv("EVERYSTEP_OFF", "interning");
    const expected = await simulate(model(), options);
    vi.unstubAllEnvs();
    requireShortcuts(["interned walks", "walks ahead"]);
    expect(expected.endings.violation).toBeGreaterThan(100);
    expect(await simulate(model(), { ...options, workers: 2, threads: new ReadyThreads() })).toEqual(expected);
  });
});
