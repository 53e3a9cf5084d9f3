import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { root } from "../support/command.js";

/*
 * The library has the stack of its caller, and release 0.7.0 checked these specs on that of Node. Optimised code has
 * smaller frames, so each check gets a process without it.
 */

const SCRIPT = `
import { readFileSync } from "node:fs";
import { check, compile } from "everystep";
const { status, remarks } = await check(compile(readFileSync(0, "utf8")).model);
console.log(JSON.stringify({ status, limits: remarks.filter(({ level }) => level === "caveat" || level === "assumption") }));`;

function checkCold(steps: string, arms: number): unknown {
  const chain = Array.from({ length: arms }, (_, at) => `if x == ${at + 4} { x := 3 }`).join("\nelse ");
  const input = `spec Deep\nvar x: 0..3 = 0\n${steps.replace("CHAIN", chain)}\ninvariant Low: x < 3\n`;
  const args = ["--no-opt", "--no-maglev", "--input-type=module", "--eval", SCRIPT];
  return JSON.parse(execFileSync(process.execPath, args, { cwd: root, input, encoding: "utf8" }));
}

const CAVEAT = { code: "stack too small", level: "caveat", claims: expect.arrayContaining(["Low"]) };

const TURNS = `var turn: 1..2 = 1
process P(i in 1..2) { while true { wait: while turn != i { CHAIN }  cs: x := 1 - x  leave: turn := 3 - i } }`;

const SENDS = `channel inbox: 1..2 of 0..3, fifo
process P(i in 1..2) { tell: CHAIN  for j in 1..2 { send 1 to inbox[j] }  hear: receive m from inbox[i]  x := m }`;

test.each([
  ["a wait loop", TURNS],
  ["a step that sends", SENDS],
])("the longest chain of `else if`s in %s gets its verdict, with one caveat", (_, steps) => {
  expect(checkCold(steps, 1990)).toMatchObject({ status: "holds", limits: [CAVEAT] });
});

test("a short chain gets its remarks instead", () => {
  expect(checkCold(SENDS, 3)).toMatchObject({ status: "holds", limits: [{ code: "shared fifo" }] });
});
