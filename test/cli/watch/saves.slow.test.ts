import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { everystep } from "../../support/command.js";
import { VOTING, writeFiles } from "../../support/imports.js";
import { folderWith, light, long, race } from "../specs.js";
import { freshReport, startWatching } from "./watcher.js";

const moduleOf = (name: string, body: string): string => `---- MODULE ${name} ----\n${body}\n====\n`;

/** Its initial states take minutes, without a turn for anything else. */
const STUCK = "spec S\nvar f: 1..16 -> 0..3 = any\ninvariant I: f[1] >= 0\n";

const COUNT = {
  "Count.tla": moduleOf(
    "Count",
    `EXTENDS Naturals, Json, Limit
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % JsonDeserialize("size.json").size
Small == x < Most
Even == x % 2 = 0`,
  ),
  "Count.cfg": "INIT Init NEXT Next INVARIANT Small\n",
  "size.json": '{ "size": 3 }\n',
};

/** Starts the command. The returned function changes files, and expects the report of a new process with this text. */
function follow(args: readonly string[], cwd: string) {
  const watcher = startWatching(args, cwd);
  const save = async (change: Record<string, string> | (() => void), wanted: string): Promise<void> => {
    if (typeof change === "function") change();
    else writeFiles(cwd, change);
    const report = await watcher.report();
    expect(report).toContain(wanted);
    expect(report).toBe(freshReport(args, cwd));
  };
  return { watcher, save };
}

describe("check --watch", () => {
  it("follows a spec and its imports, through errors, and ends with the latest status", async () => {
    const cwd = folderWith(VOTING);
    const { watcher, save } = follow(["check", "specs/vote.steps", "--root", "."], cwd);
    await save({}, "Fails");
    await save({ "lib/base/counting.steps": "spec Counting\ndef twice(n) = n +\n" }, "error");
    await save(() => rmSync(join(cwd, "lib"), { recursive: true }), "there is no file");
    await save(VOTING, "Fails");
    expect(await watcher.interrupt()).toBe(1);
  });

  it("follows the modules, the configuration and the data of TLA+, also before they exist", async () => {
    const { watcher, save } = follow(["check", "Count.tla"], folderWith(COUNT));
    await save({}, "Limit");
    await save({ "Limit.tla": moduleOf("Limit", "Most == 3") }, "3 states");
    await save({ "size.json": '{ "size": 4 }\n' }, "Fails");
    await save({ "Count.cfg": "INIT Init NEXT Next\n" }, "4 states");
    expect(await watcher.interrupt()).toBe(0);
  });

  it("waits for the text of a file that a slow save has emptied, but not for ever", async () => {
    const cwd = folderWith({ "a.steps": light });
    const { save } = follow(["check", "a.steps"], cwd);
    await save({}, "Holds");
    writeFileSync(join(cwd, "a.steps"), "");
    await setTimeout(200);
    await save({ "a.steps": race }, "Fails");
    await save({ "a.steps": "" }, "is empty");
  });

  it("notices a save that replaces the target of a link", async () => {
    const cwd = folderWith({ "real/a.steps": light, "real/b.steps": race });
    symlinkSync("real/a.steps", join(cwd, "link.steps"));
    const { save } = follow(["check", "link.steps"], cwd);
    await save({}, "Holds");
    await save(() => renameSync(join(cwd, "real/b.steps"), join(cwd, "real/a.steps")), "Fails");
  });

  it.each([
    ["a search", long],
    ["one long evaluation", STUCK],
  ])("cancels %s without a verdict", async (_, endless) => {
    const cwd = folderWith({ "a.steps": endless });
    const watcher = startWatching(["check", "a.steps", "--progress", "--workers", "1"], cwd);
    await watcher.until((text) => /initial states|depth/.test(text));
    writeFileSync(join(cwd, "a.steps"), race);
    expect(await watcher.report()).toContain("Fails");
    expect(watcher.output()).toContain("a.steps has changed, so the check starts again");
    expect(watcher.output()).not.toContain("Incomplete");
    expect(await watcher.interrupt()).toBe(1);
  });

  it("reports a running check at Ctrl-C, and ends", async () => {
    const watcher = startWatching(["check", "a.steps", "--progress"], folderWith({ "a.steps": long }));
    await watcher.until((text) => text.includes(", depth "));
    expect(await watcher.interrupt()).toBe(3);
    expect(watcher.output()).toContain("Incomplete");
    expect(watcher.output()).not.toContain("Waiting");
  });

  it("lets no save cancel Ctrl-C", async () => {
    const cwd = folderWith({ "a.steps": STUCK });
    const watcher = startWatching(["check", "a.steps", "--progress"], cwd);
    await watcher.until((text) => text.includes("initial states"));
    const ended = watcher.interrupt();
    await setTimeout(200);
    writeFileSync(join(cwd, "a.steps"), light);
    expect(await ended).toBe(3);
  });

  it("ends with its terminal, also if it writes to a file", async () => {
    const watcher = startWatching(["check", "a.steps"], folderWith({ "a.steps": race }));
    await watcher.report();
    expect(await watcher.interrupt("SIGHUP")).toBe(1);
  });

  it("keeps following all files after an error that precedes their reading", async () => {
    const cwd = folderWith({ ...COUNT, "Limit.tla": moduleOf("Limit", "Most == 3"), "out/kept": "" });
    const { save } = follow(["check", "Count.tla", "--out", "out/a.run"], cwd);
    await save({}, "3 states");
    rmSync(join(cwd, "out"), { recursive: true });
    await save({ "Limit.tla": moduleOf("Limit", "Most == 4") }, "E0711");
    await save({ "out/kept": "", "size.json": '{ "size": 4 }\n' }, "4 states");
  });

  it("draws a new seed for each hunt", async () => {
    const cwd = folderWith({ "a.steps": race });
    const watcher = startWatching(["check", "a.steps", "--hunt", "--workers", "1"], cwd);
    const seed = async () => /--seed \d+/.exec(await watcher.report())?.[0] ?? expect.unreachable();
    const first = await seed();
    writeFileSync(join(cwd, "a.steps"), race);
    expect(await seed()).not.toBe(first);
  });

  it("ignores its own output, and other files of the folder", async () => {
    const body = `EXTENDS Json
VARIABLE x
Init == x = JsonDeserialize("kept.json").x
Next == UNCHANGED x
ASSUME JsonSerialize("kept.json", [x |-> JsonDeserialize("kept.json").x])`;
    const cwd = folderWith({ "A.tla": moduleOf("A", body), "A.cfg": "INIT Init NEXT Next\n", "kept.json": '{"x":1}' });
    const watcher = startWatching(["check", "A.tla", "--allow-write", ".", "--out", "a.run"], cwd);
    expect(await watcher.report()).toContain("1 state");
    writeFiles(cwd, { "notes.txt": "", "other.steps": light });
    await setTimeout(500);
    expect(watcher.output()).not.toContain("has changed");
  });

  it.each([
    [["missing.steps"], "there is no file"],
    [["a.steps", "--checkpoint", "a.saved"], "cannot be used with"],
    [["a.steps", "--const", "N"], "error"],
    [["a.steps", "--memory", "200m"], "at least 1g"],
  ])("ends at once for %j", (args, message) => {
    const { status, stderr } = everystep(["check", ...args, "--watch"], { cwd: folderWith({ "a.steps": light }) });
    expect(stderr).toContain(message);
    expect(status).toBe(2);
  });
});

describe("test --watch", () => {
  it("follows the specs of a folder as they come and go", async () => {
    const cwd = folderWith({ "specs/light.steps": light });
    const { watcher, save } = follow(["test", "--junit", "specs/results.xml"], cwd);
    await save({}, "2 passed");
    mkdirSync(join(cwd, "more"));
    writeFileSync(join(cwd, "more/race.steps"), race);
    await save(() => renameSync(join(cwd, "more"), join(cwd, "specs/more")), "3 passed");
    await save({ "specs/more/race.steps": race.replace("in 4 steps", "in 5 steps") }, "1 failed");
    await save(() => rmSync(join(cwd, "specs/more/race.steps")), "2 passed");
    expect(await watcher.interrupt()).toBe(0);
  });
});
