import { describe, expect, it } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { wordText } from "../../../../src/core/contracts/language/bit-words.js";
import { check, compile, formatReport } from "../../../../src/index.js";
import { format } from "../../../../src/tools/editor/format/print.js";
import { agree } from "../../../support/compiled.js";
import { actionSpec, claimSpec, graph, refusal, run } from "../../../support/meaning.js";
import { textOf } from "../../../support/models.js";
import { modelOf } from "../../../support/spec.js";

const MAX = Number.MAX_SAFE_INTEGER;
const OPERATORS = ["&", "& ~", "|", "^", "<<", ">>"];

/** Computes with the digits of strings. Undefined stands for an error. */
function expected(operator: string, a: number, b: number): number | undefined {
  if (a < 0 || b < 0) return undefined;
  const [x, y] = [a, b].map((each) => each.toString(2).padStart(53, "0")) as [string, string];
  const ones = { "&": ["11"], "& ~": ["10"], "|": ["01", "10", "11"], "^": ["01", "10"] }[operator];
  const shift = Math.min(b, 53);
  const shifted = operator === "<<" ? x + "0".repeat(shift) : `0${x.slice(0, 53 - shift)}`;
  const digits = ones ? [...x].map((digit, at) => Number(ones.includes(digit + y[at]))).join("") : shifted;
  const result = Number.parseInt(digits, 2);
  return result > MAX ? undefined : result;
}

describe.each(OPERATORS)("a %s b", (operator) => {
  // A shift by 0 keeps a negative b an error, and keeps its bounds.
  const withB = operator === "^" ? "^ (b >> 0)" : `${operator} b`;
  const values = [-1, 0, 1, 6, 52, 53, 64, 2 ** 31, 2 ** 32 + 5, MAX];
  const pairs = values.flatMap((a) => values.map((b) => [a, b, expected(operator, a, b)] as const));

  it("has the right value or an error, in both engines", async () => {
    const spec = (rows: readonly (readonly unknown[])[], body: string): string => `spec T
      var row: (-1..${MAX}, -1..${MAX}, 0..${MAX}) in {${rows.map(([a, b, c = 0]) => `(${a}, ${b}, ${c})`)}}
      action A { let (a, b, c) = row  ${body} }
      done when true`;
    const right = pairs.filter(([, , result]) => result !== undefined);
    expect(await graph(spec(right, `assert a ${withB} == c`))).toBe(`${right.length} ${right.length} 1`);
    const wrong = pairs.filter(([, , result]) => result === undefined);
    expect((await run(spec(wrong, `when a ${withB} >= 0`))).counts.steps).toBe(0);
    expect(agree(modelOf(spec(pairs, `assert a ${withB} == c`)), 100)).toBe(100);
  });

  it("stays within the bounds that the compiler infers", () => {
    const text = `spec T
      var a: 0..9 = any  var b: 2..5 = any  var s: set of int = {}
      action A { when s == {}  s := {a ${withB}, 5 ${withB}, a ${operator} 0x4, 12 ${operator} 0x3} }`;
    expect(agree(modelOf(text), 100)).toBe(80);
  });
});

it.each([
  ["x := -1 & 1", "range"],
  ["x := 1 >> (x - 1)", "range"],
  ["when 1 << 53 > x", "overflow"],
])("%s is an error of the step", async (body, kind) => {
  expect(await graph(actionSpec(body))).toContain(`!${kind}`);
});

it.each([
  "0x3F == 63 and 0xff_ff == 65535 and 0b1_01 == 5",
  "6 & 3 == 2 and 1 < 4 | 1",
  "8 | 6 & 3 == 10 and 7 & ~2 | 8 == 13 and 1 | 1 << 2 == 5 and 29 >> 2 & 3 == 3 and 7 & ~1 & 3 == 2",
  "(1 << 3) - 1 == 7 and 5 ^ 1 | 1 == 5 and 4 in 0..1 << 2",
  "(match 5 { 0b101: true, _: false })",
  "max(1, 7, 3) == 7 and min(4, 5, 6, 2, 9) == 2 and max((1, 2), (0, 9), (1, 3)) == (1, 3)",
  "size(Few) == 8 and size(Most) == 6",
])("%s", async (claim) => {
  expect(await graph(claimSpec(claim, "type Few = 0..(1 << 3) - 1  type Most = 0..max(1, 2, 5)"))).toBe("1 1 1");
});

it.each([
  ["x := 1 << x - 1", /^E0125 `<<` and `-` need parentheses/],
  ["x := x + 1 & 3", /^E0125 `&` and `\+`/],
  ["x := x & 1 << 1", /^E0125 `&` and `<<`/],
  ["x := x | 1 ^ x", /^E0125 `\|` and `\^`/],
  ["x := 2 ^ x", /^E0124 there is no operator for powers/],
  ["x := x ^ 2", /^E0124 there is no operator for powers/],
  ["x := 3 ^ x", /^E0124 there is no operator for powers/],
  ["x := x ^ LOCKED", /^E0203/],
  ["x := x ^ x", /^E0124 there is no operator for powers/],
  ["x := x ^ 1 - x", /^E0125 .* an exclusive or, not a power/],
  ["x := ~x", /`~` can only follow `&`/],
  ["x := x & !1", /write `~`, not `!`/],
  ["x := x &^ 1", /write `a & ~b`/],
  ["x := x xor 1", /write `a \^ \(b \| 0\)`/],
  ["x |= 1", /write `x := x \| 1`/],
  ["when (x == 1) & (x < 2)", /write `a and b`/],
  ["when x == 1 & x < 2", /write `and`/],
  ["when {x} | {1} == {1}", /write `a union b`/],
  ["when {y in 0..3 | y < x} == {}", /write `:` here/],
  ["when forall y in 0..3 | y < x", /write `:` here/],
])("explains %s", (body, message) => {
  const { diagnostics } = compile(actionSpec(body));
  expect(diagnostics.map((each) => `${each.code} ${each.message} ${each.hint}`)).toEqual([
    expect.stringMatching(message),
  ]);
});

describe("`^` in a spec that uses bits", () => {
  const declarations = `const N = 3  const K = 1  const LOCKED = 1  const WAITERS = 0b10  const HIGH = WAITERS
    const ALL = (1 << K) - 1  var w: 0..0xF = 0  var x: 0..3 = 0  def bit(i) = 1 << i  def twice(i) = 2 * i
    invariant Bits: w & LOCKED <= (N & 1) + (K & 1) + (1 << N) + (w >> K)`;
  const errorsOf = (value: string) => refusal(actionSpec(`when ${value} > 0`, declarations));

  it.each([
    "2 ^ N",
    "N ^ K",
    "K ^ N",
    "x ^ 2",
    "x ^ 3",
    "w ^ K",
    "N ^ w",
    "0x10 ^ x",
    "2 ^ WAITERS",
    "N ^ (K + 1)",
    "w ^ LOCKED",
    "(2) ^ WAITERS",
  ])("refuses %s", (value) => expect(errorsOf(value)).toEqual(["E0124 there is no operator for powers"]));

  it("refuses an exponent that a definition computes", () => expect(errorsOf("N ^ twice(K)")).toHaveLength(1));

  it.each(["WAITERS", "HIGH", "ALL", "1", "0b1", "(1 << x)", "bit(x)", "(x | 0)"])("takes w ^ %s", (mask) => {
    expect(errorsOf(`w ^ ${mask}`)).toEqual([]);
  });
});

it("is formatted with its literals as they are written", () => {
  const head = "spec T\n\nconst A = ";
  const { text } = format(new Source("t.steps", `${head}0xf_F&~0b01|1<<2\n`)) as { text: string };
  expect(text).toBe(`${head}0xf_F & ~0b01 | 1 << 2\n`);
});

it("keeps the symmetry of a spec whose operands cannot be negative", async () => {
  const result = await run(`spec T
    type Node = symmetric 3
    var w: Node -> 0..3 = [_: 0]
    action Set(n in Node) { w[n] := w[n] | 2 }
    invariant I: exists n in Node: w[n] & 1 == 0`);
  expect([result.status, result.counts.states]).toEqual(["holds", 4]);
});

it("sees a bit that a growing counter sets late", async () => {
  const text = "spec T  var n: 0.. = 0  action Up { when n < 300  n += 1 }  invariant I: n & 0x100 == 0";
  expect((await check(modelOf(text))).status).toBe("fails");
});

it("takes no instant", () => {
  expect(refusal(actionSpec("when t & 1 == 0", "var t: time = now"))).toEqual(["E0540 an instant is no number"]);
});

describe("a trace", () => {
  const reportOf = async (text: string, model?: string) => formatReport(await check(modelOf(text, model)));

  it.each([
    [5, 0, "0b101"],
    [24, 8, "0b00011000"],
    [513, 10, "0b10_0000_0001"],
    [2 ** 30 + 1, 32, "0x4000_0001"],
  ])("writes %i in %i bits as %s", (value, width, text) => expect(wordText(value, width)).toBe(text));

  it("shows words as bits, and other numbers as they are", async () => {
    const report = await reportOf(`spec T
      var lock: {word: 0..31, owner: 0..9} = {word: 16, owner: 7}
      var count: 0..9 = 6
      action A { lock.word := lock.word | 8  count := lock.word >> 3 }
      invariant I: lock.word & 8 == 0`);
    expect(report).toContain("lock = {word: 0b10000, owner: 7}; count = 6");
    expect(report).toContain("lock.word := 0b11000; count := 3 (was 6)");
    expect(report).toMatch(/lock\.word & 8 +is 0b01000/);
  });

  it("shows them in calls and waits", async () => {
    const report = await reportOf(textOf("specs/futex_rwlock.steps"), "split");
    expect(report).toContain("calls futexWait(futex, state, 0b1100, 2)");
    expect(report).toContain("state is 0b0000");
  });

  it("shows them under `memory`", async () => {
    const text = `spec T
      var w: 0..7 = 0
      process P(i in 0..1) { set_: w := w | (1 << i) }
      invariant I: flushed and (forall i in 0..1: P(i) at done) => w == 3
      model m { memory tso }`;
    const report = await reportOf(text, "m");
    expect(report).toContain("reads w = 0b000");
    expect(report).toContain("w := 0b001 waits");
    expect(report).toContain("w := 0b010 reaches memory");
  });

  it("goes into each call that decides a claim", async () => {
    const report = await reportOf(`spec T
      var ends: 1..2 -> time = [_: now]
      def isValid(t: time) = now < t
      def holdsLease(c: 1..2) = isValid(ends[c])
      action Grant(c in 1..2) { ends[c] := now + 3 }
      invariant One: forall a, b in 1..2: holdsLease(a) and holdsLease(b) => a == b`);
    expect(report).toMatch(/holdsLease\(a\) +is true.*now < ends\[a\] +is true.*now < ends\[b\] +is true/s);
  });

  it.each([
    ["v * 2 == 4", "x[1] + x[2]", /\(x\[1\] \+ x\[2\]\) \* 2 == 4 +is true/, /\] \+ x\[2\] \*/],
    ["size({a in 1..2: a != v}) > 0", "a", /f\(a\) +is true/, /a != a/],
    ["(exists k in 1..2: k == v) and (forall k in 1..2: k > 0)", "a", /1 == a +is true/, /forall \d/],
    ["let k = x[v]: k > 0", "a", /x\[a\] +is 1/, /\bk\b/],
  ])("keeps the meaning of %s with the argument %s", async (body, argument, shown, hidden) => {
    const report = await reportOf(`spec T
      var x: 1..2 -> 0..3 = [_: 1]
      def f(v: int) = ${body}
      action A { skip }
      invariant I: forall a in 1..2: not (f(${argument}) and f(2))`);
    expect(report).toMatch(shown);
    expect(report).not.toMatch(hidden);
  });
});

describe("atomics.steps", () => {
  const head = 'spec T\nimport "atomics.steps"\nvar x: 0..7 = 1\n';

  it("has fetchAdd and fetchOr", async () => {
    const body = "let a = fetchOr(x, 4)  let b = fetchAdd(x, -2)  assert (a, b, x) == (1, 5, 3)  x := 1";
    expect(await graph(`${head}action A { ${body} }`)).toBe("1 1 1");
  });

  it("lets a futex have all 32 bits", async () => {
    const result = await run(`${head}var w: 0..0xFFFF_FFFF = 0x8000_0001  var f: Futex = newFutex
      process P { a: futexWait(f, w, w, 1) }
      invariant Awake: f.sleepers == {}`);
    expect(formatReport(result)).toContain("Awake fails");
  });

  it.each([
    "process P { fetchAdd: x := 2  futexWait: goto fetchAdd }",
    "process P(fetchOr in 1..2) { var newFutex: 0..7 = 1  a: newFutex := fetchOr  b: x := newFutex  goto a }",
    "action A(futexWait in 1..2) { let fetchOr = futexWait  x := fetchOr }",
    "procedure p(futexWake: 1..2) { var fetchAdd: 1..2 = futexWake  a: x := fetchAdd }  process P { b: p(2)  goto b }",
  ])("leaves the inner names of %s", async (own) => {
    expect(await graph(head + own)).toBe(await graph(head.replace(/import.*/, "") + own));
  });

  it("leaves a spec its own names", async () => {
    const own = "type Futex = idle | busy\ndef fetchAdd(n) = n + 1\nvar futexWait: Futex = idle\n";
    expect(await graph(`${head}${own}action A { assert fetchAdd(x) == 2 and futexWait == idle }`)).toBe("1 1 1");
  });
});

it("names the set of entries with instants, and its advice compiles", () => {
  const spec = (latest: string) => `spec T
    type Cell = Live | Entry(at: time)
    var f: 1..2 -> Cell = [_: Entry(now)]
    action Repair(n in 1..2) { f[n] := ${latest} }`;
  const [{ code, hint = "" } = { code: "" }] = compile(spec("max({f[m] for m in 1..2})")).diagnostics;
  expect(code).toBe("E0542");
  expect(refusal(spec(hint.split("`")[1] ?? ""))).toEqual([]);
});
