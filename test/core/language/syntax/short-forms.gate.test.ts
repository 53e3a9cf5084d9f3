import { expect, test } from "vitest";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { compile, Source } from "../../../../src/index.js";
import { checkWithBoth, statusesOf } from "../../../support/statuses.js";
import { withoutSpans } from "./tree.js";

const treeOf = (text: string) => parse(new Source("s.steps", `spec S\n${text}`)).spec;

test.each([
  "type T = V(a: {b: (int, int,),},) | W",
  "def F(a, (b, c,), V(d,), {e: f,},) = G(a,)[1,] with {[1, 2,]: V(a: 1,),}",
  "def F = ([1,], [1: 2,], [1: 2, _: 3,], [_: 3,], {1,}, {a: 1,}, match x {_: P at {a,},},)",
  "def F = ({a for a in S,}, [a for a in S,], sum(a for a in S,), enabled A(_,))",
  "def M(a,) { x[1,] := 1 } action A(a in S,) { M(1,) send 1 to c[1,] match a {_: {},} }",
  "procedure f(a,) { l: f(1,) } process P(i in S,) {}",
  'refines R from "r.steps" with {x = 1,}',
])("trailing commas change nothing in %s", (text) => {
  expect(treeOf(text)).toBeDefined();
  expect(withoutSpans(treeOf(text))).toEqual(withoutSpans(treeOf(text.replace(/,(?=[)\]}])/g, ""))));
});

test.each(["def F = (1,)", "type T = (int,)", "def F = {,}", "def F = [1,,]", "procedure f(,) {}"])(
  "%s is refused",
  (text) => {
    expect(treeOf(text)).toBeUndefined();
  },
);

test.each([
  'process P { assert p; L says "a": skip }',
  'action A { assert p says "a"; if q { skip } }',
  'action A { assert p says "a" if q else "b"; if q { skip } else { skip } }',
  "action A { x := taken; y[1] -= 1; z += -1 }",
  "procedure f() { x := taken; return; return += 1; break; break: var := 1 }",
])("%s needs no semicolon", (text) => {
  expect(treeOf(text)).toBeDefined();
  expect(withoutSpans(treeOf(text.replaceAll(";", "")))).toEqual(withoutSpans(treeOf(text)));
});

test.each(["type T = 0..", "type T = 0..step", "def D = taken", "def D = taken step"])(
  "a procedure can follow %s",
  (text) => {
    const tree = treeOf(`${text} procedure f(): 0..max {}`);
    expect(tree?.declarations).toMatchObject([{}, { kind: "procedure", result: { high: { text: "max" } } }]);
  },
);

test("short forms have the values of the long ones", async () => {
  const result = await checkWithBoth(`spec S
    var s: seq of int max 3 = [1, 2, 3]
    var r: {n: int?} = {n: 5}
    def Add(var v, n) { v += n }
    def Rest(q) = q[2..]
    procedure two(): int { get: return 2 }
    process P {
      var own: int = 1
      a: r.n -= 3 - 1  s[s[1]] += 1  Add(s[3], 4)  var t = 1  t += 1  own += t
         own -= two()
    }
    invariant Values: P not at {a, two} => r.n == 3 and s == [2, 2, 7] and P.own == 1
    invariant Ends: Rest(s) == tail(s) and s[1 + 1..][2..] == [s[3]] and s[4..] == [] and Rest([true]) == []
    step invariant Primed: s'[2..] == Rest(s)[1..]'
    invariant Stays: P not at done`);
  expect(statusesOf(result)).toMatchObject({ Values: "holds", Ends: "holds", Primed: "holds", Stays: "fails" });
  expect(result.claims.at(-1)?.why?.parts).toEqual([{ text: "P at done", value: true }]);
});

test.each([
  ["x -= n - 1", "`x - (n - 1)` is -1, which is not in 0..1"],
  ['x += 1  assert x == 0 says "x is {x}, n is {n}"', "the assertion `x == 0` is false: x is 1, n is 2"],
  ['assert x > 0 says "one" if n == 1 else "other"', "the assertion `x > 0` is false: other"],
  ['assert x == 0 says "{1 div x}"  assert x > 0 says "one" if n == 1', "the assertion `x > 0` is false"],
  ["Same(x, 0)  Same({x}, {n})", "the assertion `u == v` is false: [{0}] differs"],
])("the failure of %s is explained", async (statements, message) => {
  const text = `spec S  var x: 0..1 = 0
    def Same(u, v) { assert u == v says "{[u]} differs" }
    process P { var n: int = 0  a: n := 2  b: ${statements} }`;
  expect((await checkWithBoth(text, "", { reduce: true })).faults).toMatchObject([{ fault: { message } }]);
});

test.each([
  ["s += 1", "s += {1}"],
  ["s -= size(s) - 1", "s -= {size(s) - 1}"],
  ["q += 1", "q := append(q, 1)"],
  ["q += [1]", "q := q ++ [1]"],
])("%s is rewritten as %s", (statement, rewritten) => {
  const text = `spec S  var s: set of 0..1 = {}  var q: seq of int = []  action A { ${statement} }`;
  expect(compile(text).diagnostics).toContainEqual(expect.objectContaining({ hint: `write \`${rewritten}\`` }));
});

test.each(["break", "continue", "return", "procedure", "var"])(
  "an import can still be named %s, or have such a macro",
  (word) => {
    const read = (): string => `spec L  def ${word} { skip }`;
    expect(compile(`spec S  import "l.steps" as ${word}  action A { ${word}.${word} }`, { read }).model).toBeDefined();
    expect(compile(`spec S  import "l.steps"  action A { ${word} }`, { read }).model).toBeDefined();
  },
);
