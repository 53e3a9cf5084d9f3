import { describe, expect, test } from "vitest";
import { checkClaims } from "../../../src/check/check-claims.js";
import { isError } from "../../../src/core/base/diagnostic.js";
import { Source } from "../../../src/core/base/source.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { evaluateConstants } from "../../../src/core/interpreter/semantics/abstract-program.js";
import { compileQueries } from "../../../src/core/language/compile-queries.js";
import { parse } from "../../../src/core/language/syntax/parse.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { testProgram } from "../../../src/node/conformance/test-program.js";
import { createLanguageService } from "../../../src/tools/editor/service.js";
import { positionOf } from "../../support/editor.js";
import { modelOf } from "../../support/spec.js";

const ABOVE = `spec Forms
const Room = 2
var x: 0..2 = 0
var inside: bool = false
procedure put() { store: x := 1  x := 2 }
atomic procedure both() { swap: x := 2 - x  put() }
process P { first: put()  second: both()  third: inside := true }
process Q { only: put() }
invariant Small: x < 3 or inside
`;

const withLines = (lines: string): string => `${ABOVE}model m { ${lines} }\n`;

function errorsOf(text: string): readonly string[] {
  return compile(text)
    .diagnostics.filter(isError)
    .map(({ code, message, hint }) => `${code} ${message}: ${hint}`);
}

describe("labels", () => {
  test.each([
    ["P.third, P.third", ["P.third"]],
    ["P.third  atomic Q.only", ["P.third", "Q.only"]],
    ["P.first.put.store", ["P.first.put.store"]],
    ["P.put.store", ["P.first.put.store", "P.both.put.store"]],
    ["put.store", ["P.first.put.store", "P.both.put.store", "Q.put.store"]],
  ])("atomic %s", (list, names) => {
    const { memory, processes } = modelOf(withLines(`memory sequential  atomic ${list}`));
    const found = memory?.settings.atomic.map(
      ({ process, label }) => `${processes[process]?.name}.${processes[process]?.labels[label]?.name}`,
    );
    expect(found).toEqual(names);
  });

  test("an atomic procedure marks only its own", () => {
    const labels = modelOf(ABOVE).processes.flatMap((process) => process.labels);
    expect(labels.filter(({ isAtomic }) => isAtomic).map(({ name }) => name)).toEqual(["both.swap"]);
  });
});

test.each([
  ["memory TSO", /E0113.*write `memory tso`/],
  ["memory pso", /E0113.*the memory of x86/],
  ["memory tso  fence after P.first", /E0113.*write `fence before/],
  ["memory tso  atomic P(1).first", /E0113.*covers all members/],
  ["memory tso  atomic P.first except inside", /E0113.*a part of the line `memory`/],
  ["memory tso  fence before third", /E0205.*write `P.third`/],
  ["memory tso  fence before P.put", /E0205.*write `P.put.store`/],
  ["memory tso  atomic P.done", /E0205/],
  ["memory tso  memory safe", /E0605/],
  ["memory tso max 1 max 2", /E0605/],
  ["memory tso max x", /E0212/],
  ["memory tso max Room - 2", /E0619.*at least 1/],
  ["memory tso up to 2", /E0619.*takes no/],
  ["memory tso except insde", /E0619.*did you mean `inside`/],
  ["atomic P.first", /E0619.*needs `memory`/],
  ["holds Small within memory", /E0602/],
])("a model with %j has one error", (lines, message) => {
  expect(errorsOf(withLines(lines))).toEqual([expect.stringMatching(message)]);
});

describe("flushed", () => {
  test("is false within a step, and true in a model without memory", async () => {
    const text = `${withLines("memory sequential")}model plain { }\ninvariant Quiet: flushed`;
    expect((await checkClaims(modelOf(text))).status).toBe("fails");
    expect((await checkClaims(modelOf(text, "plain"))).status).toBe("holds");
  });

  test("does not stand in for a forgotten declaration", () => {
    expect(errorsOf(`${ABOVE}invariant Quiet: flushed`)).toEqual([expect.stringContaining("E0203")]);
  });

  test("is refused in a step, also through a definition", () => {
    const text = `${withLines("memory sequential")}def quiet = flushed\nprocess R { wait: when quiet }`;
    expect(errorsOf(text)).toEqual([expect.stringContaining("E0620")]);
  });

  test("can be queried in the states of the rewritten model", () => {
    const model = modelOf(withLines("memory tso"));
    expect(compileQueries(model, ["flushed"], evaluateConstants).model?.variables).toEqual(model.variables);
  });
});

describe("the spec's own names", () => {
  const WORDS = ["memory", "atomic", "fence", "before", "flushed", "except", "up", "sequential", "tso", "safe"];

  test.each(WORDS)("%s stays a name in a model", (word) => {
    const texts = [
      `invariant ${word}: x < 3  model ${word} { holds Small, ${word}  proved ${word}  reduced }`,
      `constraint ${word}: x < 2  model m { holds Small within ${word}  states 3 }`,
      `const ${word} = 1  model m with ${word} = 2 { proved Small for every ${word}  deadlock }`,
      `def ${word} = x > 0  model m { compare "c" view ${word} ends ${word}  holds Small }`,
    ];
    for (const text of texts) expect(modelOf(ABOVE + text).tree.chosen?.memory).toBeUndefined();
  });

  test.each(WORDS)("%s is a name beside the keywords", async (word) => {
    const own = `var ${word}: bool = false  process R { raise: ${word} := true }  reachable Up: ${word} and R at raise`;
    const model = modelOf(withLines(`memory sequential except ${word}  atomic R.raise`) + own);
    expect(model.memory?.settings.ghosts.map((slot) => model.variables[slot]?.name)).toEqual([word]);
    expect((await checkClaims(model)).status).toBe("fails");
  });

  test.each([
    ["const atomic = 1  type T = 0..atomic", false],
    ['import "a.steps"  type T = 0..atomic', false],
    ["action atomic { skip }  def d = taken atomic", false],
    ["def d = atomic", false],
    ["type T = plain | atomic", false],
    ["type T = 0..\natomic", true],
    ["def d = taken\natomic", true],
  ])("after %j, a procedure is atomic: %s", (before, isAtomic) => {
    const last = parse(new Source("", `spec S ${before} procedure f() { a: skip }`)).spec?.declarations.at(-1);
    expect(last?.kind === "procedure" ? last.isAtomic === true : last).toBe(isAtomic);
  });
});

describe("a model with memory", () => {
  const text = withLines("memory sequential");

  test.each([
    ["", "choose or add one"],
    [
      "model b with K = 2 { } model c { }",
      "`everystep prove a.steps --model c`, which assumes that each step is atomic.",
    ],
    ["model b with K = 2 { }", "--model b`, which assumes that each step is atomic, and has other constants."],
  ])("gets a hint for proofs beside `%s`", (models, hint) => {
    const { diagnostics } = compile(`${text}const K = 1 ${models}`, { name: "a.steps", every: [] });
    expect(diagnostics[0]?.hint).toContain(hint);
  });

  test("is refused by proofs, inductions and drivers", async () => {
    const refusal = "needs a model without `memory`";
    expect(compile(text, { every: [] }).diagnostics).toMatchObject([{ code: "E0621" }]);
    await expect(checkClaims(modelOf(text), { induct: {} })).rejects.toThrow(refusal);
    await expect(testProgram(modelOf(text), undefined as never)).rejects.toThrow(refusal);
    const inductive = modelOf(`${text}inductive invariant Typed: x >= 0`);
    await expect(checkClaims(inductive)).rejects.toThrow(refusal);
    expect((await checkClaims(inductive, { claims: ["Small"] })).status).toBe("holds");
  });

  test("does not share checkpoints with other models", () => {
    const all = `${text}model plain { }\nmodel other { memory sequential  atomic put.store }`;
    const identities = ["m", "plain", "other"].map((name) => interpret(modelOf(all, name), []).identity?.());
    expect(new Set(identities.map((each) => JSON.stringify(each))).size).toBe(3);
  });
});

describe("the editor", () => {
  const uri = "file:///forms.steps";
  const lines = "memory tso max Room except inside  holds Small within memory  atomic put.store  fence before P.third";
  const text = `${withLines(lines)}invariant Quiet: flushed\n`;

  function opened(content = text) {
    const service = createLanguageService();
    service.open(uri, content);
    return service;
  }

  test.each([
    ["Room", 2],
    ["inside", 4],
    ["store", 2],
    ["third", 2],
    ["put", 5],
  ])("renames %s in the model too", (name, count) => {
    const edits = Array.from({ length: count }, () => ({ newText: "fence" }));
    expect(opened().rename(uri, positionOf(text, name), "fence")).toMatchObject({ changes: { [uri]: edits } });
  });

  test.each([
    ["atomic procedure", "each step"],
    ["memory tso", "x86"],
    ["max", "waiting writes"],
    ["except", "bookkeeping"],
    ["memory  atomic", "cuts the search"],
    ["atomic put", "one instruction"],
    ["before", "reached memory"],
    ["flushed", "no write waits"],
  ])("explains %j", (part, help) => {
    expect(opened().hover(uri, positionOf(text, part))?.contents.value).toContain(help);
  });

  test.each([
    ["memory ", ["sequential", "tso", "safe"]],
    ["memory tso max ", ["Room"]],
    ["memory tso except x, ", ["x", "inside"]],
    ["memory tso  fence ", ["before"]],
    ["holds Small  memory tso  fence before P.first, ", ["P", "Q", "put", "both"]],
    ["memory tso  atomic Q.", ["only", "put"]],
    ["memory tso  atomic Q.only, P.put.", ["store"]],
    ["memory tso  holds Small within ", ["memory"]],
  ])("completes %j", (written, labels) => {
    const content = `${ABOVE}model m { ${written} } // end`;
    const items = opened(content).completion(uri, positionOf(content, " } // end"));
    expect(items.map(({ label }) => label)).toEqual(labels);
  });
});
