import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { builtCommand, everystep, preloading, run } from "../../support/command.js";
import {
  COUNTING_CLOCK,
  EARLY_PROGRESS,
  IMPATIENT_SUPERVISOR,
  PATIENT_SUPERVISOR,
  stuckAfter,
  together,
  usePatientSupervisor,
} from "../../support/command-clock.js";
import { folderWith, light, long } from "../specs.js";

/** The command running on its own; ended with the test. */
function start(args: readonly string[], cwd: string, variables: Record<string, string> = {}): ChildProcess {
  const env = { ...process.env, NO_COLOR: "1", ...variables };
  const child = spawn(process.execPath, [builtCommand(), ...args], { cwd, env });
  onTestFinished(() => void child.kill("SIGKILL"));
  return child;
}

function textOf(stream: NodeJS.ReadableStream | null): () => string {
  let text = "";
  stream?.setEncoding("utf8").on("data", (chunk: string) => {
    text += chunk;
  });
  return () => text;
}

/** Waits until the command has written something like this to standard error. */
async function shows(stderr: () => string, wanted: string): Promise<void> {
  while (!stderr().includes(wanted)) await new Promise((resolve) => setTimeout(resolve, 50));
}

const pause = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds));

/** A part of the progress line of a search. The line about initial states, which a slow start shows, lacks it. */
const SEARCHING = ", depth ";

/** Writes a line to standard error whenever the check of a model begins. */
const SHOW_BEGINNINGS = `process.on("worker", (worker) =>
  worker.on("message", ({ kind }) => kind === "begun" && console.error(kind)));`;

/** Each computes for minutes without a turn for anything else. */
const busy = {
  "finding initial states": "spec S\nvar f: 1..16 -> 0..3 = any\ninvariant I: f[1] >= 0\n",
  "taking the steps of one state": `spec S
const N: set of 1..24 = 1..24
var x: set of 1..24 = {}
action A { pick s in powerset(N) { x := s } }
invariant I: size(x) >= 0
`,
  "evaluating one claim": `spec S
var n: 0..1 = 0
action A { n := 1 - n }
invariant I: forall a, b, c, d, e in 1..200: a + b + c + d + e + n > 0
`,
};

describe("the first signal", () => {
  it.each(["SIGINT", "SIGTERM"] as const)("%s ends a search with what is known so far and status 3", async (signal) => {
    const env = together(EARLY_PROGRESS, PATIENT_SUPERVISOR);
    const child = start(["check", "a.steps", "--progress"], folderWith({ "a.steps": long }), env);
    const [stdout, stderr] = [textOf(child.stdout), textOf(child.stderr)];
    await shows(stderr, SEARCHING);
    child.kill(signal);
    const [status] = await once(child, "close");
    expect(status).toBe(3);
    expect(stdout()).toMatch(/\nIncomplete: interrupted after [\d.]+ m?s, at [\d,]+ states and depth \d+\.\n/);
  });

  it.each([
    ["between two steps", "TRUE"],
    [
      "in a long evaluation",
      // The initial state of a later walk prints nothing.
      'x = 0 \\/ TLCGet("duration") < 2 \\/ (PrintT("stuck") /\\ \\A a, b, c \\in 1..9999 : a + b + c + x > 0)',
    ],
  ])("ends `tlc -simulate` %s with its counts and its time", async (_, claim) => {
    const module = `---- MODULE M ----\nEXTENDS Naturals, TLC\nVARIABLE x\nInit == x = 0\nNext == x' = 1 - x\nI == ${claim}\n====`;
    const child = start(
      ["tlc", "-simulate", "M"],
      folderWith({ "M.tla": module, "M.cfg": "INIT Init NEXT Next INVARIANT I" }),
    );
    const stdout = textOf(child.stdout);
    await shows(stdout, claim === "TRUE" ? "Progress: " : "stuck");
    child.kill("SIGINT");
    expect((await once(child, "close"))[0]).toBe(255);
    expect(stdout()).toMatch(/The number of states generated: [1-9].*Finished in (?!00s)/s);
  });

  it("ends what has no time to listen, too, with a report", async () => {
    const sooner = "const start = setInterval; globalThis.setInterval = (act, delay) => start(act, delay / 4);";
    const env = preloading("supervisor", sooner);
    const runs = Object.entries(busy).map(async ([what, spec]) => {
      const child = start(["check", "a.steps", "--format", "json", "--progress"], folderWith({ "a.steps": spec }), env);
      const [stdout, stderr] = [textOf(child.stdout), textOf(child.stderr)];
      await shows(
        stderr,
        what === "taking the steps of one state" ? "branches of A, " : "finding the initial states, ",
      );
      child.kill("SIGINT");
      const [status] = await once(child, "close");
      expect([what, status]).toEqual([what, 3]);
      const { status: verdict, cut, claims } = JSON.parse(stdout());
      expect([verdict, cut]).toEqual(["incomplete", { kind: "interrupted" }]);
      expect(claims).toMatchObject([
        { name: "deadlock", status: "undecided" },
        { name: "I", status: "undecided" },
      ]);
    });
    await Promise.all(runs);
  });

  it("leaves the outcomes of a test that were there", async () => {
    const cwd = folderWith({
      "a.steps": light,
      "b.steps": `${busy["evaluating one claim"]}model m { holds I }\n`,
      "c.steps": light,
    });
    const env = together(IMPATIENT_SUPERVISOR, preloading("supervisor", SHOW_BEGINNINGS));
    const child = start(["test", "a.steps", "b.steps", "c.steps", "--junit", "out.xml"], cwd, env);
    const stdout = textOf(child.stdout);
    await shows(textOf(child.stderr), "begun\n".repeat(3));
    child.kill("SIGTERM");
    const [status] = await once(child, "close");
    expect(status).toBe(3);
    expect(stdout()).toMatch(/✓ a\.steps +one .*\n✓ a\.steps +two .*\n✗ b\.steps +m .*\n.*interrupted/);
    expect(stdout()).toContain("2 passed, 1 failed, 2 not run");
    expect(readFileSync(join(cwd, "out.xml"), "utf8").match(/<skipped message="not run/g)).toHaveLength(2);
  });

  it("SIGHUP is nothing to a command that prints elsewhere than to a terminal", async () => {
    const clock = `const { existsSync } = require("node:fs");
      const now = performance.now.bind(performance);
      performance.now = () => now() + (existsSync("late") ? 600_000 : 0);`;
    const cwd = folderWith({ "a.steps": long });
    const env = together(EARLY_PROGRESS, PATIENT_SUPERVISOR, preloading("command", clock));
    const child = start(["check", "a.steps", "--time", "10m", "--progress", "--workers", "1"], cwd, env);
    const [stdout, stderr] = [textOf(child.stdout), textOf(child.stderr)];
    await shows(stderr, SEARCHING);
    const closed = once(child, "close");
    child.kill("SIGHUP");
    await pause(1000);
    writeFileSync(join(cwd, "late"), "");
    expect(await closed).toEqual([3, null]);
    expect(stdout()).toContain("Incomplete: cut off after 10 min");
  });
});

describe("a search for a crash caveat that is stuck in one state", () => {
  const spec = `spec S
var n: int = 1
process P { a: n := 1000 * n  on crash { goto a } }
invariant I: forall a, b in 1..n: a + b > 0
model m { holds I }
`;
  const unknown = "It is not known whether a crash after the last statement would break I";

  it("ends at a signal, and the verdict stays", async () => {
    const env = preloading("supervisor", SHOW_BEGINNINGS.replace("begun", "provisional"));
    const child = start(["check", "a.steps"], folderWith({ "a.steps": spec }), env);
    const stdout = textOf(child.stdout);
    await shows(textOf(child.stderr), "provisional");
    await pause(500);
    child.kill("SIGINT");
    expect(await once(child, "close")).toEqual([0, null]);
    expect(stdout()).toContain(`Holds: every reachable state was visited. ${unknown}`);
  });

  it("ends at the time limit, and a test goes on", () => {
    const cwd = folderWith({ "a.steps": spec, "b.steps": light });
    const env = stuckAfter("provisional", 1);
    const { status, stdout } = everystep(["test", "a.steps", "b.steps", "--time", "4s"], { cwd, env });
    expect(stdout).toContain(unknown);
    expect([status, stdout]).toEqual([0, expect.stringContaining("3 passed")]);
  });
});

it("a terminal that closes ends a search with a checkpoint and status 3", async (context) => {
  const hasTerminals = run("sh", ["-c", "script --version | grep util-linux"]).status === 0;
  if (!hasTerminals) context.skip("there is no `script` of util-linux, which makes a terminal");
  usePatientSupervisor();
  const cwd = folderWith({ "a.steps": long });
  const check = `"${process.execPath}" "${builtCommand()}" check a.steps --checkpoint a.saved --memory 512m`;
  const terminal = spawn("script", ["-qec", `(trap "" HUP; ${check}; echo $? > ended); true`, "/dev/null"], { cwd });
  const stdout = textOf(terminal.stdout);
  while (!stdout().includes(SEARCHING)) await pause(50);
  terminal.kill("SIGKILL");
  while (!existsSync(join(cwd, "ended")) || readFileSync(join(cwd, "ended"), "utf8") === "") await pause(50);
  expect(readFileSync(join(cwd, "ended"), "utf8")).toBe("3\n");
  expect(everystep(["check", "--resume", "a.saved", "--time", "1ms"], { cwd }).status).toBe(3);
});

/*
 * Where a check can be when a signal comes. Each spec makes its phase long, and standard error shows when it has begun.
 */
const phases = {
  "the search": { spec: long, begun: / states, /, clock: PATIENT_SUPERVISOR },
  "the graph, the property or its counterexample": {
    spec: `spec Ring
var x: 0..150000 = 0
fair action Up { when x < 150000  x := x + 1 }
fair action Back { when x == 150000  x := 0 }
property P: eventually x > 150000
`,
    begun: /150,001 states, checking liveness, /,
    clock: {},
  },
  "the explanation of a violation": {
    // The interpreter replays the last step, and takes far longer than compiled code to go through the pairs.
    spec: `spec Late
var x: 0..400 = 0
var y: 0..6 = 0
action Up {
  when x < 400
  x := x + 1
  if x == 400 { for a in 1..5000 { for b in 1..5000 { y := (y + a + b) mod 7 } } }
}
done when x == 400
invariant I: x < 400
`,
    begun: /Fails: I\. Replaying the trace/,
    // By this clock, the search lasts until its first checkpoint.
    clock: together(COUNTING_CLOCK, IMPATIENT_SUPERVISOR),
  },
};

it("SIGTERM ends the reading of a long spec", async () => {
  const actions = Array.from({ length: 12_000 }, (_, at) => `action A${at} { when x == ${at % 3}  x := x + 1 }\n`);
  const cwd = folderWith({ "a.steps": `spec Many\nvar x: 0..3 = 0\n${actions.join("")}` });
  const env = together(EARLY_PROGRESS, IMPATIENT_SUPERVISOR);
  const child = start(["check", "a.steps", "--progress", "--out", "a.run"], cwd, env);
  const [stdout, stderr] = [textOf(child.stdout), textOf(child.stderr)];
  await shows(stderr, "a.steps, ");
  child.kill("SIGTERM");
  expect(await once(child, "close")).toEqual([3, null]);
  expect(stdout() + stderr()).toContain("Interrupted before the search began, so there is no result.");
  expect(existsSync(join(cwd, "a.run"))).toBe(false);
});

describe.each(Object.entries(phases))("during %s", (_, { spec, begun, clock }) => {
  it.each(["SIGINT", "SIGTERM"] as const)("%s reports and leaves whole files", async (signal) => {
    const cwd = folderWith({ "a.steps": spec });
    const files = ["--out", "a.run", "--checkpoint", "a.saved", "--every", "20ms"];
    const env = together(EARLY_PROGRESS, clock);
    const child = start(["check", "a.steps", "--format", "json", "--progress", ...files], cwd, env);
    const closed = once(child, "close");
    const [stdout, stderr] = [textOf(child.stdout), textOf(child.stderr)];
    const isReady = () => begun.test(stderr()) && existsSync(join(cwd, "a.saved"));
    while (child.exitCode === null && !isReady()) await pause(50);
    // Without a terminal that closes, the command goes on.
    child.kill("SIGHUP");
    await pause(200);
    child.kill(signal);
    const hasFailed = begun.test("Fails: I. Replaying the trace");
    const [code, status, verdict] = hasFailed
      ? [1, "fails", "Fails: I."]
      : [3, "incomplete", "Incomplete: interrupted"];
    expect(await closed).toEqual([code, null]);
    expect(JSON.parse(stdout())).toMatchObject({ status, cut: { kind: "interrupted" } });
    expect(everystep(["trace", "a.run"], { cwd }).stdout).toContain(verdict);
    if (hasFailed) {
      const decided = start(["check", "--resume", "a.saved", "--progress"], cwd, env);
      await shows(textOf(decided.stderr), "Fails: I. Replaying the trace");
      decided.kill("SIGINT");
      expect(await once(decided, "close")).toEqual([1, null]);
      return;
    }
    const resumed = everystep(["check", "--resume", "a.saved", "--time", "1ms"], { cwd });
    expect([resumed.status, resumed.stdout]).toEqual([3, expect.stringContaining("Incomplete: cut off after 0.001 s")]);
  });
});

describe("the second signal", () => {
  /** Repeats the first SIGINT once it is handled. By the supervisor's clock, exactly this time lies between the two. */
  function repeatedAfter(milliseconds: number): Record<string, string> {
    const script = `let now = 0;
      process.uptime = () => now / 1000;
      process.once("SIGINT", () => setImmediate(() => {
        now += ${milliseconds};
        process.kill(process.pid, "SIGINT");
      }));`;
    return together(EARLY_PROGRESS, PATIENT_SUPERVISOR, preloading("supervisor", script));
  }

  it("ends the process at once", async () => {
    const spec = busy["evaluating one claim"];
    const child = start(["check", "a.steps", "--progress"], folderWith({ "a.steps": spec }), repeatedAfter(200));
    await shows(textOf(child.stderr), "finding the initial states, ");
    child.kill("SIGINT");
    expect(await once(child, "close")).toEqual([null, "SIGINT"]);
  });

  it("is the first, if npx has sent it twice", async () => {
    const child = start(["check", "a.steps", "--progress"], folderWith({ "a.steps": long }), repeatedAfter(50));
    const stderr = textOf(child.stderr);
    await shows(stderr, SEARCHING);
    child.kill("SIGINT");
    expect(await once(child, "close")).toEqual([3, null]);
  });
});

describe("a limit of time", () => {
  it.each(["300ms", "1s"])("of %s ends one long evaluation", (time) => {
    const cwd = folderWith({ "a.steps": busy["evaluating one claim"] });
    const { status, stdout } = everystep(["check", "a.steps", "--time", time], { cwd });
    expect(status).toBe(3);
    expect(stdout).toMatch(/Incomplete: cut off after (0\.3|1) s/);
  });

  it("ends a check with one report, also if saving the run takes longer", (context) => {
    const cwd = folderWith({ "a.steps": long });
    if (run("mkfifo", ["pipe"], { cwd }).status !== 0) context.skip("no pipe can be made");
    const check = [process.execPath, builtCommand(), "check", "a.steps", "--time", "10ms", "--out", "pipe"];
    const { status, stdout } = run("sh", ["-c", '(sleep 5; cat pipe > got) & "$@"', "sh", ...check], { cwd });
    expect(stdout.match(/^Incomplete/gm)).toHaveLength(1);
    expect(status).toBe(3);
  });

  it("fails the models of a test that reach it, and the others run", () => {
    const stuck = `${busy["evaluating one claim"]}model m { holds I }\n`;
    const slow = `${long}model m { holds Low }\n`;
    const cwd = folderWith({ "a.steps": light, "b.steps": stuck, "c.steps": slow, "d.steps": stuck, "e.steps": light });
    const { status, stdout } = everystep(["test", ".", "--time", "2s"], { cwd, env: stuckAfter("begun", 3, 5) });
    const failed = (name: string, sought: string) =>
      String.raw`✗ ${name}\.steps m.*\n {4}not decided within 2 s\n {4}still searching for ${sought}\n`;
    const both = "a deadlock and a violation of I";
    // The spec in the middle has `done when true`.
    const all = [failed("b", both), failed("c", "a violation of Low"), failed("d", both)];
    expect(stdout).toMatch(new RegExp(`${all.join("")}✓ e\\.steps one`));
    expect(stdout).toContain("\n4 passed, 3 failed\n");
    expect(status).toBe(1);
  });

  it.each([
    ["Init", true],
    ["Next", false],
  ])("says whether it was listing initial states, if %s finds no state", (name, isAmongInitial) => {
    const never = String.raw`\E a, b, c, d \in 1..5000 : x = a + b + c + d /\ x < 0`;
    const units = name === "Init" ? `Init == ${never}\nNext == x' = x` : `Init == x = 0\nNext == x' = x /\\ ${never}`;
    const cwd = folderWith({ "M.tla": `---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\n${units}\n====` });
    const env = stuckAfter("begun", 1);
    const { status, stdout, stderr } = everystep(["check", "M.tla", "--time", "4s"], { cwd, env });
    const said = [stdout.includes("while listing the initial states"), (stdout + stderr).includes("--hunt")];
    expect([status, ...said]).toEqual([3, isAmongInitial, !isAmongInitial]);
  });

  it("reports on a spec from a pipe, and repeats no warning", () => {
    const cwd = folderWith({ "a.steps": `${busy["evaluating one claim"]}var unread: 0..1 = 0\n` });
    const check = [process.execPath, builtCommand(), "check", "/dev/stdin", "--time", "300ms"];
    const env = IMPATIENT_SUPERVISOR;
    const { status, stdout, stderr } = run("sh", ["-c", 'cat a.steps | "$@"', "sh", ...check], { cwd, env });
    expect(stdout).toContain("Incomplete: cut off after 0.3 s");
    expect(stderr.match(/^warning/gm)).toHaveLength(1);
    expect(status).toBe(3);
  });
});

describe("memory that runs out before the search", () => {
  it("is no interruption", () => {
    const env = { NODE_OPTIONS: "--max-old-space-size=8" };
    const { status, stderr } = everystep(["check", "a.steps"], { cwd: folderWith({ "a.steps": light }), env });
    expect(stderr).toContain("error: the system does not give this process more memory");
    expect(status).toBe(3);
  });
});

describe("a reader that goes away", () => {
  it("is no error", async () => {
    const child = start(["check", "a.steps"], folderWith({ "a.steps": light }));
    const stderr = textOf(child.stderr);
    child.stdout?.destroy();
    const [status] = await once(child, "close");
    expect(stderr()).toBe("");
    expect(status).toBe(0);
  });
});
