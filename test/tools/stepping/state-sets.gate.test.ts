import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { drawNestedSets, formatNestedSetsSvg } from "../../../src/tools/pictures/nested-sets.js";
import { findStateSets } from "../../../src/tools/stepping/state-sets.js";
import { createStepper } from "../../../src/tools/stepping/stepper.js";

const EVEN = `spec Even
var n: 0..9 = 0
action Up { when n < 8  n := n + 2 }
invariant Weak: n != 5 and n != 9
invariant Lemma: n mod 2 == 0
invariant Wrong: n != 4
invariant Late: n > 0
`;

const stepperOf = (text: string) => createStepper(present(compile(text).model));

async function draw(text: string, claims: readonly string[], options?: Parameters<typeof findStateSets>[2]) {
  const sets = await findStateSets(stepperOf(text), claims, options);
  if (typeof sets === "string") throw new Error(sets);
  const counts = [sets.violating.count, sets.reached.count, sets.unreached.count];
  return { ...sets, counts, caption: drawNestedSets(sets, 360).caption, svg: formatNestedSetsSvg(sets) };
}

describe("the sets of states", () => {
  it("shrink with a lemma, until no arrow leaves", async () => {
    const weak = await draw(EVEN, ["Weak"]);
    expect(weak).toMatchObject({ counts: [0, 5, 3], leaving: 2, exit: { from: { text: "n = 3" } } });
    expect(weak.svg).toContain('class="exit"');
    const strong = await draw(EVEN, ["Weak", "Lemma"]);
    expect(strong).toMatchObject({ counts: [0, 5, 0], caption: "No step leaves the invariant: it is inductive." });
    expect(strong.svg).not.toMatch(/class="exit"|NaN/);
  });

  it.each([
    [7, 9, "n = 7"],
    [11, 13, "n = 3"],
  ])("show the step from %i to %i only if the model has it", async (from, to, text) => {
    const preferred = { variables: [], states: [from, to].map((n) => ({ step: undefined, values: [n], shows: [] })) };
    expect((await draw(EVEN, ["Weak"], { preferred })).exit?.from.text).toBe(text);
  });

  it.each([
    ["a violation", "", "Wrong", "The invariant is false in 1 reachable state. The arrow is Up."],
    ["a violation that no step leads to", "", "Late", "The invariant is false in 1 reachable state."],
    ["a violation outside a constraint", "constraint Low: n < 3", "Wrong", "is false in 1 reachable state"],
    ["a constraint that hides a step", "constraint Low: n < 3", "Weak", "Only steps from inside Low count."],
    ["an error", "action Over { n := n + 2 }", "Lemma", "A step ends in an error from 1 state"],
  ])("name %s", async (_, more, claim, caption) => {
    expect((await draw(EVEN + more, [claim])).caption).toContain(caption);
  });

  it("keep exact counts and the arrow in a sample", async () => {
    const { counts, caption, svg } = await draw(EVEN.replace("0..9", "0..999"), ["Weak"]);
    expect(counts).toEqual([0, 5, 993]);
    expect(caption).toContain("sample");
    expect(svg).toContain('class="exit"');
  });

  it.each([
    ["infinite", EVEN.replace("0..9", "int"), "Weak"],
    ["too large", `${EVEN}var a: 0..999 = 0\nvar b: 0..999 = 0`, "Weak"],
    ["not evaluable", `${EVEN}invariant Odd: 1 div (9 - n) >= 0`, "Odd"],
    ["not evaluable", EVEN, "Missing"],
  ])("have no picture if they are %s", async (reason, text, claim) => {
    expect(await findStateSets(stepperOf(text), [claim])).toBe(reason);
  });
});
