import { chmodSync, chownSync, fstatSync, lstatSync, readdirSync, readFileSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, type TestContext } from "vitest";
import { replaceFile, writeFully } from "../../src/node/atomic-write.js";
import { refuseUnwritable } from "../../src/node/files.js";
import { replaceCheckpoint } from "../../src/node/saving/checkpoint-drafts.js";
import { builtCommand, everystep, needs, run } from "../support/command.js";
import { folderWith, light } from "./specs.js";

needs("command", "validators");

const formatted = light.replaceAll("Lit states", "Lit  states");
const crooked = formatted.replace("var on:", "var   on:");
const write = (text: string) => (file: number) => writeFully(file, Buffer.from(text));

/** Skips a test of devices or owners, saying why, if the process may not make them. */
function needsRoot(context: TestContext): void {
  if (process.getuid?.() !== 0) context.skip("only root may make devices and give files away");
}

describe("a file that is replaced", () => {
  it("keeps its mode", () => {
    const cwd = folderWith({ "a.steps": crooked });
    chmodSync(join(cwd, "a.steps"), 0o640);
    expect(everystep(["fmt", "a.steps"], { cwd }).status).toBe(0);
    expect(readFileSync(join(cwd, "a.steps"), "utf8")).toBe(formatted);
    expect(statSync(join(cwd, "a.steps")).mode & 0o7777).toBe(0o640);
    expect(readdirSync(cwd)).toEqual(["a.steps"]);
  });

  it("keeps its owner", (context) => {
    needsRoot(context);
    const cwd = folderWith({ "a.steps": crooked });
    chownSync(join(cwd, "a.steps"), 1234, 5678);
    expect(everystep(["fmt", "a.steps"], { cwd }).status).toBe(0);
    expect(statSync(join(cwd, "a.steps"))).toMatchObject({ uid: 1234, gid: 5678 });
  });

  it("may have a name of 255 bytes", () => {
    const name = `${"語".repeat(83)}.steps`;
    const cwd = folderWith({ [name]: crooked });
    expect(everystep(["fmt", name], { cwd }).status).toBe(0);
    expect([readdirSync(cwd), readFileSync(join(cwd, name), "utf8")]).toEqual([[name], formatted]);
  });

  it("is found through links, also if it is not there yet", () => {
    const cwd = folderWith({ "far/a.steps": crooked });
    symlinkSync("far/a.steps", join(cwd, "link.steps"));
    symlinkSync("link.steps", join(cwd, "second.steps"));
    symlinkSync("far/new.run", join(cwd, "out"));
    expect(everystep(["fmt", "second.steps"], { cwd }).status).toBe(0);
    expect(everystep(["check", "second.steps", "--out", "out"], { cwd }).status).toBe(0);
    for (const name of ["link.steps", "second.steps", "out"]) {
      expect(lstatSync(join(cwd, name)).isSymbolicLink()).toBe(true);
    }
    expect(readFileSync(join(cwd, "far/a.steps"), "utf8")).toBe(formatted);
    expect(everystep(["trace", "far/new.run", "--format", "json"], { cwd }).stdout).toContain('"holds"');
  });

  it("is refused if links form a cycle", () => {
    const cwd = folderWith({ "a.steps": light });
    symlinkSync("out", join(cwd, "out"));
    const { status, stderr } = everystep(["check", "a.steps", "--out", "out"], { cwd });
    expect([status, stderr]).toEqual([2, "error E0710: `out` cannot be written (ELOOP)\n"]);
  });

  it("is refused before the work, and stays as it is, if its folder takes no other file", () => {
    const isRoot = process.getuid?.() === 0;
    const cwd = folderWith({ "in/a.txt": "old, and longer" });
    chmodSync(cwd, 0o755);
    chmodSync(join(cwd, "in/a.txt"), 0o666);
    chmodSync(join(cwd, "in"), 0o555);
    if (isRoot) process.seteuid?.(65534);
    try {
      // `access` asks for the real user, who is still root.
      if (!isRoot) expect(() => refuseUnwritable(join(cwd, "in/a.txt"))).toThrow("EACCES");
      expect(() => replaceFile(join(cwd, "in/a.txt"), write("new"))).toThrow("EACCES");
    } finally {
      if (isRoot) process.seteuid?.(0);
      chmodSync(join(cwd, "in"), 0o755);
    }
    expect(readFileSync(join(cwd, "in/a.txt"), "utf8")).toBe("old, and longer");
    expect(readdirSync(join(cwd, "in"))).toEqual(["a.txt"]);
  });

  it("is private from its first byte, if it has to be", () => {
    const path = join(folderWith({ "a.run": "old" }), "a.run");
    chmodSync(path, 0o666);
    const modes: number[] = [];
    replaceFile(path, (file) => modes.push(fstatSync(file).mode & 0o777), { isPrivate: true });
    expect([...modes, statSync(path).mode & 0o777]).toEqual([0o600, 0o600]);
  });

  it("is as it was if the system takes only a part of the new content", () => {
    const long = crooked + "// A comment.\n".repeat(300);
    const cwd = folderWith({ "a.steps": long });
    const script = `ulimit -f 2; "$1" "$2" fmt a.steps`;
    const { status, stderr } = run("bash", ["-c", script, "bash", process.execPath, builtCommand()], { cwd });
    expect([status, stderr]).toEqual([2, expect.stringContaining("EFBIG")]);
    expect([readdirSync(cwd), readFileSync(join(cwd, "a.steps"), "utf8")]).toEqual([["a.steps"], long]);
  });

  it("is as it was if the new content cannot be written", () => {
    const cwd = folderWith({ "a.txt": "old" });
    const fail = (file: number): void => {
      write("half of it")(file);
      throw Object.assign(new Error("full"), { code: "ENOSPC" });
    };
    expect(() => replaceFile(join(cwd, "a.txt"), fail)).toThrow("full");
    expect(() => replaceFile(join(cwd, "b.txt"), fail)).toThrow("full");
    expect(readFileSync(join(cwd, "a.txt"), "utf8")).toBe("old");
    expect(readdirSync(cwd)).toEqual(["a.txt"]);
  });
});

describe("the file of another user, which this one may write to,", () => {
  /** Acts on a file of 1234:2000 as the user 1235, and returns what it has become. */
  function afterReplacing(context: TestContext, replace: (path: string) => void) {
    needsRoot(context);
    const cwd = folderWith({ "a.txt": "the old text" });
    const path = join(cwd, "a.txt");
    chmodSync(cwd, 0o777);
    chownSync(path, 1234, 2000);
    chmodSync(path, 0o666);
    process.seteuid?.(1235);
    try {
      replace(path);
    } finally {
      process.seteuid?.(0);
    }
    const { uid, gid, mode } = statSync(path);
    expect([uid, gid, mode & 0o777, readdirSync(cwd)]).toEqual([1234, 2000, 0o666, ["a.txt"]]);
    return readFileSync(path, "utf8");
  }

  it.for([0, 3, 2_500_000])("keeps its owner and group with a text of %i bytes", (length, context) => {
    const text = "0123456".repeat(length).slice(0, length);
    expect(afterReplacing(context, (path) => replaceFile(path, write(text)))).toBe(text);
  });

  it("keeps them as a checkpoint", (context) => {
    expect(afterReplacing(context, (path) => replaceCheckpoint(path, `${path}.spare`, write("new")))).toBe("new");
  });

  it("stays as it is if the new content has to be private", (context) => {
    const replace = (path: string) => replaceFile(path, write("secret"), { isPrivate: true });
    expect(afterReplacing(context, (path) => expect(() => replace(path)).toThrow("EPERM"))).toBe("the old text");
  });
});

describe("what is no regular file", () => {
  it("stays a device", (context) => {
    needsRoot(context);
    const cwd = folderWith({ "a.steps": light });
    if (run("mknod", ["-m", "666", "null", "c", "1", "3"], { cwd }).status !== 0) context.skip("no device can be made");
    expect(everystep(["check", "a.steps", "--out", "null"], { cwd }).status).toBe(0);
    expect(everystep(["test", "a.steps", "--junit", "null"], { cwd }).status).toBe(0);
    expect(statSync(join(cwd, "null")).isCharacterDevice()).toBe(true);
  });

  it("is written to if it is a pipe", (context) => {
    const cwd = folderWith({ "a.steps": light });
    if (run("mkfifo", ["pipe"], { cwd }).status !== 0) context.skip("no pipe can be made");
    const script = `cat pipe > got & "$1" "$2" test a.steps --junit pipe && wait`;
    const cli = join(import.meta.dirname, "../../dist/cli/main.js");
    expect(run("bash", ["-c", script, "bash", process.execPath, cli], { cwd }).status).toBe(0);
    expect(readFileSync(join(cwd, "got"), "utf8")).toMatch(/<\/testsuites>\n$/);
    expect(lstatSync(join(cwd, "pipe")).isFIFO()).toBe(true);
  });

  it("may be standard output: a report stands there alone", () => {
    const cwd = folderWith({ "a.steps": light });
    for (const path of ["/dev/stdout", "/dev/fd/1"]) {
      const { status, stdout, stderr } = everystep(["test", "a.steps", "--junit", path], { cwd });
      expect(status).toBe(0);
      expect(stdout).toMatch(/^<\?xml[\s\S]*<\/testsuites>\n$/);
      expect(stderr).toContain("2 passed");
    }
  });
});

describe("a disk that is full", () => {
  it("takes no verdict away", () => {
    const cwd = folderWith({ "a.steps": light });
    const { status, stdout, stderr } = everystep(["check", "a.steps", "--out", "/dev/full"], { cwd });
    expect(stdout).toContain("Holds: every reachable state was visited.");
    expect([status, stderr]).toEqual([2, "error E0710: `/dev/full` cannot be written (ENOSPC)\n"]);
    const tested = everystep(["test", "a.steps", "--junit", "/dev/full"], { cwd });
    expect(tested.stdout).toContain("2 passed");
    expect([tested.status, tested.stderr]).toEqual([2, stderr]);
  });

  it("under standard output is no claim that fails", () => {
    const cwd = folderWith({ "a.steps": light });
    const script = `"$1" "$2" check a.steps > /dev/full`;
    const cli = join(import.meta.dirname, "../../dist/cli/main.js");
    const { status, stderr } = run("bash", ["-c", script, "bash", process.execPath, cli], { cwd });
    expect([status, stderr]).toEqual([2, "error: standard output cannot be written (ENOSPC)\n"]);
  });
});
