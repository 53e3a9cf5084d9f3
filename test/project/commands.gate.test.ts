import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { applyDiff } from "../../scripts/manual/blocks.mjs";
import { builtCommand, root, run } from "../support/command.js";
import { readDocument, shows, withOutputs } from "../support/transcript.js";
import { documents, FIRST_PAGES, play, testCommandsOf } from "./documents.js";

testCommandsOf(documents.filter((name) => FIRST_PAGES.test(name)));

const readme = readFileSync(join(root, "README.md"), "utf8");

/** Runs the commands in a column of README's table of algorithms. */
function runColumn(column: 1 | 2, ...flags: string[]) {
  const rows = [...readme.matchAll(/^\|.*`npx everystep (.*)` \|.*`npx everystep (.*)` \|$/gm)];
  return rows.map((row) => run("node", [builtCommand(), ...(row[column] ?? "").split(" "), ...flags], { cwd: root }));
}

it("each spec in the README is a whole file, which one of its commands checks", () => {
  const { files, blocks } = readDocument(readme);
  expect(files.map(({ name }) => name)).toEqual(readme.match(/(?<=^```(steps|tla) ?)(?! ).*/gm));
  const commands = blocks.flat().map(({ command }) => command);
  for (const { name } of files) expect(commands).toContain(`npx everystep check ${name}`);
});

it("the README has a failing command for each of the four algorithms", () => {
  expect(runColumn(2).map(({ status, stdout }) => [status, /^Fails, as expected: (\w+)/m.exec(stdout)?.[1]])).toEqual(
    ["NoStarvation", "MutualExclusion", "ClockCondition", "Obedience"].map((claim) => [1, claim]),
  );
});

it("the command that a report gives for an unchecked claim checks it", () => {
  const check = (words: string) => run("node", [builtCommand(), ...words.split(" ")], { cwd: root }).stdout;
  const report = check("check examples/dijkstra.steps --const N=2");
  const [, words = ""] = /^To check NoStarvation, run `everystep (.* --const N=2 .*)`\.$/m.exec(report) ?? [];
  expect(check(words)).toContain("\nFails: NoStarvation.");
});

it("the README has a command for each of the four algorithms, and its claims hold", () => {
  const ends = runColumn(1, "--strict");
  const verdicts = ends.map(({ status, stdout }) => [status, /^Holds.*/m.exec(stdout)?.[0]]);
  const visited = "Holds: every reachable state was visited.";
  expect(verdicts).toEqual([
    // This claim is false, and the goal of the model `starves`.
    [0, `${visited} Not checked: NoStarvation.`],
    [0, "Holds however large `number` grows."],
    [0, visited],
    [0, visited],
  ]);
  for (const { stdout } of ends) expect(stdout.replace(/.*NoStarvation.*/g, "")).not.toMatch(/Not checked|Findings/i);
});

describe("a diff", () => {
  it("replaces whole lines, and appends a hunk without old lines", () => {
    expect(applyDiff("ab\nb\nc\n", ["-b", "+$&", " c", "…", "+d"])).toBe("ab\n$&\nc\nd\n");
  });

  it("is refused unless its place is unique", () => {
    expect(() => applyDiff("a\nb\na\n", ["-a"])).toThrow("occur 2 times");
    expect(() => applyDiff("ab\n", ["-a"])).toThrow("occur 0 times");
  });
});

describe("a transcript", () => {
  const fence = (info: string, ...lines: string[]) => ["text", `\`\`\`${info}`, ...lines, "```", ""].join("\n");

  it("is read as commands and their outputs", () => {
    const { blocks, files } = readDocument(
      `${fence("steps a.steps", "spec A")}${fence("console", "$ a", "b", "$ c", "d", "e")}`,
    );
    expect(files).toEqual([{ name: "a.steps", text: "spec A\n" }]);
    expect(blocks).toEqual([
      [
        { command: "a", output: ["b"], start: 7, end: 8 },
        { command: "c", output: ["d", "e"], start: 9, end: 11 },
      ],
    ]);
  });

  it("is refused when it asserts nothing", () => {
    expect(() => readDocument(fence("console", "$ a"))).toThrow("line 3: `a` has no output here");
    expect(() => readDocument(fence("console", "$ npm ci", "done"))).toThrow("line 3: no test runs `npm ci`");
    expect(() => readDocument(fence("console", "a"))).toThrow("line 3: a console block begins with");
    expect(() => readDocument("```console\n$ a\nb")).toThrow("line 1: this block does not end");
    expect(readDocument(fence("console quiet", "$ a")).blocks).toHaveLength(1);
  });

  it("may leave lines out, and times differ", () => {
    expect(shows(["a", "…", "d"], ["a", "b", "c", "d"])).toBe(true);
    expect(shows(["a", "…", "d"], ["a", "d"])).toBe(false);
    expect(shows(["…"], ["a"])).toBe(true);
    expect(shows(["a"], ["a", "b"])).toBe(false);
    expect(shows(["5 states."], ["5 states, in 12 ms."])).toBe(true);
    expect(shows(["5 states in 12 ms."], ["5 states in 1.25 s."])).toBe(true);
    expect(shows(["5 states in 12 ms."], ["6 states in 12 ms."])).toBe(false);
  });

  it("is corrected in its place", () => {
    const text = fence("console", "$ a", "b", "$ c", "d");
    const [first, second] = readDocument(text).blocks[0] ?? [];
    if (first === undefined || second === undefined) throw new Error("two commands were written");
    expect(
      withOutputs(text, [
        [first, ["x", "y"]],
        [second, ["z"]],
      ]),
    ).toBe(fence("console", "$ a", "x", "y", "$ c", "z"));
  });

  it("is what the commands print", () => {
    const block =
      readDocument(fence("console", "$ echo a; false", "a", "$ echo $?", "1", "$ npx else", "?")).blocks[0] ?? [];
    expect(play(block, root).map(([, output]) => output)).toEqual([["a"], ["1"], ["npx else is not run here"]]);
  });
});
