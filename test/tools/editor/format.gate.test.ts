import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { Source } from "../../../src/core/base/source.js";
import { format } from "../../../src/tools/editor/format/print.js";

/*
 * Each file of format/ holds what somebody wrote, a line of dashes, and what the formatter makes of it. `-u` writes what
 * comes out into the files, for a reviewer to read.
 */

const folder = join(import.meta.dirname, "format");
const separator = `${"-".repeat(80)}\n`;

describe("what the formatter makes of", () => {
  test.each(readdirSync(folder).sort())("%s", async (name) => {
    const path = join(folder, name);
    const [written = ""] = readFileSync(path, "utf8").split(separator);
    const result = format(new Source(name, written));
    if (!("text" in result)) throw new Error(result.diagnostics.map(({ message }) => message).join("\n"));
    await expect(`${written}${separator}${result.text}`).toMatchFileSnapshot(path);
    expect(format(new Source(name, result.text))).toEqual({ text: result.text });
  });
});

describe("a file", () => {
  const plain = "spec Lamp\n\nvar on: bool = false  // at first\naction Switch {\n  on := not on\n}\n";
  const formatted = (text: string) => format(new Source("a.steps", text));

  test("keeps the line ends that it has", () => {
    const windows = plain.replaceAll("\n", "\r\n");
    expect(formatted(windows)).toEqual({ text: windows });
    expect(formatted(windows.replace("var on:", "var   on :"))).toEqual({ text: windows });
  });

  test("gets plain blanks for those of web pages and word processors", () => {
    const pasted = plain
      .replace("\n  on", "\n\u00a0\u2003on")
      .replace("var on", "var\u3000on")
      .replace("= f", "=\u202ff");
    expect(formatted(pasted)).toEqual({ text: plain });
  });
});

test.each([
  ["a label", "  var k: int = 0\n  each: k += 1\n"],
  ["a statement", "      var k: int = 0\n      for i in 1..2 {\n  each: k += i\n      }\n"],
])("the locals of a procedure line up with %s after them", (_, body) => {
  const text = `spec Calls\n\nprocedure f() {\n${body}}\n`;
  expect(format(new Source("a.steps", text.replace(/^ +/gm, "")))).toEqual({ text });
});
