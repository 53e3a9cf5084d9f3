import { expect, test } from "vitest";
import { check } from "../../src/index.js";
import { modelOf } from "../support/spec.js";

/* A range check is left out only if no part of the value can leave its type. `#` is the one part that can. */

const PLACES = [
  ["0..1", "#"],
  ["(0..1)?", "if isOn then # else none"],
  ["(0..1, bool)", "(#, isOn)"],
  ["(bool, 0..1)", "(isOn, #)"],
  ["{a: 0..1, b: bool}", "{a: #, b: isOn}"],
  ["{c: bool, d: 0..1}", "{c: isOn, d: #}"],
  ["Message", "Pair(isOn, #)"],
  ["set of 0..1", "{#}"],
  ["seq of 0..1", "[0, #]"],
  ["bool -> 0..1", "[k in bool: #]"],
  ["0..1 -> bool?", "[#: isOn]"],
  ["seq of set of (bool, 0..1)", "[{(isOn, #)}]"],
] as const;

const SOURCES = ["low", "high"];

const model = modelOf(`spec Ranges
type Message = Stop | Pair(flag: bool, n: 0..1)
var isOn: bool = true
var low: -1..1 = -1
var high: 0..2 = 2
${PLACES.flatMap(([type, value], at) => [
  `var v${at}: ${type} = ${value.replace("#", "0")}`,
  ...SOURCES.map((name) => `action Store${name}${at} { let value = ${value.replace("#", name)}  v${at} := value }`),
]).join("\n")}`);

test.each(["reference", "generated"] as const)("the %s engine stores no number outside its range", async (engine) => {
  const { counts, faults } = await check(model, { engine, continue: true });
  expect([counts.states, faults.length]).toEqual([1, SOURCES.length * PLACES.length]);
});
