import { describe, it } from "vitest";
import { useSmallBatches } from "../../../../support/small-batches.js";
import { expectAtLeast, sweep } from "./sweep.js";

useSmallBatches();

const EFFORT = { first: 1, walks: 1, length: 40, maxStates: 300, searchEvery: 17 };

describe("each variant keeps the walks and the failures of a random spec", { timeout: 240_000 }, () => {
  it("with stamps by owner", async () => {
    const counts = await sweep("owners", { ...EFFORT, count: 45 });
    expectAtLeast(counts, { owners: 12, "owners with larger gaps": 10, "order only": 24, nearMiss: 15 });
  });

  it("with dead locals and true values", async () => {
    const counts = await sweep("locals", { ...EFFORT, count: 24 });
    expectAtLeast(counts, { "localAboveZero: order only": 8, "trueValues: owners": 6, possible: 6 });
  });

  it("with optional values in messages, records and sequences", async () => {
    const counts = await sweep("options", { ...EFFORT, count: 40, searchEvery: 7 });
    expectAtLeast(counts, { renumbering: 36, "sequence: renumbering": 16, "order only": 10, repeats: 2 });
  });

  it("with retries", async () => {
    expectAtLeast(await sweep("retries", { ...EFFORT, count: 48 }), {
      repeats: 24,
      "repeats and order only": 6,
      "fifo: repeats": 6,
      "unordered: repeats": 4,
      "lossy: repeats": 10,
      "keyed: repeats": 4,
      "stepInvariant: repeats": 4,
      readsAfterReceive: 2,
    });
  });
});
