import { expect, test } from "vitest";
import { wrap, wrapEvenly } from "../../../src/tools/pictures/text.js";

const FONT = { size: 12, lineHeight: 15, isBold: false };

test.each([
  ["time[Alice, 1] = 8 and time[Bob, 1] = 8, so it is false", "time[Bob, 1] ="],
  ["P(1) reads number[2] = 0 before P(2) writes", "number[2] = 0"],
  ["the client calls put(1, {2, 3}) again", "put(1, {2, 3})"],
])("`%s` never breaks within `%s`, or before `=`", (text, phrase) => {
  for (let width = 40; width < 300; width += 10) {
    for (const { lines } of [wrap([text], FONT, width), wrapEvenly([text], FONT, width)]) {
      expect(lines.join(" ")).toBe(text);
      expect(lines.join("\n")).not.toContain("\n=");
      if (width >= 100) expect(lines.join("\n")).toContain(phrase);
    }
  }
});
