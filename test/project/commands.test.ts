import { copyFileSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { applyDiff, picturesOf } from "../../scripts/manual/blocks.mjs";
import { builtCommand, needs, root, run } from "../support/command.js";
import { PATIENT_SUPERVISOR } from "../support/command-clock.js";
import { projectFiles, temporaryFolder } from "../support/files.js";
import { type Exchange, isNotRun, readDocument, shows, withOutputs } from "../support/transcript.js";
import { withTable } from "./table.js";

needs("command", "library", "validators", "page");

const documents = [
  "README.md",
  "specs/README.md",
  ...readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" }).map((name) => `docs/${name}`),
].filter((name) => name.endsWith(".md"));

/**
 * `npx everystep` is the built command; anything else that npx could run is not for a document. A proof gets a longer
 * default time limit, which a busy machine does not reach.
 */
const prelude = `
exec 2>&1
npx() {
  if [ "$1" != everystep ]; then echo "npx $1 is not run here"; return 127; fi
  if [ "$2" = prove ]; then set -- everystep prove --time 30m "\${@:3}"; fi
  node "$EVERYSTEP" "\${@:2}"
}
`;

const inputs = projectFiles().filter((path) => /^(specs\/|examples\/|docs\/.*\.steps$|[^/]+$)/.test(path));

/** Returns a copy of the files that commands read, in which `node` finds the built package. */
function workingFolder(): string {
  const copy = temporaryFolder();
  for (const path of inputs) {
    mkdirSync(dirname(join(copy, path)), { recursive: true });
    copyFileSync(join(root, path), join(copy, path));
  }
  for (const name of ["node_modules", "dist"]) symlinkSync(join(root, name), join(copy, name));
  return copy;
}

/** Runs the commands of one block, one after another. */
function play(block: readonly Exchange[], cwd: string): [Exchange, string[]][] {
  let status = 0;
  return block
    .filter(({ command }) => !isNotRun(command))
    .map((exchange) => {
      const script = `${prelude}(exit ${status})\n${exchange.command.replace(/^npm ci && /, "")}`;
      const clock = exchange.command.includes("--checkpoint") ? PATIENT_SUPERVISOR : {};
      const ended = run("bash", ["-c", script], { cwd, env: { EVERYSTEP: builtCommand(), ...clock } });
      status = ended.status ?? 1;
      return [
        exchange,
        ended.stdout
          .replace(/\n+$/, "")
          .split("\n")
          .slice(ended.stdout === "" ? 1 : 0),
      ];
    });
}

// And the table of specs/README.md shows what the specs come to. `npx vitest run test/project/commands.test.ts -u` writes all of it into the
// documents.
describe("the commands of", () => {
  it.each(documents)("%s print what it shows", async (name) => {
    const text = readFileSync(join(root, name), "utf8");
    const { files, blocks } = readDocument(text);
    const pictures = picturesOf(text);
    const cwd = blocks.length + pictures.length === 0 ? root : workingFolder();
    for (const file of cwd === root ? [] : files) {
      mkdirSync(dirname(join(cwd, file.name)), { recursive: true });
      writeFileSync(join(cwd, file.name), file.text);
    }
    for (const { path, command } of pictures) {
      const script = `everystep() { node "$EVERYSTEP" "$@"; }\n${command}`;
      const { stdout } = run("bash", ["-c", script], { cwd, env: { EVERYSTEP: builtCommand() } });
      expect(stdout, command).toMatch(/^<svg/);
      await expect(stdout, "`npm run pictures` draws it again").toMatchFileSnapshot(join(root, dirname(name), path));
    }
    const differing = blocks
      .flatMap((block) => play(block, cwd))
      .filter(([{ output }, actual]) => !shows(output, actual));
    const shown = withOutputs(text, differing);
    await expect(name === "specs/README.md" ? await withTable(shown) : shown).toMatchFileSnapshot(join(root, name));
  });
});

it("the README has a command for each of the four algorithms, and its claims hold", () => {
  const cells = readFileSync(join(root, "README.md"), "utf8").matchAll(/\| `npx everystep (.*)` \|/g);
  const ends = [...cells].map(([, words = ""]) => run("node", [builtCommand(), ...words.split(" ")], { cwd: root }));
  expect(ends).toMatchObject(Array(4).fill({ status: 0, stdout: expect.stringContaining("\nHolds: ") }));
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
