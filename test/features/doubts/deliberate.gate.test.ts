import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { simulate } from "../../../src/check/simulation/simulate.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { subjectOf } from "../../../src/core/contracts/remark.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { compileAnyFile } from "../../../src/node/compile-file.js";
import { rewriteModule } from "../../../src/tla/pluscal/rewrite.js";
import { moduleOf } from "../../support/branch-notes.js";
import { checkThenWalk } from "../../support/random-runs.js";
import { byGroup } from "../../support/remarks.js";
import { formatCheck, formatSimulation } from "../../support/reports.js";
import { modelOf } from "../../support/spec.js";

/** Returns the names in the findings, then those in the notes in parentheses. */
async function reported(model: Outline): Promise<string> {
  const { findings, notes, status } = byGroup(await check(model, { engine: "reference" }));
  expect(status).toBe("holds");
  const names = findings.map(subjectOf);
  return [...names, ...notes.map((note) => `(${subjectOf(note)})`)].join(" ");
}

/** The tables write `&` for `/\`, and `in` for `\in`. */
function tla(text: string): string {
  return text.replaceAll("&", "/\\").replaceAll(" in ", " \\in ");
}

const SELECTION = { hasWitnesses: false, expectedToFail: new Set<string>(), isSelectedByName: false };
const REPORT = { ...SELECTION, style: plain, source: undefined };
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
    ["Bug", []],
    ["x = 5", [{ details: { name: "Repair" } }]],
  ])("with the guard %s, in a model that fails without it", async (guard, findings) => {
    const steps = `Repair == ${guard} & x' = 1  Next == Repair \\/ UNCHANGED x`;
    const model = moduleOf(
      tla(`${DECLARED} VARIABLE x Init == x = 0 ${steps} P == <>(x = 1)`),
      `${CONSTANTS} PROPERTY P`,
    );
    expect(byGroup(await check(model))).toMatchObject({ status: "fails", findings });
  });

  it.each([
    ["a: x := 1; b: while (TRUE) { x := 1 - x }", ""],
    ["a: while (x < 2) { x := 1 - x }", "an unnamed disjunct of Next"],
  ])("ends an old translation of %s", async (body, names) => {
    const algorithm = `(* --algorithm A { variable x = 0; { ${body} } } *)`;
    const { rewritten } = rewriteModule(`---- MODULE M ----\n${algorithm}\n====`, {});
    const old = present(rewritten).module.replace(/Terminating == (.*)([\s\S]*)Terminating/, "$2($1)");
    expect(await reported(moduleOf(old.replace(/^----.*|====/g, "")))).toBe(names);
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

  it("is in the result whatever its name or comment says", async () => {
    const text = `${BASE}\n\\* Expected to fail.\nA == x = 0  WitnessOne == x # 1  B == <>(x = 1)`;
    expect(await reported(moduleOf(text, "INVARIANT Low\n\\* PROPERTY B"))).toBe("(A) (WitnessOne) (B)");
  });

  it.each([
    ["", false, true],
    ["INVARIANT Low", false, false],
    ["INVARIANT Low", true, true],
  ])("with %j and full = %s is in the report: %s", async (config, full, isShown) => {
    const model = moduleOf(`${BASE} Zero == x = 0`, config);
    const options = { ...REPORT, full };
    expect(formatCheck(await check(model), options).includes("Zero")).toBe(isShown);
    expect(formatSimulation(await simulate(model, { runs: 1, seed: 1 }), options).includes("Zero")).toBe(isShown);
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

it("the verdict names an accepted view, which stays a finding", async () => {
  const text = "VARIABLE x Init == x = 0 Next == x' = x + 1 V == x % 2 Safe == x >= 0";
  const config = "VIEW V INVARIANT Safe\n\\* @everystep holds Safe within V";
  const result = await check(moduleOf(text, config), { maxStates: 100 });
  expect(byGroup(result).findings).toMatchObject([{ code: "view assumed" }]);
  expect(formatCheck(result, REPORT)).toContain(
    "Holds within V: every reachable state was visited, up to the `VIEW` V.",
  );
  expect(formatCheck(result, REPORT)).toContain("but it hides `x`");
});

describe("a brief report of TLA+", () => {
  async function reportsOf(text: string, config: string): Promise<readonly string[]> {
    const result = await check(moduleOf(tla(text), config), { maxStates: 100 });
    return [false, true].map((full) => formatCheck(result, { ...REPORT, full }));
  }

  it("leaves a constraint to the claims that it limits", async () => {
    const text = "VARIABLE x Init == x = 0 Next == x' = x + 1 Few == x < 3 P == WF_x(Next) => <>(x = 5)";
    const [brief, full] = await reportsOf(text, "CONSTRAINT Few PROPERTY P");
    expect(brief).toMatch(/undecided.*Few/);
    expect(brief).not.toContain("Findings");
    expect(full).toContain("constraint Few cut off 1 state");
  });

  it("mentions a view that hides the state which must be possible", async () => {
    const text = "VARIABLE x Init == x = 0 Next == x' = x + 1 V == x % 2 Ends == x = 3";
    expect((await reportsOf(text, "VIEW V _POSSIBLE Ends"))[0]).toContain("`VIEW` V");
  });

  it("does not mention a view if no verdict rests on it", async () => {
    const [brief, full] = await reportsOf("VARIABLE x Init == x = 0 Next == x' = x + 1 V == x", "VIEW V");
    expect(brief).not.toContain("`VIEW` V");
    expect(full).toContain("`VIEW` V");
  });

  it("has one line for all variables that grow", async () => {
    const [brief, full] = await reportsOf("VARIABLES x, y Init == x = 0 & y = 0 Next == x' = x + 1 & y' = y + 2", "");
    expect(brief).toMatch(/\nStill growing: `x` \(now \d+\) and `y`\.\n/);
    expect(full).toContain("y keeps growing");
  });

  it("does not take the start of a search for endless growth", async () => {
    const model = moduleOf(tla("VARIABLE x Init == x = 0 Next == x < 50 & x' = x + 1"));
    const result = await checkThenWalk(model, { maxStates: 20 });
    expect(formatCheck(result, { ...REPORT, full: true })).not.toContain("growing");
  });

  it("has one line for the labels of PlusCal that are never taken", async () => {
    const text = "(* --algorithm A { variable x = 0; { a: if (x > 0) { b: x := 1; c: x := 2; d: x := 3 } } } *)";
    const [brief, full] = await reportsOf(text, "");
    expect(brief).toMatch(/Findings\n.*label b .*never taken\. Also never taken: c and d\n\n/);
    expect(full).toContain("label d");
  });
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
    ["  & \\E i in {} : a\n   & b", ""],
    ["  & a\n   & \\E i in {} : i\n   & b", ""],
    ["  & \\A i in {} : a\n   & b", "W0202"],
    ["  & ~\\E i in {} : a\n   & b", "W0202"],
    ["  & a = LET i == a IN i\n   & b", "W0202"],
    ["  & \\E i in {} : a => i\n   & b", "W0202"],
    ["  & IF a THEN b ELSE a\n   & b", "W0202"],
    ["  \\/ \\E i in {} : a\n   \\/ b", "W0202"],
    ["  & a\n & b => a", "W0202"],
    ["  & a =>\n     & b\n   & a", "W0202"],
    ["  & a\n & \\A i in {} : b\n & a", "W0202"],
    ["  & \\E i in {} : a\n   & i", ""],
    ["  & \\A i in {} : \\E j in {} : a\n   & b\n   & i", ""],
    ["  & LET i == a IN b\n   & i", ""],
    ["  & \\A i in {} : i\n   & b.i = [i |-> 1]", "W0202"],
    ["  \\A i in {} :\n  & a => b\n   & i", "W0202"],
    ["  & \\A i in {} :\n      & a => b\n       & i", "W0202"],
    ["  & \\A i in {} : (a => b)\n   & i", ""],
    ["  & \\A i in {} : a => b\n   & i", "W0202"],
    ["  & LET i == a IN IF a THEN b ELSE a\n   & i", "W0202"],
  ])("of the bullets %j", (list, codes) => {
    expect(warningsOf(`F(a, b) ==\n${list}`, "")).toBe(codes);
  });

  it.each([
    ["N = {1, a}  N = {1,a}", ""],
    ["N = {1, a}  N = {1, b}", "W0303"],
  ])("of the constants %s", (values, codes) => {
    expect(warningsOf("CONSTANT N", `CONSTANTS ${values}`)).toBe(codes);
  });

  it.each([
    ['process (on = "on") { a: on := "on" }', 'on # "up" & pc["on"] # "b"', ""],
    ["process (P = 1) { on: on := 1 }", "on # 2", ""],
    ["process (P = 1) { on: on := 1 }", 'pc[1] # "on"', "W0221"],
    ['process (P = "P") { P: on := 1 }', "on # 2", ""],
    ['process (P = "P") { P: on := 1 }', 'pc["P"] # "P"', "W0221"],
    ["process (P = 1) { a: skip } process (Q = 2) { a: skip }", "ENABLED a", "W0221"],
    ['process (P = 1) { a: skip } process (Q = 2) { a: await pc[1] # "a" }', "on = 0", "W0221"],
    ["procedure F(n = 0) { f: return } procedure G(n = 0) { g: return } { a: call F(1) }", "n = 0", "W0221"],
  ])("of the names in %s, for %s", (processes, claim, codes) => {
    const algorithm = `EXTENDS Sequences (* --algorithm A { variable on = 0; ${processes} } *)`;
    expect(warningsOf(`${algorithm}\nI == ${claim}`, "SPECIFICATION Spec INVARIANT I")).toBe(codes);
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
