import { expect, it } from "vitest";
import { VARIANTS } from "../../../../../src/features/endless/stamps/variants.js";
import { useSmallBatches } from "../../../../support/small-batches.js";
import { expectAtLeast, sweep } from "./sweep.js";

useSmallBatches();

/* `SEED` and `SPECS` set the first seed and the number of specs of each theme, for a longer run. */
const count = Number(process.env.SPECS ?? 180);
const EFFORT = { first: Number(process.env.SEED ?? 1), count, walks: 1, length: 48, maxStates: 500, searchEvery: 7 };

function each(features: readonly string[], covered: string, least: number): Record<string, number> {
  return Object.fromEntries(features.map((feature) => [`${feature}: ${covered}`, least]));
}

it("keeps the walks and the failures of a random spec in each variant", { timeout: count * 9000 }, async () => {
  const owners = await sweep("owners", EFFORT);
  const locals = await sweep("locals", { ...EFFORT, count: count / 2 });
  const retries = await sweep("retries", EFFORT);
  if (count < 180) return;

  const stores = ["keys", "optionalKeys", "loopAssignsKeys", "tupleKeys", "fields", "sets", "senders", "mailboxes"];
  expectAtLeast(owners, { ...each([...stores, "vectors", "fixedNumber"], "owners", 2), nearMiss: 60 });
  expectAtLeast(locals, { "localAboveZero: order only": 30, "trueValues: owners": 15 });
  expectAtLeast(retries, {
    ...each(["fifo", "unordered", "lossy", "keyed", "numbered"], "repeats", 12),
    ...each(["receivesTwice", "readsAfterReceive", "lengthInKey"], "refused channel", 3),
    "invariant holds": 2,
    "invariant fails": 2,
    "property holds": 1,
    "property fails": 1,
    finite: 1,
  });
  const isRare = (row: string) => [owners, locals, retries].every((counts) => (counts.get(row) ?? 0) < 15);
  expect(VARIANTS.map(({ name }) => name).filter(isRare)).toEqual([]);
});
