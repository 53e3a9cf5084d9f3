import { expect, it } from "vitest";
import { remarksOf } from "../../../src/check/report/remarks/remarks.js";
import { plain } from "../../../src/core/report/style.js";
import type { ProverOptions } from "../../../src/tools/prove/options.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { seeksOnlyLemmas } from "../../../src/tools/prove/report/partial-result.js";
import type { ProofProgress, ProofResult } from "../../../src/tools/prove/result.js";
import { proveTla } from "../../../src/tools/prove/tla/prove-tla.js";
import { formatProof } from "../../support/proof-reports.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { moduleOf } from "./finite/support.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

useSmallBatches();

const solver = await testSolver();
const limits = { seconds: AMPLE_SECONDS, spareSeconds: 0.1 };
const kindsOf = (result: ProofResult | undefined) =>
  result?.smallSearch ? byGroup(result.smallSearch).findings.map(({ code }) => code) : [];

const BLOCK = "progress Served { helpful: P(i) }";
const specOf = (away: string, rest = BLOCK): string => `spec S  const N = 2
  fair process P(i in 1..N) { away: ${away}  wait: skip  cs: goto away }
  property Served: forall i in 1..N: P(i) at wait ~> P(i) at cs
  ${rest}`;
const forcedOf = (rest = BLOCK): string => `spec S  const N = 2
  fair process P(i in 1..N) { call: either { skip } or { goto call } }
  property Served: forall i in 1..N: eventually P(i) at done
  ${rest}`;
const SHUT = "when N < 0";
const STAYS = "either { skip } or { goto away }";
const CLOCK = `${BLOCK}  var now: int = 0  action Tick { now += 1 }`;
const [EMPTY, STUTTERS] = ["leads from nowhere", "fair branch only stutters"];

it.each<[string, string, ProverOptions, string[]]>([
  [
    "an empty property",
    specOf(SHUT, `${BLOCK}  invariant Away: forall i in 1..N: P(i) at away`),
    { every: "N" },
    [EMPTY],
  ],
  ["one that a search proves", specOf(SHUT), {}, [EMPTY]],
  ["one without a block", specOf(SHUT, ""), { claims: ["Served"] }, [EMPTY]],
  ["a forced branch", forcedOf(), { every: "N" }, [STUTTERS]],
  ["one for every set", forcedOf(`${BLOCK}  const T: set of 1..N = {1}`), { every: ["N", "T"] }, [STUTTERS]],
  ["one with a constraint", forcedOf(`${CLOCK}  constraint C: now < 2`), { every: "N" }, [STUTTERS]],
  ["one with infinitely many states", forcedOf(CLOCK), { every: "N" }, [STUTTERS]],
  ["one that no claim needs", specOf(STAYS), { every: "N" }, []],
  ["a wait beyond a constraint", specOf("when now > 5", `${CLOCK}  constraint C: now < 2`), { every: "N" }, []],
  ["a wait that needs the given size", specOf("when i > 2").replace("N = 2", "N = 3"), { every: "N" }, []],
  ["a wait that needs more", specOf("when i > 1").replace("N = 2", "N = 1"), { every: "N" }, []],
  ["too large a given size", specOf("when i > 0  back: goto away").replace("N = 2", "N = 30"), { every: "N" }, [EMPTY]],
  [
    "a sum that merges",
    specOf("skip", `${BLOCK}  invariant One: sum({1 for i in 1..N when P(i) at cs}) <= 1`),
    {},
    ["equal values add once"],
  ],
  ["a sound property", specOf("skip"), { every: "N" }, []],
])("has the findings of %s", async (_, text, options, kinds) => {
  const result = await prove({ text }, solver, { ...limits, ...options });
  expect([result.status, kindsOf(result)]).toEqual(["proved", kinds]);
});

it("has the findings of a settled verdict before it seeks lemmas", async () => {
  const reports: ProofProgress[] = [];
  const options = { ...limits, spareSeconds: 5, onProgress: (each: ProofProgress) => reports.push(each) };
  await prove({ text: specOf(SHUT) }, solver, options);
  expect(kindsOf(reports.splice(0).find(seeksOnlyLemmas)?.result)).toEqual([EMPTY]);
  await proveTla(moduleOf("Init == x = 0\nNext == x' = 1 - x\nInv == x > 5 => x = 7"), solver, options);
  expect(kindsOf(reports.find(seeksOnlyLemmas)?.result)).toEqual(["left side never true"]);
});

it("has the fairness of a proof among its remarks", async () => {
  const remarks = remarksOf(await prove({ text: specOf("skip") }, solver, limits));
  expect(remarks).toMatchObject([{ code: "fairness assumed", level: "assumption", claims: ["Served"] }]);
});

it("announces no lemmas if the search has proved no claim", async () => {
  const reports: ProofProgress[] = [];
  await prove({ text: specOf(SHUT, "") }, solver, { ...limits, onProgress: (each) => reports.push(each) });
  expect(reports.some(seeksOnlyLemmas)).toBe(false);
});

it("has the findings of a large complete search", async () => {
  const text = `spec S  var a: 0..299 = 0  var b: 0..299 = 0  var x: int = 1
    action A { a := (a + 1) mod 300 }  action B { b := (b + 1) mod 300 }  action Turn { x := (x * 10) mod 239 }
    invariant I: x == 2 => a < b`;
  expect(kindsOf(await prove({ text }, solver, limits))).toEqual(["left side never true"]);
});

const LATE = "release()  leads := false";

it.each<[string, string, ProverOptions, boolean]>([
  [LATE, "", {}, true],
  [LATE, "", { every: "N" }, true],
  [LATE, "var now: int = 0  action Tick { now += 1 }", {}, true],
  ["leads := false  release()", "", {}, false],
])("shows whether `%s` hides a race, with `%s` and %j", async (work, rest, options, isHidden) => {
  const text = `spec S  const N = 2  var owner: 0..N = 0  ${rest}
    procedure release() { give: owner := 0 }
    process P(i in 1..N) {
      var leads: bool = false
      take: when owner == 0  owner := i  leads := true
      work: ${work}
    }
    invariant Owns: forall i in 1..N: (P(i).leads or P(i) at {work, release}) => owner == i`;
  const result = await prove({ text }, solver, { ...limits, ...options });
  const report = formatProof(result, { style: plain, source: new Problem({ text }).model.source });
  expect([result.status, kindsOf(result).length]).toEqual(["proved", Number(isHidden)]);
  expect(/one more label at a call would break Owns/i.test(report)).toBe(isHidden);
});

it.each([
  [1, "proved"],
  [2, "fails"],
])("a proof names the `max` that it assumes: %i", async (max, status) => {
  const text = `spec S  channel c of bool max ${max}  channel d of bool
    action A { send true to c }  invariant One: len(c) <= 1`;
  const result = await prove({ text, name: "s.steps" }, solver, limits);
  expect(result).toMatchObject({ status, boundedChannels: ["c"] });
  const report = formatProof(result, { style: plain, source: undefined, full: false, lanes: false });
  expect(report.includes("Assumes that senders wait while c is full.")).toBe(status === "proved");
});

it("shows a busy wait beside a proof of no deadlock", async () => {
  const text = "spec S  var go: bool = false  process W { w: while not go { skip } }";
  const result = await prove({ text }, solver, { ...limits, claims: ["deadlock"] });
  expect(result.status).toBe("proved");
  expect(remarksOf(result).map(({ code }) => code)).toContain("busy wait");
});
