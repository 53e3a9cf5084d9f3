import { describe, expect, test } from "vitest";
import { present } from "../../src/core/base/present.js";
import { Source } from "../../src/core/base/source.js";
import { interpret } from "../../src/core/interpreter/engine.js";
import type { Model } from "../../src/core/language/model.js";
import { stepTo } from "../../src/core/search/path.js";
import { check, compile, stateGraph } from "../../src/index.js";
import { gradeAnswer } from "../../src/tools/lab/grade.js";
import { readLab } from "../../src/tools/lab/read-lab.js";
import { specSubject } from "../../src/tools/mutate/subject.js";
import { verdict } from "../node/conformance/support.js";

/* The first record in a spec sets the order of its fields. No tool that changes the text may change that order. */

const LEDGER =
  "spec Ledger\nvar book: {owed: 0..2, paid: 0..2} = any\naction Change { pick n in 0..2 { book.owed := n } }";

function modelOf(text: string, constants: Record<string, string> = {}): Model {
  const { model, diagnostics } = compile(text, { constants, read: () => LEDGER });
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  return present(model);
}

function queried(model: Model, text: string): unknown {
  const engine = interpret(model, []);
  const [query, first] = [engine.query(text, "value"), stepTo(engine.system, undefined, 0)];
  return "valueIn" in query && first !== undefined && "state" in first ? query.valueIn(first.state) : query;
}

describe.each([
  ["a mapping", 'refines Ledger from "ledger.steps" with { book = {owed: account.owed, paid: account.paid} }'],
  ["a fairness condition", "fairness weak: Pay when account != {owed: 1, paid: 1}"],
  ["another model", "model first { }\nmodel second with Start = {owed: 1, paid: 1} { }"],
])("if %s has the first record", (_, first) => {
  const text = `spec Bank\n${first}
    const Start = {paid: 0, owed: 2}
    var account: {paid: 0..2, owed: 0..2} = Start
    def debt = account.owed
    action Pay { when account.owed > 0  account := {paid: 2, owed: 0} }
    done when true`;

  test("a log and a query read the right field, and compare in the order of the spec", async () => {
    const model = modelOf(text);
    const logOf = (debt: number) => verdict(model, [{ action: "Pay", state: { debt } }]);
    expect([await logOf(0), await logOf(2)]).toEqual(["matches", "fails 1"]);
    expect(queried(model, "(Start.owed, debt, account > {paid: 2, owed: 0})")).toEqual({
      value: { tuple: [2, 2, true] },
    });
  });

  test("a graph groups by that order", async () => {
    const { graph } = await stateGraph(modelOf(text), { by: ["account > {paid: 0, owed: 1}"] });
    expect(graph?.nodes).toHaveLength(2);
  });
});

test("a query may be the first to use a constant as a map", () => {
  const model = modelOf("spec T\nconst Empty = []\nvar m: 1..2 -> bool? = []");
  expect(queried(model, "m == Empty")).toEqual({ value: true });
});

test.each([
  ["model m with Top = {id: 0, round: 1} { }", { Top: "{id: 0, round: 1}" }],
  ["model m with Top = {id: 0, round: 1} { }", { Top: "{round: 1, id: 0}" }],
  ["const Tops = {}\nmodel m with Tops = {{id: 1, round: 1}} { }", { Tops: "{}", Top: "{round: 1, id: 0}" }],
])("constants from outside keep the order of `%s`: %j", async (first, constants) => {
  const text = `spec Order\n${first}
    const Top: {round: 0..1, id: 0..1} = {round: 1, id: 1}
    var b: {round: 0..1, id: 0..1} = {round: 0, id: 1}
    done when true
    invariant Below: b < Top`;
  const model = modelOf(text, constants);
  expect((await check(model)).status).toBe("fails");
  expect(queried(model, "b < Top")).toEqual({ value: false });
});

describe("an answer keeps the order of its lab", () => {
  const BY_ROUND = "x.round > s or x.round == s and x.id > j";
  const BY_ID = "x.id > j or x.id == j and x.round > s";
  const newer = (body: string): string => `def newer(r: int, i: int, s: int, j: int) = ${body}`;

  test.each([
    ["r > s or r == s and i > j", `let x = {id: i, round: r}: ${BY_ROUND}`, `let x = {id: i, round: r}: ${BY_ID}`],
    [`let x = {id: i, round: r}: ${BY_ID}`, "(i, r) > (j, s)", "(r, i) > (s, j)"],
  ])("with the solution %s", async (solution, right, wrong) => {
    const text = `spec Ballots\n// @answer\n${newer(solution)}
      var a: {round: 0..1, id: 0..1} = any
      var b: {round: 0..1, id: 0..1} = any
      done when true
      invariant Ordered: newer(a.round, a.id, b.round, b.id) <=> a > b
      model lab { holds Ordered }`;
    const lab = present(readLab(text).lab);
    const gradeOf = async (body: string) => (await gradeAnswer(lab, new Source("answer.steps", newer(body)))).status;
    expect([await gradeOf(right), await gradeOf(wrong)]).toEqual(["right", "wrong"]);
  });
});

test("a mutant that removes the first record keeps its order", async () => {
  const guard = "when b != {id: 1, round: 1}";
  const text = `spec T\naction Idle { ${guard} }
    var b: {round: 0..1, id: 0..1} = {round: 1, id: 0}
    invariant Below: b < {round: 0, id: 1}`;
  const subject = specSubject(text, {});
  const original = await subject.checkOriginal({});
  const span = { start: text.indexOf(guard), end: text.indexOf(guard) + guard.length };
  const mutant = { span, focus: span, replacement: "skip", description: "" };
  const outcome = "baselines" in original && (await subject.checkMutant(mutant, original.baselines, {}));
  expect(outcome).toMatchObject({ status: "unnoticed" });
});
