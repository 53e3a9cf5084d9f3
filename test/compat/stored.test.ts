import { copyFileSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { basename, extname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { everystep, needs, type Outcome, root, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";
import { SHORT_RUN_FLAGS } from "../support/short-runs.js";
import { casesOf, missingFacts, withoutFound } from "./facts.js";
import { traceInProcess } from "./trace-in-process.js";

/* Opens what each release has stored, with today's command and library: README.md says what a release's folder holds. */

needs("library", "declarations", "validators", "page");

const here = join(root, "test/compat");
const folders = readdirSync(here, { withFileTypes: true })
  .flatMap((entry) => (entry.isDirectory() ? entry.name : []))
  .filter((name) => name !== "cluster" && name !== "crashes");
const releases = folders.filter((name) => !["tla", "archive", "later-search"].includes(name));

/** The files of a release with this ending, without it. */
function stored(folder: string, ending: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder).flatMap((name) => (extname(name) === ending ? [basename(name, ending)] : []));
}

const read = (path: string) => JSON.parse(readFileSync(path, "utf8"));

/** A spec of 5454a6d7 reads this variable. A saved run has to open without it. */
const env = { COMPAT_BUDGET: "15" };

/** By checkpoint, the warnings that its release also had about the spec. */
const warnings: Readonly<Record<string, RegExp>> = {
  second_version: /^warning W0201:.*\n1 warning\n$/s,
  values_at_crash: /^(warning W0113:.*){2}\n2 warnings\n$/s,
};

it("there is a release to compare with", () => {
  expect(releases).toEqual(
    expect.arrayContaining(["c39dd7a", "a5797dd", "9f7f34f", "5454a6d7", "121a01e9", "c896862c", "cb69f6fd"]),
  );
});

it("a sentence may change, and the message of a channel may not", () => {
  expect(missingFacts({ message: "old words" }, { message: "new words" })).toEqual([]);
  expect(missingFacts({ message: 1 }, { message: 2 })).toEqual([".message: was 1, is 2"]);
});

it("`step` opens a walk that a5797dd saved", () => {
  const options = { cwd: join(here, "a5797dd/specs"), input: "print 4710 + len(box[left])\n" };
  expect(everystep(["step", "post.steps", "--from", "../runs/walk.run"], options).stdout).toContain("4711");
});

describe("a run of 9f7f34f", () => {
  const cwd = join(here, "9f7f34f/specs");

  it.each([
    ["import_const", "4700 + V.N", 4705],
    ["sparse_const", "4700 + Most", 4703],
    ["tla_const", "4700 + Sales", 4703],
  ])("%s is compiled again with its files and constants", (name, column, value) => {
    const args = ["trace", join(cwd, `../runs/${name}.run`), "--format", "csv", "--column", column];
    expect(everystep(args, { cwd: here }).stdout).toContain(`,${value},`);
  });

  it.each([
    ["walk", ["ballot.steps", "--const", "V.N=4"], "4709 + size(domain(cast))"],
    ["tla_walk", ["Depot.tla", "--library", "modules"], "4710 + Len(pile)"],
  ])("%s opens in `step`", (name, args, expression) => {
    const input = `print ${expression}\n`;
    expect(everystep(["step", ...args, "--from", `../runs/${name}.run`], { cwd, input }).stdout).toContain("4711");
  });
});

describe("the release 5454a6d7", () => {
  const cwd = join(here, "5454a6d7/specs");
  const trace = (name: string, ...options: string[]) =>
    everystep(["trace", join(cwd, `../runs/${name}.run`), ...options]);

  it.each([
    ["stale_algorithm", "4700 + n", 4703],
    ["stale_file", "4700 + n", 4702],
    ["data", "4700 + Budget + Price[Log[2].item] + Len(Tips)", 4722],
  ])("has a run %s that is compiled again with its translation and its data", (name, column, value) => {
    expect(trace(name, "--format", "csv", "--column", column).stdout).toContain(`,${value},`);
  });

  it.each([
    ["pluscal", "svg"],
    ["pluscal_lasso", "html"],
    ["narration_reduced", "svg"],
  ])("has a run %s that is shown as %s", (name, format) => {
    const { status, stdout } = trace(name, "--format", format);
    expect([status, stdout.includes(`</${format}>`)]).toEqual([0, true]);
  });

  it("has a run of PlusCal that opens in `step`", () => {
    const options = { cwd, input: "print 4709 + Len(log)\n" };
    expect(everystep(["step", "Kiosk.tla", "--from", "../runs/pluscal.run"], options).stdout).toContain("4711");
  });

  it("has options of `prove` that still work", () => {
    const file = join(temporaryFolder(), "a.smt2");
    const args = "prove tokens.steps --claim Grows --root . --full --no-lanes --progress --time 10m --smt".split(" ");
    expect(everystep([...args, file], { cwd }).status).toBe(0);
    expect(readFileSync(file, "utf8")).toContain("(check-sat");
  });
});

describe("the release 121a01e9", () => {
  const cwd = join(here, "121a01e9/specs");
  const trace = (name: string, ...options: string[]) =>
    everystep(["trace", join(cwd, `../runs/${name}.run`), ...options]);

  it.each([
    ["rejected", "4700 + last + Len(Log)", 4709],
    ["no_config", "4700 + tolls", 4702],
    ["both_versions", "4700 + x + y", 4706],
    ["crash", "4700 + pages", 4702],
  ])("has a run %s that is compiled again with its data, configuration and version", (name, column, value) => {
    expect(trace(name, "--format", "csv", "--column", column).stdout).toContain(`,${value}`);
  });

  it.each([
    ["crash", "svg", "timeout"],
    ["crash", "mermaid", "crash"],
    ["rejected", "html", "<html"],
  ])("has a run %s that is shown as %s", (name, format, word) => {
    const { status, stdout } = trace(name, "--format", format);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });

  it("has a run with a crash that opens in `step`", () => {
    const options = { cwd, input: "print 4708 + pages + crashes\n" };
    expect(everystep(["step", "printer.steps", "--from", "../runs/crash.run"], options).stdout).toContain("4711");
  });

  it("has a kind of note that stays", () => {
    const args = ["check", "Bridge.tla", "--claim", "Alone", "--const", "Car={a}", "--format", "json"];
    const note = { name: "Cheap", kind: "predicate not checked", entry: "INVARIANT Cheap" };
    expect(JSON.parse(everystep(args, { cwd }).stdout).notes).toContainEqual(expect.objectContaining(note));
  });

  it("has `pcal -noold`", () => {
    const copy = temporaryFolder();
    copyFileSync(join(cwd, "Dial.tla"), join(copy, "Dial.tla"));
    expect(everystep(["pcal", "-noold", "-nocfg", "Dial.tla"], { cwd: copy }).status).toBe(0);
    expect(readFileSync(join(copy, "Dial.tla"), "utf8")).toContain("x' = (x + 1)");
    expect(readdirSync(copy)).toEqual(["Dial.tla"]);
  });
});

describe("the release c896862c", () => {
  const cwd = join(here, "c896862c/specs");
  const trace = (name: string, ...options: string[]) =>
    everystep(["trace", join(cwd, `../runs/${name}.run`), ...options]);

  it.each([
    ["calls", "4700 + Clerk(1).take.seen", 4702],
    ["says", "4700 + room", 4701],
  ])("has a run %s whose states fit the labels and locals of today", (name, column, value) => {
    expect(trace(name, "--format", "csv", "--column", column).stdout).toContain(`,${value}`);
  });

  it.each([
    ["calls", "svg", "take"],
    ["calls", "html", "<html"],
    ["says", "text", "dish 3 needs <more> room"],
  ])("has a run %s that is shown as %s", (name, format, word) => {
    const { status, stdout } = trace(name, "--format", format);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });

  it("has a run with calls that opens in `step`", () => {
    const options = { cwd, input: "print 4708 + sold + shelf\n" };
    expect(everystep(["step", "kiosk.steps", "--from", "../runs/calls.run"], options).stdout).toContain("4711");
  });
});

describe("the release cb69f6fd", () => {
  const cwd = join(here, "cb69f6fd/specs");

  it.each([
    ["history", ["svg"], "look(): 0"],
    ["pending", ["text"], "fetch(): 2"],
    ["assumes", ["svg"], "Pay"],
    ["every_order", ["csv", "--column", "4700 + sum(holder[k] for k in Key)"], ",4703"],
  ])("has a run %s that is shown as %j", (name, format, word) => {
    const { status, stdout } = everystep(["trace", join(cwd, `../runs/${name}.run`), "--format", ...format]);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });

  it("has a run with a history that opens in `step`", () => {
    const options = { cwd, input: "print 4707 + calls + original\n" };
    expect(everystep(["step", "board.steps", "--from", "../runs/history.run"], options).stdout).toContain("4711");
  });

  it("has paths with the same values of `either`", () => {
    const folder = join(temporaryFolder(), "paths");
    expect(everystep(["paths", "hatch.steps", "--out", folder], { cwd }).status).toBe(0);
    const states = readdirSync(folder).flatMap((name) => read(join(folder, name)).states);
    const picks = states.map((state) => JSON.stringify([state["mbt::actionTaken"], state["mbt::nondetPicks"]?.either]));
    expect([...new Set(picks)].sort()).toEqual(read(join(cwd, "../paths.json")));
  });
});

it.each([
  ["121a01e9", "return"],
  ["c896862c", "atomic"],
])("the release %s has specs with names such as `%s`, which pass after `fmt`", (release) => {
  const copy = temporaryFolder();
  cpSync(join(here, release, "specs/words"), copy, { recursive: true });
  expect(everystep(["fmt", "."], { cwd: copy }).status).toBe(0);
  expect(everystep(["test", ".", "--workers", "1"], { cwd: copy }).status).toBe(0);
});

describe.each(folders)("what is stored in %s", (name) => {
  const folder = join(here, name);
  const specs = join(folder, "specs");

  describe.each(stored(join(folder, "runs"), ".run"))("the run %s", (name) => {
    const path = join(folder, "runs", name);
    // Only the first test starts the built command, because a start takes far longer than a report.
    const trace = (...options: string[]) => traceInProcess(`${path}.run`, options);

    it("has all its facts", () => {
      const { status, stdout, stderr } = everystep(["trace", `${path}.run`, "--format", "json"]);
      expect([status, stderr]).toEqual([0, ""]);
      expect(missingFacts(read(`${path}.json`), JSON.parse(stdout))).toEqual([]);
    });

    it.each([[[]], [["--full"]]])("is shown as text %j", async (options) => {
      const { status, stdout, stderr } = await trace(...options);
      expect([status, stderr]).toEqual([0, ""]);
      expect(stdout).toContain(read(`${path}.json`).spec);
    });

    it("is drawn if it has a trace", async () => {
      const [itf, mermaid] = [await trace("--format", "itf"), await trace("--format", "mermaid")];
      if (existsSync(`${path}.itf`)) {
        expect([itf.status, itf.stderr, mermaid.status, mermaid.stderr]).toEqual([0, "", 0, ""]);
        expect(JSON.parse(itf.stdout).states).toHaveLength(read(`${path}.itf`).states.length);
        expect(mermaid.stdout).toMatch(/^(sequenceDiagram|stateDiagram|flowchart)/m);
      } else {
        expect([itf.stderr, mermaid.stderr]).toEqual([
          expect.stringContaining("E0723"),
          expect.stringContaining("E0723"),
        ]);
      }
    });
  });

  it.each(stored(join(folder, "checkpoints"), ".saved"))("the checkpoint %s is resumed to the same end", (name) => {
    const expected = read(join(folder, "checkpoints", `${name}.json`));
    const [file, end] = "args" in expected ? [expected.args[0], expected.end] : [expected.file, expected];
    const saved = join(temporaryFolder(), `${name}.saved`); // a resumed search is saved there again
    copyFileSync(join(folder, "checkpoints", `${name}.saved`), saved);
    const args = ["check", file, ...(expected.again ?? []), "--resume", saved, "--format", "json"];
    const { stdout, stderr } = everystep(args, { cwd: specs, env });
    expect(stderr).toMatch(warnings[name] ?? /^$/);
    expect(missingFacts(end, JSON.parse(stdout))).toEqual([]);
  });

  it.each(stored(join(folder, "json"), ".json"))("the document %s says what a check says today", (name) => {
    const { stdout, stderr } = everystep(["check", `${name}.steps`, "--continue", "--format", "json"], { cwd: specs });
    expect(stderr).toBe("");
    expect(missingFacts(read(join(folder, "json", `${name}.json`)), JSON.parse(stdout))).toEqual([]);
  });

  it.each(stored(join(folder, "commands"), ".json"))("the command %s has the same status and facts", (name) => {
    const { args, ...then } = read(join(folder, "commands", `${name}.json`));
    const limit = args[0] === "prove" && !args.includes("--time") ? ["--time", "30m"] : [];
    const { status, stdout } = everystep([...args, ...limit, "--format", "json"], { cwd: specs, env });
    const mayFindOthers = args[0] === "prove" || ["simulate_shortened", "check_walks"].includes(name);
    const factsOf = (all: unknown) => (mayFindOthers ? withoutFound(all) : all);
    expect(missingFacts(factsOf(then), factsOf({ status, output: JSON.parse(stdout) }))).toEqual([]);
  });

  it.each(stored(join(folder, "tests"), ".json"))("the call %s of `test` has the same status and cases", (name) => {
    const { args, ...then } = read(join(folder, "tests", `${name}.json`));
    const report = join(temporaryFolder(), "junit.xml");
    const { status } = everystep(["test", ...args, "--workers", "1", "--junit", report], { cwd: specs });
    expect({ status, cases: casesOf(readFileSync(report, "utf8")) }).toEqual(then);
  });

  it.each(stored(join(folder, "pcal"), ".json"))("the call %s of `pcal` writes the same files", (name) => {
    const { args, ...then } = read(join(folder, "pcal", `${name}.json`));
    const [cwd, module] = [temporaryFolder(), `${basename(args.at(-1), ".tla")}.tla`];
    copyFileSync(join(specs, module), join(cwd, module));
    const { status } = everystep(["pcal", ...args], { cwd });
    const names = readdirSync(cwd).sort();
    const lines = Object.fromEntries(names.map((file) => [file, readFileSync(join(cwd, file), "utf8").split("\n")]));
    expect({ status, names, lines }).toMatchObject(then);
  });

  it.each(stored(join(folder, "graphs"), ".json"))("the graph %s is the same today", (name) => {
    const graph = read(join(folder, "graphs", `${name}.json`));
    const by = graph.by.flatMap((each: string) => ["--by", each]);
    const { status, stdout } = everystep(["graph", graph.file, ...by, "--format", "json"], { cwd: specs });
    expect(status).toBe(0);
    expect(missingFacts(graph, JSON.parse(stdout))).toEqual([]);
  });
});

describe("the programs for the libraries of the releases", () => {
  const place = temporaryFolder(afterAll);
  let compiled: Outcome | undefined;

  beforeAll(() => {
    mkdirSync(join(place, "node_modules"));
    symlinkSync(root, join(place, "node_modules/everystep"), "junction");
    symlinkSync(join(root, "node_modules/@types"), join(place, "node_modules/@types"), "junction");
    const names = releases.flatMap((release) => stored(join(here, release), ".ts").map((name) => join(release, name)));
    for (const name of names) cpSync(join(here, `${name}.ts`), join(place, `${name}.mts`));
    const programs = names.map((name) => `${name}.mts`);
    const strict = ["--strict", "--exactOptionalPropertyTypes", "--module", "nodenext", "--target", "es2023"];
    const compiler = join(root, "node_modules/typescript/bin/tsc");
    compiled = run(process.execPath, [compiler, ...strict, "--types", "node", ...programs], { cwd: place });
  });

  it("compile", () => {
    expect(compiled).toMatchObject({ status: 0, stdout: "" });
  });

  it.each(releases)("print the same as with %s", (release) => {
    const { stdout, stderr } = run(process.execPath, [...SHORT_RUN_FLAGS, "api.mjs"], { cwd: join(place, release) });
    expect(stderr).toBe("");
    expect(stdout).toBe(readFileSync(join(here, release, "api.txt"), "utf8"));
  });
});

it("a checkpoint of c39dd7a with wrong representatives says that the search starts again, and ends with the right count", () => {
  const saved = join(temporaryFolder(), "mailbox.saved");
  copyFileSync(join(here, "mailbox.saved"), saved);
  const { stdout, stderr } = everystep(["check", "mailbox.steps", "--resume", saved, "--format", "json"], {
    cwd: here,
  });
  expect(JSON.parse(stdout)).toMatchObject({ status: "holds", counts: { states: 118244 } });
  expect(stderr).toContain("The search starts again from the initial states: everystep 0.1.0");
});
