import { chmodSync, mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, type TestContext } from "vitest";
import { limits } from "../../src/core/base/limits.js";
import { createFileReader } from "../../src/node/files.js";
import { builtCommand, everystep, run } from "../support/command.js";
import { folderWith, light } from "./specs.js";

const check = (cwd: string, file: string) => everystep(["check", file], { cwd });

function skipAsRoot(context: TestContext): void {
  if (process.getuid?.() === 0) context.skip("root may read and write every file");
}

it.each([
  ["comments", '(* "caf\xe9" *) ASSUME "a" # "b" \\* \xe8', 0, /^$/],
  ["strings", 'ASSUME "\xe9" = "\xe8"', 2, /E0705.*ASSUME "\ufffd" = "\ufffd"/s],
  ["a string of two lines", 'ASSUME "\n\xe9" = "\n\xe8"', 2, /error/],
  ["names", "caf\xe9 == TRUE ASSUME caf\xe8", 2, /error/],
  ["names of PlusCal", "(* --algorithm A { variable x\xe9 = 0; { x\xe8 := 1 } } *)", 2, /error/],
])("a module with Latin-1 in %s", (_, body, status, error) => {
  const config = Buffer.from("\\* Z\xe4hler", "latin1");
  const cwd = folderWith({ "M.tla": Buffer.from(`---- MODULE M ----\n${body}\n====`, "latin1"), "M.cfg": config });
  expect(check(cwd, "M.tla")).toMatchObject({ status, stderr: expect.stringMatching(error) });
});

describe("a file that is no spec", () => {
  const folder = () =>
    folderWith({
      "light.steps": light,
      "empty.steps": " \n",
      "binary.steps": Uint8Array.of(1, 0, 2),
      "latin.steps": Uint8Array.of(0x73, 0x70, 0xe9, 0x63),
      "large.steps": new Uint8Array(5_000_000).fill(32),
    });

  it.each([
    ["nowhere.steps", "E0701", "there is no file `nowhere.steps`"],
    ["light", "E0701", "there is no file `light`\nhint: did you mean `light.steps`?"],
    ["lihgt.steps", "E0701", "there is no file `lihgt.steps`\nhint: did you mean `light.steps`?"],
    [".", "E0702", "`.` is a folder, not a file\nhint: to check all specs in it, run `everystep test .`"],
    ["binary.steps", "E0704", "`binary.steps` is not a text file: it contains NUL bytes"],
    ["latin.steps", "E0705", "`latin.steps` is not UTF-8: the byte at offset 2 is not part of any character"],
    ["empty.steps", "E0706", "`empty.steps` is empty"],
    ["large.steps", "E0707", "`large.steps` is too large: 5000000 bytes, and the limit is 4194304"],
  ])("%s is %s", (file, code, message) => {
    const { status, stdout, stderr } = check(folder(), file);
    expect(stderr).toContain(`error ${code}: ${message}`);
    expect(stderr.split("\n").length).toBeLessThan(5);
    expect(stdout).toBe("");
    expect(status).toBe(2);
  });

  it("is reported with the likely one where several may be named, too", () => {
    const { status, stderr } = everystep(["test", "light"], { cwd: folder() });
    expect([status, stderr]).toEqual([2, "error E0701: there is no file `light`\nhint: did you mean `light.steps`?\n"]);
  });

  it("may not be readable", (context) => {
    skipAsRoot(context);
    const cwd = folder();
    chmodSync(join(cwd, "light.steps"), 0);
    expect(check(cwd, "light.steps").stderr).toBe("error E0703: `light.steps` cannot be read (EACCES)\n");
  });

  it("may be in a folder that cannot be written to, which is refused before the search", (context) => {
    skipAsRoot(context);
    const cwd = folder();
    chmodSync(cwd, 0o555);
    context.onTestFinished(() => chmodSync(cwd, 0o700));
    for (const option of ["--out", "--checkpoint"]) {
      const { stderr } = everystep(["check", "light.steps", option, "x"], { cwd });
      expect(stderr).toBe("error E0710: `x` cannot be written (EACCES)\n");
    }
  });

  it("may be a device", () => {
    expect(check(folder(), "/dev/null").stderr).toBe("error E0703: `/dev/null` cannot be read (not a regular file)\n");
  });
});

it("is read in UTF-16 if its byte order mark says so", () => {
  const little = Buffer.from(`\ufeff${light}`, "utf16le");
  const cwd = folderWith({ "little.steps": little, "big.steps": Buffer.from(little).swap16() });
  for (const name of ["little.steps", "big.steps"]) {
    expect(check(cwd, name).stdout).toContain("Holds: every reachable state was visited.\n2 states");
  }
});

describe("what a spec may read", () => {
  it("lies in its folder, or in the one that --root names", () => {
    const cwd = folderWith({ "specs/a.steps": light, "specs/in/b.steps": light, "c.steps": light });
    const spec = join(cwd, "specs/a.steps");
    const read = createFileReader(spec, undefined);
    expect(read("in/b.steps")).toBe(light);
    expect(read("./in/../in/b.steps")).toBe(light);
    expect(() => read("../c.steps")).toThrow("is outside the folder");
    expect(() => read(join(cwd, "specs/in/b.steps"))).toThrow("is an absolute path");
    expect(createFileReader(spec, cwd)("../c.steps")).toBe(light);
    expect(() => createFileReader(spec, cwd)("../../c.steps")).toThrow("is outside the folder");
  });

  it("is checked by where links lead", () => {
    const cwd = folderWith({ "specs/a.steps": light, "c.steps": light });
    mkdirSync(join(cwd, "specs/links"));
    symlinkSync("../../c.steps", join(cwd, "specs/links/c.steps"));
    symlinkSync("../a.steps", join(cwd, "specs/links/a.steps"));
    const read = createFileReader(join(cwd, "specs/a.steps"), undefined);
    expect(read("links/a.steps")).toBe(light);
    expect(() => read("links/c.steps")).toThrow("is outside the folder");
  });

  it("may be missing", () => {
    const cwd = folderWith({ "a.steps": light });
    expect(() => createFileReader(join(cwd, "a.steps"), undefined)("b.steps")).toThrow("there is no file");
  });
});

describe("a spec past the greatest size", () => {
  const max = limits.fileSize.value;
  const padded = (size: number): string => `${light}//`.padEnd(size, "-");

  it("is refused, and one of that size is read", () => {
    const cwd = folderWith({ "limit.steps": padded(max), "more.steps": padded(max + 1) });
    expect(check(cwd, "limit.steps").stdout).toContain("2 states");
    expect(check(cwd, "more.steps").stderr).toContain("error E0707");
  });

  it("is refused from a pipe that never ends", (context) => {
    if (process.platform === "win32") context.skip("Windows has no bash that makes pipes of commands");
    const script = `"${process.execPath}" "${builtCommand()}" check <(yes)`;
    const { status, stderr } = run("bash", ["-c", script], { cwd: folderWith({}) });
    expect(stderr).toMatch(/^error E0707: .* is too large: more than 4194304 bytes$/m);
    expect(status).toBe(2);
  });
});
