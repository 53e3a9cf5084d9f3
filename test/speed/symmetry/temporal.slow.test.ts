import { describe, expect, test } from "vitest";
import { compareExpectations, unreducedOptions } from "../../../src/check/expectations.js";
import type { CheckOptions } from "../../../src/check/options.js";
import { present } from "../../../src/core/base/present.js";
import { emptiedClaimOf } from "../../../src/core/contracts/finding.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import type { Model } from "../../../src/core/language/model.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { difference } from "../../core/language/random/compare.js";
import { diskIfForced } from "../../support/forced-archive.js";
import { seeded } from "../../support/mutations.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { MANY_PERMUTATIONS } from "../../support/symmetric.js";
import { symmetricTemporalSpec } from "../../support/symmetric-temporal.js";

useSmallBatches();

const SEED = Number(process.env.SEED ?? 1996);
const SPECS = Number(process.env.SPECS ?? 8);

function modelOf(text: string, abstract = "", name?: string): Model {
  const { model, diagnostics } = compile(text, { read: () => abstract, model: name });
  if (model === undefined) throw new Error(`${diagnostics[0]?.message}\n${text}\n${abstract}`);
  return model;
}

/** Returns what does not depend on the reduction. */
function verdictOf(result: CheckResult) {
  const { status, claims, counts, faults, findings } = byGroup(result);
  return {
    status,
    claims: claims.map((claim) => [
      claim.name,
      claim.status,
      claim.trace?.loop || claim.trace?.lassoSteps !== undefined ? "lasso" : claim.trace?.states.length,
    ]),
    depth: counts.depth,
    faults: faults.length,
    findings: findings.flatMap((each) => (emptiedClaimOf(each) === "Step" ? [] : each.code)),
  };
}

/** Checks with symmetry in both engines, and compares with a check of all states. */
async function compare(model: Model, message = ""): Promise<CheckResult> {
  const run = (options: CheckOptions) =>
    check(model, { continue: true, memory: 2 ** 28, ...diskIfForced(), ...options });
  const result = await run({});
  expect(result.engine.name, message).toBe("generated");
  expect(verdictOf(result), message).toEqual(verdictOf(await run({ symmetry: false })));
  expect(difference({ result: await run({ engine: "reference" }) }, { result }), message).toBeUndefined();
  return result;
}

const statusesOf = ({ claims }: CheckResult): string[] => claims.slice(1).map(({ status }) => status);

const token = (fairness: string, members = 3): string => `spec Token
type A = symmetric ${members}
var owner: A = any
${fairness} action Take(a in A) { owner := a }
`;

const lock = (fairness: string, members = 3): string => `spec Lock
type A = symmetric ${members}
var owner: A? = none
${fairness} process P(p in A) {
  enter: when owner == none  owner := p
  leave: owner := none  goto enter
}
property Served: forall p in A: P(p) at enter ~> P(p) at leave
`;

describe("a search of orbits", () => {
  test("follows members through steps that stay in one orbit", async () => {
    const result = await compare(
      modelOf(`${token("fair")}
property Each: forall p in A: always eventually owner == p
property Rests: exists p in A: eventually always owner == p
property Moves: always eventually owner' != owner
step invariant Stays: owner' == owner`),
    );
    expect([result.counts.states, statusesOf(result)]).toEqual([1, ["holds", "fails", "holds", "fails"]]);
  });

  test.each([
    ["fair", "fails"],
    ["strongly fair", "holds"],
  ])("finds that a lock for %s processes %s", async (fairness, status) => {
    const result = await compare(modelOf(lock(fairness)));
    expect([result.counts.states, statusesOf(result)]).toEqual([2, [status]]);
  });

  test.each([
    ["fair", "holds"],
    ["fairness weak: Take(_)", "fails"],
  ])("finds that with `%s`, fairness to each member of an abstract spec %s", async (fairness, status) => {
    const text = `${token(fairness)}refines Abstract from "abstract.steps"`;
    const result = await compare(modelOf(text, token("fair").replace("Token", "Abstract")));
    expect([result.counts.states, statusesOf(result)]).toEqual([1, [status]]);
  });

  test("ignores the positions in a small unordered channel", async () => {
    const { counts } = await compare(
      modelOf(`spec Mail
type A = symmetric 2
var owner: A = any
channel net of A max 2
fair action Send(a in A) { send a to net }
property Heard: eventually owner in range(net)`),
    );
    // No message, one of two, or one of three pairs.
    expect(counts.states).toBe(6);
  });

  test("ends early at a lasso among the orbits so far", async () => {
    const { claims, exact, symmetry } = await check(
      modelOf(`spec Counters
type A = symmetric 3
var count: A -> 0..9999 = [a in A: 0]
fair action Step(a in A) { either { count[a] := count[a] + 1 } or { count[a] := 0 } }
property Grows: forall a in A: eventually count[a] == 2`),
    );
    expect([claims[1]?.status, exact, symmetry?.unreduced]).toEqual(["fails", false, undefined]);
  });

  test("lifts a lasso in which each of 20 members has to move", async () => {
    const { counts, claims } = await check(
      modelOf(`spec Lamps
type A = symmetric 20
var lit: A -> bool = [a in A: false]
fair action Flip(a in A) { lit[a] := not lit[a] }
property Bright: eventually forall a in A: lit[a]`),
    );
    const treatments = claims[1]?.trace?.loop?.fairness.map(({ treatment }) => treatment);
    expect([counts.states, treatments]).toEqual([21, new Array(20).fill("taken")]);
  });
});

describe("every state is visited", () => {
  const logs = `spec Logs
type A = symmetric 2
var log: A -> seq of bool = [a in A: []]
fair action Write(a in A) { log[a] := [true] }
def isEmpty = forall a in A: log[a] == []
def hasHead = isEmpty or exists a in A: head(log[a])
`;
  const refines = 'refines Abstract from "abstract.steps"';
  test.each([
    [
      `${token("fair", 5)}property X: exists p in A: eventually always owner == p`,
      "",
      "X is about too many symmetric values",
    ],
    [`${logs}property X: always hasHead`, "", "the evaluation of X may end in an error"],
    [`${logs}always possible X: hasHead`, "", "the evaluation of X may end in an error"],
    [`${logs}step invariant X: hasHead or log' == log`, "", "has an error"],
    [`${logs}fairness weak: Write(_) when hasHead\nproperty X: eventually not isEmpty`, "", "the evaluation of X"],
    [`${logs}${refines} with { b = hasHead }`, "spec Abstract var b: bool = true", "the evaluation of Abstract"],
    [logs + refines, logs.replace("Logs", "Abstract").replace("{ log", "{ when hasHead  log"), "an error in Abstract"],
    [
      `spec Line type A = symmetric 2 channel c of A max 2, fifo action Put(a in A) { send a to c } ${refines}`,
      "spec Abstract type A = symmetric 2 channel c of A max 2 action Put(a in A) { send a to c }",
      "an unordered channel an order",
    ],
  ])("in case %#, and the result says why", async (text, abstract, reason) => {
    expect((await compare(modelOf(text, abstract))).symmetry?.unreduced).toContain(reason);
  });
});

test.each([
  ["states 2  steps 4", true],
  ["states 4  steps 6", true],
  ["states 3", false],
  ["states 13", false],
])("a model may have the counts of orbits or of all states: %s", async (counts, isRight) => {
  const model = modelOf(`${lock("strongly fair")}model m { holds Served  ${counts} }`, "", "m");
  const [result, chosen] = [await check(model, { continue: true }), present(model.chosen)];
  const options = unreducedOptions(result, chosen);
  const unreduced = options && (await check(model, { continue: true, ...options }));
  expect(compareExpectations(result, chosen, unreduced).every(({ passed }) => passed)).toBe(isRight);
});

test(`${SPECS} random specs have the verdicts of all states (seed ${SEED})`, { timeout: 45_000 * SPECS }, async () => {
  const statuses: string[] = [];
  for (let seed = SEED; seed < SEED + SPECS; seed++) {
    const { text, abstract } = symmetricTemporalSpec(seeded(seed));
    const whole = seed % 2 === 0 ? text : text + MANY_PERMUTATIONS;
    const result = await compare(modelOf(whole, abstract), `seed ${seed}\n${whole}\n${abstract}`);
    if (result.symmetry?.unreduced === undefined) statuses.push(...statusesOf(result));
  }
  for (const wanted of ["holds", "fails"])
    expect(statuses.filter((each) => each === wanted).length).toBeGreaterThan(SPECS);
});
