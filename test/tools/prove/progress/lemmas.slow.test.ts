import { expect, it } from "vitest";
import { prove } from "../../../../src/tools/prove/prove.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";
import { failuresOfInduction } from "./support.js";

const solver = await testSolver();
const failuresOf = (body: string, ...premises: string[]) =>
  failuresOfInduction(`spec S\n${body}`, premises, solver, []);
const proveNoDeadlock = (body: string) =>
  prove({ text: `spec S\n${body}` }, solver, { claims: ["deadlock"], seconds: AMPLE_SECONDS, isInductionOnly: true });

it("derives no premise from an invariant that a step breaks", () => {
  const body = "var x: int = 0  action Up { when x < 900  x := x + 1 }  invariant Low: x < 900";
  expect(failuresOf(body, "deadlock.end")).toEqual({ Low: "broken", "deadlock.end": "broken" });
});

it("proves a premise by induction, if it is true initially", () => {
  const from = (start: number) => `var x: int = ${start}  action Up { when x > 0  x := x + 1 }`;
  expect(failuresOf(from(1), "deadlock.end")).toEqual({});
  expect(failuresOf(from(0), "deadlock.end")).toEqual({ "deadlock.end": "broken" });
});

it.each([0, 1])("keeps both branches of a step, whose guards demand different numbers: %i", (rising) => {
  const body = `var x: 0..9 = 5  var y: int = 0
    process P { a: if y == 0 { x := ${9 - 9 * rising}  goto a }  when y == 1  x := ${9 * rising} }
    property Ends: eventually x == 0  progress Ends { decreases: x }`;
  expect(failuresOf(body, "Ends.1")).toEqual({ "Ends.1": "broken" });
});

it("does not confuse the choices of a fair step with those of a `taken` in its condition", () => {
  const body = `var x: 0..2 = 0  action Set { pick v in 1..2 { x := v } }  fairness weak: Set when not taken Set
    property Moves: eventually x > 0  progress Moves { helpful: Set when not taken Set }`;
  expect(failuresOf(body, "Moves.end")).toEqual({ "Moves.end": "broken" });
});

it("finds the lemma of a written invariant that a premise needs", async () => {
  const result = await proveNoDeadlock(`var x: int = 0  var y: int = 0  var z: int = 1  var seen: set of int = {0}
    action Add { when x in seen  seen := seen union {z}  z := z + 1  y := y + 1  pick v in 0..y { x := v } }
    invariant Full: forall v in 0..y: v in seen`);
  expect(result).toMatchObject({ status: "proved", claims: [{ uses: ["Full"], usesLemmas: true }] });
});

it("explains a missing lemma by a state that the invariants allow, after one turn of each long search", async () => {
  const { claims, stages } = await proveNoDeadlock(`var x: 0..99 = 1
    action Jump { when x != 50  x := if x > 60 then x - 52 else x + 39 }`);
  expect(claims[0]?.status).toBe("undecided");
  expect(claims[0]?.lines?.[0]?.counterexample?.trace.states.map(({ values }) => values)).toEqual([[50]]);
  expect(stages?.find(({ name }) => name === "deep search")?.turns).toBe(1);
});
