import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { root } from "../../support/command.js";
import { folderWith, light, race } from "../specs.js";
import { freshReport, startWatching } from "./watcher.js";

const textOf = (path: string): string => readFileSync(join(root, path), "utf8");

/** Returns texts that are evenly spread over the files, and name no other file. */
function spread(pattern: string, count: number, isAlone: (text: string) => boolean): string[] {
  const texts = [...new Set(globSync(pattern, { cwd: root }).sort().map(textOf))].filter(isAlone);
  return Array.from({ length: count }, (_, at) => texts[Math.floor((at * texts.length) / count)] ?? "");
}

function residentMiB(pid: number | undefined): number {
  return Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1024;
}

/** One worker and a limit on the states give each run the same counts. */
const LIMITS = ["--workers", "1", "--max-states", "20000"];

/** A slow machine prints lines about a long search. */
const withoutProgress = (text: string): string =>
  text.replace(/^(Long search|[\d,]+ states.*, depth .*queue).*\n/gm, "");

describe("one process under --watch", () => {
  it("gives 50 different specs in a row the reports of new processes", { timeout: 1_200_000 }, async () => {
    const texts = spread(
      "{examples,specs}/**/*.steps",
      50,
      (text) => !/^(import|include|part)\b|\brefines\b/m.test(text),
    );
    expect(new Set(texts).size).toBe(50);
    const cwd = folderWith({ "a.steps": light });
    const args = ["check", "a.steps", ...LIMITS];
    const watcher = startWatching(args, cwd);
    await watcher.report();
    for (const text of texts) {
      writeFileSync(join(cwd, "a.steps"), text);
      expect.soft(withoutProgress(await watcher.report())).toBe(withoutProgress(freshReport(args, cwd)));
    }
  });

  it("does so for versions of a TLA+ model with symmetry, liveness, PlusCal and output", async () => {
    const algorithm = (most: number): string => `---- MODULE A ----
EXTENDS Naturals, TLC
CONSTANT Procs
(* --fair algorithm A { variables n = 0;
  process (P \\in Procs) { a: n := n + 1; b: print n } } *)
\\* BEGIN TRANSLATION
\\* END TRANSLATION
Few == n <= ${most}
All == <>(n = ${most})
Same == Permutations(Procs)
====
`;
    const configs = ["INVARIANT Few", "INVARIANT Few SYMMETRY Same", "PROPERTY All", "INVARIANT Missing"];
    const cwd = folderWith({ "A.tla": algorithm(0), "A.cfg": "" });
    const args = ["check", "A.tla", ...LIMITS];
    const watcher = startWatching(args, cwd);
    await watcher.report();
    const verdicts = new Set<string>();
    for (const most of [2, 3, 4]) {
      writeFileSync(join(cwd, "A.tla"), algorithm(most));
      await watcher.report();
      for (const config of configs) {
        writeFileSync(join(cwd, "A.cfg"), `SPECIFICATION Spec CONSTANT Procs = {p, q, r} ${config}\n`);
        const report = await watcher.report();
        expect(report).toBe(freshReport(args, cwd));
        verdicts.add(/^(Holds|Fails|error)/m.exec(report)?.[0] ?? report);
      }
    }
    expect([...verdicts].sort()).toEqual(["Fails", "Holds", "error"]);
  });

  it("goes on after a check that the time limit has terminated", async () => {
    const cwd = folderWith({
      "a.steps": "spec S\nvar x: 0..1 = 0\ninvariant I: forall f in 1..30 -> 0..3: f[1] >= x\n",
    });
    const watcher = startWatching(["check", "a.steps", "--time", "2s"], cwd);
    expect(await watcher.report()).toMatch(/Incomplete|error/);
    writeFileSync(join(cwd, "a.steps"), race);
    expect(await watcher.report()).toContain("Fails");
    expect(await watcher.interrupt()).toBe(1);
  });

  it.skipIf(process.platform !== "linux")("keeps its memory level over 300 saves", async () => {
    const bakery = textOf("examples/bakery.steps");
    const cwd = folderWith({ "a.steps": bakery });
    const watcher = startWatching(["check", "a.steps"], cwd);
    const sizes: number[] = [];
    for (let save = 0; save < 300; save++) {
      expect(await watcher.report()).toContain("Holds");
      sizes.push(residentMiB(watcher.pid));
      writeFileSync(join(cwd, "a.steps"), `${bakery}// ${save}\n`);
    }
    expect(watcher.output()).not.toContain("Warning");
    // The size at which V8 collects the heap rises during the first hundred.
    expect(Math.max(...sizes.slice(200))).toBeLessThan(Math.max(...sizes.slice(100, 200)) + 50);
  });
});
