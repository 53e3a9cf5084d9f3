import { expect, test } from "vitest";
import { createLanguageService } from "../../../src/tools/editor/service.js";
import { positionOf } from "../../support/editor.js";

const uri = "file:///counter.steps";
const above = `spec Counter
type Outcome = ok | unknown
var count: int = 0
procedure add(k: 1..2): Outcome { a: count += k  return ok }
`;
const head = "linearizable Sum from total: int = 0";
const text = `${above}${head} pending max 2 {
  add(amount) when total < 3 pick part in 1..amount becomes total + part returns ok pending unknown
}
model m { holds Sum within pending }
`;

function opened(content = text) {
  const service = createLanguageService();
  service.open(uri, content);
  return service;
}

test.each([
  ["Sum", [4, 7]],
  ["add", [3, 5]],
  ["total", [4, 5, 5]],
  ["amount", [5, 5]],
  ["part", [5, 5]],
])("definition, references and renaming find %s", (name, lines) => {
  const service = opened();
  const position = positionOf(text, name, 1);
  const places = lines.map((line) => ({ range: { start: { line } } }));
  expect(service.definition(uri, position)).toMatchObject({ range: { start: positionOf(text, name) } });
  expect(service.references(uri, position)).toMatchObject(places);
  expect(service.rename(uri, position, "returns")).toMatchObject({ changes: { [uri]: places } });
});

test.each([
  ["linearizable", "single copy"],
  ["pending max", "abandoned calls"],
  ["pending }", "abandoned calls"],
  ["pending unknown", "at most once"],
  ["when", "the arm applies"],
  ["pick", "any element"],
  ["part", "part: "],
  ["becomes", "after the call"],
  ["returns", "before the call"],
  ["total", "total: int"],
  ["amount", "amount: 1..2"],
])("hover explains %j", (part, help) => {
  expect(opened().hover(uri, positionOf(text, part))?.contents.value).toContain(help);
});

test("the claim is in the outline, and folds", () => {
  expect(opened().symbols(uri)).toContainEqual(expect.objectContaining({ name: "Sum", detail: "linearizable" }));
  expect(opened().foldingRanges(uri)).toEqual([{ startLine: 4, endLine: 5 }]);
});

test.each([
  ["lin‸", "linearizable"],
  ["linearizable Sum ‸", "from"],
  ["linearizable Sum from total: ‸", "Outcome int"],
  [`${head} ‸`, "pending"],
  [`${head} {\n  ‸\n}`, "add"],
  [`${head} { add(‸) }`, "_"],
  [`${head} { add(amount) ‸ }`, "when pick becomes returns"],
  [`${head} { add(amount) pick part in ‸ }`, "total amount"],
  [`${head} { add(amount) pick part in 1..2 ‸ }`, "when becomes returns"],
  [`${head} { add(amount) pick part in 1..2 becomes ‸ }`, "total amount part"],
  [`${head} { add(amount) becomes ‸`, "total amount"],
  [`${head} { add(amount) becomes min(1, ‸) }`, "total amount"],
  [`${head} { add(_) returns ok }\n‸`, "model"],
  [`${head} { add(_) returns ok }\nmodel m { holds Sum within ‸ }`, "pending"],
])("completion in %j offers %s", (line, offered) => {
  const items = opened(above + line.replace("‸", "")).completion(uri, positionOf(above + line, "‸"));
  const labels = items.map(({ label }) => label);
  expect(labels).toEqual(expect.arrayContaining(offered.split(" ")));
  expect(labels).not.toContain("count");
});
