import { describe, expect, test } from "vitest";
import { limits } from "../../../../src/core/base/limits.js";
import { Source } from "../../../../src/core/base/source.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { format } from "../../../../src/tools/editor/format/print.js";
import { withParserWork } from "../../../support/parser-work.js";

/** What is nested, and what the innermost is. */
const NESTED: readonly (readonly [open: string, inner: string, close: string])[] = [
  ["(", "a", ")"],
  ["[", "a", "]"],
  ["{", "a", "}"],
  ["f(", "a", ")"],
  ["{x in ", "S", ": p}"],
  ["[x in S: ", "a", "]"],
  ["if a then ", "b", " else c"],
  ["if ", "a", " then b else c"],
  ["let x = ", "a", ": b"],
  ["forall x in S: ", "p", ""],
  ["match a { _: ", "b", " }"],
  ["not ", "a", ""],
];

const BLOCKS = ["if a { ", "while a { ", "pick x in S { ", "either { skip } or { ", "L: while a { "];

const TYPES: readonly (readonly [open: string, inner: string, close: string])[] = [
  ["(", "A", ")"],
  ["set of ", "A", ""],
  ["{x: ", "A", "}"],
  ["A -> ", "B", ""],
];

function define(open: string, inner: string, close: string, depth: number): string {
  return `spec S\ndef a = ${open.repeat(depth)}${inner}${close.repeat(depth)}\n`;
}

function parsed(text: string): { readonly codes: readonly string[]; readonly work: number } {
  const [{ spec, diagnostics }, work] = withParserWork(() => parse(new Source("nested", text)));
  expect(spec !== undefined).toBe(diagnostics.length === 0);
  return { codes: diagnostics.map(({ code }) => code), work };
}

/** Deeper than a person writes, and not so deep that a stack of the usual size would end. */
const DEEP = 80;

/** See `withParserWork`. */
const MAX_WORK = 250_000;

describe("nested deep", () => {
  test.each(NESTED)("%s%s%s", (open, inner, close) => {
    expect(parsed(define(open, inner, close, DEEP)).codes).toEqual([]);
    expect(format(new Source("nested", define(open, inner, close, DEEP)))).toHaveProperty("text");
  });

  test.each(BLOCKS)("%s}", (open) => {
    expect(parsed(`spec S\naction A { ${open.repeat(DEEP)}${"}".repeat(DEEP)} }\n`).codes).toEqual([]);
  });

  test.each(TYPES)("type %s%s%s", (open, inner, close) => {
    expect(parsed(`spec S\nvar x: ${open.repeat(DEEP)}${inner}${close.repeat(DEEP)} = a\n`).codes).toEqual([]);
  });
});

/** Reading it again for each level would take for ever. */
describe("one level past the limit: refused after little work", () => {
  const deeper = limits.nesting.value + 1;

  test.each(NESTED.filter(([open]) => open !== "not "))("%s%s%s", (open, inner, close) => {
    // The limit itself needs the stack of the command: see test/cli/limits.slow.test.ts.
    // This depth fits the usual stack even before V8 optimises the parser.
    expect(parsed(define(open, inner, close, 150)).codes).toEqual([]);
    const { codes, work } = parsed(define(open, inner, close, deeper));
    expect(codes).toEqual(["E0105"]);
    expect(work).toBeLessThan(MAX_WORK);
  });

  test.each(BLOCKS)("%s}", (open) => {
    const { codes, work } = parsed(`spec S\naction A { ${open.repeat(deeper)}${"}".repeat(deeper)} }\n`);
    expect(codes).toEqual(["E0105"]);
    expect(work).toBeLessThan(MAX_WORK);
  });

  test.each(TYPES)("type %s%s%s", (open, inner, close) => {
    const text = `spec S\nvar x: ${open.repeat(deeper)}${inner}${close.repeat(deeper)} = a\n`;
    expect(parsed(text).codes).toEqual(["E0105"]);
  });
});

describe("ten thousand deep: refused, not overflown", () => {
  test.each(NESTED)("%s%s%s", (open, inner, close) => {
    const { codes, work } = parsed(define(open, inner, close, 10_000));
    expect(codes).toEqual(["E0105"]);
    expect(work).toBeLessThan(MAX_WORK);
  });

  test.each(["(", "[", "{", "if a { ", "{x: ", "L: "])("%s and nothing else", (open) => {
    expect(parsed(`spec S\naction A { x := ${open.repeat(10_000)}`).codes.length).toBeGreaterThan(0);
  });

  test.each(["-", "*", "=>"])("and so is a row of %s", (operator) => {
    expect(parsed(`spec S\ndef a = ${`1 ${operator} `.repeat(10_000)}1\n`).codes).toEqual(["E0105"]);
  });
});

test.each(["and", "or", "+", "++", "union", "intersect"])(
  "a row of ten thousand operands of %s is a list",
  (operator) => {
    const text = `spec S\n\ndef a =\n  1${`\n  ${operator} 1`.repeat(10_000)}\n`;
    expect(parsed(text).codes).toEqual([]);
    expect(format(new Source("row", text))).toEqual({ text });
  },
);

test.each(["if a then b else ", "let x = a: "])("a chain of %s is not nested", (link) => {
  expect(parsed(define(link, "c", "", limits.levels.value - 10)).codes).toEqual([]);
  expect(parsed(define(link, "c", "", limits.levels.value)).codes).toEqual(["E0105"]);
});

test("brackets that do not fit take no longer than others", () => {
  const openers = ["(", "[", "{", "{x in ", "[x in S: ", "if a then ", "f("];
  const text = `spec S\ndef a = ${openers.join("").repeat(12)}\nvar x: int = 0\n`;
  const { codes, work } = parsed(text);
  expect(codes).toContain("E0111");
  expect(work).toBeLessThan(MAX_WORK);
});
