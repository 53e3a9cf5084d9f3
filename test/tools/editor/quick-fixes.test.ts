import { expect, it } from "vitest";
import { createLanguageService } from "../../../src/tools/editor/service.js";

const uri = "file:///specs/edited.steps";
const all = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } };

function fixesWith(rest: string, value = "(cuont + 1) mod 4"): readonly string[] {
  const service = createLanguageService();
  service.open(
    uri,
    `spec S\nvar count: 0..3 = 0\naction Up { count := ${value} }\ninvariant Small: count < 4\n${rest}`,
  );
  return service.codeActions(uri, all).map(({ title }) => title);
}

it.each([
  ["nothing else", ""],
  ["a warning", "var spare: bool = false"],
  ["several warnings", "var spare: bool = false\nconst Unused = 1"],
  ["an error of a later phase", "const N = 1\nassume N > 1"],
  ["another error of the same phase", "invariant Other: 1 + true"],
])("a misspelt name is corrected in a spec with %s", (_, rest) => {
  expect(fixesWith(rest)).toEqual(["Replace with `count`"]);
});

it("a name that causes another error is not offered", () => {
  expect(fixesWith("var ready: bool = false", "raedy + 1")).toEqual([]);
});

it("leaves a name below an idle prime, because its value means something else", () => {
  expect(fixesWith("step invariant Grows: let c = count: c' >= c", "0")).toEqual([]);
});
