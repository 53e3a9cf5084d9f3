import { describe, expect, it } from "vitest";
import { plain } from "../../../src/core/report/style.js";
import { Checker } from "../../../src/tools/prove/check/checker.js";
import { findCounterexample } from "../../../src/tools/prove/check/counterexample.js";
import type { ProofOptions } from "../../../src/tools/prove/options.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { cutShort } from "../../../src/tools/prove/report/partial-result.js";
import type { ProofResult } from "../../../src/tools/prove/result.js";
import { proveTla } from "../../../src/tools/prove/tla/prove-tla.js";
import { formatProof, formatProofJson } from "../../support/proof-reports.js";
import { AMPLE_SECONDS, ample, testSolver } from "./support.js";

const solver = await testSolver();

/** Stops a proof before it searches for lemmas, and returns what it knows then. */
async function beforeLemmas(run: (options: ProofOptions) => Promise<ProofResult>): Promise<ProofResult> {
  let known: ProofResult | undefined;
  const onProgress: ProofOptions["onProgress"] = ({ result }) => {
    if (!result.stages?.some(({ name }) => name === "written invariants")) return;
    known = result;
    throw new Error("stopped");
  };
  return run({ seconds: AMPLE_SECONDS, onProgress }).catch((error) => known ?? Promise.reject(error));
}

/** Each of c, b and a copies the one after it. Nothing says that `gain` is positive. */
const CHAIN = `spec Chain
const N = 2
var gain: int = 1
var a: 1..N -> int = [p in 1..N: 0]
var b: int = 0
var c: int = 0
action Raise { gain := gain + 1 }
action Add(p in 1..N) { a[p] := a[p] + gain }
action CopyA { b := a[1] }
action CopyB { c := b }
def fine(p: 1..N) = p <= N and a[p] >= 0 and p > 0
`;
const CLAIMS = ["invariant C: c >= 0", "invariant B: b >= 0", "invariant A: forall p in 1..N: fine(p)"];

async function explained(lines: readonly string[], options: ProofOptions = {}) {
  const input = { text: CHAIN + lines.join("\n") };
  const result = await beforeLemmas((stop) => prove(input, solver, { every: "N", ...options, ...stop }));
  const { source } = new Problem(input).model;
  const of = (name: string) => result.claims.find((claim) => claim.name === name);
  return { result, source, of, text: formatProof(result, { style: plain, source }) };
}

const ROOT = { obstacle: { step: "Add", conjunct: { text: "a[p] >= 0" } } };
const titlesIn = (text: string) => text.match(/^A (counterexample|gap) .*/gm);

describe("an undecided report", () => {
  it.each([[CLAIMS], [CLAIMS.toReversed()]])("shows only what fails given all invariants", async (claims) => {
    const { of, text } = await explained(claims);
    expect([of("A"), of("B"), of("C")]).toMatchObject([ROOT, { waitsFor: ["A"] }, { waitsFor: ["A"] }]);
    expect(titlesIn(text)).toEqual(["A counterexample to induction for A, for N = 2:"]);
    expect(text).toMatch(/breaks this part of A:\n.*11:32\n.*\n.*\n.* \^{9}\n/);
    expect(text).toMatch(/C +undecided: it waits for `A`/);
  });

  it("shows no state that an invariant excludes, although the solver offers one", async () => {
    const text = `spec S  var low: int = 0  var high: int = 0  var a: int = 0  var b: int = 0  var isWide: bool = false
      action Look { isWide := high > low + 50 }
      invariant Held: forall n in low..high: n == a or n == b
      invariant Narrow: not isWide`;
    const induction = new Checker(new Problem({ text }), solver, {}).induction(4);
    // As if the solver had tried no instance of the quantifier.
    Object.assign(induction.obligations, { hypothesis: () => true });
    expect(findCounterexample({ induction, goal: 1, deadline: ample() }, [1])).toBeDefined();
    expect(findCounterexample({ induction, goal: 1, deadline: ample() }, [0, 1])).toBeUndefined();
  });

  it("starts at a lemma that was not selected, also after a cut and with `--why`", async () => {
    const { result, source } = await explained(CLAIMS, { claims: ["C"] });
    const cut = cutShort(result, { kind: "time", seconds: 1 });
    expect(JSON.parse(formatProofJson(cut, source))).toMatchObject({
      claims: [{ name: "C", waitsFor: ["A"], reason: "it waits for `A`" }],
      openLemmas: [{ name: "A", obstacle: { step: "Add", conjunct: { at: { start: { line: 11, column: 32 } } } } }],
    });
    expect(titlesIn(formatProof(cut, { style: plain, source, why: true }))).toEqual([
      "A counterexample to induction for A, for N = 2:",
      "A counterexample to induction for C without the unproved invariants, for N = 2:",
    ]);
  });

  it("has each root, also that of a step invariant", async () => {
    const { of } = await explained([...CLAIMS, "step invariant Up: gain' >= gain and b' >= b"]);
    expect([of("A"), of("Up")]).toMatchObject([ROOT, { obstacle: { step: "CopyA", conjunct: { text: "b' >= b" } } }]);
    expect(of("C")?.waitsFor).toEqual(["A"]);
  });

  it("lets an assertion wait, and with it each claim", async () => {
    const { of, result } = await explained([...CLAIMS, "action Test { assert c >= 0 }", "invariant Plain: N > 0"]);
    expect([result.errors.waitsFor, of("Plain")?.waitsFor]).toEqual([["A"], ["A"]]);
  });

  it("names the step and the conjunct without a counterexample", async () => {
    const { of, text } = await explained(["invariant Far: gain > 0 and (N > 500 => c == 0) and gain > -1"]);
    expect(of("Far")).toMatchObject({ counterexample: undefined, obstacle: { step: "CopyB" } });
    expect(of("Far")?.obstacle?.conjunct?.text).toContain("N > 500 => c == 0");
    expect(text).toMatch(/A gap in the proof of Far:.*the step CopyB.*cannot show this part/s);
  });

  it("waits for no claim that a model expects to fail", async () => {
    const models = ["model right { holds C }", "model wrong { fails B }"];
    const { of } = await explained([...CLAIMS, ...models]);
    expect(of("C")?.obstacle).toEqual({ step: "CopyB", conjunct: undefined });
  });

  it("speaks of the module in TLA+", async () => {
    const text = String.raw`---- MODULE Chain ----
EXTENDS Integers
CONSTANT Node
VARIABLES gain, a, b
Init == gain = 1 /\ a = [p \in Node |-> 0] /\ b = 0
Add(p) == a' = [a EXCEPT ![p] = @ + gain] /\ UNCHANGED <<gain, b>>
Drop == gain > 5 /\ gain' = gain - b /\ UNCHANGED <<a, b>>
Copy(p) == b' = a[p] /\ UNCHANGED <<gain, a>>
Next == Drop \/ \E p \in Node : Add(p) \/ Copy(p)
Fine(p) == /\ a[p] # b + 1 \/ a[p] > b
           /\ a[p] >= 0
A == b \in Int /\ \A p \in Node : Fine(p)
B == b >= 0
====`;
    const config = { name: "Chain.cfg", text: "INIT Init NEXT Next CONSTANT Node = {m, n} INVARIANTS A B" };
    const input = { name: "Chain.tla", text, config, modules: [], constants: {}, claims: [] };
    expect(
      await beforeLemmas((stop) => proveTla(input, solver, { every: "Node", claims: ["B"], ...stop })),
    ).toMatchObject({
      claims: [{ name: "B", waitsFor: ["A"], reason: "it waits for `A`" }],
      openLemmas: [{ name: "A", ...ROOT, counterexample: { trace: { arbitrary: true } } }],
    });
  });
});
