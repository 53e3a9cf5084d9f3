import { expect, test } from "vitest";
import { widthOf } from "../../../src/core/report/printable-text.js";

test.each([
  ["abc", 3],
  ["✓✗→…", 4],
  ["e\u0301", 1],
  ["状態", 4],
  ["Ａｱ", 3],
  ["✅❌", 4],
  ["🚀🟢", 4],
])("%s takes %i columns", (text, columns) => {
  expect(widthOf(text)).toBe(columns);
});
