import { describe, expect, it } from "vitest";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { present } from "../../../src/core/base/present.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { byGroup } from "../../support/remarks.js";
import { formatHeadline } from "../../support/reports.js";
import { useSmallBatches } from "../../support/small-batches.js";

useSmallBatches();

type Parts = Partial<Record<"units" | "init" | "next" | "claim" | "config", string>>;

function modelOf({ units = "", init = "x = 0", next = "x' = x", claim = "x < 99", config = "" }: Parts, isTlc = false) {
  const head = "---- MODULE M ----\nEXTENDS Integers, TLC, TLCExt, Randomization\nVARIABLE x";
  const text = `${head}\n${units}\nInit == ${init}\nNext == ${next}\nClaim == ${claim}\nOther == x >= 0\n====`;
  const file = { name: "M.cfg", text: `INIT Init NEXT Next INVARIANT Claim Other ${config}` };
  return present(compileTla(text, { name: "M.tla", config: file, staysInConstraints: isTlc }).model);
}

const DRAW = "RandomElement(1..9)";
const ALL = ["deadlock", "Claim", "Other"];

describe.each([undefined, "reference"] as const)("a check with the engine %s", (engine) => {
  it.each<[Parts, string[]]>([
    [{ init: `x = ${DRAW}` }, ALL],
    [{ next: `x' = IF x = 5 THEN ${DRAW} ELSE (x + 1) % 10` }, ALL],
    [{ next: "\\E n \\in RandomSubset(2, 1..3) : x' = n" }, ALL],
    [{ next: "\\E s \\in RandomSetOfSubsets(2, 1, 1..3) : x' \\in s \\cup {0}" }, ALL],
    [{ next: "x' = TestRandomSetOfSubsets(2, 1, 1..3)[1]" }, ALL],
    [{ next: `x' = TLCCache(${DRAW}, x)` }, ALL],
    [{ units: "CONSTANT P(_)", next: "x' = P(1..9)", config: "CONSTANT P <- RandomElement" }, ALL],
    [{ units: "P(s) == 1", next: "x' = P(1..9)", config: "CONSTANT P <- RandomElement" }, ALL],
    [{ units: "With(P(_)) == P(1..9)", next: "x' = With(RandomElement)" }, ALL],
    [{ units: "T == INSTANCE TLC", next: `x' = T!${DRAW}` }, ALL],
    [{ next: `LET r == ${DRAW} IN x' = r` }, ALL],
    [{ units: `Pick(s) == RandomElement(s)\nN == Pick(1..9)`, init: "x = N", next: "x' = Pick(1..9)" }, ALL],
    [{ claim: `x < ${DRAW}` }, ["Claim"]],
    [{ claim: `${DRAW} < 10` }, ["Claim"]],
    [{ units: `Post == ${DRAW} > 0`, config: "POSTCONDITION Post" }, []],
  ])("has no verdict on a sample of %j", async (parts, undecided) => {
    const result = await check(modelOf(parts), { engine });
    expect(result).toMatchObject({ status: "incomplete", gaps: [{ code: "random sample" }] });
    expect(result.claims.filter(({ status }) => status !== "holds").map(({ name }) => name)).toEqual(undecided);
    expect(result.postconditions ?? []).toEqual([]);
    expect(formatHeadline(result, plain)).toMatch(/^Incomplete: .*because only one value of `\w+` was tried\.$/);
  });

  it.each<[Parts, string[]]>([
    [{ units: `N == ${DRAW}`, init: "x = N" }, ALL],
    [{ units: `N == ${DRAW}`, next: "x' = IF x = 5 THEN N ELSE (x + 1) % 10" }, ALL],
    [{ units: "S == RandomSubset(2, 1..9)", next: "\\E n \\in S : x' = n" }, ALL],
    [{ units: `CONSTANT N\nD == ${DRAW}`, next: "x' = N", config: "CONSTANT N <- D" }, ALL],
    [{ units: `ASSUME TLCSet(1, ${DRAW})`, init: "x = TLCGet(1)" }, ALL],
    [{ units: `Near == x < ${DRAW}`, config: "CONSTRAINT Near" }, ALL],
    [{ units: `N == ${DRAW}`, claim: "x < N" }, ["Claim"]],
    [{ units: `N == ${DRAW}\nLive == <>(x < N)`, config: "PROPERTY Live" }, ["Live"]],
    [{ units: `N == ${DRAW}\nPost == N > 0`, config: "POSTCONDITION Post" }, ["Post"]],
  ])("holds within the sample of %j", async (parts, claims) => {
    const result = await check(modelOf(parts), { engine });
    expect(byGroup(result)).toMatchObject({
      status: "holds",
      general: [{ code: "random sample", level: "doubt", claims }],
    });
    expect(formatHeadline(result, plain)).toMatch(/^Holds, but in doubt.*within that sample/);
  });

  it.each<Parts>([
    { units: `Unused == ${DRAW}` },
    { next: `x' = IF x = 5 THEN ${DRAW} ELSE x` },
    { units: `N == ${DRAW}`, next: "x' = IF x = 5 THEN N ELSE x" },
    { units: "R == RandomSubset(2, 1..9)\nS == IF 1 > 2 THEN R ELSE 1..9", next: "\\E n \\in S : x' = n" },
    { next: "x' = RandomElement({7})" },
    { next: "x' \\in RandomSubset(3, 1..3) \\cup RandomSubset(0, 1..3)" },
    { next: "x' \\in UNION (RandomSetOfSubsets(2, 3, 1..3) \\cup RandomSetOfSubsets(2, 0, 1..3))" },
    { next: `x' = ${DRAW}`, claim: "x = 0" },
  ])("has no remark on %j", async (parts) => {
    expect(byGroup(await check(modelOf(parts), { engine })).general).toEqual([]);
  });
});

it("a draw counts if only the graph for liveness needs it", async () => {
  const units = `N == ${DRAW}\nLive == <>[](x = 77 => N > 0)`;
  const model = modelOf({ units, next: "x' = (x + 1) % 90", config: "PROPERTY Live" });
  // A profiled search records no steps.
  const result = await check(model, { onProfile: () => {} });
  expect(byGroup(result)).toMatchObject({ engine: { name: "generated" }, general: [{ claims: ["Live"] }] });
});

it("the rules of TLC have no remark", async () => {
  expect(byGroup(await check(modelOf({ init: `x = ${DRAW}` }, true))).general).toEqual([]);
});

it("a deadlock names the guard that its draw has made false", async () => {
  const { claims } = await simulate(modelOf({ next: `${DRAW} # 4 /\\ x' = x` }), { runs: 1 });
  expect(claims).toMatchObject([{ kind: "deadlock", waits: [{ name: "Next" }] }]);
});

it.each<[Parts, string[]]>([
  [{ units: `N == ${DRAW}`, next: "x' = N" }, ["random constant"]],
  [{ units: `CONSTANT N\nD == ${DRAW}`, next: "x' = N", config: "CONSTANT N <- D" }, ["random constant"]],
  [{ units: `Unused == ${DRAW}`, next: `LET r == ${DRAW} IN x' = r` }, []],
  [{ units: "Pick(s) == RandomElement(s)", init: "x = Pick(1..9)" }, []],
  [{ units: `ASSUME TLCSet(1, ${DRAW})`, next: "x' = TLCGet(1)" }, ["random constant"]],
  [{ units: `N == ${DRAW}\nASSUME TLCSet("s:n", N)`, init: 'x = TLCGetOrDefault("s:n", 0)' }, ["random constant"]],
  [{ units: `Store(k, v) == TLCSet(k, v)\nASSUME Store(1, ${DRAW})`, next: "x' = TLCGet(1)" }, ["random constant"]],
  [{ units: `K == 2\nASSUME TLCSet(1, ${DRAW}) /\\ TLCSet(K, 0)`, next: "x' = TLCGet(K)" }, []],
  [{ units: `ASSUME \\A k \\in 1..2 : TLCSet(k, ${DRAW})`, next: `x' = TLCGet("level") % 2` }, []],
])("a simulation says whether all runs share the sample of %j", async (parts, codes) => {
  const { general } = byGroup(await simulate(modelOf(parts), { runs: 1, engine: "reference" }));
  expect(general.map(({ code }) => code)).toEqual(codes);
});

describe.each([false, true])("a simulation that picks the action first: %s", (picksActionFirst) => {
  const RARE = "RandomElement(1..99)";
  it.each<[Parts, number, number]>([
    [{ init: `x = ${RARE}` }, 2000, 1],
    [{ init: `x = ${RARE} /\\ x > 90` }, 2000, 1],
    [{ next: `x' = ${RARE}` }, 2000, 1],
    [{ next: `\\E n \\in RandomSubset(1, 1..99) : x' = n` }, 2000, 1],
    [{ next: `x' = IF ${RARE} = 1 THEN 99 ELSE x` }, 1, 2000],
    [{ units: `Go == ${RARE} = 1 /\\ x' = 99`, next: "Go \\/ x' = x" }, 1, 4000],
    [{ init: "x = 99", claim: `x # ${RARE}` }, 2000, 0],
  ])("draws anew in %j, and replays its values", async (parts, runs, steps) => {
    const options = { runs, steps, picksActionFirst, isEndedByViolation: true };
    const result = await simulate(modelOf(parts), options);
    expect(result.claims[0]?.trace?.states.at(-1)?.values).toEqual([99]);
    expect(await simulate(modelOf(parts), { ...options, engine: "reference" })).toEqual(result);
  });
});
