import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { type CompileTlaOptions, compileTla } from "../../../src/features/assembly/tla/index.js";
import { type CheckOptions, check } from "../../../src/index.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { isTautologyForTlc, tlcStatusOfViolation } from "../../../src/tla/temporal/tlc-status.js";
import { byGroup } from "../../support/remarks.js";

interface Given extends Pick<CompileTlaOptions, "staysInConstraints"> {
  readonly next?: string;
  readonly fair?: string;
  readonly config?: string;
}

/** By default, `x` counts 0, 1, 2, 0, and `y` may flip at any time. */
function compile(property: string, { next = "Count \\/ Flip", fair, config = "", ...options }: Given = {}) {
  const text = `---- MODULE M ----
EXTENDS Integers
VARIABLES x, y
vars == <<x, y>>
Count == x' = (x + 1) % 3 /\\ y' = y
Rise == x' = x + 1 /\\ y' = y
Flip == y' = 1 - y /\\ x' = x
Set(n) == x' = n /\\ y' = y
Some(F) == <>F
Reaches(n) == <>(x = n)
RECURSIVE Visits(_)
Visits(n) == n = 3 \\/ <>(x = n /\\ Visits(n + 1))
Small == x < 3
OnlyX == x
Spec == x = 0 /\\ y = 0 /\\ [][${next}]_vars ${fair === undefined ? "" : `/\\ (${fair})`}
Prop == ${property}
====`;
  const cfg = { name: "M.cfg", text: `SPECIFICATION Spec PROPERTY Prop CHECK_DEADLOCK FALSE ${config}` };
  return compileTla(text, { name: "M.tla", config: cfg, ...options });
}

async function checked(property: string, given: Given = {}, options: CheckOptions = { engine: "reference" }) {
  const { model, diagnostics } = compile(property, given);
  expect(diagnostics).toEqual([]);
  const result = await check(present(model), options);
  return { ...result, claim: present(result.claims.at(-1)), kinds: byGroup(result).findings.map(({ code }) => code) };
}

const COUNTS = "WF_vars(Count)";

describe("verdicts", () => {
  test.each<[string, string | undefined, string]>([
    ["<>(x = 1)", undefined, "fails"],
    ["<>(x = 1)", "WF_vars(Count \\/ Flip)", "fails"],
    ["<>(x = 1)", "WF_x(Count \\/ Flip)", "holds"],
    ["<>(x = 1)", "WF_vars(y = 0 /\\ Count)", "fails"],
    ["<>(x = 1)", "SF_vars(y = 0 /\\ Count) /\\ WF_vars(Flip)", "holds"],
    // A step of `Count` from 0 is also one of `Set(1)`.
    ["<>(x = 1)", "WF_vars(Set(1))", "holds"],
    ["<>(x = 2)", "(x = 0 ~> x = 1) /\\ (x = 1 ~> x = 2)", "holds"],
    ["<>(x = 2)", "\\E n \\in 1..2 : []<>(x = n)", "fails"],
    ["[]<>(x = 2)", "<>[](y = 0) \\/ []<><<y = 1 /\\ Count>>_x", "fails"],
    // The step that the group takes starts in a state in which the group is not enabled.
    ["<>[](y = 0)", "<>[](y = 0) \\/ []<><<y = 0 /\\ Count>>_x", "fails"],
    // TLC refuses the following.
    ["<><<Count>>_x", COUNTS, "holds"],
    ["<><<Flip>>_y", COUNTS, "fails"],
    ["x = 1 ~> <><<x = 1 /\\ Count>>_x", COUNTS, "holds"],
    ["[](y = 1 => [][Count]_vars)", undefined, "fails"],
    ["[]<>(x = 1) <=> []<>(x = 2)", COUNTS, "holds"],
    ["[]<>(x = 1) <=> []<>(x = 2)", undefined, "fails"],
    ["[](CASE x = 0 -> <>(x = 1) [] x = 1 -> <>(x = 2) [] OTHER -> <>(y = 1))", COUNTS, "fails"],
    ["Visits(0)", COUNTS, "holds"],
    ["Visits(0)", "WF_vars(Set(1))", "fails"],
  ])("%s under %s %s", async (property, fair, status) => {
    expect((await checked(property, fair === undefined ? {} : { fair })).claim.status).toBe(status);
  });

  test("many conjuncts of fairness need no automaton, in a property either", async () => {
    const many = "\\A n \\in 0..39 : WF_vars(x = n /\\ Count) /\\ SF_vars(x = n /\\ Flip)";
    expect((await checked(many, { fair: many }, { engine: "generated" })).claim.status).toBe("holds");
    expect((await checked(`(${many}) => []<>(y = 1)`)).claim.status).toBe("holds");
    expect((await checked(`(${many}) => <>[](y = 1)`)).claim.status).toBe("fails");
  });
});

describe("specs that are not machine closed", () => {
  const next = "x = 0 /\\ (Set(1) \\/ Set(2))";

  test("a bad prefix without a fair continuation is no counterexample", async () => {
    const property = "[](x = 0 => [](x # 1))";
    expect((await checked(property, { next })).claim.status).toBe("fails");
    const { claim, kinds } = await checked(property, { next, fair: "WF_vars(x = 1 /\\ Set(0))" });
    expect([claim.status, kinds]).toEqual(["holds", []]);
  });

  test.each(["WF_vars(Set(7))", "<>(x = 1) /\\ <>(x = 2)"])("no behaviour satisfies %s", async (fair) => {
    const { claim, kinds } = await checked("<>(x = 5)", { next, fair });
    expect([claim.status, kinds]).toEqual(["undecided", ["no fair behaviour"]]);
  });

  test("fairness that is never enabled is a finding", async () => {
    const { kinds } = await checked("<>(x > 0)", { next, fair: `WF_vars(${next}) /\\ WF_y(Count)` });
    expect(kinds).toEqual(["fair to nothing"]);
  });

  test("the unexpanded states of a search are no places to stop", async () => {
    const given = { next: "Rise", fair: "WF_vars(Rise)" };
    const { claim } = await checked("<>(x < 0)", given, { engine: "generated", maxStates: 20 });
    expect(claim.status).toBe("undecided");
  });
});

describe("constraints", () => {
  const given = { next: "Rise", fair: "WF_vars(Rise)", config: "CONSTRAINT Small" };

  test("a property is undecided if behaviours continue outside", async () => {
    const { claim, kinds } = await checked("<>(x < 0)", given);
    expect([claim.status, kinds]).toEqual(["undecided", ["cut off by a constraint"]]);
  });

  test("for TLC's verdict they do not count, and an action that leaves the constraint is enabled", async () => {
    const { claim, kinds } = await checked("<>(x < 0)", { ...given, staysInConstraints: true });
    expect([claim.status, kinds]).toEqual(["holds within", ["no fair behaviour", "cut off by a constraint"]]);
  });

  test("a bad prefix may end outside, except for TLC's verdict", async () => {
    const [property, unfair] = ["[](x = 1 => [](x < 3))", { next: "Rise", config: "CONSTRAINT Small" }];
    expect((await checked(property, unfair)).claim.status).toBe("fails");
    expect((await checked(property, { ...unfair, staysInConstraints: true })).claim.status).toBe("holds within");
  });
});

test.each(["reference", "generated"] as const)("%s: a step that the view hides can be fair", async (engine) => {
  const { claim, counts } = await checked("<>(x = 1)", { fair: "WF_vars(Flip)", config: "VIEW OnlyX" }, { engine });
  expect([claim.status, counts.states, claim.trace?.loop?.back?.name]).toEqual(["fails", 3, "Flip"]);
});

test("a lasso is explained in the module's words", async () => {
  const fair = "\\A n \\in {0} : WF_vars(Set(n)) /\\ WF_y(Flip)";
  const { claim } = await checked("\\A i \\in 0..1 : Reaches(i)", { fair });
  expect(claim.why?.bindings.map(({ name, value }) => `${name} = ${value}`)).toEqual(["i = 1", "n = 1"]);
  expect(claim.why?.failing).toEqual([{ kind: "never true", state: 0, text: "x = n" }]);
  expect(claim.trace?.loop?.fairness.map(({ name, treatment }) => `${name}: ${treatment}`)).toEqual([
    "Set(0): never possible",
    "<<Flip>>_y: taken",
  ]);
});

test.each(["reference", "generated"] as const)("%s: an error in fairness has its step", async (engine) => {
  const fair = "[]<><<1 \\div (2 - x') = 1>>_x";
  const { claim, faults } = await checked("<>(y = 1)", { fair }, { engine });
  expect([claim.status, faults[0]?.trace.states.length]).toEqual(["undecided", 3]);
});

test.each([
  ["Some(x' > x)", "E1101"],
  ["Some([Count]_x)", "E1101"],
  ["\\E n \\in {x} : <>(y = n)", "E1102"],
  ["\\E n \\in Nat : <>(y = n)", "E1102"],
  ["<>\\EE z : [](z = x)", "E1103"],
  ["<>([](x = 0) -+-> [](y = 0))", "E1103"],
  ["Visits(4)", "E1103"],
])("%s is refused with %s", (property, code) => {
  expect(compile(property).diagnostics.map((each) => each.code)).toEqual([code]);
});

test("TLC's exit statuses follow from the form of a property", () => {
  const machineOf = (property: string, given?: Given) => (compile(property, given).model as TlaModel).machine;
  const tautologies = ["<>(x = 1) => TRUE", "\\A n \\in {} : <>(x = n)", "FALSE => <>(x = 1)"];
  const others = ["<>TRUE", "<>(x = 1) \\/ ~<>(x = 1)", "[](x >= 0)"];
  expect([...tautologies, ...others].filter((each) => isTautologyForTlc(machineOf(each)))).toEqual(tautologies);
  const safety = "[](x = 1 => [](x = 1))";
  const machines = [machineOf(safety), machineOf(safety, { fair: COUNTS }), machineOf("<>(x = 1)")];
  expect(machines.map((machine) => tlcStatusOfViolation(machine, 0))).toEqual([12, 13, 13]);
});
