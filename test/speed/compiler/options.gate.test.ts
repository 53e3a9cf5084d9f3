import { describe, expect, it } from "vitest";
import { action } from "../../support/action.js";
import { agree } from "../../support/compiled.js";
import { modelOf } from "../../support/spec.js";

/* After an arm for `none`, a name in a `match` on a `T?` is bound to a T. */

const TYPES: readonly (readonly [type: string, values: string, use: string])[] = [
  ["bool", "{true, false}", "y"],
  ["0..3", "{1, 3}", "y + 1 < 3"],
  ["int", "{-70000, 70000}", "y * y > y"],
  ["Color", "{red, blue}", "match y { red: true, c: c == green }"],
  ["Msg", "{Ok, Ask(2, 3), Tell(red)}", "match y { Ask(n, p): n < p, Tell(c): c == blue, Ok: true }"],
  ["{n: 0..3}", "{{n: 1}, {n: 3}}", "y.n < 2"],
  ["Wide", "{{a: 1, b: 70000, c: 9}, {a: -1, b: 0, c: 0}}", "(y with {a: 5}).a + y.b < y.c"],
  ["(P, Color)", "{(1, red), (3, blue)}", "let (p, c) = y: p < 2 and c == red"],
  ["set of P", "{{}, {1, 2}}", "size(y) < 1 or 3 in y"],
  ["set of int", "{{}, {1, 70000}}", "sum(y) < 5 and y subset of {5}"],
  ["seq of P max 2", "{[], [1, 2]}", "len(y) < 1 or head(y) == 2"],
  ["seq of int", "{[5], [1, 70000]}", "y[1] > 1 and last(y) < 6"],
  ["P -> bool", "{[i in P: i > 1], [i in P: true]}", "y[1] and domain(y) == P"],
  ["Color -> Rec?", "{[c in {red}: {n: 1, c: c}], [c in {}: {n: 0, c: c}]}", "match y[red] { none: true, r: r.n > 1 }"],
];

describe("a name after `none`", () => {
  it.each(TYPES)("%s in an expression", (type, values, use) => {
    const claims = `invariant I: match x { none: true, y: ${use} }\ninvariant J: none != (match x { none: x, y: y })`;
    const states = agree(modelOf(action(`var x: (${type})? = none`, `pick v in ${values} { x := v }`, claims)), 9);
    expect(states).toBeGreaterThan(2);
  });

  it.each(TYPES)("%s in a statement", (type, values, use) => {
    const vars = `channel road of (${type})? max 1\nvar x: (${type})? = none\nvar z: bool = false`;
    const body = `either { send none to road } or { pick v in ${values} { send v to road } } or { receive w from road
      match w { none: { z := true }, y: { x := y  z := ${use} } } }`;
    expect(agree(modelOf(action(vars, body)), 40)).toBeGreaterThan(8);
  });

  it.each<[string, number, string]>([
    ["in a definition", 3, "def f(o: Rec?) = match o { none: 0, y: y.n }\ninvariant I: f(x) < 2"],
    ["beside other patterns", 3, "invariant I: match x { none: true, {n: 1, c: _}: false, y: y.c == blue }"],
    ["of elements", 3, "invariant I: forall e in {x, none}: match e { none: true, y: y.n < 2 }"],
    ["of a fold", 3, "invariant I: (fold s = 0 for e in {x, none}: match e { none: s, y: s + y.n }) < 2"],
    ["after the step", 3, "step invariant I: match x' { none: false, y: y.n < 2 }"],
    ["of `none` itself", 3, "invariant I: match none { none: true, y: y == 1 }"],
    ["of `none` itself, beside values", 3, "invariant I: match none { none: true, true: false, y: y }"],
    ["a `none` that is always one", 3, "def f(o: Rec?) = match o { none: 0, y: y.n }\ninvariant I: f(none) + f(x) < 2"],
  ])("%s", (_, states, claims) => {
    const body = "pick v in {{n: 1, c: red}, {n: 3, c: blue}} { x := v }";
    expect(agree(modelOf(action("var x: Rec? = none", body, claims)), 9)).toBe(states);
  });
});

it.each(TYPES)("a constant of type (%s)?", (type, values) => {
  const vars = `const All: set of (${type}) = ${values}
      const C: (${type})? = the v in All: v == (fold latest = v for w in All: w)
      const Both: {one: (${type})?, many: seq of (${type})?} = {one: C, many: [C, none]}
      var x: (${type})? = none`;
  const body = "either { x := C } or { x := Both.one } or { pick i in 1..2 { x := Both.many[i] } }";
  expect(agree(modelOf(action(vars, body)), 9)).toBe(2);
});
