import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, linkSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import type { GradeRow } from "../../../src/cli/pool/grade-report.js";
import { builtCommand, everystep, preloading, run } from "../../support/command.js";
import { usePreload } from "../../support/command-clock.js";
import { temporaryFolder } from "../../support/files.js";

const LAB = `spec Park

const Places = 2
var cars: int = 0
var tickets: int = 0

// @answer
def mayEnter = cars < Places
// @answer
// @start 0
def nextTicket = 0

action Enter { when mayEnter  cars := cars + 1  tickets := nextTicket }
action Leave { when cars > 0  cars := cars - 1 }
action Stamp(n in 0..9) { when tickets > 0 and tickets < 100000000  tickets := 10 * tickets + n }

invariant Fits: cars <= Places

model lab { holds Fits }
// @hidden
model secret with Places = 1 { holds Fits }
`;

const answer = (mayEnter: string, nextTicket = "0"): string =>
  `def mayEnter = ${mayEnter}\ndef nextTicket = ${nextTicket}\n`;
const RIGHT = answer("Places > cars");
const WRONG = answer("cars < 2");
/** Has hundreds of millions of states. */
const GROWING = answer("cars < Places", "1");
/** Spends hours in one evaluation. */
const ENDLESS = answer("cars < Places and forall a in 0..9999, b in 0..9999, c in 0..9999: a + b + c + cars >= 0");

/** In a process of the pool, time passes only while a model is checked with the answer `1.steps`. */
const CLOCK_OF_FIRST_ANSWER = `let [isFirst, isTimed] = [false, false];
  const { cpuUsage } = process;
  process.cpuUsage = (start) => (isTimed || !start ? cpuUsage(start) : { user: 0, system: 0 });
  process.on("worker", (worker) => {
    process.on("message", (request) => ([isFirst, isTimed] = [JSON.stringify(request).includes("1.steps"), false]));
    worker.on("message", ({ kind }) => (isTimed ||= isFirst && kind === "stage"));
  });`;

/** In a process of the pool, the heap is full in the case `Places = 7` of an answer, unless that case is skipped. */
const FULL_IN_FIRST_CASE = `let isTried = false;
  process.on("worker", (worker) => {
    process.on("message", ({ value }) => (isTried = /^\\d/.test(value?.answer?.file) && !value.costly));
    worker.on("message", ({ stage }) => {
      if (isTried && stage?.text.includes("Places = 7"))
        process.nextTick(() => worker.emit("error", { code: "ERR_WORKER_OUT_OF_MEMORY" }));
    });
  });`;

/** Returns a folder with the lab and some files. A name that ends in a slash is an empty folder. */
function folderWith(files: Readonly<Record<string, string | Buffer>>): string {
  const cwd = temporaryFolder();
  for (const [name, content] of Object.entries({ "park.steps": LAB, ...files })) {
    mkdirSync(join(cwd, name.endsWith("/") ? name : dirname(name)), { recursive: true });
    if (!name.endsWith("/")) writeFileSync(join(cwd, name), content);
  }
  return cwd;
}

const grade = (cwd: string, ...args: string[]) =>
  everystep(["grade", "park.steps", "--workers", "1", ...args], { cwd });

function rowsOf(cwd: string, ...args: string[]): Record<string, string> {
  const { answers }: { answers: GradeRow[] } = JSON.parse(grade(cwd, ...args, "--format", "json").stdout);
  return Object.fromEntries(answers.map(({ name, status, cause }) => [name, `${status} ${cause}`.trim()]));
}

describe("everystep grade", () => {
  it("gives each folder of a class a row, whatever is in it", () => {
    const cwd = folderWith({
      "class/README.md": "not a student",
      "class/.git/park.steps": RIGHT,
      "class/right/park.steps": RIGHT,
      "class/right/other.steps": WRONG,
      "class/windows/park.steps": Buffer.from(`\ufeff${RIGHT.replaceAll("\n", "\r\n")}`, "utf16le"),
      "class/wrong/park.steps": WRONG,
      "class/invalid/park.steps": "def mayEnter = true\n",
      "class/empty/": "",
      "class/other/other.steps": RIGHT,
      "class/suffix/park.steps.txt": RIGHT,
      "class/case/Park.steps": RIGHT,
      "class/nested/lab/park.steps": RIGHT,
      "class/binary/park.steps": Buffer.from([80, 75, 3, 4, 0]),
      "class/huge/park.steps": Buffer.alloc(2 ** 22 + 1, " "),
      "class/inside/final.steps": RIGHT,
      "class/outside/": "",
      "class/dangling/": "",
      "class/hard/": "",
      "class/pipe/": "",
    });
    symlinkSync("final.steps", join(cwd, "class/inside/park.steps"));
    symlinkSync("../../park.steps", join(cwd, "class/outside/park.steps"));
    symlinkSync("gone.steps", join(cwd, "class/dangling/park.steps"));
    symlinkSync("right", join(cwd, "class/twin"));
    linkSync(join(cwd, "park.steps"), join(cwd, "class/hard/park.steps"));
    run("mkfifo", ["class/pipe/park.steps"], { cwd });
    expect(rowsOf(cwd, "class")).toEqual({
      right: "right",
      windows: "right",
      inside: "right",
      wrong: "wrong `Fits` fails",
      invalid: expect.stringMatching(/^invalid .*nextTicket/),
      empty: "missing the folder is empty",
      other: "missing there is no `park.steps`, only `other.steps`",
      suffix: "misnamed found `park.steps.txt` instead of `park.steps`",
      case: "misnamed found `Park.steps` instead of `park.steps`",
      nested: "misnamed found `lab/park.steps` instead of `park.steps`",
      binary: "unreadable `park.steps` is not a text file: it contains NUL bytes",
      huge: expect.stringMatching(/^unreadable `park.steps` is too large/),
      outside: "unreadable `park.steps` is a symbolic link that leads out of its folder",
      dangling: "unreadable `park.steps` is a symbolic link that leads to no file",
      twin: "unreadable the student's folder is a symbolic link",
      hard: "unreadable `park.steps` is a link to the lab",
      pipe: "unreadable `park.steps` is not a regular file",
    });
  });

  it("takes each of several paths as one student", () => {
    const cwd = folderWith({ "a/ada/mine.steps": RIGHT, "b/ada/mine.steps": WRONG, "ben/x.steps": RIGHT });
    expect(rowsOf(cwd, "a/ada", "b/ada/mine.steps", "ben", "absent", "--name", "mine.steps")).toEqual({
      "a/ada/mine.steps": "right",
      "b/ada/mine.steps": "wrong `Fits` fails",
      ben: "missing there is no `mine.steps`, only `x.steps`",
      absent: "missing there is no such file or folder",
    });
  });

  it("writes a folder of files as CSV in which names stay text, and prints the table", () => {
    const cwd = folderWith({
      "class/=A1.steps": RIGHT,
      "class/007.steps": LAB.replace("cars <= Places", "true"),
      "class/1e5.steps": WRONG,
      "class/\u001b[2J.txt": RIGHT,
      "class/grades.csv": "name,score,status,model,cause,ignored,file\n",
    });
    symlinkSync("=A1.steps", join(cwd, "class/copy.steps"));
    const { status, stdout } = grade(cwd, "class", "--format", "csv", "--output", "class/grades.csv");
    expect(status).toBe(1);
    expect(stdout).toMatch(/^✓ 007 +right +ignored changes to .*invariant Fits$/m);
    expect(stdout).toContain("\n2 right, 1 wrong, 1 misnamed, 1 unreadable\n");
    expect(stdout).not.toContain("\u001b");
    const lines = readFileSync(join(cwd, "class/grades.csv"), "utf8").trimEnd().split("\n");
    expect(lines.map((line) => line.split(",", 4).join()).sort()).toEqual([
      "'007,1,right,",
      "'1e5,0,wrong,secret",
      "'=A1,1,right,",
      "copy,0,unreadable,",
      "name,score,status,model",
      "␛[2J.txt,0,misnamed,",
    ]);
  });

  it("goes on after an answer that exceeds a limit", () => {
    const cwd = folderWith({ "1.steps": ENDLESS, "2.steps": RIGHT, "3.steps": GROWING });
    usePreload(preloading("supervisor", CLOCK_OF_FIRST_ANSWER));
    expect(rowsOf(cwd, "1.steps", "2.steps", "--time", "1.5s")).toEqual({
      1: "limit not decided within 1.5 s of processor time in the model `lab`",
      2: "right",
    });
    expect(rowsOf(cwd, "3.steps", "2.steps", "--time", "1m", "--memory", "170m")).toEqual({
      3: expect.stringMatching(/^limit .*memory/),
      2: "right",
    });
  });

  it("does not call an answer right if the machine has ended a case of a test", () => {
    const test = [7, 9].map((n) => `// @test\n// @each Places in {${n}}\ndef Free${n} { assert mayEnter }\n`).join("");
    const wrongAtNine = answer("cars < Places and Places != 9");
    const cwd = folderWith({ "park.steps": LAB + test, "1.steps": RIGHT, "2.steps": wrongAtNine });
    usePreload(preloading("supervisor", FULL_IN_FIRST_CASE));
    expect(rowsOf(cwd, "1.steps", "2.steps", "--time", "1m")).toEqual({
      1: expect.stringMatching(/^limit .*memory in the test `Free7` with Places = 7/),
      2: expect.stringMatching(/^wrong .*Places = 9/),
    });
  });

  it("reports the trace for a single answer, and errors with --hints", () => {
    const cwd = folderWith({ "ada/park.steps": WRONG, "a<b.steps": answer("cars <") });
    const [row] = JSON.parse(grade(cwd, "ada", "--format", "json").stdout).answers;
    expect(row).toMatchObject({ name: "ada", model: "secret", hint: { kind: "allows" } });
    expect(row.hint.result.claims[0].trace.states).toHaveLength(3);
    const { stdout } = grade(cwd, "ada", "a<b.steps", "--hints", "--format", "junit");
    expect(stdout).toContain('tests="2" failures="2"');
    expect(stdout).toContain("cars := 2");
    expect(stdout).toMatch(/<testcase name="a&#60;b".*\n.*message="invalid: .*\nerror E/);
  });

  it("writes a handout with which a student checks an answer", () => {
    const cwd = folderWith({ "ada/": "" });
    expect(everystep(["grade", "park.steps", "--handout", "-o", "ada/park.steps"], { cwd }).status).toBe(0);
    const handout = readFileSync(join(cwd, "ada/park.steps"), "utf8");
    expect(handout).not.toMatch(/secret|cars < Places/);
    writeFileSync(join(cwd, "ada/park.steps"), handout.replace("mayEnter = true", "mayEnter = cars < 2"));
    expect(grade(join(cwd, "ada"))).toMatchObject({ status: 0, stdout: "✓ park  right\n" });
  });

  it.each([
    ["--handout -o park.steps", "E0712"],
    ["--handout -o ada.txt", "E0712"],
    ["ada.txt -o ada.txt", "E0710"],
    ["ada.txt -o park.steps", "E0710"],
    ["--handout ada.txt", "takes no answers"],
    ["empty", "E0821"],
    ["absent", "E0821"],
  ])("refuses `%s`, and changes no file", (args, error) => {
    const cwd = folderWith({ "ada.txt": RIGHT, "empty/": "" });
    const { status, stderr } = everystep(["grade", "park.steps", ...args.split(" ")], { cwd });
    expect([status, stderr]).toEqual([2, expect.stringContaining(error)]);
    expect(["park.steps", "ada.txt"].map((name) => readFileSync(join(cwd, name), "utf8"))).toEqual([LAB, RIGHT]);
  });

  it("grades no answer if the solution fails", () => {
    const cwd = folderWith({ "park.steps": LAB.replace("cars < Places", "cars < 2"), "ada.steps": RIGHT });
    expect(grade(cwd, "ada.steps")).toEqual({
      status: 2,
      stdout: "",
      stderr: expect.stringMatching(/E0820.*`Fits` fails\n.*--model secret/),
    });
  });

  it("checks only the lab without answers, and warns if its start is right", () => {
    const cwd = folderWith({ "park.steps": LAB.replace("// @answer", "// @answer\n// @start Places > cars") });
    expect(grade(cwd)).toEqual({
      status: 0,
      stdout: expect.stringContaining("only the lab was checked"),
      stderr: expect.stringContaining("the unchanged handout is already a right answer"),
    });
  });
});

describe.runIf(existsSync(`/proc/self/task/${process.pid}/children`))("a process of the pool", () => {
  /** Starts to grade an endless answer between two right ones. Returns when the first has its row. */
  async function startEndless() {
    const cwd = folderWith({ "1.steps": RIGHT, "2.steps": ENDLESS, "3.steps": RIGHT });
    const args = ["grade", "park.steps", "1.steps", "2.steps", "3.steps", "--workers", "1", "--time", "1h"];
    const command = spawn(process.execPath, [builtCommand(), ...args], { cwd, env: { ...process.env, NO_COLOR: "1" } });
    onTestFinished(() => void command.kill("SIGKILL"));
    const chunks: string[] = [];
    command.stdout.setEncoding("utf8").on("data", (text: string) => chunks.push(text));
    await once(command.stdout, "data");
    const child = () => Number(readFileSync(`/proc/${command.pid}/task/${command.pid}/children`, "utf8"));
    return { command, child, chunks };
  }

  /** A process that has ended stays a zombie until its new parent collects it. */
  const isRunning = (pid: number): boolean => /^State:\s+[^Z\s]/m.test(run("cat", [`/proc/${pid}/status`]).stdout);

  it.each([
    ["SIGINT", 3],
    ["SIGKILL", null],
  ] as const)("ends if the command gets %s", async (signal, status) => {
    const { command, child } = await startEndless();
    const pid = child();
    expect(isRunning(pid)).toBe(true);
    command.kill(signal);
    expect((await once(command, "exit"))[0]).toBe(status);
    await expect.poll(() => isRunning(pid), { timeout: 360_000 }).toBe(false);
  });

  it("is replaced if it dies, and its job gets one more try", async () => {
    const { command, child, chunks } = await startEndless();
    const killed = new Set<number>();
    while (killed.size < 2) {
      await expect.poll(() => child() > 0 && !killed.has(child()), { timeout: 360_000 }).toBe(true);
      const pid = child();
      killed.add(pid);
      process.kill(pid, "SIGKILL");
    }
    expect((await once(command, "close"))[0]).toBe(1);
    expect(chunks.join("")).toMatch(/^✓ 1 +right\n✗ 2 +crashed +.*SIGKILL\n✓ 3 +right\n/);
  });
});
