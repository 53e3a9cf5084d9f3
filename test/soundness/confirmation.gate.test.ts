import { afterEach, describe, expect, test, vi } from "vitest";
import type { InternalOptions } from "../../src/check/options.js";
import { simulate } from "../../src/check/simulation/simulate.js";
import { MappedFairness } from "../../src/check/temporal/mapped-fairness.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import { check } from "../../src/features/assembly/check.js";
import type { CompileTlaOptions } from "../../src/features/assembly/tla/index.js";
import { FALSE as FALSE_ATOM } from "../../src/speed/abi/abi.js";
import { languageOf } from "../../src/speed/language.js";
import { GraphBuilder } from "../../src/speed/search/graph/build-graph.js";
import type { TlaModel } from "../../src/tla/engine/model.js";
import { Memo } from "../../src/tla/memo/index.js";
import { FALSE, fromInteger, TRUE } from "../../src/tla/values/index.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf as stepsModel } from "../support/spec.js";
import { checkWithBoth } from "../support/statuses.js";
import { modelOf, statuses } from "../tla/packed/modules.js";

/* A bug in a shortcut must not refute a true claim, and the confirmation must not disturb a true violation. */

useSmallBatches();

afterEach(() => void vi.restoreAllMocks());

const REFUSED = /internal error: the reference interpreter does not confirm/;

function moduleOf(body: string, config: string, options: Partial<CompileTlaOptions> = {}) {
  return modelOf(body, "", { config: { name: "M.cfg", text: `SPECIFICATION Spec ${config}` }, ...options });
}

/** Gives every model of its language the compiled code of `wrong`. */
function miscompile(wrong: Outline): void {
  const language = languageOf(wrong);
  const { compile } = language;
  vi.spyOn(language, "compile").mockImplementation((_, ...rest) => compile(wrong, ...rest));
}

const RING = String.raw`VARIABLE x
Avoids(n) == \A i \in {n, 90} : i # x
Next == x # 50 /\ x' = (x + 1) % 24
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Safe == Avoids(40)
Rises == [][Avoids(41)]_x
Returns == []<>(x = 7)
Moves == []<><<x' = 8>>_x
Low == x < 5
Small == x < 10`;

describe("a wrong memoised result in a state that is not sampled", () => {
  function plantAt(model: Outline, x: number): void {
    const { valueOf: real, variablesOf } = Memo.prototype;
    const wanted = fromInteger((model as TlaModel).machine.heap, x);
    const states = new WeakMap<Memo, Int32Array>();
    vi.spyOn(Memo.prototype, "variablesOf").mockImplementation(function (this: Memo, state) {
      if (!states.has(this)) states.set(this, state);
      return variablesOf.call(this, state);
    });
    vi.spyOn(Memo.prototype, "valueOf").mockImplementation(function (this: Memo, site) {
      const value = real.call(this, site);
      return value === TRUE && states.get(this)?.[0] === wanted ? FALSE : value;
    });
  }

  const listing: InternalOptions = { listing: { onInitial: () => {}, onViolation: () => expect.unreachable() } };

  test.each(["INVARIANT Safe", "PROPERTY Rises"])("does not refute %s", async (claim) => {
    const model = moduleOf(RING, claim);
    plantAt(model, 20);
    await expect(check(model)).rejects.toThrow(REFUSED);
    await expect(check(moduleOf(RING, claim), listing)).rejects.toThrow(REFUSED);
    await expect(check(moduleOf(RING, claim, { isNewestFirst: true }))).rejects.toThrow(REFUSED);
    await expect(simulate(moduleOf(RING, claim), { runs: 1, engine: "generated" })).rejects.toThrow("internal error");
  });

  test("adds no step to a trace of a depth-first search", async () => {
    const leaping = RING.replace("x' = (x + 1) % 24", "x' = IF Avoids(60) THEN (x + 1) % 24 ELSE 50");
    const model = moduleOf(leaping, "", { isNewestFirst: true });
    plantAt(model, 20);
    await expect(check(model)).rejects.toThrow("does not confirm a step");
  });
});

test.each([
  ["", "x # 50", "x # 20", "confirm a deadlock"],
  ["", "x # 50", "1 % x = 1", "only compiled code found an error"],
  ["INVARIANT Small CONSTRAINT Low", "x < 5", "x < 50", "keeps to the constraints"],
  ["PROPERTY Returns", "(x = 7)", "(x = 70)", "the violation of a property"],
  ["PROPERTY Returns", "WF_x(Next)", "WF_x(x # 3 /\\ Next)", "is fair to Next"],
  ["PROPERTY Moves", "x' = 8", "x' = 80", "the violation of a property"],
])("compiled TLA+ refutes nothing (%s) if it takes `%s` for `%s`", async (config, right, wrong, message) => {
  expect((await check(moduleOf(RING, config))).status).not.toBe("fails");
  miscompile(moduleOf(RING.replace(right, wrong), config));
  await expect(check(moduleOf(RING, config))).rejects.toThrow(message);
});

describe("compiled code of .steps", () => {
  const WHEEL = `spec Wheel
var x: 0..9 = 0
fair action Turn { when x != 9  x := (x + 1) mod 5 }
`;

  test.each([
    ["", "x != 9", "x != 3", "confirm a deadlock"],
    ["invariant Low: x < 7", "x < 7", "x < 3", "the violation of Low"],
    ["step invariant Low: x' < 7", "x' < 7", "x' < 3", "the violation of Low"],
    ["reachable High: x > 7", "x > 7", "x > 3", "the witness of High"],
    ["done when true\nproperty Returns: always eventually x == 1", "x != 9", "x != 3", "is fair to Turn"],
  ])("decides nothing (%s) if it takes `%s` for `%s`", async (claim, right, wrong, message) => {
    miscompile(stepsModel((WHEEL + claim).replace(right, wrong)));
    await expect(check(stepsModel(WHEEL + claim))).rejects.toThrow(message);
  });

  test.each(["property Returns: always eventually x == 0", "always possible Home: x == 0"])(
    "does not refute `%s` with a wrong table of atoms",
    async (claim) => {
      const { truths } = GraphBuilder.prototype;
      vi.spyOn(GraphBuilder.prototype, "truths").mockImplementation(function (this: GraphBuilder, atom) {
        const table = truths.call(this, atom);
        table.set(0, FALSE_ATOM);
        return table;
      });
      await expect(check(stepsModel(WHEEL + claim))).rejects.toThrow(REFUSED);
    },
  );

  test("does not refute a refinement if it misses the abstract steps", async () => {
    const copy = `${WHEEL.replace("Wheel", "Copy")}refines Wheel from "wheel.steps" with { x = x }`;
    expect((await checkWithBoth(copy, WHEEL)).status).toBe("holds");
    vi.spyOn(MappedFairness.prototype, "takenBy").mockReturnValue(0);
    vi.spyOn(MappedFairness.prototype, "ofStep").mockReturnValue(false);
    await expect(checkWithBoth(copy, WHEEL)).rejects.toThrow("a mapped loop is unfair to Turn");
  });
});

describe("a true violation stays one, and prints once", () => {
  const PAIR = String.raw`CONSTANT P VARIABLES x, last
ASSUME TLCSet(1, 0)
Next == \E p \in P : x' = (x + 1) % 6 /\ last' = {p}
Spec == x = 0 /\ last = {} /\ [][Next]_<<x, last>> /\ WF_x(Next)
Seen == x
Perms == Permutations(P)
Shallow == TLCGet("level") < 5
Loud == PrintT(x) /\ x < 4
Forward == x' > x`;

  test.each([
    ["INVARIANT Claim", String.raw`x < 4 \/ Print(x, FALSE)`],
    ["INVARIANT Claim", String.raw`TLCSet(1, TLCGet(1) + 1) /\ TLCGet(1) # 4`],
    ["INVARIANT Claim", 'TLCGet("distinct") # 4'],
    ["INVARIANT Claim", "RandomElement(0..x) = 0"],
    ["INVARIANT Claim CONSTRAINT Shallow", "x < 4"],
    ["INVARIANT Claim CONSTRAINT Loud", "x < 4"],
    ["INVARIANT Claim ACTION_CONSTRAINT Forward", "x = 0 => last = {}"],
    ["INVARIANT Claim VIEW Seen SYMMETRY Perms", "x < 4"],
    ["PROPERTY Claim", "x = 1"],
    ["PROPERTY Claim", String.raw`[][x < 4 \/ Print(x, FALSE)]_x`],
    ["PROPERTY Claim", "<>[](RandomElement(1..2) > x)"],
    ["PROPERTY Claim VIEW Seen", "<>[][last' = last]_x"],
    ["PROPERTY Claim SYMMETRY Perms", "<>[][last' = last]_x"],
  ])("%s: %s", async (config, claim) => {
    const run = async (options: Partial<CompileTlaOptions>, engine?: "reference") => {
      const model = moduleOf(`${PAIR}\nClaim == ${claim}`, `CONSTANT P = {a, b} ${config}`, options) as TlaModel;
      const printed: string[] = [];
      model.machine.effects.onPrint = (text) => printed.push(text);
      expect(statuses(await check(model, { engine })).Claim).toBe("fails");
      return printed;
    };
    expect(await run({})).toEqual(await run({}, "reference"));
    await run({ symmetry: "trusted", staysInConstraints: true });
    await run({ symmetry: "trusted", staysInConstraints: true, isNewestFirst: true });
  });

  test("after a compiled search has reached a read of its counters", async () => {
    const body = String.raw`VARIABLE x
Init == x = 0
Next == x' \in {2 * x + 1, 2 * x + 2}
Claim == x < 60000 \/ TLCGet("distinct") < 100`;
    const result = await check(modelOf(body, "INVARIANT Claim"));
    expect([result.engine.name, statuses(result).Claim]).toEqual(["generated", "fails"]);
  });
});
