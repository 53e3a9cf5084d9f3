import { describe, expect, test, vi } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { present } from "../../../src/core/base/present.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { type CompileTlaOptions, compileTla } from "../../../src/features/assembly/tla/index.js";
import { languageOf } from "../../../src/speed/language.js";
import { Evaluator } from "../../../src/tla/evaluate/index.js";
import { Memo } from "../../../src/tla/memo/index.js";
import { FALSE, TRUE } from "../../../src/tla/values/index.js";
import { formatHeadline, formatVerdictLines } from "../../support/reports.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { comparable } from "../packed/modules.js";
import { ACCEPTED, INFINITE_VALUES, INSTANCES, MODULES, moduleText, rootText, verdictOf } from "./cases.js";
import { EFFECTS } from "./effect-cases.js";

useSmallBatches();

function compile(body: string, config: string, options: Partial<CompileTlaOptions> = {}) {
  const findModule = (name: string) =>
    MODULES[name] === undefined ? undefined : { name: `${name}.tla`, text: moduleText(name, MODULES[name]) };
  return compileTla(rootText({ body }), {
    name: "M.tla",
    config: { name: "M.cfg", text: config },
    findModule,
    ...options,
  });
}

function checked(body: string, config: string, options: CheckOptions = {}, others: Partial<CompileTlaOptions> = {}) {
  return check(present(compile(body, config, others).model), options);
}

describe.each([
  ["instances", INSTANCES],
  ["effects", EFFECTS],
  ["infinite values", INFINITE_VALUES],
  ["forms that TLC accepts", ACCEPTED],
])("%s", (_, cases) => {
  test.each(cases)("$name: $verdict", async ({ body, config, verdict, states }) => {
    const { model, diagnostics } = compile(body, config);
    if (model === undefined) return expect(diagnostics.map(({ code }) => code)).toEqual([verdict]);
    const result = await check(model);
    const { counts, engine } = result;
    expect([verdictOf(result), counts.states, engine.isUnmemoised]).toEqual([
      verdict,
      states ?? counts.states,
      undefined,
    ]);
    expect(comparable(await checked(body, config, { engine: "reference" }))).toEqual(comparable(result));
  });
});

const COUNTED = "Init == x = 0\nNext == x < 3 /\\ x' = x + 1\nLive == <>(x = 3)";
const LIVE = "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE";

test("a constraint that counts states leaves a counterexample if behaviours stay inside it", async () => {
  const { body, config } = present(EFFECTS[0]);
  expect((await checked(body, config, {}, { staysInConstraints: true })).status).toBe("fails");
});

test.each([{ maxStates: 2 }, { maxDepth: 2 }])("a recorded search with %o has no place to stop", async (limit) => {
  const body = `${COUNTED}\nStep == Next /\\ TLCGet("distinct") > 0\nSpec == Init /\\ [][Step]_x /\\ WF_x(Step)`;
  expect((await checked(body, LIVE, limit)).status).toBe("incomplete");
});

test("a guard that branches as in TLC uses the one value of a drawn constant", async () => {
  const { body, config } = present(EFFECTS.find(({ body }) => body.includes("Lossy")));
  expect((await checked(body, config, {}, { countsWitnesses: true })).counts.states).toBe(41);
});

test("a simulation repeats a run with the registers of its start", async () => {
  const body = String.raw`ASSUME TLCSet(1, 0)
Init == x = 0
Next == x < 2 /\ x' = x + 1 /\ TLCSet(1, TLCGet(1) + 1)
Inv == TLCGet(1) < 5`;
  const { model } = compile(body, "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE");
  const { status, claims } = await simulate(present(model), { runs: 4 });
  expect([status, claims[0]?.trace?.states.length]).toEqual(["fails", 2]);
});

test("a simulation ends after the run that asks for an exit", async () => {
  const body = String.raw`Init == x = 0
Next == x < 2 /\ x' = x + 1 /\ TLCSet("exit", TRUE)`;
  const { model } = compile(body, "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
  expect(await simulate(present(model), { runs: 9 })).toMatchObject({ runs: 1, steps: 2 });
});

test("a claim is undecided if its graph has other states than the search", async () => {
  const model = present(compile(`${COUNTED}\nSpec == Init /\\ [][Next]_x`, LIVE).model);
  const language = languageOf(model);
  const engine: typeof language.engine = (own, claims) => {
    const real = language.engine(own, claims);
    return { ...real, temporal: () => ({ ...real.temporal(), steps: () => {} }) };
  };
  const { claims } = await check({ ...model, language: { ...language, engine } }, { engine: "reference" });
  expect(claims.at(-1)).toMatchObject({ status: "undecided", reason: expect.stringContaining("search has found 4") });
});

test.each(["Some => All", "Some => (Some => All)", "IF Some THEN All ELSE TRUE"])(
  "an explanation names the violator, and not the witness of a premise: %s",
  async (claim) => {
    const parts = "Some == \\E k \\in 1..2 : k = x\nAll == \\A k \\in 1..2 : k <= x";
    const body = `Init == x = 1\nNext == x' = x\n${parts}\nInv == ${claim}`;
    const { claims } = await checked(body, "INIT Init NEXT Next INVARIANT Inv");
    expect(claims.at(-1)?.why?.bindings).toEqual([{ name: "k", value: 2 }]);
  },
);

test("an explanation finds the last of many cases without compiling each", async () => {
  const body = "Init == x = 1\nNext == x' = x\nInv == \\A i \\in 1..300000 : i # 300000 * x";
  const compiled = vi.spyOn(Evaluator.prototype, "truth");
  const { claims } = await checked(body, "INIT Init NEXT Next INVARIANT Inv");
  expect(claims.at(-1)?.why?.bindings).toEqual([{ name: "i", value: 300_000 }]);
  expect(compiled.mock.calls.length).toBeLessThan(100);
  compiled.mockRestore();
});

test("the explanation of a deadlock has one bound for all actions", async () => {
  const body = "Init == x = 0\nNext == \\E i \\in 1..100 : \\E j \\in 1..500 : i + j = x /\\ x' = 1";
  const { claims } = await checked(body, "INIT Init NEXT Next");
  expect(claims[0]?.waits?.[0]?.untold).toBeLessThan(10_000);
});

describe("the verdict line", () => {
  test("gives no verdict on a property if no behaviour is fair", async () => {
    const result = await checked(`${COUNTED}\nSpec == Init /\\ [][Next]_x /\\ WF_x(x' = x + 1)`, LIVE);
    expect(formatHeadline(result, plain)).toContain("Live is undecided, because no behaviour satisfies the fairness.");
  });

  test("names the Java classes of all modules", async () => {
    const findJavaClass = (module: string) => `${module}.class`;
    const body = `EXTENDS Fairly\n${COUNTED}\nSpec == Init /\\ [][Next]_x /\\ Fair(Next)`;
    const line = formatHeadline(await checked(body, LIVE, {}, { findJavaClass }), plain);
    expect(line).toBe(
      "Holds: every reachable state was visited. M.class and Fairly.class were not used: Everystep runs no Java.",
    );
  });
});

test.each([
  ["x", ["W0305: the subscript of the next-state action lacks `y`"]],
  ["<<x, Own>>", []],
])("the subscript %s", (subscript, warnings) => {
  const body = `VARIABLE y\nOwn == <<y>>\nSpec == x = 0 /\\ y = 0 /\\ [][UNCHANGED <<x, y>>]_${subscript}`;
  const { diagnostics } = compile(body, "SPECIFICATION Spec");
  expect(diagnostics.map(({ code, message }) => `${code}: ${message}`)).toEqual(warnings);
});

describe("a wrong memoised result", () => {
  const body = String.raw`Init == x = 0
Avoids(n) == \A i \in {n, 90} : i # x
Next == x < 5 /\ x' = IF Avoids(1) THEN x + 1 ELSE x + 2
Inv == Avoids(4)
Skips == [][~Avoids(3) => x' = 5]_x
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Live == []<>Avoids(5)
Few == x # 3`;

  test.each(["INVARIANT Inv", "INVARIANT Few", "PROPERTY Skips", "PROPERTY Live"])(
    "is noticed with %s",
    async (claim) => {
      const config = `SPECIFICATION Spec ${claim} CHECK_DEADLOCK FALSE`;
      const right = await checked(body, config);
      const real = Memo.prototype.valueOf;
      const wrong = vi.spyOn(Memo.prototype, "valueOf").mockImplementation(function (this: Memo, site) {
        const value = real.call(this, site);
        return value === FALSE ? TRUE : value;
      });
      const result = await checked(body, config).finally(() => wrong.mockRestore());
      expect([right.status, right.engine.isUnmemoised, result.engine.isUnmemoised]).toEqual(["fails", undefined, true]);
      expect(comparable(result)).toEqual(comparable(right));
      expect(formatVerdictLines(result, plain).join("\n")).toContain("repeated without memoisation");
    },
  );
});

test.each([
  ['TLCGet("level") < 4', "fails"],
  ["TLCGet(1) < 2", "fails"],
  ['TLCGet("distinct") < 3', "fails"],
  ['TLCGet("level") < 5', "holds"],
])("a known state is checked again beyond a bound on the level: %s", async (claim, status) => {
  const body = String.raw`ASSUME TLCSet(1, 0)
Init == x = 0
Next == TLCSet(1, x) /\ x' = (x + 1) % 3
Early == TLCGet("level") < 4
Inv == x = 0 => ${claim}`;
  expect((await checked(body, "INIT Init NEXT Next CONSTRAINT Early INVARIANT Inv")).status).toBe(status);
});

test.each([
  ["INVARIANT Inv", "TLCGet(1)", 3],
  ["PROPERTY Steps", "TLCGet(1)", 3],
  ["INVARIANT Few", 'TLCGet("distinct")', 1],
])("the explanation of %s has the values that `TLCGet` gave then", async (claim, text, value) => {
  const body = String.raw`ASSUME TLCSet(1, 0)
Init == x = 0
Next == x' = (x + 1) % 6
Inv == TLCSet(1, TLCGet(1) + 1) /\ TLCGet(1) < 3
Steps == [][TLCSet(1, TLCGet(1) + 1) /\ TLCGet(1) < 3]_x
Few == x = 0 => TLCGet("distinct") > 1`;
  const { claims } = await checked(body, `INIT Init NEXT Next ${claim}`, { continue: true });
  expect(claims.at(-1)).toMatchObject({ why: { value: false, parts: expect.arrayContaining([{ text, value }]) } });
});

test.each([
  [String.raw`TLCSet(1, x) /\ TLCGet(1) = x /\ TLCSet(1, 3 * x) /\ TLCGet(1) < 5`, { text: "TLCGet(1) < 5" }],
  [String.raw`\A i \in 1..3 : TLCSet(1, i + x) /\ TLCGet(1) < 5`, { bindings: [{ name: "i", value: 3 }] }],
  [String.raw`IF TLCGet(1) < 2 THEN TLCSet(1, TLCGet(1) + 1) ELSE TLCSet(1, 0) /\ TLCGet(1) = x`, {}],
  [String.raw`TLCSet(1, R + 1) /\ TLCGet(1) = R /\ x < 2`, { text: "x < 2" }],
])("an explanation tells the reads of one register apart: %s", async (claim, why) => {
  const body = `ASSUME TLCSet(1, 0)\nInit == x = 0\nNext == x' = (x + 1) % 6\nR == TLCGet(1)\nInv == ${claim}`;
  const { claims } = await checked(body, "INIT Init NEXT Next INVARIANT Inv");
  expect(claims.at(-1)).toMatchObject({ why: { value: false, ...why } });
});
