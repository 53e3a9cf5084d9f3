import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { builtCommand, everystep, preloading, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

/** The first argument selects a function, and the second is the exit status. */
const PARTS = `const parts = { first() { return "in the first part"; }, second() { return "in the second part"; } };
  parts[process.argv[2]]?.();
  if (process.argv.includes("large")) globalThis.kept = Buffer.alloc(2 ** 27, 1);
  process.exitCode = Number(process.argv[3] ?? 0);`;

/** Runs the real script of the thread on a small `command.cjs`. The uptime would depend on the machine. */
function setUp() {
  const cwd = temporaryFolder();
  cpSync(join(dirname(builtCommand()), "command-thread.js"), join(cwd, "thread.cjs"));
  const start = `const { Worker } = require("node:worker_threads");
    new Worker("./thread.cjs", { env: {}, argv: process.argv.slice(2), workerData: { isTerminal: {} } })
      .on("message", ({ text }) => process.stdout.write(text));`;
  const write = (word: string) =>
    writeFileSync(join(cwd, "command.cjs"), `process.uptime = () => 0; process.stdout.write("${word}");${PARTS}`);
  const expectOutput = (stdout: string, ...args: string[]) =>
    expect(run(process.execPath, ["-", ...args], { cwd, input: start })).toEqual({ status: 0, stdout, stderr: "" });
  write("early");
  expectOutput("early");
  const [name = expect.unreachable()] = readdirSync(cwd).filter((each) => each.endsWith(".cache"));
  return { write, expectOutput, cache: join(cwd, name) };
}

test.each<[string, (bytes: Buffer) => Buffer]>([
  ["zeros", (bytes) => bytes.fill(0, 320, 512)],
  ["another table of runs", (bytes) => bytes.fill(1, 0, 8)],
  ["another letter", (bytes) => bytes.fill("w", bytes.indexOf("early"), bytes.indexOf("early") + 1)],
  ["a missing end", (bytes) => bytes.subarray(0, -8)],
  ["two bytes", (bytes) => bytes.subarray(0, 2)],
  ["no bytes", () => Buffer.of()],
])("bytecode with %s is replaced, and then kept", (_, damage) => {
  const { expectOutput, cache } = setUp();
  const damaged = damage(readFileSync(cache));
  writeFileSync(cache, damaged);
  expectOutput("early");
  expect(readFileSync(cache).equals(damaged)).toBe(false);
  const { ino } = statSync(cache);
  expectOutput("early");
  expect(statSync(cache).ino).toBe(ino);
});

test("a run with other arguments adds its functions, once", () => {
  const { expectOutput, cache } = setUp();
  const stored = () => ["first", "second"].filter((part) => readFileSync(cache).includes(`in the ${part} part`));
  expect(stored()).toEqual([]);
  expectOutput("early", "first");
  expect(stored()).toEqual(["first"]);
  expectOutput("early", "second");
  expect(stored()).toEqual(["first", "second"]);
  const { mtimeMs } = statSync(cache);
  expectOutput("early", "first");
  expect(statSync(cache).mtimeMs).toBe(mtimeMs);
});

test("only checks add functions to the bytecode of checks", () => {
  const { expectOutput, cache } = setUp();
  expectOutput("early", "first");
  expectOutput("early", "check");
  const ofCheck = cache.replace(".steps-other.", ".steps.");
  expectOutput("early", "second");
  expect([cache, ofCheck].map((path) => readFileSync(path).includes("in the second part"))).toEqual([true, false]);
  expect(readFileSync(ofCheck).includes("in the first part")).toBe(false);
});

test.each([
  ["large --memory 250m", false],
  ["large --memory=0.2g", false],
  ["large -Xmx256m", false],
  ["large --memory 256000k", false],
  ["large --memory 250.5MiB", false],
  ["large -mx268435456", false],
  ["large --memory 2g --memory 250m", false],
  ["large --memory 250m --memory 2g", true],
  ["large --memory 2g", true],
  ["small --memory 250m", true],
  ["small --memory 140m", true],
])("a run saves its bytecode only if its limit leaves room: %s", (args, isSaved) => {
  const { expectOutput, cache } = setUp();
  expectOutput("early", "first", "0", ...args.split(" "));
  expect(readFileSync(cache).includes("in the first part")).toBe(isSaved);
});

test.each([
  ["M.tla --memory 140m", false],
  ["M.tla --memory=0.13g", false],
  ["M.tla -Xmx149m", false],
  ["M.tla --memory 143360k", false],
  ["M.tla --memory 153600k", true],
  ["M.tla --memory 150m", true],
  ["M.tla --memory 0.15g", true],
  ["M.tla --memory 1140m", true],
  ["a.steps --memory 128m", true],
])("a run reads bytecode only if its limit leaves room: %s", (args, isRead) => {
  const { expectOutput, cache } = setUp();
  const [thread, log] = [join(dirname(cache), "thread.cjs"), join(dirname(cache), "reads.txt")];
  const spy = `{ const fs = require("node:fs"), read = fs.readFileSync;
    fs.readFileSync = (path, ...rest) => (fs.appendFileSync("reads.txt", String(path)), read(path, ...rest)); }`;
  writeFileSync(thread, spy + readFileSync(thread, "utf8"));
  expectOutput("early", "first", "0", ...args.split(" "));
  expect(readFileSync(log, "utf8").includes(".cache")).toBe(isRead);
});

test("many wrong calls stop adding functions, and leave room for a check", () => {
  const { expectOutput, cache } = setUp();
  for (let call = 0; call < 16; call++) expectOutput("early", `wrong${call}`, "2");
  expectOutput("early", "first", "2");
  expect(readFileSync(cache).includes("in the first part")).toBe(false);
  expectOutput("early", "first", "0");
  expect(readFileSync(cache).includes("in the first part")).toBe(true);
});

test("bytecode is not used for another script of the same length", () => {
  const { write, expectOutput } = setUp();
  write("other");
  expectOutput("other");
});

test.skipIf(process.platform === "win32")("an installation that cannot be written to uses the user's cache", () => {
  const [cwd, cache] = [temporaryFolder(), temporaryFolder()];
  const installed = join(cwd, "cli");
  mkdirSync(installed);
  cpSync(join(dirname(builtCommand()), "command-thread.js"), join(installed, "thread.cjs"));
  writeFileSync(join(installed, "command.cjs"), `process.uptime = () => 0;${PARTS}`);
  chmodSync(cwd, 0o755);
  chmodSync(cache, 0o777);
  chmodSync(installed, 0o555);
  // Root can write everywhere.
  const input = `if (process.getuid() === 0) process.setuid(65534);
    const options = { env: { XDG_CACHE_HOME: process.env.CACHE }, argv: ["first"], workerData: { isTerminal: {} } };
    new (require("node:worker_threads").Worker)("./cli/thread.cjs", options);`;
  const runAndList = () => {
    expect(run(process.execPath, [], { cwd, input, env: { CACHE: cache } })).toMatchObject({ status: 0, stderr: "" });
    return readdirSync(join(cache, "everystep")).map((name) => statSync(join(cache, "everystep", name)).ino);
  };
  try {
    const first = runAndList();
    expect(first).toHaveLength(1);
    expect(runAndList()).toEqual(first);
    expect(readdirSync(installed).sort()).toEqual(["command.cjs", "thread.cjs"]);
  } finally {
    chmodSync(installed, 0o755);
  }
});

test("a plain check loads no module of Node for networks or ciphers", () => {
  const env = preloading("command", 'process.on("exit", () => console.error(process.moduleLoadList.join("\\n")));');
  const { stderr } = everystep(["check", "specs/mutex.steps"], { env });
  expect(stderr).toMatch(/^NativeModule zlib$/m);
  expect(stderr).not.toMatch(/^NativeModule (crypto|https?|tls)$/m);
});
