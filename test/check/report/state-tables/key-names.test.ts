import { expect, test } from "vitest";
import { StateTables } from "../../../../src/check/report/state-tables/state-tables.js";
import { figureOf } from "../../../../src/check/report/titled-traces.js";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/index.js";

const flags = (name: string, key: string) => `var ${name}: ${key} -> bool = [_: true]`;
const processIn = (set: string) => `process P(p in ${set}) { var n: 0..1 = 0  go: n := 1 }`;

test.each([
  ["P at, b, P.n | a", [flags("a", "A"), flags("b", "B"), processIn("B")]],
  ["P at, a, P.n", [flags("a", "A"), processIn("1..2")]],
  ["a, c", [flags("a", "A"), flags("c", "1..2")]],
  ["a | b | c", [flags("a", "A"), flags("b", "B"), flags("c", "1..2")]],
  ["a | b", ["type Flags = A -> bool", "var a: Flags = [_: true]", flags("b", "B")]],
  ["a | b, box", [flags("a", "A"), flags("b", "B"), "channel box: B of bool"]],
  ["P at, a, P.n", ["type C = x | y | z", "const Some = {x, y}", flags("a", "C"), processIn("Some")]],
])("the tables are `%s` for %j", async (names, lines) => {
  const { model } = compile(`spec Keys\ntype A = 1..2\ntype B = 1..2\n${lines.join("\n")}\ninvariant No: false`);
  const { variables, states } = present(figureOf(await check(present(model), { engine: "reference" }))).trace;
  const state = present(states[0]);
  const { blocks } = new StateTables(variables).layOut(state, state, { room: 80 });
  expect(blocks.map(({ name }) => name).join(" | ")).toBe(names);
});
