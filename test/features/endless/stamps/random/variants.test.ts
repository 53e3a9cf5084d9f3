import { expect, it } from "vitest";
import { compareRows } from "./compare.js";
import { expectAtLeast, sweep } from "./sweep.js";

it.each([
  ["owners", 9, { owners: 2, "order only": 2 }],
  ["locals", 6, { "localAboveZero: order only": 1, "trueValues: owners": 1 }],
  ["options", 5, { renumbering: 5 }],
  ["retries", 8, { repeats: 3, "refused channel": 1 }],
] as const)(
  "keeps the walks of random specs with %s in each variant",
  { timeout: 60_000 },
  async (theme, count, least) => {
    expectAtLeast(await sweep(theme, { first: 1, count, walks: 1, length: 24 }), least);
  },
);

it("keeps the walks of a spec whose dead local starts above all other numbers", async () => {
  const text = `spec Stock
    var stock: int = 0
    var isUsed: bool = false
    action Fill { when not isUsed  stock += 1 }
    process Worker {
      var seen: int = 5
      start: when stock > 0  isUsed := true
      read: seen := stock
      write: stock := seen - 1  goto read
    }
    invariant NeverOwing: stock >= 0`;
  expect(await compareRows(text, 1, { walks: 6, length: 24 })).toContain("order only");
});
