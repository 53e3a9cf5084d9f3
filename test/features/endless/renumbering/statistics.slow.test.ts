import { describe, expect, it } from "vitest";
import { isResumable } from "../../../../src/check/outcome/unfinished.js";
import { strictStatusOfCheck } from "../../../../src/check/report/strict.js";
import { check } from "../../../../src/features/assembly/check.js";
import { byGroup } from "../../../support/remarks.js";
import { modelOf } from "../../../support/spec.js";

async function outcomeOf(text: string) {
  const result = await check(modelOf(`spec S\n${text}`));
  expect([result.status, isResumable(result)]).toEqual(["holds", false]);
  const remarks = byGroup(result).general.filter(({ code }) => code.includes("busy wait"));
  return [strictStatusOfCheck(result, []), ...remarks.map(({ code, level }) => `${code}: ${level}`)];
}

/** Two threads take two spin locks. The first one that thread `i` takes is `first`. */
const locks = (first: string, count: string, rest = ""): string => `var spins: int = 0
var worst: int = 0
var own: 1..2 -> int = [_: 0]
var lock: 1..2 -> {held: bool, spins: int, phase: 0..2} = [_: {held: false, spins: 0, phase: 0}]
process T(i in 1..2) {
  a: while lock[${first}].held { ${count} }  lock[${first}].held := true
  b: while lock[3 - ${first}].held { ${count} }  lock[3 - ${first}].held := true
  cs: lock[1].held := false  lock[2].held := false
}
invariant Counted: spins >= 0 and worst >= 0 and own[1] >= 0 and (T(1) at cs => lock[1].held)
${rest}`;

const OPEN = ["incomplete", "possible busy wait: open"];

describe.each([
  ["spins += 1", OPEN],
  ["own[i] += 1", OPEN],
  ["lock[i].spins += 1", OPEN],
  ["let next = spins + 1  spins := next  if spins > worst { worst := spins }  assert worst > 0", OPEN],
  ["lock[i].phase := (lock[i].phase + 1) mod 3", ["fails", "busy wait: doubt"]],
  ["spins := min(spins + 1, 3)", ["fails", "busy wait: doubt"]],
])("the statistic `%s`", (count, hang) => {
  it("hides no hang", async () => expect(await outcomeOf(locks("i", count))).toEqual(hang));
  it("leaves a right lock alone", async () => expect(await outcomeOf(locks("1", count))).toEqual(["holds"]));
});

it("a constraint on the count hides no hang", async () => {
  expect(await outcomeOf(locks("i", "spins += 1", "constraint Few: spins <= 3"))).toEqual(OPEN);
});

it.each([
  ["bounds its loop", "process P { w: while not go and n < 5 { n += 1 } }"],
  ["another process waits on", "process P { w: while not go { n += 1 } }  process Q { q: when n >= 4  go := true }"],
  [
    "belongs to a clock",
    "process C { t: n += 1  goto t }  process A { a: go := true }  process B { b: while not go { skip } }",
  ],
  ["belongs to a server", "process P { w: while not go { n += 1 } }  action Stop { when not go  go := true }"],
])("a count that %s is no hang", async (_, text) => {
  expect(await outcomeOf(`var go: bool = false  var n: int = 0  ${text}`)).toEqual(["holds"]);
});

it.each([
  ["a property reads", "n := (n + 1) mod 3", "property Round: always eventually n == 0", []],
  ["is no count", "pick k in 0..2 { n := k }", "invariant Small: n < 3", []],
  ["is its work", "n := (n + 1) mod 3", "invariant Small: n < 3", []],
])("a loop passes `--strict` if it keeps changing a bounded number that %s", async (_, body, claim, remarks) => {
  const text = `var on: bool = true  var n: 0..3 = 0  fair process P { w: while on { ${body} } }  ${claim}`;
  expect(await outcomeOf(text)).toEqual(["holds", ...remarks]);
});

it("a hang that is not ruled out qualifies the verdict", async () => {
  const lease = `var ready: bool = false
    process Waiter {
      var now: int = 0
      var deadline: int = 10
      wait: while not ready and now < deadline {
        for k in 1..2 { renew: deadline += 1 }
        for k in 1..2 { sleep: now += 1 }
      }
    }`;
  expect(await outcomeOf(lease)).toEqual(["holds", "busy wait undecided: caveat"]);
});
