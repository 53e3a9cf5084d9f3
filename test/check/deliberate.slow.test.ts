import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { present } from "../../src/base/present.js";
import { check } from "../../src/check/check.js";
import type { Outline } from "../../src/engine/outline.js";
import { compileAnyFile } from "../../src/node/compile-file.js";
import { plain } from "../../src/report/style.js";
import { formatCheck } from "../../src/report/text.js";
import { compileTla } from "../../src/tla/compile.js";
import { moduleOf } from "../support/branch-notes.js";
import { modelOf } from "../support/spec.js";

/** Returns the names in the findings, then those in the notes in parentheses. */
async function reported(model: Outline): Promise<string> {
  const { findings, notes = [], status } = await check(model, { engine: "reference" });
  expect(status).toBe("holds");
  const names = findings.map((each) => ("name" in each ? each.name : each.claim));
  return [...names, ...notes.map(({ name }) => `(${name})`)].join(" ");
}

/** The tables write `&` for `/\`, and `in` for `\in`. */
function tla(text: string): string {
  return text.replaceAll("&", "/\\").replaceAll(" in ", " \\in ");
}

const DECLARED = "CONSTANTS Bug, Mode, N, Zero, None";
const CONSTANTS = 'CONSTANTS Bug = FALSE Mode = "safe" N = 2 Zero = 0 None = {}';

describe("an action of TLA+", () => {
  function withActions(start: string, actions: readonly string[]): Outline {
    const lines = [
      `${DECLARED} VARIABLES x, y Keep(v) == v' = v Init == x = ${start} & y = 0`,
      "Up == y < 2 & y' = y + 1 & x' = x",
      ...actions.map((action, at) => `A${at} == (${action}) & y' = y`),
      `Next == Up ${actions.map((_, at) => `\\/ A${at}`).join(" ")}`,
    ];
    return moduleOf(tla(lines.join("\n")), CONSTANTS);
  }

  it.each([
    ["0", "x' = x", ""],
    ["0", "x' in {x}", ""],
    ["0", "Keep(x)", ""],
    ["0", "LET old == x IN x' = old & x = x' & <<x, y>> = <<x', y>>", ""],
    ["0", "x = 0 & x' = 0", ""],
    ["0", "x' = IF Bug THEN 9 ELSE x", ""],
    ["0", "IF Bug THEN x' = 9 ELSE UNCHANGED x", ""],
    ["<<0, 0>>", "\\E i in 1..2 : x' = [x EXCEPT ![i] = @, ![1] = x[1]]", ""],
    ["<<0, 0>>", "x' = [i in DOMAIN x |-> x[i]]", ""],
    ["[a |-> 0]", "x' = [a |-> x.a]", ""],
    ["0", "x' = 0", "A0"],
    ["0", "x' = x * 2", "A0"],
    ["0", "x' = IF y > 5 THEN 9 ELSE x", "A0"],
    ["<<0, 0>>", "x' = [x EXCEPT ![1] = x[2]]", "A0"],
  ])("stutters from %s by %s", async (start, action, names) => {
    expect(await reported(withActions(start, [action]))).toBe(names);
  });

  it.each([
    ["Bug", ""],
    ["FALSE", ""],
    ['y = 1 & Mode in {"lossy", "wild"}', ""],
    ['~(Mode = "safe") \\/ Bug = TRUE', ""],
    ["\\E p in None : p = y", ""],
    ['\\E m in {"lossy", "wild"} : Mode = m', ""],
    ["y in None", ""],
    ["N > 2", "(Next)"],
    ["x < Zero", "(Next)"],
    ["\\E p in 3..N : p > y", "(Next)"],
    ["y > N", "A0"],
    ['Mode = "Safe"', "A0"],
    ['Mode in {"SAFE", "wild"}', "A0"],
    ["N % 2 = 1", "(Next)"],
    ["~Bug & y > 5", "A0"],
    ["Bug \\/ y > 5", "A0"],
    ["\\E p, q in {1} : p # q", "A0"],
    ["(\\A p in 1..N : p > 0) & y > 5", "A0"],
  ])("is disabled by %s", async (guard, names) => {
    expect(await reported(withActions("0", [`(${guard}) & x' = 9`]))).toBe(names);
  });

  it.each([
    ["FALSE", ["Bug & x' = TRUE", "x & x' = FALSE"], ""],
    ["0", ["Bug & x' = x + 1", "x > 0 & x' = x - 1"], ""],
    ["0", ["x < 2 & x' = x + 1", "Bug & x' = 9", "x = 9 & x' = 0"], ""],
    ["{}", ["Bug & x' = {1}", "\\E p in x : x' = x \\ {p}"], ""],
    ['"a"', [`x' = IF Bug THEN "c" ELSE "b"`, `x = "c" & x' = "d"`, `x in {"d"} & x' = "c"`], ""],
    ["{}", [`x' = {[t |-> "a"]}`, `Bug & x' = {[t |-> "b"]}`, `\\E m in x : m.t = "b" & x' = {}`], ""],
    ["0", ["Bug & x' = 9", "IF x = 9 THEN x' = 0 ELSE x' = 1"], ""],
    ['"a"', [`IF y > 5 THEN x' = "panic" ELSE x' = "b"`], ""],
    ["Zero", ["x > 0 & x' = x - 1"], ""],
    ["0", ["x > 0 & x' = x - 1"], "A0"],
    ["FALSE", ["Bug & x' = TRUE", "~x & y > 5 & x' = TRUE"], "A1"],
    ['"a"', [`x' = "b"`, `Bug & x' = "c"`, `x = "B" & x' = "a"`], "A2"],
    ['"a"', [`Bug & x' = "c"`, `x = "A" & x' = "b"`], "A1"],
    ['"a"', [`Bug & x' = "c"`, `y > 5 & x' = "c"`, `x = "c" & x' = "a"`], "A1 A2"],
  ])("follows from %s by %j", async (start, actions, names) => {
    expect(await reported(withActions(start, actions))).toBe(names);
  });

  it.each([
    ["x = 9 => x > 8", ""],
    ["x = 8 => x > 7", "(I)"],
    ["x > 0 => x > 0 & x < 5", ""],
    ["x > 0 => x > 0", "(I)"],
  ])("leaves the part %s of a claim idle", async (part, names) => {
    const steps = "Up == x < 2 & x' = x + 1  Jump == Bug & x' = 9  Next == Up \\/ Jump";
    const text = `${DECLARED} VARIABLE x Init == x = 0 ${steps} I == x < 3 & (${part})`;
    expect(await reported(moduleOf(tla(text), `${CONSTANTS} INVARIANT I`))).toBe(names);
  });

  it.each([
    ["y in 1..2", ""],
    ["y = 1 & y in 1..2", "(I)"],
  ])("keeps a variable that starts with %s", async (start, names) => {
    const text = `VARIABLES x, y Init == x = 0 & ${start} Next == x' = 1 & y' = y I == y < 3`;
    expect(await reported(moduleOf(tla(text), "INVARIANT I"))).toBe(names);
  });

  it("is reported if constants switch off all", async () => {
    const text = `${DECLARED} VARIABLE x Init == x = 0 Next == \\E p in None : x' = p`;
    expect(await reported(moduleOf(tla(text), CONSTANTS))).toBe("Next");
  });

  it.each([
    ["a: if (Bug) { b: x := 1; c: goto b }; d: x := 2", ""],
    ["a: x := 1; b: while (TRUE) { skip }", ""],
    ["a: if (x > 5) { b: x := 1 }; d: x := 2", "b"],
    ["a: x := 1; b: await x = 2", "b Terminating"],
  ])("translates %s", async (body, names) => {
    const text = `${DECLARED}\n(* --algorithm A { variable x = 0; process (P \\in 1..2) { ${body} } } *)`;
    expect(await reported(moduleOf(text, CONSTANTS))).toBe(names);
  });
});

it.each([
  ["action A { when Bug  x := 9 }\naction B { when x == 9  x := 0 }", ""],
  ["var f: bool = false\naction A { when Bug  f := true }\naction B { when f  f := false }", ""],
  ["channel c of 0..1, lossy\naction A { when Bug  send 1 to c }", ""],
  ["process P {\na: if Bug {\nb: x := 1\nc: x := 2\n}\nd: skip\n}", ""],
  ["action A { when N > 2  x := 9 }", "(A)"],
  ["action A { when x > N  x := 9 }", "A"],
  ["action A { when false  x := 9 }", "A"],
  ["action A { when not Bug and x > 5  x := 9 }", "A"],
])("a step of %j", async (steps, names) => {
  const head = "spec S\nconst Bug = false\nconst N = 2\nvar x: 0..9 = 0\naction Up { when x < 2  x := x + 1 }";
  expect(await reported(modelOf(`${head}\n${steps}\ndone when true`))).toBe(names);
});

describe("a definition that is not checked", () => {
  const BASE = "VARIABLE x Init == x = 0 Next == x' = 1 - x Low == x < 2";
  const STEPS = "INIT Init NEXT Next";

  it.each([
    ["StateConstraint == x < 9  WitnessOne == x # 1  IsOn == x = 1  IndInv == x < 5", "", ""],
    ["UniqueConstraint == x # 9  IsSafe == x < 3", "", "(UniqueConstraint) (IsSafe)"],
    ["\\* Expected to fail.\nA == x = 0\nB == x < 3", "", "(B)"],
    ["\\* These invariants must be violated.\nA == x = 0\nB == x = 1", "", ""],
    ["A == x = 0 \\* does not hold\nB == x < 3", "", "(B)"],
    ["\\* A reader does not hold the lock. This must never be violated.\nA == x < 3", "", "(A)"],
    ["A == x < 3  B == [][x' # x]_x", "\\* INVARIANT A\n\\* PROPERTY B", "(A)"],
    ["A == x < 3  B == x < 4", "\\* A is not checked. B is the goal.", "(B)"],
    ["VacuumKeepsRows == x < 3  HasSingleOwner == x < 4", "", "(VacuumKeepsRows) (HasSingleOwner)"],
    ["BalanceConstraint == x >= 0  IsSorted == \\A i \\in 2..3 : x < i", "", "(BalanceConstraint) (IsSorted)"],
    ["\\* If this does not hold, money is lost.\nA == x < 3", "", "(A)"],
    ["\\* Calls that are expected to fail leave no trace.\nA == x < 3", "", "(A)"],
    ["A == x = 0  All == A /\\ Low  B == x = 1 => TRUE", "\\* A is violated by a crash.", ""],
    ["M_Init == x = 1  M_Next == x' = x  M_Inv == x = 1  N_Inv == x < 3", "", "(N_Inv)"],
    ["A == <>(x = 1)  B == WF_x(Next) => <>(x = 1)", "", "(B)"],
  ])("%j with %j", async (text, config, names) => {
    expect(await reported(moduleOf(`${BASE}\n${text}`, `INVARIANT Low\n${config}`))).toBe(names);
  });

  it("is no witness if the protocol has witnesses", async () => {
    const text = "VARIABLE witness Init == witness = 0 Next == witness' = 1 WitnessLags == witness < 2";
    expect(await reported(moduleOf(text))).toBe("(WitnessLags)");
  });

  it.each<[Record<string, string>, string]>([
    [{ "Big.cfg": `${STEPS} INVARIANT A CONSTRAINT B` }, ""],
    [{ "MC.cfg": `${STEPS} INVARIANT All`, "MC.tla": "EXTENDS Lock\nAll == A\nOther == B" }, "(B)"],
    [{ "Big.cfg": `${STEPS} \\* INVARIANT A`, "Bad.cfg": "= INVARIANT B" }, "(A) (B)"],
    [{ "Queue_big.cfg": `${STEPS} INVARIANT A`, "Queue.tla": `${BASE} A == x < 5` }, "(A) (B)"],
  ])("beside %j", async (siblings, names) => {
    const folder = mkdtempSync(join(tmpdir(), "everystep-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const module = `---- MODULE Lock ---- EXTENDS Naturals ${BASE} A == x < 3  B == x < 4\n====`;
    const files = { "Lock.tla": module, "Lock.cfg": `${STEPS} INVARIANT Low`, ...siblings };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    expect(await reported(present((await compileAnyFile(join(folder, "Lock.tla"), {})).model))).toBe(names);
  });
});

it("the verdict names a view, which stays a finding", async () => {
  const result = await check(moduleOf("VARIABLE x Init == x = 0 Next == x' = x + 1 V == x % 2", "VIEW V"));
  const selection = { hasWitnesses: false, expectedToFail: new Set<string>(), isSelectedByName: false };
  const options = { ...selection, style: plain, source: undefined };
  expect(result.findings).toMatchObject([{ kind: "view assumed" }]);
  expect(formatCheck(result, options)).toContain("was visited, up to the view V.");
  expect(formatCheck(result, options)).not.toContain("Findings");
  expect(formatCheck(result, { ...options, strict: true })).toContain("Findings");
});

describe("a warning needs a change of meaning", () => {
  function warningsOf(body: string, text: string): string {
    const options = { name: "M.tla", config: { name: "M.cfg", text } };
    const { diagnostics } = compileTla(`---- MODULE M ----\n${tla(body)}\n====`, options);
    return diagnostics.map(({ code }) => code).join(" ");
  }

  it.each([
    ["  & a\n   & b\n   & a", ""],
    ["  & a => b\n & b", ""],
    ["  & a => b\n   & b\n   & a", "W0202"],
    ["  & a\n   & b => a", "W0202"],
    ["  & \\E i in {} : a\n   & b", "W0202"],
    ["  & a\n & b => a", "W0202"],
    ["  & a =>\n     & b\n   & a", "W0202"],
    ["  & a\n & \\A i in {} : b\n & a", "W0202"],
  ])("of the bullets %j", (list, codes) => {
    expect(warningsOf(`F(a, b) ==\n${list}`, "")).toBe(codes);
  });

  it.each([
    ['pc[1] # "cs"', "W0221"],
    ["n = 0", "W0221"],
    ['pc[1] # "Done"', ""],
  ])("of the claim %s", (claim, codes) => {
    const body = "variable n = 0; { cs: skip }";
    const algorithm = `(* --algorithm A { process (P = 1) ${body} process (Q = 2) ${body} } *)`;
    expect(warningsOf(`${algorithm}\nI == ${claim}`, "SPECIFICATION Spec INVARIANT I")).toBe(codes);
  });
});
