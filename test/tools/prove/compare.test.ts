import { describe, expect, it } from "vitest";
import { encode, type System } from "../../../src/tools/prove/encode/encode.js";
import type { SymbolicStep } from "../../../src/tools/prove/encode/system.js";
import { compareEncoding } from "../../../src/tools/prove/guard/compare.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { testSolver } from "./support.js";

const solver = await testSolver();

it("compares steps also if the interpreter finds no initial state soon", () => {
  const text = "spec S\nvar x: 0..99999 = any\ninit { when 3 * x == 150000 }\naction Halve { x := x div 2 }";
  const wrong = encode(new Problem({ text: text.replace("div 2", "div 3") }).model, {});
  expect(compareEncoding(wrong, [], { solver, model: new Problem({ text }).model }).difference).toContain("Halve");
});

it("confirms or refutes the results of a step that has too many branches to list", () => {
  const text = "spec S\nvar f: 1..14 -> bool = any\naction Keep { skip }";
  const { model } = new Problem({ text });
  const compared = (more: string) =>
    compareEncoding(encode(new Problem({ text: text + more }).model, {}), [], { solver, model });
  expect(compared("")).toMatchObject({ difference: undefined, unconfirmed: [] });
  expect(compared("\ninit { when not (f[4] and f[5]) }").difference).toContain("initialisation");
});

describe("a planted bug of the encoder", () => {
  // No reachable state has a full mailbox, a negative `x`, or the greatest level.
  const text = `spec S
    const N = 2
    var x: int = 0
    var level: 0..1000 = 0
    var isSent: bool = false
    var seen: set of int = {}
    var marks: 1..N -> bool = [i in 1..N: false]
    channel box of bool max 3, fifo
    action Send { when not isSent  send true to box  isSent := true }
    action Take { receive m from box }
    action Halve { x := x div 2 }
    action Rise { when x < 0  level := level + 1 }
    action See { seen := seen union {x} }
    action Draw { pick n in 1..1000000 { x := n } }
    action Mark(i in 1..N) { marks[i] := true }
    invariant Low: level < 1000
    invariant Seen: forall n in seen: n >= 0
    step invariant Keeps: level' >= level`;
  const { model } = new Problem({ text });
  const differenceOf = (system: System) => compareEncoding(system, [0, 1, 2], { solver, model }).difference;

  it("is not found where there is none", () => {
    expect(differenceOf(encode(model, {}))).toBeUndefined();
    expect(differenceOf(encode(new Problem({ text }).modelForEvery("N"), {}))).toBeUndefined();
  });

  it.each([
    ["a send to a full mailbox", "send true to box", "if len(box) < 3 { send true to box }", "Send"],
    ["a division that rounds to zero", "x div 2", "if x < 0 then -((-x) div 2) else x div 2", "Halve"],
    ["a missing check of a range", "when x < 0", "when x < 0 and level < 1000", "Rise gives an error"],
    ["a wrong set of integers", "seen union {x}", "{x}", "See"],
    ["a missing end of a large range", "1..1000000", "1..999999", "Draw"],
    ["a wrong initial state", "var x: int = 0", "var x: int = 1", "initialisation"],
    ["a wrong invariant", "Low: level <", "Low: level <=", "Low"],
    ["a wrong quantifier", "n >= 0", "n >= -1", "Seen"],
    ["a lost prime", "level' >= level", "level' >= level'", "Keeps"],
  ])("is found: %s", (_, right, wrong, place) => {
    expect(differenceOf(encode(new Problem({ text: text.replace(right, wrong) }).model, {}))).toContain(place);
  });

  it("is found in an encoding for every N", () => {
    const wrong = new Problem({ text: text.replace("Mark(i in 1..N)", "Mark(i in 1..N - 1)") });
    expect(differenceOf(encode(wrong.modelForEvery("N"), {}))).toContain("Mark");
  });

  it.each<[string, (step: SymbolicStep) => SymbolicStep[]]>([
    ["a missing step", (step) => (step.name === "Take" ? [] : [step])],
    ["missing faults", (step) => [{ ...step, faults: [] }]],
    ["a second guard that is too strong", (step) => [{ ...step, unblocked: false }]],
  ])("is found: %s", (_, change) => {
    const system = encode(model, {});
    const steps = system.steps.bind(system);
    system.steps = (from) => steps(from).flatMap(change);
    expect(differenceOf(system)).toBeDefined();
  });
});
