import { expect, it, onTestFinished, vi } from "vitest";
import type { ProofOptions } from "../../../src/prove/options.js";
import { cutShort } from "../../../src/prove/report/partial-result.js";
import { formatProof } from "../../../src/prove/report/text.js";
import { Guard } from "../../../src/prove/tla/guard/guard.js";
import { proveTla } from "../../../src/prove/tla/prove-tla.js";
import { compileInput } from "../../../src/prove/tla/translated-proof.js";
import { plain } from "../../../src/report/style.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";

const solver = await testSolver();

async function proveModule(body: string, entries: string, options: ProofOptions = {}) {
  const text = `---- MODULE M ----\nEXTENDS Integers\n${body}\n====`;
  const config = { name: "M.cfg", text: `INIT Init NEXT Next ${entries}` };
  const input = { name: "M.tla", text, config, modules: [], constants: {}, claims: [] };
  const result = await proveTla(input, solver, { seconds: AMPLE_SECONDS, ...options });
  return { result, report: formatProof(result, { style: plain, source: compileInput(input).source }) };
}

const COUNTER = String.raw`VARIABLE x
Init == x = 0
Next == x' = x + 1
Natural == x \in Nat
Small == x < 2
Grows == <>(x = 1)`;

it("names what a proof assumes, keeps and ignores", async () => {
  const body = `CONSTANTS N, Nil\nASSUME N > 2 /\\ N # 5\n${COUNTER}\nLow == 0\nLower == -1\nInv == x + N > Low`;
  const entries = "CONSTANTS N = 3 Nil = Nil Low <- Lower INVARIANT Inv CONSTRAINT Small PROPERTY Grows";
  const { report } = await proveModule(body, entries, { every: "N" });
  expect(report.replaceAll("\n", " ")).toContain(
    "Proved for every N >= 3 such that `N # 5`: true in every behaviour of Init and Next. Not proved: Grows. " +
      "Assumed: Nil is a model value. Replaced: `Low <- Lower`. Ignored: `CONSTRAINT Small`.",
  );
  expect(report).not.toContain("no step ends in an error");
});

it("lets no verdict out that the guard withholds, not even as progress", async () => {
  vi.spyOn(Guard.prototype, "confirm").mockReturnValue({ difference: "it differs", unconfirmed: [] });
  vi.spyOn(Guard.prototype, "replay").mockReturnValue({ status: "undecided", reason: "it is no run" });
  onTestFinished(() => void vi.restoreAllMocks());
  const reports: unknown[] = [];
  const { result } = await proveModule(COUNTER, "INVARIANTS Natural Small", {
    onProgress: (progress) => reports.push(progress),
  });
  expect(result.claims.map(({ reason }) => reason)).toEqual(["it differs", "it is no run"]);
  expect(reports.length).toBeGreaterThan(1);
  expect(JSON.stringify([reports, result])).not.toMatch(/"(proved|fails)"/);
});

it("finds a violation that needs a large choice in an earlier step", async () => {
  const body = String.raw`VARIABLES x, y
Init == x = 0 /\ y = 0
Next == y' = x /\ \E n \in Nat : x' = x + n
Inv == y # 70000001`;
  const [claim] = (await proveModule(body, "INVARIANT Inv")).result.claims;
  expect(claim?.trace?.states.map(({ values }) => values[1])).toEqual([0, 0, 70000001]);
});

it.each([
  [{ claims: ["Natural", "Grows"] }, "`Grows` is neither an invariant"],
  [{ claims: ["Natural"], every: "K" }, "no constant `K`"],
])("refuses %j", async (options, message) => {
  await expect(proveModule(COUNTER, "", options)).rejects.toThrow(message);
});

it("says how to make a CHOOSE without a set a model value", async () => {
  const body = "None == CHOOSE v : v \\notin Nat VARIABLE x Init == x = None Next == x' = 1 Inv == x # 0";
  await expect(proveModule(body, "INVARIANT Inv")).rejects.toMatchObject({
    diagnostics: [{ hint: expect.stringContaining("`--const None=None`") }],
  });
});

it.each(["T", '{"server"}'])("finds lemmas about the processes of S and %s", async (others) => {
  const body = String.raw`CONSTANTS S, T VARIABLES pc, free
All == S \cup ${others}
Init == pc = [p \in All |-> "idle"] /\ free = TRUE
Go(p, from, to) == pc[p] = from /\ pc' = [pc EXCEPT ![p] = to]
Step(p) == (Go(p, "idle", "in") /\ free /\ free' = FALSE) \/ (Go(p, "in", "idle") /\ free' = TRUE)
Next == (\E p \in S : Step(p)) \/ \E p \in ${others} : Step(p)
Inv == \A p \in S, q \in ${others} : pc[p] = "idle" \/ pc[q] = "idle"`;
  const { result, report } = await proveModule(body, "CONSTANTS S = {a, b} T = {c} INVARIANT Inv", { every: "S" });
  expect(result, report).toMatchObject({ status: "proved", lemmas: { name: "Reason" } });
});

it("finds a violation that needs as many processes as a number of the module", async () => {
  const body = String.raw`CONSTANT N VARIABLES here, count
Init == here = {} /\ count = 0
Next == \E p \in (1..N) \ here : here' = here \cup {p} /\ count' = (count + 1) % 20
Inv == count = 0 => here = {}`;
  const [claim] = (await proveModule(body, "CONSTANT N = 2 INVARIANT Inv", { every: "N" })).result.claims;
  expect(claim?.trace?.states).toHaveLength(21);
});

it("blames only the length of a growing queue that is filtered, even at a time limit", async () => {
  const body = String.raw`INSTANCE Sequences VARIABLES q, has
Init == q = <<>> /\ has = FALSE
Next == (q' = Append(q, 0) /\ has' = TRUE) \/ (has /\ q' = SelectSeq(Tail(q), LAMBDA n : n = 0) /\ has' = FALSE)
Inv == has => Len(q) > 0`;
  const onProgress: ProofOptions["onProgress"] = ({ result }) => {
    if (result.errors.reason?.includes("bound")) throw cutShort(result, { kind: "time", seconds: 1 });
  };
  await expect(proveModule(body, "INVARIANT Inv", { onProgress })).rejects.toMatchObject({
    claims: [{ reason: expect.stringContaining("bound on its length") }],
    errors: { counterexample: undefined },
  });
});

it("prints no value of a constant that rests on an ignored replacement", async () => {
  const body = `CONSTANT B\n${COUNTER}\nFew == 0..3\nDigits == {n \\in 0..9 : n \\in Nat}\nInv == x % 8 \\in B`;
  const { report } = await proveModule(body, "CONSTANTS Nat <- Few B <- Digits INVARIANT Inv");
  expect(report).toContain("Proved, where B = Digits:");
});

it("finds the lemmas of a queue that grows without bound", async () => {
  const body = String.raw`INSTANCE Sequences
VARIABLES q, n
Init == q = <<>> /\ n = 0
Next == (n' = n + 1 /\ q' = Append(q, n)) \/ (q # <<>> /\ q' = Tail(q) /\ n' = n)
Old == q # <<>> => Head(q) < n`;
  const { result } = await proveModule(body, "INVARIANT Old");
  expect(result).toMatchObject({ status: "proved", lemmas: { name: "Reason" } });
});

it("tries the sizes near a modulus before it searches for lemmas", async () => {
  const body = String.raw`CONSTANT N VARIABLES inside, count
Init == inside = {} /\ count = 0
Next == \E p \in 1..N : IF p \in inside THEN inside' = inside \ {p} /\ count' = (count - 1) % 32
                                         ELSE inside' = inside \cup {p} /\ count' = (count + 1) % 32
Inv == count = 0 => inside = {}`;
  const { result } = await proveModule(body, "CONSTANT N = 2 INVARIANT Inv", { every: "N" });
  expect([result.status, result.stages?.at(-1)?.name]).toEqual(["fails", "near numbers"]);
});
