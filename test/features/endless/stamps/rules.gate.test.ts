import { describe, expect, test } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import type { Model } from "../../../../src/core/language/model.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { type Stamps, stampVariant } from "../../../../src/features/endless/stamps/stamps.js";
import { check } from "../../../../src/index.js";
import { byGroup } from "../../../support/remarks.js";

function modelOf(text: string): Model {
  const { model, diagnostics } = compile(`spec T\n${text}`);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

function attempt(text: string) {
  const model = modelOf(text);
  return stampVariant(model, [...model.claims.keys()]);
}

function variantOf(text: string): Stamps {
  const variant = attempt(text);
  if (variant === undefined || !("model" in variant)) throw new Error(`no variant: ${variant?.reason}`);
  return variant;
}

const search = (model: Model, engine: "reference" | "generated" = "reference") =>
  checkClaims(model, { engine, workers: 1, maxStates: 20_000 });

const COUNTERS = "var a: int = 0\nvar b: int = 0\naction Tick { a += 1 }\n";

describe("a failure far from the start is one of the variant", () => {
  test.each([
    ["a literal", "invariant I: a != 40"],
    ["a set of constants", "const S = {30, 40}\ninvariant I: a not in S"],
    ["a pattern", "invariant I: match a { 40: false, _: true }"],
    ["a closed range", "var c: 0..40 = 0\naction Copy { c := a  c := 0 }"],
    ["a named type", "type R = 30..40\ninvariant I: a not in R"],
    ["a key", "var f: 0..40 -> bool = [_: true]\ninvariant I: f[a]"],
    ["a difference", "invariant I: a - b != 20"],
    ["a difference on the right", "invariant I: 21 - 1 != a - b"],
    ["a difference in an interval", "invariant I: a - b not in 20..21"],
    ["offsets on both sides", "invariant I: a - 10 != b + 10"],
    ["offsets through calls", "def F(x) = x + 7\ninvariant I: a != F(F(F(b)))"],
    ["offsets through assignments", "action A { b += 9  b += 9  assert a != b  b := 0 }"],
    ["a loop with two names", "action A { for i, j in 1..4 { b += 1 }  assert a != b  b := 0 }"],
    ["a loop over options", "var s: set of (1..2?) = {none, 1, 2}\ninvariant I: a != (fold t = b for v in s: t + 5)"],
    ["a loop over variants", "type E = x | y | z\ninvariant I: a != (fold t = b for v in E: t + 5)"],
    ["a size", "var s: set of (bool, 1..3) = {(p, q) for p in bool, q in 1..3}\ninvariant I: a != b + size(s)"],
    ["a gap that shrinks", "var far: int = 300\ninvariant I: a != far"],
    ["a property", "fairness weak: Tick\nproperty P: always eventually a < 40\naction Back { when a > 50  a := 45 }"],
  ])("%s", async (_, text) => {
    const { model, real, refused } = variantOf(COUNTERS + text);
    expect(refused).toEqual([]);
    expect((await checkClaims(real, { engine: "reference", maxStates: 400 })).status).toBe("fails");
    expect((await search(model)).status).toBe("fails");
  });

  test("a step that renumbering undoes can starve another", async () => {
    const text = "var a: int = 0\nvar d: bool = false\nfair action A { either { a += 1 } or { d := true } }";
    expect((await search(variantOf(`${text}\nproperty P: eventually d`).model)).status).toBe("fails");
  });

  test("a late initial state is near an overflow", async () => {
    const text = "init { pick n in 1..100 { if n == 100 { a := 2147000000 } } }";
    expect((await search(variantOf(COUNTERS + text).model)).faults).not.toEqual([]);
  });
});

describe("refusals", () => {
  const chain = Array.from({ length: 20 }, (_, at) => `def F${at + 1}(x) = if b > 0 then F${at}(x) else F${at}(x)`);

  test.each([
    ["action A { when a mod 7 == 0 }", "`mod` uses the number itself"],
    ["action A { let gap = a - b  when gap > 1 }", "subtracts a number"],
    ["action A { a := a + b }", "adds two"],
    ["action A { a += 33 }", "more than 32"],
    ["action A { when a == 1001 }", "above 1,000"],
    ["action A { pick n in 0..a { skip } }", "a range depends on how far apart"],
    ["var f: int -> bool? = []\naction A { f[a] := true }", "the number itself"],
    ["action A(n in {a}) { skip }\ndone when not enabled A(40)", "enabled"],
    ["init { a := 2147000000 }", "overflow"],
    [`def F0(x) = x\n${chain.join("\n")}\naction A { a := F20(a) }`, "too complex"],
  ])("of a variable: %#", (text, reason) => {
    expect(attempt(COUNTERS + text)).toMatchObject({ variable: "a", reason: expect.stringContaining(reason) });
  });

  test.each([
    "invariant I: a * 2 != 80",
    "reachable R: a == 40",
    "step invariant S: a' >= a",
    "step invariant S: forall x in {a}, isSame in {(a == x)'}: not isSame",
    "step invariant S: let x = a: (a != x)'",
    "action A(n in {a}) { skip }\ninvariant I: not enabled A(40)",
    "fair action A(n in {a}) { b := 1 }\nproperty P: eventually b == 1",
  ])("of one claim, which leaves no mark: %s", (text) => {
    expect(variantOf(`${COUNTERS}${text}\ninvariant Other: a >= 0`)).toMatchObject({
      claims: [1],
      refused: [{ claim: 0 }],
      families: [{ anchor: 0, cap: 2 }],
    });
  });

  test("a closed range is no stamp", () => {
    expect(attempt("var a: 0..2147483647 = 0\naction A { a += 1 }")).toBeUndefined();
  });

  test("only the constraints on stamps are dropped", () => {
    const { real } = variantOf(`${COUNTERS}constraint OnA: a < 9\nconstraint OnB: b < 9`);
    expect(real.constraints.map(({ name }) => name)).toEqual(["OnB"]);
  });
});

describe("a counter beside other stamps keeps its true values if a claim needs them", () => {
  const counter = "var n: int = 0\naction Up { when n < 12  n += 1 }\naction Down { when n > 0  n -= 1 }\n";

  test.each([
    ["invariant I: 2 * n <= 24", "holds"],
    ["invariant I: 2 * n != 22", "fails"],
    ["step invariant S: n' <= n + 1", "holds"],
  ])("%s", async (claim, status) => {
    const variant = variantOf(COUNTERS + counter + claim);
    expect(variant).toMatchObject({ refused: [], variables: ["a"], kept: [{ variable: "n" }] });
    expect((await search(variant.model)).status).toBe(status);
  });

  test.each(["invariant I: 2 * n <= 24\ninvariant J: n <= a", "invariant J: n <= a\ninvariant I: 2 * n <= 24"])(
    "but not if it meets a stamp: %#",
    (claims) => {
      expect(variantOf(COUNTERS + counter + claims).claims).toEqual([0]);
    },
  );

  test("so a change that no state shows is a doubt", async () => {
    const result = await check(modelOf(`${COUNTERS}action A { b += 1  b -= 1 }\ninvariant I: b <= 1`), { workers: 1 });
    expect(result.renumbering?.growing).toEqual(["a"]);
    expect(byGroup(result).general.map(({ code }) => code)).toContain("change never visible");
  });
});

describe("the work of a vain variant is bounded", () => {
  test.each([
    "var log: seq of int = []\naction A { a += 1  log := append(log, a) }",
    "var seen: set of int = {}\naction A { a += 1  seen := seen union {a} }",
    "var m: int -> bool? = []\naction A { a += 1  m[size(domain(m))] := true }",
    "channel c: 1..2 of bool\naction A { a += 1  send true to c[2] }",
    "process P(i in {3}) { var r: {s: seq of bool}? = {s: []}  l: a += 1  r := {s: append(r.s, true)}  goto l }",
  ])("if a collection grows: %#", async (text) => {
    const { counts, cut } = await search(variantOf(`var a: int = 0\n${text}`).model, "generated");
    expect([counts.states, counts.outside, cut]).toEqual([65, 1, undefined]);
  });

  test.each(["reference", "generated"] as const)("if many gaps shrink at once, in the %s engine", async (engine) => {
    const text = `var c: 1..24 -> int = [i in 1..24: 10 * i]
      action A { c := [i in 1..24: c[i] + 5 * (i mod 2)] }`;
    expect((await search(variantOf(text).model, engine)).faults).toHaveLength(1);
  });

  test("if a constraint also bounds a number that keeps its true values", () => {
    const text = "action B { b += 1  pick s in powerset(1..b) { skip } }\nconstraint C: a < 3 and b < 3";
    expect(attempt(COUNTERS + text)).toMatchObject({ variable: "b" });
  });
});

describe("the proof that a spec is endless", () => {
  test.each([
    ["a limit in a variable", "var limit: int = 300000\naction A { when a < limit  a += 1 }"],
    ["a literal limit", "action A { when a < 900  a += 1 }"],
    ["a limit that rises more slowly", "var b: int = 9000\naction A { when a < b  a += 2  b += 1 }"],
    ["another number that runs out", "var fuel: int = 9000\naction A { when fuel > 0  a += 1  fuel -= 1 }"],
    ["a kept constraint", "var d: bool = false\naction A { a += 1  d := true }\nconstraint C: not d"],
  ])("is not found with %s", (_, text) => {
    expect(variantOf(`var a: int = 0\n${text}`).proveEndless()).toBeUndefined();
  });

  test("passes a high anchor, and names only what rises", () => {
    const text = "action B { when b < 3  b += 1 }\ninvariant I: a != 1000";
    expect(variantOf(COUNTERS + text).proveEndless()).toEqual(["a"]);
  });
});

const ticketLock = (type: string, more = "", settings = "") => `${type}
var next: int = 0
var serving: int = 0
var waiting: int = 0
procedure await(n: int) { wait: when serving == n }
fair process P(i in Proc) {
  var mine: int? = none
  draw: mine := next  next += 1  ${more}
  enter: await(mine)
  cs: serving += 1  mine := none  ${more.replace("+", "-")}  goto draw
}
invariant Mutex: forall i, j in Proc: P(i) at cs and P(j) at cs => i == j
invariant Counted: waiting >= 0 and next - serving in 0..size(Proc)
property Served: forall i in Proc: P(i) at enter ~> P(i) at cs
${settings}`;

test.each([
  ["symmetry and a procedure", ticketLock("type Proc = symmetric 3")],
  ["a counter of processes", ticketLock("type Proc = 1..3", "waiting += 1")],
  ["memory sequential", ticketLock("type Proc = 1..2", "", "model m { memory sequential  atomic P.draw }")],
  ["memory tso", ticketLock("type Proc = 1..2", "", "model m { memory tso  atomic P.draw }")],
  [
    "crashes, and members that do not fill their type",
    `var disk: int = 0
    process P(i in {1, 3}) {
      var seen: int = 0
      read: seen := disk
      write: disk := max(disk, seen + 1)  goto read
      on crash { seen := 0  goto read }
    }
    invariant I: P(1).seen <= disk`,
  ],
  [
    "a lossy channel of variants",
    `type M = Plain(isUrgent: bool, n: 0..1) | Timed(by: 1..1, t: int)
    var now: int = 0
    channel c of M, lossy, duplicating, max 2
    action A { now += 1  either { send Timed(1, now) to c } or { send Plain(true, 1) to c } }
    action B { receive Timed(_, t) from c  assert t <= now }`,
  ],
  [
    "a map, a set and two families in one record",
    `var now: {x: int, y: 1..} = {x: 0, y: 1}
    var m: int -> (set of (int, bool))? = []
    action X(k in {5, 70000}) { now.x += 1  m[k] := {(now.x, true)} }
    action Y { now.y += 1 }
    invariant I: forall s in range(m), (t, _) in s: t <= now.x`,
  ],
])("both engines decide a spec with %s", async (_, text) => {
  const { model, refused, proveEndless } = variantOf(text);
  expect(refused).toEqual([]);
  expect(proveEndless()).toBeDefined();
  const [reference, generated] = [await search(model), await search(model, "generated")];
  expect([reference.status, generated.status, generated.engine.name]).toEqual(["holds", "holds", "generated"]);
  expect(generated.counts.states).toBe(reference.counts.states);
});
