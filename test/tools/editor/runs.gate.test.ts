import { expect, test } from "vitest";
import { createLanguageService } from "../../../src/tools/editor/service.js";
import { positionOf } from "../../support/editor.js";

const uri = "file:///grants.steps";
const text = `spec Grants
type Node = symmetric 2
var lease: Node -> {term: 0..2} = [_: {term: 0}]
channel road: Node of bool, lossy
action Grant(n in Node) { pick fresh in 1..2 { either { lease[n].term := fresh } or late { skip } } }
process Watch(n in Node) { ask: send true to road[n]  wait: receive _ from road[n]  on crash { goto wait } }
invariant Low: forall n in Node: lease[n].term < 2
model small {}
model large like small {}
/// The story.
run story in model large {
  Grant(Node#1) (late) with fresh = 1
  Watch(Node#2): ask -> wait
  lose road[Node#2]: true
  refused Watch(Node#2): wait
  until exists other in Node: lease[other].term == 2 and Watch(other) at ask
  expect not Low
  fails Low
}
`;

function opened(content = text) {
  const service = createLanguageService();
  service.open(uri, content);
  return service;
}

test.each([
  ["Grant(", [4, 11]],
  ["Watch", [5, 12, 14, 15]],
  ["ask", [5, 12, 15]],
  ["wait", [5, 5, 12, 14]],
  ["late", [4, 11]],
  ["fresh", [4, 4, 11]],
  ["road", [3, 5, 5, 13]],
  ["lease", [2, 4, 6, 15]],
  ["term", [2, 2, 4, 6, 15]],
  ["Node", [1, 2, 3, 4, 5, 6, 11, 12, 13, 14, 15]],
  ["Low", [6, 16, 17]],
  ["other", [15, 15, 15]],
  ["small", [7, 8]],
  ["large", [8, 10]],
  ["story in", [10]],
])("references, definitions and renaming of %s reach into a run", (name, lines) => {
  const service = opened();
  const position = positionOf(text, name);
  const places = lines.map((line) => ({ range: { start: { line } } }));
  const found = service.references(uri, position);
  expect(found).toMatchObject(places);
  expect(service.definition(uri, found.at(-1)?.range.start ?? position)).toEqual(found[0]);
  expect(service.rename(uri, position, "renamed")).toMatchObject({ changes: { [uri]: places } });
});

test.each([
  ["run story", "writes down a behaviour"],
  ["story in", "The story."],
  ["large {\n  G", "a model"],
  ["Grant(Node#1", "action Grant(n in Node)"],
  ["with fresh", "chooses the step"],
  ["lose road", "loses the message"],
  ["refused", "enabled in none"],
  ["until", "nearest states"],
  ["expect", "true in all states"],
  ["fails", "broken on the way"],
])("hover explains %j", (part, help) => {
  expect(opened().hover(uri, positionOf(text, part))?.contents.value).toContain(help);
});

test("a run is in the outline, and folds", () => {
  expect(opened().symbols(uri).at(-1)).toMatchObject({ name: "story", detail: "run" });
  expect(opened().foldingRanges(uri)).toEqual([{ startLine: 10, endLine: 17 }]);
});

test.each([
  ["Grant(Node#1)", "Grnat(Node#1)", 11],
  ["ask -> wait", "ask -> wiat", 12],
  ["not Low", "not Lwo", 16],
  ["model large {", "model lrage {", 10],
])("a mistake in place of %s is marked, and has a quick fix", (right, wrong, line) => {
  const service = opened();
  expect(service.diagnostics(uri)).toEqual([]);
  service.change(uri, [{ text: text.replace(right, wrong) }]);
  const found = service.diagnostics(uri);
  expect(found).toMatchObject([{ severity: 1, range: { start: { line } } }]);
  expect(found.flatMap(({ range }) => service.codeActions(uri, range))).toHaveLength(1);
});

test.each([
  ["run r in model ‸", ["small", "large"]],
  ["run r {\n  ‸", ["Grant", "Watch", "until", "expect", "refused", "fails", "lose", "repeat"]],
  ["run r {\n  expect Low\n  Gr‸\n}", ["Grant", "Watch", "until", "expect", "refused", "fails", "lose", "repeat"]],
  ["run r {\n  refused ‸\n}", ["Grant", "Watch", "lose"]],
  ["run r {\n  refused lose ‸\n}", ["road"]],
  ["run r {\n  Grant(_)\n  fails ‸\n}", ["Low", "deadlock"]],
  ["run r {\n  Grant(_)\n  Watch(_): ‸\n}", ["wait", "ask", "done"]],
  ["run r {\n  refused Watch: ask -> ‸\n}", ["wait", "ask", "done"]],
  ["run r {\n  Watch(_) (‸)\n}", ["crash"]],
  ["run r {\n  Grant (‸", ["late"]],
  ["run r {\n  until lease[Node#1].‸\n}", ["term"]],
  ["run r {\n  until exists k in Node: ‸\n}", expect.arrayContaining(["k", "lease", "Low"])],
  ["run r {\n  Grant(‸)\n}", expect.arrayContaining(["Node"])],
  ["ru‸", expect.arrayContaining(["run"])],
])("completion after %j", (end, labels) => {
  const marked = `${text}${end}`;
  const items = opened(marked.replace("‸", "")).completion(uri, positionOf(marked, "‸"));
  expect(items.map(({ label }) => label)).toEqual(labels);
});

test("a loss may leave out the fields of its message", () => {
  const spec = "spec Loss\ntype M = Ask(n: 1..2)\nchannel c: bool of M, lossy\naction A { send Ask(1) to c[true] }\n";
  const content = `${spec}run r { A  lose c[_]: Ask }\n`;
  const service = opened(content);
  expect(service.diagnostics(uri).filter(({ severity }) => severity === 1)).toEqual([]);
  expect(service.references(uri, positionOf(content, "Ask"))).toHaveLength(3);
});
