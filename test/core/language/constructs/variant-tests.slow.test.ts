import { describe, expect, it } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { compile, formatReport } from "../../../../src/index.js";
import { applyMutant, mutantsOf } from "../../../../src/tools/mutate/mutants.js";
import { agree } from "../../../support/compiled.js";
import { graph, refusal, run } from "../../../support/meaning.js";
import { modelOf } from "../../../support/spec.js";

/* `is`, fields by name and the leading bar, each against a twin in which it is written out. */

const STATE = `spec S
type Msg = Ask(term: 0..2, from: 1..2) | Tell(about: bool?) | Ok
var m: Msg = any
var o: Msg? in {none, Ok, Ask(1, 2)}
var n: 0..2 = 0
done when true
`;

/** Returns the counts and verdicts, after it has compared both engines. */
async function meaningOf(text: string): Promise<string> {
  expect(refusal(text)).toEqual([]);
  agree(modelOf(text), 40);
  return graph(text);
}

describe("a condition with `is`", () => {
  it.each([
    ["m is Ask", "match m { Ask(_, _): true, _: false }"],
    ["not m is Ok and o is Ask", "m != Ok and o == Ask(1, 2)"],
    ["m is Ask(1, _) or m is Tell(none)", "m in {Ask(1, 1), Ask(1, 2), Tell(none)}"],
    ["m is Ask(from: == n + 1)", "match m { Ask(_, f): f == n + 1, _: false }"],
    ["m is Ask(from: f, term: == f)", "match m { Ask(t, f): f == t, _: false }"],
    ["n == 0 and (m is Ask(t, f) and t > 0) and f == t", "n == 0 and m in {Ask(1, 1), Ask(2, 2)}"],
    ["m is Ask(term: t) and o is Ask(term: u) and t > u", "m in {Ask(2, 1), Ask(2, 2)} and o == Ask(1, 2)"],
    ["m is Ask(term: t) and t > 0 => t == 2", "match m { Ask(t, _): t != 1, _: true }"],
    ["if m is Ask(t, _) then t == 1 else n == 0", "match m { Ask(t, _): t == 1, _: n == 0 }"],
    ["if n == 0 and m is Tell(a) then a == none else n == 1", "n == 0 and m == Tell(none) or n == 1"],
    ["n > 0 and [m][n] is Ask(t, _) and t == 1", "n > 0 and [m][n] in {Ask(1, 1), Ask(1, 2)}"],
    ["exists x in {m, Ok}: x is Ask(term: t) and t == 2", "exists Ask(2, _) in {m}: true"],
  ])("%s", async (form, twin) => {
    const claims = `action A { n := 1 - n }\ninvariant Same: (${form}) == (${twin})\nreachable True: ${form}`;
    expect(await meaningOf(`${STATE}${claims}\nreachable False: not (${form})`)).toMatch(/^\d+ \d+ 2$/);
  });

  it("keeps a name below a temporal operator", async () => {
    const claims = `fair action A { when m is Ask(term: t)  n := t }
property Reaches: always (m is Ask(term: t) => eventually n == t)
property Wrong: always (m is Ask(from: f) => eventually n == f)
step invariant Kept: m' is Ask(term: t) => m is Ask(term: == t)`;
    expect(await graph(STATE + claims)).toMatch(/\d Wrong$/);
  });
});

describe("a statement with `is`, or with fields by name", () => {
  it.each([
    ["action A { when m is Ask(t, _)  n := t }", "action A { pick Ask(t, _) in {m} { n := t } }"],
    [
      "action A { when n == 0 and m is Ask(from: f) and f > 1 and o is Ask(t, == f)  n := t  m := Ok }",
      "action A { when n == 0 and m in {Ask(t, 2) for t in 0..2} and o == Ask(1, 2)  n := 1  m := Ok }",
    ],
    ["action A { m := Ask(2, 1)  when m is Ask(t, _)  m := Ok  n := t }", "action A { m := Ok  n := 2 }"],
    [
      "action A { if m is Ask(t, f) and t < f { n := t } else if o is Ask(from: f) { n := f } else { m := Ok } }",
      `action A { if m in {Ask(0, 1), Ask(0, 2)} { n := 0 } else if m == Ask(1, 2) { n := 1 }
         else if o == Ask(1, 2) { n := 2 } else { m := Ok } }`,
    ],
    [
      "action A { for x in [m, Ok, m] { if x is Ask(t, _) and t > 0 { n := t  break } } }",
      "action A { match m { Ask(t, _): { if t > 0 { n := t } }, _: { skip } } }",
    ],
    [
      "action A { for x in [m, Ask(1, 1)] { when x is Ask(t, _)  if t == 2 { continue }  n := t } }",
      "action A { pick Ask(_, _) in {m} { n := 1 } }",
    ],
    [
      "def Take(x: Msg) { when x is Ask(t, _)  n := t }  action A { Take(m)  Take(Ask(n, 1))  m := Ok }",
      "action A { pick Ask(t, _) in {m} { n := t }  m := Ok }",
    ],
    [
      "process P { a: when m is Ask(t, _)  var v = t  n := v  b: m := Ok  goto a }",
      "process P { a: pick Ask(t, _) in {m} { n := t }  b: m := Ok  goto a }",
    ],
    [
      "procedure f(): 0..2 { w: when m is Ask(t, _)  return t }  process P { a: let v = f()  if v > 0 { goto a }  b: m := Ok }",
      "procedure f(): 0..2 { w: pick Ask(t, _) in {m} { return t } }  process P { a: let v = f()  if v > 0 { goto a }  b: m := Ok }",
    ],
    [
      "action A { match m { Ask(from: 2, term: t): { n := t }, Ask(from: 1): { m := Ok }, _: { skip } } }",
      "action A { match m { Ask(t, 2): { n := t }, Ask(_, 1): { m := Ok }, _: { skip } } }",
    ],
    [
      "def f(Ask(from: x)) = x  action A(Ask(term: t) in {m}) { let Ask(from: g) = m  n := min(t, f(m) + g) }",
      "action A(Ask(t, f) in {m}) { n := min(t, 2 * f) }",
    ],
    [
      "channel c of Msg max 1  action A { send m to c }  action B { receive Ask(from: == 2, term: t) from c  n := t }",
      "channel c of Msg max 1  action A { send m to c }  action B { receive Ask(t, 2) from c  n := t }",
    ],
    [
      "process P { a: for Ask(from: f) in [m, m] { b: n := f } }",
      "process P { a: for Ask(_, f) in [m, m] { b: n := f } }",
    ],
    [
      "type T = | red | green  type U = | only  var t: T = any  var u: U = any  action A { when u is only  t := red }",
      "type T = red | green  var t: T = any  action A { t := red }",
    ],
  ])("%s", async (form, twin) => {
    const claim = "\ninvariant Small: n < 2";
    expect(await meaningOf(STATE + form + claim)).toBe(await graph(STATE + twin + claim));
  });

  it.each([
    ["when m is Ask(t, _)  n := t", "pick Ask(t, _) in {m} { n := t }"],
    ["if m is Ask(t, _) { n := t }", "match m { Ask(t, _): { n := t }, _: { skip } }"],
    ["if m is Ask(t, _) and t > 0 { n := t }", "match m { Ask(t, _): { if t > 0 { n := t } }, _: { skip } }"],
  ])("reads the value once under `memory`: %s", async (form, twin) => {
    for (const level of ["sequential", "tso"]) {
      const specOf = (code: string) => `${STATE}init { when o == none }
process P { a: ${code} }
process Q { b: m := Ok  c: m := Ask(2, 1) }
invariant Small: n < 2
model machine { memory ${level} }`;
      expect(await graph(specOf(form))).toBe(await graph(specOf(twin)));
    }
  });
});

describe("reports", () => {
  const reportOf = async (declarations: string) => {
    const text = `spec S\ntype Job = idle | Busy(n: 0..2)\n${declarations}`;
    return formatReport(await run(text), { model: modelOf(text) });
  };

  it.each([
    ["idle", "when job is Busy(k) and k > 1 — job is idle"],
    ["Busy(1)", "when job is Busy(k) and k > 1 — k is 1"],
  ])("quote a blocked guard at %s", async (value, line) => {
    const report = await reportOf(`var job: Job = ${value}\naction A { when job is Busy(k) and k > 1  job := idle }`);
    expect(report).toContain(line);
    expect(report).not.toMatch(/pick|match/);
  });

  it("have the name in a sentence, and quote the conditions of findings", async () => {
    const report = await reportOf(`var job: Job = Busy(1)
action A says "ends {k}" { when job is Busy(k)  if job is Busy(j) and j > 1 { skip } else { job := idle } }
done when true
invariant Empty: job is Busy(k) and k > 1 => false
invariant Busy_: job is Busy`);
    expect(report).toContain("ends 1");
    expect(report).toContain("`job is Busy(k) and k > 1` is never true");
    expect(report).toContain("job is Busy(j) and j > 1");
    expect(report).not.toMatch(/pick|match/);
  });
});

it("mutants change the variant and the conjuncts", () => {
  const text = `spec S
type Job = Ready(n: 0..2) | Busy(n: 0..2)
var job: Job = Ready(1)
action A { when job is Ready(k) and k > 0  job := Busy(k) }`;
  const source = new Source("", text);
  const { spec } = parse(source);
  const mutated = (spec ? mutantsOf(spec, source) : []).map((mutant) => applyMutant(text, mutant));
  const valid = mutated.filter((each) => compile(each).model !== undefined).join("\n");
  expect(valid).toContain("when job is Busy(k) and k > 0");
  expect(valid).toContain("when job is Ready(k)  job");
});

describe("the words are contextual", () => {
  it.each([
    "var is: int = 0  var like: int = 0  action A { n := n  is := like  like := is }",
    "def is { n := 1 }  action A { n := 0  is  n := n }",
    "process P { like: n := 0  is: n := 1 }",
    'action is { n := 1 }  action like { skip }  narration { like says "a" if n == 0  is by "b" }',
    "action is { n := 1 }  step invariant I: n' == n or taken is  invariant J: true",
    "var taken: Msg = Ok  invariant I: taken is Ok",
    "var is: Msg = Ok  invariant I: is is Ok",
    "model like { }  model is like like { }",
  ])("%s", (text) => {
    expect(refusal(STATE + text)).toEqual([]);
  });
});

it.each([
  ["invariant I: m is n", "E0250"],
  ["invariant I: m is Aks", "E0250"],
  ["invariant I: n is Ok", "E0318"],
  ["invariant I: m is Ask(_)", "E0319"],
  ["invariant I: m is Ask(trem: 1)", "E0304"],
  ["invariant I: m is Ask(term: 1, term: 2)", "E0219"],
  ["invariant I: m is Ok == true", "E0125"],
  ["invariant I: m is Ask(t, _) or t > 0", "E0251"],
  ["invariant I: match m { Ask(from: 1): true, Tell(_): true, Ok: true }", "E0305"],
  ["invariant I: match m { Ask(from: _): true, Ask(term: 1): false, _: true }", "E0306"],
  ["action A { when not m is Ask(t, _)  n := t }", "E0251"],
  ["action A { if m is Ask(t, _) { skip } else { n := t } }", "E0251"],
  ["action A(x in {m} when x is Ask(t, _)) { n := t }", "E0251"],
  ["process P { a: when m is Ask(t, _)  b: n := t }", "E0511"],
])("refuses %s", (text, code) => {
  expect(refusal(STATE + text)).toEqual([expect.stringContaining(code)]);
});
