import { expect, test } from "vitest";
import { Runner, statesOf } from "../../../src/tools/prove/concrete/runner.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { modelOf } from "../../support/spec.js";

test("the work of listing initial states grows with their size", () => {
  const listed = (keys: number) =>
    new Runner(modelOf(`spec S  var f: 1..${keys} -> 0..9 = any  action A { skip }`)).expand(undefined).ends.length;
  expect(listed(5)).toBe(2000);
  expect(listed(2000)).toBeLessThan(110);
});

test.each([
  ["an overflow that a proof lacks", "x := 1000 * x", undefined],
  ["an error of the spec", "x := 1 div (x - x)", false],
  ["such an overflow, beside a branch without one", "either { x := 1000 * x } or { x := 1 }", true],
])("`enabled` of a step with %s", (_, body, truth) => {
  const runner = new Runner(
    modelOf(`spec S  var x: 0.. = 1000000000000000  action A { ${body} }  invariant I: enabled A`),
  );
  expect(statesOf(runner.expand(undefined)).map((state) => runner.truthOf(0, undefined, state))).toEqual([truth]);
});

test("a step has no known outcome if an overflow decides its `taken`", () => {
  const text = `spec S  var big: int = 1000000000  var on: bool = false
    action A { on := not on }  action B { when big * 100000000 > 0  on := not on }
    fairness weak: A when not taken B
    property Live: eventually big == 0  progress Live { helpful: A when not taken B }`;
  const runner = new Runner(new Problem({ text }).withPremises(["Live"]).model);
  const end = runner.model.claims.findIndex(({ name }) => name === "Live.end");
  expect(statesOf(runner.expand(undefined)).map((state) => runner.truthOf(end, undefined, state))).toEqual([undefined]);
});

test("a claim about all functions of 14 keys is evaluated", () => {
  const runner = new Runner(modelOf("spec S  var x: 0..1 = 1  invariant I: exists f in (1..14 -> bool): x < 1"));
  expect(statesOf(runner.expand(undefined)).map((state) => runner.truthOf(0, undefined, state))).toEqual([false]);
});

test("takes the bounded overflows of an instance from its symbolic model", () => {
  const text = `spec S  const N = 2  var area: int = 0  var word: 0..500000000 = 0
    action A { area := N * N + word * word }`;
  const operationsOf = ({ model }: Problem) => [...new Runner(model).overflows].map((span) => model.source.slice(span));
  const instance = new Problem({ text }).at({ N: 2 ** 30 });
  expect(operationsOf(instance)).toEqual(["word * word"]);
  expect(operationsOf(instance.withText("invariant I: area >= 0"))).toEqual(["word * word"]);
  expect(operationsOf(new Problem({ text, constants: { N: `${2 ** 30}` } }))).toContain("N * N");
});
