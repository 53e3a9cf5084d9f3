import { describe, expect, it } from "vitest";
import { semanticTokensLegend } from "../../../src/tools/editor/semantic-tokens.js";
import { createLanguageService } from "../../../src/tools/editor/service.js";
import { positionOf } from "../../support/editor.js";
import { VOTING } from "../../support/imports.js";

const folder = "file:///my%20specs/";
const [VOTE, QUORUMS, COUNTING] = ["specs/vote.steps", "lib/quorums.steps", "lib/base/counting.steps"];
const PLAIN = "lib/plain%20one.steps";

const files: Readonly<Record<string, string>> = {
  ...VOTING,
  "lib/cars.steps":
    "spec Cars\ntype Car = {seats: 1..2}\ntype Light = red | green(seconds: 1..2)\n" +
    "type Msg = ping(by: 1..2) | pong(by: 1..2)\n",
  [PLAIN]: `spec Plain
import "quorums.steps"
import "cars.steps"
var car: Car = {seats: 1}
var light: Light = red
action Go { Require(isQuorum(Node))  light := green(car.seats) }
invariant Small: car.seats <= N and light != green(2)
def sender(m: Msg) = m.by
`,
};

function open(...names: readonly string[]) {
  const read = (uri: string): string => {
    const text = files[uri.slice(folder.length)];
    if (text === undefined) throw new Error("there is no such file");
    return text;
  };
  const service = createLanguageService({ read, specs: () => Object.keys(files).map((name) => folder + name) });
  for (const name of names) service.open(folder + name, files[name] ?? "");
  return service;
}

const at = (name: string, part: string, nth = 0) => [folder + name, positionOf(files[name] ?? "", part, nth)] as const;

function place(name: string, part: string, nth = 0) {
  const [uri, start] = at(name, part, nth);
  return { uri, range: { start, end: { line: start.line, character: start.character + part.length } } };
}

function edited(name: string, before: string, after: string): readonly [string, string] {
  return [folder + name, files[name]?.replace(before, after) ?? ""];
}

describe("diagnostics", () => {
  it.each(Object.keys(files))("%s has none", (name) => {
    expect(open(name).diagnostics(folder + name)).toEqual([]);
  });

  it.each([
    ["a name", "2 * m"],
    ["a type", "2 * true"],
    ["the syntax", "2 * * n"],
  ])("shows an unsaved error of %s at the import, and in its file", (_, body) => {
    const service = open(VOTE);
    expect(service.diagnostics(folder + VOTE)).toEqual([]);
    service.open(...edited(COUNTING, "2 * n", body));
    const inFile = { uri: folder + COUNTING, range: { start: { line: 1 } } };
    expect(service.diagnostics(folder + VOTE)).toMatchObject([
      {
        range: place(VOTE, '"../lib/quorums.steps"').range,
        message: expect.stringMatching(/^\.\.\/lib\/base\/counting\.steps:2: /),
        relatedInformation: [{ location: inFile }],
      },
    ]);
    expect(service.importedDiagnostics(folder + VOTE)).toMatchObject({ [inFile.uri]: [{ range: inFile.range }] });
    service.close(folder + COUNTING);
    expect(service.diagnostics(folder + VOTE)).toEqual([]);
  });

  it("shows a missing file of an imported file at the import", () => {
    const service = open(VOTE);
    service.open(...edited(QUORUMS, "counting", "gone"));
    const [first] = service.diagnostics(folder + VOTE);
    expect([first?.range.start.line, first?.message]).toEqual([1, expect.stringContaining("quorums.steps:2: ")]);
  });

  it("keeps imported names while the spec has a syntax error", () => {
    const service = open(VOTE);
    service.open(...edited(VOTE, "= {}", "= = {}"));
    expect(service.diagnostics(folder + VOTE)).toMatchObject([{ range: { start: { line: 2 } } }]);
    expect(service.definition(...at(VOTE, "isQuorum"))).toEqual(place(QUORUMS, "isQuorum"));
  });
});

describe("an imported name", () => {
  it.each([
    [at(VOTE, "isQuorum"), place(QUORUMS, "isQuorum")],
    [at(VOTE, "Require"), place(QUORUMS, "Require")],
    [at(VOTE, "N = 5"), place(QUORUMS, "N")],
    [at(VOTE, "Q.Node"), place(VOTE, "Q")],
    [at(PLAIN, "green"), place("lib/cars.steps", "green")],
    [at(PLAIN, "seats", 1), place("lib/cars.steps", "seats")],
    [at(VOTE, "lib/quorums"), { uri: folder + QUORUMS, range: { start: { line: 0 } } }],
  ])("has a definition: %j", (position, expected) => {
    expect(open(VOTE, PLAIN).definition(...position)).toMatchObject(expected);
  });

  it("has a hover with its comment, its file and its value in the model", () => {
    const service = open(VOTE);
    const hover = (part: string) => service.hover(...at(VOTE, part))?.contents.value;
    expect(hover("isQuorum")).toMatch(/def Q\.isQuorum\(.*from `\.\.\/lib\/quorums\.steps`.*More than half/s);
    expect(hover("N = 5")).toMatch(/const N = 3\n.*`5` in model `five`/s);
    expect(hover("import")).toContain("of another file");
    expect(hover("as Q")).toContain("`Q.name`");
    expect(hover("Q.Node")).toContain('import "../lib/quorums.steps" as Q');
  });

  it("has signature help", () => {
    const help = open(VOTE).signatureHelp(...at(VOTE, "n not in"));
    expect(help?.signatures).toMatchObject([{ label: "Q.Require(condition: bool)" }]);
  });

  it("has tokens only in its own file", () => {
    const { data } = open(VOTE).semanticTokens(folder + VOTE);
    const lines = VOTING["specs/vote.steps"].split("\n");
    const found: string[] = [];
    for (let [index, line, start] = [0, 0, 0]; index < data.length; index += 5) {
      const [down = 0, right = 0, length = 0, type = 0] = data.slice(index, index + 4);
      [line, start] = [line + down, down === 0 ? start + right : right];
      if (line === 1 || line === 7)
        found.push(`${lines[line]?.slice(start, start + length)} ${semanticTokensLegend.tokenTypes[type]}`);
    }
    expect(found.join()).toBe(
      'import keyword,"../lib/quorums.steps" string,as keyword,Q namespace,invariant keyword,Open function,' +
        "not keyword,Q namespace,isQuorum function,voted variable",
    );
  });

  it("has references in all files, from any of them", () => {
    const all = [place(VOTE, "isQuorum"), place(QUORUMS, "isQuorum"), place(PLAIN, "isQuorum")];
    for (const name of [VOTE, QUORUMS, PLAIN])
      expect(new Set(open(name).references(...at(name, "isQuorum")))).toEqual(new Set(all));
  });

  it("has a link to its file", () => {
    const { range } = place(VOTE, "../lib/quorums.steps");
    expect(open(VOTE).links(folder + VOTE)).toEqual([{ range, target: folder + QUORUMS }]);
  });
});

describe("completion", () => {
  function labels(name: string, line: string): readonly string[] {
    const text = `${files[name]}${line}`;
    const service = open();
    service.open(folder + name, text.replace("‸", ""));
    return service.completion(folder + name, positionOf(text, "‸")).map(({ label }) => label);
  }

  it.each([
    [VOTE, "def d = Q.‸", ["N", "isQuorum", "Node"]],
    [VOTE, "def d = 1 + Q.is‸", ["N", "isQuorum", "Node"]],
    [VOTE, "var v: Q.‸", ["Node", "N"]],
    [VOTE, "action A { Q.‸ }", ["Require"]],
    [VOTE, "model m with Q.‸", ["N"]],
    [VOTE, 'import "‸', [`../lib/cars.steps`, "../lib/plain one.steps", `../${QUORUMS}`, `../${COUNTING}`]],
    [VOTE, 'import "../lib/cars.steps" as ‸', []],
  ])("in %s after %s", (name, line, expected) => {
    expect(labels(name, line).toSorted()).toEqual(expected.toSorted());
  });

  it.each([
    [VOTE, "def d = ‸", "Q.isQuorum"],
    [PLAIN, "def d = ‸", "isQuorum"],
    [PLAIN, "action A { ‸ }", "Require"],
    [PLAIN, "‸", "import"],
    [PLAIN, 'import "cars.steps" ‸', "as"],
  ])("in %s after %s has %s", (name, line, label) => {
    expect(labels(name, line)).toContain(label);
  });
});

describe("rename", () => {
  /** Returns the number of edits in each file, or the reason against them. */
  function renamed(name: string, part: string, newName: string, nth = 0) {
    const result = open(name).rename(...at(name, part, nth), newName);
    if ("refused" in result) return result.refused;
    const changes = Object.entries(result.changes);
    return Object.fromEntries(changes.map(([uri, edits]) => [uri.slice(folder.length), edits.length]));
  }

  it.each([
    [VOTE, "N = 5", { [VOTE]: 1, [QUORUMS]: 4, [PLAIN]: 1 }],
    [QUORUMS, "Require", { [VOTE]: 1, [QUORUMS]: 1, [PLAIN]: 1 }],
    [COUNTING, "twice", { [COUNTING]: 1, [QUORUMS]: 1 }],
    [VOTE, "Q.Node", { [VOTE]: 6 }],
    [PLAIN, "by", { [PLAIN]: 1, "lib/cars.steps": 2 }],
    [PLAIN, "red", { [PLAIN]: 1, "lib/cars.steps": 1 }],
    [PLAIN, "seats", { [PLAIN]: 3, "lib/cars.steps": 1 }],
    ["lib/cars.steps", "seats", { [PLAIN]: 3, "lib/cars.steps": 1 }],
  ])("from %s changes %s everywhere", (name, part, expected) => {
    expect(renamed(name, part, "Fresh")).toEqual(expected);
  });

  it("keeps the alias of a name", () => {
    expect(open(VOTE).rename(...at(VOTE, "isQuorum"), "isMost")).toMatchObject({
      changes: { [folder + VOTE]: [{ range: place(VOTE, "isQuorum").range, newText: "isMost" }] },
    });
  });

  it("is refused if an importer has the new name", () => {
    expect(renamed(QUORUMS, "isQuorum", "light")).toMatch(/^plain.*`light`/);
  });
});
