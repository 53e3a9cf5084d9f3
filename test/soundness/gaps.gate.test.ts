import { describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import type { CheckResult } from "../../src/core/contracts/result.js";
import { check } from "../../src/features/assembly/check.js";
import { compile } from "../../src/features/assembly/steps/compile.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import type { CompileTlaOptions } from "../../src/tla/compile.js";

/* A claim holds only if the input was read as it is written, and the search has covered all but what a bound excludes. */

function summaryOf({ status, claims, gaps = [] }: CheckResult) {
  const undecided = claims.filter((claim) => claim.status === "undecided").map(({ name }) => name);
  return { status, undecided, gaps: gaps.map(({ code }) => code) };
}

const HOLDS = { status: "holds", undecided: [], gaps: [] };
const open = (code: string, ...undecided: string[]) => ({ status: "incomplete", undecided, gaps: [code] });

describe.each([undefined, "reference"] as const)("with the engine %s", (engine) => {
  async function ofSteps(text: string, other = "", claims?: string[]) {
    const { model } = compile(`spec T\n${text}`, { read: () => other });
    return summaryOf(await check(present(model), { engine, claims }));
  }

  async function ofTla(units: string, config: string, options: Partial<CompileTlaOptions> = {}) {
    const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, TLC, Json\n${units}\n====`;
    const { model, diagnostics } = compileTla(text, {
      ...options,
      name: "M.tla",
      config: { name: "M.cfg", text: config },
    });
    expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    return summaryOf(await check(present(model), { engine }));
  }

  const RING = "var x: 0..2 = 0\naction Turn { x := (x + 1) mod 3 }\ninvariant Small: x < 3";

  it("a swallowed line leaves all claims undecided, but hides no violation", async () => {
    const swallowed = "// next\vinvariant Tiny: x < 2";
    expect(await ofSteps(`${RING}\n${swallowed}`)).toEqual(open("W0116", "deadlock", "Small"));
    expect(await ofSteps(`${RING}\nimport "other.steps"`, `spec O\n${swallowed}`)).toMatchObject({ gaps: ["W0116"] });
    expect(await ofSteps(`${RING}\ninvariant Zero: x == 0 ${swallowed}`)).toMatchObject({ status: "fails" });
  });

  it("a swallowed line of a refined spec leaves its refinement undecided", async () => {
    const abstract = "spec A\nvar x: 0..2 = 0\naction Turn {\n// a guard\vwhen x < 2\nx := (x + 1) mod 3 }";
    expect(await ofSteps(`${RING}\nrefines A from "a.steps"`, abstract)).toEqual(open("W0116", "A"));
  });

  it("a prime without effect concerns each claim that uses it, and no other", async () => {
    const text = `${RING}\ndef rises = let c = x: c' >= c\nstep invariant One: rises\nproperty Two: always rises`;
    expect(await ofSteps(text)).toEqual(open("W0106", "One", "Two"));
    expect(await ofSteps(text, "", ["Small"])).toEqual(HOLDS);
  });

  const COUNTER = "VARIABLE x\nMax == 2\nInit == x = 0\nNext == x' = (x + 1) % Max\nSafe == x < 5";
  const SAFE = "INIT Init NEXT Next INVARIANT Safe";

  it.each([
    ["CONSTANT Maxx = 9", true],
    ["CONSTANT max = 9", true],
    ["CONSTANT M_A_X = 9", true],
    ["CONSTANT Net = {1} Unit = 1", false],
    ["CONSTANT x = 9", true],
    ["CONSTANT Max = [MM] 9", true],
    [`CONSTANT ${Array.from({ length: 40 }, (_, at) => `Other${at} = 1`).join(" ")} Maxx = 9`, true],
    ["CONSTANT Maxx = 9 Max = 3", false],
    ["CONSTANT Workers = 9", false],
    ["CONSTANT max = max", false],
  ])("a configuration with %s has a gap: %s", async (entry, hasGap) => {
    expect(await ofTla(COUNTER, `${SAFE} ${entry}`)).toEqual(hasGap ? open("W0303", "deadlock", "Safe") : HOLDS);
  });

  it("a configuration whose only claim is swallowed has no verdict", async () => {
    const config = "INIT Init NEXT Next CHECK_DEADLOCK FALSE \\* claims\vINVARIANT Safe";
    expect(await ofTla(COUNTER, config)).toEqual(open("W0116"));
    expect(await ofTla(COUNTER, config, { staysInConstraints: true })).toEqual(HOLDS);
  });

  it.each([
    ["x' = 1 - x /\\ y' = x", "x < 2", HOLDS],
    ["x' = 1 - x /\\ y' = y", "y < 2", open("W0305", "Safe")],
    ["x' = y /\\ y' = 1 - x", "x < 2", open("W0305", "deadlock", "Safe", "Other")],
    ["y < 2 /\\ x' = 1 - x /\\ y' = x", "x < 2", open("W0305", "deadlock", "Safe", "Other")],
  ])("a subscript without `y`, with the step %s and the claim %s", async (next, claim, expected) => {
    const units = `VARIABLES x, y\nSpec == x = 0 /\\ y = 0 /\\ [][${next}]_x\nSafe == ${claim}\nOther == x >= 0`;
    expect(await ofTla(units, "SPECIFICATION Spec INVARIANT Safe Other")).toEqual(expected);
  });

  it.each([
    ["WF_x(x' = 7)", open("no fair behaviour", "Done")],
    ["<>(x = 7)", open("no fair behaviour", "Done")],
    ["<>(x = 1)", HOLDS],
  ])("the fairness %s concerns only liveness", async (fairness, expected) => {
    const units = `${COUNTER}\nSpec == Init /\\ [][Next]_x /\\ ${fairness}\nDone == <>(x = 1)`;
    expect(await ofTla(units, "SPECIFICATION Spec INVARIANT Safe PROPERTY Done")).toEqual(expected);
  });

  it.each([
    ['JsonDeserialize("0.json").big', true],
    ['JsonDeserialize(ToString(x) \\o ".json").big', true],
    ['JsonDeserialize("0.json").small', false],
  ])("%s reads a changed number: %s", async (number, hasGap) => {
    const host = { read: () => '{"big": 4294967297, "small": 1}', write: () => false, environment: () => ({}) };
    const result = await ofTla(`${COUNTER}\nLow == ${number} < 9`, "INIT Init NEXT Next INVARIANT Low", { host });
    expect(result.status).toBe(hasGap ? "incomplete" : "holds");
    expect([...new Set(result.gaps)]).toEqual(hasGap ? ["W0306"] : []);
  });

  it.each([
    ["x' = Guess({0, 1})", open("random sample", "deadlock", "Safe")],
    ["x' = Some", HOLDS],
  ])("the step %s of Apalache", async (next, expected) => {
    const units = `VARIABLE x\nINSTANCE Apalache\nSome == Guess({0, 1})\nInit == x = 0\nNext == ${next}\nSafe == x < 5`;
    expect(await ofTla(units, SAFE)).toEqual(expected);
  });

  it.each([
    ["r.sent", "incomplete"],
    ["<<DOMAIN r, r.sent /\\ TRUE>>", "incomplete"],
    ["Len(<<r>>) + 1", "incomplete"],
    ["[all |-> <<r>>]", "holds"],
    ["<<r>> \\o <<>>", "holds"],
  ])("the subscript %s gives %s", async (subscript, status) => {
    const step = "r' = [sent |-> TRUE, paid |-> r.sent]";
    const behaviour = `r = [sent |-> FALSE, paid |-> FALSE] /\\ [][${step}]_(${subscript})`;
    const units = `VARIABLE r\nSpec == ${behaviour}\nSafe == r.paid => r.sent`;
    expect(await ofTla(units, "SPECIFICATION Spec INVARIANT Safe")).toMatchObject({ status });
  });

  it.each([
    ["D == INSTANCE Dice WITH Top <- x + 100", "D!Roll", "incomplete"],
    ["D(n) == INSTANCE Dice WITH Top <- n", "D(x + 100)!Roll", "incomplete"],
    ["D == INSTANCE Dice WITH Top <- 100", "D!Roll", "holds"],
  ])("a draw in the instance %s, as %s, gives %s", async (instance, roll, status) => {
    const text = "---- MODULE Dice ----\nEXTENDS Naturals, TLC\nCONSTANT Top\nRoll == RandomElement(1..Top)\n====";
    const findModule = (name: string) => (name === "Dice" ? { name: "Dice.tla", text } : undefined);
    const units = `VARIABLE x\n${instance}\nInit == x = 0\nNext == x' = IF x = 0 THEN ${roll} ELSE x\nSafe == x >= 0`;
    expect(await ofTla(units, SAFE, { findModule })).toMatchObject({ status });
  });

  it("a log with a changed number is not accepted", async () => {
    const host = { read: () => '{"n": 4294967298}', write: () => false, environment: () => ({}) };
    const step = `Log[x + 1].n = 2 /\\ x' = x + 1 /\\ TLCSet("exit", TRUE)`;
    const units = `VARIABLE x\nLog == ndJsonDeserialize("log")\nInit == x = 0\nNext == x < 1 /\\ ${step}\nPost == TRUE`;
    const result = await ofTla(units, "INIT Init NEXT Next CHECK_DEADLOCK FALSE POSTCONDITION Post", { host });
    expect(result).toEqual(open("W0306"));
  });

  it("`SYMMETRY` hides no error of a filter in a set of functions", async () => {
    const units = `CONSTANT Node\nVARIABLE load\nSym == Permutations(Node)\nInit == load = [n \\in Node |-> 1]
      Next == \\E a \\in Node : load' = [n \\in Node |-> IF n = a THEN 0 ELSE 200]
      Safe == load \\in [Node -> {k \\in Nat : 100 \\div k > 1}] => \\A n \\in Node : load[n] < 50`;
    expect(await ofTla(units, `${SAFE} SYMMETRY Sym CONSTANT Node = {a, b}`)).toMatchObject({ status: "fails" });
  });

  const TWINS = "process (P = 1) { cs: skip } process (Q = 2) { cs: skip }";

  it.each([
    ["\\* PlusCal options (wf, sf)\n(* --algorithm M { { a: skip } } *)", "TRUE", ["W0220"]],
    ["(* --algorithm M { process (P = 1) { a: skip } } process (Q = 2) { b: assert FALSE } } *)", "TRUE", ["W0222"]],
    ["(* --algorithm M { { a: skip } } *)\n(* --algorithm N { { b: assert FALSE } } *)", "TRUE", []],
    [`(* --algorithm M { ${TWINS} } *)`, '~(pc[1] = "cs" /\\ pc[2] = "cs")', ["W0221"]],
    [`(* --algorithm M { ${TWINS} } *)`, 'pc[1] \\in {"cs_", "Done"} /\\ pc[2] \\in {"cs", "Done"}', []],
  ])("the algorithm %s with the claim %s has the gaps %j", async (algorithm, claim, gaps) => {
    const result = await ofTla(`${algorithm}\nSafe == ${claim}`, "SPECIFICATION Spec INVARIANT Safe");
    expect(result).toMatchObject({ status: gaps.length > 0 ? "incomplete" : "holds", gaps });
  });
});

const ENDLESS = `spec T
var n: int = 0
var b: bool = false
action Up { n += 1  b := not b }
invariant Natural: n >= 0
step invariant Keeps: let c = b: c' == c`;

it("renumbering ends an endless search, and decides no claim that has a gap", async () => {
  const result = await check(present(compile(ENDLESS).model));
  expect([result.cut, result.renumbering?.growing]).toEqual([undefined, ["n"]]);
  expect(summaryOf(result)).toEqual(open("W0106", "Keeps"));
});
