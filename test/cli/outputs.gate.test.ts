import { linkSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createProgram } from "../../src/cli/commands-and-options.js";
import { FollowedSpec } from "../../src/cli/explorer-spec.js";
import { TRACE } from "../../src/cli/tlc/outputs.js";
import { compile } from "../../src/features/assembly/steps/compile.js";
import { formatDiagnostics } from "../../src/index.js";
import { writeOutput } from "../../src/node/files.js";
import { refuseOutput, SAVED_RUN } from "../../src/node/outputs.js";
import { everystep } from "../support/command.js";
import { expectRefused, FILES, PART, runIn, WRITING } from "./outputs.js";
import { folderWith, light } from "./specs.js";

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

  it("`save` replaces only a walk, also the one that it continues", () => {
    const cwd = folderWith(FILES);
    expectRefused("step main.steps", "main.steps", cwd, "1\nsave main.steps\n");
    runIn(cwd, "check Data.tla --out check.run");
    expectRefused("step Data.tla --from check.run", "check.run", cwd, "save check.run\n");
    runIn(cwd, "step main.steps", "1\nsave walk.run\n");
    expect(runIn(cwd, "step main.steps --from walk.run", "1\nsave walk.run\n").stdout).toContain("Saved 3 states");
  });
});

describe("an output replaces only its own kind of file", () => {
  it("`save`", () => expectRefused("step main.steps", "data.json", undefined, "save data.json\n"));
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
