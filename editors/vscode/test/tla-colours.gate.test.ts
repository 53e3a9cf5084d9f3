import { createHighlighterCoreSync, type LanguageRegistration } from "shiki/core";
import { createJavaScriptRegexEngine } from "shiki/engine/javascript";
import { expect, it } from "vitest";
import module from "../../../grammar/tla.tmLanguage.json" with { type: "json" };
import config from "../../../grammar/tla-config.tmLanguage.json" with { type: "json" };
import { RACE, raceConfig } from "../../../test/support/race-module.js";

const langs = [module, config] as unknown as LanguageRegistration[];
const shiki = createHighlighterCoreSync({ langs, themes: [], engine: createJavaScriptRegexEngine() });

/** Returns the innermost scope at the first occurrence of a word. */
function scopeOf(language: string, text: string, word: string): string | undefined {
  let stack = null;
  for (const line of text.split("\n")) {
    const { tokens, ruleStack } = shiki.getLanguage(language).tokenizeLine(line, stack);
    if (line.includes(word)) return tokens.find(({ endIndex }) => endIndex > line.indexOf(word))?.scopes.at(-1);
    stack = ruleStack;
  }
  return undefined;
}

const withWords = `IF before
---- MODULE M ----
(*--fair algorithm M
begin one: await [field: S] # {}; (* (* nested *) skip *)
end algorithm; while ***)
Op(print) == WF_v(<<1>>) /\\ "(*" = y'
====
ELSE after`;

it.each([
  ["tla", RACE, { "if it": "comment", "process (": "storage", read: "entity.name.tag", late: "comment" }],
  ["tla", RACE, { then: "comment", Counted: "entity.name.function", Done: "string", "\\A": "keyword" }],
  ["tla", withWords, { IF: "comment", one: "entity.name.tag", await: "keyword", field: "source", skip: "comment" }],
  [
    "tla",
    withWords,
    { while: "comment", print: "source", WF_: "keyword", 1: "constant", "y'": "variable", ELSE: "comment" },
  ],
  ["tla-config", raceConfig(2), { INVARIANT: "keyword", 2: "constant", Counted: "source" }],
])("colours %s (%#)", (language, text, scopes) => {
  for (const [word, scope] of Object.entries(scopes)) expect(scopeOf(language, text, word), word).toContain(scope);
});
