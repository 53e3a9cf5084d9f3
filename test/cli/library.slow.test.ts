import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import type * as Library from "../../src/index.js";
import type * as ForNode from "../../src/node/index.js";
import { builtCommand, everystep, needs, root, run } from "../support/command.js";
import { usePatientSupervisor } from "../support/command-clock.js";
import { folderWith } from "./specs.js";

needs("library", "declarations", "validators");

const load = (path: string) => import(new URL(path, pathToFileURL(builtCommand())).href);
const library: typeof Library = await load("../index.js");
const { checkFile, compileFile, loadRun, saveRun, CallError, SpecError }: typeof ForNode =
  await load("../node/index.js");

const lamps = `spec Lamps
const N = 17
var on: set of 1..N = {}
action Switch(i in 1..N) { on := on union {i} }
invariant Few: size(on) <= N
`;
const race = `spec Race
var n: int = 0
channel c of bool max 1
process P { a: send true to c }
process Q { b: receive _ from c  n := n + 1 }
invariant Zero: n == 0
reachable One: n == 1
model m { fails Zero }
`;
const withoutTime = (text: string): string => text.replace(/, in [\d.]+ m?s\./, ".").replace(/"seconds": [\d.e-]+/, "");
const fileWith = (text: string): string => join(folderWith({ "a.steps": text }), "a.steps");

describe("checkFile", () => {
  it.each([
    [{}, []],
    [{ claims: ["One"], why: true, continue: true }, ["--claim", "One", "--why", "--continue"]],
    [{ maxStates: 1 }, ["--max-states", "1"]],
    [{ engine: "reference" as const }, ["--engine", "reference"]],
  ])("returns the report of the command with %j", async (options, flags) => {
    const path = fileWith(race);
    const { report } = await checkFile(path, options);
    expect(withoutTime(report)).toBe(withoutTime(everystep(["check", path, ...flags]).stdout));
  });

  it("uses threads, also in a program from standard input, which then ends", () => {
    const input = `import { checkFile } from "everystep/node";
      const onProfile = ({ workers }) => console.log(workers.length);
      const { result } = await checkFile(${JSON.stringify(fileWith(lamps.replace("17", "22")))}, { workers: 2, onProfile });
      console.log(result.status, result.counts.states);`;
    expect(run(process.execPath, ["--input-type=module"], { input })).toEqual({
      status: 0,
      stdout: "2\nholds 4194304\n",
      stderr: "",
    });
  });

  it("sends no messages to the parent of the caller's thread", () => {
    const code = `import("${pathToFileURL(join(root, "dist/node/index.js"))}")
      .then(({ checkFile }) => checkFile(${JSON.stringify(fileWith(race))}))
      .then(({ result }) => require("node:worker_threads").parentPort.postMessage(result.status))`;
    const input = `new (require("node:worker_threads").Worker)(${JSON.stringify(code)}, { eval: true }).on("message", console.log)`;
    expect(run(process.execPath, [], { input }).stdout).toBe("fails\n");
  });

  it("shares checkpoints with the command", async () => {
    const path = fileWith(lamps);
    const checkpoint = `${path}.saved`;
    const notices: string[] = [];
    const options = { checkpoint, onNotice: (text: string) => notices.push(text) };
    expect((await checkFile(path, { ...options, seconds: 0 })).result.cut?.kind).toBe("time");
    expect(everystep(["check", "--resume", checkpoint, "--time", "1ms"]).status).toBe(3);
    await expect(checkFile(path, { ...options, constants: { N: "3" } })).rejects.toMatchObject({
      diagnostic: { code: "E0764" },
    });
    expect((await checkFile(path, options)).result.counts.states).toBe(131072);
    expect(notices).toEqual([expect.stringMatching(/^Resuming the checkpoint/)]);
    expect(existsSync(checkpoint)).toBe(false);
  });

  it.each([
    [{ continue: true }, { continue: false }, "E0764"],
    [{ symmetry: false }, { symmetry: true }, "E0764"],
    [{}, { claims: [] }, "E0764"],
  ])("refuses to resume a check that had %j with %j", async (saved, given, code) => {
    const path = fileWith(lamps);
    const resume = `${path}.saved`;
    await checkFile(path, { ...saved, checkpoint: resume, seconds: 0 });
    await expect(checkFile(path, { ...given, resume })).rejects.toMatchObject({ diagnostic: { code } });
    const anew = checkFile(path, { ...saved, resume, anew: true });
    await expect(anew).rejects.toMatchObject({ diagnostic: { code: "E0767" } });
    expect((await checkFile(path, { ...saved, resume })).result.status).toBe("holds");
  });

  it("reports that a search ended without a checkpoint", async () => {
    const path = fileWith(lamps);
    const notices: string[] = [];
    await checkFile(path, { checkpoint: `${path}.saved`, maxStates: 9, onNotice: (text) => notices.push(text) });
    expect(notices).toEqual([expect.stringMatching(/^Nothing was saved/)]);
  });

  it("does not count the memory of an earlier check against the limit", () => {
    const input = `import { checkFile } from "everystep/node";
      const options = { constants: { N: "23" }, memory: 220 * 2 ** 20, workers: 2 };
      for (const _ of [1, 2]) console.log((await checkFile(${JSON.stringify(fileWith(lamps))}, options)).result.status);`;
    expect(run(process.execPath, ["--input-type=module"], { input }).stdout).toBe("holds\nholds\n");
  });

  it("reads refined specs from the folder of the spec", async () => {
    const { result } = await checkFile(join(root, "specs/bakery.steps"), { claims: ["Mutex"] });
    expect(result.claims.find(({ kind }) => kind === "step refines")?.status).toBe("holds within");
  });

  it.each([
    [{ worker: 2 }, "there is no option `worker`; did you mean `workers`?"],
    [{ workers: 0 }, "the option `workers` must be a whole number from 1 to"],
    [{ constants: { N: 3 } }, "the option `constants` must be an object of strings"],
    [{ memory: 300 }, "the option `memory` must be at least"],
    [{ engine: "reference", workers: 2 }, "the reference interpreter does not support `--workers`"],
    [{ every: 1 }, "has no effect without a checkpoint"],
    [{ claims: ["Zeor"] }, "the spec has no claim `Zeor`"],
  ])("refuses %j", (options: object, message) => expect(checkFile(fileWith(race), options)).rejects.toThrow(message));

  it("throws the errors of the command", async () => {
    const path = fileWith("spec A\ninvariant I: x");
    const error = await checkFile(path).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(SpecError);
    expect(`${error.message}\n`).toBe(everystep(["check", path]).stderr);
    await expect(checkFile(`${path}x`)).rejects.toBeInstanceOf(CallError);
  });
});

describe("the formatters", () => {
  it.each(["text", "json", "itf", "mermaid"] as const)("write the command's %s", async (format) => {
    const path = fileWith(race);
    const { result, model } = await checkFile(path);
    const printed = everystep(["check", path, "--format", format]).stdout;
    expect(withoutTime(library.formatReport(result, { model, format }))).toBe(withoutTime(printed));
  });

  it("write the report of a check with `why`", async () => {
    const path = fileWith("spec A\nvar x: bool = false\naction Stay { x := false }\nproperty P: eventually x");
    const { result, model, report } = await checkFile(path, { why: true });
    expect(report).toContain("--why finds");
    expect(library.formatReport(result, { model, why: true })).toBe(report);
  });

  it("refuse unknown options", async () => {
    const { result, source } = await checkFile(fileWith(race));
    const trace = result.claims.find(({ name }) => name === "Zero")?.trace;
    const options: object = { colour: true };
    const error = new TypeError("there is no option `colour`; did you mean `color`?");
    expect(() => library.formatReport(result, options)).toThrow(error);
    expect(() => trace && library.formatTrace(trace, options)).toThrow(error);
    expect(() => library.formatDiagnostics([], source, options)).toThrow(error);
  });

  it("write traces, values, diagnostics, simulations and saved runs", async () => {
    const path = fileWith(race);
    const { result, model, source, report } = await checkFile(path);
    const trace = result.claims.find(({ name }) => name === "Zero")?.trace;
    expect(trace && report.includes(library.formatTrace(trace))).toBe(true);
    expect(library.formatValue({ set: [{ tuple: [1, null] }] })).toBe("{(1, none)}");
    expect(library.formatReport(result, { color: true })).toContain("\u001b[31m");
    const simulated = library.formatReport(await library.simulate(model, { seed: 3 }), { model });
    expect(withoutTime(simulated)).toBe(withoutTime(everystep(["simulate", path, "--seed", "3"]).stdout));
    saveRun(`${path}.run`, { result, source });
    expect(loadRun(`${path}.run`).result.counts).toEqual(result.counts);
    const wrong = compileFile(fileWith("spec A\ninvariant I: x"));
    expect(library.formatDiagnostics(wrong.diagnostics, wrong.source)).toMatch(/^error E\d+.*\n.*a\.steps:2:14/);
  });
});

it.each([
  [{ workers: 2 }, ["`workers` has no effect: it needs `threads`"]],
  [{ threads: { start() {}, end() {} } }, ["`threads` has no effect: it needs `workers`"]],
  [{ engine: "reference", memory: 1e9 }, ["`memory` has no effect: the reference interpreter"]],
  [{ engine: "reference", workers: 1, disk: undefined }, []],
])("`check` with %j warns about each option without effect", async (options: object, expected) => {
  const { model } = library.compile(race);
  const warnings: string[] = [];
  const result = model && (await library.check(model, { ...options, onWarning: (text) => warnings.push(text) }));
  expect([result?.status, warnings]).toEqual(["fails", expected.map((text) => expect.stringContaining(text))]);
});

it.each([
  [{ signals: 2 }, "there is no option `signals`; did you mean `signal`?"],
  [{ engine: "fast" }, 'the option `engine` must be "generated" or "reference"'],
])("the functions of `everystep` refuse the options %j", async (options: object, message) => {
  const { model = expect.unreachable() } = library.compile(race);
  for (const run of [library.check, library.simulate, library.stateGraph])
    await expect(run(model, options)).rejects.toThrow(new TypeError(message));
  expect(() => library.compile(race, options)).toThrow(TypeError);
});

describe("a spec without claims", () => {
  const spec = (step: string) => fileWith(`spec A\nvar x: 0..3 = 0\naction Up { ${step} }\n`);

  it.each([
    ["x := x + 1  assert x < 2", 1, "assertion"],
    ["x := x + 1", 1, "which is not in 0..3"],
    ["when x < 3  x := x + 1", 1, "Deadlock after 3 steps"],
    ["x := (x + 1) mod 4", 0, "Holds"],
  ])("is checked: %s", (step, status, text) => {
    const outcome = everystep(["check", spec(step), "--strict"]);
    expect(outcome).toEqual({ status, stdout: expect.stringContaining(text), stderr: "" });
    expect(outcome.stdout).toContain("The spec has no other claim.");
  });

  it.each(["simulate", "graph", "step", "layout"])("is accepted by %s", (command) => {
    expect(everystep([command, spec("x := (x + 1) mod 4")])).toMatchObject({ status: 0, stderr: "" });
  });
});

describe("a checkpoint", () => {
  const stop = ["--time", "1ms", "--workers", "1"];
  /** Renaming over a file fails as on Windows: always, or while this process has the file open. */
  const windows = `const fs = require("node:fs");
    const { renameSync, openSync, closeSync } = fs;
    const open = new Map();
    fs.openSync = (path, ...rest) => { const file = openSync(path, ...rest); open.set(file, String(path)); return file; };
    fs.closeSync = (file) => { open.delete(file); closeSync(file); };
    fs.renameSync = (from, to) => {
      if (to.endsWith("a.saved") && (process.env.LOCKED || [...open.values()].some((path) => path.endsWith("a.saved"))))
        throw Object.assign(new Error("EPERM"), { code: "EPERM", syscall: "rename" });
      renameSync(from, to);
    };
    require("node:module").syncBuiltinESMExports();`;
  const saved = () => {
    usePatientSupervisor();
    const cwd = folderWith({ "a.steps": lamps.replace("17", "19"), "windows.cjs": windows, "b.steps": race });
    expect(everystep(["check", "a.steps", "--checkpoint", "a.saved", ...stop], { cwd }).status).toBe(3);
    return cwd;
  };
  const resume = (cwd: string, env = {}) =>
    run(process.execPath, ["-r", "./windows.cjs", builtCommand(), "check", "--resume", "a.saved", ...stop], {
      cwd,
      env,
    });

  it("is closed before it is replaced", () => {
    const cwd = saved();
    expect(resume(cwd).stderr).toBe("To resume the search: everystep check --resume a.saved\n");
  });

  it("stays whole if it cannot be replaced, and so does the new one", () => {
    const cwd = saved();
    const before = readFileSync(join(cwd, "a.saved"));
    expect(resume(cwd, { LOCKED: "1" }).stderr).toContain("(EPERM); the search goes on. It is saved as `a.saved.new`");
    expect(readFileSync(join(cwd, "a.saved")).equals(before)).toBe(true);
    expect(readdirSync(cwd).filter((name) => name.includes("saved"))).toEqual(["a.saved", "a.saved.new"]);
    expect(everystep(["check", "--resume", "a.saved.new"], { cwd }).stdout).toContain("524,288 states");
  });

  it("of another spec is not offered for replacement", () => {
    const { status, stderr } = everystep(["check", "b.steps", "--checkpoint", "a.saved"], { cwd: saved() });
    expect([status, stderr]).toEqual([2, expect.stringMatching(/E0763.* is of `.*a\.steps`/)]);
    expect(stderr).not.toContain("--anew");
  });

  it.each(["a.saved", "./a.steps"])("and its spec are not overwritten by --out %s", (out) => {
    const cwd = saved();
    const before = readFileSync(join(cwd, out));
    const { status, stderr } = everystep(["check", "--resume", "a.saved", "--out", out, ...stop], { cwd });
    expect([status, stderr]).toEqual([2, expect.stringContaining("E0710")]);
    expect(readFileSync(join(cwd, out)).equals(before)).toBe(true);
  });

  it("is quoted in the command that resumes it", () => {
    const { stderr } = everystep(["check", "a.steps", "--checkpoint", "my run's.saved", ...stop], { cwd: saved() });
    expect(stderr).toContain(`--resume 'my run'\\''s.saved'\n`);
  });
});

it("the types of everystep/node load those of Node", () => {
  expect(readFileSync(join(root, "dist/node/index.d.ts"), "utf8")).toContain('<reference types="node"');
});

it("a time limit may be longer than a timer of Node", () => {
  expect(everystep(["check", fileWith(lamps), "--time", "720h"])).toMatchObject({ status: 0, stderr: "" });
});
