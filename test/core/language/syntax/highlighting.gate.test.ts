import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { createOnigScanner, createOnigString, loadWASM } from "vscode-oniguruma";
import { type IGrammar, INITIAL, parseRawGrammar, Registry } from "vscode-textmate";
import { createLanguageService, semanticTokensLegend } from "../../../../src/index.js";
import { root } from "../../../support/command.js";
import { textOf } from "../../../support/models.js";

/* The TextMate grammar, which VS Code, GitHub and Shiki use, as VS Code reads it. */

const file = "grammar/everystep.tmLanguage.json";
/** Specs that have the words of procedures as names. */
const WORDS = "test/stored/121a01e9/specs/words";
let grammar: IGrammar;

beforeAll(async () => {
  await loadWASM(readFileSync(createRequire(import.meta.url).resolve("vscode-oniguruma/release/onig.wasm")));
  const registry = new Registry({
    onigLib: Promise.resolve({ createOnigScanner, createOnigString }),
    loadGrammar: async () => parseRawGrammar(readFileSync(join(root, file), "utf8"), file),
  });
  const loaded = await registry.loadGrammar("source.everystep");
  if (loaded === null) throw new Error("there is no grammar");
  grammar = loaded;
});

/** Returns the innermost scope at each place of a text. */
function scopesOf(text: string): (line: number, character: number) => string {
  let stack = INITIAL;
  const lines = text.split("\n").map((line) => {
    const { tokens, ruleStack } = grammar.tokenizeLine(line, stack);
    stack = ruleStack;
    return tokens;
  });
  return (line, character) => {
    const token = lines[line]?.find(({ startIndex, endIndex }) => startIndex <= character && character < endIndex);
    return token?.scopes.at(-1)?.replace(/\.everystep$/, "") ?? "";
  };
}

const KEYWORD = "keyword.control";
const OPERATOR = "keyword.operator";
const WORD = "keyword.operator.word";
const EXPECTATION = "keyword.other.expectation";
const DECLARED = "variable.other.declaration";
const CLAIM = "entity.name.function.claim";

/** Each construct of the cheat sheet, with the scopes of its parts in their order. */
const constructs: readonly (readonly [text: string, scopes: Readonly<Record<string, string>>])[] = [
  ["/// A letter.", { letter: "comment.line.documentation" }],
  [
    "var x: int = 0 // first",
    { var: "storage.type", x: DECLARED, int: "support.type.primitive", first: "comment.line.double-slash" },
  ],
  ["spec Letters", { spec: "storage.type", Letters: "entity.name.namespace" }],
  [
    'import "a.steps" as Q',
    { import: "storage.type", "a.steps": "string.quoted.double", as: "storage.type", Q: "entity.name.namespace" },
  ],
  ["invariant I: job[j] is Leased(left: 1)", { "is ": WORD }],
  ["model b like a with N = 4 { }", { model: "storage.type", like: "storage.type", "a ": "entity.name.section.model" }],
  ["const Most = 3", { const: "storage.type", Most: "variable.other.constant", 3: "constant.numeric.integer" }],
  ["procedure f(var l: T): int {", { procedure: "storage.type", f: "entity.name.function", l: DECLARED }],
  ["  a: if p { break } else { x += 1  continue }", { break: KEYWORD, "+=": OPERATOR, continue: KEYWORD }],
  ["  a: return not p", { return: KEYWORD }],
  ["  match m { A: { return } }", { return: KEYWORD }],
  ['  assert P not at a says "no"', { not: WORD, at: WORD, says: "keyword.other.says" }],
  [
    "progress Ends { decreases: { 1 }  helpful(k in S): A  least(k in S): k }",
    { progress: "storage.type", Ends: CLAIM, decreases: KEYWORD, helpful: KEYWORD, least: KEYWORD },
  ],
  ["progress Ends { while forall k in least: helpful }", { least: "variable.other", helpful: "variable.other" }],
  ["  least: when progress in {no}", { least: "entity.name.label", progress: "variable.other", no: "variable.other" }],
  [
    "linearizable Set from obj: set of T = {} pending max 2 { add(v) becomes {v} returns ok }",
    {
      linearizable: "storage.type",
      Set: CLAIM,
      from: "storage.type",
      obj: "variable.parameter",
      pending: KEYWORD,
      becomes: KEYWORD,
      returns: KEYWORD,
    },
  ],
  [
    "linearizable L from r: T = 0 { f() when becomes returns pending }",
    { becomes: "variable.other", returns: KEYWORD, pending: "variable.other" },
  ],
  [
    "  pending: when linearizable  returns := 1",
    { pending: "entity.name.label", linearizable: "variable.other", returns: "variable.other" },
  ],
  [
    "run late in model m { Take(N#1, _)  until p  refused lose road  P (crash); expect expect  fails I }",
    {
      run: "storage.type",
      late: "entity.name.section.run",
      "in model": "storage.type",
      m: "entity.name.section.model",
      Take: "entity.name.function.call",
      until: KEYWORD,
      refused: KEYWORD,
      lose: KEYWORD,
      crash: KEYWORD,
      "expect ": KEYWORD,
      expect: "variable.other",
      fails: KEYWORD,
    },
  ],
  ["  when run and expect or refused", { run: "variable.other", expect: "variable.other", refused: "variable.other" }],
  ["  proved no deadlock", { no: EXPECTATION, deadlock: EXPECTATION }],
  ["assume N >= 2", { assume: "storage.type", ">=": OPERATOR }],
  [
    "type Light = red | green",
    {
      type: "storage.type",
      Light: "entity.name.type",
      red: "variable.other.enummember",
      green: "variable.other.enummember",
    },
  ],
  [
    "type Msg = Ask(at: int) | Ok",
    { Ask: "variable.other.enummember", at: "variable.parameter", Ok: "variable.other.enummember" },
  ],
  ["type Proc = 1..N", { Proc: "entity.name.type", "..": OPERATOR, N: "variable.other" }],
  ["var x: T = any", { any: "constant.language" }],
  [
    "channel road: K of T max 3, fifo, lossy",
    {
      channel: "storage.type",
      road: DECLARED,
      of: WORD,
      max: "storage.modifier",
      fifo: "storage.modifier",
      lossy: "storage.modifier",
    },
  ],
  ["channel road of T, fair lossy, fifo", { "fair lossy": "storage.modifier" }],
  ["init { x := 1 }", { init: "storage.type", ":=": OPERATOR }],
  ["def f(a: T) = a", { def: "storage.type", f: "entity.name.function", a: "variable.parameter" }],
  [
    'strongly fair action Write(p in S) says "letter {written} is {{}" {',
    {
      "strongly fair": "storage.modifier",
      action: "storage.type",
      Write: "entity.name.function.action",
      in: WORD,
      says: "keyword.other.says",
      letter: "string.quoted.double",
      written: "variable.other",
      "{{": "constant.character.escape",
    },
  ],
  ["fair process P(p in S) {", { fair: "storage.modifier", process: "storage.type", P: "entity.name.class.process" }],
  ["  wait: receive Ask(t) from road[p]", { wait: "entity.name.label", receive: KEYWORD, from: KEYWORD }],
  ['  take says "{i} takes it":', { take: "entity.name.label", takes: "string.quoted.double" }],
  ["  send Ask(1) to c[k]", { send: KEYWORD, to: KEYWORD }],
  [
    "fairness weak(p in S): A(p, _) when q",
    { fairness: "storage.type", weak: "storage.modifier", _: "variable.language.wildcard", when: KEYWORD },
  ],
  ['show late says "so"', { show: "storage.type", late: DECLARED }],
  ["inductive invariant I: p", { "inductive invariant": "storage.type", I: CLAIM }],
  ["step invariant Up: x' >= x", { "step invariant": "storage.type", Up: CLAIM, "'": OPERATOR }],
  ["always possible Back: p", { "always possible": "storage.type", Back: CLAIM }],
  [
    "property F: always (p ~> eventually q)",
    { property: "storage.type", always: WORD, "~>": OPERATOR, eventually: WORD },
  ],
  [
    'step refines A from "a.steps" with { x = e, P(i) at = L }',
    {
      "step refines": "storage.type",
      A: CLAIM,
      from: "storage.type",
      "a.steps": "string.quoted.double",
      with: KEYWORD,
      at: WORD,
    },
  ],
  ["done when x == 1", { done: "storage.type", when: "storage.type" }],
  [
    "model m { memory tso max 2 except a, b  atomic P.c  fence before P.d }",
    { "memory tso": EXPECTATION, except: EXPECTATION, atomic: EXPECTATION, "fence before": EXPECTATION },
  ],
  ["atomic procedure swap() {", { "atomic procedure": "storage.type" }],
  [
    "  when memory and except or atomic and fence",
    { memory: "variable.other", except: "variable.other", atomic: "variable.other", fence: "variable.other" },
  ],
  ["constraint Few: x < 9", { constraint: "storage.type", Few: CLAIM }],
  [
    "model m with N = 4 { holds I within Few  fails J in 7 steps  deadlock  reduced  states 42 }",
    {
      model: "storage.type",
      m: "entity.name.section.model",
      holds: EXPECTATION,
      within: EXPECTATION,
      fails: EXPECTATION,
      in: EXPECTATION,
      7: "constant.numeric.integer",
      steps: EXPECTATION,
      deadlock: EXPECTATION,
      reduced: EXPECTATION,
      states: EXPECTATION,
    },
  ],
  [
    "  x := if p then {from: 1} else r with {[k]: v}",
    { if: KEYWORD, then: KEYWORD, from: "variable.other.property", else: KEYWORD, with: KEYWORD },
  ],
  ["property L: always eventually taken A(p, _)", { taken: KEYWORD }],
  [
    "  when enabled A(p, _) and m.at not in S",
    { enabled: KEYWORD, and: WORD, at: "variable.other.property", not: WORD },
  ],
  [
    "  pick x in powerset(S) { goto done }",
    { pick: KEYWORD, powerset: "support.function", goto: KEYWORD, done: "constant.language" },
  ],
  [
    "  let t = match m { Ask(t): t, Ok: none }",
    { let: KEYWORD, match: KEYWORD, Ok: "variable.other.enummember", none: "constant.language" },
  ],
  [
    "  assert forall größe in S: größe div 2 == 0",
    { assert: KEYWORD, forall: KEYWORD, größe: "variable.other", div: WORD },
  ],
];

/** Scopes for the kinds of tokens of the language service: of declarations, and of all. */
const declared: Readonly<Record<string, RegExp>> = {
  type: /^entity\.name\.type/,
  enumMember: /enummember$/,
  variable: /^variable\.other\.(declaration|constant)/,
  function: /^entity\.name\.function/,
  event: /^entity\.name\.function\.action/,
  class: /^entity\.name\.class/,
  label: /^entity\.name\.label/,
};
const used: Readonly<Record<string, RegExp>> = {
  comment: /^comment/,
  // A field can have the name of a keyword.
  keyword: /^(keyword|storage|constant\.language|support\.type|variable\.parameter)/,
  number: /^constant\.numeric/,
  operator: /^(keyword\.operator|variable\.language)/,
};

describe("the TextMate grammar", () => {
  it.each(constructs)("highlights %s", (text, scopes) => {
    const scopeAt = scopesOf(text);
    let from = 0;
    const found = Object.keys(scopes).map((part) => {
      // JavaScript puts keys that are numbers first.
      const start = text.indexOf(part, /^\d/.test(part) ? 0 : from);
      if (!/^\d/.test(part)) from = start + part.length;
      return [part, scopeAt(0, start)];
    });
    expect(Object.fromEntries(found)).toEqual(scopes);
  });

  it.each(readdirSync(join(root, WORDS)).filter((name) => name.endsWith(".steps")))(
    "and the language service take no name of %s for a keyword",
    (name) => {
      const text = textOf(`${WORDS}/${name}`);
      const scopeAt = scopesOf(text);
      const service = createLanguageService({ read: textOf });
      service.open(`${WORDS}/${name}`, text);
      for (const [line, code] of text.split("\n").entries()) {
        for (const { 0: word, index: character } of code.matchAll(/\b(procedure|return|break|continue)\b/g)) {
          expect(scopeAt(line, character), code).not.toMatch(/^(keyword|storage)/);
          const help = service.hover(`${WORDS}/${name}`, { line, character })?.contents.value ?? "";
          expect(help.startsWith(`\`${word}`), code).toBe(false);
        }
      }
    },
  );

  it.each(["bakery", "two_phase_commit", "treiber", "oral_messages", "request_queue"])(
    "agrees with the language service on %s.steps",
    (name) => {
      const text = textOf(`specs/${name}.steps`);
      const lines = text.split("\n");
      const scopeAt = scopesOf(text);
      const service = createLanguageService();
      service.open("a.steps", text);
      const { data } = service.semanticTokens("a.steps");
      let [line, character] = [0, 0];
      const wrong: string[] = [];
      for (let at = 0; at < data.length; at += 5) {
        const [lineStep = 0, step = 0, length = 0, type = 0, modifiers = 0] = data.slice(at, at + 5);
        character = lineStep === 0 ? character + step : step;
        line += lineStep;
        const kind = semanticTokensLegend.tokenTypes[type] ?? "";
        const expected = (modifiers & 1 ? declared[kind] : undefined) ?? used[kind];
        const scope = scopeAt(line, character);
        const word = lines[line]?.slice(character, character + length);
        if (expected?.test(scope) === false) wrong.push(`${line + 1}: ${word} is ${scope}, and a ${kind}`);
      }
      expect(data.length).toBeGreaterThan(500);
      expect(wrong).toEqual([]);
    },
  );
});
