import { describe, expect, it } from "vitest";
import { check, compile } from "../../../../src/index.js";
import { refusal } from "../../../support/meaning.js";

/* `fairness weak: A when q` is fair to the steps of A from states in which q is true, as WF_v(q /\ A) is in TLA+. */

const server = (fairness: string): string => `spec Server
type Client = 1..2
var up: bool = true
var waiting: set of Client = {}
action Ask(c in Client \\ waiting) { waiting := waiting union {c} }
action Answer(c in waiting) { waiting := waiting \\ {c} }
action Flip { up := not up }
${fairness}
property Answered: forall c in Client: c in waiting ~> c not in waiting
property IfUp: eventually always up => (forall c in Client: c in waiting ~> c not in waiting)
property IfOftenUp: always eventually up => (forall c in Client: c in waiting ~> c not in waiting)
`;

const cases: readonly [fairness: string, holding: readonly string[]][] = [
  ["", []],
  ["fairness weak(c in Client): Answer(c)", ["Answered", "IfUp", "IfOftenUp"]],
  ["fairness weak(c in Client): Answer(c) when up", ["IfUp"]],
  ["fairness strong(c in Client): Answer(c) when up", ["IfUp", "IfOftenUp"]],
  ["fairness strong(c in Client): Answer(c) when up and c == 1", []],
  ["fairness weak(c in Client): Answer(c) when up  fairness weak(c in Client): Answer(c) when not up", ["IfUp"]],
  ["fairness weak(c in Client): Answer(c) when false", []],
  ["fairness weak(c in Client): Answer(c) or Flip when up", ["IfUp"]],
];

describe.each(["reference", "generated"] as const)("with the engine %s", (engine) => {
  it.each(cases)("%s", async (fairness, holding) => {
    const { model } = compile(server(fairness));
    if (model === undefined) throw new Error("no model");
    const { claims } = await check(model, { continue: true, engine });
    const held = claims.filter(({ kind, status }) => kind === "property" && status === "holds");
    expect(held.map(({ name }) => name)).toEqual(holding);
  });

  it("an error in the condition is an error of the spec", async () => {
    const { model } = compile(server("fairness weak(c in Client): Answer(c) when 1 div (size(waiting) - 1) == 1"));
    if (model === undefined) throw new Error("no model");
    const { claims, faults } = await check(model, { continue: true, engine });
    expect(claims.find(({ name }) => name === "IfUp")?.status).toBe("undecided");
    expect(faults[0]?.fault).toMatchObject({ kind: "division" });
    expect(faults[0]?.trace.states).toHaveLength(2);
  });
});

it.each([
  ["when up + 1", "E0301"],
  ["when (up' == up)'", "E0609"],
  ["when eventually up", "E0607"],
  ["when enabled Flip", "E0608"],
])("%s is refused", (condition, code) => {
  expect(refusal(server(`fairness weak: Flip ${condition}`)).map((each) => each.slice(0, 5))).toEqual([code]);
});
