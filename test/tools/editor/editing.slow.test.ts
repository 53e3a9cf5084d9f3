import { describe, expect, it } from "vitest";
import { semanticTokensLegend } from "../../../src/tools/editor/semantic-tokens.js";
import { createLanguageService } from "../../../src/tools/editor/service.js";
import { textOf } from "../../support/models.js";

const uri = "specs/edited.steps";

function opened(text: string) {
  const service = createLanguageService({ read: textOf });
  service.open(uri, text);
  return service;
}

/** The words that a highlighted text has, with their types. */
function highlighted(text: string) {
  const { data } = opened(text).semanticTokens(uri);
  const lines = text.split("\n");
  let [line, character] = [0, 0];
  return Array.from({ length: data.length / 5 }, (_, index) => {
    const [down = 0, right = 0, length = 0, type = 0] = data.slice(5 * index);
    [line, character] = [line + down, down === 0 ? character + right : right];
    return {
      line,
      character,
      word: lines[line]?.slice(character, character + length) ?? "",
      type: semanticTokensLegend.tokenTypes[type],
    };
  });
}

const named = new Set(["type", "enumMember", "variable", "parameter", "function", "event", "class", "macro", "label"]);

describe("completion", () => {
  it.each(["bakery", "two_phase_commit", "telephones"])(
    "offers each name of %s at the place of each of its uses",
    (name) => {
      const text = textOf(`specs/${name}.steps`);
      const service = opened(text);
      const lines = text.split("\n");
      const missing: string[] = [];
      let count = 0;
      for (const { line, character, word, type } of highlighted(text)) {
        if (!named.has(type ?? "")) continue;
        const position = { line, character };
        const declared = service.definition(uri, position)?.range.start;
        if (declared?.line === line && declared.character === character) continue;
        const range = { start: position, end: { line, character: character + word.length } };
        service.change(uri, [{ range, text: "" }]);
        const offered = service.completion(uri, position).map(({ label }) => label);
        if (!offered.includes(word)) missing.push(`${line + 1}:${character + 1} ${word} in ${lines[line]}`);
        service.change(uri, [{ range: { start: position, end: position }, text: word }]);
        count += 1;
      }
      expect(count).toBeGreaterThan(30);
      expect(missing).toEqual([]);
    },
  );

  it.each(["bakery", "two_phase_commit"])("offers them while %s is written from top to bottom", (name) => {
    const text = textOf(`specs/${name}.steps`);
    const service = opened(text);
    const written = opened("");
    const lines = text.split("\n");
    const missing: string[] = [];
    for (const { line, character, word, type } of highlighted(text)) {
      const position = { line, character };
      const declared = named.has(type ?? "") ? service.definition(uri, position)?.range.start : undefined;
      const isAbove = declared && (declared.line < line || (declared.line === line && declared.character < character));
      if (!isAbove) continue;
      written.open(uri, [...lines.slice(0, line), lines[line]?.slice(0, character)].join("\n"));
      const offered = written.completion(uri, position).map(({ label }) => label);
      if (!offered.includes(word)) missing.push(`${line + 1}:${character + 1} ${word} in ${lines[line]}`);
    }
    expect(missing).toEqual([]);
  });

  const offered = (text: string) => {
    const [before = "", after = ""] = text.split("‸");
    const lines = before.split("\n");
    const position = { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 };
    return opened(before + after)
      .completion(uri, position)
      .map(({ label }) => label);
  };
  const head =
    "spec S\ntype M = Ask(who: 1..2, at: int) | Tell(who: 1..2)\nvar r: {low: int, high: int} = {low: 0, high: 0}\nvar m: M = Tell(1)\n";

  it("offers the fields of a record, those that all variants have, and the locals of a process", () => {
    expect(offered(`${head}invariant I: r.‸ > 0\n`)).toEqual(["low", "high"]);
    expect(offered(`${head}invariant I: m.w‸\n`)).toEqual(["who"]);
    expect(offered(`${head}process P(i in 1..2) { var mine: int = 0 A: skip }\ninvariant I: P(1).‸`)).toEqual(["mine"]);
  });

  it("offers only what can stand there", () => {
    expect(offered(`${head}‸`)).toContain("invariant");
    expect(offered(`${head}‸`)).not.toContain("r");
    expect(offered(`${head}action A { ‸ }`)).toContain("when");
    expect(offered(`${head}action A { when ‸ }`)).toEqual(expect.arrayContaining(["m", "Ask", "size", "forall"]));
    expect(offered(`${head}process P { A: skip B: goto ‸ }`)).toEqual(["A", "B", "done"]);
    expect(offered(`${head}invariant I: r.low == 0\nmodel m { holds ‸ }`)).toEqual(["I"]);
    expect(offered(`${head}var ‸ `)).toEqual([]);
    expect(offered(`${head}// a ‸`)).toEqual([]);
  });
});

describe("signature help", () => {
  it("shows the parameters of a call that is not finished", () => {
    const text = "spec S\ndef add(a: 0..3, b) = a + b + 0\nvar x: int = 0\naction A { x := add(max(1, 2), ";
    const help = opened(text).signatureHelp(uri, { line: 3, character: 31 });
    expect(help).toMatchObject({ activeParameter: 1, signatures: [{ label: "add(a: 0..3, b: int)" }] });
    expect(opened(text).signatureHelp(uri, { line: 3, character: 27 })).toMatchObject({
      activeSignature: 1,
      activeParameter: 1,
      signatures: [{ label: "max(set)" }, { label: "max(a, b)" }],
    });
  });
});

describe("highlighting", () => {
  it("distinguishes names, keywords, sentences and comments", () => {
    const text = 'spec S\nvar x: 0..3 = 0 // all\naction A(i in 1..2) says "adds {i}" { x := i }\n';
    expect(highlighted(text).map(({ word, type }) => `${type} ${word}`)).toEqual([
      "keyword spec",
      "keyword var",
      "variable x",
      "number 0",
      "operator ..",
      "number 3",
      "operator =",
      "number 0",
      "comment // all",
      "keyword action",
      "event A",
      "parameter i",
      "keyword in",
      "number 1",
      "operator ..",
      "number 2",
      "keyword says",
      'string "adds {',
      "parameter i",
      'string }"',
      "variable x",
      "operator :=",
      "parameter i",
    ]);
  });
});

describe("the text of a spec", () => {
  const text = "spec S\n// one\n// two\nvar x: 0..3 = 0\naction A {\n  x := 1\n}\ninvariant I:\n  x < 3\n";

  it("folds at comments, braces and declarations", () => {
    expect(opened(text).foldingRanges(uri)).toEqual([
      { startLine: 1, endLine: 2, kind: "comment" },
      { startLine: 4, endLine: 5 },
      { startLine: 7, endLine: 8 },
    ]);
  });

  it("is formatted, unless it has errors", () => {
    const service = opened(text.replace("x := 1", "x:=1"));
    expect(service.formatting(uri)).toMatchObject([{ newText: text }]);
    service.change(
      uri,
      service.formatting(uri).map(({ range, newText }) => ({ range, text: newText })),
    );
    expect(service.formatting(uri)).toEqual([]);
    expect(opened("spec S\nvar x = = 0\n").formatting(uri)).toEqual([]);
  });

  it("is corrected as a diagnostic proposes", () => {
    const service = opened(text.replace("x < 3", "y => 0 and xx < 3").replace("var x", "var xy"));
    const all = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } };
    expect(service.codeActions(uri, all).map(({ title }) => title)).toContain("Replace with `xy`");
    const misspelt = opened(text.replace("x < 3", "x < mx(1, 3)"));
    const [action] = misspelt.codeActions(uri, all);
    expect(action?.title).toBe("Replace with `max`");
    misspelt.change(
      uri,
      (action?.edit.changes[uri] ?? []).map(({ range, newText }) => ({ range, text: newText })),
    );
    expect(misspelt.diagnostics(uri)).toEqual([]);
  });
});
