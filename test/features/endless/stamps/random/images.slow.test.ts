import { expect, it } from "vitest";
import { useSmallBatches } from "../../../../support/small-batches.js";
import { compareRows } from "./compare.js";
import { FORMS, formOf, randomSpec } from "./generator.js";

useSmallBatches();

/* `SEED` and `SPECS` set the first seed and the number of specs, for a longer run. */
const FIRST = Number(process.env.SEED ?? 1);
const COUNT = Number(process.env.SPECS ?? 150);

it("keeps the walks and the failures of a random spec in its variants", { timeout: COUNT * 9000 }, async () => {
  const covered = new Set<string>();
  for (let seed = FIRST; seed < FIRST + COUNT; seed++) {
    const text = randomSpec(seed);
    try {
      const found = await compareRows(text, seed, {
        walks: 1,
        length: 48,
        maxStates: seed % 3 === 0 ? 2000 : undefined,
      });
      if (found.has("renumbering")) covered.add(formOf(seed));
      for (const each of found) covered.add(each);
    } catch (error) {
      expect.soft(error, `seed ${seed}`).toBeUndefined();
    }
  }
  if (COUNT < 150) return;
  const verdicts = ["invariant", "property"].flatMap((kind) => [`${kind} holds`, `${kind} fails`]);
  const wanted = [...FORMS.filter((form) => form !== "capped"), ...verdicts, "refused", "finite", "both engines"];
  expect(wanted.filter((each) => !covered.has(each))).toEqual([]);
});
