import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import { toListedCheck } from "../../../src/check/report/remarks/remarks.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { OpenCheckpoint, saveCheckpoint } from "../../../src/node/checkpoint-file.js";
import type { CheckSettings } from "../../../src/node/saved-file-types.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import { useCountingClock } from "../../support/clock.js";
import { temporaryFolder } from "../../support/files.js";
import { seeded } from "../../support/mutations.js";
import { partialSpec } from "../../support/partial.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

/*
 * Errors that may depend on the order of symmetric values: a search of orbits that finds none is right, and one that does is
 * followed by a search of all states.
 */

useSmallBatches();

const engines = ["reference", "generated"] as const;
const all = { continue: true };

/** What a check reports of the spec, without what it says of the search. */
function summaryOf({ status, counts, claims, faults }: CheckResult) {
  return { status, depth: counts.depth, faults, claims: claims.map(({ name, status }) => [name, status]) };
}

const types = "spec S type A = symmetric 3 type B = symmetric 2";
const logs = "var log: A -> seq of 0..2 max 2 = [i in A: []]";
const write = "action Write(i in A, k in 0..2) { when len(log[i]) < 2  log[i] := append(log[i], k) }";
const spec = (...lines: string[]) => modelOf([types, ...lines, "done when true", "reachable Start: true"].join("\n"));

describe.each(engines)("with the %s engine", (engine) => {
  const checked = (model: ReturnType<typeof spec>, options: CheckOptions = {}) =>
    check(model, { ...all, engine, ...options });

  it.each([
    ["`if`", "invariant I: exists i in A: (if log[i] == [] then 0 else last(log[i])) == 0 or len(log[i]) > 0"],
    ["`and`", "invariant I: not exists i in A: log[i] != [] and last(log[i]) > 2"],
    ["`or`", "invariant I: forall i, j in A: log[i] == [] or log[j] == [] or last(log[i]) + head(log[j]) <= 4"],
    ["`=>`", "reachable R: exists i in A: forall j in A: log[j] != [] => last(log[j]) == 2 and i != j"],
    [
      "a definition",
      "def top(i: A) = if log[i] == [] then 0 else last(log[i])\ninvariant I: forall i in A: top(i) < 3",
    ],
    ["`max` of a range", "invariant I: forall i in A: range(log[i]) == {} or max(range(log[i])) < 3"],
    ["a position", "invariant I: forall i, j in A, k in domain(log[i]): k > len(log[j]) or log[i][k] + log[j][k] < 5"],
  ])("reduces a search in which %s rules the error out", async (_, claim) => {
    const model = spec(logs, write, claim);
    const [reduced, whole] = [await checked(model), await checked(model, { symmetry: false })];
    expect(reduced.symmetry).toMatchObject({ types: ["A"], unreduced: undefined });
    expect([whole.counts.states, reduced.counts.states]).toEqual([13 ** 3, 455]);
    expect(summaryOf(reduced)).toEqual(summaryOf(whole));
  });

  it.each([
    [
      "an option that `match` takes apart",
      [
        "var best: A -> {at: 0..1, by: B}? = [i in A: none]",
        "action Take(i in A, k in 0..1, j in B) { best[i] := {at: k, by: j} }",
        "invariant I: forall i in A: match best[i] { none: true, {at: k}: k < 2 and best[i].at == k }",
      ],
    ],
    [
      "a range that the text cannot leave",
      [
        "type M = Told(of: 0..1)",
        "var seen: set of A = {}",
        "var sent: set of M = {}",
        "action Tell(i in A, n in 0..1) { sent := sent union {Told(n)}  seen := seen union {i} }",
        "invariant I: forall i in A: i in seen => exists n in 0..1: Told(n) in sent",
      ],
    ],
    [
      "iterations that end the branch before one would fail",
      [logs, write, "action Cut { for i in A { when log[i] != []  log[i] := tail(log[i]) } }"],
    ],
    [
      "a full mailbox",
      [
        "var n: A -> 0..1 = [i in A: 0]",
        "channel net: A of 0..1 max 1",
        "action Ask(i in A) { for j in A \\ {i} { send n[i] + 1 to net[j] } }",
      ],
    ],
  ])("reduces a search with %s", async (_, lines) => {
    const model = spec(...lines);
    const [reduced, whole] = [await checked(model), await checked(model, { symmetry: false })];
    expect(reduced.symmetry?.unreduced).toBeUndefined();
    expect(reduced.counts.states).toBeLessThan(whole.counts.states);
    expect(summaryOf(reduced)).toEqual(summaryOf(whole));
  });

  it("only looks at the claims that are checked", async () => {
    const model = spec(logs, write, "invariant Bad: exists i in A: last(log[i]) == 0", "invariant Good: true");
    expect((await checked(model, { claims: ["Good"] })).symmetry?.unreduced).toBeUndefined();
    expect((await checked(model)).symmetry?.unreduced).toBe("because `last(log[i])` has an error");
  });

  const first = "action First(i in A) { when forall j in A: log[j] == []  log[i] := [1] }";
  const partial: readonly (readonly [string, readonly string[]])[] = [
    [
      "a claim, in one member, early",
      [logs, first, "invariant I: forall i in A: log[i] == [] or exists j in A: last(log[j]) == 1"],
    ],
    [
      "a claim, late",
      [logs, write, "reachable R: exists i in A: len(log[i]) == 2 and 2 div last(log[i]) == 1 and last(log[i]) == 2"],
    ],
    ["a guard", [logs, first, "action Go { when exists i in A: last(log[i]) == 1  log := [i in A: []] }"]],
    ["a statement", [logs, write, "action Go(i in A) { if exists j in A: last(log[j]) == 2 { log[i] := [] } }"]],
    ["an iteration", [logs, write, "action Go { for i in A { when len(log[i]) < 2  log[i] := tail(log[i]) } }"]],
    ["a constraint", [logs, write, "constraint C: forall i in A: len(log[i]) < 2 or exists j in A: last(log[j]) == 0"]],
    [
      "`enabled`",
      [logs, first, "action Go { when exists i in A: last(log[i]) == 1 }", "invariant I: enabled Go or true"],
    ],
  ];

  it.each(partial)("reports an error in %s as a search of all states does", async (_, lines) => {
    const model = spec(...lines);
    for (const mayContinue of [true, false]) {
      const options = { continue: mayContinue };
      const [found, whole] = [await checked(model, options), await checked(model, { ...options, symmetry: false })];
      expect(summaryOf(found)).toEqual(summaryOf(whole));
      expect(found.counts).toEqual(whole.counts);
    }
  });

  it("says what to write where only the order of elements rules the error out", async () => {
    const model = spec(
      "type M = Stop | Told(who: A)",
      logs,
      first,
      "invariant I: exists m in {Stop} union {Told(i) for i in A}: match m { Stop: true, Told(i): last(log[i]) == 0 }",
    );
    const { status, symmetry } = await checked(model);
    expect(status).toBe("holds");
    expect(symmetry?.unreduced).toBe(
      "because `last(log[i])` is an error for values that no state has (rule them out before it, with `and`, `=>` or `if`)",
    );
  });
});

it("goes on with the second search from its checkpoint", async () => {
  const model = modelOf(
    `spec S type A = symmetric 5 ${logs} ${write} done when true invariant I: exists i in A: last(log[i]) == 0`,
  );
  const path = join(temporaryFolder(), "a.saved");
  const asked: CheckSettings = {
    ...{ file: "a.steps", path: "/a.steps", digest: "", root: undefined, model: undefined, constants: [] },
    ...{ claims: undefined, continue: true, maxStates: undefined, maxDepth: undefined, symmetry: true },
  };
  const keep = (search: Snapshot, seconds: number): void => {
    expect(saveCheckpoint(path, { version: "1", asked, seconds }, search)).toBeUndefined();
  };
  useCountingClock(1);
  const interrupt = new AbortController();
  const keeper = { due: () => false, keep };
  const cut = await check(model, { ...all, keeper, signal: interrupt.signal, onProgress: () => interrupt.abort() });
  expect([cut.cut?.kind, cut.symmetry?.unreduced]).toEqual(["interrupted", "because `last(log[i])` has an error"]);
  const from = new OpenCheckpoint(path);
  const [resumed, whole] = [await check(model, { ...all, from }), await check(model, { ...all, symmetry: false })];
  from.close();
  expect([resumed.counts, resumed.symmetry]).toEqual([whole.counts, cut.symmetry]);
  expect(summaryOf(resumed)).toEqual(summaryOf(whole));
});

const SEED = Number(process.env.SEED ?? 1);
const SPECS = Number(process.env.SPECS ?? 60);

it(`${SPECS} random specs with possible and real errors come out as without reduction (seed ${SEED})`, async () => {
  let [reduced, again] = [0, 0];
  for (let seed = SEED; seed < SEED + SPECS; seed++) {
    const text = partialSpec(seeded(seed));
    const { model } = compile(text, { name: "random.steps" });
    if (model === undefined) continue;
    const whole = await check(model, { ...all, symmetry: false, maxStates: 150 });
    if (whole.cut !== undefined) continue;
    const [found, reference] = [await check(model, all), await check(model, { ...all, engine: "reference" })];
    const shown = `seed ${seed}\n${text}`;
    const { seconds: _, engine: __, ...plain } = toListedCheck(found);
    expect(toListedCheck(reference), shown).toMatchObject(plain);
    if (found.symmetry?.unreduced === undefined) reduced += 1;
    else again += 1;
    expect(outcome(found), shown).toEqual(outcome(whole));
  }
  expect(reduced).toBeGreaterThan(SPECS / 4);
  expect(again).toBeGreaterThan(SPECS / 10);
});

/** What is the same whichever state of an orbit is visited. */
function outcome({ status, counts, claims, faults }: CheckResult) {
  return {
    status,
    depth: counts.depth,
    claims: claims.map(({ name, status, trace }) => [name, status, trace?.states.length]),
    faults: faults.map(({ fault, trace }) => [fault.kind, fault.span, trace.states.length]),
  };
}
