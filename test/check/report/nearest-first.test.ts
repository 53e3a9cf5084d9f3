import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { formatBlocked } from "../../../src/check/report/blocked-steps.js";
import { formatFairnessLines } from "../../../src/check/report/loop-fairness.js";
import { present } from "../../../src/core/base/present.js";
import { withoutUnfair } from "../../../src/core/contracts/nearest-first.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { plain } from "../../../src/core/report/style.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { check, compile } from "../../../src/index.js";
import { storyOf } from "../../../src/tools/pictures/space-time/space-time-svg.js";

/** Returns the blocked steps of the first failure, as the terminal and the picture list them. */
async function listsOf({ model }: { readonly model: Outline | undefined }) {
  const { claims } = await check(present(model));
  const { name, trace, waits, why } = present(claims.find(({ status }) => status === "fails"));
  const idle = withoutUnfair(trace?.loop?.idle).flatMap((actor) => actor.waits);
  const { causality, nearest = "" } = storyOf(present(trace), present(model), { violated: name, why });
  return {
    lines: formatBlocked(waits ?? idle),
    clauses: causality.waits?.[causality.columns.indexOf(nearest)],
  };
}

describe.each([
  ["a deadlock", false],
  ["a stop", true],
])("the step with the only request comes first in %s", (_, isLive) => {
  test.each([
    "when asked[s, c] and not busy[s]",
    "when not busy[s] and asked[s, c]",
    "when not busy[s]  when asked[s, c]",
    "when mayServe(s, c)",
    "receive _ from box[s, c]  when not busy[s]",
    "when not busy[s] and asked[s, c] and 1 div load[s] == 1",
  ])("%s", async (guard) => {
    const { lines, clauses } = await listsOf(
      compile(`spec S type N = 1..3
      var asked: (N, N) -> bool = [s in N, c in N: s == 3 and c == 3]  var busy: N -> bool = [s in N: s == 3]
      var token: (N, N) -> bool = [_: false]  var load: N -> 0..1 = [s in N: if s == 1 then 0 else 1]
      channel box: (N, N) of bool max 1  init { send true to box[3, 3] }
      def mayServe(s: N, c: N) = not busy[s] and asked[s, c]
      fair action Use(s in N, c in N) { when not busy[s] and token[s, c]  token[s, c] := false }
      action Steal(s in N) { when busy[s] and token[s, s]  token[s, s] := false }
      fair action Serve(s in N, c in N) { ${guard}  token[s, c] := true }
      ${isLive ? "done when true  property Live: eventually token[3, 3]" : ""}`),
    );
    expect(lines[0]).toMatch(/^Serve\(3, 3\)/);
    expect(clauses?.[0]).toContain("Serve(3, 3) waits");
    expect(lines.join().includes("Steal")).toBe(!isLive);
  });

  test.each(["~busy[s] /\\ <<s, c>> \\in asked", "<<s, c>> \\in asked /\\ ~busy[s]", "May(s, c)"])(
    "in TLA+: %s",
    async (guard) => {
      const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLES asked, busy, token
Init == asked = {<<3, 3>>} /\\ busy = [s \\in 1..3 |-> s = 3] /\\ token = {}
May(s, c) == ~busy[s] /\\ <<s, c>> \\in asked
Use(s, c) == ~busy[s] /\\ <<s, c>> \\in token /\\ token' = {} /\\ UNCHANGED <<asked, busy>>
Steal(s) == busy[s] /\\ token # {} /\\ token' = {} /\\ UNCHANGED <<asked, busy>>
Serve(s, c) == ${guard} /\\ token' = {<<s, c>>} /\\ UNCHANGED <<asked, busy>>
Next == \\E s \\in 1..3 : Steal(s) \\/ \\E c \\in 1..3 : Use(s, c) \\/ Serve(s, c)
Spec == Init /\\ [][Next]_<<asked, busy, token>> /\\ \\A s, c \\in 1..3 : WF_token(Use(s, c) \\/ Serve(s, c))
Live == <>(token # {})
====`;
      const config = {
        name: "M.cfg",
        text: `SPECIFICATION Spec ${isLive ? "PROPERTY Live CHECK_DEADLOCK FALSE" : ""}`,
      };
      const { lines } = await listsOf(compileTla(text, { name: "M.tla", config }));
      expect(lines[0]).toMatch(/^Serve\(3, 3\)/);
      expect(lines.join().includes("Steal")).toBe(!isLive);
    },
  );
});

test.each([
  ["hasty", "Step(Node#3, deliver, red)"],
  ["three", "Step(Node#2, ready, red)"],
])("a threshold that is almost reached comes first: %s", async (model, first) => {
  const { lines } = await listsOf(compile(readFileSync("specs/byzantine/bracha.steps", "utf8"), { model }));
  expect(lines[0]?.slice(0, first.length)).toBe(first);
  expect(lines.join()).not.toContain("Misled");
});

test("a declaration of fairness selects the instances that are listed", async () => {
  const { lines } = await listsOf(
    compile(`spec S var x: 0..3 = 0  action A(i in 1..3) { when x == i }  fairness weak(i in 1..2): A(i + 1)
    done when true  property Live: eventually x == 1`),
  );
  expect(lines.join().match(/A\(\d\)/g)).toEqual(["A(2)", "A(3)"]);
});

test("a result keeps the blocked steps without fairness, and the report hides them", async () => {
  const model = present(compile(readFileSync("examples/07-bridge.steps", "utf8")).model);
  const result = await check(model);
  const trace = present(result.claims.find((claim) => claim.trace?.loop)?.trace);
  expect(trace.loop?.idle?.map(({ step }) => step.name)).toEqual(["Enter", "Come", "Leave"]);
  expect(formatFairnessLines(trace, plain).join()).not.toContain("Come(North)");
});

describe("a conjunct that a false one keeps from taking for ever", () => {
  test.each(["fib(n) > 1", "exists s in powerset(1..n div 3), t in powerset(s): size(t) > n"])("%s", async (costly) => {
    const { lines } = await listsOf(
      compile(`spec S var n: int = 60  def fib(k: int): int = if k < 2 then k else fib(k - 1) + fib(k - 2)
      action A { when n < 10 and (${costly})  n := 0 }`),
    );
    expect(lines[0]).toContain("n < 10 is false");
  });

  test.each(["Fib(n) > 1", "\\E s \\in SUBSET (1..(n \\div 3)) : \\E t \\in SUBSET s : n \\in t"])(
    "%s",
    async (costly) => {
      const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLE n
RECURSIVE Fib(_)
Fib(k) == IF k < 2 THEN k ELSE Fib(k - 1) + Fib(k - 2)
Init == n = 60
Next == n < 10 /\\ (${costly}) /\\ n' = 0
====`;
      const config = { name: "M.cfg", text: "INIT Init NEXT Next" };
      const { lines } = await listsOf(compileTla(text, { name: "M.tla", config }));
      expect(lines[0]).toContain("n < 10");
    },
  );
});
