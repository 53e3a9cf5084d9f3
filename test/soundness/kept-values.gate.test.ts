import { expect, test } from "vitest";
import { present } from "../../src/core/base/present.js";
import { check, compile } from "../../src/index.js";
import { modelOf } from "../support/spec.js";

const HEAD = `spec T
  const N = 2
  var x: 0..2 = 0
  var y: 0..2 = 0
  invariant Zero: y == 0
  def f = [i in 0..2: (x + i) mod 3]
  def s = {x}
  action Tick { x := (x + 1) mod 3 }
  def grows(v) = v' >= v
  def outer(v) = grows(v + 1)
  def named(v) = let w = v: w' >= w
  def first((a, _)) = a' >= a
  def above(a, b) = a' >= b'
  def natural(v) = always v >= 0
  def below(n) = always x <= n
  def delta = x' - x
`;

function warningsOf(claim: string): readonly string[] {
  const text = HEAD + claim;
  return compile(text).diagnostics.map(({ code, span }) => `${code} ${text.slice(span?.start, span?.end)}`);
}

test.each([
  "step invariant I: forall p in 0..2: let c = f[p]: c' >= c",
  "step invariant I: let c = x + 1: c' >= c",
  "step invariant I: let c = f: c[0]' >= c[0]",
  "step invariant I: let a = x: let c = a: c' >= c",
  "step invariant I: let c = x: c >= 0 and grows(c)",
  "step invariant I: let c = x: c >= 0 and outer(c)",
  "step invariant I: let c = (x, 1): c != (0, 0) and first(c)",
  "step invariant I: named(x)",
  "step invariant I: let c = x: (c + y)' >= c + y",
  "step invariant I: let c = x: (c, y)' == (c, y)",
  "step invariant I: let c = f: c[y]' >= c[y]",
  "step invariant I: let c = x: c >= 0 and grows(c + y)",
  "property I: let c = x: c == 0 and (c == 2 ~> y == 1)",
  "property I: always (let c = x: c' >= c)",
  "property I: let c = x: c == 0 and always c < 2",
  "property I: let c = 1 - x: c == 1 and natural(c)",
])("the repair of W0106 uncovers the failure of %s", async (claim) => {
  const text = HEAD + claim;
  const { diagnostics } = compile(text);
  expect(diagnostics.map(({ code }) => code)).toEqual(["W0106"]);
  const { span, hint = "" } = present(diagnostics[0]);
  const repaired = text.slice(0, span?.start) + /^write `(.+?)`/.exec(hint)?.[1] + text.slice(span?.end);
  expect(compile(repaired).diagnostics).toEqual([]);
  const statusOf = async (spec: string) => (await check(modelOf(spec), { engine: "reference" })).status;
  expect([await statusOf(text), await statusOf(repaired)]).toEqual(["incomplete", "fails"]);
});

test.each([
  ["step invariant I: let (a, _) = (x, 1): a' >= a", "W0106 a"],
  ["step invariant I: match x { 0: true, n: n' >= n }", "W0106 n"],
  ["step invariant I: forall m in s when m > 0: m' in s", "W0106 m"],
  ["step invariant I: sum(m' for m in s) >= x", "W0106 m"],
  ["step invariant I: let n = x': n' >= x", "W0106 n"],
  ["step invariant I: let c = x: above(x, c)", "W0106 c"],
  ["step invariant I: forall p in 0..2: f[p'] >= f[p]", "W0106 p'"],
  ["def total(v) = (v + y)' >= v + y  step invariant I: total(x)", "W0106 v"],
  ["step invariant I: x + N' >= x", "W0106 N'"],
  ["step invariant I: grows(x) and grows(N)", "W0106 N"],
  ["fairness weak(p in 0..1): Tick when p' == x  invariant I: true", "W0106 p'"],
  ["property I: let d = x' - x: always (d >= 0)", "W0107 x' - x"],
  ["property I: let d = delta: always (d > 0 or x' == x)", "W0107 delta"],
  ["property I: let n = x': always n >= x", "W0107 x'"],
  ["property I: let d = delta: let up = d > 0: up ~> x == 0", "W0107 delta"],
  ["property I: let (a, b) = (x, x'): always b >= a", "W0107 (x, x')"],
  ["property I: match delta { d: eventually d < 0 }", "W0107 delta"],
  ["property I: forall d in {delta}: always d >= 0", "W0107 {delta}"],
  ["property I: let d = delta: natural(d)", "W0107 delta"],
  ["property I: always (let d = delta: eventually d > 0)", "W0107 delta"],
  ["def all = let d = delta: always d >= 0  property I: all", "W0107 delta"],
])("%s gets %s", (claim, expected) => expect(warningsOf(claim)).toEqual([expected]));

test.each([
  "step invariant I: grows(x) and outer(x) and first((x, 1)) and above(x, 0) and (enabled Tick)'",
  "step invariant I: let k = x: f[k]' >= f[k] and (x >= k)' and grows(f[k])",
  "property I: always (let d = delta: d >= 0) and natural(delta)",
  "property I: always (forall m in s' \\ s: eventually x == m)",
  "property I: let d = x' - x: always (x' - x == d)",
  "step invariant I: let old = x: (x - old)' <= 1 and (y <= old)' and y' + old >= 0",
  "step invariant I: let all = s: forall m in all: let k = m: grows(y - k)",
  "property I: forall m in s: m > 0 ~> y == m",
  "property I: let n = x': below(n)",
  "property I: let n = x: always x >= n",
  "property I: let d = delta: d > 0 => eventually x == 2",
])("%s gets no warning", (claim) => expect(warningsOf(claim)).toEqual([]));
