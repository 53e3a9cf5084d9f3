import { copyFileSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, extname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { everystep, root } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";
import { missingFacts, verdictOf } from "./facts.js";
import { traceInProcess } from "./trace-in-process.js";

/* Opens what each release has stored, with today's command: README.md says what a release's folder holds. */

/** The gate opens the files of this release. */
export const LATEST = "f5db1740";

export const here = join(root, "test/stored");
/** The folders with runs or checkpoints. */
export const folders = readdirSync(here).filter((name) =>
  ["runs", "checkpoints"].some((kind) => existsSync(join(here, name, kind))),
);
export const releases = folders.filter((name) => /^[0-9a-f]+$/.test(name));

/** The files of a release with this ending, without it. */
export function stored(folder: string, ending: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder).flatMap((name) => (extname(name) === ending ? [basename(name, ending)] : []));
}

export const read = (path: string) => JSON.parse(readFileSync(path, "utf8"));

/** A spec of 5454a6d7 reads this variable. A saved run has to open without it. */
const env = { COMPAT_BUDGET: "15" };

/** By checkpoint, the warnings that its release also had about the spec. */
const warnings: Readonly<Record<string, RegExp>> = {
  second_version: /^warning W0201:.*\n1 warning\n$/s,
  later_algorithm: /^warning W0201:.*\n1 warning\n$/s,
  values_at_crash: /^(warning W0113:.*){2}\n2 warnings\n$/s,
};

export function testStoredFiles(name: string): void {
  const folder = join(here, name);
  const specs = join(folder, "specs");

  describe.each(stored(join(folder, "runs"), ".run"))("the run %s", (name) => {
    const path = join(folder, "runs", name);
    // Only the first test starts the built command, because a start takes far longer than a report.
    const trace = (...options: string[]) => traceInProcess(`${path}.run`, options);

    it("has its verdicts, counts and traces", () => {
      const { status, stdout, stderr } = everystep(["trace", `${path}.run`, "--format", "json"]);
      expect([status, stderr]).toEqual([0, ""]);
      expect(missingFacts(verdictOf(read(`${path}.json`)), JSON.parse(stdout))).toEqual([]);
    });

    it.each([[[]], [["--full"]]])("is shown as text %j", async (options) => {
      const { status, stdout, stderr } = await trace(...options);
      expect([status, stderr]).toEqual([0, ""]);
      expect(stdout).toContain(read(`${path}.json`).spec);
    });

    it("is drawn if it has a trace", async () => {
      const [itf, mermaid] = [await trace("--format", "itf"), await trace("--format", "mermaid")];
      if (existsSync(`${path}.itf`)) {
        expect([itf.status, itf.stderr, mermaid.status, mermaid.stderr]).toEqual([0, "", 0, ""]);
        expect(JSON.parse(itf.stdout).states).toHaveLength(read(`${path}.itf`).states.length);
        expect(mermaid.stdout).toMatch(/^(sequenceDiagram|stateDiagram|flowchart)/m);
        // The first runs lack the files that their specs refine, which these formats need.
        for (const format of ["svg", "scene"])
          expect((await trace("--format", format)).stderr).not.toMatch(/is damaged: (?!its spec has errors)/);
      } else {
        expect([itf.stderr, mermaid.stderr]).toEqual([
          expect.stringContaining("E0723"),
          expect.stringContaining("E0723"),
        ]);
      }
    });
  });

  it.each(stored(join(folder, "checkpoints"), ".saved"))("the checkpoint %s is resumed to the same end", (name) => {
    const expected = read(join(folder, "checkpoints", `${name}.json`));
    const [file, end] = "args" in expected ? [expected.args[0], expected.end] : [expected.file, expected];
    const saved = join(temporaryFolder(), `${name}.saved`); // a resumed search is saved there again
    copyFileSync(join(folder, "checkpoints", `${name}.saved`), saved);
    const args = ["check", file, ...(expected.again ?? []), "--resume", saved, "--format", "json"];
    const { stdout, stderr } = everystep(args, { cwd: specs, env });
    // The ladder shows its progress there until the verdict comes, and an undecided check its advice.
    expect(stderr.replace(/^(Within bounds|Next): .*\n/gm, "")).toMatch(warnings[name] ?? /^$/);
    expect(missingFacts(verdictOf(end), JSON.parse(stdout))).toEqual([]);
  });
}
