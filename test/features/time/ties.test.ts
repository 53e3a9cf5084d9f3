import { describe, expect, it } from "vitest";
import { checkClaims } from "../../../src/check/check-claims.js";
import { present } from "../../../src/core/base/present.js";
import type { Model } from "../../../src/core/language/model.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { withOpenTies } from "../../../src/features/time/open-ties.js";
import { modelOf } from "../../support/spec.js";
import { checked } from "./support.js";

const HEAD = "spec T  var t: time = now  var u: time = now  var n: 0..3 = 0  done when true\n";
const opened = (rest: string) => withOpenTies(present(modelOf(HEAD + rest).time).original);

describe("a spec is closed", () => {
  it.each([
    ["action A { when now >= t and now <= u + 1 and now == u  n := 1 }", true],
    ["action A { when not now < t  n := 1 }", true],
    ["action A within 1 { when now >= t  n := 1 }  action B { t := now + 2 }", true],
    ["action A within 1 { when now >= t  t := u }", true],
    ["action A { assert now <= t + 1 }", true],
    ["action A { when now > t  n := 1 }", false],
    ["action A { when now != t  n := 1 }", false],
    ["action A { when not now >= t  n := 1 }", false],
    ["action A { if now >= t { n := 1 } }", false],
    ["action A(i in 0..1 when now < t + i) { n := 1 }", false],
    ["action A { assert now <= t or now >= t + 1 }", false],
    ["constraint C: now < t + 3", false],
    ["action A within 1 { when now <= t  n := 1 }", false],
    ["channel c of bool, delay 1  action A { when now <= t  receive _ from c }", false],
    // Each of these can disable A for a fraction of a tick, which restarts its count.
    ["action A within 1 { when now >= t  n := 1 }  action B { t := u }", false],
    ["action A within 1 { when now >= t or now >= u  n := 1 }  action B { t := now + 2 }", false],
    ["action A within 1 { when now >= t + n  t := now }  action B { n := 1 }", false],
    ["process P { p: skip }  action A within 1 { when P at p or now >= t  n := 1 }", false],
    // Only instants between ticks reach the error.
    ["action A { when now <= t or now >= t + 1 or 1 div n > 0 }", false],
    ["action A { when not (now > t and now < t + 1 and 1 div n > 0) }", false],
    ["action A { when forall i in {k in 0..1: now < t + k}: 1 div n > 0 }", false],
    ["action A { when forall i in {k in 0..1: now < t + k}: n > i }", true],
    ["action A { when now >= t or now >= u or 1 div n > 0 }", true],
    ["action A { when now <= t or now >= t + 1 or n > 0 }", true],
    ["var v: time? = none  action A { when now >= t or v != none and now >= v  v := now }", true],
  ])("%s: %s", (steps, isClosed) => {
    expect(opened(steps)?.closed !== undefined).toBe(isClosed);
  });

  it.each([
    ["now >= due[i].at + max(i, 2)", true],
    ["now >= max(due[i].at, now - 2)", true],
    ["isPast(due[i].at)", true],
    ["now >= min(due[j].at for j in 1..2)", false],
    ["now >= min(r.at for r in range(due))", false],
    ["now >= min(timer(1).at, timer(2).at)", false],
    ["now >= timer(i).at + timer(i).extra", false],
    ["now >= endOf(due[i])", false],
    ["now >= firstOf(due)", false],
  ])("if other steps store only `now`, and a bounded one waits for %s: %s", (guard, isClosed) => {
    const steps = `type Timer = {at: time, extra: 0..1}  var due: 1..2 -> Timer = [_: {at: now, extra: 0}]
      def isPast(x) = now >= x  def timer(j) = due[j]
      def endOf(x: Timer) = x.at + x.extra  def firstOf(f: 1..2 -> Timer) = min(f[1].at, f[2].at)
      action Set(i in 1..2) { due[i].at := now + 1 }  action Extend(i in 1..2) { due[i].extra := 1 }
      action A(i in 1..2) within 1 { when ${guard}  n := 1 }`;
    expect(opened(steps)?.closed !== undefined).toBe(isClosed);
  });

  it.each([
    ["now <= t + 1", true],
    ["not (now < t and now < u)", true],
    ["now <= t or now <= u", true],
    ["size({i in 0..1: now < t + i}) <= 1", true],
    ["now >= t => deadline of A <= t + 1", true],
    ["now <= t or now >= t + 1", false],
    ["now == t or now == u + 1", false],
    ["exists i in 0..1: now == t + i", false],
    ["forall i, j in {k in 0..1: now != t + k}: i == j", false],
    ["forall i, j in {k in 0..1: now < t + k}: i == j", true],
    ["forall i in {k in 0..1: now < t + k}: 1 div n > 0", true],
    ["exists i in {k in 0..1: now >= t + k}: 1 div n > 0", true],
    ["size({i in 0..1: now < t + i or now > u}) <= 1", false],
    ["min(now - t, 3) <= 3", false],
    ["{t, now - 1, now} == {now - 1, now}", false],
    ["now > t and now < t + 1 and 1 div n > 0 or n == 0", false],
    ["now <= t or now < t + 1 and 1 div n > 0 or n == 0", false],
    ["now < t and 1 div n > 0 or n == 0", true],
    ["forall i in 0..1: n == 0 => now > t and now < u and 1 div i > 0", true],
    ["enabled A or now <= u", false],
    ["deadline of A != none or now <= u", false],
  ])("for the invariant %s: %s", (claim, isClosed) => {
    expect(opened(`action A within 1 { when now >= t  n := 1 }  invariant I: ${claim}`)?.closed?.length).toBe(
      Number(isClosed),
    );
  });
});

it("a spec is not closed if other constants allow an error between ticks", () => {
  const text = `${HEAD}const N = 2  type Node = 1..N  var up: 1..2 -> bool = [_: true]
    action A(k in Node) { when now <= t or now >= u or up[k]  n := 1 }`;
  const closedFor = (every: string[]) => withOpenTies(compile(text, { every }).model?.proof?.written as Model)?.closed;
  expect([closedFor([]), closedFor(["N"])]).toEqual([[], undefined]);
});

it.each([
  ["n := min(now - t, 3)"],
  ["n := if now >= t then 1 else 0"],
  ["let isLate = now >= t  when not isLate  n := 1"],
])("no rule for ties covers `%s`", (body) => {
  expect(opened(`action A { ${body} }`)).toBeUndefined();
});

it("open ties restart the count of a step that may be disabled for a fraction of a tick", async () => {
  const { model } = present(
    opened(`action Plan { when n == 0 and now <= u + 1  u := now + 1  n := 1 }
      action Move { when n == 1 and now >= u  t := u  n := 2 }
      action Fire within 2 { when n < 3 and now >= t  n := 3 }
      var start: time = now
      invariant I: n < 3 => now <= start + 2`),
  );
  expect((await checkClaims(model, { engine: "reference" })).status).toBe("fails");
});

describe("the count of `within` is no change of the state", () => {
  it.each([
    [
      "var on: bool = false  process B within 2 { b: on := true  goto b }  property P: always eventually taken B",
      "fails",
    ],
    [
      "var on: bool = false  action A within 2 { on := not on }  action B { on := not on }\n" +
        "step invariant S: on' != on => taken A",
      "holds",
    ],
    [
      "var x: 0..1 = 0  fair process P within 2 { l: either { goto l } or { x := 1 } }  property E: eventually x == 1",
      "holds",
    ],
    [
      "var x: 0..1 = 0  var t: time = now  action Go within 1 { when x == 0  x := 1 }  action Idle within 2 { skip }\n" +
        "property P: always (x == 0 and now >= t + 1 => x' == 1)",
      "holds",
    ],
    [
      "type Node = 1..3  def pair(a: Node, b: Node) = {a, b}  var woken: set of 1..4 = {}  done when true\n" +
        "action Wake(i in pair(3, 3 + 1)) within 2 { woken += {i} }  property P: eventually size(woken) == 2",
      "holds",
    ],
  ])("%s", async (text, status) => {
    expect((await checked(`spec T  ${text}`)).status).toBe(status);
  });
});
