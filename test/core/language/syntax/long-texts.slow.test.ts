import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { matchForTree } from "../../../../src/core/language/syntax/build/tree.js";
import { LONG_TEXT } from "../../../../src/core/language/syntax/long-texts.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";

const folder = new URL("../../../../specs/", import.meta.url);
const parsed = (text: string) => parse(new Source("a.steps", text));
const padded = (text: string): string => text + " ".repeat(LONG_TEXT);
const rows = (count: number): string => Array.from({ length: count }, (_, at) => `(${at}, 1)`).join(",\n");

test("a spec has the same tree if its text is long", () => {
  const names = readdirSync(folder).filter((name) => name.endsWith(".steps"));
  const texts = names.map((name) => `${readFileSync(new URL(name, folder), "utf8")}init { skip }`);
  const short = texts.filter(({ length }) => length < LONG_TEXT);
  expect(short.length).toBeGreaterThan(5);
  for (const text of short)
    expect(parsed(padded(text)).spec?.declarations).toEqual(parsed(text).spec?.declarations ?? []);
});

test.each([`{${rows(60)} + }`, `{1 2, ${rows(60)}}`, `[${rows(30)},, ${rows(30)}}`])(
  "mistake %# has the same errors in a long declaration",
  (value) => {
    const text = `spec S\nconst C = ${value}\n`;
    const { diagnostics } = parsed(text);
    expect(diagnostics).not.toEqual([]);
    expect(parsed(padded(text)).diagnostics).toEqual(diagnostics);
  },
);

test("backtracking around a long list takes no exponential time, and keeps few results", () => {
  const match = matchForTree(`${"[{(".repeat(15)}{${rows(1500)}}${", 1)}: 1]".repeat(15)}`, "Expr");
  expect(match.succeeded()).toBe(true);
  const positions: readonly unknown[] = Reflect.get(Reflect.get(match, "matcher"), "_memoTable");
  expect(positions.filter(Boolean).length).toBeLessThan(400);
});
