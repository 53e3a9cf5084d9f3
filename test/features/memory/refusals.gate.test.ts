import { describe, expect, test } from "vitest";
import { isError } from "../../../src/core/base/diagnostic.js";
import { present } from "../../../src/core/base/present.js";
import { check, compile } from "../../../src/index.js";

function compileWith(text: string, memory: string) {
  return compile(`spec S
var a: bool = false  var b: bool = false  var g: 0..9 = 0
process Other { var own: bool = false  one: a := true  two: b := true  three: own := true }
${text}
model machine { memory ${memory} }`);
}

function errorsOf(text: string, memory: string): string {
  return compileWith(text, memory)
    .diagnostics.flatMap((each) => (isError(each) ? each.code : []))
    .join(" ");
}

const step = (body: string) => `process P(i in 1..2) { var v: bool = false  s: ${body} }`;
const DEEP = "def deep(k: 0..2): bool = if k == 0 then a else deep(k - 1)";
const CHOICE = step("either fire { when a and b } or { skip }  t: skip");
const MOVES = "property Moves: eventually taken Other  invariant Ordered: b => a";

describe("a split step", () => {
  test.each([
    step("a := false  when b"),
    step("v := true  when a and b"),
    step("if a { when b }"),
    step("if a { when v }"),
    step("let old = a  if old { when v }"),
    `channel c of bool  ${step("pick j in 1..2 { if a { receive m from c } }")}`,
    step("let old = a  when old == b"),
    step("for j in 1..2 { when b  a := false }"),
    step("either { a := false } or { skip }  when b"),
    `channel c of bool  ${step("receive m from c  when m == a")}`,
  ])("cannot wait in %s", (text) => {
    expect(errorsOf(text, "sequential")).toBe("E0531");
    expect(errorsOf(text, "sequential  atomic P.s")).toBe("");
  });

  test.each([
    "when a  when b  a := false",
    "for j in 1..2 { when b }",
    "assert a or not b  when b",
    "if i == 1 { a := false  goto done }  when a and b",
    "pick x in {a} { when x == b }",
    "if v { when a and b }",
    "let old = a  when old",
    "pick j in 1..2 { if a { b := false  pick k in {v} { skip } } }",
  ])("can wait in %s", (body) => {
    expect(errorsOf(step(body), "sequential")).toBe("");
  });
});

test.each([
  ["", "sequential except a, b", "E0530"],
  [`procedure f() { w: a := false  when b }  ${step("f()  t: f()")}`, "sequential", "E0531"],
  [step("when Other at done"), "sequential", "E0532"],
  ["action Look { when Other.own  g := 1 }", "sequential", "E0532"],
  ["action Look { when Other at done  g := 1 }", "sequential", ""],
  [step("when P(3 - i).v"), "sequential  atomic P.s", "E0532"],
  [`def has(k: 1..2) = P(k).v  ${step("a := has(i)")}`, "sequential", ""],
  [step("assert Other.own  g := if Other at done then 1 else 0"), "sequential except g", ""],
  [`${DEEP}  ${step("v := deep(2)")}`, "sequential", "E0533"],
  [`${DEEP}  ${step("v := deep(2)")}`, "tso  atomic P.s", ""],
  [`${DEEP}  ${step("assert deep(2)")}`, "tso", "E0533"],
  [step("g += 1  g -= 1"), "sequential except g", "E0534"],
  [step("for j in 1..2 { g := j }"), "sequential except g", "E0534"],
  [step("if a { g := 1  goto done }  g := 2"), "sequential except g", ""],
  [`${step("v := true  a := false  v := false")}  invariant Idle: not P(1).v`, "sequential", "E0534"],
  [`${step("v := true  let seen = a  v := seen")}  invariant Idle: not P(1).v`, "sequential", "E0534"],
  [`${step("v := true  when a  v := false")}  invariant Idle: not P(1).v`, "sequential", "E0534"],
  [`${step("v := true  if i == 1 { a := false }  v := false")}  invariant Idle: not P(1).v`, "sequential", "E0534"],
  [`${step("v := true  v := v and a  v := not v")}  invariant Idle: not P(1).v`, "sequential", ""],
  [`${step("v := false  if a { v := true }")}  invariant Idle: not P(1).v`, "sequential", ""],
  [`${step("v := true  a := b  v := false")}  invariant Idle: not P(1).v`, "sequential", ""],
  [step("v := true  a := false  v := false"), "sequential", ""],
  ["constraint memory: not a", "tso", "E0537"],
  [MOVES, "sequential", "E0535"],
  ["done when not enabled Other", "sequential", "E0535"],
  ["step invariant Kept: Other.own => a' == a", "tso", "E0535"],
  ["step invariant Kept: Other.own => a' == a", "sequential", ""],
  ["step invariant Kept: a => a'", "tso", ""],
  [`strongly fair ${CHOICE}`, "sequential", "E0536"],
  [`strongly fair ${step("when a  t: a := b")}`, "sequential", ""],
  [`${CHOICE}  fairness strong: P(1).s`, "sequential", "E0536"],
  [`${CHOICE}  fairness weak: P(1).fire`, "sequential", "E0536"],
  [`${CHOICE}  fairness weak: P(1) when a'`, "sequential", "E0536"],
  [`${CHOICE}  fairness weak: P(1).s when a  fairness strong: P(1).t`, "sequential", ""],
  ["fairness weak: Other when a'", "tso", "E0536"],
  ["channel c of bool", "safe", "E0537"],
  ["action Reset { g := 1 }", "tso", "E0537"],
  ["action Reset { g := 1 }", "tso except g", ""],
  [`var n: 1..2 -> int = [_: 0]  ${step("n[i] := 1")}`, "safe", "E0538"],
  [`var n: 1..2 -> int = [_: 0]  ${step("n[i] := 1")}`, "safe up to 2", ""],
  [`var n: set of 0.. = {}  ${step("n := {1}")}`, "safe up to 2", "E0538"],
])("%s with memory %s has the errors '%s'", (text, memory, codes) => {
  expect(errorsOf(text, memory)).toBe(codes);
});

test("a refused claim can stay in the spec, but cannot be selected", async () => {
  const model = present(compileWith(MOVES, "sequential  holds Ordered").model);
  expect((await check(model)).status).toBe("holds");
  await expect(check(model, { claims: ["Moves"] })).rejects.toThrow("cannot use `taken`");
});
