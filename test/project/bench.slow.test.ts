import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { builtCommand, needs, root, run } from "../support/command.js";
import { SHORT_RUN_FLAGS } from "../support/short-runs.js";

needs("command", "library");

type Counts = Readonly<Record<string, number>>;

interface Contender {
  readonly name: string;
  readonly run?: () => Promise<{ counts: Counts; seconds: number } | { refused: string }>;
  readonly missing?: string;
}

const {
  inTurns,
}: { inTurns: (model: object, contenders: Contender[], rounds: number, report: () => void) => Promise<object[]> } =
  await import(new URL("../../bench/rounds.mjs", import.meta.url).href);

const model = { name: "small", states: 10, steps: 20, depth: 3, outside: 2 };
const right: Counts = { states: 10, steps: 20, depth: 3 };

function rounds(contenders: Contender[], count = 1) {
  return inTurns(model, contenders, count, () => {});
}

describe("the benchmark", () => {
  it.each<[string, Counts]>([
    ["11 states, and there are 10", { ...right, states: 11 }],
    ["19 steps, and there are 20", { ...right, steps: 19 }],
    ["4 depth, and there are 3", { ...right, depth: 4 }],
    ["10 found, and there are 12", { found: 10, steps: 20 }],
  ])("stops at %s", async (message, counts) => {
    const wrong = { name: "wrong", run: async () => ({ counts, seconds: 1 }) };
    await expect(rounds([wrong])).rejects.toThrow(`small, wrong: ${message}`);
  });

  it("runs in turns, and reports the median and why there is none", async () => {
    const order: string[] = [];
    const contender = (name: string, times: number[]): Contender => ({
      name,
      run: async () => {
        order.push(name);
        return { counts: right, seconds: times.shift() ?? 0 };
      },
    });
    const refusing = { name: "c", run: async () => ({ refused: "too large" }) };
    const missing = { name: "d", missing: "not installed" };
    const outcomes = await rounds([contender("a", [3, 1, 2]), contender("b", [6, 5, 4]), refusing, missing], 3);
    expect(order.join("")).toBe("ababab");
    expect(outcomes).toEqual([
      { name: "a", all: [3, 1, 2], seconds: 2 },
      { name: "b", all: [6, 5, 4], seconds: 5 },
      { name: "c", skipped: "too large" },
      { name: "d", skipped: "not installed" },
    ]);
  });

  it("lists its options, and says what is wrong with a call without a stack", () => {
    const bench = (...args: string[]) => run(process.execPath, ["bench/main.mjs", ...args], { cwd: root });
    expect(bench("--help").stdout).toContain('\nnpm run bench -- --only "dij N = 4"   ');
    const wrong = (...args: string[]) => [bench(...args).status, bench(...args).stderr];
    expect(wrong("--runs", "0")).toEqual([2, "--runs takes a number from 1 on (npm run bench -- --help)\n"]);
    expect(wrong("--write", "README.md")).toEqual([2, "README.md has no marks (npm run bench -- --help)\n"]);
  });

  it("measures a model and prints a table", () => {
    builtCommand();
    const args = ["bench/main.mjs", "--only", "twophase", "--runs", "1", "--peers", "none"];
    const { status, stdout } = run(process.execPath, args, { cwd: root });
    expect(status).toBe(0);
    expect(stdout).toMatch(/^\| twophase M = 7 \| 1 worker \| \d+\.\d\d \| 1\.00 \| \d+\.\d\d \| [\d,]+ \| [\d,]+ \|/m);
    expect(stdout).toContain("| twophase M = 7 | 296,448 | 2,744,705 | 23 | TLC |");
  });

  it("lets only one of several processes run at a time", async () => {
    const { measured } = await import(new URL("../../bench/processes.mjs", import.meta.url).href);
    // The second process ends the first, so it must get a turn. It sees that the first is stopped meanwhile.
    const cwd = mkdtempSync(join(tmpdir(), "everystep-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const scripts = [
      "echo $$ > pid; until [ -f seen ]; do :; done",
      "until [ -s pid ] && grep -q stopped /proc/$(cat pid)/status; do :; done; : > seen",
    ];
    const runs = await Promise.all(scripts.map((script) => measured("sh", ["-c", script], { cwd, seconds: 60 })));
    expect(runs).toMatchObject([{ status: 0 }, { status: 0 }]);
  });

  it("compares builds and switches, with the spread of equal runs", async () => {
    builtCommand();
    const args = ["bench/main.mjs", "--only", "dij N = 3", "--runs", "1", "--against", ".", "--off", "memo"];
    const { stdout } = run(process.execPath, args, { cwd: root });
    expect(stdout).toMatch(/without memo, × our time \|\n.*\n\| dij N = 3 (\| [\d.]+ ){4}\|/);
    const { variantsTable } = await import(new URL("../../bench/variants.mjs", import.meta.url).href);
    const outcomes = [9.9, 10.1, 13].map((seconds) => ({ name: "other", allProcessor: [seconds] }));
    expect(variantsTable([{ model, outcomes }])).toContain("| small | 10.00 | 2.0 | 1.30 |");
  });

  it("has a row for each kind of claim, and starts TLC for those that it can check", () => {
    builtCommand();
    const folder = mkdtempSync(join(tmpdir(), "everystep-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    // A script stands in for Java. It keeps the configuration, and prints the last lines of TLC.
    const java = `#!/bin/sh
      [ -f ticket.tla ] && [ -f mutex.tla ] && cat ticket.cfg >> "$0.log"
      if grep -qs Served ticket.cfg; then echo "Error: Temporal properties were violated."; exit 13; fi
      echo "172 states generated, 93 distinct states found, 0 states left on queue."`;
    writeFileSync(join(folder, "java"), java, { mode: 0o755 });
    const shrink = `import { models } from "${new URL("../../bench/models.mjs", import.meta.url)}";
      const ticket = models.find(({ name }) => name.startsWith("ticket"));
      Object.assign(ticket, { constants: { N: 3 }, states: 93, steps: 171, depth: 11 });`;
    const preload = `--import=data:text/javascript,${encodeURIComponent(shrink)}`;
    const args = [preload, "bench/main.mjs", "--only", "ticket", "--runs", "1", "--tlc", join(folder, "java")];
    const env = { PATH: folder + delimiter + process.env.PATH };
    const { stdout } = run(process.execPath, args, { cwd: root, env });
    const timed = [...stdout.matchAll(/\| (TLC, )?1 worker, with `(.*)` \| \d/g)].map(([, by = "", kind]) => by + kind);
    const kinds = ["step invariant", "reachable", "always possible", "property", "until", "refines"];
    expect(timed).toEqual([...kinds, "TLC, step invariant", "TLC, refines"]);
    expect(stdout).toContain("| TLC, 1 worker, with `property` | Error: Temporal properties were violated. |");
    expect(readFileSync(join(folder, "java.log"), "utf8")).toContain(
      "CONSTANT N = 3\nSPECIFICATION Spec\nINVARIANT Exclusive\nPROPERTY Mutex\n",
    );
  });

  it("gives the ratios of the pairs, and the geometric mean of those that finished", async () => {
    const { pairsTable }: { pairsTable: (results: object[]) => string } = await import(
      new URL("../../bench/examples.mjs", import.meta.url).href
    );
    const used = (processor: number, memory: number) => ({ processor, allProcessor: [processor], memory });
    const pair = (name: string, tlc: object) => ({
      model: { name, group: "safety", states: 1000 },
      outcomes: [used(2, 1e8), tlc],
    });
    const text = pairsTable([pair("a", used(4, 5e8)), pair("b", used(16, 1e9)), pair("c", { skipped: "no result" })]);
    expect(text).toContain("| a | 1,000 | 2.00 | 4.00 | 2.0 | 100 | 500 | 5.0 |");
    expect(text).toContain("| c | 1,000 | 2.00 | no result |  | 100 |  |  |");
    expect(text).toContain("Geometric mean of 2 of 9 safety models: 4.0 ×. The lowest is 2.0 ×.");
  });

  it("measures an industrial model on a patched copy of its clone", async () => {
    builtCommand();
    const { industrial, runIndustrial, industrialTables } = await import(
      new URL("../../bench/industrial.mjs", import.meta.url).href
    );
    const clone = mkdtempSync(join(tmpdir(), "everystep-"));
    onTestFinished(() => rmSync(clone, { recursive: true }));
    const raft = { ...industrial[0], constants: { MessageLimit: 3, Kinds: 2 }, states: 15 };
    const folder = join(clone, raft.folder);
    const config = "CONSTANT Kinds = 9\nINIT Init\nNEXT Next";
    const module = `---- MODULE Raft ----
      EXTENDS Naturals, Sequences, FiniteSets
      CONSTANT Kinds
      VARIABLE messages
      Init == messages = <<>>
      Next == \\E kind \\in 1..Kinds : messages' = Append(messages, kind)
      ====`;
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "Raft.tla"), module);
    writeFileSync(join(folder, "Raft.cfg"), config);
    const tables = async (model: object): Promise<string> =>
      industrialTables([{ model, outcomes: await runIndustrial(model, { root, clone }, 1, () => {}) }]);
    const text = await tables(raft);
    expect(text.match(/`.*(?= \| 15 \|)/g)).toEqual(["`tlc`", "`check`", "`check`, 2 workers"]);
    expect(text).toContain("Geometric mean of 1 of 5 models, 2 workers against 1, by the clock: ");
    expect(await tables({ ...raft, group: "memory", command: "tlc", mebibytes: 1024, states: undefined })).toMatch(
      /`tlc`, 1024 MiB \| 15 \|.* \| 0\.\d\d \| \d+\.\d\d \|\n.*`tlc` \| 15 \|/,
    );
    const pair = { ...raft, group: "cores", workers: [1, 2], shown: ["clock"] };
    expect(await tables({ ...pair, maxStates: 12, states: 12 })).toMatch(
      /2 workers against 1 worker \| times as fast, by the clock \| \S+ \|/,
    );
    expect(await tables({ ...raft, group: "application" })).toMatch(/\| 15 \| \d+\.\d\d \| needs --tlc \|/);
    const held = {
      model: { ...raft, group: "held-out" },
      outcomes: [2, 9].map((processor) => ({ processor, allProcessor: [processor] })),
    };
    expect(industrialTables([held])).toContain("1 of 8 held-out models: 4.5 ×. The lowest is 4.5 ×.");
    const walks = { ...raft, group: "simulation", walks: 2 };
    const outcomes = await runIndustrial(walks, { root, clone }, 1, () => {});
    expect(outcomes).toMatchObject([{ walked: 6 }, { walked: 12 }]);
    const timed = [1, 2, 4, 8].map((processor, at) => ({ ...outcomes[at % 2], processor }));
    expect(industrialTables([{ model: walks, outcomes: timed }])).toContain("| 6 | 6 | 4.0 |");
    expect(readFileSync(join(folder, "Raft.cfg"), "utf8")).toBe(config);
  });

  it("gives each size of the set-aside models its own mean", async () => {
    const { industrial, industrialTables } = await import(new URL("../../bench/industrial.mjs", import.meta.url).href);
    const models: { name: string }[] = industrial.filter(({ name }: { name: string }) => name.startsWith("JGroups "));
    expect(models).toMatchObject([
      { name: "JGroups set-aside 3 s", constants: { ADD: 2, N: 4 } },
      { name: "JGroups set-aside 15 s", constants: { ADD: 2, N: 7 } },
      { name: "JGroups set-aside 2 min", constants: { ADD: 2, N: 8 } },
    ]);
    const results = models.map((model, at) => ({
      model,
      outcomes: [1, at + 2].map((processor) => ({ processor, allProcessor: [processor] })),
    }));
    expect(industrialTables(results).match(/set-aside [\w ]+ models: .*/g)).toEqual([
      "set-aside 3 s models: 2.0 ×. The lowest is 2.0 ×.",
      "set-aside 15 s models: 3.0 ×. The lowest is 3.0 ×.",
      "set-aside 2 min models: 4.0 ×. The lowest is 4.0 ×.",
    ]);
  });

  it("finds the heavy modules without a clone", async () => {
    const { heavy } = await import(new URL("../../bench/heavy.mjs", import.meta.url).href);
    const { inFolderOf, missingSource } = await import(
      new URL("../../bench/industrial-models.mjs", import.meta.url).href
    );
    expect(missingSource("nowhere", heavy.models)).toBeUndefined();
    const check = (cwd: string) => run(process.execPath, [builtCommand(), "check", "Strings.tla"], { cwd });
    const { stdout } = await inFolderOf({ ...heavy.models[0], constants: { N: 3 } }, "nowhere", check);
    expect(stdout).toMatch(/^3 states/m);
  });

  it("stops if two runs differ on a model without known counts", async () => {
    const finding = (states: number) => ({ name: "a", run: async () => ({ counts: { states }, seconds: 1 }) });
    await expect(inTurns({}, [finding(1), finding(2)], 1, () => {})).rejects.toThrow("2 states, and there are 1");
  });

  it("has a TLA+ version of every model", async () => {
    const { models }: { models: { spec: string }[] } = await import(
      new URL("../../bench/models.mjs", import.meta.url).href
    );
    const modules = models.map(({ spec }) =>
      spec.endsWith(".tla") ? spec : `bench/peers/${basename(spec, ".steps")}.tla`,
    );
    expect(modules.filter((path) => !existsSync(join(root, path)))).toEqual([]);
  });

  it("says what there is when asked for another", () => {
    const { status, stderr } = run(process.execPath, ["bench/main.mjs", "--only", "nothing"], { cwd: root });
    expect(status).toBe(2);
    expect(stderr).toContain("no such model; there are dij N = 3; dij N = 4;");
  });
});

describe("the benchmark of the language service", () => {
  it("measures each request, also in a text with errors", () => {
    builtCommand();
    const { stdout, stderr } = run(process.execPath, [...SHORT_RUN_FLAGS, "bench/editor.mjs", "--quick"], {
      cwd: root,
    });
    const rows = [...stdout.matchAll(/^\| \d+ \| (\w+) \| \d+ ms \| \d+ ms \| \d+ ms \|$/gm)];
    expect([stderr, rows.map(([, text]) => text)]).toEqual(["", ["correct", "broken", "correct", "broken"]]);
  });
});
