import { it } from "vitest";
import { expectAtLeast, sweep } from "./sweep.js";

it.each([
  ["owners", 9, { owners: 2, "order only": 2 }],
  ["locals", 6, { "localAboveZero: order only": 1, "trueValues: owners": 1 }],
  ["retries", 8, { repeats: 3, "refused channel": 1 }],
] as const)(
  "keeps the walks of random specs with %s in each variant",
  { timeout: 60_000 },
  async (theme, count, least) => {
    expectAtLeast(await sweep(theme, { first: 1, count, walks: 1, length: 24 }), least);
  },
);
