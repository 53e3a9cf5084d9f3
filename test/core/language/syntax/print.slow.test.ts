import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import type * as ast from "../../../../src/core/language/syntax/ast.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { scan } from "../../../../src/core/language/syntax/tokens.js";
import { format, print } from "../../../../src/tools/editor/format/print.js";
import { root } from "../../../support/command.js";
import { withoutSpans } from "./tree.js";
import { Grower } from "./trees.js";

/** Everything that the repository has, and a spec of every construct. */
const corpus = [
  ...["specs", "specs/broken", "specs/bugs", "specs/byzantine", "specs/conformance", "specs/time", "examples"].flatMap(
    (folder) => stepsIn(join(root, folder)),
  ),
  ...stepsIn(import.meta.dirname),
];

function stepsIn(folder: string): readonly (readonly [name: string, text: string])[] {
  const names = readdirSync(folder).filter((name) => name.endsWith(".steps"));
  return names.map((name) => [name, readFileSync(join(folder, name), "utf8")]);
}

function specOf(text: string): ast.Spec {
  const source = new Source("spec.steps", text);
  const { spec, diagnostics } = parse(source);
  if (spec !== undefined) return spec;
  const described = diagnostics.map(({ message, span }) => `${message}: ${span && source.slice(span)}`);
  throw new Error(`${described.join("\n")}\nin\n${text}`);
}

function formatted(text: string): string {
  const result = format(new Source("spec.steps", text));
  if ("text" in result) return result.text;
  throw new Error(result.diagnostics.map(({ message }) => message).join("\n"));
}

const seed = Number(process.env.SEED ?? 20_261_122);

test.each(corpus)("%s keeps its tree and comments if it is printed or formatted, and stays formatted", (_, text) => {
  const spec = specOf(text);
  expect(withoutSpans(specOf(print(spec)))).toEqual(withoutSpans(spec));
  const once = formatted(text);
  if (once === text) return;
  expect(withoutSpans(specOf(once))).toEqual(withoutSpans(spec));
  expect(formatted(once)).toBe(once);
});

describe("printing a tree", () => {
  test("random trees are read again as they were", async () => {
    const property = fc.property(fc.integer(), (start) => {
      const spec = new Grower(start).spec();
      const again = specOf(print(spec));
      expect(withoutSpans({ ...again, comments: [] })).toEqual(withoutSpans(spec));
    });
    await fc.assert(property, { seed, numRuns: 300 });
  });
});

describe("formatting", () => {
  test("a text with errors gets its diagnostics", () => {
    const result = format(new Source("spec.steps", "spec S\nvar x int = 0\n"));
    expect("diagnostics" in result && result.diagnostics.map(({ code }) => code)).toEqual(["E0114"]);
  });

  test("whatever blanks, line breaks and comments stand between the words", async () => {
    const texts = corpus.map(([, text]) => text);
    const disorder = fc.record({
      text: fc.constantFrom(...texts),
      gaps: fc.array(fc.tuple(fc.nat(400), fc.constantFrom(...GAPS)), { maxLength: 40 }),
    });
    const property = fc.property(disorder, ({ text, gaps }) => {
      const untidy = disturbed(text, gaps);
      const spec = specOf(untidy);
      const once = formatted(untidy);
      expect(withoutSpans(specOf(once))).toEqual(withoutSpans(spec));
      expect(formatted(once)).toBe(once);
    });
    await fc.assert(property, { seed, numRuns: 80 });
  });
});

const GAPS = [
  "\n",
  "    ",
  "\n\n\n  ",
  "\t",
  "\r\n",
  " // a comment\n",
  "\n// a line of its own\n",
  "\n\n  // apart\n\n",
  " /// said aloud\n",
  "\n/// above something\n",
];

/** `+=`, `-=` and the paths of labels consist of several tokens. */
const WITHOUT_BLANKS = /[+-]=|(?<=\bat (\{[^}]*)?|^fairness .*)\w+(\.\w+|\[\d+\])+/gm;

/** The text with gaps put in before tokens, counted cyclically. */
function disturbed(text: string, gaps: readonly (readonly [number, string])[]): string {
  const wholes = [...text.matchAll(WITHOUT_BLANKS)];
  const isInWhole = ({ span }: ast.Node): boolean =>
    wholes.some(({ index, 0: whole }) => index < span.start && span.start < index + whole.length);
  const tokens = scan(text).tokens.filter((token) => !isInWhole(token));
  const starts = gaps.map(([index, gap]) => ({ start: tokens[index % tokens.length]?.span.start ?? 0, gap }));
  return starts
    .toSorted((a, b) => b.start - a.start)
    .reduce((result, { start, gap }) => result.slice(0, start) + gap + result.slice(start), text);
}
