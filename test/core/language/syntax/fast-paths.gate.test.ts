import { readFileSync } from "node:fs";
import { grammar, type MatchResult } from "ohm-js";
import { expect, test } from "vitest";
import { addFastPaths } from "../../../../src/core/language/syntax/fast-paths.js";
import { mutated, oneOf, seeded, vocabulary } from "../../../support/mutations.js";

const read = (path: string): string => readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8");

const rules = read("grammar/everystep.ohm");
const [plain, fast] = [grammar(rules), grammar(rules)];
addFastPaths(fast);

/** Returns the position of the failure, or the tree with its offsets. */
function outcomeOf(match: MatchResult): number | string {
  if (match.failed()) return match.getRightmostFailurePosition();
  return JSON.stringify({ ...Reflect.get(match, "_cst"), grammar: undefined });
}

const SPEC = `spec S // a comment
var f: 0..3 -> set of bool = any
action A(i in 0..3) { when true not in f[i] and i <= 2  f[i] := {true, false} }
process P { a: either { skip } or { goto a } }
invariant I: forall i in 0..3: size(f[i]) < 3 //`;

const BLANKS = ["", " ", "\t", "\r", "\n", "\0", "\uFEFF", "\u00A0", "/", "//", "// 😀\u2028", " ".repeat(70)];

test("the fast paths change no tree and no failure, while a text is edited", () => {
  const random = seeded(1);
  const words = vocabulary([SPEC]);
  const matchers = [plain, fast].map((each) => each.matcher());
  const outcomes = new Set<unknown>();
  const replace = (start: number, length: number, text: string): void => {
    for (const matcher of matchers) matcher.replaceInputRange(start, start + length, text);
    const [expected, actual] = matchers.map((matcher) => outcomeOf(matcher.match("Spec")));
    expect(actual, matchers[0]?.getInput()).toBe(expected);
    outcomes.add(expected);
  };
  replace(0, 0, SPEC);
  for (let edit = 0; edit < 2 * SPEC.length; edit++) {
    const start = edit >> 1;
    const [old, text] = [SPEC.slice(start, start + random(3)), oneOf(random, edit % 2 ? words : BLANKS)];
    replace(start, old.length, text);
    replace(start, text.length, old);
  }
  for (const kind of ["number", "string"])
    expect([...outcomes].filter((outcome) => typeof outcome === kind).length).toBeGreaterThan(40);
});

test("they change nothing in the examples of the manual, whole or mutated", () => {
  const random = seeded(2);
  const blocks = [...read("docs/language.md").matchAll(/^```steps.*?\n(.*?)^```/gms)];
  const examples = blocks.map(([, text = ""]) => (/^spec /m.test(text) ? text : `spec S\n${text}`));
  expect(examples.length).toBeGreaterThan(10);
  for (const example of examples)
    for (const text of [example, mutated(random, example, examples)])
      expect(outcomeOf(fast.match(text)), text).toBe(outcomeOf(plain.match(text)));
});

test("a second slash makes a comment of what has failed", () => {
  const matcher = fast.matcher();
  matcher.setInput("spec S invariant I: 1 + / c\n2");
  expect(matcher.match("Spec").failed()).toBe(true);
  matcher.replaceInputRange(25, 26, "/");
  expect(matcher.match("Spec").failed()).toBe(false);
});
