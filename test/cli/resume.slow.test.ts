import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { builtCommand, everystep } from "../support/command.js";
import { IMPATIENT_SUPERVISOR, usePatientSupervisor, usePreload } from "../support/command-clock.js";
import { folderWith, light, long } from "./specs.js";

/* A check that is killed or stopped, and gone on with, comes to the same end as one that never was. */

const SEED = Number(process.env.SEED ?? 20_261_122);

/** Two million states; a violation, a witness and a constraint, all far from the start. */
const digits = `spec Digits

const Most: 0..9 = 7
type Place = 1..7

var digits: Place -> 0..9 = [i in Place: 0]

action Count(i in Place) {
  when digits[i] < Most
  digits[i] := digits[i] + 1
}

action Carry(i in 2..7) {
  when digits[i] == Most and digits[i - 1] < Most
  digits[i] := 0
  digits[i - 1] := digits[i - 1] + 1
}

constraint Small: digits[1] + digits[6] < 2 * Most
invariant Full: not (forall i in 1..5: digits[i] == Most)
reachable Even: forall i in Place: digits[i] == Most - 1
`;

/** Sequences without a greatest length: states hold interned values. */
const logs = `spec Logs

type Node = 1..3
var log: Node -> seq of 0..2 = [n in Node: []]

action Write(n in Node, value in 0..2) {
  when len(log[n]) < 3
  log[n] := append(log[n], value)
}
action Copy(n in Node, other in Node) {
  log[n] := log[other]
}

invariant Short: len(log[1]) <= 3
invariant NotAll: not (forall n in Node: log[n] == [2, 1, 0])
`;

/** The result as data, without the time that it took. */
function result(stdout: string): object {
  const { seconds, ...rest } = JSON.parse(stdout);
  expect(seconds).toBeGreaterThan(0);
  return rest;
}

const asJson = ["--continue", "--format", "json"];

const checks = new Map<string, { readonly whole: object; readonly time: number }>();

/** Returns the result of a check that runs to its end, and its milliseconds. */
function uninterrupted(spec: string) {
  return checks.getOrInsertComputed(spec, () => {
    const begun = performance.now();
    const { stdout } = everystep(["check", "a.steps", ...asJson], { cwd: folderWith({ "a.steps": spec }) });
    return { whole: result(stdout), time: performance.now() - begun };
  });
}

/** A generator of numbers from 0 to 1 (mulberry32). */
function random(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

const pause = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Files that are, or were, being written beside their place. */
const drafts = (folder: string): string[] => readdirSync(folder).filter((name) => name.endsWith(".tmp"));

/** A running check, in a folder with `a.steps`: it begins, or goes on from `a.saved` when that is there. */
class Running {
  readonly child: ChildProcess;
  readonly #output: Buffer[] = [];
  readonly #folder: string;
  readonly #left: readonly string[];
  readonly #ended: Promise<unknown>;

  constructor(folder: string) {
    this.#folder = folder;
    this.#left = drafts(folder);
    const what = existsSync(join(folder, "a.saved")) ? ["--resume", "a.saved"] : ["a.steps", "--checkpoint", "a.saved"];
    const args = [builtCommand(), "check", ...what, "--every", "1ms", ...asJson];
    this.child = spawn(process.execPath, args, { cwd: folder, stdio: ["ignore", "pipe", "inherit"] });
    this.child.stdout?.on("data", (part: Buffer) => this.#output.push(part));
    this.#ended = once(this.child, "close");
  }

  /** The result; undefined when it was killed. */
  async end(): Promise<object | undefined> {
    await this.#ended;
    return this.child.signalCode === null ? result(Buffer.concat(this.#output).toString()) : undefined;
  }

  /** Waits until a checkpoint is being written. */
  async writing(): Promise<void> {
    while (this.child.exitCode === null && !this.hasDraft()) await pause(1);
  }

  hasDraft(): boolean {
    return drafts(this.#folder).some((name) => !this.#left.includes(name));
  }
}

describe("a check that is killed", () => {
  it("at twenty random moments ends as if nothing had been", async () => {
    const folder = folderWith({ "a.steps": digits });
    const saved = join(folder, "a.saved");
    const { whole, time } = uninterrupted(digits);
    const chance = random(SEED);
    let [kills, whileWriting, resumed] = [0, 0, 0];
    while (kills < 20 || whileWriting === 0 || resumed === 0) {
      if (existsSync(saved)) resumed += 1;
      const running = new Running(folder);
      if (chance() < 0.4) await running.writing();
      else await pause(time * chance());
      running.child.kill("SIGKILL");
      const ended = await running.end();
      if (ended === undefined) kills += 1;
      else {
        expect(ended).toEqual(whole);
        rmSync(saved, { force: true });
      }
      if (running.hasDraft()) whileWriting += 1;
    }
    console.log(
      `seed ${SEED}: ${kills} kills, ${whileWriting} while a checkpoint was written, ${resumed} times gone on`,
    );
    expect(await new Running(folder).end()).toEqual(whole);
    expect(drafts(folder)).toEqual([]);
  });

  it("leaves a draft that the next writer of the file removes, unlike that of a running process", () => {
    const kept = [`.a.run.${process.pid}_1.tmp`, ".a.run.old.1.tmp"];
    const planted = [...kept, ".a.run.1.tmp", `.a.run.${2 ** 30}_1.tmp`].map((name) => [name, ""]);
    const folder = folderWith({
      "a.steps": "spec A\ninvariant I: true\ndone when true",
      ...Object.fromEntries(planted),
    });
    everystep(["check", "a.steps", "--checkpoint", "a.run"], { cwd: folder });
    expect(drafts(folder).sort()).toEqual(kept);
  });
});

/** Stops a check in the middle, and the rest of its output. */
function stopped(spec: string, ...more: string[]) {
  const folder = folderWith({ "a.steps": spec });
  const args = ["check", "a.steps", "--checkpoint", "a.saved", "--time", "1ms", ...more];
  const { status, stderr } = everystep(args, { cwd: folder });
  const goOn = (...options: string[]) => everystep(["check", "--resume", "a.saved", ...options], { cwd: folder });
  return { folder, saved: join(folder, "a.saved"), status, stderr, goOn };
}

describe("a check that is stopped", () => {
  beforeEach(usePatientSupervisor);

  it("says how to go on, and does", () => {
    const { status, stderr, goOn } = stopped(digits, "--continue");
    expect([status, stderr]).toEqual([3, "To resume the search: everystep check --resume a.saved\n"]);
    expect(result(goOn("--format", "json").stdout)).toEqual(uninterrupted(digits).whole);
  });

  it("points to its checkpoint if it then ends without saving another", () => {
    const { status, stderr } = stopped(digits, "--max-states", "9000").goOn();
    expect([status, stderr]).toEqual([3, "To resume the search: everystep check --resume a.saved\n"]);
  });

  it("says that a limit leaves nothing to go on from", () => {
    const folder = folderWith({ "a.steps": digits });
    const args = ["check", "a.steps", "--checkpoint", "a.saved", "--max-states", "9"];
    const { status, stderr } = everystep(args, { cwd: folder });
    expect([status, stderr]).toEqual([
      3,
      "Nothing was saved in a.saved: a search that ends like this cannot be resumed.\n",
    ]);
    expect(existsSync(join(folder, "a.saved"))).toBe(false);
  });

  it("goes on with interned values", () => {
    const { folder, status, goOn } = stopped(logs, "--continue");
    expect(status).toBe(3);
    const whole = everystep(["check", "a.steps", ...asJson], { cwd: folder });
    expect(result(goOn("--format", "json").stdout)).toEqual(result(whole.stdout));
    expect(whole.stdout).toContain('"engine": "generated"');
  });

  it("goes on with interned values whatever memory it may take, and shows where time goes when asked", () => {
    const { status, goOn } = stopped(logs, "--memory", "170m", "--workers", "2");
    expect(status).toBe(3);
    const { stdout, stderr, status: end } = goOn("--memory", "1g", "--profile");
    expect([stderr, end]).toEqual(["", 1]);
    expect(stdout).toContain("NotAll fails after 5 steps");
    expect(stdout).toContain("\nProfile\n");
  });

  it("goes on from another folder, with the spec named or not", () => {
    const { folder, saved } = stopped(digits);
    const elsewhere = folderWith({});
    const { stdout } = everystep(["check", "--resume", saved, "--time", "1ms"], { cwd: elsewhere });
    expect(stdout).toContain("Incomplete: cut off after 0.001 s");
    const named = everystep(["check", join(folder, "a.steps"), "--resume", saved, "--time", "1ms"], { cwd: elsewhere });
    expect(named.stdout).toContain("Incomplete: cut off after 0.001 s");
  });

  it("goes on with what was asked, and refuses anything else", () => {
    const { goOn } = stopped(digits, "--const", "Most=6", "--claim", "Full");
    expect(goOn("--const", "Most=8").stderr).toContain(
      "error E0764: the checkpoint `a.saved` was saved by a check with `--const Most=6`, not with `--const Most=8`",
    );
    expect(goOn("--continue").stderr).toContain("was saved by a check with no `--continue`, not with `--continue`");
    expect(goOn("--max-states", "9").status).toBe(2);
    const { stdout, status } = goOn("--const", "Most=6");
    expect(stdout).toContain("Digits with Most = 6\n\nFull fails after 30 steps:\n");
    expect(status).toBe(1);
  });

  it("does not go on with another text", () => {
    const { folder, goOn } = stopped(digits);
    writeFileSync(join(folder, "a.steps"), `${digits}\n`);
    const { status, stderr } = goOn();
    expect(status).toBe(2);
    expect(stderr).toContain("error E0763: `a.steps` has changed since the checkpoint `a.saved` was saved");
    rmSync(join(folder, "a.steps"));
    expect(goOn().stderr).toContain("error E0701: there is no file `");
  });

  it("does not go on from a file that is damaged, or none at all", () => {
    const { saved, goOn } = stopped(digits);
    const { size } = statSync(saved);
    truncateSync(saved, size - 100);
    expect(goOn().stderr).toContain("error E0762: the checkpoint `a.saved` is damaged: it ends too early");
    truncateSync(saved, 10);
    expect(goOn().stderr).toContain("error E0760: `a.saved` is not a checkpoint of everystep");
    rmSync(saved);
    expect(goOn()).toMatchObject({ status: 2, stderr: "error E0701: there is no file `a.saved`\n" });
  });

  it("is gone on with by the same command, and leaves no checkpoint at its end", () => {
    const { folder, saved } = stopped(digits, "--continue");
    const again = (...options: string[]) =>
      everystep(["check", "a.steps", "--checkpoint", "a.saved", ...options], { cwd: folder });
    const going = "Resuming the checkpoint a.saved. To start again, add --anew.\n";
    const other = again();
    expect(other.status).toBe(2);
    expect(other.stderr).toContain(
      "error E0764: the checkpoint `a.saved` was saved by a check with `--continue`, not with no",
    );
    expect(other.stderr).toContain("to start again, add `--anew`");
    const { whole } = uninterrupted(digits);
    const { stdout, stderr } = again(...asJson);
    const walked = "Found a violation of Full. Looking for a shorter trace. Ctrl-C shows this one.";
    expect(result(stdout)).toEqual(whole);
    // The search has just over two million states, so it can end before a time slice does.
    expect([going, `${going}Long search: ${walked}\n`]).toContain(stderr);
    expect([existsSync(saved), drafts(folder)]).toEqual([false, []]);
  });

  it("keeps its checkpoint whole if the same command runs twice at once", async () => {
    const folder = folderWith({ "a.steps": long });
    const args = ["check", "a.steps", "--checkpoint", "a.saved", "--every", "1ms", "--time", "2s", "--memory", "512m"];
    const both = [0, 1].map(() => spawn(process.execPath, [builtCommand(), ...args], { cwd: folder, stdio: "ignore" }));
    const ended = await Promise.all(both.map((child) => once(child, "close")));
    expect(ended).toEqual([
      [3, null],
      [3, null],
    ]);
    const { status, stderr } = everystep(["check", "--resume", "a.saved", "--time", "1ms"], { cwd: folder });
    expect([status, stderr, drafts(folder)]).toEqual([3, expect.not.stringContaining("error"), []]);
  });

  it("is begun again with --anew", () => {
    const { folder, saved } = stopped(digits, "--continue");
    const before = statSync(saved, { bigint: true }).ino;
    const args = ["check", "a.steps", "--checkpoint", "a.saved", "--anew", "--time", "1ms"];
    const { status, stderr } = everystep(args, { cwd: folder });
    expect([status, stderr]).toEqual([3, "To resume the search: everystep check --resume a.saved\n"]);
    expect(statSync(saved, { bigint: true }).ino).not.toBe(before);
    expect(everystep(["check", "a.steps", "--anew"], { cwd: folder }).stderr).toContain(
      "error E0767: `--anew` has no effect without a checkpoint",
    );
  });

  it("is not saved over another one", () => {
    const { folder, saved } = stopped(digits, "--continue");
    writeFileSync(join(folder, "b.saved"), readFileSync(saved));
    everystep(["check", "a.steps", "--checkpoint", "a.saved", "--anew", "--time", "1ms"], { cwd: folder });
    const both = ["check", "--resume", "a.saved", "--checkpoint", "b.saved", "--time", "1ms"];
    const refused = everystep(both, { cwd: folder });
    expect(refused.stderr).toContain(
      "error E0764: the checkpoint `b.saved` was saved by a check with `--continue`, not with",
    );
    expect(refused.status).toBe(2);
    const anew = everystep([...both, "--anew"], { cwd: folder });
    expect([anew.status, anew.stderr]).toEqual([3, "To resume the search: everystep check --resume b.saved\n"]);
  });

  it("is still saved if it is ended in the middle of one evaluation", () => {
    const { folder, status, goOn } = stopped(`spec Late
var n: 0..9000000 = 0
action Up { when n < 9000000  n := n + 1 }
invariant I: n < 300 or (forall a, b, c, d, e in 1..200: a + b + c + d + e > 0)
`);
    expect(status).toBe(3);
    usePreload(IMPATIENT_SUPERVISOR);
    const saved = "To resume the search: everystep check --resume a.saved\n";
    expect(goOn("--time", "2s").stderr).toBe(saved);
    const again = ["check", "a.steps", "--checkpoint", "a.saved", "--time", "1s"];
    const going = "Resuming the checkpoint a.saved. To start again, add --anew.\n";
    expect(everystep(again, { cwd: folder }).stderr).toBe(going + saved);
  });

  it("is not saved over anything but a checkpoint", () => {
    const folder = folderWith({ "a.steps": light });
    const { status, stderr } = everystep(["check", "a.steps", "--checkpoint", "a.steps"], { cwd: folder });
    expect([status, stderr.split("\n")[0]]).toEqual([2, "error E0760: `a.steps` is not a checkpoint of everystep"]);
    expect(readFileSync(join(folder, "a.steps"), "utf8")).toBe(light);
  });

  it("is not saved by the reference interpreter", () => {
    const folder = folderWith({ "a.steps": light });
    const { status, stderr } = everystep(["check", "a.steps", "--engine", "reference", "--checkpoint", "b"], {
      cwd: folder,
    });
    expect([status, stderr.split("\n")[0]]).toEqual([2, "error E0765: the reference interpreter has no checkpoints"]);
  });

  it("names a file, or a checkpoint does", () => {
    expect(everystep(["check"]).stderr).toContain("error: missing required argument 'file'");
  });
});
