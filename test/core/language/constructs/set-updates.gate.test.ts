import { expect, test } from "vitest";
import { check, compile } from "../../../../src/index.js";
import { modelOf } from "../../../support/spec.js";
import { checkWithBoth, statusesOf } from "../../../support/statuses.js";

const HEAD = `spec S  type Id = 1..2  type Msg = {from: Id, round: 0..1}
  var s: set of Id = {}  var k: Id = 1\n`;

/** In the text, `«s += e»` marks an update. Returns the short form and the written-out one. */
function twinsOf(body: string): readonly [string, string] {
  const writeOut = (_: string, target: string, sign: string, value: string): string =>
    `${target} := ${target} ${sign === "+" ? "union" : "\\"} (${value})`;
  return [HEAD + body.replace(/[«»]/g, ""), HEAD + body.replace(/«(.*?) ([+-])= (.*?)»/g, writeOut)];
}

/** The model without its positions. */
function codeOf(text: string, name?: string): string {
  const { variables, init, actions, processes } = modelOf(text, name);
  const isPosition = (part: unknown): boolean => part instanceof Object && "start" in part && "end" in part;
  return JSON.stringify({ variables, init, actions, processes }, (_, part: unknown) => (isPosition(part) ? 0 : part));
}

test.each([
  "action A(i in Id) { «s += {i}» }  action B(i in Id) { «s -= {i}» }",
  "action A { «s += Id»  «s -= {1} union {k}»  «s += if k == 1 then {} else {i in Id: i > k}»  «s -= s \\ {2}» }",
  "action A { «s += {k + 1}»  «s -= {7}»  «s += {}» }",
  "var f: Id -> {seen: set of Id} = [_: {seen: {}}]  action A(i in Id) { «f[i].seen += {k}»  «f[k].seen -= {i}» }",
  "var q: seq of set of Id max 2 = [{}]  action A { «q[k] += {2}» }",
  "process P(i in Id) { var own: set of Id = {}  a: «own += {i}»  b: «own -= s» }",
  "action A { var t = {}  «t += {k}»  «t += {5}»  «t -= {1}»  assert 5 in t }",
  "init { «s += {1}» }",
  "var o: (set of Id)? = none  action A { «o += {1}» }  action B { «o -= {1}» }  action C { «s += o» }",
  "var o: Id? = none  var t: set of Id? = {}  action A { «s += {o}» }  action B { «t += {o, 1}»  «t -= {none}» }",
  "var net: set of Msg = {}  action A(i in Id) { «net += {{from: i, round: 0}}»  «net -= {m in net: m.from != i}» }",
  "var all: set of set of Id = {}  action A { «all += {s, {}}»  «all -= {{1}}» }",
  "var all: set of (Id -> bool) = {}  action A { «all += {[_: true], [i in Id: i == k]}» }",
  "var b: set of bool = {}  def Add(var t, x) { «t += {x}» }  action A { Add(s, k)  Add(b, true) }",
  "def Keep(var t, x) { «t -= {y in t: y != x}» }  def Fill(var t) { «t += s» }  action A { Keep(s, 1)  Fill(s) }",
  "def Add(var t: set of Id, more) { «t += more» }  action A { Add(s, {1}) }",
  "procedure add(var t: set of Id, x: Id) { a: «t += {x}» }  process P { b: add(s, 2) }",
  "type Node = symmetric 3  var up: set of Node = {}  action A(n in Node) { «up += {n}» }",
])("%s has the model of its written-out form", (body) => {
  const [short, long] = twinsOf(body);
  expect(codeOf(short)).toEqual(codeOf(long));
});

test.each(["sequential", "tso"])("under `memory %s`, an update is a read and a write", async (memory) => {
  const results = twinsOf(`var f: Id -> set of Id = [_: {1, 2}]
    process P(i in Id) { a: «s += {i}»  b: «f[1] -= {i}» }
    invariant Added: (forall i in Id: P(i) at done) and flushed => s == Id
    invariant Removed: (forall i in Id: P(i) at done) and flushed => f[1] == {}
    model m { memory ${memory} }`).map((text) => check(modelOf(text, "m"), { continue: true }));
  const [short, long] = await Promise.all(results);
  expect(short && statusesOf(short)).toMatchObject({ Added: "fails", Removed: "fails" });
  expect(short?.counts).toEqual(long?.counts);
});

test.each([
  ["+=", "f[2] == {2} or f[2] == {1, 2}", "{1}"],
  ["-=", "f[2] == {2} or f[2] == {}", "{2}"],
])("under `memory`, the key of %s is read once", async (sign, claim, value) => {
  const text = `${HEAD} var f: Id -> set of 1..3 = [1: {3}, 2: {2}]
    process P { a: f[k] ${sign} ${value} }  process Q { b: k := 2 }
    invariant Apart: 3 in f[1] and (${claim})
    model m { memory sequential }`;
  expect(statusesOf(await check(modelOf(text, "m")))).toMatchObject({ Apart: "holds" });
});

test("a call on the right runs once, before the set is read", async () => {
  const result = await checkWithBoth(`${HEAD} var calls: 0..2 = 0
    procedure more(var t: set of Id): set of Id { a: calls += 1  t += {1}  return {2} }
    process P { var own: set of Id = {}  b: own += more(own) }
    invariant Both: P at done => P.own == Id and calls == 1`);
  expect(statusesOf(result)).toMatchObject({ Both: "holds" });
});

test("the arguments decide whether parameters without types are sets", async () => {
  const result = await checkWithBoth(`${HEAD} def Add(var t, more) { t += more }
    def Swap(var t, old, more) { t -= old  Add(t, more) }
    process P { a: Swap(s, {}, {1})  b: Swap(s, {1}, {2}) }
    invariant Swapped: P at done => s == {2}`);
  expect(statusesOf(result)).toMatchObject({ Swapped: "holds" });
});

test("a parameter that is a key of its own increment stays any int", async () => {
  const result = await checkWithBoth(`${HEAD} var n: 0..9 = 2  var f: Id -> 0..9 = [_: 5]
    def Add(var v) { v += f[v] }
    process P { a: Add(n)  b: Add(n) }`);
  expect(result.faults).toMatchObject([{ fault: { message: expect.stringContaining("7") } }]);
  expect(result.counts.states).toBe(2);
});

test.each([
  ["s += {k + 2}", "`s union {k + 2}` is {3}"],
  ["s += {1, 3} \\ {k}", "`s union ({1, 3} \\ {k})` is {3}"],
])("the range error of %s quotes the written-out form", async (statement, start) => {
  const { faults } = await checkWithBoth(`${HEAD} action A { ${statement} }`);
  expect(faults[0]?.fault.message).toContain(start);
});

test.each([
  ["s += k", "`k` is an Id, but `+=` needs a set of Id", "write `s += {k}`"],
  ["s -= true", "`true` is a bool, but `-=` needs a set of Id", undefined],
  ["s += none", "`none` is not possible here: `+=` needs a set of Id", expect.any(String)],
  ["s += [1]", "`[1]` is a seq of int, but `+=` needs a set of Id", "for a set, write `{1}`"],
  ["s += {true}", "`true` is a bool, but the elements of a set here are Id", undefined],
  ["net += {from: 1, round: 0}", expect.stringContaining("a set of Msg"), "for one element, add braces around it"],
  ["k += {1}", "`{1}` is a set of int, but `+=` adds ints", expect.any(String)],
  ["q += k", "`q` is a seq of Id, but `+=` is for ints and sets", "write `q := append(q, k)`"],
  ["q -= [1]", "`q` is a seq of Id, but `-=` is for ints and sets", expect.stringContaining("to remove the element")],
])("%s is refused", (statement, message, hint) => {
  const text = `${HEAD} var q: seq of Id = []  var net: set of Msg = {}  action A { ${statement} }`;
  const errors = compile(text).diagnostics.filter(({ severity }) => severity === "error");
  expect(errors.map((error) => [error.message, error.hint])).toEqual([[message, hint]]);
});
