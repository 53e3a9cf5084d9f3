import { describe, expect, it } from "vitest";
import { compareModel } from "../../../src/check/test-answer.js";
import { present } from "../../../src/core/base/present.js";
import { Source } from "../../../src/core/base/source.js";
import { hasRemark } from "../../../src/core/contracts/remark.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { plain } from "../../../src/core/report/style.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { format } from "../../../src/tools/editor/format/print.js";
import { formatHeadline } from "../../support/reports.js";
import { modelOf, onlyInitial } from "../../support/spec.js";
import { checked, design, errorsOf, failing } from "./support.js";

const HEAD = `spec T
type Msg = Ping(at: time) | Pong
var a: time = now
var b: time = now
var n: 0..3 = 0
var big: int = 0
channel c of Msg max 2
channel d of bool max 2, lossy, delay 2
done when true
`;

describe("`deadline of`", () => {
  const SPEC = `spec T
var next: time = now + 1
action Beat within 2 { when now >= next  next := now + 3 }
action Pair(i, j in 1..2) within 1 { when i < j }
process P(i in 1..2) within 3 {
  var deadline: time = now + 3
  slow: deadline := now + 1
  fast within 1: deadline := now + 3  goto slow
}
def latest = deadline of Beat
`;

  it.each([
    ["latest == (if now >= next then next + 2 else none)", []],
    ["forall i in 1..2: deadline of P(i) == P(i).deadline", []],
    ["deadline of Pair(1, 2) != none and deadline of Pair(2, 1) == none", []],
    ["latest != none => latest > now", ["I"]],
  ])("is the last instant for a step: %s", async (claim, failures) => {
    expect(failing(await checked(`${SPEC}invariant I: ${claim}`))).toEqual(failures);
  });

  it("is formatted as written", () => {
    expect(format(new Source("t.steps", SPEC))).toEqual({ text: expect.stringContaining("= deadline of Beat\n") });
  });
});

describe("a timed spec is refused", () => {
  it.each([
    ["action A { a := 3 }", "E0540 3"],
    ["action A { big := now }", "E0540 now"],
    ["action A { when now > 3 }", "E0540 now > 3"],
    ["action A { n := now - a }", "E0540 now - a"],
    ["action A { n := max(now - a, 3) }", "E0540 max(now - a, 3)"],
    ["action A { when now mod 2 == 0 }", "E0540 now"],
    ["action A { pick t in now..now + 2 { a := t } }", "E0540 now"],
    ["action A { receive Ping(0) from c }", "E0540 receive Ping(0) from c"],
    ["action A { when a - b > 1 }", "E0541 a - b"],
    ["action A { when (a, 1) == (b, 1) }", "E0541 (a, 1) == (b, 1)"],
    ["action A { receive Ping(== a) from c }", "E0541 == a"],
    ["step invariant I: a' >= now", "E0541 a'"],
    ["def later(t) = eventually now > t\nproperty P: later(a)", "E0541 t"],
    ["invariant I: size({a, b}) == 1", "E0542 size({a, b})"],
    ["action A { for t in {a, b} { n := 1 } }", "E0542 {a, b}"],
    ["invariant I: len(c) == 0 or c[1] == Pong", "E0542 c"],
    ["fair action A(t in {a, b}) { when now > t  n := 1 }", "E0542 {a, b}"],
    ["action A { when now > a + big }", "E0543 now > a + big"],
    ["action A { a := b + 1  b := a }", "E0543 b + 1"],
    ["action A within 1 { receive _ from d }", "E0544 1"],
    ["action A(k in 0..n) within 1 { n := k }", "E0544 0..n"],
    ["action A { n := 1 }\ninvariant I: deadline of A == none", "E0544 deadline of A"],
    [
      "action A(i, j in 1..2) within 1 { n := i }\ninvariant I: deadline of A(1, _) == none",
      "E0544 deadline of A(1, _)",
    ],
    ["process P(i in 1..2) within 1 { l: n := i }\ninvariant I: deadline of P(_) == none", "E0544 deadline of P(_)"],
    ["action A within 1 { when len(d) > 0  n := 1 }", "E0545 len(d) > 0"],
    ["action A { receive _ from d  receive _ from d }", "E0545 receive _ from d"],
    ["def f(k, t) = if k == 0 then now > t else f(k - 1, t)\ninvariant I: f(1, a)", "E0546 f(1, a)"],
    ["channel e of bool, fair lossy, delay 1", "E0546 channel e of bool, fair lossy, delay 1"],
    ["action Tick { n := 1 }", "E0546 Tick"],
  ])("for %s", (text, error) => {
    expect(errorsOf(HEAD + text)).toEqual([error]);
  });

  it("for the deadline of a step, if it has no time", () => {
    expect(errorsOf("spec T\naction A { skip }\ninvariant I: deadline of A == none")).toEqual(["E0544 deadline of A"]);
  });

  it("as an abstract spec", () => {
    const refining = 'spec R\nvar x: int = 0\nrefines A from "a.steps"';
    expect(errorsOf(refining, { read: () => "spec A\nvar x: time = now" })).toEqual(['E0546 refines A from "a.steps"']);
  });

  it("if a constant or a bound reads `now`", () => {
    expect(errorsOf(`${HEAD}const K = now`)).toEqual([expect.stringMatching(/^E0\d+ now$/)]);
    expect(errorsOf(`${HEAD}action A within now { n := 1 }`)).toEqual([expect.stringMatching(/^E0\d+ now$/)]);
  });

  it("if a query needs more than the floors keep", () => {
    const engine = interpret(modelOf(`${HEAD}action A { when now >= a + 3  n := 1 }`), []);
    const answer = (text: string) => {
      const query = engine.query(text, "condition");
      return "diagnostics" in query ? query.diagnostics[0]?.code : query.valueIn(onlyInitial(engine));
    };
    expect([answer("now < a + 3"), answer("now < a + 4")]).toEqual([{ value: true }, "E0543"]);
  });
});

describe("the words of time", () => {
  it("remain names", async () => {
    const text = `spec T
type time = 0..2
var now: time = 0
var delay: bool = false
def within { delay := true }
def Mark { skip }
action Tick { when now < 2  now += 1 }
process P { first: Mark within second: skip }
done when true
invariant I: P at second => delay`;
    expect(modelOf(text).time).toBeUndefined();
    expect((await checked(text)).status).toBe("holds");
  });

  it("are formatted", () => {
    const text = `spec T

channel c of bool max 1, fifo, lossy, delay 2 * 3
action A(k in 1..2) within 1 says "a" { skip }

process P within 2 {
  first within 1 + 1: skip
  next within 3 says "b": skip
}
`;
    expect(format(new Source("t", text.replaceAll(" within ", "  within   ")))).toMatchObject({ text });
  });

  it("work in a part", () => {
    const read = () => 'part of "main.steps"\nvar t: time = now\naction A within 1 { when now >= t + 2  t := now }';
    const { model } = compile('spec T\ninclude "a.steps"\ninvariant I: now <= t + 3', { name: "main.steps", read });
    expect(model?.time?.deadlines.map(({ name }) => name)).toEqual(["A"]);
  });
});

describe("a verdict with time", () => {
  it("says which instants it covers, and names its bounds", async () => {
    const result = await checked(design("heartbeat"), { claims: ["Accurate"] });
    expect(formatHeadline(result, plain)).toMatch(/^Holds in continuous time: every reachable state/);
    expect(result.remarks.find(({ code }) => code === "whole ticks")?.message).toBe(
      "assumes that Beat happens within 1, that Suspect happens within 1 and that `beats` delivers within 2",
    );
  });

  it("is undecided if half ticks do not apply", async () => {
    const result = await checked(`${HEAD}action A { n := max(0, min(now - a, 3)) }\ninvariant I: n <= 3`);
    expect([result.status, result.gaps?.[0]?.code]).toEqual(["incomplete", "half ticks undecided"]);
  });

  it("is undecided if only half ticks break an assertion", async () => {
    const result = await checked(`${HEAD}action A { assert now <= a or now >= a + 1 }`);
    expect([result.status, hasRemark(result, "fails between ticks")]).toEqual(["incomplete", true]);
  });

  it.each([
    ["only half ticks reach", "now > a and now < a + 1", "incomplete", "undecided"],
    ["no ticks reach", "now < a", "fails", "fails"],
    ["whole ticks reach", "now > a", "holds", "holds"],
  ])("has the right verdict on a state that %s", async (_, guard, status, verdict) => {
    const result = await checked(`spec T  var a: time = now  var isSeen: bool = false  done when true
      action Look { when ${guard}  isSeen := true }  reachable Seen: isSeen`);
    expect([result.status, result.claims[1]?.status]).toEqual([status, verdict]);
  });

  it("is undecided if only half ticks break a claim that renumbering decides", async () => {
    const text = `spec T  var n: 0.. = 0  var seen: 0.. = 0  var t: time = now  var bad: bool = false
      action Raise { when seen == n  n += 1  t := now }
      action See { seen := n }
      action Between { when now > t and now < t + 1  bad := true }
      invariant I: not bad and seen <= n`;
    const { status, claims, renumbering } = await checked(text, { engine: "generated", maySeekBugs: true });
    expect([status, claims[1]?.status, renumbering?.growing]).toEqual(["incomplete", "undecided", ["n", "seen"]]);
  });

  it("does not hold without a constraint that hides a violation in half ticks", async () => {
    const text = `spec T  var n: 0.. = 0  var seen: 0.. = 0  var t: time = now  var bad: bool = false
      action Raise { when seen == n  n += 1  t := now }
      action See { seen := n }
      action Between { when n > 3 and now > t and now < t + 1  bad := true }
      invariant I: not bad and seen <= n
      constraint Few: n <= 2`;
    const result = await checked(text, { engine: "generated", maySeekBugs: true });
    expect(hasRemark(result, "fails between ticks")).toBe(true);
    expect([result.claims[1]?.status, result.claims[1]?.holdsWithout]).toEqual(["holds within", undefined]);
  });

  it.each(["reference", "generated"] as const)("checks a step invariant in an idle tick: %s", async (engine) => {
    const text = `spec T  var n: 0..3 = 0  var old: time = now - 5
      action Raise { when n < 3 and now >= old + 2  n += 1 }
      step invariant Grows: n' >= n
      step invariant AtOnce1: n == 1 => n' == 2
      step invariant AtOnce2: n == 2 => n' == 3`;
    const result = await checked(text, { engine, continue: true });
    expect(failing(result)).toEqual(["deadlock", "AtOnce1", "AtOnce2"]);
    const last = result.claims.at(-1)?.trace?.states.at(-1);
    expect([last?.step?.name, last?.values[0]]).toEqual(["Tick", 1]);
  });

  it("knows no deadline of an instance that does not exist", async () => {
    const text = `spec T  action A(i in 1..3 when i != 2) within 2 { skip }
      invariant I: forall i in 0..4: deadline of A(i) != none <=> i in {1, 3}`;
    expect((await checked(text)).status).toBe("holds");
  });

  it.each([
    ["1..0", ["I"]],
    ["1..2", []],
  ])("bounds an action whose parameter has no name only if it has an instance: %s", async (set, failures) => {
    const text = `${HEAD}action A(_ in ${set}) within 1 { n := 1 }\ninvariant I: now <= a + 3 or n == 1`;
    expect(failing(await checked(text))).toEqual(failures);
  });

  it("fails the test of a model with bounds if only half ticks break a claim", async () => {
    const text = `spec T  var t: time = now  var bad: bool = false  channel c of bool
      action Send within 1 { send true to c }
      action Between { when now > t and now < t + 1  bad := true }
      invariant I: not bad\nmodel m { bounded messages 2 }`;
    const { failures } = compareModel(await checked(text), present(modelOf(text, "m").chosen));
    expect(failures).toEqual([expect.stringContaining("half ticks do")]);
  });

  it("finds a stale read of a `linearizable` object, without notes on what a tick reads", async () => {
    const result = await checked(`spec T  var ends: time = now
      procedure put() { a: ends := now + 2 }
      procedure get(): bool { b: return now < ends }
      process P within 1 { var r: bool = false  x: put()  y: r := get() }
      linearizable Flag from s: bool = false { put() becomes true, get() returns s }`);
    expect([failing(result), hasRemark(result, "call seen before its first step")]).toEqual([["Flag"], false]);
  });

  it("lets a macro return a record with an instant", async () => {
    const text = `spec T  import "atomics.steps"  var r: {at: time} = {at: now}  var late: bool = false
      action A { let old = swap(r, {at: now})  late := now > old.at + 2 }  invariant I: not late`;
    expect((await checked(text)).claims[1]?.trace?.states).toHaveLength(5);
  });

  it("refutes `always p` without a loop", async () => {
    const { claims } = await checked(`${HEAD}action A within 1 { n := (n + 1) mod 4 }\nproperty P: always n < 2`);
    expect([claims[1]?.status, claims[1]?.trace?.loop]).toEqual(["fails", undefined]);
  });

  it("explains a loop without the premise that time goes on", async () => {
    const { claims } = await checked(`${HEAD}action A within 1 { n := 1 - n }\nproperty P: eventually n == 2`);
    expect(claims[1]?.status).toBe("fails");
    expect(JSON.stringify(claims[1]?.why)).not.toContain('"text":""');
  });

  it("lets a fair step that only stores `now` count as taken", async () => {
    const text = `${HEAD}fair action A { either { a := now } or { n := 1 } }\nproperty P: eventually n == 1`;
    expect(failing(await checked(text))).toEqual(["P"]);
  });

  it("has no finding on a tick that nothing needs", async () => {
    const { remarks } = await checked("spec T\nvar a: time = now\ndone when true\ninvariant I: a <= now");
    expect(remarks.filter(({ code }) => code === "step never taken")).toEqual([]);
  });

  it.each([
    ["action A { when now >= t + 4 and now >= x + 4  x := t }", false],
    ["process P { a: when now >= t + 4 and now >= x + 4  x := t  goto a }", false],
    ["action A { when now >= t + 4 and now >= x + 4 }", true],
  ])("says that a step changes nothing only if it copies no old instant: %s", async (step, isIdle) => {
    const result = await checked(`spec T  var t: time = now  var x: time = now - 1\n${step}`);
    expect(hasRemark(result, "step changes nothing")).toBe(isIdle);
  });

  it("counts the pause before code after a call", () => {
    const text = `${HEAD}procedure f() { var t: time = now  step: when now > t }
process P { var mine: time = now  first: skip  f()  mine := now }`;
    expect(errorsOf(text)).toEqual([expect.stringMatching(/^E05\d+ .*now/)]);
  });
});

it.each(["deadline", "within", "delay", "time", "now", "atomic"])("`%s` is a name in a spec without time", (word) => {
  const { model, diagnostics } = compile(`spec T
    const ${word} = 2
    type Bit = 0..1
    channel c: 0..${word} of Bit max ${word}, lossy
    type Small = 0..${word}
    def last = ${word}
    def put { send 1 to c[last] }
    process P { first: put  second: when ${word} > 0 }`);
  expect([diagnostics.filter(({ severity }) => severity === "error"), model?.time]).toEqual([[], undefined]);
});
