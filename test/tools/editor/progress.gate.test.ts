import { expect, test } from "vitest";
import { createLanguageService } from "../../../src/tools/editor/service.js";
import { positionOf } from "../../support/editor.js";

const uri = "file:///wait.steps";
const text = `spec Wait
const least = 2
fair process P(p in 1..least) { ask: skip  go: skip }
property Ends: forall who in 1..least: eventually P(who) at done
progress Ends {
  while true
  decreases: P(who) at ask > go
  helpful: P(who).go
  least(k in 1..2): k + least
}
model m { proved Ends, no deadlock }
`;

function opened(content = text) {
  const service = createLanguageService();
  service.open(uri, content);
  return service;
}

test.each([
  ["Ends", [3, 4, 10]],
  ["who", [3, 3, 6, 7]],
  ["go", [2, 6, 7]],
  ["least", [1, 2, 3, 8]],
])("references and renaming find %s in a block", (name, lines) => {
  const position = positionOf(text, name);
  const places = lines.map((line) => ({ range: { start: { line } } }));
  expect(opened().references(uri, position)).toMatchObject(places);
  expect(opened().rename(uri, position, "other")).toMatchObject({ changes: { [uri]: places } });
});

test.each([
  ["progress", "is the argument"],
  ["while", "start of the wait"],
  ["decreases", "never rises"],
  ["> go", "from level to level"],
  ["helpful", "fair step"],
  ["least(", "has a member"],
  ["least\n", "a constant"],
  ["no deadlock", "rules out"],
  ["deadlock", "rules out"],
])("hover explains %j", (part, help) => {
  expect(opened().hover(uri, positionOf(text, part))?.contents.value).toContain(help);
});

test("a block is in the outline, and folds", () => {
  expect(opened().symbols(uri)).toContainEqual(expect.objectContaining({ name: "Ends", detail: "progress" }));
  expect(opened().foldingRanges(uri)).toEqual([{ startLine: 4, endLine: 8 }]);
});

test("a block that an edit moves keeps its tokens", () => {
  const service = opened();
  expect(service.diagnostics(uri)).toEqual([]);
  const edited = text.replace("const", "// Two.\nconst");
  service.change(uri, [{ text: edited }]);
  expect(service.semanticTokens(uri)).toEqual(opened(edited).semanticTokens(uri));
});

test("a fix writes `no deadlock`", () => {
  const wrong = text.replace("no deadlock", "deadlock");
  const start = positionOf(wrong, "deadlock");
  const fixes = opened(wrong).codeActions(uri, { start, end: start });
  expect(fixes).toMatchObject([{ edit: { changes: { [uri]: [{ newText: "no deadlock" }] } } }]);
});
