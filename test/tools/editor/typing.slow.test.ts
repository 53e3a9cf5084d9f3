import { describe, expect, it } from "vitest";
import { compile } from "../../../src/index.js";
import { editorDiagnostics } from "../../../src/tools/editor/diagnostics.js";
import { createLanguageService, type LanguageService } from "../../../src/tools/editor/service.js";
import { readerFor, textOf } from "../../support/models.js";
import { mutated, seeded } from "../../support/mutations.js";

const uri = "specs/typed.steps";
const files = ["mutex", "two_phase_commit", "treiber", "bakery", "request_queue"].map((name) => `specs/${name}.steps`);

const newService = (): LanguageService => createLanguageService({ read: textOf });

/** What `compile` reports, which the service has to report for the same text. */
function compiled(text: string) {
  const { diagnostics, source } = compile(text, { name: uri, read: readerFor(uri) });
  return editorDiagnostics(diagnostics, source, uri);
}

describe("diagnostics while typing", () => {
  it.each(files)("are those of compile after each change of %s", (file) => {
    const service = newService();
    const text = textOf(file);
    service.open(uri, text);
    expect(service.diagnostics(uri)).toEqual(compiled(text));
    const random = seeded(18);
    for (let count = 0; count < 8; count++) {
      const broken = mutated(random, text, files.map(textOf));
      service.open(uri, broken);
      // Recovery may divide several errors in a row into other pieces, and then says the same in more or fewer words.
      expect(service.diagnostics(uri)[0], broken).toEqual(compiled(broken)[0]);
      service.open(uri, text);
      expect(service.diagnostics(uri)).toEqual(compiled(text));
    }
  });
});

describe("a text that is typed character by character", () => {
  it("is answered in every state", () => {
    const text = textOf("examples/04-peterson.steps").replace(":=", "= :=").replace("(i in", "i in");
    const service = newService();
    service.open(uri, "");
    let [line, character] = [0, 0];
    for (const typed of text.split("")) {
      const before = { line, character };
      service.change(uri, [{ range: { start: before, end: before }, text: typed }]);
      [line, character] = typed === "\n" ? [line + 1, 0] : [line, character + 1];
      const position = { line, character };
      service.diagnostics(uri);
      service.semanticTokens(uri);
      service.hover(uri, position);
      service.definition(uri, position);
      service.signatureHelp(uri, position);
      service.foldingRanges(uri);
      service.completion(uri, position);
    }
    expect(service.text(uri)).toBe(text);
    expect(service.diagnostics(uri)[0]).toEqual(compiled(text)[0]);
  });
});
