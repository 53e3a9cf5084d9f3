import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { root } from "../support/command.js";

/*
 * A block that begins with "```steps specs/clocks.steps" quotes that file: its lines are lines of the file, in their order and without
 * others between them; `…` stands for those left out.
 */

interface Quote {
  readonly file: string;
  readonly pieces: readonly string[];
}

function quotesOf(document: string): Quote[] {
  return [...document.matchAll(/^```steps (\S+\/\S+)\n([\s\S]*?)^```$/gm)].map(([, file = "", text = ""]) => ({
    file,
    pieces: text.split(/^…\n/m).filter((piece) => piece !== ""),
  }));
}

/** The first piece that does not come in the text after the ones before it. */
function misquoted(text: string, pieces: readonly string[]): string | undefined {
  let from = 0;
  return pieces.find((piece) => {
    const at = `\n${text}`.indexOf(`\n${piece}`, from);
    from = at + piece.length;
    return at < 0;
  });
}

const documents = ["README.md", "docs"].flatMap((name) =>
  name.endsWith(".md")
    ? [name]
    : readdirSync(join(root, name), { recursive: true, encoding: "utf8" })
        .filter((file) => file.endsWith(".md"))
        .map((file) => `${name}/${file}`),
);
const quoting = documents.filter((name) => quotesOf(readFileSync(join(root, name), "utf8")).length > 0);

describe("the lines of specs in", () => {
  it.each(quoting)("%s are those of the specs", (name) => {
    for (const { file, pieces } of quotesOf(readFileSync(join(root, name), "utf8"))) {
      expect(pieces.length, `${file} is quoted`).toBeGreaterThan(0);
      expect(misquoted(readFileSync(join(root, file), "utf8"), pieces), `a quote of ${file}`).toBeUndefined();
    }
  });
});

describe("a quote", () => {
  it("is read with the file that it is of", () => {
    expect(quotesOf("a\n```steps specs/a.steps\nx\n…\n  y\nz\n```\n```steps b.steps\nfile\n```\n")).toEqual([
      { file: "specs/a.steps", pieces: ["x\n", "  y\nz\n"] },
    ]);
  });

  it("is wrong when a line differs, is missing between others, or comes too early", () => {
    const text = "a\nb\nc\nd\n";
    expect(misquoted(text, ["a\nb\n", "d\n"])).toBeUndefined();
    expect(misquoted(text, ["a\n", "C\n"])).toBe("C\n");
    expect(misquoted(text, ["a\nc\n"])).toBe("a\nc\n");
    expect(misquoted(text, ["d\n", "a\n"])).toBe("a\n");
    expect(misquoted(text, ["b\n", "b\n"])).toBe("b\n");
  });
});
