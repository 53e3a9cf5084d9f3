import { copyFileSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { picturesOf } from "../../scripts/manual/blocks.mjs";
import { builtCommand, needs, root, run } from "../support/command.js";
import { PATIENT_SUPERVISOR } from "../support/command-clock.js";
import { projectFiles, temporaryFolder } from "../support/files.js";
import { type Exchange, isNotRun, readDocument, shows, withOutputs } from "../support/transcript.js";

export const documents = [
  "README.md",
  "specs/README.md",
  "skills/everystep/SKILL.md",
  ...readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" }).map((name) => `docs/${name}`),
].filter((name) => name.endsWith(".md"));

/** The pages that a newcomer reads first. The gate runs their commands. */
export const FIRST_PAGES = /^(README|skills\/.*|docs\/(install|verdicts|tutorial\/0[1-7]-.*))\.md$/;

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
export function play(block: readonly Exchange[], cwd: string): [Exchange, string[]][] {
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

/** `npx vitest run test/project/commands -u` renews the documents. */
export function testCommandsOf(names: readonly string[]): void {
  needs("command", "library", "validators", "page");
  it.each(names)("the commands of %s print what it shows", async (name) => {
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
    await expect(shown).toMatchFileSnapshot(join(root, name));
  });
}
