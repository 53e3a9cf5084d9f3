import { describe, expect, it } from "vitest";
import { listUnmet } from "../../../src/check/expectations.js";
import type { InternalOptions } from "../../../src/check/options.js";
import { present } from "../../../src/core/base/present.js";
import { formatTimeScope } from "../../../src/core/contracts/remarks/time-scope.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import { formatReport } from "../../../src/library-reports.js";
import { modelOf } from "../../support/spec.js";
import { compareWithUntimedTwin } from "./random/stuttering.js";
import { checked, design } from "./support.js";

const HEAD = "spec T  var t: time = now  var u: time = now  var n: 0..9 = 0  done when true\n";
/** Reaches `n == steps` by that many steps within one tick, each strictly later than the last. */
const squeezed = (
  steps: number,
) => `${HEAD}action Step { when n < ${steps} and now > u and now <= t + 1  u := now  n += 1 }
  invariant I: n < ${steps}\n`;

const compiled = (text: string, options?: InternalOptions) => checked(text, { engine: "generated", ...options });
const premiseOf = ({ remarks }: CheckResult) => remarks.find(({ evidence }) => evidence)?.evidence?.premise;

describe("a violation between ticks leaves its claim undecided", () => {
  it.each([
    [2, "half"],
    [3, "1/3 of"],
    [5, "1/6 of"],
  ])("if it needs %i steps in one tick", async (steps, length) => {
    const result = await compiled(squeezed(steps));
    expect([result.status, premiseOf(result)]).toEqual(["incomplete", `with ticks of ${length} the length`]);
  });

  it("if a false alarm of open ties is nearer", async () => {
    const result = await compiled(`${squeezed(3)}action Never { when now > t and now <= t  n := 9 }`);
    expect([result.status, premiseOf(result)]).toEqual(["incomplete", "with ticks of 1/3 of the length"]);
  });

  it.each([
    "now > u or 1 div (1 - n) > 0",
    "now <= u => 1 div (1 - n) > 0",
    "not (now <= u and 1 div (1 - n) > 0)",
    "if now > u then true else 1 div (1 - n) > 0",
    "exists i in 0..1: 1 div (1 - n * i) > 0 and now > u",
  ])("if a tie skips the error in `%s`", async (guard) => {
    const result = await compiled(`${HEAD}action A { when now > t and now < t + 1  u := now  n := 1 }
      action B { when n == 0 or now <= u  when ${guard} }`);
    expect([result.status, premiseOf(result)]).toEqual(["incomplete", "with ticks of half the length"]);
  });

  it.each([
    "invariant I: now > t and now < t + 1 and 1 div n > 0 or n == 0",
    "invariant I: (now <= t or now >= t + 1 or 1 div n > 0) => n == 0",
    "action A { assert now > t and now < t + 1 and 1 div n > 0 or n == 0 }",
    "action A { when forall i in {k in 0..1: now > t and now < t + 1}: 1 div n > 0 }",
    "action A { when forall i in {k in 0..1: now > t and now < t + 1}, j in 1..(1 div n): true }",
    "action A { when forall i in {j in {k in 0..1: now > t and now < t + 1}: 1 div n > 0}: true }",
    "action A { when exists i in {k in 0..1: if k == 0 then now == t or now == t + 1 else now > t and now < t + 1}: 1 div (1 - i) > 0 }",
    "invariant I: exists i in {k in 0..1: k == 1 or now > t and now < t + 1}: 1 div i > 0",
    "invariant I: now <= t + 1 => forall i, j in {k in 0..1: now != t + k}: i == j",
    "constraint C: now <= t or now >= t + 1 or 1 div n > 0  invariant I: n == 0",
    "action A { when now <= t + 1  u := now }  action B { when now == t + 1  assert {u, now - 1, now} == {now - 1, now} }",
  ])("in `%s`", async (rest) => {
    expect((await compiled(HEAD + rest)).status).toBe("incomplete");
  });

  it("behind an assertion that fails in all whole ticks", async () => {
    const text = `${HEAD}action A { when now <= t + 1  assert now > t and now < t + 1  n := 1 }  invariant I: n == 0`;
    expect((await compiled(text, { continue: true })).claims[1]).toMatchObject({ name: "I", status: "undecided" });
  });

  it("and the report gives each reason and each advice once", async () => {
    const result = await compiled(`${squeezed(2)}step invariant S: n' < 2  property P: always n < 9
      action C { when now > t + 2 and now < t + 3  n := 10 }`);
    const gaps = present(result.gaps);
    expect([gaps.length > 1, new Set(gaps.map(({ repair }) => repair)).size]).toEqual([true, 1]);
    expect(
      formatReport(result)
        .match(/^Incomplete.*/m)?.[0]
        .match(/half ticks do/g),
    ).toHaveLength(1);
  });

  it("if the earliest of two timers moves by a fraction of a tick, which restarts a count", async () => {
    const result = await compiled(`${HEAD}var due: 1..2 -> time = [1: now, 2: now + 9]
      action Arm { when n == 0 and now <= t + 1  due[2] := now + 1  n := 1 }
      action Cancel { when n == 1 and now == t + 1  due[1] := now + 9  n := 2 }
      action Fire within 2 { when n < 3 and now >= min(range(due))  n := 3 }
      action Look { when n == 2 and now == t + 3  assert now <= due[2] + 1 }`);
    expect([result.status, premiseOf(result)]).toEqual(["incomplete", "with ticks of half the length"]);
  });

  it.each(["debounce", "handover"])("in the design %s", async (name) => {
    const statusOf = async (model: string) => (await check(modelOf(design(name), model), { workers: 1 })).status;
    expect([await statusOf("right"), await statusOf("between")]).toEqual(["holds", "incomplete"]);
  });
});

describe("a verdict says which instants it covers", () => {
  it.each([
    ["action A { when now >= t + 1  n := 1 }  invariant I: n == 1 => now >= t + 1", "in continuous time"],
    ["action A { when now > t + 1  n := 1 }  invariant I: n == 1 => now > t", "in continuous time"],
    ["action A { when now > t and now <= t  n := 1 }  invariant I: n == 0", "in whole and half ticks"],
    ["action A within 1 { n := 1 }  property I: eventually n == 1", "in whole and half ticks"],
    ["action A { n := 1 }  step invariant I: n' >= n", "in whole and half ticks"],
    ["action A { n := min(now - t, 3) }  invariant I: n <= 3  model m { holds I within ticks }", "within ticks"],
  ])("%s", async (steps, scope) => {
    const result = await checked(HEAD + steps.replace("  model", "\nmodel"));
    expect([result.status, formatTimeScope(result, "I")]).toEqual(["holds", scope]);
    expect(formatReport(result)).toMatch(
      new RegExp(`no deadlock +holds in whole ticks.*I +holds ${scope}.*Holds ${scope}:`, "s"),
    );
  });
});

describe("if the search with half ticks does not end", () => {
  const AGES = `${HEAD}action A { when now > t + 20  t := now }  action B { when now > u + 20  u := now }\n`;

  it.each([
    ["a property", "property I: always t <= now"],
    ["a `reachable` that whole ticks miss", "reachable I: now < t"],
    ["an assertion", "action C { let isLate = now > t  assert isLate or now <= t }"],
  ])("%s is undecided, and the advice begins with the limit", async (_, claim) => {
    const result = await compiled(AGES + claim, { maxStates: 1000 });
    expect([result.status, result.exact]).toEqual(["incomplete", true]);
    expect(present(result.gaps)[0]?.repair).toMatch(/^To search on, raise --max-states.*Only if/);
  });

  it("deadlock alone holds in whole ticks", async () => {
    const result = await compiled(`${AGES}action C { n := min(now - t, 3) }`);
    expect([result.status, formatTimeScope(result)]).toEqual(["holds", "in whole ticks"]);
  });

  it("no provisional result holds", async () => {
    const statuses = new Set<string>();
    await compiled(squeezed(3), { onProvisional: ({ status }) => void statuses.add(status) });
    expect([...statuses]).toEqual(["incomplete"]);
  });
});

it.each([
  ["now > t and now < t + 1", "messages 1", "To search on, bound `numbers` too"],
  ["now >= t + 1 and now <= t", "messages 1", undefined],
  ["now > t and now < t", "messages 1, numbers 2", undefined],
])(
  "a model with bounds covers half ticks only at the numbers that it has searched: %s",
  async (guard, bounds, advice) => {
    const text = `spec T  var n: 0.. = 0  var seen: 0.. = 0  var t: time = now  var bad: bool = false  channel c of bool
    action Send { send true to c }
    action Raise { when seen == n  n += 1  t := now }
    action See { seen := n }
    action Between { when len(c) == 3 and ${guard}  bad := true }
    invariant I: not bad and seen <= n\nmodel m { bounded ${bounds} }`;
    expect((await compiled(text)).gaps?.[0]?.repair.split(".")[0]).toBe(advice);
  },
);

it("a model that expects a deadlock does not pass if half ticks break an assertion", async () => {
  const text = `spec T  var t: time = now  var isDone: bool = false
    action A { when not isDone  assert now <= t or now >= t + 1  isDone := true }\nmodel m { deadlock }`;
  const result = await checked(text, { continue: true });
  expect([result.status, result.claims[0]?.status]).toEqual(["fails", "fails"]);
  expect(listUnmet(result, present(modelOf(text, "m").chosen))).toEqual([expect.stringContaining("half ticks do")]);
});

it("a constraint that only half ticks leave gives no plain holds", async () => {
  const text = `${HEAD}action A { when now > t and now < t + 1 and n < 5  n += 1 }
    constraint Few: n < 2  invariant I: n < 4`;
  expect((await checked(text)).status).toBe("incomplete");
});

it("a verdict within one constraint does not rest on another, which only half ticks leave", async () => {
  const text = `${HEAD}action A { when now > t and now < t + 1 and n < 5  n += 1 }
    var k: 0..3 = 0  action K { when k < 3  k += 1 }
    constraint Early: k < 2  constraint Few: n < 2  invariant I: n < 4`;
  expect((await checked(text)).claims[1]?.status).toBe("undecided");
});

it.each([1, 2, 3])("`taken` and `fair` beside `within` have the verdicts of a twin without time: seed %i", (seed) =>
  compareWithUntimedTwin(seed, "generated"),
);
