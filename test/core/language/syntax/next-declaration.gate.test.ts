import { describe, expect, it } from "vitest";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { format, Source } from "../../../../src/index.js";
import { withoutSpans } from "./tree.js";

/* A declaration never takes the first word of the next one, even if the spec uses that word as a name. */

const sourceOf = (text: string) => new Source("s.steps", `spec S\n${text}\n`);
const declarationsOf = (text: string) => withoutSpans(parse(sourceOf(text)).spec?.declarations ?? []) as object[];

const DECLARATIONS = [
  ...["fair action A { skip }", "fair process P { a: skip }", "strongly fair action A { skip }", "action A { skip }"],
  ...["strongly fair process P { a: skip }", "process P { a: skip }", "fairness weak: A", "init { skip }"],
  ...["step invariant I: p", "inductive invariant I: p", "invariant I: p", "property I: p", "reachable I: p"],
  ...["always possible I: p", "constraint I: p", "done when p", 'step refines R from "r"', 'refines R from "r"'],
  ...["atomic def M { skip }", "atomic procedure f() { a: skip }", "procedure f() { a: skip }", "def D = 1"],
  ...["assume (p)", "assume -1 < 0", "assume p", "const C = 1", "var v: int = 1", "type U = int", "channel d of int"],
  ...["show s = 1", "model m {}", 'import "i" as Q', 'include "i"', 'narration { A says "a" }', "run r { A }"],
  ...["progress I { while p }", "linearizable L from P: int = 0 { f() }"],
];

const ENDINGS = [
  ...["type T = 0..", "type T = 0..  // comment", "type T = set of 0..\r", "channel c of 0..", "type T = seq of int"],
  ...["type T = 0..step", "type T = 0 .. fair", "channel c of int max step", "def E = taken", "def E = taken step"],
  ...["def E = taken fair", "def E = p"],
];

describe.each(ENDINGS)("after `%s`", (ending) => {
  it.each([
    ["a constant", (word: string) => `const ${word} = 1  const step = 1  const fair = 1`],
    ["an imported name", () => 'import "other"'],
  ])("the next line begins a declaration, although its first word may be %s", (_, declare) => {
    for (const next of DECLARATIONS) {
      const word = /^(?!always|done)\w+/.exec(next)?.[0] ?? "other";
      const apart = [declare(word), ending, next].flatMap(declarationsOf);
      expect.soft(declarationsOf([declare(word), ending, next].join("\n")), next).toEqual(apart);
    }
  });
});

it.each([
  ["type T = 0..fair\naction A { skip }", "type T = (0..fair)  action A { skip }"],
  ["type T = 0 .. fair\naction A { skip }", "type T = (0..fair)  action A { skip }"],
  ["type T = 0..fair  action A { skip }", "type T = (0..fair)  action A { skip }"],
  ["type T = 0..\n  fair\nconst C = 1", "type T = (0..fair)  const C = 1"],
  ["type T = 0.. fair action A { skip }", "type T = (0..)  fair action A { skip }"],
  ["type T = 0..\nfair\naction A { skip }", "type T = (0..)  fair action A { skip }"],
  ["type T = 0..\nfair action A { skip }", "type T = (0..)  fair action A { skip }"],
])("with `const fair`, %j is %j, also after formatting", (text, meaning) => {
  const expected = declarationsOf(`const fair = 3\n${meaning}`);
  expect(expected).toHaveLength(3);
  expect(declarationsOf(`const fair = 3\n${text}`)).toEqual(expected);
  const formatted = format(sourceOf(`const fair = 3\n${text}`));
  expect("text" in formatted && declarationsOf(formatted.text.replace("spec S", ""))).toEqual(expected);
});
