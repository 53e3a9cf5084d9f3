import { describe, expect, it } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/index.js";
import { formatCheck } from "../../support/reports.js";

const asked = { expectedToFail: new Set<string>(), isSelectedByName: true };
const options = { ...asked, style: plain, source: undefined, hasWitnesses: false, strict: false };

async function resultOf(text: string, more: CheckOptions = {}): Promise<CheckResult> {
  const { model, diagnostics } = compile(text, { name: "a.steps" });
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return check(model, { why: true, ...more });
}

/** What is reported before the list of claims. */
async function printedFor(text: string, full = false): Promise<string> {
  const report = formatCheck(await resultOf(text), { ...options, full });
  return /\n\n([\s\S]*?)\n\n(?:Claims\n|Fails: )/.exec(report)?.[1] ?? "";
}

const lines = (text: string, ...words: readonly string[]): string[] =>
  text
    .split("\n")
    .filter((line) => words.some((word) => line.includes(word)))
    .map((line) => line.trim());

/** A walker who may turn back only before the bridge. */
const walk = (claims: string, more = "") => `spec Walk
var place: 0..4 = 0
action Walk says "on to {place}" { when place < 4  place := place + 1 }
action Back { when place in {1, 2}  place := 0 }
${more}
done when true
${claims}`;

describe("the point of no return", () => {
  it("is marked, with what else was possible beside each step", async () => {
    expect(await printedFor(walk("invariant Safe: place < 4"))).toBe(`Safe fails after 4 steps:

  0  initial state: place = 0
  1  on to 1 — Walk
       place: 0 → 1
  2  on to 2 — Walk   ← the last chance
       place: 1 → 2
       instead ✓ Back
  3  on to 3 — Walk
       place: 2 → 3
       instead ✓ Back
  4  on to 4 — Walk
       place: 3 → 4

Why: Safe is false in state 4
       place < 4
     where place < 4   is false: place is 4
Last chance: state 2. From there, Safe could still hold for ever; from state 3 on, a violation of Safe is unavoidable.
     instead ✓: after that step, the failure could still be avoided.`);
  });

  it("counts many other steps by name, and shows each in full", async () => {
    const swim = walk("invariant Safe: place < 4", "action Swim(n in 0..5) { when place == 1  place := n }").replace(
      "0..4",
      "0..5",
    );
    expect(lines(await printedFor(swim), "instead ✓ ", "instead ✗ ")).toEqual([
      "instead ✓ on to 2 — Walk",
      "instead ✓ Back",
      "instead ✓ Swim(0) or Swim(2)",
      "instead ✗ Swim(3) or Swim(5)",
    ]);
    expect(lines(await printedFor(swim, true), "instead ✓ ", "instead ✗ ")).toEqual([
      "instead ✓ on to 2 — Walk",
      "instead ✓ Back",
      "instead ✓ Swim(0)",
      "instead ✓ Swim(2)",
      "instead ✗ Swim(3)",
      "instead ✗ Swim(5)",
    ]);
  });

  it("names the step that breaks a step invariant, and distinguishes steps with equal sentences by what they chose", async () => {
    const two = walk(
      "step invariant Slow: place' <= place + 1",
      'action Jump says "a jump" { when place == 1  pick n in {2, 3, 4} { place := n } }',
    );
    const report = await printedFor(two);
    expect(lines(report, "instead ✓ ", "instead ✗ ", "ast chance")).toEqual([
      "1  on to 1 — Walk   ← the last chance",
      "instead ✓ on to 2 — Walk",
      "instead ✓ Back",
      "instead ✓ a jump — Jump with n = 2",
      "instead ✗ a jump — Jump with n = 4",
      "Last chance: state 1. From there, Slow could still hold for ever; the next step breaks it.",
    ]);
  });

  it("distinguishes steps that read the same by what they do", async () => {
    const turns = walk(
      "invariant Safe: place < 4",
      `var side: bool = false
show side = side
action Turn(n in 1..2) { when place == 2  either { side := not side } or { place := 0 } or { side := not side } }
action Leap { when place == 2  either { place := 3 } or { place := 4 } }`,
    ).replace("place in {1, 2}", "false");
    expect(lines(await printedFor(turns), "Leap", "instead")).toEqual([
      "3  Leap",
      "instead ✓ 4 steps of Turn(1) and Turn(2)",
      "instead ✗ on to 3 — Walk",
      "instead ✗ Leap; place: 2 → 3",
      "instead ✓: after that step, the failure could still be avoided; instead ✗: after that step, the failure could not be avoided.",
    ]);
    expect(lines(await printedFor(turns, true), "Turn")).toEqual([
      "instead ✓ Turn(1); side: false → true",
      "instead ✓ Turn(1); place: 2 → 0",
      "instead ✓ Turn(2); side: false → true",
      "instead ✓ Turn(2); place: 2 → 0",
    ]);
  });

  it("of an error, of a deadlock, and where there is none", async () => {
    const broken = walk("invariant Any: place >= 0", "action Fall { when place == 3  assert false }");
    expect(lines(await printedFor(broken), "Last chance:")).toEqual([
      "Last chance: state 3. From there, the failure could still be avoided; the next step leads to it.",
    ]);
    const stuck = walk("invariant Any: place >= 0").replace("done when true", "");
    expect(lines(await printedFor(stuck), "Last chance:")).toEqual([
      "Last chance: state 2. From there, a deadlock could still be avoided; from state 3 on, a deadlock is unavoidable.",
    ]);
    const lost = walk("invariant Safe: place < 4").replace("place: 0..4 = 0", "place: 0..4 in {2, 3, 4}");
    const no = ["Last chance", "initial states"];
    expect(lines(await printedFor(lost), ...no)).toEqual([
      "Last chance: none; the initial state already fails.",
      "From 1 of the 3 initial states, it can be avoided.",
    ]);
    expect(lines(await printedFor(lost.replace("{2, 3, 4}", "{2, 3}")), ...no)).toEqual([
      "Last chance: none; from state 0 on, a violation of Safe is unavoidable.",
      "From 1 of the 2 initial states, it can be avoided.",
    ]);
    const result = await resultOf(lost);
    const cutShort = { states: 5, avoidable: 0, open: 0, unknown: 3 };
    const claims = result.claims.map((claim) => ({
      ...claim,
      choices: claim.choices && { ...claim.choices, initial: cutShort },
    }));
    expect(lines(formatCheck({ ...result, claims }, { ...options, full: false }), "initial states, it")).toEqual([
      "From none of 2 initial states, it can be avoided; for 3 more it is not known.",
    ]);
  });

  it("is not computed for temporal claims, and the report says so", async () => {
    const text = walk("property Ends: eventually (place == 4)");
    const report = formatCheck(await resultOf(text), { ...options, full: false, why: true });
    expect(report).toContain(
      "\n--why finds the last chance to avoid failures of invariants, step invariants, deadlock, assertions and errors, not of Ends.\n",
    );
    expect(report).not.toContain("Last chance");
  });
});
