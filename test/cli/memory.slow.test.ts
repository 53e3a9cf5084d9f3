import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import { everystep, needs, preloading, root, run } from "../support/command.js";
import { together } from "../support/command-clock.js";
import { folderWith } from "./specs.js";

needs("library");

it("memory that runs out ends a search with what is known so far and status 3", () => {
  const spec = "spec Long\nvar n: 0..2000000000 = 0\naction Inc { n := n + 1 }\ninvariant Any: n >= 0\n";
  const folder = folderWith({ "a.steps": spec });
  const ended = everystep(["check", "a.steps", "--engine", "reference"], {
    cwd: folder,
    env: { NODE_OPTIONS: "--max-old-space-size=100" },
  });
  expect(ended.stderr).toBe("");
  expect(ended.stdout).toMatch(
    /\nIncomplete: cut off when memory ran out, with \d+ states? found but not explored\.\n/,
  );
  expect(ended.status).toBe(3);
});

it("a full heap does not abort the caller of the library, whatever the size of the young generation", () => {
  const cwd = folderWith({
    "grow.steps": "spec Grow\nvar s: seq of 0..3 = []\naction Add(k in 0..3) { s := append(s, k) }\n",
    "caller.mjs": `import { checkFile } from "${pathToFileURL(join(root, "dist/node/index.js"))}";
      const { result } = await checkFile("grow.steps", { engine: "reference" });
      console.log(result.cut.kind);`,
  });
  const flags = ["--max-old-space-size=150", "--max-semi-space-size=32"];
  expect(run(process.execPath, [...flags, "caller.mjs"], { cwd })).toMatchObject({
    status: 0,
    stdout: "memory\n",
  });
});

describe("--memory", () => {
  /** Prints the peak resident memory at the end, in KiB. */
  const printPeak = preloading(
    "supervisor",
    'process.on("exit", () => console.error(process.resourceUsage().maxRSS));',
  );

  const table = (rows: number): string => {
    const pairs = Array.from({ length: rows }, (_, at) => `  (${at}, ${at % 1000})`);
    return `spec Table\nconst Edges = {\n${pairs.join(",\n")}\n}\nvar n: 0..1 = 0\naction Flip { n := 1 - n }\n`;
  };
  const interpreted = (action: string) => ({
    "M.tla": `---- MODULE M ----
      EXTENDS Integers, TLC
      VARIABLE f
      Init == f = [i \\in 1..9000 |-> 0]
      Next == ${action}
      Bound == TLCGet("distinct") >= 0
      ====`,
    "M.cfg": "INIT Init NEXT Next CONSTRAINT Bound",
  });
  const growing = interpreted("\\E i \\in 1..8 : f' = [f EXCEPT ![i] = @ + 1]");
  const huge = interpreted("f' = {[f EXCEPT ![1] = k] : k \\in 1..20000}");
  const longModule = interpreted(`f' \\in {${"<<1,2>>,".repeat(200_000)} <<>>}`);
  const importing = { "a.steps": 'spec A\nimport "b.steps"\n', "b.steps": table(200_000) };

  it.each([
    ["a long spec", "check a.steps --memory 200m", 0, "Holds", { "a.steps": table(7000) }],
    ["an import that cannot fit", "check a.steps --memory 200m", 3, "E0709", importing],
    ["a test that turns out not to fit", "test M.cfg --memory 150m", 2, "E0709", longModule],
    ["the interpreter", "check M.tla --memory 200m --no-spill", 3, "use more --memory.\n", growing],
    ["the interpreter of tlc", "tlc -Xmx200m M", 255, "ran out of memory", growing],
    ["one evaluation", "check M.tla --memory 200m", 3, "at the memory limit of 200 MiB", huge],
  ])("bounds %s", (_, command, expected, text, files) => {
    const options = { cwd: folderWith(files), env: printPeak };
    const { stdout, stderr, status } = everystep(command.split(" "), options);
    expect(stdout + stderr).toContain(text);
    expect(status).toBe(expected);
    // The main thread measures at intervals.
    expect(Number(stderr.trim().split("\n").at(-1)) / 1024).toBeLessThan(files === huge ? 400 : 220);
  });

  const rows = (row: string): string =>
    Array.from({ length: 4000 }, (_, at) => row.replaceAll("#", String(at + 1))).join(",\n");

  it.each([
    ["computed sequences", "const T = [[i, i + 1] for i in 1..20000]", "T[n] == [n, n + 1]"],
    ["records by key", "const T = [i in 1..4000: {near: {i}, paths: {[i], [1, 2]}}]", "[n] in T[n].paths"],
    ["sets that are written out", `def T = [${rows("{#, 9000}")}]`, "n in T[n]"],
    ["initial entries", `var t: 1..9000 -> (seq of int)? = [${rows("#: [#]")}]`, "t[n] == [n]"],
  ])("bounds a table of %s", (_, declaration, claim) => {
    const turn = "var n: 1..10 = 1\naction Turn { n := n mod 10 + 1 }";
    const cwd = folderWith({ "a.steps": `spec A\n${declaration}\n${turn}\ninvariant I: ${claim}\n` });
    const args = ["check", "a.steps", "--workers", "1", "--memory", "200m"];
    const { stdout, stderr, status } = everystep(args, { cwd, env: printPeak });
    expect([status, stdout]).toEqual([0, expect.stringContaining("\n10 states")]);
    expect(Number(stderr) / 1024).toBeLessThan(200);
  });

  it.each([
    ["150m", 150],
    ["250m", 250],
  ])("%s bounds what the process takes", (size, mebibytes) => {
    const args = ["check", "specs/conformance/dij.steps", "--const", "N=4", "--memory", size, "--no-spill"];
    const { stdout, stderr, status } = everystep(args, { env: printPeak });
    expect(status).toBe(3);
    expect(stdout).toContain(`\nIncomplete: cut off at the memory limit of ${mebibytes} MiB, with `);
    expect(stdout).toContain("\nTo search further, use more --memory, or leave out --no-spill to continue on disk.\n");
    expect(Number(stderr) / 1024).toBeLessThan(1.1 * mebibytes);
    expect(Number(stderr) / 1024).toBeGreaterThan(0.8 * mebibytes);
  });

  it("bounds what many workers take, who would need more", () => {
    // Without stored bytecode the process is 14 MiB larger, which leaves the states almost nothing of this limit.
    expect(everystep(["check", "specs/conformance/dij.steps", "--const", "N=2"]).stdout).toContain("states");
    const args = ["check", "specs/conformance/dij.steps", "--const", "N=4", "--memory", "128m", "--no-spill"];
    const { stdout, stderr, status } = everystep([...args, "--workers", "64"], { env: printPeak });
    expect(status).toBe(3);
    expect(Number(/(\d+) states /.exec(stdout.replaceAll(",", ""))?.[1])).toBeGreaterThan(100_000);
    const [notice, peak] = stderr.split("\n");
    expect(notice).toMatch(/^Slow search: the memory has room for only \d of 64 workers$/);
    expect(Number(peak) / 1024).toBeLessThan(1.1 * 128);
    const { stderr: tooMany } = everystep([...args, "--workers", "65"]);
    expect(tooMany).toContain("error: option '--workers <n>' argument '65' is invalid. It must be at most 64.\n");
  });

  it("leaves the states their room among 64 workers", () => {
    const args = ["check", "specs/conformance/dij.steps", "--const", "N=4", "--no-symmetry", "--claim", "Mutex"];
    const limits = ["--memory", "400m", "--workers", "64", "--max-states", "3000000"];
    const env = { ...printPeak, EVERYSTEP_FORCE: "threads" };
    const { stdout, stderr } = everystep([...args, ...limits], { env });
    expect(stdout).toContain("\n3,000,000 states");
    expect(Number(stderr.split("\n")[1]) / 1024).toBeLessThan(1.1 * 400);
  });

  it("bounds a check whose state graph goes to disk", () => {
    const args = ["check", "bench/models/bakery_waits.steps", "--const", "N=4", "--const", "Large=3"];
    const { stdout, stderr, status } = everystep([...args, "--memory", "150m"], { env: printPeak });
    expect(status).toBe(0);
    expect(stdout).toContain("were written to disk");
    expect(Number(stderr) / 1024).toBeLessThan(1.1 * 150);
  });

  it.each([
    [["check", "Wide.tla", "--memory", "200m"], "160,000 states"],
    [["tlc", "-Xmx200m", "Wide"], "160000 distinct states found, 0 states left"],
    [["check", "wide.steps", "--memory", "200m"], "160,000 states"],
  ])("bounds %j, whose values go to disk", (args, count) => {
    const cwd = folderWith({
      "Wide.tla": `---- MODULE Wide ----\nEXTENDS Naturals VARIABLE row Init == row = [i \\in 1..250 |-> 0]
        Next == \\E i \\in 1..2 : row' = [row EXCEPT ![i] = (@ + 1) % 400]\nSeen == <<row>>\n====\n`,
      "Wide.cfg": "INIT Init NEXT Next VIEW Seen",
      "wide.steps": `spec Wide\nvar row: seq of int = [${Array(250).fill(0)}]
        action Turn(i in 1..2) { row[i] := (row[i] + 1) mod 400 }\n`,
    });
    const { stdout, stderr, status } = everystep(args, { cwd, env: printPeak });
    expect([status, stdout]).toEqual([0, expect.stringContaining(count)]);
    expect(Number(stderr) / 1024).toBeLessThan(1.1 * 200);
  });

  it.each([0, 24])("finds a lasso on disk beside %i MiB that no collection has freed yet", (garbage) => {
    const cwd = folderWith({
      "Tenants.cfg": "SPECIFICATION Spec PROPERTY Settles",
      "Tenants.tla": String.raw`---- MODULE Tenants ----
        EXTENDS Naturals
        VARIABLES left, report
        vars == <<left, report>>
        T == 1..4
        Init == left = [t \in T |-> 22] /\ report = [n \in 0..159 |-> 22]
        Spend(t) == /\ left[t] > 0
                    /\ left' = [left EXCEPT ![t] = @ - 1]
                    /\ report' = [report EXCEPT ![30 * t] = left'[t]]
        Refill == /\ \A t \in T : left[t] = 0
                  /\ left' = [left EXCEPT ![1] = 1] /\ report' = [report EXCEPT ![30] = 1]
        Next == Refill \/ \E t \in T : Spend(t)
        Spec == Init /\ [][Next]_vars /\ WF_vars(Refill) /\ \A t \in T : WF_vars(Spend(t))
        Settles == <>[](left[1] = 0)
        ====`,
    });
    // Near the limit, the process seems this much larger, up to the point at which a search collects by itself.
    const littering = preloading(
      "command",
      `const { rss } = process.memoryUsage;
      process.memoryUsage.rss = () => Math.max(rss(), Math.min(rss() + ${garbage} * 2 ** 20, 203 * 2 ** 20));`,
    );
    const args = ["check", "Tenants.tla", "--memory", "200m"];
    const { stdout, stderr, status } = everystep(args, { cwd, env: together(printPeak, littering) });
    expect([status, stdout]).toEqual([1, expect.stringContaining("\nFails: Settles.\n279,841 states")]);
    expect(Number(stderr.trim().split("\n").at(-1)) / 1024).toBeLessThan(1.1 * 200);
  });

  const shelves = (init: string, next: string, config = "") => ({
    "M.tla": `---- MODULE M ----
      EXTENDS Integers, TLC
      VARIABLE stock
      Init == \\E first \\in ${init} : stock = [s \\in 1..1100 |-> IF s = 1 THEN first ELSE 0]
      Next == ${next}
      Shallow == TLCGet("level") < 22
      ====`,
    "M.cfg": `INIT Init NEXT Next ${config}`,
  });
  const filling = "\\E s \\in 1..6 : stock[s] < 5 /\\ stock' = [stock EXCEPT ![s] = @ + 1]";

  it.each([
    [140, "", "46,656 states, 233,280 transitions"],
    [170, "CONSTRAINT Shallow", "42,155 states, 1,666 more outside, 216,606 transitions"],
  ])("goes on with wide states in %i MiB, however often it drops their values: %s", (limit, config, counts) => {
    const cwd = folderWith(shelves("{0}", filling, config));
    const args = ["check", "M.tla", "--no-deadlock", "--memory", `${limit}m`];
    const { stdout, stderr, status } = everystep(args, { cwd, env: printPeak });
    expect([status, stdout]).toEqual([0, expect.stringContaining(`\n${counts}`)]);
    expect(stdout).toContain("were written to disk");
    expect(Number(stderr.trim().split("\n").at(-1)) / 1024).toBeLessThan(1.1 * limit);
  });

  const fan = "spec Fan\nvar f: seq of int = [0 for i in 1..1100]\naction Put(v in 1..40000) { f[1] := v }\n";

  it.each([
    ["the initial states", "M.tla", shelves("1..40000", filling)],
    ["one state and its successors", "M.tla", shelves("{0}", "\\E v \\in 1..40000 : stock' = [stock EXCEPT ![1] = v]")],
    ["one state and its successors", "fan.steps", { "fan.steps": fan }],
  ])("says that the values of %s cannot spill: %s", (owner, file, files) => {
    const { stdout, status } = everystep(["check", file, "--memory", "170m"], { cwd: folderWith(files) });
    expect([status, stdout]).toEqual([3, expect.stringContaining(`\nThe values of ${owner} cannot spill to disk. `)]);
  });

  it("is a size, and so much at least that the process can begin", () => {
    const wrong = (size: string) => everystep(["check", "specs/dijkstra.steps", "--memory", size]);
    expect(wrong("12").stderr).toContain("It must be a size such as 300m, 12g or 1.5g.");
    expect(wrong("64m").stderr).toContain("It must be at least 128m");
    expect(wrong("64m").status).toBe(2);
  });
});

it("--spill names a folder that can be written to", () => {
  const spilling = (folder: string) => everystep(["check", "specs/conformance/peterson.steps", "--spill", folder]);
  expect(spilling("").stderr).toBe("error E0701: there is no file ``\n");
  expect(spilling("none").stderr).toBe("error E0701: there is no file `none`\n");
  expect(spilling("README.md").stderr).toBe("error E0703: `README.md` cannot be read (not a folder)\n");
  expect(spilling("specs").status).toBe(0);
});
