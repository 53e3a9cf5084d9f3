import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { everystep } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";

/* Only the command has a stack for the most recursive calls. `Next` moves early, at about the 2,600th state. */

const moduleOf = (key: string): string => String.raw`---- MODULE M ----
EXTENDS Integers, FiniteSets
VARIABLES x, y
Wide == [i \in 1..400 |-> 0]
Waste(n) == Cardinality({[Wide EXCEPT ![i] = n + 1] : i \in 1..4})
Count[n \in Nat] == IF n = 0 THEN 0 ELSE Count[n - 1] + 1
Init == x = 0 /\ y = 0
Next == x < 4000 /\ x' = x + 1 /\ y' = Waste(x) + Count[${key}]
====`;

test.each([
  ["is deep when its action moves", "8 * x"],
  ["becomes deep after the move", String.raw`IF x \in 3100..3160 THEN 800 * (x - 3100) ELSE 0`],
  ["builds on a shallow result from after the move", "IF x = 3100 THEN 2000 ELSE IF x = 3101 THEN 11000 ELSE 0"],
])("a constant function that %s still builds on its kept results", (_, key) => {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, "M.tla"), moduleOf(key));
  writeFileSync(join(cwd, "M.cfg"), "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
  const { status, stdout, stderr } = everystep(["check", "M.tla", "--workers", "1"], { cwd });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  expect(stdout).toContain("4,001 states, 4,000 transitions");
});

const COUNT = String.raw`f[n \in Nat] == IF n = 0 THEN 0 ELSE f[n - 1] + 1`;
const PAIRS = String.raw`f[s \in {"a"}, n \in Nat] == IF n = 0 THEN 0 ELSE f[s, n - 1] + 1`;

test.each([
  [COUNT, "x' = 52000", "f[x] = x", 0, "2 states"],
  [COUNT, "x' = 12000 \\/ x' = 6000", "f[x] = x", 0, "3 states"],
  [COUNT, "x' \\in {6000, 12000}", "f[x] < 12000", 1, "Same is false"],
  [PAIRS, "x' = 12000", 'f["a", x] = x', 0, "2 states"],
  [String.raw`f[n \in Nat] == f[n + 1]`, "x' = 1", "f[x] = x", 1, "check that the recursion ends"],
  [String.raw`f[n \in Nat] == f[(n + 1) % 7]`, "x' = 1", "f[x] = x", 1, "check that the recursion ends"],
])("the depth of %s does not depend on kept results: %s", (definition, step, claim, expected, text) => {
  const cwd = temporaryFolder();
  const units = `${definition}\nInit == x = 0\nNext == x = 0 /\\ (${step})\nSame == ${claim}`;
  writeFileSync(join(cwd, "M.tla"), `---- MODULE M ----\nEXTENDS Integers\nVARIABLE x\n${units}\n====`);
  writeFileSync(join(cwd, "M.cfg"), "INIT Init NEXT Next INVARIANT Same CHECK_DEADLOCK FALSE");
  const { status, stdout, stderr } = everystep(["check", "M.tla", "--workers", "1"], { cwd });
  expect({ status, stderr }).toEqual({ status: expected, stderr: "" });
  expect(stdout).toContain(text);
  expect(stdout).not.toContain("Please report");
});
