import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { plain } from "../../../src/core/report/style.js";
import { check, compile, createStepper, formatReport, formatTrace } from "../../../src/index.js";
import { Walk } from "../../../src/tools/stepping/walk.js";
import { modelOf } from "../../support/spec.js";

async function reportsOf(text: string, options: { model?: string; constants?: Record<string, string> } = {}) {
  const model = present(compile(`spec S\n${text}`, options).model);
  const result = await check(model, { engine: "reference" });
  return { model, result, brief: formatReport(result, { model }), full: formatReport(result, { model, full: true }) };
}

const COUNTER = "const Top = 2  var x: 0..9 = 0  action Up { when x < Top  x += 1 }  done when x == Top\n";

it("the failure of the only claim says each thing once", async () => {
  const { brief, full } = await reportsOf(`${COUNTER}/// It is never 1.\ninvariant Other: x != 1`);
  expect(brief.replace(/\d+ states.*\n$/, "")).toBe(`S with Top = 2

Other fails after 1 step:
  It claims: It is never 1.

  0  initial state: x = 0
  1  Up
       x := 1 (was 0)

Why: Other is false in state 1
       x != 1
     where x != 1   is false

Fails: Other.
`);
  expect(full).toContain("? no deadlock");
});

it.each([
  ["invariant A: x < 1  invariant B: x < 2", /undecided: no deadlock, B.*--continue/s],
  ["reachable A: x == 5", /no reachable state satisfies it/],
  ["property A: eventually x == 5", /no deadlock +holds/],
])("the list of claims stays if it says more than the verdict: %s", async (claims, text) => {
  expect((await reportsOf(COUNTER + claims)).brief).toMatch(text);
});

it.each([
  ["invariant A: x != 2", false],
  ["invariant A: x < 9", true],
  ["reachable A: x == 9", true],
])("states outside a constraint are shown unless a counterexample is found: %s", async (claim, isShown) => {
  const spec = "var x: 0..9 = 0  action Up(n in {1, 4}) { x += n }  constraint Few: x < 4";
  const { brief, full } = await reportsOf(`${spec}  ${claim}`);
  expect(brief.includes("Few cut off")).toBe(isShown);
  expect(full).toContain("Few cut off");
});

it("a flush has one line, and `flushed` has no parts", async () => {
  const spec = "var x: 0..1 = 0  process P(i in 1..2) { a: x := 1 }  model m { memory tso }";
  const { brief } = await reportsOf(`${spec}  invariant A: flushed => x == 0`);
  expect(brief).toContain("x := 1 reaches memory — flush P(1)\n\nWhy");
  expect(brief).not.toContain("memory tso");
  expect((await reportsOf(`${spec}  invariant A: flushed`)).brief).toContain("A is false in state 1\n");
});

it.each(["text", "svg", "mermaid"] as const)("%s says the access of a part, and a flush, once", async (format) => {
  const { result, model } = await reportsOf(`var x: 0..2 = 0  var y: 0..2 = 0  model m { memory tso }
process P(i in 1..2) { a says "adds": x := x + 1  b: y := x }  invariant A: y == 0`);
  const report = formatReport(result, { model, format });
  expect(report.match(/(P\(1\) )?reads x = 0/g)).toEqual(["P(1) reads x = 0"]);
  expect(report).toContain("x := 1 reaches memory");
  expect(report).not.toContain("x: 0 → 1");
});

it("a message that no step receives goes to the process that would receive it", async () => {
  const { brief, result, model } = await reportsOf(`channel box of bool
process Ann { a: receive _ from box }  process Bob { b: send true to box }  invariant A: box == []`);
  expect(brief).toContain("sends true to Ann");
  expect(formatTrace(present(result.claims.at(-1)?.trace), { model })).toContain("sends true to Ann");
  expect(formatReport(result, { model, format: "mermaid" })).toMatch(/participant .*Ann/);
});

it.each([
  ["x := 1  s := 1..13", "x := 1; s := {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13} (was {})"],
  ["for i in 1..5 { f[i] := i div 4 }  x := 1", "f[4], f[5] := 1 (was 0); x := 1"],
])("a long value, or many parts, leave a step its notation: %s", async (body, line) => {
  const variables = "var x: 0..1 = 0  var s: set of 1..13 = {}  var f: 1..5 -> 0..1 = [_: 0]";
  const { brief } = await reportsOf(`${variables}  action Go { ${body} }  invariant A: x == 0`);
  expect(brief).toContain(`  1  Go\n       ${line}\n\n`);
});

it("a value that stays is no change", async () => {
  const { brief } = await reportsOf(`var x: 0..1 = 0  var y: 0..1 = 0  var z: bool? = none
action Go says "goes" { y := x  x := 1  z := none }  invariant A: x == 0`);
  expect(brief).toContain("Go\n       x: 0 → 1; y: stays 0\n\n");
});

it("the heading does not give a model the constants of the caller", async () => {
  const { brief } = await reportsOf(`${COUNTER}model two with Top = 2 {}`, { constants: { Top: "3" } });
  expect(brief).toMatch(/^S with Top = 3, based on model two\n/);
});

describe("after an expected failure", () => {
  const bad = "model bad { fails A }";

  it.each([
    [`${bad}  model b { holds B }  model a with Top = 1 { holds A }`, " For a model that should hold, use --model a."],
    [`${bad}  model b { holds B }`, " For a model that should hold without A, use --model b."],
    [`model first with Top = 1 {}  ${bad}`, " For a model that should hold, use --model first."],
    [`${bad}  model trial with Top = 3 {}`, ""],
    [`${bad}  model worse with Top = 3 { fails A  holds B }`, ""],
    [`${bad}  model stuck with Top = 3 { deadlock  holds B }`, ""],
    [`${bad}  model refuted { holds A, B }`, ""],
    [`${bad}  model proof with Top = 1 { proved A, B }`, ""],
  ])("the verdict names a model that expects none: %s", async (models, sentence) => {
    const { brief } = await reportsOf(`${COUNTER}invariant A: x < 2  invariant B: x < 9  ${models}`, { model: "bad" });
    expect(brief).toContain(`\nFails, as expected: A.${sentence}\n`);
  });

  it.each([
    ["byzantine", "three", "four"],
    ["oral_messages", "six", "seven"],
    ["bakery_memory", "no_flag", "sequential"],
    ["bakery_memory", "x86", "fenced"],
    ["dijkstra_memory", "safe_flags", "sequential"],
  ])("%s leads from %s to %s", (name, model, holding) => {
    const text = readFileSync(new URL(`../../../specs/${name}.steps`, import.meta.url), "utf8");
    expect(compile(text, { model }).model?.chosen?.holding?.name).toBe(holding);
  });
});

it("a walk of the generals omits empty cells, fits the width, and does not offer `goto`", async () => {
  const text = readFileSync(new URL("../../../specs/byzantine.steps", import.meta.url), "utf8");
  const walk = new Walk(createStepper(modelOf(text)), { style: plain });
  let output = "";
  for (const command of ["1", "1", "2", "steps", "trace", "help"]) output += (await walk.answer(command)).text;
  expect(output).toContain("  * heard[Michael] = [Romanos: attack, _: none]\n    heard[_] = [_: none]\n");
  expect(output).not.toMatch(/Maniakes|goto|.{101}/);
});
