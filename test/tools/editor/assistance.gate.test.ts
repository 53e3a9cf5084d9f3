import { describe, expect, it } from "vitest";
import { isReserved } from "../../../src/core/language/syntax/errors.js";
import { WORDS } from "../../../src/tools/editor/semantic-tokens.js";
import { createLanguageService, type LanguageServiceOptions } from "../../../src/tools/editor/service.js";
import { textOf } from "../../support/models.js";

const uri = "file:///specs/locks/edited.steps";

const spec = `spec S
type Light = red | green
type Message = Ask(colour: Light) | Quit
var count: 0..3 = 0
var ready: bool = false
var light: Light = red
var next: Light? = none
var lit: Light -> bool = [l in Light: false]
var car: {at: 0..3, sees: Light} = {at: 0, sees: red}
channel net of Message max 2
def opposite(l: Light) = if l == red then green else red
`;

/** Opens a text, and returns the position of its `‸`. */
function opened(marked: string, options: LanguageServiceOptions = {}) {
  const service = createLanguageService(options);
  service.open(uri, marked.replace("‸", ""));
  const lines = marked.slice(0, marked.indexOf("‸")).split("\n");
  return { service, position: { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 } };
}

describe("completion begins with what has the expected type", () => {
  it.each([
    ["invariant I: light == ‸", "red green light next opposite"],
    ["invariant I: light != g‸ and ready", "red green light"],
    ["invariant I: next == ‸", "red green none light"],
    ["invariant I: light in {‸", "red green"],
    ["invariant I: light in {red, ‸}", "red green"],
    ["invariant I: lit[‸]", "red green"],
    ["invariant I: ready == ‸", "true false ready"],
    ["var other: Light = ‸", "red green"],
    ["action A(n in 0..3, c in Light) { light := ‸ }", "red green c light"],
    ["action A { light := if ready then ‸", "red green"],
    ["action A { light := opposite(‸", "red green"],
    ["action A { car := {at: 1, sees: ‸", "red green"],
    ["action A { send ‸ to net }", "Ask Quit"],
    ["action A { send Ask(‸) to net }", "red green"],
    ["action A { receive ‸ from net }", "Ask Quit"],
    ["action A(m in Message) { match m { ‸: { skip } } }", "Ask Quit"],
    ["process P { var mine: Light = red\n a: when light == ‸\n}", "red green mine light"],
    // A condition can begin with any value.
    ["action A { when ‸", "count ready light"],
  ])("%s", (text, expected) => {
    const { service, position } = opened(spec + text);
    const labels = service.completion(uri, position).map(({ label }) => label);
    expect(labels.slice(0, expected.split(" ").length).join(" ")).toBe(expected);
  });
});

describe("completion of a path", () => {
  const paths = ["cell.steps", "locks/old/a%20b.steps", "locks/mutex.steps", "locks/edited.steps", "locks/x%22.steps"];
  const specs = () => [...paths.map((path) => `file:///specs/${path}`), "untitled:1"];

  it.each([
    ['refines M from "‸', 'refines M from "mutex.steps"'],
    ['refines M from "‸"', 'refines M from "mutex.steps"'],
    ['refines M from "../ce‸ll.steps" with { x = 1 }', 'refines M from "mutex.steps" with { x = 1 }'],
    ['step refines M from "mu‸ with { x = 1 }', 'step refines M from "mutex.steps" with { x = 1 }'],
  ])("%s", (line, expected) => {
    const { service, position } = opened(spec + line, { specs });
    const items = service.completion(uri, position);
    expect(items.map(({ label }) => label)).toEqual(["mutex.steps", "../cell.steps", "old/a b.steps"]);
    const edits = items.flatMap(({ textEdit }) =>
      textEdit ? [{ range: textEdit.range, text: textEdit.newText }] : [],
    );
    service.change(uri, edits.slice(0, 1));
    expect(service.text(uri)).toBe(spec + expected);
  });

  it.each(['action A says "‸" { skip }', 'refines M from "a.steps"‸', '// refines M from "‸'])("not in %s", (line) => {
    const { service, position } = opened(spec + line, { specs });
    expect(service.completion(uri, position).filter(({ textEdit }) => textEdit)).toEqual([]);
  });
});

describe("help for a keyword", () => {
  const helpAt = (text: string) => {
    const { service, position } = opened(text);
    return service.hover(uri, position)?.contents.value;
  };

  it.each([
    ["action A { wh‸en ready }", /^`when p`: the step is enabled only if/],
    ["done ‸when ready", /may stop/],
    ["process P { a: goto done‸ }", /after its last statement/],
    ["step ‸invariant I: count' >= count", /every step/],
    ["strongly ‸fair action A { skip }", /^Strong fairness/],
    ["channel c of bool, ‸fair lossy", /^`fair lossy` assumes/],
    ["channel c of bool, fair ‸lossy", /^`fair lossy` assumes/],
    ["var ‸depth: bool = true", /var depth: bool/],
    ["invariant I: car.‸at == 0", /a field/],
  ])("%s", (text, expected) => {
    expect(helpAt(spec + text)).toMatch(expected);
  });

  it.each(["// ‸when", 'action A says "‸when" { skip }', "def d = {‸from: 1}.x"])("not in %s", (text) => {
    expect(helpAt(spec + text) ?? "a field").toMatch(/a field/);
  });

  it("exists for every word of the language", () => {
    const reserved =
      textOf("docs/language.md")
        .match(/[a-z]+/g)
        ?.filter(isReserved) ?? [];
    const words = [...new Set([...WORDS, ...reserved])];
    expect(words.length).toBeGreaterThan(70);
    expect(words.filter((word) => helpAt(`spec S\n‸${word}`) === undefined)).toEqual([]);
  });
});

it("finds symbols in open documents and in files, by some of their letters", () => {
  const other = "file:///specs/mutex.steps";
  let text = "spec Mutex\nprocess P { greet: skip }\ninvariant MutualExclusion: true";
  const { service } = opened(`${spec}‸`, { specs: () => [uri, other], read: () => text });
  const find = (query: string) =>
    service.workspaceSymbols(query).map(({ name, containerName, location }) => [containerName, name, location.uri]);
  expect(find("mutex")).toEqual([["Mutex", "MutualExclusion", other]]);
  expect(find("GREE")).toEqual([
    ["Light", "green", uri],
    ["P", "greet", other],
  ]);
  text = text.replace("greet", "agree");
  expect(find("agree")).toEqual([["P", "agree", other]]);
  expect(find("")).toHaveLength(17);
});

describe("crashes and named branches", () => {
  const process = "process P { a: either reply { skip } or late { skip }  on crash { goto a } }\n";

  it.each([
    ["process P {\n  a: skip\n  ‸\n}", "on crash", true],
    ["process P {\n  a: count := 1\n  o‸", "on crash", true],
    ["process P { a: if ready { ‸ } }", "on crash", false],
    ["process P { a: skip ‸ on crash { goto a } }", "on crash", false],
    ["action A { ‸ }", "on crash", false],
    [`${process}narration { P.‸ }`, "late", true],
    [`${process}narration {\n  P.‸`, "crash", true],
    [`${process}invariant I: P at ‸`, "late", false],
    ["action A { either late { skip } or { skip } }\nnarration { A.‸ }", "late", true],
    ["process P { a: let n = 1\n  on crash { count := ‸  goto a } }", "n", false],
    ["process P { a: skip\n  on crash { goto ‸", "a", true],
    ["action A { either late { count := car.‸", "sees", true],
    ['action A { either late says "{car.‸', "sees", true],
  ])("completion in %j offers %s: %s", (text, word, isOffered) => {
    const { service, position } = opened(spec + text);
    expect(service.completion(uri, position).some(({ label }) => label === word)).toBe(isOffered);
  });

  it("a branch is renamed with its entry, and apart from those of other steps", () => {
    const { service, position } = opened(
      `spec S\n${process}action A { either late { skip } or { skip } }\nnarration { P.la‸te says "late" }`,
    );
    const edits = [1, 3].map((line) => ({ range: { start: { line } }, newText: "slow" }));
    expect(service.rename(uri, position, "slow")).toMatchObject({ changes: { [uri]: edits } });
    for (const taken of ["a", "reply"]) expect(service.rename(uri, position, taken)).toHaveProperty("refused");
    expect(service.hover(uri, position)?.contents.value).toContain("the name of a branch");
  });
});
