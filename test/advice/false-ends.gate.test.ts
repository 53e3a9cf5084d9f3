import { describe, expect, test } from "vitest";
import { endVariant } from "../../src/doubts/false-ends/false-ends.js";
import { applyEdits } from "../../src/engine/crash-caveat.js";
import { type CheckOptions, type CheckResult, check } from "../../src/index.js";
import { strictStatusOf } from "../../src/report/remarks/levels.js";
import { modelOf } from "../support/spec.js";

const CODE = "ends while done when is false";

const ORDERS = `channel orders of 1..2 max 2
var busy: bool = false
var shipped: set of 1..2 = {}
process Client(c in 1..2) { order: send c to orders }
action Ship { when not busy  receive c from orders  busy := true  shipped := shipped union {c} }
done when shipped == {1, 2}`;
const RELEASE = ["busy := true", ""] as const;

const COUNTER = `var n: 0..2 = 0
process P(i in 1..2) { var t: 0..2 = 0  read: t := n  write: n := t + 1 }
done when n == 2`;
const ATOMIC = ["write:", ""] as const;

/** Each spec has a false end, unless one text is replaced by another. */
const BUGS: Record<string, readonly [spec: string, repair: readonly [string, string]]> = {
  "a stuck action": [ORDERS, RELEASE],
  "an action with parameters": [ORDERS.replace("Ship {", "Ship(w in 1..2, v in 1..2) {"), RELEASE],
  "a lost update": [COUNTER, ATOMIC],
  "a condition of several lines": [COUNTER.replace("n == 2", "(n > 1) // both\n  <=> (n < 3)"), ATOMIC],
  "a taken name": [`${COUNTER}\ninvariant Finished: n <= 2`, ATOMIC],
  "a condition on locals": [COUNTER.replace("n == 2", "P(1).t != P(2).t"), ATOMIC],
  "members in parentheses": [COUNTER.replace("i in 1..2", "i in ({1} union {2}) intersect (1..3)"), ATOMIC],
  "patterns as parameters": [
    ORDERS.replace("Ship {", "Ship((a, b) in {(1, 2)}) {").replace("c in 1..2) { order:", "c in {1, 2}) { order:"),
    RELEASE,
  ],
  symmetry: [`type T = symmetric 2\n${COUNTER.replace("i in 1..2", "i in T")}`, ATOMIC],
  "a process without members": [`${COUNTER}\nprocess Q(i in 1..0) { idle: n := 0  goto idle }`, ATOMIC],
  "a crash": [
    COUNTER.replace("t + 1 }", "t + 1\n on crash { when not lost  lost := true  goto read } }\nvar lost: bool = false"),
    ATOMIC,
  ],
  "a lossy channel": [
    `channel c of 1..1, lossy, max 1
    var n: 0..1 = 0
    process P { a: send 1 to c  n := 0 }
    done when n == 1 and c == []`,
    ["n := 0", "n := 1"],
  ],
  "store buffers": [
    `var n: 0..2 = 0
    process P(i in 1..2) { add: n += 1 }
    done when n == 2
    model m { memory tso }`,
    ["n += 1", "n := 2"],
  ],
  "an action under `memory`": [
    `var n: 0..3 = 0
    process P(i in 1..2) { add: n += 1 }
    action Reset { when n == 3  n := 0 }
    done when n == 2
    model m { memory sequential }`,
    ["n += 1", "n := 2"],
  ],
  "a linearizable object": [
    `var n: 0..2 = 0
    procedure add() { step: n := min({n + 1, 1}) }
    process P(i in 1..2) { start: add() }
    linearizable Adds from m: 0..2 = 0 { add() becomes m + 1 }
    done when n == 2`,
    ["n + 1, 1", "n + 1, 2"],
  ],
  "renumbered stamps": [
    `var clock: int = 0
    var seen: bool = false
    process P { run: either { clock += 1  goto run } or { seen := false } }
    done when seen`,
    ["seen := false", "seen := true"],
  ],
};

function checkText(text: string, options: CheckOptions = {}): Promise<CheckResult> {
  return check(modelOf(`spec S\n${text}`, /model (\w+)/.exec(text)?.[1]), options);
}

function listEnds(result: CheckResult) {
  return result.remarks.filter(({ code }) => code === CODE || code === "end undecided");
}

describe.each(Object.entries(BUGS))("%s", (_, [buggy, [wrong, right]]) => {
  const options: CheckOptions[] = [{}, { engine: "reference" }, { reduce: true }, { claims: [] }];
  test.each(options)("gets a caveat only while it has the bug, with %o", async (each) => {
    const result = await checkText(buggy, each);
    expect([result.status, result.claims[0]?.status]).toEqual(["holds", "holds"]);
    const ends = listEnds(result);
    expect(ends).toMatchObject([{ code: CODE, claims: ["deadlock"], evidence: { claims: [{ status: "fails" }] } }]);
    expect(strictStatusOf(ends)).toBe("holds");
    const repaired = await checkText(buggy.replace(wrong, right), each);
    expect([repaired.status, listEnds(repaired)]).toEqual(["holds", []]);
  });

  test("fails the advised claim only while it has the bug", async () => {
    const repair = listEnds(await checkText(buggy))[0]?.repair;
    const obeyed = applyEdits(`spec S\n${buggy}`, repair?.edits ?? []).slice("spec S\n".length);
    expect(repair?.advice).toContain(`\`${obeyed.slice(buggy.length).trim()}\``);
    expect((await checkText(obeyed)).claims.at(-1)?.status).toBe("fails");
    expect((await checkText(obeyed.replace(wrong, right))).status).toBe("holds");
  });
});

test("a state with an enabled action is no end", async () => {
  expect(
    listEnds(await checkText(`${COUNTER}\naction Correct { when n == 1 and P(1) at done and P(2) at done  n := 2 }`)),
  ).toEqual([]);
});

test("an error of the condition at such an end is shown, and changes no status", async () => {
  const result = await checkText(COUNTER.replace("n == 2", "2 div (n - 1) == 2"));
  expect(result.status).toBe("holds");
  expect(listEnds(result)).toMatchObject([{ code: CODE, evidence: { faults: [{ during: "done when" }] } }]);
});

test("a constraint that cuts off other runs hides no end, and leaves none open", async () => {
  const bounded = `${COUNTER}\nvar k: 0..3 = 0\naction Up { when k < 3 and n == 0  k += 1 }\nconstraint Few: k < 2`;
  expect(listEnds(await checkText(bounded))).toMatchObject([{ code: CODE }]);
  expect(listEnds(await checkText(bounded.replace(...ATOMIC)))).toEqual([]);
});

test("a model that lists its claims is told to list the new one", async () => {
  const result = await checkText(`${COUNTER}\ninvariant Small: n <= 2\nmodel m { holds Small }`);
  expect(listEnds(result)[0]?.repair?.advice).toContain("list Finished in the model");
});

test("a search that is cut off shows an end that it has passed", async () => {
  const text = `var n: 0..999 = 0\nprocess P { a: either { n += 1  when n < 999  goto a } or { skip } }\ndone when n > 5`;
  expect(listEnds(await checkText(text, { maxStates: 100 }))).toMatchObject([{ code: CODE }]);
});

test.each([
  ["n < 16", [{ code: CODE }]],
  ["n <= 16", []],
])("a large model with `done when %s`", async (condition, expected) => {
  const text = `var n: 0..16 = 0
  var bits: 1..17 -> bool = [_: false]
  process P {
    fill: either { pick i in 1..17 { when not bits[i]  bits[i] := true }  goto fill }
          or { n := min({16, size({j in 1..17: bits[j]})}) }
  }
  done when ${condition}`;
  const result = await checkText(text);
  expect(result.counts.states).toBeGreaterThan(100_000);
  expect(listEnds(result)).toMatchObject(expected);
});

test.each([
  ["29", CODE],
  ["30", "end undecided"],
])("a model beyond the budget of the search, with the total %s", async (total, code) => {
  const text = `var total: 0..30 = 0
  process P(i in 1..10) { a: total += 1  b: total += 1  c: total += 1 }
  done when total == ${total}`;
  const result = await checkText(text);
  expect([result.status, result.counts.states]).toEqual(["holds", 4 ** 10]);
  expect(listEnds(result)).toMatchObject([{ code }]);
});

test.each([
  ["no process", "var n: 0..1 = 0\naction A { when n == 0  n := 1 }\ndone when n == 1"],
  ["no `done when`", COUNTER.replace("done when n == 2", "")],
  ["`done when true`", COUNTER.replace("n == 2", "true")],
  ["a condition that the end implies", COUNTER.replace("n == 2", "n == 2 or forall i in 1..2: P(i) at done")],
  ["a process that never ends", `${COUNTER}\nprocess Server { serve: when n == 2  n := 0  goto serve }`],
])("a spec with %s needs no further search", (_, text) => {
  expect(endVariant(modelOf(`spec S\n${text}`))).toBeUndefined();
});
