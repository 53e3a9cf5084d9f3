import { expect, it, onTestFinished, vi } from "vitest";
import { plain } from "../../../../src/core/report/style.js";
import type { ProofOptions } from "../../../../src/tools/prove/options.js";
import { cutShort } from "../../../../src/tools/prove/report/partial-result.js";
import { Guard } from "../../../../src/tools/prove/tla/guard/guard.js";
import { proveTla } from "../../../../src/tools/prove/tla/prove-tla.js";
import { compileInput } from "../../../../src/tools/prove/tla/translated-proof.js";
import { formatProof } from "../../../support/proof-reports.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { AMPLE_SECONDS, testSolver } from "../support.js";

useSmallBatches();

const solver = await testSolver();

async function proveModule(
  body: string,
  entries: string,
  options: ProofOptions = {},
  extended: Record<string, string> = {},
) {
  const text = `---- MODULE M ----\nEXTENDS ${["Integers", ...Object.keys(extended)]}\n${body}\n====`;
  const behaviour = entries.includes("SPECIFICATION") ? "" : "INIT Init NEXT Next";
  const config = { name: "M.cfg", text: `${behaviour} ${entries}` };
  const modules = Object.entries(extended).map(([module, own]) => {
    return { module, name: `${module}.tla`, text: `---- MODULE ${module} ----\n${own}\n====` };
  });
  const input = { name: "M.tla", text, config, modules, constants: {}, claims: [] };
  const result = await proveTla(input, solver, { seconds: AMPLE_SECONDS, isInductionOnly: true, ...options });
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
  [{ claims: ["deadlock"] }, "freedom from deadlock cannot be proved for a TLA+ module"],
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
  expect([result.status, result.stages?.at(-1)?.name]).toEqual(["fails", "sizes"]);
});

it("proves claims about the length and the items of a filtered queue of any length", async () => {
  const body = String.raw`INSTANCE Sequences VARIABLES q, n
ToSet(s) == {s[i] : i \in DOMAIN s}
Large == SelectSeq(q, LAMBDA k : k > 5)
Init == q = <<>> /\ n = 0
Next == n \notin ToSet(Large) /\ Len(Large) <= n /\ q' = Append(q, n) /\ n' = n + 1
Old == \A k \in ToSet(Large) : 5 < k /\ k < n
Short == \A k \in ToSet(Large) : k < 40`;
  const { result } = await proveModule(body, "INVARIANTS Old Short");
  expect(result.claims.map(({ status }) => status)).toEqual(["proved", "fails"]);
});

it.each([
  {
    needs: "a step of each of 65 processes",
    body: String.raw`CONSTANT N VARIABLES next, my, pc
Init == next = 0 /\ my = [p \in 1..N |-> 0] /\ pc = [p \in 1..N |-> "idle"]
Draw(p) == pc[p] = "idle" /\ my' = [my EXCEPT ![p] = next % 64] /\ next' = next + 1 /\ pc' = [pc EXCEPT ![p] = "in"]
Next == \E p \in 1..N : Draw(p)
Inv == \A p, q \in 1..N : pc[p] = "in" /\ pc[q] = "in" /\ my[p] = my[q] => p = q`,
    entries: "N = 2",
    every: ["N"],
    steps: 65,
  },
  {
    needs: "a large constant, a long wait and two nodes",
    body: String.raw`CONSTANTS Node, Lease VARIABLES now, until, granted
Init == now = 0 /\ until = [n \in Node |-> 0] /\ granted = 0
Acquire(n) == /\ now >= granted /\ granted' = now + (IF Lease > 600 THEN 600 ELSE Lease)
              /\ until' = [until EXCEPT ![n] = now + Lease] /\ UNCHANGED now
Next == (now' = now + 1 /\ UNCHANGED <<until, granted>>) \/ \E n \in Node : Acquire(n)
Inv == \A a, b \in Node : until[a] > now /\ until[b] > now => a = b`,
    entries: "Node = {n1, n2} Lease = 2",
    every: ["Node", "Lease"],
    steps: 602,
  },
  {
    needs: "a process with a number beyond 1000",
    body: String.raw`CONSTANT N VARIABLES round, used, isTaken
Init == round = [p \in 1..N |-> 0] /\ used = {} /\ isTaken = FALSE
Next == \E p \in 1..N : LET ballot == round[p] * 1000 + p IN
  isTaken' = (ballot \in used) /\ used' = used \cup {ballot} /\ round' = [round EXCEPT ![p] = @ + 1]
Inv == ~isTaken`,
    entries: "N = 2",
    every: ["N"],
    steps: 3,
  },
  {
    needs: "a process that waits while a tag wraps around",
    body: String.raw`VARIABLES tag, value, seen
Init == tag = 0 /\ value = 0 /\ seen = [p \in 1..2 |-> <<>>]
Read(p) == seen[p] = <<>> /\ seen' = [seen EXCEPT ![p] = <<tag, value>>] /\ UNCHANGED <<tag, value>>
Swap(p) == /\ seen[p] # <<>> /\ seen' = [seen EXCEPT ![p] = <<>>]
           /\ IF seen[p][1] = tag THEN tag' = (tag + 1) % 1024 /\ value' = value + 1 ELSE UNCHANGED <<tag, value>>
Next == \E p \in 1..2 : Read(p) \/ Swap(p)
Inv == \A p \in 1..2 : seen[p] # <<>> /\ seen[p][1] = tag => seen[p][2] = value`,
    entries: "",
    every: [],
    steps: 2049,
  },
  ...["@ - a", "@"].map((rest) => ({
    needs: `an initial function with large values, which then become ${rest}`,
    body: String.raw`CONSTANT Account VARIABLES balance, isRich
Init == balance \in [Account -> Nat] /\ isRich = FALSE
Next == \E k \in Account, a \in Nat :
  balance[k] = a + 250000 /\ balance' = [balance EXCEPT ![k] = ${rest}] /\ isRich' = TRUE
Inv == ~isRich`,
    entries: "Account = {a1, a2}",
    every: ["Account"],
    steps: 1,
  })),
])("finds a violation that needs $needs", async ({ body, entries, every, steps }) => {
  const { result, report } = await proveModule(body, `CONSTANTS ${entries} INVARIANT Inv`, { every });
  expect(result.status, report).toBe("fails");
  expect(result.claims[0]?.trace?.states.length).toBeGreaterThan(steps);
});

it("quotes an assumption without its comments", async () => {
  const body = String.raw`CONSTANT N ASSUME N > 7 \/ (* was (* once *) \* 4 *) N = 3 ${COUNTER}`;
  const { report } = await proveModule(body, "CONSTANT N = 3 INVARIANT Natural", { every: "N" });
  expect(report).toContain("such that `N > 7 \\/ N = 3`");
});

it("does not limit a verdict by a constant that only a constraint reads", async () => {
  const body = `CONSTANTS Most, Least\n${COUNTER}\nBound == x \\in Least..Most\nInv == x >= Least`;
  const { result } = await proveModule(body, "CONSTANTS Most = 3 Least = 0 INVARIANT Inv CONSTRAINT Bound");
  expect([result.status, result.constants.map(({ name }) => name)]).toEqual(["proved", ["Least"]]);
});

it("lists each ignored conjunct of a specification that is more than fairness", async () => {
  const mixed = String.raw`\A i \in {2} : WF_x(Next) /\ ~<>(x = i)`;
  const body = String.raw`${COUNTER} Spec == Init /\ [][Next]_x /\ (\A i \in {1} : SF_x(Next)) /\ ${mixed}`;
  const { result } = await proveModule(body, "SPECIFICATION Spec INVARIANT Natural");
  expect(result.basis?.ignored).toEqual([mixed]);
});

it("states each replacement, even if their names are equal", async () => {
  const modules = { A: "LOCAL Op == 0 First == Op", B: "LOCAL Op == 0 Second == Op" };
  const body = "VARIABLE x Five == 5 Six == 6 Init == x = First + Second Next == x' = x Inv == x = 11";
  const { result } = await proveModule(body, "CONSTANTS Op <- [A] Five Op <- [B] Six INVARIANT Inv", {}, modules);
  expect(result).toMatchObject({ status: "proved", basis: { replaced: ["Op <- Five", "Op <- Six"] } });
});

it.each([
  "EXTENDS Integers CONSTANT K LOCAL N == 20 - K ASSUME N > 5",
  "EXTENDS Integers CONSTANT K LOCAL Most == 10 ASSUME K < Most",
  String.raw`CONSTANT K LOCAL Nat == {1, 2, 3} ASSUME K \in Nat`,
])("uses no assumption whose names mean something else in the root module: %s", async (A) => {
  const body = "CONSTANT N VARIABLE x Most == 99 Init == x = K Next == x' = x Inv == x < 15";
  const { result } = await proveModule(body, "CONSTANTS N = 2 K = 2 INVARIANT Inv", { every: ["N", "K"] }, { A });
  expect(result.claims).toMatchObject([{ status: "undecided", reason: expect.stringContaining("ASSUME") }]);
});

it("states the set that the configuration makes the range of a subset", async () => {
  const body = String.raw`INSTANCE FiniteSets CONSTANTS All, S VARIABLE x
Init == x = {} Next == \E s \in S : x' = x \cup {s}
Bound == x # All Inv == Cardinality(x) <= 3`;
  const entries = "CONSTANTS All = {a, b, c} S = {a, b} INVARIANT Inv CONSTRAINT Bound";
  expect((await proveModule(body, entries, { every: "S" })).report).toContain("Proved for All = {a, b, c} and");
});

it("replays the choice of a function that no variable stores", async () => {
  const body = String.raw`VARIABLES f, sum
Init == f = [k \in 0..3 |-> 0] /\ sum = 0
Next == f' = f /\ \E g \in [0..3 -> 0..10] : sum' = g[0] + 11 * g[1] + 121 * g[2] + 1331 * g[3]
Inv == sum # 14000`;
  expect((await proveModule(body, "INVARIANT Inv")).result.status).toBe("fails");
});

it("gives a built-in operator its own arguments after those of an instance", async () => {
  const body = `VARIABLE x I(d) == INSTANCE A WITH Data <- d
Init == x = <<>> Next == x' = I(<<2>>)!Append(x, 1) Inv == I(<<>>)!Len(x) < 60`;
  const { result } = await proveModule(
    body,
    "CONSTANT Data = 1 INVARIANT Inv",
    {},
    { A: "EXTENDS Sequences CONSTANT Data" },
  );
  expect(result.claims[0]?.trace?.states).toHaveLength(61);
});

it("folds no symbolic constant that an instance reads through the configuration", async () => {
  const A = "EXTENDS Integers CONSTANT N Side == N Area == Side^2";
  const body = `CONSTANT K VARIABLE x I == INSTANCE A WITH N <- 3 More == N + 1 Other == K
Init == x = 0 Next == x' = x Inv == x + I!Area < 1000`;
  const entries = "CONSTANTS N = 2 K <- More Side <- [A] Other INVARIANT Inv";
  await expect(proveModule(body, entries, { every: "N" }, { A })).rejects.toThrow("a power whose base");
});

it("lists a replacement that only an instance in a LET reads", async () => {
  const body = String.raw`VARIABLE x Few == 0..3
Init == x \in LET I == INSTANCE Naturals IN I!Nat
Next == x' = x Inv == x < 5`;
  const { result } = await proveModule(body, "CONSTANT Nat <- [Naturals] Few INVARIANT Inv");
  expect(result.basis?.replaced).toEqual(["I!Nat <- Few"]);
});

const RING = String.raw`CONSTANT N ASSUME N > 1 VARIABLE x
Init == x = 0
Next == x' = IF x < N THEN x + 1 ELSE 0
Inside == x \in 0..N
Empty == x > N => x = 0`;

it.each([
  ["N = 3", undefined, "Findings"],
  ["N = 3", "N", "Findings at N = 3"],
  ["N = 100000", "N", "Findings at N = 2"],
])("passes on the findings of a complete search, for %s and every %s", async (constants, every, title) => {
  const { result, report } = await proveModule(RING, `CONSTANT ${constants} INVARIANT Inside Empty`, { every });
  expect(result.status).toBe("proved");
  expect(report).toContain(`${title}\n  ! in Empty, \`x > N\` is never true`);
});

it("has no findings if no search is complete", async () => {
  const { result } = await proveModule(`${COUNTER}\nLate == x > 1000000 => x > 0`, "INVARIANT Late");
  expect(result).toMatchObject({ status: "proved" });
  expect(result.smallSearch).toBeUndefined();
});
