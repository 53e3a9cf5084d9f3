import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { State } from "../../../src/core/interpreter/semantics/frame.js";
import { Runner } from "../../../src/tools/prove/concrete/runner.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { repeatCycles } from "../../../src/tools/prove/refute/cycles.js";
import { byInterpreter, DeepSearch, fromFarStates, searchBriefly } from "../../../src/tools/prove/refute/refute.js";
import { Goals } from "../../../src/tools/prove/refute/replay.js";
import { climb, walkRandomly } from "../../../src/tools/prove/refute/walks.js";
import type { ProofVerdict } from "../../../src/tools/prove/result.js";
import { textOf } from "../../support/models.js";
import { modelOf as modelWithFiles } from "../../support/spec.js";
import { ample, testSolver } from "./support.js";

const modelOf = (text: string) => new Problem({ text: `spec S\n${text}` }).model;
const lastOf = (verdict: ProofVerdict | undefined) => verdict?.trace?.states.at(-1)?.values;

function stepsOf(verdict: ProofVerdict | undefined): number {
  const { states, omitted = 0 } = present(verdict?.trace);
  return states.length - 1 + omitted;
}

function searchBy(method: typeof repeatCycles, text: string): Goals {
  const goals = new Goals(modelOf(text), [0]);
  byInterpreter(goals, method)(ample());
  return goals;
}

const COUNTER = "var x: int = 0\naction Up { x := x + 1 }\n";
const NOISE = `
  var a: int = 0
  var b: int = 0
  action A { a := a + 1 }
  action B { b := b + 1 }`;

describe("the brief search", () => {
  it("ignores constraints and deadlocks, and refutes each claim", async () => {
    const model = modelOf(`var x: int = 0
      action Up { when x >= 0  x := x + 1 }
      action Stop { when x == 0  x := -1 }
      constraint Few: x < 3
      invariant Small: x < 7
      step invariant Slow: x' != 12
      inductive invariant True: x != -5`);
    const { claims, errors, isExhaustive } = await searchBriefly(model, [0, 1, 2], ample());
    expect([...claims.values()].map(stepsOf)).toEqual([7, 12]);
    expect([errors, isExhaustive]).toEqual([undefined, false]);
  });

  it("does not count an overflow, neither as an error nor as the end of all states", async () => {
    const model = modelOf("var x: int = 1\naction Double { x := 2 * x }\ninvariant Positive: x > 0");
    const { claims, errors, isExhaustive } = await searchBriefly(model, [0], ample());
    expect([claims.size, errors, isExhaustive]).toEqual([0, undefined, false]);
  });

  it("tells errors of steps from errors of claims", async () => {
    const model = modelOf("var x: 0.. = 3\naction Down { x := x - 1 }\ninvariant Divides: 6 div x > 0");
    const { claims } = await searchBriefly(model, [0], ample());
    const { errors } = await searchBriefly(model, [], ample());
    expect([claims.get(0)?.fault?.fault.kind, lastOf(claims.get(0))]).toEqual(["division", [0]]);
    expect([errors?.fault?.fault.kind, errors?.fault?.during]).toEqual(["range", "Down"]);
  });

  it("explains a step that breaks a refinement", async () => {
    const model = modelWithFiles(`spec S
      const N = 2
      var busy: set of 1..N = {}
      action Enter(p in 1..N) { busy := busy union {p} }
      step refines Mutex from "mutex.steps" with { inside = busy }`);
    const { claims } = await searchBriefly(model, [0], ample());
    expect(claims.get(0)?.reason).toContain("no step of Mutex");
  });
});

describe("repeating a cycle", () => {
  it("reaches a wrap at 65,536 among other counters, on a shortest path", () => {
    const { claims } = searchBy(
      repeatCycles,
      `var x: int = 0 ${NOISE}
      action Up { x := (x + 1) mod 65536 }
      step invariant Grows: x' >= x`,
    );
    expect([stepsOf(claims.get(0)), lastOf(claims.get(0))]).toEqual([65_536, [0, 0, 0]]);
  });

  it("finds a race at the moment of the wrap", () => {
    const { claims } = searchBy(
      repeatCycles,
      `var next: int = 0
      var serving: int = 0 ${NOISE}
      process P(i in 1..3) {
        var mine: int = 0
        draw: mine := next  next := (next + 1) mod 1000
        wait: when serving >= mine
        cs: serving := (serving + 1) mod 1000  goto draw
      }
      invariant Alone: forall i, j in 1..3: i != j => not (P(i) at cs and P(j) at cs)`,
    );
    expect(stepsOf(claims.get(0))).toBeLessThanOrEqual(3001);
  });

  it("doubles a value beyond 32 bits, and does not count 53 bits as an error", () => {
    const doubling = "var x: int = 1\naction Double { x := 2 * x }\ninvariant I: ";
    expect(lastOf(searchBy(repeatCycles, `${doubling} x < 10000000000`).claims.get(0))).toEqual([2 ** 34]);
    expect(searchBy(repeatCycles, `${doubling} x > 0`).isSettled).toBe(false);
  });
});

it("walks past a reset, and leaves needless steps out", () => {
  const { claims } = searchBy(walkRandomly, `${COUNTER} ${NOISE}\naction Reset { x := 0 }\ninvariant Small: x < 300`);
  expect([stepsOf(claims.get(0)), lastOf(claims.get(0))]).toEqual([300, [300, 0, 0]]);
});

it("raises the tickets of the bakery until they wrap", () => {
  const model = modelWithFiles(textOf("specs/bakery.steps").replace("number[i] := ticket", "$& mod 256"));
  const claim = model.claims.findIndex(({ name }) => name === "MutualExclusion");
  const goals = new Goals(model, [claim]);
  byInterpreter(goals, climb)(ample());
  expect(stepsOf(goals.claims.get(claim))).toBeGreaterThan(256);
});

it("finds particular values among a million times a million", async () => {
  const model = modelOf(`var x: int = 0
    var y: int = 0
    action Set(a in 1..1000000) { pick b in 1..1000000 { x := a + b  y := a - b } }
    invariant Other: not (x == 1234567 and y == 7)`);
  const search = new DeepSearch(model, [0], await testSolver());
  await search.resume(ample());
  search.close();
  const { claims } = search.goals;
  const step = claims.get(0)?.trace?.states[1]?.step;
  expect(step).toMatchObject({ arguments: [617_287], bindings: [{ name: "b", value: 617_280 }] });
});

it("finds a particular value that only many repetitions of a step enable", async () => {
  const model = modelOf(`var balance: int = 0
    var fee: int = 0
    action Deposit(a in 1..500) { balance := balance + a }
    action Pay(a in 1..1000000) { when a <= balance  fee := 3 * a + 1 }
    invariant Other: fee != 370372`);
  const goals = new Goals(model, [0]);
  const session = (await testSolver()).open();
  await fromFarStates(goals, () => session)(ample());
  session.close();
  const { states } = present(goals.claims.get(0)?.trace);
  expect([states[0]?.values, states.at(-1)?.step?.arguments]).toEqual([[0, 0], [123_457]]);
});

it("accepts only a path from an initial state to a violation", () => {
  const model = modelOf(`${COUNTER} invariant Small: x < 2`);
  const isAccepted = (numbers: number[]) => {
    const states = numbers.map((x) => new State([x]));
    return new Goals(model, [0]).offer(0, states, new Runner(model));
  };
  expect([[], [1, 2], [0, 2], [0, 1], [0, 1, 2]].map(isAccepted)).toEqual([false, false, false, false, true]);
});

it("keeps all choices of a step that `enabled` observes", () => {
  const model = modelOf("var x: int = 0\naction A(n in 1..100) { when n == 50  x := n }\ninvariant I: enabled A(_)");
  expect(new Runner(model, []).truthOf(0, undefined, new State([0]))).toBe(true);
});
