import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import type * as ForNode from "../../src/node/index.js";
import { builtCommand, everystep, needs, root, run } from "../support/command.js";
import { usePatientSupervisor } from "../support/command-clock.js";
import { temporaryFolder } from "../support/files.js";
import { folderWith, light } from "./specs.js";

needs("command");

const limit = (value: number) => `---- MODULE Limit ----\nLimit == ${value}\n====\n`;
const config = (n: number) => `SPECIFICATION Spec\nCONSTANT N = ${n}\nINVARIANT Small\n`;

const files = {
  "Count.tla": String.raw`---- MODULE Count ----
EXTENDS Naturals, TLC, Limit
CONSTANT N
VARIABLE x
ASSUME PrintT(<<"N is", N>>)
Step == x.n < N /\ x' = [n |-> x.n + 1, moved |-> TRUE]
Spec == x = [n |-> 0, moved |-> FALSE] /\ [][Step]_x
Small == x.n <= Limit
Still == ~x.moved
Both == []Small /\ [][x.n = 0]_x
====
`,
  "Count.cfg": config(3),
  "short.cfg": `${config(2)}CHECK_DEADLOCK FALSE\n`,
  "Limit.tla": limit(2),
};

const inFolder =
  (cwd: string) =>
  (line: string, env: Record<string, string> = {}) =>
    everystep(line.split(" "), { cwd, env });

it.each(["Count.tla --const N=2", "up.steps"])("--no-deadlock passes, and is saved in the run of %s", (spec) => {
  const up = "spec Up\nvar x: 0..3 = 0\naction Up { when x < 3; x := x + 1 }\ndone when x == 1\n";
  const command = inFolder(folderWith({ ...files, "up.steps": up }));
  const unchecked = /no deadlock +not checked: .*--no-deadlock/;
  expect(command(`check ${spec}`).stdout).toContain("Fails: deadlock");
  expect(command(`check ${spec} --no-deadlock --strict --out run`).status).toBe(0);
  expect(command("trace run").stdout).toMatch(unchecked);
  expect(command(`simulate ${spec} --no-deadlock`).stdout).toContain("No violation found");
});

describe("a TLA+ module", () => {
  const all = { ...files, "light.steps": light };
  const command = (line: string) => inFolder(folderWith(all))(line);

  it("is checked with the configuration of its name, and prints to standard error", () => {
    const { status, stdout, stderr } = command("check Count.cfg");
    expect([status, stderr]).toEqual([1, '<<"N is", 3>>\n']);
    expect(stdout).toContain("x.moved := TRUE (was FALSE)");
    expect(stdout).toContain("Small fails after 3 steps");
  });

  it("does not claim that there is no deadlock if that is not checked", () => {
    const { status, stdout } = command("check Count.tla --config short");
    expect([status, stdout]).toEqual([0, expect.stringMatching(/– no deadlock +not checked/)]);
    expect(command("check Count.tla --model short --claim deadlock").status).toBe(2);
  });

  it("is incomplete after a limit, although it has no claim left that could be undecided", () => {
    const cwd = folderWith({ ...files, "Count.cfg": "SPECIFICATION Spec CONSTANT N = 9 CHECK_DEADLOCK FALSE" });
    expect(inFolder(cwd)("check Count.tla --max-depth 2").status).toBe(3);
  });

  it("has one line for the parts of a property that only --claim names", () => {
    const { stdout } = command("check Count.tla --model short --claim Both --continue --full");
    expect(stdout.match(/^ {2}. Both .*/gm)).toEqual([expect.stringMatching(/✗ Both +fails after 2 steps/)]);
  });

  it("holds if the configuration asks only for its assumptions", () => {
    const cwd = folderWith({
      "A.tla": "---- MODULE A ----\nCONSTANT N\nASSUME N = 4\n====",
      "A.cfg": "CONSTANT N = 1",
    });
    expect(inFolder(cwd)("check A.tla").status).not.toBe(0);
    const { status, stdout } = inFolder(cwd)("check A.tla --const N=4 --format json");
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ language: "tla", status: "holds", constants: [{ value: 4 }] });
  });

  it("proposes a configuration that works in place of a missing or empty one", () => {
    const module = { "A.tla": "---- MODULE A ----\nCONSTANT N\nVARIABLE x\nSpec == x = N /\\ [][x' = x]_x\n====" };
    const proposal = "SPECIFICATION Spec  CONSTANT N = N";
    const run = (config: Record<string, string>) => inFolder(folderWith({ ...module, ...config }))("check A.tla");
    expect(run({})).toMatchObject({ status: 2, stderr: expect.stringContaining("`--const N=N`") });
    for (const config of [{ "Other.cfg": "" }, { "A.cfg": "" }])
      expect(run(config)).toMatchObject({ status: 2, stderr: expect.stringContaining(proposal) });
    expect(run({ "A.cfg": proposal }).status).toBe(0);
  });

  it("needs no configuration, and neither does its saved run", () => {
    const { "Count.cfg": _, ...others } = files;
    const command = inFolder(folderWith(others));
    const report = /^Count with N = 3 \(no .cfg: using SPECIFICATION Spec\).*Small fails after 3 steps/s;
    expect(command("check Count.tla --const N=3 --claim Small --out run").stdout).toMatch(report);
    expect(command("trace run").stdout).toMatch(report);
  });

  it.each([
    ["check Count.tla --model Limit", "E0771: there is no configuration `Limit.cfg`", "`Count.cfg`, `short.cfg`"],
    ["check short.cfg", "E0771", "no module `short.tla`"],
    ["check Count.tla --root .", "E0770", "`--root`"],
    ["check light.steps --library .", "E0770", "`--library`"],
    ["check Count.tla --out Limit.tla", "E0710", "it is a spec"],
    ["fmt Count.tla", "E0770", "`everystep fmt`"],
    ["layout Count.tla", "E0770", "`everystep layout`"],
  ])("refuses %s", (line, ...texts) => {
    const { status, stderr } = command(line);
    expect(status).toBe(2);
    for (const text of texts) expect(stderr).toContain(text);
  });
});

it("ends a slow assumption at the time limit", () => {
  const slow = "---- MODULE A ----\nEXTENDS Naturals\nASSUME \\A a, b, c \\in 1..99999 : a + b + c > 0\n====";
  const { status, stderr } = inFolder(folderWith({ "A.tla": slow, "A.cfg": "" }))("check A.tla --time 1ms");
  expect([status, stderr]).toEqual([3, expect.stringContaining("The time limit was reached")]);
});

it("finds modules in --library before TLA_LIBRARY", () => {
  const { "Limit.tla": _, ...own } = files;
  const command = inFolder(folderWith({ ...own, "low/Limit.tla": limit(0), "high/Limit.tla": limit(9) }));
  const env = { TLA_LIBRARY: ["missing", "low"].join(delimiter) };
  expect(command("check Count.tla --model short", env).status).toBe(1);
  expect(command("check Count.tla --model short --library high", env).status).toBe(0);
});

it("shows and replays a saved run without its files", () => {
  const cwd = folderWith(files);
  const command = inFolder(cwd);
  const checked = command("check Count.tla --out count.run");
  writeFileSync(join(cwd, "Limit.tla"), limit(9));
  const compared = command("compare Count.tla --from count.run --with short");
  expect(compared.stdout).toContain("Step 3, `Step`, is blocked.");
  for (const name of Object.keys(files)) rmSync(join(cwd, name));
  expect(command("trace count.run").stdout).toBe(checked.stdout);
  const table = command("trace count.run --format csv --column x.n>Limit");
  expect([table.stderr, table.stdout]).toEqual(["", expect.stringContaining("3,Step,TRUE,Small fails")]);
});

it("names the file that has changed since a checkpoint", () => {
  usePatientSupervisor();
  const long = files["Count.tla"].replace(/^ASSUME.*\n/m, "");
  const cwd = folderWith({ "Count.tla": long, "Count.cfg": config(2e9), "Limit.tla": limit(2e9) });
  const command = inFolder(cwd);
  expect(command("check Count.tla --checkpoint a.saved --time 1ms --workers 1").stdout).toContain("Incomplete");
  writeFileSync(join(cwd, "Limit.tla"), limit(9));
  expect(command("check --resume a.saved").stderr).toContain("E0763: `Limit.tla` has changed");
});

it("suggests a module with a configuration in place of its folder", () => {
  const command = inFolder(folderWith({ "m/Base.tla": "", "m/Count.tla": "", "m/Count.cfg": "" }));
  expect(command("check m").stderr).toContain(`as in \`everystep check ${join("m", "Count.tla")}\``);
});

it("checks a module with checkFile, which gives saveRun all that a run needs", async () => {
  const { checkFile, saveRun, loadRun }: typeof ForNode = await import(
    new URL("../node/index.js", pathToFileURL(builtCommand())).href
  );
  const cwd = folderWith(files);
  const printed: string[] = [];
  const options = { claims: ["Still"], workers: 1, onPrint: (line: string) => printed.push(line) };
  const checked = await checkFile(join(cwd, "Count.tla"), options);
  expect(checked.report).toContain("x = [n |-> 0, moved |-> FALSE]");
  expect(printed).toEqual(['<<"N is", 3>>']);
  saveRun(join(cwd, "count.run"), checked);
  expect(loadRun(join(cwd, "count.run")).input).toMatchObject({ claims: ["Still"], modules: [{ module: "Limit" }] });
});

it.each(["Count.tla", "stuck.steps"])("checkFile takes `deadlock: false` for %s", async (file) => {
  const { checkFile }: typeof ForNode = await import(new URL("../node/index.js", pathToFileURL(builtCommand())).href);
  const stuck = "spec Stuck\nvar x: 0..1 = 0\naction Up { when x == 0; x := 1 }\n";
  const path = join(folderWith({ ...files, "Count.cfg": config(2), "stuck.steps": stuck }), file);
  const options = { workers: 1, onPrint: () => {} };
  expect((await checkFile(path, options)).result.status).toBe("fails");
  expect((await checkFile(path, { ...options, deadlock: false })).result.status).toBe("holds");
});

it("checks a .steps spec without the code of TLA+", () => {
  const copy = temporaryFolder();
  const cli = join(copy, "dist/cli");
  cpSync(dirname(builtCommand()), cli, { recursive: true, filter: (path) => !/tla\.cjs|search-thread-/.test(path) });
  cpSync(join(root, "package.json"), join(copy, "package.json"));
  const cwd = folderWith({ ...files, "light.steps": light });
  expect(run(process.execPath, [join(cli, "main.js"), "check", "light.steps"], { cwd }).status).toBe(0);
  const hasParser = (script: string) =>
    readFileSync(join(dirname(builtCommand()), script), "utf8").includes("PROPERTIES");
  expect(["tla.cjs", "command.cjs", "search-thread.js"].filter(hasParser)).toEqual(["tla.cjs"]);
});
