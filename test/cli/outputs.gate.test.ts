import {
  appendFileSync,
  chmodSync,
  linkSync,
  mkdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createProgram } from "../../src/cli/commands-and-options.js";
import { FollowedSpec } from "../../src/cli/explorer-spec.js";
import { TRACE } from "../../src/cli/tlc/outputs.js";
import { formatDiagnostics } from "../../src/index.js";
import { tlcHost } from "../../src/node/data-files.js";
import { writeOutput } from "../../src/node/files.js";
import { refuseOutput, SAVED_RUN } from "../../src/node/outputs.js";
import { compile } from "../../src/steps/compile.js";
import { fetchTexts } from "../../src/steps/syntax/spec-graph.js";
import { everystep } from "../support/command.js";
import { folderWith, light } from "./specs.js";

const PART = 'part of "main.steps"\nvar n: 0..3 = 0\naction Turn { n := (n + 1) mod 4 }\n';

const FILES = {
  "main.steps": 'spec Main\ninclude "part.inc"\ninvariant Small: n <= 3\nmodel m { }\nrun once { Turn }\n',
  "part.inc": PART,
  "other.steps": light,
  "lab.steps": "spec Lab\nvar n: 0..1 = 0\n// @answer\naction Turn { n := 1 - n }\ninvariant I: n < 2\nmodel m { }",
  "Data.tla": `---- MODULE Data ----
EXTENDS Json
VARIABLE x
Init == x = JsonDeserialize("data.json")[1]
Next == x' = 2
One == x = 1
====`,
  "Data.cfg": "\\* @everystep fails One\nINIT Init NEXT Next INVARIANT One",
  "data.json": "[1]",
};

/** For each option that writes a file, a command line that the file completes. */
const WRITING: Readonly<Record<string, string>> = {
  "check --out": "check main.steps --out",
  "check --checkpoint": "check main.steps --anew --checkpoint",
  "test --junit": "test main.steps --junit",
  "prove --smt": "prove main.steps --smt",
  "types --out": "types main.steps --out",
  "paths --out": "paths main.steps --out",
  "grade --output": "grade lab.steps main.steps --output",
  "tlc -userFile": "tlc Data -userFile",
  "tlc -dumpTrace": "tlc Data -dumpTrace tla",
};

/** The options whose files are only read. */
const READING = [
  "--root",
  "--config",
  "--library",
  "--allow-read",
  "--from",
  "--name",
  "-config",
  "-DTLA-Library",
  "-loadTrace",
];
/** These create files under new names, or have a test of their own below. */
const OTHERS = ["--spill", "--store", "--resume", "--allow-write", "-dump", "-simulate", "-metadir"];

function runIn(cwd: string, line: string, input = "") {
  return everystep(line.split(" "), { cwd, input });
}

function expectRefused(line: string, file: string, cwd = folderWith(FILES), input = ""): void {
  const before = readFileSync(join(cwd, file));
  const { status, stdout, stderr } = runIn(cwd, line, input);
  expect(stdout + stderr).toMatch(/cannot be written|E0760|is not replaced/);
  expect(status).toBe(line.startsWith("tlc") ? 255 : 2);
  expect(readFileSync(join(cwd, file))).toEqual(before);
}

describe("no output replaces a spec or an input", () => {
  it("each option that names a file is known here", () => {
    const ofCommander = createProgram().commands.flatMap((command) =>
      command.options
        .filter(
          ({ flags, description }) =>
            /<(file|folder|path|location|run)/.test(flags) || /^(write|save) .*file/.test(description),
        )
        .map(({ long = "" }) => [command.name(), long]),
    );
    const help = everystep(["tlc", "--help"]).stdout;
    const ofTlc = [...help.matchAll(/^ {2}(-[\w-]+).*?(FILE|FOLDER|file=)/gm)].map(([, flag = ""]) => ["tlc", flag]);
    const unknown = [...ofCommander, ...ofTlc].filter(([, flag = ""]) => ![...READING, ...OTHERS].includes(flag));
    expect(unknown.map((each) => each.join(" ")).sort()).toEqual(Object.keys(WRITING).sort());
  });

  it.each(Object.entries(WRITING))("%s", (_, line) => expectRefused(`${line} other.steps`, "other.steps"));

  it.each([
    ["check main.steps --out part.inc", "part.inc"],
    ["check main.steps --run once --out part.inc", "part.inc"],
    ["check Data.tla --out data.json", "data.json"],
    ["test Data.cfg --junit data.json", "data.json"],
    ["tlc Data -dumpTrace json data.json", "data.json"],
  ])("%s", (line, file) => expectRefused(line, file));

  it.each([
    ["tlc Data -dump out", "out.dump"],
    ["tlc Data -dump dot,snapshot out", "out_snapshot.dot"],
    ["tlc Data -simulate num=1,file=out", "out_0_0"],
  ])("%s, through a link", (line, link) => {
    const cwd = folderWith({ ...FILES, "Data.cfg": "INIT Init NEXT Next" });
    symlinkSync("other.steps", join(cwd, link));
    expectRefused(line, "other.steps", cwd);
  });

  it("`save` replaces only a walk, also the one that it continues", () => {
    const cwd = folderWith(FILES);
    expectRefused("step main.steps", "main.steps", cwd, "1\nsave main.steps\n");
    runIn(cwd, "check Data.tla --out check.run");
    expectRefused("step Data.tla --from check.run", "check.run", cwd, "save check.run\n");
    runIn(cwd, "step main.steps", "1\nsave walk.run\n");
    expect(runIn(cwd, "step main.steps --from walk.run", "1\nsave walk.run\n").stdout).toContain("Saved 3 states");
  });

  it("a module replaces only a spec that it has generated", () => {
    const folder = folderWith({ "Mine.tla": "---- MODULE Mine ----\n====", "Made.tla": "---- MODULE Made ----\n====" });
    const host = tlcHost({ allowWrite: [folder] });
    const write = (name: string) =>
      host.write(join(folder, name), "---- MODULE Made ----\nN == 2\n====", { existing: "replace", missing: "create" });
    expect(() => write("Mine.tla")).toThrow("it is a spec");
    expect(write("Made.tla")).toBe(true);
  });
});

describe("an output replaces only its own kind of file", () => {
  const XML = '<?xml version="1.0" encoding="UTF-8"?>\n<project/>\n';
  const GRADE = "grade lab.steps lab.steps --output out --format";

  it.each([
    ["check main.steps --out out", "out"],
    ["check main.steps --run once --out out", "out"],
    ["test main.steps --junit out", "out"],
    ["prove main.steps --smt out", "out"],
    ["types main.steps --out out", "out"],
    ...["table", "csv", "json", "junit"].map((format) => [`${GRADE} ${format}`, "out"]),
    ["grade lab.steps --output out", "out"],
    ...["json", "tla", "dot"].map((format) => [`tlc Data -dumpTrace ${format} out`, "out"]),
    ["tlc Data -dump out", "out.dump"],
    ["tlc Data -dump dot out", "out.dot"],
    ["tlc Data -config Free -simulate num=1,file=out -depth 3", "out_0_0"],
  ])("%s", (line, file) => {
    const cwd = folderWith({ ...FILES, "Free.cfg": "INIT Init NEXT Next", [file]: XML });
    expectRefused(line, file, cwd);
    const path = join(cwd, file);
    writeFileSync(path, "");
    runIn(cwd, line);
    expect(readFileSync(path, "utf8")).not.toBe("");
    appendFileSync(path, "earlier");
    runIn(cwd, line);
    expect(readFileSync(path, "utf8")).not.toContain("earlier");
  });

  it("`save`", () => expectRefused("step main.steps", "data.json", undefined, "save data.json\n"));
});

describe.skipIf(process.platform === "win32")("a saved run with values of --env", () => {
  const MODULE = `---- MODULE Token ----
EXTENDS IOUtils
VARIABLE x
Init == x = (IOEnv.TOKEN = "")
Next == UNCHANGED x
====`;
  const folder = () => folderWith({ ...FILES, "Token.tla": MODULE, "Token.cfg": "INIT Init NEXT Next" });
  const modeOf = (cwd: string) => statSync(join(cwd, "t.run")).mode & 0o777;

  it.each([
    ["check Token.tla --env TOKEN=dummy --env OTHER=1 --out t.run", ""],
    ["step Token.tla --env TOKEN=dummy --env OTHER=1", "save t.run\n"],
  ])("is private, also if it replaces a file, and the command names them: %s", (line, input) => {
    const cwd = folder();
    expect(runIn(cwd, line, input).stderr).toContain("t.run contains the value of `TOKEN` from --env.");
    expect(modeOf(cwd)).toBe(0o600);
    chmodSync(join(cwd, "t.run"), 0o644);
    runIn(cwd, line, input);
    expect(modeOf(cwd)).toBe(0o600);
  });

  it("unlike one that has none", () => {
    const cwd = folder();
    writeFileSync(join(cwd, "t.run"), "");
    chmodSync(join(cwd, "t.run"), 0o644);
    expect(runIn(cwd, "check Data.tla --env TOKEN=dummy --out t.run").stderr).not.toContain("saved run");
    expect(modeOf(cwd)).toBe(0o644);
  });
});

describe("refuseOutput", () => {
  it("knows a spec by its name or its text, under any path", () => {
    const folder = folderWith({ ...FILES, "Draft.STEPS": "", "deep/er/notes": "", plain: `// A spec.\n${light}` });
    writeFileSync(join(folder, "wide"), `\ufeff${PART}`, "utf16le");
    symlinkSync("Data.cfg", join(folder, "link"));
    symlinkSync("deep/er", join(folder, "down"));
    for (const name of ["Draft.STEPS", "Data.tla", "part.inc", "plain", "wide", "link", "down/../../link"])
      expect(() => refuseOutput(`${folder}/${name}`, SAVED_RUN), name).toThrow("it is a spec");
  });

  it("knows an input through links, even before it exists", () => {
    const folder = folderWith(FILES);
    linkSync(join(folder, "data.json"), join(folder, "hard"));
    symlinkSync(".", join(folder, "here"));
    const inputs = [join(folder, "data.json"), join(folder, "new.saved")];
    for (const name of ["hard", "here/new.saved"])
      expect(() => refuseOutput(join(folder, name), SAVED_RUN, inputs), name).toThrow("the command reads it");
  });

  it("examines the file that is then written", () => {
    const folder = folderWith(FILES);
    mkdirSync(join(folder, "deep/er"), { recursive: true });
    symlinkSync("deep/er", join(folder, "down"));
    writeOutput(`${folder}/down/../main.steps`, "new");
    expect(() => writeOutput(`${folder}/main.steps/`, "new")).toThrow("cannot be written");
    expect(readFileSync(join(folder, "main.steps"), "utf8")).toBe(FILES["main.steps"]);
  });

  it("accepts a new name, an empty file, a device, and an earlier output of the same kind", () => {
    const folder = folderWith({ ...FILES, "run.cfg": "everystep run\n", empty: "" });
    for (const name of ["new.steps", "empty", "run.cfg"]) refuseOutput(join(folder, name), SAVED_RUN);
    refuseOutput("/dev/null", SAVED_RUN, ["/dev/null"]);
    expect(() => refuseOutput(join(folder, "run.cfg"), TRACE)).toThrow("it is a spec");
  });
});

describe("a refused file stays on the disk", () => {
  const others: Readonly<Record<string, string>> = {
    ".env": 'KEY=secret\ninclude "part.steps"\n',
    "lib.steps": 'spec Lib // secret\ninclude "part.steps"\n',
    "part.steps": `${PART}// secret\n`,
    "outer.steps": 'part of "main.steps"\nimport ".env"\n',
  };

  it.each([
    ['include ".env"', "E0242"],
    ['include "lib.steps"', "E0242"],
    ['import "part.steps"', "E0242"],
    ['import ".env"', "E0"],
    ['include "outer.steps"', "E0"],
    ['refines Env from ".env" { }', "E0"],
  ])("after `%s`", async (line, code) => {
    const text = `spec Main\n${line}\n`;
    const spec = new FollowedSpec(
      join(folderWith({ ...others, "main.steps": text }), "main.steps"),
      {},
    ).readIfChanged();
    const fetched = await fetchTexts({ name: "main.steps", text }, async (name) => others[name]);
    expect(JSON.stringify(spec)).not.toContain("secret");
    expect(fetched).toEqual(spec?.files);
    expect(compile(text, { read: (path) => fetched[path] ?? "" }).diagnostics[0]?.code).toContain(code);
  });

  it.each(['spec Main\nimport ".env"', 'spec Main\ninclude "outer.steps"', 'spec Main\nrefines Env from ".env"'])(
    "and no message quotes it: %j",
    (text) => {
      for (const env of ["KEY=secret\n", "# secret\nKEY=“secret”\nsecret\n", "secret\u0001", "// secret\n"]) {
        const read = (path: string) => (path === ".env" ? env : (others[path] ?? ""));
        const { diagnostics, source } = compile(text, { read });
        const report = formatDiagnostics(diagnostics, source);
        expect(report).toContain("E0103: `.env` is not a spec");
        expect(report).not.toContain("secret");
      }
    },
  );

  it("until it becomes a part", () => {
    const folder = folderWith({ ...FILES, "part.inc": "var n: 0..3 = 0" });
    const followed = new FollowedSpec(join(folder, "main.steps"), {});
    followed.readIfChanged();
    expect(followed.readIfChanged()).toBeUndefined();
    writeFileSync(join(folder, "part.inc"), PART);
    expect(followed.readIfChanged()?.files).toEqual({ "part.inc": PART });
  });
});
