import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { causality, check, createStepper, formatReport } from "../../src/index.js";
import { engineOf } from "../../src/tools/stepping/engine-of.js";
import { executedText } from "../../src/tools/stepping/executed-text.js";

const read = (name: string) => readFileSync(new URL(`pluscal/algorithms/${name}.tla`, import.meta.url), "utf8");
const [FLAGS, TILL] = [read("Flags"), read("Till")];

function modelOf(text: string, config: string) {
  const { model, diagnostics } = compileTla(text, {
    name: `${/MODULE (\w+)/.exec(text)?.[1]}.tla`,
    config: { name: "M.cfg", text: config },
    findModule: (name) => (name === "Flags" ? { name: "Flags.tla", text: FLAGS } : undefined),
  });
  // Till has a renamed label on purpose.
  expect(diagnostics.filter(({ code }) => code !== "W0221")).toEqual([]);
  return present(model);
}

async function draw(text: string, config: string) {
  const model = modelOf(text, config);
  const result = await check(model, { engine: "reference" });
  const [fault] = result.faults;
  const claim = result.claims.find(({ trace }) => trace !== undefined);
  const trace = present(fault?.trace ?? claim?.trace);
  const found = causality(trace, model, { failing: fault?.step });
  const rows = found.events.map(({ text, effects = [] }) => [text, ...effects].join(" | "));
  return {
    ...found,
    trace,
    rows,
    report: formatReport(result, { model }),
    svg: formatReport(result, { model, format: "svg" }),
  };
}

describe("the diagram of PlusCal", () => {
  it.each([
    ["itself", FLAGS],
    ["a module that extends it", "---- MODULE M ----\nEXTENDS Flags\n===="],
    ["an instance", "---- MODULE M ----\nVARIABLES pc, flag\nINSTANCE Flags\n===="],
  ])("has the processes, labels and values of the algorithm in %s", async (_, text) => {
    const { columns, rows, arrows, trace } = await draw(text, "SPECIFICATION Spec INVARIANT Mutex");
    expect(columns).toEqual(["P(1)", "P(2)"]);
    expect(rows).toEqual([
      "P(1): look → raise | reads flag[2] = FALSE",
      "P(2): look → raise | reads flag[1] = FALSE",
      "P(1): raise → cs | flag[1] := TRUE",
      "P(2): raise → cs | flag[2] := TRUE",
    ]);
    expect(arrows.map(({ from, to, text }) => `${from} ${to} ${text}`)).toEqual(["1 2 flag[1]", "0 3 flag[2]"]);
    expect(trace.states[1]?.step).toMatchObject({ kind: "action", name: "look", arguments: [1], from: undefined });
  });

  it("gives the steps of a procedure to its caller, and ends with a failing step", async () => {
    const { columns, rows } = await draw(TILL, "SPECIFICATION Spec CONSTANT Least = 2");
    expect(columns).toEqual(['Clerk("ann")', 'Clerk("bob")', "Auditor"]);
    expect(rows.slice(-4)).toMatchInlineSnapshot(`
      [
        "Clerk("bob"): load → store | reads total = 0 | seen := 0",
        "Clerk("ann"): store → Done | total := 1 | paid := {"ann"}",
        "Clerk("bob"): store → Done | total := 1 (unchanged) | paid := {"ann", "bob"}",
        "Auditor: start | reads paid = {"ann", "bob"} and total = 1",
      ]
    `);
  });

  it("says what a process waits for in a deadlock", async () => {
    const { waits } = await draw(TILL, "SPECIFICATION Spec CONSTANT Least = 0");
    expect(waits).toEqual([[], [], ["waits at close: needs total = 2, but total = 1"]]);
  });

  it("has a lane for a process that starves without a step", async () => {
    const text = FLAGS.replace("====", 'Fair == Spec /\\ WF_vars(Next)\nEnters == <>(pc[2] = "cs")\n====');
    const { svg } = await draw(text, "SPECIFICATION Fair PROPERTY Enters");
    expect(svg).toMatch(/>P\(2\)<.*never:/s);
    // It could spin, so nothing blocks it.
    expect(svg).not.toContain("waits");
  });

  it("has the loop of a lasso", async () => {
    const text = FLAGS.replace("====", 'Fair == Spec /\\ WF_vars(Next)\nEnters == <>(pc[2] = "cs")\n====');
    const { rows, trace } = await draw(text, "SPECIFICATION Fair PROPERTY Enters");
    expect([trace.loop?.start, rows.length, rows.at(-1)]).toEqual([0, 4, "P(1): lower → look | flag[1] := FALSE"]);
  });

  it("has the processes of a translation without `pc`", async () => {
    const text = String.raw`---- MODULE M ----
(* --algorithm M { variable in = {}; process (P \in {1, 2}) { join: while (TRUE) in := in \cup {self} } } *)
Alone == in # {1, 2}
====`;
    const { rows } = await draw(text, "INIT Init NEXT Next INVARIANT Alone");
    expect(rows).toEqual(["P(1): join → join | in := {1}", "P(2): join → join | in := {1, 2}"]);
  });
});

describe("the text of an algorithm", () => {
  it.each([
    ["spaces", TILL],
    ["tabs and CRLF", TILL.replace(/^ {2}(?=\w+:)/gm, "\t").replaceAll("\n", "\r\n")],
  ])("has the labels of the processes and the statements that ran, with %s", async (_, text) => {
    const model = modelOf(text, "SPECIFICATION Spec CONSTANT Least = 0");
    const [stepper, engine] = [createStepper(model), engineOf(model)];
    const start = present(stepper.initialStates(1)[0]);
    const found = await stepper.find(start, 'pc["eve"] = "Done"');
    const steps = found.kind === "found" ? found.steps : [];
    const states = [start, ...steps.map(({ state }) => present(state))];
    const ran = steps.map((step, at) => executedText(model, present(states[at]), step));
    expect(ran.slice(3).map((spans) => spans.map((span) => model.source.slice(span)))).toEqual([
      ["start", "call pay()"],
      ["load", "seen := total"],
      ["store", "total := seen + 1", "sign()", "paid := paid \\cup {self}", "return"],
      ["start", 'await paid = {"ann", "bob"}', "assert total >= Least"],
      ["close", "while total > 0 do", "await total = 2", "either", "total := 0"],
      ["close", "while total > 0 do", "paid := {}"],
    ]);
    const positions = engine.actions?.positions(engine.stateOf(present(states[4]).values));
    expect(positions?.map(({ span }) => span && model.source.lineOf(span.start))).toEqual([undefined, 10, 19]);
  });
});

describe("the effects of an action", () => {
  it.each([
    ["(f[1].n = 1 \\/ f[2].n = 2) /\\ UNCHANGED <<f, x, pc>>", ["reads f[1].n = 1"]],
    ["(\\E j \\in 1..3 : f[j].n = 2) /\\ UNCHANGED <<f, x, pc>>", ["reads f[1].n = 1", "reads f[2].n = 2"]],
    ["f' = [f EXCEPT ![i].n = @ + x] /\\ UNCHANGED <<x, pc>>", ["reads x = 5", "f[1].n := 6 (was 1)"]],
    ["x' = 5 /\\ f' = f /\\ pc' = pc", ["x := 5 (unchanged)"]],
    ["x' \\in {f[j].n : j \\in {3}} /\\ UNCHANGED <<f, pc>>", ["reads f[3].n = 3", "x := 3"]],
    ["x' = (IF f[2].n = 2 THEN x ELSE f[3].n) /\\ UNCHANGED <<f, pc>>", ["reads f[2].n = 2"]],
    ["f' = [j \\in 1..3 |-> 0] /\\ UNCHANGED <<x, pc>>", ["changes f"]],
    [
      "x' = (LET s[k \\in Nat] == IF k = 0 THEN x ELSE s[k - 1] + 1 IN s[40]) /\\ UNCHANGED <<f, pc>>",
      ["x := 45 (was 5)"],
    ],
    ["x' = Sum(40) /\\ UNCHANGED <<f, pc>>", ["reads f[2].n = 2", "x := 80"]],
    ['pc[i] = "a" /\\ pc\' = [pc EXCEPT ![i] = "b", ![2] = "c"] /\\ UNCHANGED <<f, x>>', ["a → b", 'pc[2] := "c"']],
    ["x' = 1 /\\ f[x].n = 1 /\\ UNCHANGED <<f, pc>>", ["x := 1 (was 5)"]],
  ])("%s", (action, effects) => {
    const text = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES f, x, pc
RECURSIVE Sum(_)
Sum(k) == IF k = 0 THEN 0 ELSE f[2].n + Sum(k - 1)
Init == f = [i \in 1..3 |-> [n |-> i]] /\ x = 5 /\ pc = <<"a", "a">>
Step(i) == ${action}
Next == Step(1)
====`;
    const stepper = createStepper(modelOf(text, "INIT Init NEXT Next"));
    expect(stepper.steps(present(stepper.initialStates(1)[0]))[0]?.step.effects).toEqual(effects);
  });
});

it("draws the messages of a module", async () => {
  const text = String.raw`---- MODULE M ----
VARIABLES msgs, leader
Init == msgs = {} /\ leader = <<FALSE, FALSE>>
Vote(i, j) == i # j /\ msgs' = msgs \cup {[type |-> "vote", from |-> i, to |-> j]} /\ UNCHANGED leader
Win(i) == \E m \in msgs : m.to = i /\ leader' = [leader EXCEPT ![i] = TRUE] /\ msgs' = msgs \ {m}
Next == \E i, j \in {1, 2} : Vote(i, j) \/ Win(i)
One == ~(leader[1] /\ leader[2])
====`;
  const { columns, arrows, svg } = await draw(text, "INIT Init NEXT Next INVARIANT One");
  expect(columns).toEqual(["1", "2"]);
  expect(arrows.map(({ kind, fromColumn, toColumn }) => `${kind} ${fromColumn} ${toColumn}`).sort()).toEqual([
    "received 0 1",
    "received 1 0",
  ]);
  expect(svg).toContain("TRUE");
});

it("draws the messages of a quorum, gives data no column, and names the set that breaks the claim", async () => {
  const text = String.raw`---- MODULE M ----
VARIABLES msgs, chosen
Values == {"x", "y"}
Init == msgs = {} /\ chosen = {}
Vote(i) == msgs' = msgs \cup {[type |-> "vote", from |-> i]} /\ UNCHANGED chosen
Choose(v) == (\A i \in {1, 2} : \E m \in msgs : m.from = i) /\ chosen' = chosen \cup {v} /\ UNCHANGED msgs
Next == (\E i \in {1, 2} : Vote(i)) \/ \E v \in Values : Choose(v)
One == \A v, w \in chosen : v = w
====`;
  const { columns, arrows, report } = await draw(text, "INIT Init NEXT Next INVARIANT One");
  expect(columns).toEqual(["1", "2", "system"]);
  expect(arrows.map(({ kind, from, to }) => `${kind} ${from} ${to}`)).toEqual(["received 0 2", "received 1 2"]);
  expect(report).toMatch(/chosen +is \{"x", "y"\}/);
});

it("reports the element that a step has changed, if its key is random", async () => {
  const text = `---- MODULE R ----
EXTENDS TLC, Naturals
VARIABLE f
Init == f = [i \\in 1..9 |-> 0]
Next == f' = [f EXCEPT ![RandomElement(1..9)] = 1]
Inv == \\A i \\in 1..9 : f[i] = 0
====`;
  const { rows } = await draw(text, "INIT Init NEXT Next INVARIANT Inv");
  expect(rows).toEqual([expect.stringMatching(/f\[\d\]: 0 → 1$/)]);
});
