import { describe, expect, it } from "vitest";
import { formatBlocked } from "../../../../src/check/report/blocked-steps.js";
import { formatItf } from "../../../../src/check/report/formats/itf.js";
import { toTraceJson } from "../../../../src/check/report/formats/json.js";
import { formatCsv } from "../../../../src/check/report/formats/table-csv.js";
import { formatReduction } from "../../../../src/check/report/reduction.js";
import { StateTables } from "../../../../src/check/report/state-tables/state-tables.js";
import { formatTraceLines } from "../../../../src/check/report/trace.js";
import { present } from "../../../../src/core/base/present.js";
import { listRemarks } from "../../../../src/core/contracts/remark.js";
import { describeChanges } from "../../../../src/core/report/state-changes.js";
import { plain } from "../../../../src/core/report/style.js";
import { check, createStepper, formatSpaceTimeSvg, replay, type StepperStep } from "../../../../src/index.js";
import { completeTrace } from "../../../../src/tools/stepping/complete-trace.js";
import { executedText } from "../../../../src/tools/stepping/executed-text.js";
import { tabulate } from "../../../../src/tools/stepping/tabulate.js";
import { byGroup } from "../../../support/remarks.js";
import { modelOf } from "../../../support/spec.js";

const HEAD = "spec S\nvar x: 0..9 = 0\n";

/** Takes the steps with these indices. */
function walk(declarations: string, choices: readonly number[]) {
  const model = modelOf(HEAD + declarations);
  const stepper = createStepper(model);
  const first = present(stepper.initialStates()[0]);
  const steps: StepperStep[] = [];
  const ran: string[] = [];
  let state = first;
  for (const choice of choices) {
    const step = present(stepper.steps(state)[choice]);
    const texts = executedText(model, state, step).map((span) => model.source.slice(span));
    ran.push(texts.join(" · "));
    steps.push(step);
    state = step.state ?? state;
  }
  return { model, stepper, state, steps, ran, trace: stepper.trace(first, steps) };
}

describe("a run with nested calls, a loop and a crash", () => {
  const { model, stepper, trace, steps } = walk(
    `var todo: set of 1..2 = {1, 2}
    var held: 1..2 -> bool = [k in 1..2: false]
    procedure take(var lock: bool) { wait: when not lock  lock := true }
    procedure rpc(s: 1..2): int {
      var tries: 0..2 = 0
      var target: 1..2 = s
      let key = target
      take(held[key])
      ask: tries := tries + 1
      await: var total = x
        for k in 1..2 { total := total + tries  if k == 1 { break } }
        x := total
        return x
    }
    process P(i in 1..1) {
      begin: for s in todo { rpc(s) }
      again: rpc(1)
      on crash { goto again }
    }`,
    [0, 0, 0, 0, 0, 0, 1, 0],
  );

  it("shows calls, and no blanks", () => {
    expect(formatTraceLines(trace, { style: plain }).join("\n")).toMatchInlineSnapshot(`
      "  0  initial state: x = 0; todo = {1, 2}; held = [1: false, 2: false]
        1  P(1): begin → take.wait   calls rpc(1), calls take(held[1])
             reads todo = {1, 2}; s := 1; rpc.target := 1
        2  P(1): take.wait → rpc.ask   take returns
             held[1] := true (was false)
        3  P(1): rpc.ask → rpc.await
             rpc.tries := 1
        4  P(1): rpc.await → take.wait   rpc returns 1, calls rpc(2), calls take(held[2])
             x := 1 (was 0); s := 2; rpc.target := 2
        5  P(1): take.wait → rpc.ask   take returns
             held[2] := true (was false)
        6  P(1): rpc.ask → rpc.await
             rpc.tries := 1
        7  P(1): rpc.await → again (crash)
        8  P(1): again → take.wait   calls rpc(1), calls take(held[1])
             rpc.target := 1"
    `);
    expect(steps.map(({ changes }) => changes.join("; "))).toMatchInlineSnapshot(`
      [
        "calls rpc(1); calls take(held[1]); P(1).s = 1; P(1).rpc.tries = 0; P(1).rpc.target = 1",
        "take returns; held[1]: false → true",
        "P(1).rpc.tries: 0 → 1",
        "rpc returns 1; calls rpc(2); calls take(held[2]); x: 0 → 1; P(1).s: 1 → 2; P(1).rpc.tries = 0; P(1).rpc.target = 2",
        "take returns; held[2]: false → true",
        "P(1).rpc.tries: 0 → 1",
        "",
        "calls rpc(1); calls take(held[1]); P(1).rpc.tries = 0; P(1).rpc.target = 1",
      ]
    `);
  });

  it("has a local in a table only during its call", () => {
    expect(formatCsv(tabulate({ title: "", trace }, ["P", "P.rpc.tries"], () => model))).toMatchInlineSnapshot(`
      "state,step,P(1),P(1).rpc.tries,note
      0,initial state,begin,,
      1,"P(1): begin → take.wait with key = 1, calls rpc(1), calls take(held[1])",rpc[1].take.wait,0,
      2,"P(1): take.wait → rpc.ask, take returns",rpc[1].ask,0,
      3,P(1): rpc.ask → rpc.await,rpc[1].await,1,
      4,"P(1): rpc.await → take.wait with key = 2, rpc returns 1, calls rpc(2), calls take(held[2])",rpc[1].take.wait,0,
      5,"P(1): take.wait → rpc.ask, take returns",rpc[1].ask,0,
      6,P(1): rpc.ask → rpc.await,rpc[1].await,1,
      7,P(1): rpc.await → again (crash),again,,
      8,"P(1): again → take.wait with key = 1, calls rpc(1), calls take(held[1])",again.rpc.take.wait,0,
      "
    `);
    const tables = new StateTables(trace.variables);
    const hasLocal = trace.states.map((state, at) => {
      const { blocks } = tables.layOut(state, trace.states[at - 1] ?? state, { room: 200 });
      return JSON.stringify(blocks).includes("tries");
    });
    expect(hasLocal).toEqual([false, true, true, true, true, true, true, false, true]);
  });

  it("has internal variables in no format", () => {
    const internal = /pending|key1|P\S*\.total|\.break/;
    expect(trace.variables.filter(({ name }) => internal.test(name))).toHaveLength(4);
    const texts = [
      formatTraceLines(trace, { style: plain, full: true }).join("\n"),
      JSON.stringify(toTraceJson(trace)),
      formatItf({ title: "", trace }, ""),
      formatCsv(tabulate({ title: "", trace }, [], () => model)),
      formatSpaceTimeSvg(trace, model),
    ];
    for (const text of texts) expect(text).not.toMatch(internal);
  });

  it("gives the full path in JSON and for a blocked process", () => {
    expect(toTraceJson(trace).states[8]?.step).toMatchObject({
      to: "again.rpc.take.wait",
      written: { to: "take.wait" },
    });
    expect(formatBlocked(stepper.blocked(present(trace.states[8])))[0]).toContain("P(1) at again.rpc.take.wait");
  });

  it("is replayed, also from JSON", () => {
    expect(replay(stepper, trace)?.steps).toEqual(steps);
    const json = toTraceJson(trace);
    const states = json.states.map((state) => ({ ...state, values: Object.values(state.values) }));
    expect(completeTrace({ ...json, states, loop: undefined }, stepper)).toEqual(trace);
  });
});

it.each([
  [
    `procedure f(n: int) { var t: int = 0  l says "{n} {t}": t := n + 5 }
    process P { a: for j in 1..2 { f(j) } }`,
    [undefined, "1 6", "2 7"],
  ],
  [`procedure f(n: int) { l: skip }  process P { a: x := 3  f(x) }  narration { f.l says "{n}" }`, [undefined, "3"]],
  [`process P { a: for j in 1..2 { either says "{j}" { x := j } or { skip }  b: skip } }`, ["1", "2", undefined]],
  [`action A says "{t + 1}" { var t = x  t := t + 2  x := t }`, ["3", "5"]],
  [`action A { var t = 1  either says "{t}" { t := 4 } or { skip }  x := t }`, ["4"]],
  [
    `procedure f() { l says "{t}": var t = x + 1  x := t }  process P { a: f() }  process Q { a: f() }`,
    [undefined, "1", undefined, "2"],
  ],
])("has the last values in the sentences of %s", (text, sentences) => {
  const { steps } = walk(text, new Array(sentences.length).fill(0));
  expect(steps.map(({ step }) => step.says)).toEqual(sentences);
});

it("marks the text that ran, across calls and loops", () => {
  const { ran } = walk(
    `procedure f(): bool {
      var n: int = 0
      while true { skip  l: n := n + 1  if n < 2 { continue }  break }
      return n > 1
    }
    process P {
      a: for j in 1..1 { let r = f()  if not r { break }  skip }
      b: for k in 1..2 { if k == 3 { break }  if k == 1 { continue }  var t = k  x := t }
    }`,
    [0, 0, 0, 0],
  );
  expect(ran).toMatchInlineSnapshot(`
    [
      "a: · let r = f() · for j in 1..1 · var n: int = 0 · while true · skip",
      "l: · n := n + 1 · if n < 2 · continue · while true · skip",
      "l: · n := n + 1 · if n < 2 · break · return n > 1 · for j in 1..1 · let r = f() · if not r · skip",
      "b: · for k in 1..2 · if k == 3 · if k == 1 · continue · var t = k · x := t",
    ]
  `);
});

it("explains with the values of parameters", () => {
  const { stepper, state } = walk(
    `procedure f(n: int, isOn: bool) { l: when isOn and x > n }
    process P { a: f(1 + 2, 1 < 2 or false) }
    invariant I: P.f.n != 3 or not P.f.isOn`,
    [0],
  );
  expect(formatBlocked(stepper.blocked(state))[0]).toMatch(/— x > n is false, x is 0, n is 3$/);
  expect(stepper.claims(state)[0]?.why?.parts).toEqual([
    { text: "P.f.n != 3", value: false },
    { text: "P.f.n", value: 3 },
    { text: "P.f.isOn", value: true },
  ]);
});

it("reports a written label once, and only if no call takes it", async () => {
  const model = modelOf(`${HEAD}
    procedure f(n: int) {
      l: if x == 7 { never: skip }
      m: if n == 2 { second: var t = 1  x := t }
      o: if x == 8 { x := 0 }
    }
    procedure idle() { w: either { goto w } or { skip } }
    procedure unused() { u: skip }
    fair process P { a: f(1)  f(2)  idle()  idle() }
    fair process Q { var k: int = 0  a: for j in {1, 3} { f(1) }  idle()  if k == 1 { k := 2 } }
    invariant I: x < 5
    property Ends: eventually P at done`);
  const result = await check(model, { engine: "reference" });
  const [findings, notes] = [listRemarks("finding", result), listRemarks("note", result)];
  expect([...findings.map(({ message }) => message), ...notes.map(({ message }) => message)]).toMatchInlineSnapshot(`
    [
      "label f.never is never reached",
      "no process calls the procedure unused",
      "a branch of P.idle.w only stutters, so fairness forces another branch, without which Ends would fail; to let the process stay for ever, make it fair only by \`fairness weak: P when not P at idle.w\`. If the real system guarantees that branch or outcome, declare fairness for it",
      "f.o never takes the branch \`if x == 8\`",
      "Q never takes the branch \`if k == 1\`",
    ]
  `);
});

it("gives no name the value of a stored key or of the process's parameter", () => {
  const { steps } = walk(
    `var m: 0..9 -> int = [k in 0..9: 5]
    procedure f(var c: int) { var r: {a: int} = {a: 7}  l: x := 1  x := r.a + c }
    process P(i in 1..1) { a: f(m[x]) }`,
    [0, 0],
  );
  expect(steps[0]?.changes).toContain("calls f(m[0])");
  expect(steps[1]?.fault?.parts).toEqual([
    { text: "r.a + c", value: 12 },
    { text: "r.a", value: 7 },
    { text: "c", value: 5 },
  ]);
});

it("shows one name for loops over two types", () => {
  const { trace, model } = walk("process P { a: for j in 1..1 { b: skip }  for j in [true] { c: skip } }", [0, 0, 0]);
  const csv = formatCsv(tabulate({ title: "", trace }, ["P.j"], () => model));
  expect(csv).toContain("1,P: a → b,1,\n2,P: b → c,true,\n3,P: c → done,,");
  expect(formatTraceLines(trace, { style: plain }).join()).toContain("j := true");
});

it.each([
  ["P", "procedure f() { for j in 1..2 { l: skip } }  process P { a: f()  if 7 == k { k := 1 } }"],
  ["P", "def M(n) { if n == 7 { skip } }  procedure f() { l: skip }  process P { a: f()  M(k) }"],
  ["P.crash", "process P { a: skip  b: skip  on crash { if x == 7 { k := 1 }  goto a } }"],
  ["P.crash", "def M { if x == 7 { skip } }  process P { a: skip  on crash { M  goto a } }"],
])("attributes an untaken branch to %s in %s", async (name, text) => {
  const model = modelOf(HEAD + text.replace("process P {", "process P { var k: int = 0 "));
  const { notes } = byGroup(await check(model, { engine: "reference" }));
  expect(notes.filter(({ code }) => code === "branch never taken")).toMatchObject([{ details: { name } }]);
});

it("shows each value of a loop's name beside sentences", () => {
  const { trace } = walk(`process P { a: for j in 1..2 { b says "works": skip } }`, [0, 0, 0]);
  expect(formatTraceLines(trace, { style: plain }).join()).toMatch(/j := 1.* j: 1 → 2/);
});

it("shows a local only after the calls before its first value", () => {
  const { steps } = walk(
    `procedure g(): int { l: return 2 }
    procedure f() { var a: int = 5  var b: int = g()  var c: int = b + 1  m: x := a + c }
    process P { s: f() }`,
    [0, 0],
  );
  expect(steps.map(({ changes }) => changes)).toEqual([
    ["calls f()", "calls g()", "P.f.a = 5"],
    ["g returns 2", "P.f.b = 2", "P.f.c = 3"],
  ]);
});

it.each(["", `says "${"word ".repeat(17)}"`])("wraps many calls and returns %s", (says) => {
  const callers = [1, 2, 3, 4, 5, 6, 7].map((n) => `procedure withLongName${n}() { withLongName${n - 1}() }`);
  const last = `procedure withLongName0() { l ${says}: skip }`;
  const { trace } = walk(`${last} ${callers.join(" ")} process P { a: withLongName7()  withLongName7() }`, [0, 0]);
  const lines = formatTraceLines(trace, { style: plain });
  expect(lines.filter(({ length }) => length > 100)).toEqual([]);
  expect(lines.join().match(/calls|returns/g)).toHaveLength(24);
});

it("names a reset local with its procedure", () => {
  expect(formatReduction({ locals: ["P.c", "P.f.c", "Q.f.c"] })).toContain("old values of `c` and `f.c` count");
});

it.each([
  ["a loop of the caller", "procedure f() { for r in 1..2 { put(r) } }", "x := 1;"],
  ["a local of the caller", "procedure f() { var r: int = 0  r := 1  put(r) }", "x := put.r (1)"],
  ["its own local", "procedure f() { var r: int = 1  b: x := r }", "x := f.r (1)"],
  ["a narrated step", 'procedure f() { for r in 1..2 { b says "goes on": skip } }', " f.r: 1 → 2"],
])("a trace has the names that a procedure sees: %s", (_, declarations, text) => {
  const { trace } = walk(
    `procedure put(r: int) { b: x := r }  ${declarations}  process P(i in 1..1) { a: f() }`,
    [0, 0],
  );
  expect(formatTraceLines(trace, { style: plain }).join("\n")).toContain(text);
});

it("says that a long sequence is emptied", () => {
  const { trace } = walk(`var s: seq of int = [${Array(12).fill(1000)}]  action Clear { s := [] }`, [0]);
  expect(describeChanges(trace, present(trace.states[0]), present(trace.states[1]))).toEqual([
    "s: all 12 elements removed",
  ]);
});
