import { runInNewContext } from "node:vm";
import { describe, expect, test } from "vitest";
import { applyFix } from "../../../src/core/base/editor/fixes.js";
import { proposeFixes } from "../../../src/core/base/editor/propose-fixes.js";
import { SAME_MEANING } from "../../../src/core/base/editor/same-meaning.js";
import { Source } from "../../../src/core/base/source.js";
import { parse } from "../../../src/core/language/syntax/parse.js";
import { rules } from "../../../src/core/language/syntax/recovery/choose-repairs.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { format } from "../../../src/tools/editor/format/print.js";
import { moduleOf } from "../../support/branch-notes.js";
import { oneOf, type Random, seeded } from "../../support/mutations.js";
import { modelOf } from "../../support/spec.js";

/* Fixes and the formatter keep the value that a text has in its own language. */

const specOf = (rest: string) => `spec S
const q = [1, 1, 2]
const jobs = [k in 0..1: {x: k, y: 2}]
var v: 0..3 = 0
action Idle { skip }
${rest}
`;

/** Applies fixes until none is left, even those that an editor would drop because they leave an error. */
function fixed(text: string): string {
  const source = new Source("", text);
  const errors = compile(text).diagnostics.filter(({ severity }) => severity === "error");
  const [fix] = errors.flatMap((each) => proposeFixes(each, source));
  return fix === undefined ? text : fixed(applyFix(source, fix));
}

function formatted(text: string): string {
  const result = format(new Source("", text));
  return "text" in result ? result.text : text;
}

async function expectToHold(model: Parameters<typeof check>[0], text: string): Promise<void> {
  const { claims, faults } = await check(model, { engine: "reference" });
  expect([faults, claims.find(({ name }) => name === "I")?.status], text).toEqual([[], "holds"]);
}

/** A grammar of JavaScript: bools, their operands, numbers and records. The first two forms of each end it. */
const FORMS: Readonly<Record<string, readonly string[]>> = {
  B: ["A", "N < N", "B && B", "B || B", "B || B && B", "A === A", "A < A", "N !== N", "B /* && */\n && B"],
  A: ["a", "b", "!A", "!A", "(B)", "!(B)", "!!A"],
  N: ["n", "R.x", "N - N", "R.y", "R.x * N"],
  R: ["jobs[0]", "jobs[1]", "{...R, x: N}", "{ ...R, y: N, x: N, }"],
};
const TRAPS: typeof FORMS = {
  B: ["B ? A : A"],
  A: ["q.every(e => e > 1)", "q.some(e => e > 1)", "(!(a | b && a))"],
  N: ["N % 3", "N / 2", "q.at(1)"],
  R: ["{x: N, ...R}", "{...R, x: N, ...R}"],
};

function expand(form: string, random: Random, depth: number): string {
  return form.replace(/[BANR]/g, (kind) => {
    const forms = (depth > 0 && random(12) === 0 ? TRAPS : FORMS)[kind] ?? [];
    return expand(oneOf(random, depth > 0 ? forms : forms.slice(0, 2)), random, depth - 1);
  });
}

function withoutSpreads(text: string): string {
  return text.includes("{") ? withoutSpreads(text.replace(/\{[^{}]*\}/, "jobs[1]")) : text;
}

test.each([
  ["fixes", fixed, (text: string) => withoutSpreads(text.replaceAll("/* && */", ""))],
  ["the formatter", formatted, (text: string) => text.replace(/([=!]=)=/g, "$1")],
])("random JavaScript keeps its value under %s", async (_, rewrite, restrict) => {
  const random = seeded(1);
  const inputs = ["true, true", "true, false", "false, true", "false, false"].flatMap((ab) => [
    `${ab}, -1`,
    `${ab}, 2`,
  ]);
  const constants = { q: [1, 1, 2], jobs: [0, 1].map((x) => ({ x, y: 2 })) };
  let accepted = 0;
  for (let round = 0; round < 60; round++) {
    const expression = restrict(expand(oneOf(random, ["B && B", "B || B"]), random, 3));
    const text = rewrite(specOf(`def f(a: bool, b: bool, n: int) = ${expression}`));
    if (compile(text).model === undefined) continue;
    const facts = inputs.map(
      (each) => `f(${each}) == ${runInNewContext(`((a, b, n) => (${expression}))(${each})`, constants)}`,
    );
    await expectToHold(modelOf(`${text}invariant I: ${facts.join(" and ")}`), expression);
    accepted++;
  }
  expect(accepted).toBeGreaterThan(15);
});

/** A true claim, or declarations with one, for each replacement. `§` is the foreign sign. */
const FACTS: Readonly<Record<string, string>> = {
  and: "(true or true § false) and not (false § false == false)",
  or: "true § true and false",
  not: "(§ true or true) and not (§ false and false)",
  "=>": "(false and true § false) and not (true or true § false)",
  "==": "1 + 1 § 2 and not 1 § 2",
  "!=": "1 + 1 § 1 and not 2 § 2",
  "<=": "1 + 1 § 2 and not 3 § 2",
  ">=": "1 + 1 § 2 and not 1 § 2",
  "-": "7 § 2 * 2 § 1 == 2",
  in: "forall k § 1..2: k + 1 in 2..3",
  "not in": "1 + 2 § 1..2 and true",
  "subset of": "{1} union {2} § {1, 2} and true",
  union: "1..2 § {3} == 1..3",
  intersect: "1..2 § {2, 3} == {2}",
  forall: "not (§ k in 1..2: false or k == 1)",
  exists: "§ k in 1..2: true and k == 1",
  none: "var o: bool? = §\ninvariant I: o == none",
  ":=": "init { v § 1 + 2 }\ninvariant I: v == 3",
  "=": "const C § 1 + 2\ninvariant I: C == 3",
  ":": "{x § 1 + 2}.x == 3",
  when: "action A { pick k in 1..2 § k == 1 { v := k } }\ninvariant I: v < 2",
  "await when": "action A { § v == 0 or false  v += 1 }\ninvariant I: v < 2",
  "=> :": "match v { 0 § true, _: false }",
  "-> :": "match v { 0 § true, _: false }",
  "else if": "init { if true { v := 1 } § true { v := 2 } }\ninvariant I: v == 1",
  skip: "init { § }\ninvariant I: v == 0",
  "//": "§ and so false\ninvariant I: true",
  "no deadlock": "invariant I: true\nmodel M { holds I  proved § }",
};
const TLA_FACTS: Readonly<Record<string, string>> = {
  "/\\": "~(~FALSE § FALSE)",
  "\\/": "~TRUE § TRUE",
  "#": "1 + 1 § 1",
  "\\in": "1 + 1 § 2..3",
};

test.each([...SAME_MEANING].flatMap(([ours, all]) => all.map((theirs) => [theirs, ours] as const)))(
  "%s means %s",
  async (theirs, ours) => {
    const formula = TLA_FACTS[ours]?.replace("§", ours);
    if (formula !== undefined)
      return expectToHold(
        moduleOf(`VARIABLE x Init == x = 0 Next == x' = x I == x = 0 => (${formula})`, "INVARIANT I"),
        ours,
      );
    const fact = FACTS[`${theirs} ${ours}`] ?? FACTS[ours] ?? "false";
    const text = specOf(fact.includes("invariant") ? fact : `invariant I: ${fact}`);
    const result = fixed(text.replaceAll("§", theirs));
    expect(result).toBe(text.replaceAll("§", ours));
    await expectToHold(modelOf(result), result);
  },
);

test("the phrases of other languages have only these fixes", async () => {
  const examples = rules().flatMap((rule) => (typeof rule === "function" ? [] : rule.map(({ example }) => example)));
  const lines = examples.flatMap((example) => {
    const isDeclaration = /^(var|type|const|def|invariant|property|channel|action|process|model|refines)\b/.test(
      example,
    );
    const source = new Source("", isDeclaration ? `spec S\n${example}\n` : `spec S\naction A {\n  ${example}\n}\n`);
    const [fix] = parse(source).diagnostics.flatMap((each) => proposeFixes(each, source));
    const isOffered = fix && parse(new Source("", applyFix(source, fix))).spec;
    return isOffered ? `${example.replaceAll("\n", "↵")} ¦ ${fix.title}\n` : [];
  });
  await expect(lines.join("")).toMatchFileSnapshot("offered-fixes.txt");
});

test.each([
  "def f = q.every(e => e == 1) and false",
  "def f = all(e == 1 for e in q) and false",
  "def f = sum(q.map(e => e))",
  "def f = sum(values(q))",
  "def f(s) = s.union({1}).intersect({2})",
  "def f = q.get(1)",
  "def f = size(q)",
  "def f = {1} union {2} - {1}",
  "def f = (v - 1) % 3",
  "def f = (v - 1) / 3",
  "def f = -v \\div 3",
  "def f = true xor false and false",
  "def f = !true < false",
  "def f = !true in {true, false}",
  "def f = v! in {1}",
  "def f = (v + 1 * 2",
  "def f = v + 1) * 2",
  "def f = true or true\n  /\\ false",
  "def f = v  # v",
  "def f = v\n  # v and true",
  "def f = (v // two) + 1",
  "action A {\n  v = v = 1\n}",
  "def f = true\n  ∧ forall x in 1..0: x > 0\n  ∧ false",
  "def f = true\n  ∧ forall x in 1..0:\n    x > 0\n  ∧ false",
  "def f = false\n  ∨ exists x in 1..0: x > 0\n  ∨ true",
  "def f = true\n  ∧ if true then true else true\n  ∧ false",
  "def f = true or true\n  ∧ false",
  "def f =\n  false =>\n    true\n  ∧ false",
  "def f = false\n  ∧ true => true",
  "var o: Option<bool -> bool> = any",
  "def f = {x: 1, ...jobs[0]}",
  "def f = {...jobs[0], x: 1, ...jobs[1]}",
  "def f = {...q, 1}",
  "def f = 1 /* and */ + 1",
  "action A { when true\n v == 1 }",
  "action A {\n  when true\n       v = 1\n}",
  "action A { v' = 1 }",
  "action A { v <- 1 }",
  "action A {\n  --v\n}",
  "var a: bool = true  action A { a := a = false }",
  "action A { v := 1 ||\n v := v }",
  "action A { either { v := 1 } or { skip } || { v := 2 } }",
  "action A {\n  if (v == 0) v := 1; v := 2\n}",
  'action A says "{v /* old */}" { skip }',
])("neither a fix nor the formatter guesses the meaning of %j", (wrong) => {
  const text = specOf(wrong);
  expect(compile(text).model).toBeUndefined();
  expect([fixed(text), formatted(text)]).toEqual([text, text]);
});

test.each([
  "def f = (v // 2) + 1",
  "def f = q[v // 2]",
  "def f = max(1, v // 2)",
  "def f = forall k in 1..v // 2:\n  k > 0",
  "action A { v := v // 2 }",
  "action A {\n  if 1 > v // 2 {\n    v := 1\n  }\n}",
  "action A {\n  when v // 2 == 0\n}",
])("the error of %j names `div`, and has no fix", (wrong) => {
  const text = specOf(wrong);
  expect(compile(text).diagnostics).toMatchObject([{ hint: expect.stringContaining("`div`") }]);
  expect(fixed(text)).toBe(text);
});

test.each([
  ["def f(s) = s.has(true and false)", "write `((true and false) in s)`"],
  ["def f = not 0 < v < 3", "write `(a < b and b < c)`"],
  ["def f = {1} - {2} - {1}", "write `({1} \\ {2})`"],
])("%s has one error, whose hint keeps the grouping", (wrong, hint) => {
  expect(compile(specOf(wrong)).diagnostics).toMatchObject([{ hint }]);
});

test("`!in` is `not in`", () => {
  expect(fixed(specOf("def f = v !in {1}"))).toBe(specOf("def f = v not in {1}"));
});

test("`++` has a fix as a statement", () => {
  expect(fixed(specOf("action A { v++ }"))).toBe(specOf("action A { v += 1 }"));
});

describe("the formatter", () => {
  test.each([
    ["def f = {...jobs[v], x: 1}.y", "def f = (jobs[v] with {x: 1}).y"],
    ["def f = {...if a then r else s, x: 1}", "def f = ((if a then r else s) with {x: 1})"],
    ["def f = {...r, x: {...r.x, y: !a}}", "def f = (r with {x: (r.x with {y: not a})})"],
    ["def f = a\n  and !b", "def f = a\n  and not b"],
    ["def f = s == {} || !enabled Idle", "def f = s == {} or not enabled Idle"],
    ['action A says "a && b! /* */" { when a&&b } // !a', 'action A says "a && b! /* */" { when a and b } // !a'],
    ['def f = 1 /* "a" && {...b, http://c */', 'def f = 1 // "a" && {...b, http://c'],
    ["/**\n * One!\n *\n * Two.\n */\ndef f = 1", "// One!\n//\n// Two.\ndef f = 1"],
  ])("rewrites %j", (theirs, ours) => {
    for (const end of ["\n", "\r\n"])
      expect(formatted(specOf(theirs).replaceAll("\n", end))).toBe(formatted(specOf(ours).replaceAll("\n", end)));
  });

  test.each([
    "a ∧ b\n  ∨ c ∧ d",
    "if a then b\n  ∧ c else d",
    "forall x in s: x\n  ∧ a\n  ∧ x",
    "(a ∨ b)\n  ∧ (forall x in s: x)\n  ∧ c",
    "a\n  ∧ forall x in s: x => b",
    "forall x in s, y in s: x\n  ∧ y",
    "forall x in s:\n    x\n  ∧ a",
    "a\n  ∧ forall x in s: x\n      ∧ b",
    "a\n  ∧ exists x in s: x\n  ∧ b",
    "a\n  ∧ b\n  => c\n  ∧ d",
    "a =>\n  b\n  ∧ c",
  ])("rewrites the list %j", (list) => {
    const text = specOf(`def f = ${list}`);
    expect(formatted(text)).toBe(formatted(text.replaceAll("∧", "and").replaceAll("∨", "or")));
  });

  test.each(["def f =\n  ∧ a\n  ∧ b", "invariant I:\n  && a\n  && b", "type T = a\n  || b"])(
    "quotes the signs of %j",
    (wrong) => {
      expect(format(new Source("", specOf(wrong)))).toMatchObject({
        diagnostics: [{ message: expect.stringMatching(/`(∧|&&|\|\|)`/) }],
      });
    },
  );

  test.each(["!a ≤ b", "!a /* c */\n  < b", "!f(a)[1].x' not in s", "!P at l", "a == !b", "!!a < b"])(
    "reports the `!` of %j",
    (wrong) => {
      expect(format(new Source("", specOf(`def f = ${wrong}`)))).toMatchObject({
        diagnostics: expect.arrayContaining([expect.objectContaining({ code: "E0107" })]),
      });
    },
  );
});
