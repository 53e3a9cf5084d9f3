import { expect, test } from "vitest";
import { Random } from "../../../src/speed/search/walk/random-walk.js";
import { formatInvariant } from "../../../src/tools/prove/find/format-invariant.js";
import { type Lemma, lemmaOfText } from "../../../src/tools/prove/find/lemma.js";
import { separate } from "../../../src/tools/prove/find/separate.js";
import { ViewTable } from "../../../src/tools/prove/find/view-table.js";

test("a cube is the cheapest one that separates a view from the samples", () => {
  const random = new Random(1);
  let separable = 0;
  for (let round = 0; round < 100; round++) {
    const costs = Array.from({ length: 8 }, () => 8 + random.below(3));
    const view = random.below(256);
    const samples = Array.from({ length: 1 + random.below(90) }, () => random.below(256));
    const separates = (mask: number) => samples.every((sample) => ((sample ^ view) & mask) !== 0);
    const costOf = (mask: number) => costs.reduce((sum, cost, atom) => sum + cost * ((mask >> atom) & 1), 0);
    const table = new ViewTable();
    for (const sample of samples) table.add(Int32Array.of(sample));
    const found = separate(Int32Array.of(view), table, costs, 100);
    expect(found?.cost ?? Infinity).toBe(Math.min(...[...Array(256).keys()].filter(separates).map(costOf)));
    if (found === undefined) continue;
    expect(separates(found.cube.flatMap(({ atoms }) => atoms).reduce((mask, atom) => mask | (1 << atom), 0))).toBe(
      true,
    );
    separable += 1;
  }
  expect(separable).toBeGreaterThan(50);
});

function forEachProcess(premises: string[], conclusion: string): Lemma {
  return { ...lemmaOfText(conclusion, 1), binders: ["p in Proc"], premises };
}

test("lemmas share quantifiers and premises, and have parentheses only if they need them", () => {
  const quantified = [forEachProcess(["a[p]"], "b[p]"), forEachProcess([], "c[p]"), forEachProcess(["a[p]"], "d[p]")];
  const text = formatInvariant("Reason", [...quantified, lemmaOfText("x < y", 1), lemmaOfText("e or f", 1)]);
  expect(text.split("\n")).toEqual([
    "invariant Reason:",
    "  x < y",
    "  and (e or f)",
    "  and (forall p in Proc:",
    "    (a[p] => b[p] and d[p])",
    "    and c[p])",
  ]);
});

test("a long lemma is broken into lines of under 100 columns, outside strings", () => {
  const premises = Array.from({ length: 12 }, (_, index) => `name${index}[p] == "salt and pepper"`);
  const text = formatInvariant("Reason", [forEachProcess(premises, "b[p]")]);
  expect(Math.max(...text.split("\n").map(({ length }) => length))).toBeLessThan(100);
  expect(text.match(/"salt and pepper"/g)).toHaveLength(12);
  expect(text.replace(/\s+/g, " ")).toBe(`invariant Reason: forall p in Proc: ${premises.join(" and ")} => b[p]`);
});
