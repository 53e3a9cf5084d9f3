import { expect, test } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import { adviseOnSize } from "../../../src/check/report/advice/large-search.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { languageOf } from "../../../src/speed/language.js";
import { checkForced } from "../../check/lowered/both.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { randomAlgorithm } from "./random-algorithms.js";

useSmallBatches();

function compile(text: string, config: string) {
  return compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: config } });
}

/** Two processes have the local `t`. */
function modelOf(body: string, definitions = "", config = "", specification = "Spec"): Outline {
  const text = `---- MODULE M ----
EXTENDS Naturals, Sequences, TLC
(* --algorithm A { variables x = 0;
${body.includes("call") ? "procedure F() { f: return }" : ""}
fair process (P \\in {1, 2}) variables t = 0; { ${body} } } *)
${definitions}
====`;
  const { model, diagnostics } = compile(text, `SPECIFICATION ${specification} ${config}`);
  expect(diagnostics).toEqual([]);
  return present(model);
}

/** Equal branches in equal order give the same safety traces. */
function verdictsOf({ status, claims, faults }: CheckResult) {
  return {
    status,
    claims: claims.map((each) => [each.status, each.kind === "property" ? undefined : each.trace]),
    faults: faults.map(({ fault, trace }) => [fault.message, fault.span, trace]),
  };
}

async function compare(model: Outline, engine: CheckOptions["engine"]) {
  const full = await check(model, { continue: true, engine });
  const reduced = await check(model, { continue: true, engine, reduce: true });
  expect(verdictsOf(reduced), model.source.text).toEqual(verdictsOf(full));
  expect(reduced.counts.states, model.source.text).toBeLessThanOrEqual(full.counts.states);
  return { full, reduced };
}

async function compareBoth(model: Outline) {
  const { reduced } = await compare(model, "reference");
  const compiled = await compare(model, "generated");
  expect(compiled.reduced.counts).toEqual(reduced.counts);
  return compiled;
}

const COUNTER = "a: t := x + 1; b: x := t; c: skip";

test("a dead local is reset, but a trace has its real values", async () => {
  const model = modelOf(COUNTER, 'I == (\\A p \\in {1, 2} : pc[p] = "Done") => x = 2', "INVARIANT I");
  const { full, reduced } = await compareBoth(model);
  const byHand = await check(modelOf("a: t := x + 1; b: x := t; t := 0; c: skip"));
  expect(reduced.counts).toEqual(byHand.counts);
  expect(reduced.counts.states).toBeLessThan(full.counts.states);
  expect(JSON.stringify(reduced.claims[1]?.trace?.states.at(-1)?.values.at(-1))).toContain("[1,1]");
  expect(adviseOnSize(await check(model, { maxStates: 2 }), model).join()).toContain("`t` keeps a value");
});

test.each([
  ["is read later in its step", "a: t := self; x := t; b: assert x < 2"],
  ["is read in a `with`", "a: t := self; with (u = t + 1) { x := u }; b: assert x < 3"],
  ["is assigned in one arm", "a: t := 2; b: if (x = 1) { t := 0 }; x := t; c: assert x < 2"],
  ["is assigned in part", "a: t := <<1, 2>>; b: t[1] := 0; c: assert t[2] = 1"],
  ["is read by `@`", "a: t := 1; b: t := @ + 1; c: assert t = 1"],
  ["is read by a guard that branches", "a: t := 1; await t = 1 \\/ t > 0; x := self; b: assert x < 2"],
  ["is read after a call", "a: t := 1; call F(); b: assert t = 0"],
  ["gets a value that is an error", "a: t := 1 \\div x; b: skip"],
  ["changes in a loop of one step", "a: while (x < 2) { t := x + 1; x := t }; b: assert FALSE"],
])("a failure stays if the local %s", async (_, body) => {
  const { reduced } = await compareBoth(modelOf(body));
  expect([reduced.status, reduced.reduction?.locals]).toEqual(["fails", ["t"]]);
});

test.each([
  "t := Nat",
  "t := <<x, Nat>>",
  "t := [n \\in Nat |-> x]",
  "t := IF x = 2 THEN Seq({1}) ELSE {}",
  "t := {n \\in Nat : n > x}; await 0 \\in t",
])("the infinite dead value of `%s` stays an error", async (statement) => {
  const make = () => modelOf(`a: x := x + 1; b: ${statement}; c: skip`);
  const errorsOf = ({ faults }: CheckResult) => faults.map(({ fault, trace }) => [fault.kind, fault.span, trace]);
  const expected = errorsOf(await check(make()));
  const interpreted = await check(make(), { reduce: true, engine: "reference" });
  for (const reduced of [interpreted, await checkForced(make, { reduce: true })]) {
    expect([reduced.status, reduced.reduction?.locals, errorsOf(reduced)]).toEqual(["fails", ["t"], expected]);
    expect(reduced.faults[0]?.fault.message).toMatch(/^a variable cannot hold/);
  }
});

test("only fairness compares a dead value with one of another kind", async () => {
  const body = 'a: t := "text"; b: t := 1..2; c: skip';
  const { reduced } = await compareBoth(modelOf(body));
  expect([reduced.status, reduced.reduction?.locals]).toEqual(["holds", ["t"]]);
  const model = modelOf(body, "", "PROPERTY Termination");
  expect((await check(model)).faults[0]?.fault.message).toContain("cannot compare");
  expect((await check(model, { reduce: true })).status).toBe("holds");
});

test("a local is dead in a procedure if it is dead after every call", async () => {
  const loop = (reset: string) =>
    `a: while (TRUE) { t := x; b: x := (t + 1) % 3; ${reset} c: either { call F() } or { skip } }`;
  const { reduced } = await compareBoth(modelOf(loop("")));
  expect(reduced.counts).toEqual((await check(modelOf(loop("t := 0;")))).counts);
});

test.each([
  ["a return", "a: t := 1; call F(); b: x := t; c: either { call F() } or { skip }; d: skip; e: skip"],
  [
    "a step with many branches",
    `a: t := 1; b: either { goto d } or { skip }; c: await t = 1; either { skip } ${"or { skip } ".repeat(64)}; d: skip`,
  ],
])("%s, which cannot reset, splits no state", async (_, body) => {
  expect((await compare(modelOf(body), "reference")).reduced.status).toBe("holds");
});

test.each([
  '[stack EXCEPT ![1] = <<[pc |-> "c"]>>]',
  '[stack EXCEPT ![1] = <<[pc |-> "" \\o "c"]>>]',
  '[stack EXCEPT ![1][1].pc = "c"]',
])("a return follows the frame of %s", async (value) => {
  const action = withAction(`pc[1] = "f" /\\ stack' = ${value} /\\ UNCHANGED <<pc, x, t>>`);
  const model = modelOf("a: t := 1; call F(); b: t := 0; c: assert t = 0", action, "", "Own");
  expect((await compare(model, "reference")).reduced.status).toBe("fails");
});

const withAction = (action: string): string => `Own == Init /\\ [][Next \\/ (${action})]_vars`;

test.each<[string, string, string, string?]>([
  ["an invariant", "Old == t[1]  I == Old < 2", "INVARIANT I"],
  ["a property", "L == <>[](t[1] = 0)", "PROPERTY L"],
  ["a subscript", "L == [][x' # x]_vars", "PROPERTY L"],
  ["a constraint", "C == t[1] + t[2] < 3", "CONSTRAINT C"],
  ["an action constraint", "C == t'[1] >= t[1]", "ACTION_CONSTRAINT C"],
  ["a view", "V == <<pc, t>>", "VIEW V"],
  ["a postcondition", 'C == TLCGet("distinct") > 1', "POSTCONDITION C"],
  [
    "a replaced action",
    'Peek(p) == pc[p] = "c" /\\ pc\' = [pc EXCEPT ![p] = "Done"] /\\ x\' = t[3 - p] /\\ t\' = t',
    "CONSTANT c <- Peek",
  ],
  ["an action by hand", withAction("x' = t[1] /\\ UNCHANGED <<pc, t>>"), "", "Own"],
  ["a jump by hand", withAction('pc\' = [pc EXCEPT ![1] = "b"] /\\ UNCHANGED <<x, t>>'), "", "Own"],
  ["fairness", "Own == Init /\\ [][Next]_vars /\\ WF_t(Next)  L == <>(x > 0)", "PROPERTY L", "Own"],
])("%s keeps the local live", async (_, definitions, config, specification) => {
  const { reduced } = await compare(modelOf(COUNTER, definitions, config, specification), "reference");
  expect(reduced.reduction?.locals).toEqual([]);
});

test("a fair step that changes only a dead local does not become stuttering", async () => {
  const body = "a: either { with (v \\in {0, 1}) { t := v }; goto a } or { skip }";
  const { reduced } = await compareBoth(modelOf(body, "", "PROPERTY Termination"));
  expect(reduced.status).toBe("fails");
});

test("fairness applies to the steps with resets", async () => {
  const model = modelOf(
    "a: t := 1 - x; b: x := t; c: x := 0; goto a",
    "L == []<>(x = 0)  K == <>[](x = 0)",
    "PROPERTY L K",
  );
  const { reduced } = await compareBoth(model);
  expect(reduced.reduction?.locals).toEqual(["t"]);
  expect(reduced.claims.map(({ status }) => status)).toEqual(["holds", "holds", "fails"]);
});

test("lowered code reads the assigned value before the reset", async () => {
  const make = () => modelOf("a: t := x + 1; await t = 1 \\/ t > 0; x := t; b: skip", "I == x < 2", "INVARIANT I");
  const { status, reduction, engine } = await checkForced(make, { reduce: true, continue: true });
  expect([status, reduction?.locals, engine.isLowered]).toEqual(["fails", ["t"], true]);
});

const SPECS = Number(process.env.SPECS ?? 50);

test("random algorithms keep their verdicts and safety traces", { timeout: 3_600_000 }, async () => {
  let smaller = 0;
  for (let seed = 1; seed <= SPECS; seed++) {
    const { text, config } = randomAlgorithm(seed);
    // Claims about `x` alone, and constant initial values, leave more to reset.
    const claims = "Recurs == []<>(x = 1)\nSettles == <>[](x = 0)\nResponds == x = 1 ~> x = 0\nSafe == x = 0\n====";
    const plain = text.replace(/Recurs ==.*/s, claims).replace(/(variables \w+) (= y|\\in \{0, x\});/g, "$1 = 0;");
    const { model } = compile(seed % 5 === 0 ? text : plain, config);
    if (model === undefined || languageOf(model).reduce(model, [...model.claims.keys()]) === undefined) continue;
    const { full, reduced } = await compare(model, seed % 3 === 0 ? undefined : "reference");
    if (reduced.counts.states < full.counts.states) smaller += 1;
  }
  expect(smaller).toBeGreaterThan(SPECS / 20);
});
