import { afterEach, describe, expect, test, vi } from "vitest";
import { valuesOfWalker } from "../../../src/check/growth/survey.js";
import { withLowering } from "../../../src/check/simulation/lowered-walks.js";
import { simulate } from "../../../src/check/simulation/simulate.js";
import type { Outline } from "../../../src/engine/outline.js";
import { engineFactoryOf, languageOf } from "../../../src/languages.js";
import { CompiledWalker } from "../../../src/search/walk/compiled-walker.js";
import { InterpretedWalker } from "../../../src/search/walk/interpreted-walker.js";
import { Walk, type Walker, type WalkSettings } from "../../../src/search/walk/random-walk.js";
import type { FastWalker } from "../../../src/search/walk/simulation.js";
import { walkCode } from "../../../src/search/walk/walk-code.js";
import { Machine } from "../../../src/tla/engine/machine.js";
import { requireShortcuts, watchShortcuts } from "../../support/shortcuts.js";
import { modelOf as stepsModelOf } from "../../support/spec.js";
import { ReadyThreads } from "../../support/threads.js";
import { modelOf, RULES_OF_TLC } from "../../tla/packed/modules.js";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

const POLICIES: readonly Partial<WalkSettings>[] = [
  { picksActionFirst: true },
  { picksActionFirst: true, isGenerating: true },
  { isMixed: true },
  { calmShare: 1 },
];

/** Returns the branches of each state of some walks, the origin of each step, and the endings. */
function logOf(walker: Walker, policy: Partial<WalkSettings>, runs = 20): string[] {
  const log: string[] = [];
  const { move } = Object.getPrototypeOf(walker) as Walker;
  let walk: Walk;
  walker.move = (branch) => {
    const { transition, actor, alternative } = walker.originOf(branch);
    log.push(walk.draws === 1 ? `start ${branch}` : `${branch}: ${transition} ${actor} ${alternative}`);
    move.call(walker, branch);
  };
  for (let [run, start] = [0, 0]; run < runs; run++, start += walk.draws) {
    walk = new Walk(walker, { seed: 7, length: 30, ...policy }, start);
    walk.advance(100);
    log.push(`${walk.ending} after ${walk.draws}, with ${walker.violations.length > 0} violations`);
  }
  return log;
}

function walkersOf(model: Outline) {
  const claims = [...model.claims.keys()];
  const hosted = () => new CompiledWalker(walkCode(languageOf(model).compile(model, claims, { effects: "thrown" })));
  const { system } = engineFactoryOf(model, "reference")(model, claims);
  return {
    interpreted: new InterpretedWalker(system),
    hosted,
    tiered: () => withLowering(hosted(), model, claims, { isCounting: true }),
  };
}

/** Returns how many steps interned code has taken, and how many states it has left to hosted code. */
function expectWalksOfInterpreter(model: Outline, runs?: number) {
  vi.stubEnv("EVERYSTEP_FORCE", "interning");
  const [moves, copies] = [vi.spyOn(CompiledWalker.prototype, "move"), vi.spyOn(CompiledWalker.prototype, "copyFrom")];
  const { interpreted, tiered } = walkersOf(model);
  for (const policy of POLICIES) expect(logOf(tiered(), policy, runs)).toEqual(logOf(interpreted, policy, runs));
  const isHosted = (walker: unknown) => (walker as CompiledWalker).code.hosted !== undefined;
  const lowered = moves.mock.contexts.filter((each) => !isHosted(each)).length;
  return { lowered, left: copies.mock.contexts.filter(isHosted).length };
}

/** The number of branches of `Pick` depends on all earlier steps, so a wrong copy of a state changes the walk. */
function specWith(action: string, init = "0") {
  return String.raw`VARIABLES x, log
    Init == x \in {0, ${init}} /\ log = <<[at |-> {x}, by |-> "init"]>>
    Note(v) == x' = v /\ log' = Append(IF Len(log) > 3 THEN Tail(log) ELSE log, [at |-> {x, 1}, by |-> "step"])
    Pick == \E v \in UNION {log[i].at : i \in DOMAIN log} : Note((v + Len(log)) % 7)
    Up(p) == x % 3 # p /\ (Note((x + p) % 11) \/ Note(p))
    Next == Pick \/ (\E p \in 0..2 : Up(p)) \/ (${action})
    Other == x # 9
    Keeps == x' # 8 \/ x # 6
    Steps == [][Keeps]_x
    Seen == x
    Known == 1 \div (x - 10) < 2`;
}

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

  test.each([
    ["a false invariant", "FALSE", "INVARIANT Other"],
    ["a false claim about steps", "FALSE", "PROPERTY Steps"],
    ["an error in a claim", "FALSE", "INVARIANT Known"],
    ["an error in an action", "x = 9 /\\ Note(log[9])", ""],
    ["a wide choice", String.raw`x = 5 /\ \E v \in 1..1000 : Note(v % 7)`, ""],
    [
      "a wide choice after steps outside a constraint",
      String.raw`x = 7 /\ \E v \in x..999 : Note(v % 10)`,
      "CONSTRAINT Other",
    ],
    ["a wide set for each process", String.raw`\E p \in 3..4 : x = p /\ x' \in Wide[p] /\ log' = log`, ""],
    ["a number of 32 bits", String.raw`x = 5 /\ x' = x /\ log' = <<[at |-> {1}, n |-> x * 400000000]>>`, ""],
  ])("and leaves %s to the evaluator", (_, action, config) => {
    const definitions = String.raw`Wide == [p \in 3..4 |-> 1..(100 * p)] `;
    const { lowered, left } = expectWalksOfInterpreter(modelOf(definitions + specWith(action), config));
    expect(lowered).toBeGreaterThan(200);
    expect(left).toBeGreaterThan(0);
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

  test("moves in the middle, and has the result of the evaluator with any number of workers", async () => {
    const options = { seed: 3, runs: 8000, steps: 12, mix: true };
    vi.stubEnv("EVERYSTEP_OFF", "interning");
    const expected = await simulate(model(), options);
    vi.unstubAllEnvs();
    requireShortcuts(["interned walks", "walks ahead"]);
    expect(expected.endings.violation).toBeGreaterThan(100);
    expect(await simulate(model(), { ...options, workers: 2, threads: new ReadyThreads() })).toEqual(expected);
  });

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
