import { copyFileSync, cpSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { everystep, needs } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";
import { folders, here, LATEST, testStoredFiles } from "./stored.js";

needs("library", "validators", "page");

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

it.each([
  ["grade", "../labs/handout.steps", "../labs/class/ada/tank.steps", "--workers", "1"],
  ["conform", "turnstile.steps", "../logs/path.itf.json"],
  ["conform", "Depot.tla", "../logs/tla_path.itf.json", "--library", "modules"],
])("`%s %s %s` accepts the handout or the path that 9f7f34f wrote", (...args) => {
  expect(everystep(args, { cwd: join(here, "9f7f34f/specs") }).status).toBe(0);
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

  it("has a spec with names such as `linearizable`", () => {
    expect(everystep(["test", "words.steps", "--workers", "1"], { cwd }).status).toBe(0);
  });

  it("has a run with a history that opens in `step`", () => {
    const options = { cwd, input: "print 4707 + calls + original\n" };
    expect(everystep(["step", "board.steps", "--from", "../runs/history.run"], options).stdout).toContain("4711");
  });
});

describe("the release 197e6e62", () => {
  const cwd = join(here, "197e6e62/specs");

  it.each([
    ["tso", ["svg"], "wants[1]"],
    ["sync", ["csv", "--column", "4710 + aprons.permits + size(heated.waiters)"], ",4711"],
  ])("has a run %s that is shown as %j", (name, format, word) => {
    const { status, stdout } = everystep(["trace", join(cwd, `../runs/${name}.run`), "--format", ...format]);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });

  it("has a run under `memory safe` that opens in `step`", () => {
    const options = { cwd, input: "print 4710 + Gauge.seen\n" };
    expect(everystep(["step", "meter.steps", "--from", "../runs/safe.run"], options).stdout).toContain("4711");
  });
});

describe("the release 88e6d12f", () => {
  const cwd = join(here, "88e6d12f/specs");

  it.each([
    ["register", ["svg"], "cook 1 knocks"],
    ["endless", ["csv", "--column", "4708 + board"], ",4711"],
  ])("has a run %s that is shown as %j", (name, format, word) => {
    const { status, stdout } = everystep(["trace", join(cwd, `../runs/${name}.run`), "--format", ...format]);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });

  it("has a run that was cut from a lasso, and opens in `step`", () => {
    const options = { cwd, input: "state 3\nprint 4708 + rung\n" };
    expect(everystep(["step", "bell.steps", "--from", "../runs/prefix.run"], options).stdout).toContain("4711");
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

it.each([
  ["flags", "word := 0b101"],
  ["rounds", "the spec has infinitely many states"],
])("the run %s of bits-and-endless says `%s`", (name, text) => {
  expect(everystep(["trace", join(here, `bits-and-endless/runs/${name}.run`)]).stdout).toContain(text);
});

describe("the release f5db1740", () => {
  it.each([
    ["bounded", "holds within the bounds of the model"],
    ["continuous_time", "holds in continuous time"],
    ["half_ticks", "holds in whole and half ticks"],
    ["one_clock", "holds within ticks"],
    ["between_ticks", "With ticks of half the length"],
    ["thirds", "With ticks of 1/3 of the length"],
    ["bits", "word := 0b01011"],
    ["values", "N = 3"],
  ])("has a run %s that says `%s`", (name, text) => {
    expect(everystep(["trace", join(here, `f5db1740/runs/${name}.run`)]).stdout).toContain(text);
  });
});

describe.each(folders.filter((name) => name !== LATEST))("what is stored in %s", testStoredFiles);

it("a checkpoint of c39dd7a with wrong representatives says that the search starts again, and ends with the right count", () => {
  const saved = join(temporaryFolder(), "mailbox.saved");
  copyFileSync(join(here, "mailbox.saved"), saved);
  const { stdout, stderr } = everystep(["check", "mailbox.steps", "--resume", saved, "--format", "json"], {
    cwd: here,
  });
  expect(JSON.parse(stdout)).toMatchObject({ status: "holds", counts: { states: 118244 } });
  expect(stderr).toContain("The search starts again from the initial states: everystep 0.1.0");
});
