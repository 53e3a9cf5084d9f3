import { expect, test } from "vitest";
import { compile } from "../../../src/index.js";
import { seeded } from "../../support/mutations.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { checkBothWays } from "./compare.js";
import { ABSTRACT, randomLocals } from "./random-locals.js";

useSmallBatches();

const SPECS = 40;

test("random specs have the same verdicts and safety traces with and without `reduce`", async () => {
  let smaller = 0;
  for (let seed = 0; seed < SPECS; seed++) {
    const text = randomLocals(seeded(seed));
    const { model, diagnostics } = compile(text, { read: () => ABSTRACT });
    if (model === undefined) throw new Error(`${diagnostics.map(({ message }) => message).join("\n")}\n${text}`);
    const isSmall = text.includes("Proc = 1..1");
    const options = { engine: isSmall ? "reference" : "generated", why: isSmall } as const;
    const { full, reduced } = await checkBothWays(model, options).catch((cause) => {
      throw new Error(`seed ${seed}:\n${text}`, { cause });
    });
    if (reduced.counts.states < full.counts.states) smaller += 1;
  }
  expect(smaller).toBeGreaterThan(SPECS / 2);
});
