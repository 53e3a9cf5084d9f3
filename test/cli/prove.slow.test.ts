import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text as readAll } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it } from "vitest";
import { builtCommand, everystep, root, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

const cwd = temporaryFolder(afterAll);
writeFileSync(
  join(cwd, "count.steps"),
  `spec Count
var x: int = 0
action Up { x := x + 1 }
invariant Natural: x >= 0
invariant Small: x < 100
model right { proved Natural }
model wrong { proved Small }
`,
);
writeFileSync(
  join(cwd, "large.steps"),
  `spec Large
var x: 0..999999 = 0
action Up { x := (x + 1) mod 1000000 }
invariant Natural: x >= 0
model right { proved Natural }
`,
);
writeFileSync(
  join(cwd, "Count.tla"),
  String.raw`---- MODULE Count ----
EXTENDS Naturals
CONSTANT N
ASSUME N \in Nat /\ N > 4
VARIABLE x
Spec == x = 0 /\ [][x < N /\ x' = x + 1]_x
Bounded == x <= N
====`,
);
const call = (line: string) => everystep(line.split(" "), { cwd });

it("proves, and writes JSON and the obligations", () => {
  const { status, stdout } = call("prove count.steps --format json --smt count.smt2 --time 1h");
  const claims = [{ name: "Natural", status: "proved", at: { start: { line: 4 } } }];
  expect(JSON.parse(stdout)).toMatchObject({ format: "everystep-prove", status: "proved", claims });
  expect(readFileSync(join(cwd, "count.smt2"), "utf8")).toContain("(check-sat)");
  expect(status).toBe(0);
});

it("proves TLA+ for every value of a constant that has none", () => {
  const { status, stdout } = call("prove Count.tla --claim Bounded --every N --format json --time 1h");
  const document = JSON.parse(stdout);
  expect(document).toMatchObject({ every: { name: "N", from: 5 }, constants: [], basis: { specification: "Spec" } });
  expect(document.claims).toMatchObject([{ name: "Bounded", status: "proved", at: { start: { line: 7 } } }]);
  expect([status, document.errors]).toEqual([0, undefined]);
});

it("proves both a PlusCal algorithm and a translation that differs", () => {
  const text = String.raw`---- MODULE Stale ----
(* --algorithm Stale { variable x = 0; { a: while (TRUE) x := 1 } } *)
\* BEGIN TRANSLATION
VARIABLE x
Spec == x = 0 /\ [][x' = 0]_x
\* END TRANSLATION
Zero == x = 0
====`;
  writeFileSync(join(cwd, "Stale.tla"), text);
  const stdout = expect.stringContaining("The algorithm in Stale.tla fails; its translation differs, and holds.");
  expect(call("prove Stale.tla --claim Zero --time 1h")).toMatchObject({ status: 1, stdout });
});

it("tests the expectation `proved` without a search", () => {
  const { status, stdout, stderr } = call("test count.steps --junit /dev/stdout");
  expect(stderr).toContain("✓ count.steps right   1 claim proved");
  expect(stderr).toContain("See: everystep prove count.steps --model wrong --claim Small");
  expect(stdout).toContain('<failure message="expected `proved Small`, but it fails after 100 steps">');
  expect(status).toBe(1);
});

it.skipIf(process.platform === "win32").each([
  ["x != 3", "Proved", "proved", 0],
  ["x != 10", "Fails", "fails", 1],
])("shows the settled verdict on %s, and keeps it at Ctrl-C", async (claim, title, verdict, status) => {
  const spec = "spec S\nvar x: int = 1\naction Turn { x := (x * 10) mod 239 }\ninvariant I: x != 2\n";
  writeFileSync(join(cwd, "settled.steps"), `${spec}invariant J: ${claim}`);
  const child = spawn(process.execPath, [builtCommand(), "prove", "settled.steps", "--format", "json"], { cwd });
  const [stdout, exit] = [readAll(child.stdout), once(child, "exit")];
  expect(String(await once(child.stderr, "data"))).toMatch(new RegExp(`^${title}: .*\\n.*Ctrl-C keeps this verdict`));
  child.kill("SIGINT");
  const document = JSON.parse(await stdout);
  expect([document.status, document.cut, (await exit)[0]]).toEqual([verdict, undefined, status]);
});

it("says in a test if a proof rests on a search, has a narrower range, or an incomplete self-check", () => {
  const wheel = "spec S\nvar x: int = 1\naction Turn { x := (x * 10) mod 239 }\ninvariant I: x != 2\n";
  writeFileSync(join(cwd, "wheel.steps"), `${wheel}model m { proved I }`);
  const narrow = "spec S\nconst N = 1\nvar x: N..5 = N\naction A { x := 5 }\ninvariant I: x <= 5\n";
  writeFileSync(join(cwd, "narrow.steps"), `${narrow}model m { proved I for every N }`);
  const steps = "action Up { x := x + 1 }\naction Draw { pick n in 1..280 { x := 7 * n } }";
  writeFileSync(join(cwd, "draw.steps"), `spec S\nvar x: int = 0\n${steps}\ninvariant I: x >= 0\nmodel m { proved I }`);
  const { status, stdout } = call("test wheel.steps narrow.steps draw.steps");
  expect(stdout).toContain("1 claim proved, I by a complete search of 7 states");
  expect(stdout).toContain("I for every N >= 1 such that `N <= 5`");
  expect(stdout).toContain("The proof's self-check is incomplete for Draw.");
  expect(status).toBe(0);
});

it("has a function that returns the whole trace, and an abridged report", () => {
  const url = pathToFileURL(join(builtCommand(), "../../node/index.js"));
  const script = `const { proveFile } = await import("${url}");
    const { result, report } = await proveFile("count.steps", { model: "wrong", seconds: 3600 });
    console.log(result.status, result.claims[0].trace.states.length, report);`;
  const { stdout } = run(process.execPath, ["--input-type=module", "-e", script], { cwd });
  expect(stdout).toMatch(/^fails 101 /);
  expect(stdout).toMatch(/… 84 more steps, which --full shows, lead to\n +x = 92\n +93 {2}Up/);
});

it.each([
  ["prove Count.tla --every N", 2, "no invariant to prove"],
  ["prove Count.tla --every N --smt Count.cfg", 2, "it names a spec"],
  ["prove count.steps --smt Other.CFG", 2, "it names a spec"],
  ["prove count.steps --smt count.steps", 2, "it names a spec"],
  ["prove count.steps --claim Large", 2, "the spec has no claim `Large`"],
  ["check count.steps --max-states 200", 3, "See: everystep prove count.steps --model right --claim Natural"],
  ["mutate count.steps --workers 1", 3, "`x` grow for ever"],
  ["mutate large.steps --workers 1", 3, "expects only proofs"],
])("%s has status %i", (line, status, text) => {
  expect(call(line)).toMatchObject({ status, stderr: expect.stringContaining(text) });
});

it("says how to install a missing solver", () => {
  const copy = temporaryFolder();
  const dist = join(builtCommand(), "../..");
  cpSync(dist, join(copy, "dist"), { recursive: true, filter: (path) => !path.startsWith(join(dist, "site")) });
  cpSync(join(root, "package.json"), join(copy, "package.json"));
  mkdirSync(join(copy, "node_modules"));
  for (const name of readdirSync(join(root, "node_modules")))
    if (name !== "z3-solver") symlinkSync(join(root, "node_modules", name), join(copy, "node_modules", name));
  const args = [join(copy, "dist/cli/main.js"), "prove", "count.steps"];
  const { status, stderr } = run(process.execPath, args, { cwd, env: { NODE_PATH: "" } });
  const version = JSON.parse(readFileSync(join(root, "package.json"), "utf8")).optionalDependencies["z3-solver"];
  expect(stderr).toMatch(new RegExp(`^error E1330.*\\nhint: .*npm install .*z3-solver@${version}`));
  expect(status).toBe(2);
});

it("keeps the prover out of the bundled command", () => {
  expect(readFileSync(join(builtCommand(), "../command.cjs"), "utf8").includes("check-sat")).toBe(false);
});
