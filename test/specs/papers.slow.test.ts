import { expect, it } from "vitest";
import type { CompileOptions } from "../../src/core/language/compilation.js";
import { check, compile, formatReport } from "../../src/index.js";
import { textOf } from "../support/models.js";

const exampleOf = (name: string): string => textOf(`examples/${name}.steps`);

function checkText(text: string, options: CompileOptions = {}) {
  const { model, diagnostics } = compile(text, options);
  return check(model ?? expect.unreachable(diagnostics[0]?.message));
}

async function failuresOf(text: string, options?: CompileOptions): Promise<string[]> {
  const { claims } = await checkText(text, options);
  return claims.filter(({ status }) => status === "fails").map(({ name }) => name);
}

it.each([
  ["dijkstra", "3"],
  ["bakery", "3"],
  ["clocks", "4"],
  ["byzantine", "5"],
])("%s holds with one more process", async (name, N) => {
  const { claims } = await checkText(exampleOf(name), { constants: { N } });
  const checked = claims.filter((claim) => claim.name !== "NoStarvation");
  expect(checked.map(({ status }) => status)).toEqual(["holds", "holds", "holds"]);
});

it.each([
  ["dijkstra", "model x86 { memory tso }"],
  ["bakery", ""],
])("%s lets two processes enter on x86", async (name, line) => {
  expect(await failuresOf(`${exampleOf(name)}${line}`, { model: "x86" })).toEqual(["MutualExclusion"]);
});

it.each([
  ["dijkstra", "c[i] := false", "skip", "MutualExclusion"],
  ["dijkstra", "Li2:    c[i] := true", "Li2: skip", "Progress"],
  ["dijkstra", "if b[k] {", "if true {", "Progress"],
  // This fails only because the owner of the turn may stay outside.
  ["dijkstra", "k := i", "skip", "Progress"],
  ["bakery", "choosing[i] := true", "skip", "MutualExclusion"],
  ["bakery", "1 + max({number[j] for j in Proc})", "1", "MutualExclusion"],
  ["bakery", "(number[i], i) < (number[j], j)", "number[i] <= number[j]", "MutualExclusion"],
  ["bakery", "(number[i], i) < (number[j], j)", "number[i] < number[j]", "deadlock"],
  // This fails only because a process may stay outside with its number.
  ["bakery", "number[i] := 0", "skip", "Served"],
  ["clocks", "C[i] += 1", "skip", "ClockCondition"],
  ["clocks", "max(C[i], m.time)", "m.time", "ClockCondition"],
  ["clocks", "max(C[i], m.time)", "C[i]", "ClockCondition"],
  // This fails only if the commander is the traitor.
  ["byzantine", "2 * attacks(v) > N - 1", "v[Romanos] == attack", "Agreement"],
  ["byzantine", "2 * attacks(v) > N - 1", "attacks(v) == N - 1", "Obedience"],
  ["byzantine", "Tell(g, m.order)", "skip", "deadlock"],
])("%s, with `%s` changed to `%s`, fails %s", async (name, right, wrong, claim) => {
  expect(await failuresOf(exampleOf(name).replace(right, wrong))).toEqual([claim]);
});

async function reportOf(text: string, options: CompileOptions = {}): Promise<string> {
  const model = compile(text, options).model ?? expect.unreachable();
  return formatReport(await check(model), { model });
}

it("says of a number in a store buffer what the others see", async () => {
  const report = await reportOf(exampleOf("bakery"), { model: "x86" });
  expect(report).toMatch(/P\(1\) draws number 1 .*\n.*place\(1\): others see number 0/);
});

it("reports both orders of a traitor who tells two stories", async () => {
  const claim = "invariant OneStory: told(John) != Order";
  expect(await reportOf(exampleOf("byzantine") + claim)).toMatch(
    /John tells (Zoe|Michael) “attack”, but \w+ “retreat”/,
  );
});

it("names the spec for seven generals", () => {
  const { diagnostics, source } = compile(exampleOf("byzantine"), { constants: { N: "7" } });
  const lines = diagnostics.map(({ span }) => span && source.line(source.lineOf(span.start)));
  expect(lines).toEqual([expect.stringContaining("use seven_generals.steps")]);
});
