import { expect, test } from "vitest";
import { CompiledSearch } from "../../../src/check/compiled-search.js";
import type { InternalOptions } from "../../../src/check/options.js";
import { checkTemporalClaims } from "../../../src/check/temporal/check-temporal.js";
import { EarlyRefutation, refutable } from "../../../src/check/temporal/early-refutation.js";
import { inTimeSlices } from "../../../src/core/contracts/time-slices.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { programOf } from "../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../src/core/language/model.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { compileModel } from "../../../src/speed/compiler/compile.js";
import { useCountingClock } from "../../support/clock.js";
import { diskIfForced } from "../../support/forced-archive.js";
import { textOf } from "../../support/models.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

useSmallBatches();

const LARGE = `spec Large
const N = 9
var digit: 1..N -> 0..9 = [k in 1..N: 0]
var turn: 1..2 = 1
var served: bool = false
action Count(i in 1..N) { when digit[i] < 9  digit[i] := digit[i] + 1 }
fair action Pass { turn := 3 - turn }
fair action Serve { when turn == 2 and not served  served := true }
property Served: eventually served`;

test("a search of 10^9 states ends soon if a behaviour violates a property", async () => {
  const { claims, counts, cut, status, exact } = await check(modelOf(LARGE));
  expect({ status, exact, cut }).toEqual({ status: "fails", exact: false, cut: undefined });
  expect(claims.map(({ name, status: found, trace }) => [name, found, trace?.states.length])).toEqual([
    ["deadlock", "undecided", undefined],
    ["Served", "fails", 2],
  ]);
  // The search pauses at a fixed state, so the counts do not depend on the machine.
  expect(counts).toMatchObject({ states: 134_852, steps: 673_003, depth: 11 });
});

/** Returns the status of each temporal claim, decided with a first pause after `firstPause` states. */
async function decide(model: Model, firstPause: number) {
  const engine = interpret(model, []);
  const claims = refutable(model, [...model.claims.keys()]);
  const options = { retainStates: true, continueAfterViolation: true, ...diskIfForced() };
  const search = new CompiledSearch(engine, compileModel(programOf(model), []), options);
  const early = new EarlyRefutation(engine, search, claims, () => false, firstPause);
  await inTimeSlices(early, () => {});
  const { outcomes } = await checkTemporalClaims(engine, search, claims, { early, progress: () => {} });
  const names = [...outcomes].map(([claim, { status }]) => [model.claims[claim]?.name, status] as const);
  return { isEarly: early.refutation !== undefined, outcomes: names };
}

const FILES = [
  "bakery_bounded",
  "dijkstra",
  "peterson_buffers",
  "philosophers",
  "replicas",
  "termination",
  "two_phase_commit",
  "broken/dijkstra_lost_wakeup",
  "broken/gossip_unfair",
].map((name) => `specs/${name}.steps`);

test.each(FILES)("%s: the verdicts are the same if claims are examined while the search goes on", async (file) => {
  const [name] = compile(textOf(file)).models;
  const model = modelOf(textOf(file), name);
  const names = refutable(model, [...model.claims.keys()]).map((claim) => model.claims[claim]?.name ?? "");
  const { claims } = await check(model, { claims: names, continue: true });
  const expected = new Map(claims.map((claim) => [claim.name, claim.status]));
  const { outcomes, isEarly } = await decide(model, 4);
  expect(outcomes).toEqual(outcomes.map(([claim]) => [claim, expected.get(claim ?? "")]));
  expect(outcomes.some(([, status]) => status === "fails")).toBe(names.some((name) => expected.get(name) === "fails"));
  if (!isEarly) expect(outcomes).toHaveLength(names.length);
});

test("a check can be stopped while claims are examined", async () => {
  const model = modelOf(LARGE.replace("eventually served", "always (turn == 1 => eventually turn == 2)"));
  useCountingClock(1);
  for (const seconds of [0.5, 0.7, 0.9]) {
    const result = await check(model, { seconds });
    expect([result.status, result.cut?.kind]).toEqual(["incomplete", "time"]);
    expect(result.seconds).toBeLessThan(seconds + 0.1);
    expect(result.counts.states).toBeLessThan(1_000_000);
  }
});

/** An infinite symmetric spec whose sequence becomes empty after so many steps. */
const emptiedAfter = (steps: number, claims: string): string => `spec S
type A = symmetric 3
var f: A -> int = [i in A: 0]
var q: seq of bool = [true]
action Up(a in A) { f[a] := f[a] + 1  if f[a] == ${steps} { q := [] } }
${claims}`;

test.each([
  [20, "", "fails", 0],
  [1, "", "fails", 0],
  [1, "always", "undecided", 1],
])("a property with an error after %i steps ends an infinite symmetric search", async (steps, when, status, faults) => {
  const model = modelOf(emptiedAfter(steps, `property P: ${when} (head(q) => always (forall p in A: f[p] < 2))`));
  const result = await check(model, { maxStates: 1_000_000 });
  expect([result.status, result.cut, result.faults.length]).toEqual(["fails", undefined, faults]);
  expect(result.claims.find(({ name }) => name === "P")?.status).toBe(status);
});

test("a stopped search of orbits keeps its violation if a mapping has an error", async () => {
  const claims = `const N = 2
invariant Small: forall p in A: f[p] < 5
refines Mutex from "mutex.steps" with { inside = {i in 1..2: not head(q)} }`;
  const controller = new AbortController();
  const options: InternalOptions = {
    continue: true,
    signal: controller.signal,
    onProgress: ({ depth }) => depth > 12 && controller.abort(),
    maxLookMs: Number.POSITIVE_INFINITY,
  };
  const result = await check(modelOf(emptiedAfter(8, claims)), options);
  expect(result.symmetry).toMatchObject({ permutations: 6, unreduced: undefined });
  expect(result.claims.find(({ name }) => name === "Small")?.status).toBe("fails");
  expect(result.faults).toHaveLength(1);
});
