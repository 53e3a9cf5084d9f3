import { describe, expect, it } from "vitest";
import { prepareWalkers } from "../../src/check/agenda/walks.js";
import { describeUnfinishedTest } from "../../src/check/report/advice/unfinished-test.js";
import { finish } from "../../src/check/simulation/simulate.js";
import { acceptsAnyTrace, compareModel } from "../../src/check/test-answer.js";
import { present } from "../../src/core/base/present.js";
import type { CheckResult } from "../../src/core/contracts/result.js";
import { check } from "../../src/features/assembly/check.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { seekEndlessRun } from "../../src/features/shared/endless-run.js";
import { modelOf } from "../support/spec.js";
import { test } from "./test-answer.js";

/** No variant decides this spec, because it keeps a history. */
const CACHE = `spec Cache  var db: 0.. = 0  var cache: int? = none  var read: int? = none  var served: seq of int = []
  action Write { db += 1  cache := none }
  action Miss { when cache == none and read == none  read := db }
  action Fill { when read != none  cache := read  read := none }
  action Get { when cache != none  served := append(served, cache) }
  invariant Fresh: cache == none or cache == db
  invariant Past: cache == none or cache <= db
  property Filled: eventually cache != none
  reachable Served: served != []\n`;

describe("the test of an endless spec", () => {
  it.each(["fails Fresh", "fails Fresh in 3 steps  holds Served", "fails Fresh  fails Filled"])(
    "passes, and leaves deadlock open: %s",
    async (lines) => {
      expect(await test(`${CACHE}model m { ${lines} }`)).toMatchObject({
        failures: [],
        undecided: ["deadlock", "errors"],
      });
    },
  );

  it.each([
    ["holds Fresh", "it fails in 3 steps"],
    ["fails Fresh in 2 steps", "it fails in 3 steps"],
    ["fails Served", "it holds"],
  ])("fails as soon as a trace contradicts it: %s", async (lines, message) => {
    expect((await test(`${CACHE}model m { ${lines} }`)).failures).toEqual([expect.stringContaining(message)]);
  });

  it("fails for a deadlock that it has met", async () => {
    const stuck = CACHE.replace("Write {", "Write { when served != [0]  ").replace(
      "Get { when",
      "Get { when served != [0] and",
    );
    expect((await test(`${stuck}model m { fails Fresh }`)).failures).toEqual([expect.stringContaining("no deadlock")]);
  });

  it.each(["fails Fresh  holds Past", "fails Fresh  fails Past", "fails Fresh  states 9", "holds Served"])(
    "goes on while an expectation is open: %s",
    async (lines) => {
      const stop = new AbortController();
      const onProgress = ({ states }: { states: number }) => states > 250_000 && stop.abort();
      const { result, model, tested, failures } = await test(`${CACHE}model m { ${lines} }`, {
        signal: stop.signal,
        onProgress,
      });
      expect(result.cut?.kind).toBe("interrupted");
      expect(failures).not.toEqual([]);
      expect(describeUnfinishedTest(result, model, tested).join("\n")).toMatch(
        /found so far: .*\nstill searching for a deadlock/,
      );
    },
  );
});

describe("the test of a finite spec", () => {
  it("finds a deadlock that lies far behind the expected failure", async () => {
    const { result, failures } = await test(`spec S  var n: int = 0  var bits: 0..15 = 0
      action Up { when n < 9000  n += 1 }  action Flip { when n < 9000  pick b in 0..15 { bits := b } }
      invariant Low: n < 3  model m { fails Low }`);
    expect([result.exact, failures]).toEqual([true, [expect.stringContaining("no deadlock")]]);
  });
});

describe("the test of a spec that wraps late", () => {
  it("finds its failed assertion", async () => {
    const { result, failures } = await test(`spec Midnight  var now: int = 0
      action Tick { now := (now + 1) mod (24 * 60 * 60)  assert now > 0 }
      invariant Early: now < 10  model careless { fails Early }`);
    expect([result.counts.states, result.faults.length, failures.length]).toEqual([86_400, 1, 1]);
  });

  it.each([
    ["n' = n + 1", "endless"],
    ["n' = (n + 1) % 2 ^ 30", "open"],
    ["LET Day == 24 * 60 * 60000 IN n' = IF n + 1 = Day THEN 0 ELSE n + 1", "open"],
    ["n' = Min(n + 1, Hours(9000))", "open"],
    ["\\E day \\in {86400000} : n + 1 < day /\\ n' = n + 1", "open"],
    ["\\E ms \\in {10, 20} : n' = n + IF ms > 90000000 THEN 2 ELSE 1", "endless"],
  ])("judges the step %s of TLA+", async (next, outlook) => {
    const text = `---- MODULE M ----\nEXTENDS Naturals\nVARIABLE n\nMin(a, b) == IF a < b THEN a ELSE b
Hours(h) == h * 60 * 60\nInit == n = 0\nNext == ${next}\n====`;
    const { model } = compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: "INIT Init NEXT Next" } });
    const runs = seekEndlessRun(prepareWalkers(present(model), {}), { work: 40_000, vain: 1 }, () => false);
    expect(await finish(runs)).toBe(outlook);
  });
});

it("a test with `done when true` searches for no deadlock", async () => {
  const text = `spec S  var n: 0..99 = 0  action Up { when n < 99  n += 1 }  done when true
    invariant Low: n < 3  model m { fails Low }`;
  const { result, model, tested } = await test(text, { maxStates: 9 });
  expect(describeUnfinishedTest(result, model, tested)).toEqual([
    "found so far: a violation of Low",
    "still searching for an error of the spec",
    "`everystep check` ends at the first violation",
  ]);
});

it("a test that finds its deadlock before memory is full leaves errors undecided", async () => {
  const { result, tested } = await test(
    "spec S  var n: 0..9 = 0  action Up { when n < 9  n += 1 }  model m { deadlock }",
  );
  expect(compareModel(result, tested).undecided).toEqual([]);
  expect(compareModel({ ...result, exact: false, cut: { kind: "memory" } }, tested).undecided).toEqual(["errors"]);
});

it("reports what a search knows in its pauses, for a check that is terminated later", async () => {
  const stop = new AbortController();
  const reports: CheckResult[] = [];
  const onKnown = (known: CheckResult) => reports.push(known) > 0 && known.claims[4]?.trace && stop.abort();
  await check(modelOf(`${CACHE}const N = 3`), { continue: true, signal: stop.signal, onKnown });
  const known = present(reports.at(-1));
  expect(known.constants).toEqual([{ name: "N", value: 3 }]);
  expect(known.claims.map(({ status }) => status)).toEqual(["undecided", "fails", "undecided", "undecided", "holds"]);
});

describe("a test with the searches for bugs", () => {
  /** Only a random run gets deep enough to break a claim. */
  const FLOOD = `spec Flood  channel link of 1..8, fifo  var age: 0..60 = 0
    action Send(m in 1..8) { send m to link  age := min(age + 1, 60) }
    invariant Young: age < 30  invariant Alive: age < 60\n`;

  it.each([
    ["fails Young", true],
    ["fails Young in 30 steps", false],
    ["holds Young  states 5", false],
  ])("is only for a model that expects no count: %s", (lines, isAccepted) => {
    expect(acceptsAnyTrace(modelOf(`${FLOOD}model m { ${lines} }`).chosen)).toBe(isAccepted);
  });
});
