import { expect, test } from "vitest";
import { useSmallBatches } from "../../support/small-batches.js";
import { checkWithBoth, statusesOf } from "../../support/statuses.js";

useSmallBatches();

/*
 * The known results of x86-TSO. `|` parts the processes A, B, C and D, and `;` their steps. A step can begin with
 * `fence` or `locked`. The outcome is about the final state.
 */
type Litmus = readonly [name: string, program: string, outcome: string];

const ALLOWED: readonly Litmus[] = [
  ["store buffering", "x := 1; r := y | y := 1; r := x", "A.r == 0 and B.r == 0"],
  ["store buffering within steps", "x := 1  r := y | y := 1  r := x", "A.r == 0 and B.r == 0"],
  ["store buffering with one fence", "x := 1; fence r := y | y := 1; r := x", "A.r == 0 and B.r == 0"],
  ["a fence before the write", "fence x := 1  r := y | fence y := 1  r := x", "A.r == 0 and B.r == 0"],
  ["a ring of three", "x := 1; r := y | y := 1; r := z | z := 1; r := x", "A.r + B.r + C.r == 0"],
  ["forwarding", "x := 1; r := x; s := y | y := 1; r := y; s := x", "A.r + B.r == 2 and A.s + B.s == 0"],
  ["n6", "x := 1; r := x; s := y | y := 2; x := 2", "A.r == 1 and A.s == 0 and x == 1"],
  ["R", "x := 1; y := 1 | y := 2; r := x", "y == 2 and B.r == 0"],
  ["read-to-write causality", "x := 1 | r := x; s := y | y := 1; r := x", "B.r == 1 and B.s == 0 and C.r == 0"],
  ["a write of the value that is seen", "x := 0; r := y | y := 1; x := 1", "x == 0 and A.r == 0"],
];

const FORBIDDEN: readonly Litmus[] = [
  ["store buffering with fences", "x := 1; fence r := y | y := 1; fence r := x", "A.r == 0 and B.r == 0"],
  ["fences before split steps", "x := 1; fence r := y  z := 1 | y := 1; fence r := x  z := 1", "A.r + B.r == 0"],
  ["locked writes", "locked x := 1; r := y | locked y := 1; r := x", "A.r == 0 and B.r == 0"],
  ["a locked step as a fence", "x := 1; locked z := 1; r := y | y := 1; locked z := 1; r := x", "A.r + B.r == 0"],
  ["message passing", "x := 1; y := 1 | r := y; s := x", "B.r == 1 and B.s == 0"],
  ["message passing within steps", "x := 1  y := 1 | r := y  s := x", "B.r == 1 and B.s == 0"],
  ["load buffering", "r := x; y := 1 | r := y; x := 1", "A.r == 1 and B.r == 1"],
  ["2+2W", "x := 1; y := 2 | y := 1; x := 2", "x == 1 and y == 1"],
  ["S", "x := 2; y := 1 | r := y; x := 1", "B.r == 1 and x == 2"],
  ["write-to-read causality", "x := 1 | r := x; y := 1 | r := y; s := x", "B.r == 1 and C.r == 1 and C.s == 0"],
  ["IRIW", "x := 1 | y := 1 | r := x; s := y | r := y; s := x", "C.r + D.r == 2 and C.s + D.s == 0"],
  ["n4b", "r := x; x := 1 | r := x; x := 2", "A.r == 2 and B.r == 1"],
  ["n5", "x := 1; r := x | x := 2; r := x", "A.r == 2 and B.r == 1"],
  ["reads against the order of writes", "x := 1; x := 2 | r := x; s := x", "B.r > B.s"],
  ["an older write of its own", "x := 1; x := 2; r := x; x := 0", "A.r != 2 or x != 0"],
  ["a lost locked increment", "locked x += 1 | locked x += 1", "x != 2"],
];

async function isPossible(program: string, outcome: string, level: string): Promise<boolean> {
  const settings = [`memory ${level}`];
  const processes = program.split(" | ").map((text, index) => {
    const name = "ABCD"[index];
    const steps = text.split("; ").map((step, at) => {
      if (step.startsWith("fence") && level === "tso") settings.push(`fence before ${name}.l${at}`);
      if (step.startsWith("locked")) settings.push(`atomic ${name}.l${at}`);
      return `l${at}: ${step.replace(/^(fence|locked) /, "")}`;
    });
    return { name, text: `process ${name} { var r: 0..2 = 0  var s: 0..2 = 0  ${steps.join("  ")} }` };
  });
  const result = await checkWithBoth(`spec Litmus
    var x: 0..2 = 0  var y: 0..2 = 0  var z: 0..2 = 0
    ${processes.map(({ text }) => text).join("\n")}
    invariant Never: flushed and ${processes.map(({ name }) => `${name} at done`).join(" and ")} => not (${outcome})
    model machine { ${settings.join("  ")} }`);
  const { Never, deadlock } = statusesOf(result);
  expect(deadlock).toBe("holds");
  expect(["holds", "fails"]).toContain(Never);
  return Never === "fails";
}

test.each(ALLOWED)("only tso allows %s", async (_, program, outcome) => {
  expect(await isPossible(program, outcome, "tso")).toBe(true);
  expect(await isPossible(program, outcome, "sequential")).toBe(false);
});

test.each(FORBIDDEN)("tso forbids the outcome of %s", async (_, program, outcome) => {
  expect(await isPossible(program, outcome, "tso")).toBe(false);
});
