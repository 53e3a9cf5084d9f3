import { once } from "node:events";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { beforeEach, describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import type { Untraced } from "../../src/core/verdict/untraced.js";
import { cloneableInputOf, compileAnyFile, compileFile } from "../../src/node/compile-file.js";
import { readSpec } from "../../src/node/files.js";
import type { HuntJob } from "../../src/node/hunt/in-threads.js";
import { compileTlaFile } from "../../src/node/tla-files.js";
import { everystep, needs, root } from "../support/command.js";
import { violations } from "../support/schema.js";
import { clock, files, ROUNDS } from "./hunt.js";
import { folderWith } from "./specs.js";

/** The algorithm adds `step`, and its translation adds `translated`. */
const stale = (step: number, translated: number) => ({
  "P.tla": `---- MODULE P ----
EXTENDS Naturals
(* --algorithm P { variable x = 0; { a: while (TRUE) { x := x + ${step} } } } *)
\\* BEGIN TRANSLATION
VARIABLE x
Init == x = 0
Next == x' = x + ${translated}
\\* END TRANSLATION
Even == x % 2 = 0
====`,
  "P.cfg": "INIT Init NEXT Next INVARIANT Even",
});

let cwd: string;
beforeEach(() => {
  cwd = folderWith(files);
});

const hunt = (line: string, folder = cwd) =>
  everystep(["check", "--hunt", "--workers", "1", "--seed", "0", ...line.split(" ")], { cwd: folder });

describe("check --hunt", () => {
  it("finds a deep bug, and the same trace each time", () => {
    const [first, second] = [1, 2].map(() => hunt(`${ROUNDS} --format json`, root));
    const [one, other] = [first, second].map((each) => ({ ...JSON.parse(each?.stdout ?? ""), seconds: 0 }));
    expect(first?.status).toBe(1);
    expect(one).toMatchObject({ status: "fails", isHunt: true, counts: { states: 0 } });
    expect(one.claims[1]).toMatchObject({ name: "Agreement", finder: "a guided search" });
    expect(other).toEqual(one);
    expect(violations("check", one)).toEqual([]);
  });

  it("draws a seed, with which it repeats", () => {
    const line = ["check", "--hunt", "--workers", "1", "--format", "json", "wide.steps"];
    const run = (...more: string[]) => ({ ...JSON.parse(everystep([...line, ...more], { cwd }).stdout), seconds: 0 });
    const [one, other] = [run(), run()];
    expect([one.status, other.status]).toEqual(["fails", "fails"]);
    expect(other.seed).not.toBe(one.seed);
    expect(run("--seed", `${one.seed}`)).toEqual(one);
    expect(run("--seed", "1").claims).not.toEqual(run("--seed", "2").claims);
  });

  it("goes on after an error with --continue, and reports what all workers find once", () => {
    const folder = folderWith(clock("x < 12 /\\ (x' = x + 1 \\/ x' = x + 0 * <<1, 1>>[x + 1])"));
    const { status, stdout, stderr } = hunt("A.tla --continue --workers 2 --format json", folder);
    const result = JSON.parse(stdout);
    expect([status, result.faults.length, violations("check", result)]).toEqual([1, 1, []]);
    expect(result.claims).toMatchObject([{ status: "fails" }, { name: "Low", status: "fails" }]);
    expect(result.hunt.actions).toEqual([{ name: "Next", steps: result.counts.steps }]);
    expect(stderr.match(/The search goes on/g)).toHaveLength(3);
  });

  it("ends at its time limit", () => {
    const { status, stdout } = hunt("endless.steps --time 0.2s");
    expect(stdout).toContain("the hunt found no violation, and was cut off after 0.2 s.\nThat is no verdict");
    expect(status).toBe(3);
  });

  it("ignores a view, and obeys --max-depth", () => {
    expect(hunt("A.tla")).toMatchObject({ status: 1, stdout: expect.stringContaining("fails after 9 steps") });
    expect(hunt("A.tla --max-depth 9").status).toBe(3);
    expect(hunt("A.tla --max-depth 10").status).toBe(1);
  });

  it("ignores the bounds of a model, and says so", () => {
    expect(hunt("bounded.steps")).toMatchObject({ status: 1, stderr: expect.stringContaining("which a hunt ignores") });
  });

  it("ends at a find in a translation that differs from its algorithm", () => {
    const { status, stdout } = hunt("P.tla", folderWith(stale(2, 1)));
    expect(stdout).toContain("The algorithm in P.tla is undecided; its translation differs, and fails.");
    expect(status).toBe(1);
  });

  it("says how to hunt in the algorithm", () => {
    const folder = folderWith(stale(1, 2));
    expect(hunt("P.tla --time 0.2s", folder).stderr).toContain("`--pluscal algorithm` skips it");
    expect(hunt("P.tla --pluscal algorithm", folder).status).toBe(1);
  });

  it.each(["--bounded", "--checkpoint a", "--resume a", "--max-states 9", "--run a", "--store a"])(
    "refuses %s",
    (option) => {
      const { status, stderr } = everystep(`check --hunt small.steps ${option}`.split(" "), { cwd });
      expect(stderr).toContain(`E0768: a hunt does not support \`${option.split(" ")[0]}\``);
      expect(status).toBe(2);
    },
  );

  it("refuses a module whose steps depend on the search", () => {
    const { status, stderr } = hunt("A.tla", folderWith(clock(`x' = TLCGet("level")`)));
    expect(stderr).toMatch(/E0768.*`TLCGet`.*A\.tla:5:14.*everystep simulate/s);
    expect(status).toBe(2);
  });
});

it.each([
  [".steps", async () => compileFile(join(cwd, "bounded.steps"), { constants: { Top: "7" } }), 8],
  ["TLA+", () => compileTlaFile(join(cwd, "A.tla"), {}, readSpec), 10],
])("a further worker compiles the same model of %s, and sends its find", async (_, compile, states) => {
  needs("library");
  const input = cloneableInputOf(present((await compile()).model));
  const workerData: HuntJob = { input, checksDeadlock: true, options: { seed: 1 } };
  const worker = new Worker(join(root, "dist/node/hunt/thread.js"), { workerData, execArgv: [] });
  const messages: Untraced[] = [];
  worker.on("message", (message) => messages.push(message));
  await once(worker, "exit");
  const [announced, find] = [messages.find((each) => !("status" in each)), messages.at(-1)];
  expect(announced?.claims).toMatchObject([{ name: find?.claims[1]?.name, status: "fails", trace: undefined }]);
  expect(find?.claims[1]?.trace?.states).toHaveLength(states);
});

it.each([
  ["S.steps", { "S.steps": "spec S  var x: 0..2 = 0  action Up { when x < 2  x := x + 1 }" }],
  ["A.tla", clock("x < 2 /\\ x' = x + 1")],
])("a further worker obeys --no-deadlock in %s", async (name, texts) => {
  needs("library");
  const countFinds = async (deadlock: boolean): Promise<number> => {
    const model = present((await compileAnyFile(join(folderWith(texts), name), { deadlock })).model);
    // The time limit only ends a hunt that has nothing to find.
    const options = { seed: 1, ...(!deadlock && { seconds: 0.5 }) };
    const workerData: HuntJob = { input: cloneableInputOf(model), checksDeadlock: !model.isDeadlockAllowed, options };
    const worker = new Worker(join(root, "dist/node/hunt/thread.js"), { workerData, execArgv: [] });
    let finds = 0;
    // The worker first announces a find without its trace.
    worker.on("message", (message) => message.status === "fails" && finds++);
    await once(worker, "exit");
    return finds;
  };
  expect([await countFinds(true), await countFinds(false)]).toEqual([1, 0]);
});
