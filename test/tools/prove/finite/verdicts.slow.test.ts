import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { ProverOptions } from "../../../../src/tools/prove/options.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { prove } from "../../../../src/tools/prove/prove.js";
import { cutShort } from "../../../../src/tools/prove/report/partial-result.js";
import { describeVerdict } from "../../../../src/tools/prove/report/verdicts.js";
import type { ProofProgress, ProofResult } from "../../../../src/tools/prove/result.js";
import { proveTla } from "../../../../src/tools/prove/tla/prove-tla.js";
import { formatProofJson } from "../../../support/proof-reports.js";
import { byGroup } from "../../../support/remarks.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";
import { guardedBy, moduleOf, SKIPPED_BY_CHECK } from "./support.js";

useSmallBatches();

const solver = await testSolver();
const limits = { seconds: AMPLE_SECONDS, spareSeconds: 0.3 };
const BY_SEARCH = "proved by a complete search of 7 states";
const rowsOf = (result: ProofResult) => result.claims.map((claim) => describeVerdict(claim, result));

describe("a finite spec", () => {
  const WHEEL = "spec S\nconst N = 1\nvar x: int = 1\naction Turn { x := (x * 10) mod 239 }";
  const text = `${WHEEL}\ninvariant Inv: x != 2`;
  const proofOf = (spec: string, options: ProverOptions = {}, work?: number) =>
    prove({ text: spec }, solver, { ...limits, ...options }, 0, work);

  it("gets verdicts that say what they rest on", async () => {
    const spec = `${text}\ninvariant Small: x < 239`;
    const result = await proofOf(spec, { smt: true });
    expect([result.status, result.cut, rowsOf(result)]).toEqual([
      "proved",
      undefined,
      [BY_SEARCH, "proved by induction"],
    ]);
    const { claims } = JSON.parse(formatProofJson(result, new Problem({ text: spec }).model.source));
    expect(claims).toMatchObject([{ method: "search", states: 7 }, { method: "induction" }]);
    expect(result.smt).toContain("; Inv rests on a search of all 7 states");
  });

  it.each<[string, string, ProverOptions]>([
    ["a lab", text, { isInductionOnly: true }],
    ["every N", text, { every: "N" }],
    ["an inductive invariant", `${WHEEL}\ninductive invariant Inv: x != 2`, {}],
  ])("needs induction for %s", async (_, spec, options) => {
    expect((await proofOf(spec, options, 0.6)).claims[0]?.status).toBe("undecided");
  });

  it("still gets its lemmas", async () => {
    const spec = `spec S\nvar a: bool = false\nvar b: bool = false\naction Copy { b := a }\ninvariant Inv: not b`;
    expect(rowsOf(await proofOf(spec, { spareSeconds: undefined }))).toEqual(["proved by induction, with 1 lemma"]);
  });

  it("keeps a finished search if the proof is stopped", async () => {
    const known: ProofResult[] = [];
    onTestFinished(() => void vi.restoreAllMocks());
    const onProgress = ({ result }: ProofProgress): void => {
      if (result.status !== "proved") return;
      known.push(cutShort(result, { kind: "interrupted" }), cutShort(result, { kind: "memory" }));
      vi.spyOn(performance, "now").mockReturnValue(Number.MAX_VALUE);
    };
    const late = await proofOf(text, { onProgress });
    expect([...known, late].flatMap(rowsOf)).toEqual([BY_SEARCH, BY_SEARCH, BY_SEARCH]);
  });

  it("has a caveat about a last crash, also if the proof is stopped", async () => {
    const spec = `spec S\nvar lost: bool = false\ninvariant Kept: not lost
      process P { var acked: bool = false  a: acked := true  on crash { lost := acked  goto a } }`;
    const known: ProofResult[] = [];
    const result = await proofOf(spec, { spareSeconds: 0, onProgress: (each) => known.push(each.result) });
    expect(byGroup(result)).toMatchObject({
      claims: [{ method: "search" }],
      caveats: [{ evidence: { claims: [{ name: "Kept" }] } }],
    });
    expect(known.map(byGroup).find(({ status }) => status === "proved")?.caveats).toHaveLength(1);
  });
});

describe("a finite module", () => {
  const WHEEL = "Init == x = 1\nNext == x' = (x * 10) % 239";

  it("gets verdicts on claims without a translation", async () => {
    const body = String.raw`${WHEEL}
RECURSIVE Odd(_)
Odd(n) == IF n % 2 = 1 THEN n ELSE Odd(n \div 2)
Inv == x # 2
Avoided == 1
Seven == 7
True == Odd(x) # Avoided
False == Odd(x) # 25`;
    const result = await proveTla(
      moduleOf(body, "INVARIANTS Inv True False CONSTANT Avoided <- Seven"),
      solver,
      limits,
    );
    expect([result.cut, ...rowsOf(result)]).toEqual([undefined, BY_SEARCH, BY_SEARCH, "fails after 2 steps"]);
    expect(result.basis?.replaced).toEqual(["Avoided <- Seven"]);
  });

  it("is proved if each case of a choice holds", async () => {
    const body = `${WHEEL.replace("x = 1", "x = CHOOSE n \\in {1, 10} : TRUE")}\nInv == x # 2`;
    expect(rowsOf(await proveTla(moduleOf(body), solver, limits))).toEqual([
      "proved by a complete search of 14 states",
    ]);
  });

  it("keeps the verdict of its search if a step cannot be encoded", async () => {
    const input = moduleOf(String.raw`Init == x = [rows |-> {}, moves |-> 0]
Longer(batch) == {<<1>>} \cup {row \o <<2>> : row \in batch}
Next == x.moves < 2 /\ \E batch \in SUBSET x.rows : x' = [rows |-> Longer(batch), moves |-> x.moves + 1]
Inv == \A row \in x.rows : Len(row) <= x.moves`);
    await expect(proveTla(input, solver, { ...limits, isInductionOnly: true })).rejects.toThrow();
    expect(rowsOf(await proveTla(input, solver, limits))).toEqual(["proved by a complete search of 4 states"]);
  });

  it("says that a choice has too many cases", async () => {
    const input = moduleOf("Init == x = 1\nNext == x' = CHOOSE n \\in 1..600 : n >= x\nInv == x # 600");
    expect(rowsOf(await proveTla(input, solver, limits, 0, 3))[0]).toMatch(/^undecided: .*too many cases/);
  });

  it("is settled by its translation if that shows a choice not to matter", async () => {
    const body = `${WHEEL}\nInv == FoldSet(+, x, {1, 2}) # 5`;
    expect(rowsOf(await proveTla(moduleOf(body), solver, limits))).toEqual([BY_SEARCH]);
  });

  it.each([
    "x' = CHOOSE n \\in {x, 2} : TRUE",
    "\\E n \\in Nat : x' = IF n = 1000 THEN 2 ELSE 1",
    "(x = 1 \\/ <<>>[x] = 0) /\\ x' = x",
  ])("is not proved with the step %s", async (next) => {
    const input = moduleOf(`Init == x = 1\nNext == ${next}\nInv == x # 2`);
    expect((await proveTla(input, solver, limits, 0, 1)).claims[0]?.status).not.toBe("proved");
  });
});

it.each(SKIPPED_BY_CHECK.filter(([, isError]) => isError))("replays TLC's error in %s", async (guard) => {
  const { errors } = await proveTla(moduleOf(guardedBy(guard)), solver, { ...limits, isInductionOnly: true });
  expect([errors.status, errors.trace?.states.length]).toEqual(["fails", 3]);
});
