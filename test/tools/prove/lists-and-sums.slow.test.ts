import { expect, test } from "vitest";
import type { Model } from "../../../src/core/language/model.js";
import { createCompiler } from "../../../src/features/assembly/steps/compile.js";
import { encode } from "../../../src/tools/prove/encode/encode.js";
import { LISTS } from "../../../src/tools/prove/encode/system.js";
import { compareEncoding } from "../../../src/tools/prove/guard/compare.js";
import { dischargedIn, provableClaims, refutedIn } from "./oracles.js";
import { testSolver } from "./support.js";

const solver = await testSolver();

/** Without a size, N stays symbolic. */
function modelOf(body: string, size?: number): Model {
  const compiler = createCompiler(`spec Long  const N = 3  type P = 1..N  done when true\n${body}`, {});
  const { model, diagnostics } = compiler({ every: size ? [] : ["N"], constants: { N: `${size ?? 3}` } });
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

const discharged = (model: Model) => dischargedIn(model, solver, provableClaims(model), LISTS);

const QUEUE = "var q: seq of int = []  action Put { q := append(q, len(q) + 1) }";
const COUNTS = "invariant I: forall i in domain(q): q[i] == i";
const BANK = "var b: P -> int = [_: 5]";

/** Each has `«wrong|right»`. Most wrong ones fail only with more elements than a sequence has room for. */
const TWINS = [
  `${QUEUE}  invariant I: forall x in q: x <= «40|len(q)»`,
  `${QUEUE}  action A { when len(q) > 40  q := [«2|1»] ++ tail(q) }  ${COUNTS}`,
  `${QUEUE}  action A { when len(q) > 40  q := q[1..35] ++ q[«37|36»..len(q)] }  ${COUNTS}`,
  `${QUEUE}  action A { when len(q) > 40  q[«39|len(q)»] := last(q) }  ${COUNTS}`,
  `${QUEUE}  action A { when len(q) > 40  q := [q[i] - «1|2» for i in 3..len(q)] }  ${COUNTS}`,
  `${QUEUE}  action A { q := [if x == 40 then «0|40» else x for x in q] }  ${COUNTS}`,
  `${QUEUE}  invariant I: q == [min(i, «40|len(q)») for i in domain(q)]`,
  `${QUEUE}  action A { when len(q) > 39  q := [q[«41|40»]] }`,
  `${QUEUE}  action A { when len(q) > 40  q := [q[i + 1] for i in 1..len(q) - «0|1»] }`,
  `${QUEUE}  var s: set of seq of int = {}  action A { when len(q) < «9|3»  s := s union {q} }
   invariant I: forall x in s: len(x) < 7`,
  "var q: seq of bool max N = []  action A { when len(q) «<=|<» N  q := append(q, true) }",
  `var r: {log: (seq of seq of int)?} = {log: none}
   action A { r.log := if r.log == none then [[0]] else append(r.log, append(last(r.log), 0)) }
   invariant I: r.log == none or (r.log != [] and forall i in domain(r.log): len(r.log[i]) <= «9|i»)`,
  `channel c of int, «fifo, lossy|fifo»  var n: 0.. = 0  action A { n := n + 1  send n to c }  action B { receive _ from c }
   invariant I: forall i in domain(c): c[i] == n - len(c) + i`,
  `${BANK}  action A(p, r in P) { let old = b[r]  b[p] := b[p] - 1  b[r] := «old|b[r]» + 1 }
   invariant I: sum(b[p] for p in P) == 5 * N`,
  `${BANK}  action A(p in «1|2»..N) { when N > 4  b[p] := b[p] - 1  b[5] := b[5] + 1 }
   invariant I: sum(b[p] for p in 2..N) == 5 * (N - 1)`,
  `${BANK}  var s: set of P = {}  var t: int = 0
   action A(p in P) { when «true|p not in s»  s := s union {p}  t := t + b[p] }
   invariant I: sum(b[p] for p in s) == t`,
  `${BANK}  var t: int = 0  action A { b := [p in P: b[p] + 1]  t := t + «min(N, 4)|N» }
   invariant I: sum(b[p] - 5 for p in P) == t`,
  `var f: P -> bool = [_: false]  action A(p in P) { f[p] := true }
   invariant I: sum(if f[p] then 2 else 0 for p in P) <= «8|2 * N»`,
  `var b: P -> int = [p in P: p]  action A { b := [p in P: «min|max»({b[r] for r in P})] }
   step invariant I: forall p in P: b'[p] >= b[p]`,
  `${BANK}  action A(p, r in P) { when «true|b[p] >= 25»  b[p] := b[p] - 25  b[r] := b[r] + 25 }
   invariant Total: sum(b[p] for p in P) == 5 * N  invariant Covered: forall p in P: b[p] >= 0
   invariant I: forall p in P: b[p] <= 5 * N`,
  `${BANK}  var seen: P -> int = [_: 0]  action A(p in P) { b[p] := b[p] + 1 }  action B { seen := b }
   invariant Behind: forall p in P: seen[p] <= b[p]
   invariant I: sum(seen[p] for p in P) <= sum(b[p] for p in «2|1»..N)`,
  `${BANK}  var t: int = 0  action A { t := sum(b[p + 1] for p in 1..N - «0|1») }`,
];

test.each(TWINS)("proves only the right one of %s", async (text) => {
  const [wrong = "", right = ""] = ["$1", "$2"].map((choice) => text.replace(/«(.*)\|(.*)»/, choice));
  const goal = text.includes("invariant") ? "I" : "errors";
  expect(await refutedIn(modelOf(wrong, 5), 600)).toContain(goal);
  expect(discharged(modelOf(wrong))).not.toContain(goal);
  expect(discharged(modelOf(right))).toContain(goal);
});

test.each([
  "q := tail(q) ++ q[2..3]",
  "q := if q == r then [1] else [x + head(r) for x in q]",
  "q := min({q, r, [1, 2]})",
  "q[len(r)] := sum(q[i] * i for i in domain(q))",
])("agrees with the interpreter on %s", (step) => {
  const body = `var q: seq of int = [1, 2, 3, 4]  var r: seq of int = [2]  action A { ${step} }  action B { r := q }`;
  const model = modelOf(body, 2);
  expect(compareEncoding(encode(model, { room: LISTS }), [], { solver }).difference).toBeUndefined();
});

test.each([
  "(fold a = 0 for x in q: a + a + x) > 0",
  "(fold a = 0 for x in q: let d = a: a + d) > 0",
  "sum(2000000000 * 2000000 for p in 1..1000) > 0",
  "[x for x in q when x > 1] == q",
  "exists s in powerset(P): sum(if p in s then b[p] else 0 for p in P) > 7",
])("refuses %s", (condition) => {
  const system = encode(modelOf(`${QUEUE}  ${BANK}  action A { when ${condition} }`), { room: LISTS });
  expect(() => system.steps(system.freshState("now"))).toThrow("cannot encode");
});
