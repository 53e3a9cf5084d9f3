import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { check, createStepper, formatReport } from "../../../src/index.js";
import { rewriteModule } from "../../../src/tla/pluscal/rewrite.js";

const LOCK = `---- MODULE Lock ----
EXTENDS Naturals, Sequences, TLC
CONSTANT Bug
(* --algorithm Lock {
  variables held = [l \\in 1..2 |-> 0], count = 0;
  macro take(l) { await held[l] = 0; held[l] := self }
  macro below(v, n) { assert v < n }
  procedure both(a = 0, b = 0) variables tmp = 0; {
    first: take(a);
    second: take(b);
    add: tmp := count + 1; count := tmp;
         if (Bug = "assert") { below(count, 2) };
         if (Bug = "index") { await held[count + 1] > 0 };
         if (count > 7) { never: skip };
    back: return
  }
  fair process (P \\in 1..2) {
    start:- if (Bug = "dead") { call both(self, 3 - self) } else { call both(1, 2) };
    free: held := [l \\in 1..2 |-> 0]
  }
  process (Watch = 3) {
    look: either { await count = 2 } or { with (x \\in {y \\in 1..2 : held[y] = 9}) { count := x } }
  }
  process (Quick = 4) { q: skip }
} *)
====
`;

const compiled = (text: string, config = "") =>
  compileTla(text, { name: "Lock.tla", config: { name: "Lock.cfg", text: `SPECIFICATION Spec ${config}` } });
const moduleOf = (body: string) => `---- MODULE Lock ----\nEXTENDS Naturals, Sequences, TLC\n${body}\n====`;
const algorithm = (body: string) => moduleOf(`(* --algorithm A { ${body} } *)`);

async function report(text: string, config = "") {
  const model = present(compiled(text, config).model);
  return formatReport(await check(model, { engine: "reference" }), { model });
}

describe.each([
  ["without", LOCK],
  ["with", present(rewriteModule(LOCK, {}).rewritten).module],
])("an algorithm %s a translation", (_, text) => {
  test("has a line for each process in a deadlock", async () => {
    const found = await report(text, 'CONSTANT Bug = "dead"');
    expect(found).toContain("P(2) at second, line 6: await held[b] = 0 — held[b] is 1, b is 1\n     Quick is done");
    expect(found).toContain("Watch at look, line 22: await count = 2, or line 22: with x \\in");
    expect(found).not.toMatch(/pc|stack|Terminating|self/);
  });

  test("shows the values of an assertion in a macro", async () => {
    const found = await report(text, 'CONSTANT Bug = "assert"');
    expect(found).toContain("An assertion fails in P(2) at add");
    expect(found).toContain("false, in the macro called at line 12\n    --> Lock.tla:7:23");
    expect(found).toMatch(/count < 2 +is FALSE\s+count +is 2/);
  });

  test("names processes and labels in fairness and findings", async () => {
    const found = await report(text, 'CONSTANT Bug = "none" PROPERTY Termination');
    expect(found).toContain(
      "Quick at q, P(1) at start and P(2) at start are enabled, but the spec has no fairness for",
    );
    expect(found).toContain("`every process is done` never becomes true");
    expect(found).not.toContain("ProcSet");
    expect(found).not.toContain("Watch at look, line 22");
    const fair = text.replace("process (Watch", "fair $&").replace("WF_vars(P(self))", "$& /\\ WF_vars(Watch)");
    expect(await report(fair, 'CONSTANT Bug = "none" PROPERTY Termination')).toContain(
      "Watch at look, line 22: await count = 2",
    );
    expect(found).toContain("Write `fair process` only if");
    expect(found).toContain("the step at label never of both is never taken  (Lock.tla:14:27)");
  });

  test("steps into a procedure", () => {
    const stepper = createStepper(present(compiled(text, 'CONSTANT Bug = "none"').model));
    const steps = stepper.steps(present(stepper.initialStates(1)[0]));
    const call = present(steps.find(({ description }) => description === "P(1): start → first"));
    expect(call.changes).toEqual(["a[1]: 0 → 1", "b[1]: 0 → 2"]);
    expect(stepper.describe(present(call.state))[0]?.text).toBe("P(1) at first in both, then at free");
  });
});

test.each([
  ["process (P \\in 1..5) { a: await x = self }", "P(5) at a, line 3: await x = self — x is 0"],
  ["{ a: if (x = 0) { either await x = 1 or await x = 2 } }", "A at a, line 3: await x = 1, or line 3: await x = 2"],
  ["{ a: with (y \\in {3}) { assert x = y } }", /x +is 0\s+y +is 3/],
  ["procedure f() { b: skip } { a: call f() }", "A has reached the end of f: add `return`."],
  ["{ a: skip }", "<>(the algorithm is done)"],
  ["{ a: skip }", "Write `--fair algorithm` only if"],
  ["fair process (P = 1) { a: x := 1 - x; goto a } fair process (Q = 2) { b: await x = 1 }", "`fair+ process`"],
])("explains %s", async (body, expected) => {
  expect(await report(algorithm(`variables x = 0; ${body}`), "PROPERTY Termination")).toMatch(expected);
});

test.each([
  ["x' = 1 /\\ UNCHANGED <<x>>", "Next both assigns `x` and has it under `UNCHANGED`"],
  ["UNCHANGED x /\\ x' = 1", "Next both assigns `x` and has it under `UNCHANGED`"],
  ["UNCHANGED x /\\ x = 1", "CHECK_DEADLOCK FALSE"],
  ["IF x' = 1 THEN TRUE ELSE FALSE", "the condition of an `IF` only tests"],
  ['x\' = {1, "a"}', /use only (strings or only integers|integers or only strings)/],
])("gives a hint for %s", async (next, expected) => {
  expect(await report(moduleOf(`VARIABLE x\nNext == ${next}\nSpec == x = 0 /\\ [][Next]_x`))).toMatch(expected);
});

test("quotes the user's own formula about termination", async () => {
  const text = algorithm("{ a: skip }").replace("====", 'Ends == <>(pc = "Done")\n====');
  expect(await report(text, "PROPERTY Ends")).toContain('`pc = "Done"` never becomes true');
});

test("proposes a model value for variables without a value", () => {
  const [first] = compiled(algorithm("variables x; { a: skip }")).diagnostics;
  expect(first?.hint).toContain("`CONSTANT defaultInitValue = defaultInitValue`");
});
