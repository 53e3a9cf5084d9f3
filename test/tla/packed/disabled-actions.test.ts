import { expect, test } from "vitest";
import { DisabledActions } from "../../../src/tla/memo/index.js";

function countRemembered(maxBytes: number): number {
  const now = new Int32Array(1);
  const disabled = new DisabledActions(now, 1, maxBytes);
  const values = Array.from({ length: 20_000 }, (_, at) => at + 1);
  for (const value of values) {
    now[0] = value;
    disabled.add(0, 0);
  }
  return values.filter((value) => {
    now[0] = value;
    disabled.look();
    return disabled.has(0);
  }).length;
}

test("the tables of disabled actions grow only within their share of memory", () => {
  expect(countRemembered(8 * 4096)).toBeLessThanOrEqual(4096);
  expect(countRemembered(1 << 20)).toBeGreaterThan(4096);
});
