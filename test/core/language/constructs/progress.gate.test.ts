import { describe, expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { Source } from "../../../../src/core/base/source.js";
import type { ProofCompileOptions } from "../../../../src/core/language/compilation.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { format } from "../../../../src/tools/editor/format/print.js";
import { mutantsOf } from "../../../../src/tools/mutate/mutants.js";
import { specSubject } from "../../../../src/tools/mutate/subject.js";
import { graph, run } from "../../../support/meaning.js";
import { shuffle } from "../../../tools/prove/shuffle.js";

const SPEC = `spec S
const N = 2
type Proc = 1..N
var n: 0..3 = 3
fair process P(p in Proc) { a: n := n  b: skip }
property E: (forall i in Proc: (forall j in Proc when j != i: eventually P(i) at done))
`;

function withBlock(lines: string, declarations = ""): string {
  return `${SPEC}${declarations}\nprogress E {\n  ${lines}\n}\n`;
}

function messagesOf(text: string): readonly string[] {
  return compile(text, { every: ["N"] }).diagnostics.map(({ code, message, hint }) => `${code} ${message}; ${hint}`);
}

function modelOf(text: string, options: ProofCompileOptions = { every: ["N"] }) {
  const { model, diagnostics } = compile(text, options);
  expect(diagnostics).toEqual([]);
  return present(model);
}

function treeOf(text: string) {
  return present(parse(new Source("spec", text)).spec);
}

describe("a block in a model for proofs", () => {
  test("has a line for each item", () => {
    const lines = `while: n > 0
      decreases(k in Proc): n + // why
        k, {n}
      helpful: P(i).a or P(_) when n' < n and taken P(i), P(j)
      least(k in 0..n): (n, k)`;
    const [block] = present(modelOf(withBlock(lines)).proof?.progress);
    expect(block).toMatchObject({ claim: "E", wait: { condition: { kind: "compare" } } });
    expect(block?.lines).toMatchObject([
      { text: "decreases(k in Proc): n + k" },
      { text: "decreases(k in Proc): {n}" },
      { group: [{ part: { labels: [0] } }, { arguments: [undefined] }], condition: { kind: "and" } },
      { text: "helpful: P(j)", condition: undefined },
      { key: { kind: "tuple" } },
    ]);
  });

  test("has the bindings of its property, also if it comes first", () => {
    const { proof, claims } = modelOf(SPEC.replace("const", "progress E { decreases: i, j }\nconst"));
    const [outer, inner] = present(proof?.progress?.[0]).lines.map((line) => {
      const binding = line.kind === "decreases" && line.measure.kind === "binding" && line.measure.binding;
      return [{ patterns: [{ binding }] }];
    });
    expect(claims[0]?.predicate).toMatchObject({ binders: outer, body: { binders: inner } });
  });

  test("requires the value of an optional measure, and counts as its use", () => {
    const { proof } = modelOf(withBlock("decreases: x", "var x: Proc? = none"));
    expect(proof?.progress?.[0]?.lines).toMatchObject([{ measure: { kind: "require" } }]);
  });

  test("adds no condition on N, and no site", () => {
    const model = modelOf(withBlock("decreases(k in 5..N): (1..N -> bool), forall m in Proc: m > k => n > 0"));
    const plain = modelOf(SPEC);
    expect(model.sites).toEqual(plain.sites);
    expect(model.proof?.conditions).toMatchObject([{ low: 1, high: "N" }]);
    expect(messagesOf(withBlock("decreases: (2..N -> bool)"))).toEqual([expect.stringMatching(/^E1311/)]);
  });

  test.each([
    ["Nat", ""],
    ["all", "def all = Nat"],
    ["All", "const All = Nat"],
    ["if n > 0 then {1} else Nat", ""],
    ["{1} union Nat", ""],
    ["{x in Nat: x > n}", ""],
    ["powerset(Nat)", ""],
    ["(Proc -> Nat)", ""],
    ["domain([x in Nat: 0])", ""],
    ["T", "type T = int"],
    ["T", "type T = seq of bool"],
    ["T", "type T = set of Nat"],
    ["T", "type T = A(x: Nat?) | B"],
  ])("cannot use the infinite set %s %s", (set, declaration) => {
    for (const line of [`decreases: ${set}`, `least(k in ${set}): 0`])
      expect(messagesOf(withBlock(line, `type Nat = 0..\n${declaration}`)).join()).toContain("is not finite");
  });
});

test.each([
  ["b > {c, f.x} > f.y", [4, 3, 2, 2, 1, 0]],
  ["done > f > a", [0, 3, 3, 1, 1, 2]],
  ["a > {b, done}", [1, 0, 2, 2, 2, 0]],
])("the ranking %s has the values %j", async (ranking, values) => {
  const text = `spec S
    var n: 1..6 = 1
    procedure f() { x: n += 1  y: n += 1 }
    process P { a: n += 1  b: n += 1  c: n += 1  f() }
    def twice = 2 * P at ${ranking} + 1
    invariant I: twice == 2 * [${values}][n] + 1`;
  expect(await graph(text)).toBe("6 5 6");
});

describe("outside proofs, a block", () => {
  test("leaves the model as it is", () => {
    const rest = "def d = n > 0\nconst M = 1\nconst Empty = {}\ninvariant I: {x: 1, y: 2} < {x: 2, y: 1}";
    const block = "progress E { decreases: d, (3..M -> bool), Empty union {1}  least(k in Proc): {y: k, x: n} }";
    const [plain, argued] = [" ".repeat(block.length), block].map((each) => {
      const { source, tree, isCorrected, ...model } = modelOf(`${SPEC}${each}\n${rest}`, {});
      return model;
    });
    expect(argued).toEqual(plain);
  });

  test.each(['import "s.steps"\ninvariant I: N > 0', `${SPEC.slice(7)}refines A from "s.steps"`])(
    "does not reach another spec: %#",
    (text) => {
      const read = () => withBlock("decreases: (3..N -> bool)");
      expect(modelOf(`spec T\n${text}`, { every: ["N"], read }).proof?.progress).toBeUndefined();
    },
  );
});

test("a block keeps no mutant from compiling", () => {
  const action = "action A { either up { n := 1 } or { n := 2 } or { n := 3 } }";
  const [plain, argued] = [SPEC + action, withBlock("helpful: A.up", action)].map((text) => {
    const subject = specSubject(text, {});
    const mutants = mutantsOf(treeOf(text), new Source("spec", text));
    return mutants.filter((each) => subject.modelOf?.(each)).map(({ description }) => description);
  });
  expect(plain?.join()).toContain("drop the branch");
  expect(argued).toEqual(plain);
});

test("a block survives renaming and shuffling", () => {
  const { text } = shuffle(withBlock("decreases: P(i) at a > b  helpful: P(j).a"), 1);
  expect(modelOf(text, { every: [] }).proof?.progress?.[0]?.lines).toHaveLength(2);
});

test("a model can expect proofs of a property and of no deadlock, and `check` checks both", async () => {
  const text = `${SPEC}progress deadlock { }\nmodel m { proved no deadlock, E for every N }`;
  expect(modelOf(text).chosen?.proofs).toMatchObject([{ claim: "deadlock", every: ["N"] }, { claim: "E" }]);
  const { claims } = await run(text);
  expect(claims.map(({ name, status }) => `${name} ${status}`).sort()).toEqual(["E holds", "deadlock holds"]);
});

test("claims can have the names `no` and `deadlock`", () => {
  const no = modelOf(`${SPEC}invariant no: true\nmodel m { proved no deadlock }`);
  expect(no.chosen).toMatchObject({ proofs: [{ claim: "no" }], expectations: [{ kind: "deadlock" }] });
  const text = `${SPEC}property deadlock: true\nprogress deadlock { decreases: n }\nmodel m { proved deadlock }`;
  expect(modelOf(text).chosen?.proofs).toMatchObject([{ claim: "deadlock" }]);
});

test.each(["progress", "decreases", "helpful", "least", "no", "taken"])("`%s` stays a name", (word) => {
  const lines = `decreases: ${word}\n  helpful: P(i) when n > ${word}\n  least(k in Proc): ${word}`;
  for (const before of [`def d = ${word}`, `type T = 0..${word}`]) {
    const { proof } = modelOf(withBlock(lines, `const ${word} = 1\n${before}`));
    expect(proof?.progress?.[0]?.lines).toHaveLength(3);
  }
});

test.each([
  ["type T = 0..\nprogress E { }", "type progress"],
  ["const step = 1\ntype T = 0..step\nprogress E { }", "const type progress"],
  ["type T = 0..progress\ninit { }", "type init"],
  ["type T = 0..progress\nassume {} == {}", "type assume"],
  ["type T = 0..\naction progress { }", "type action"],
  ["def d = taken progress\nnarration { }", "def narration"],
  ["def d = taken steps\nprogress E { }", "def progress"],
  ["def d = let b = taken helpful: b", "def"],
])("%j has the declarations %s", (text, kinds) => {
  expect(treeOf(`spec S\n${text}`).declarations.map(({ kind }) => kind)).toEqual(kinds.split(" "));
});

test.each([
  ["decreases n", "`:` is missing"],
  ["decrease: n", "did you mean `decreases`"],
  ["measure: n", "cannot begin with `measure`"],
  ["decreases:\n  helpful(k in Proc): P(k)", "missing after `:`"],
  ["decreases: n,\n  helpful: P(i)", "missing after `,`"],
  ["decreases k in Proc: n", "in parentheses"],
  ["decreases: P(i) at a < b", "a ranking goes down"],
  ["decreases: P(i) at a > {b, a}", "`a` appears twice"],
  ["decreases: (n, i)", "with commas"],
  ["decreases: [n]", "len("],
  ["decreases: n'", "leave the `'` out"],
  ["decreases: n when n > 0", "if p then e else 0"],
  ["while taken P(i)", "E0606"],
  ["while n", "must be a bool"],
  ["while true {\n  }", "has no body"],
  ["while true  while true", "join the conditions"],
  ["helpful: P(n')", "E0606"],
  ["helpful(k in Proc when n' > 0): P(k)", "E0606"],
  ["helpful: P(i) when eventually n > 0", "E0607"],
  ["helpful: P(i) if n > 0", "write `when`"],
  ["helpful: P(i).c", "`c`"],
  ["least: n", "least(k in S)"],
  ["least(k in Proc): n, k", "write a tuple"],
])("the line %j has one error", (line, message) => {
  expect(messagesOf(withBlock(line))).toEqual([expect.stringContaining(message)]);
});

test.each([
  ["progress Other { decreases: i }", "there is no property `Other`"],
  ["invariant I: true\nprogress I { }", "needs none for an invariant"],
  ["progress deadlock { decreases: n }", "takes only `least`"],
  ["type T = symmetric 2\nprogress deadlock { least(k in T): k }", "interchangeable"],
  ["property F: exists k in Proc: eventually n == k\nprogress F { decreases: k }", "`k`"],
  ["procedure f() { x: skip }\nprocess Q { c: f() }\nprogress E { decreases: Q at f > f.x }", "E0633"],
  ["progres E { decreases: n }", "did you mean `progress`"],
  ["model m { proved deadlock }", "write `no deadlock`"],
  ["invariant deadlock: true\nmodel m { proved no deadlock }", "rename that claim"],
])("%j has one error", (text, message) => {
  expect(messagesOf(SPEC + text)).toEqual([expect.stringContaining(message)]);
});

test("the formatter keeps each comment at its line", () => {
  const text = `spec S
/// Why.
progress E {  // head
  // first
  while n > 0  // wait

  decreases(k in S):
    // labels
    P(k) at a > {b, c} > done,  // one
    n  // two
  helpful: A or B(_).x when p, C  // fair
  // last
}
progress deadlock { least(k in S): k }
progress F { }
model m { proved E, no deadlock }
`;
  const untidy = text.replace("while", "while:").replace("} > done", "}>done").replace("no dead", "no   dead");
  expect(format(new Source("spec", untidy))).toMatchObject({ text });
});
