import { afterEach, describe, expect, test, vi } from "vitest";
import { valuesOfWalker } from "../../../../src/check/growth/survey.js";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { engineFactoryOf, languageOf } from "../../../../src/speed/language.js";
import { CompiledWalker } from "../../../../src/speed/search/walk/compiled-walker.js";
import { InterpretedWalker } from "../../../../src/speed/search/walk/interpreted-walker.js";
import { Walk } from "../../../../src/speed/search/walk/random-walk.js";
import type { FastWalker } from "../../../../src/speed/search/walk/simulation.js";
import { Machine } from "../../../../src/tla/engine/machine.js";
import { watchShortcuts } from "../../../support/shortcuts.js";
import { modelOf as stepsModelOf } from "../../../support/spec.js";
import { modelOf, RULES_OF_TLC } from "../../../tla/packed/modules.js";
import { expectWalksOfInterpreter, logOf, POLICIES, specWith, walkersOf } from "./tiered-walker.js";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

describe("interned code has the walks of the interpreter", () => {
  test.each([
    ["nothing else", "FALSE", ""],
    ["constraints", "FALSE", "CONSTRAINT Other ACTION_CONSTRAINT Keeps"],
    ["a view", "FALSE", "VIEW Seen"],
    ["more branches than are stored", String.raw`x = 2 /\ \E a, b \in 1..40 : Note((a * b) % 9)`, ""],
    ["an action with a wide parameter", String.raw`\E v \in 1..300 : v % 50 = x /\ Note(v % 7)`, ""],
  ])("with %s", (_, action, config) => {
    const { lowered, left } = expectWalksOfInterpreter(modelOf(specWith(action), config, RULES_OF_TLC));
    expect(lowered).toBeGreaterThan(500);
    expect(left).toBe(0);
  });

  test("and the same values for a survey", () => {
    vi.stubEnv("EVERYSTEP_FORCE", "interning");
    const model = modelOf(specWith("FALSE"), "");
    const { tiered } = walkersOf(model);
    const engine = engineFactoryOf(model, "reference")(model, []);
    const code = languageOf(model).compile(model, [], {});
    const valuesAlong = (fast?: FastWalker) => {
      const walker = new InterpretedWalker(engine.system);
      const walk = new Walk(fast ?? walker, { seed: 7, length: 200 }, 0);
      const values = valuesOfWalker(engine, walker, fast, code);
      return Array.from({ length: 100 }, () => [walk.advance(2), values()]);
    };
    const moves = vi.spyOn(CompiledWalker.prototype, "move");
    expect(valuesAlong(tiered())).toEqual(valuesAlong());
    expect(moves.mock.contexts.filter((each) => (each as CompiledWalker).code.hosted)).toHaveLength(1);
  });

  test("from initial states that are drawn", () => {
    const body = specWith("FALSE").replace("{0, 0}", "1..100000");
    expect(expectWalksOfInterpreter(modelOf(body, "")).lowered).toBeGreaterThan(500);
  });

  test("up to a deadlock", () => {
    const body = String.raw`VARIABLE x Init == x = 0 Next == x < 25 /\ x' \in {x + 1, x + 2}`;
    expect(expectWalksOfInterpreter(modelOf(body, "")).left).toBe(20 * POLICIES.length);
  });

  test("if its values are dropped in the middle of a walk", () => {
    let calls = 0;
    vi.spyOn(CompiledWalker.prototype, "isCrowded", "get").mockImplementation(() => ++calls % 41 < 3);
    const { lowered, left } = expectWalksOfInterpreter(modelOf(specWith("FALSE"), ""), 4);
    expect(lowered).toBeGreaterThan(200);
    expect(left).toBeGreaterThan(5);
  });
});

describe("a simulation", () => {
  const model = () => modelOf(specWith(String.raw`x = 10 /\ \E v \in 1..1000 : Note(v % 10)`), "INVARIANT Other");

  test("that is short stays with the evaluator", async () => {
    const taken = watchShortcuts(["interned walks"]);
    await simulate(model(), { runs: 100, steps: 20 });
    expect(taken.size).toBe(0);
  });
});

describe("the initial states are listed once", () => {
  const next = String.raw`Next == s' = s \cup {x} /\ x' \in {(x + Cardinality(s)) % 9, y} /\ y' = y /\ x + y # 9`;
  const tla = (init: string) => modelOf(String.raw`VARIABLES x, y, s Init == ${init} /\ s = {y} ${next}`, "");

  test.each([1, 32, 50])("for %i squared states of TLA+, also if the heap is cleared", (count) => {
    const { interpreted, hosted } = walkersOf(tla(String.raw`x \in 1..${count} /\ y \in 1..${count}`));
    const listings = vi.spyOn(Machine.prototype, "initial");
    const walker = hosted();
    for (const policy of POLICIES) {
      expect(logOf(walker, policy)).toEqual(logOf(interpreted, policy));
      walker.collectGarbage();
    }
    expect(listings).toHaveBeenCalledTimes(2);
  });

  test("for .steps, and a walk counts them like one", () => {
    const model = stepsModelOf(`spec T
      var x: 0..49 = 0
      var s: set of int = {}
      init { pick a in 0..49 { pick b in 0..49 { x := a  s := {a, b} } } }
      action Take { pick v in s { when v != x  x := v  s := s union {(v * 7) mod 50} } }`);
    const { interpreted, hosted } = walkersOf(model);
    const walker = hosted();
    for (const policy of POLICIES) {
      expect(logOf(walker, policy)).toEqual(logOf(interpreted, policy));
      walker.collectGarbage();
    }
    const walk = new Walk(hosted(), { seed: 1, length: 0 }, 0);
    walk.advance(1);
    expect([walk.walker.keepsInitial, walk.work]).toEqual([true, 2]);
  });

  test("unless `Init` draws after many states", () => {
    const init = String.raw`x \in 1..60 /\ IF x < 41 THEN y \in 1..40 ELSE y \in 1..1000`;
    const { interpreted, hosted } = walkersOf(tla(`(${init})`));
    const walker = hosted();
    expect(logOf(walker, {}, 60)).toEqual(logOf(interpreted, {}, 60));
    expect([walker.keepsInitial, interpreted.keepsInitial]).toEqual([false, false]);
  });
});
