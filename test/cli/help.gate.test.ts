import { cpSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { expect, it } from "vitest";
import { createProgram } from "../../src/cli/commands-and-options.js";
import { everystep, root } from "../support/command.js";
import { COUNTING_CLOCK, PATIENT_SUPERVISOR, together } from "../support/command-clock.js";
import { folderWith } from "./specs.js";

const program = createProgram();
const visible = program.createHelp().visibleCommands(program);
const commands = program.commands.filter((command) => visible.includes(command));
const manual = readFileSync(join(root, "docs/cli.md"), "utf8");

/** Returns the output of `--help --all`. `helpInformation` lacks the examples and the exit statuses. */
function helpOf(command: Command, args = ["--all"]): string {
  program.args = args;
  const parts: string[] = [];
  command.configureOutput({ writeOut: (text) => parts.push(text) }).outputHelp();
  return parts.join("");
}

const longOptionsIn = (text: string): Set<string> => new Set(text.match(/--\w[\w-]*/g));

it("the help of every command is as in help.txt", async () => {
  await expect([program, ...commands].map((each) => helpOf(each)).join("\n----\n\n")).toMatchFileSnapshot("help.txt");
});

it("the short help is as in short-help.txt", async () => {
  const shown = [program, ...commands.filter((each) => each.name() === "check")];
  await expect(shown.map((each) => helpOf(each, [])).join("\n----\n\n")).toMatchFileSnapshot("short-help.txt");
});

it("a short help names --all if it leaves something out, and only then", () => {
  for (const each of [program, ...commands]) {
    const short = helpOf(each, []);
    expect(short.includes("--help --all`"), each.name()).toBe(short !== helpOf(each));
  }
});

it.each([
  ["--help --all", 0, /^ {2}worker /m],
  ["check --help --all", 0, /^ {2}--cluster /m],
  ["help check --all", 0, /^ {2}--cluster /m],
  ["check a.steps --all", 2, /unknown option '--all'/],
  ["check a.steps --chekpoint", 2, /Did you mean --checkpoint/],
  ["wroker", 2, /Did you mean worker/],
])("`everystep %s` knows what the short help leaves out", (words, status, expected) => {
  const ended = everystep(words.split(" "));
  expect([ended.status, ended.stdout + ended.stderr]).toEqual([status, expect.stringMatching(expected)]);
});

it("docs/cli.md has a heading for each command", () => {
  expect(manual.match(/(?<=^## )[a-z]+$/gm)).toEqual(commands.map((command) => command.name()));
});

it("docs/cli.md names each long option, and no others", () => {
  const flags = [program, ...commands].flatMap(({ options }) => options.map((option) => option.flags));
  expect(longOptionsIn(manual)).toEqual(longOptionsIn(`--help --all ${flags.join(" ")}`));
});

it("the example of --checkpoint leaves the file that the next example resumes", () => {
  const help = commands.map((each) => helpOf(each)).join("");
  const [, words = "", file = ""] = /\$ everystep (check .*--checkpoint.*)\n.* --resume (\S+)/.exec(help) ?? [];
  const cwd = folderWith({});
  cpSync(join(root, "examples"), join(cwd, "examples"), { recursive: true });
  const { status } = everystep(words.split(" "), { cwd, env: together(COUNTING_CLOCK, PATIENT_SUPERVISOR) });
  expect([status, existsSync(join(cwd, file))]).toEqual([3, true]);
});
