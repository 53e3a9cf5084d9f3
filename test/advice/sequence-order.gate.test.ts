import { expect, it } from "vitest";
import { strictStatusOfCheck } from "../../src/check/report/strict.js";
import { present } from "../../src/core/base/present.js";
import { plain } from "../../src/core/report/style.js";
import { check } from "../../src/features/assembly/check.js";
import { compile } from "../../src/index.js";
import { formatHeadline } from "../support/reports.js";

const HEAD = `spec Keys
type Key = seq of 0..2
type Op = Put(key: Key) | Clear
var a: Key = [1]
var b: Key = [0, 1]
var keys: set of Key = {[1], [0, 1]}
var seen: set of Key = {}
var pairs: set of (Key, int) = {([1], 1), ([0, 1], 2)}
var log: seq of Key = [[1], [0, 1]]
var size_of: Key -> int? = []
var n: int = 0
channel loose of Key
channel ordered of Key, fifo
`;

function compiled(text: string) {
  const { model, diagnostics } = compile(HEAD + text);
  expect(model, diagnostics[0]?.message).toBeDefined();
  return { model: present(model), diagnostics, warnings: diagnostics.filter(({ code }) => code === "W0108") };
}

it.each([
  "invariant I: (a, 0) < (b, 0)",
  "invariant I: (n, a, len(a)) >= (n, b, len(b))",
  "invariant I: {key: a, at: 1} < {key: b, at: 1}",
  "invariant I: (len(log), a) < (len(log), b)",
  "invariant I: forall x, y in keys: (len(x), y) <= (len(y), x)",
  "invariant I: Put(a) < Put(b)",
  "invariant I: min({a, b}) == a",
  "invariant I: min(pairs) == (a, 1)",
  "invariant I: max((a, 1), (b, 1)) == (a, 1)",
  "invariant I: min({{a}, {b}}) == {a}",
  "invariant I: (fold s = [] for p in pairs: append(s, p)) != []",
  "invariant I: (fold s = [] for k in domain(size_of): s ++ k) == []",
  "invariant I: [len(k) for k in keys] == [1, 2]",
  "invariant I: [v for (k, v) in pairs when v > 0] == [1, 2]",
  "def less(x, y) = x < y  invariant I: less((1, 1), (1, 2)) and less((a, 1), (b, 1))",
  "def listed(S) = fold s = [] for x in S: append(s, x)  invariant I: listed(keys) == log",
  "action A { for k in keys { a := k } }",
  "action A { for k in keys { log := append(log, k) } }",
  "action A { for (k, v) in pairs { n := v } }",
  "action A { for k in keys { n += 1  size_of[k] := n } }",
  "action A { for k in keys { n += 1  break } }",
  "action A { for k in keys { send k to ordered } }",
  "init { for k in keys { a := k } }",
  "process P { start: for k in keys { each: a := k } }",
])("warns of %s", (text) => {
  expect(compiled(text).warnings.map(({ hint }) => hint)).toEqual([expect.stringContaining("dictionary order")]);
});

it.each([
  "invariant I: (len(a), a) < (len(b), b)",
  "invariant I: forall i, j in 1..2: (len(log[i]), log[i]) <= (len(log[j]), log[j])",
  "invariant I: (a[1], n) < (b[1], n)",
  "invariant I: min(range(a)) == 1 and max(len(k) for k in keys) == 2",
  "invariant I: min((len(k), k) for k in keys) == (1, a)",
  "invariant I: [k for (_, k) in {(len(x), x) for x in keys}] == log",
  "invariant I: sum(len(k) for k in keys) == 3",
  "invariant I: (fold t = 0 for k in keys: max(t, len(k))) == 2",
  "invariant I: (fold s = [] for k in log: s ++ k) != []",
  "invariant I: (the k in keys: len(k) == 1) == a",
  "action A { pick k in keys { a := k } }",
  "action A { for k in log { a := k } }",
  "action A { for k in keys { size_of[k] := len(k) } }",
  "action A { for k in keys { n += len(k)  seen += {k}  send k to loose } }",
  "action A { for (k, v) in pairs { n += v } }",
  "process P { start: for k in log { each: a := k } }",
])("is silent on %s", (text) => {
  expect(compiled(text).warnings).toEqual([]);
});

it("the definition in the hint is dictionary order", async () => {
  const [warning] = compiled("invariant I: (a, 0) < (b, 0)").warnings;
  const definition = present(/`(def .*?)`/.exec(warning?.hint ?? "")?.[1]);
  const words = ["", "0", "00", "001", "01", "1", "10", "11", "2"];
  const list = `[${words.map((word) => `[${[...word].join(", ")}]`).join(", ")}]`;
  const claim = "forall i, j in domain(Words): before(Words[i], Words[j]) == (i < j)";
  const { model, diagnostics } = compile(`spec Words const Words = ${list} ${definition} invariant I: ${claim}`);
  expect(diagnostics).toEqual([]);
  const { claims } = await check(present(model), { continue: true, engine: "reference" });
  expect(claims.find(({ name }) => name === "I")?.status).toBe("holds");
});

it("the verdict on a sorted set names the warning, and keeps its status", async () => {
  const { model, diagnostics } = compile(`spec KeyOrder
    var keys: set of (seq of 0..2, 1..2) = {([1], 1)}
    action Insert { keys += {([0, 1], 2)} }
    def listed = [item for (_, item) in fold s = [] for entry in keys: append(s, entry)]
    invariant OldItemStaysFirst: head(listed) == 1`);
  const result = await check(present(model), { engine: "reference" });
  expect(formatHeadline(result, plain, { warnings: diagnostics })).toMatch(/^Holds.* see the warning W0108\.$/);
  expect(strictStatusOfCheck(result, diagnostics)).toBe("holds");
});
