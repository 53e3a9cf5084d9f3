// A program for examples/lock.steps. Its argument names its mistake. Most occur when `Release` hands the lock over.
import { spawn } from "node:child_process";
import { appendFileSync, writeSync } from "node:fs";
import { createInterface } from "node:readline";

const [, , mode = "right"] = process.argv;
const print = (text) => process.stdout.write(text);
const line = (answer) => `${JSON.stringify(answer)}\n`;
let [holder, queue, starts, kept] = [null, [], 0, ""];

const mistakes = {
  wrong: (answer) => print(line({ ...answer, state: { holder: null, queue } })),
  type: (answer) => print(line({ ...answer, state: { holder: String(holder), queue } })),
  error: ({ id }) => print(line({ id, error: "no \u001b[31mway\n::error::boo\r\nMatches: all" })),
  ends() {
    writeSync(2, "\u001b[2Jpanic\n");
    process.exit(0);
  },
  crashes: () => process.kill(process.pid, "SIGKILL"),
  hangs() {},
  twice: (answer) => print(line(answer).repeat(2)),
  stale: (answer) => print(line({ ...answer, id: answer.id - 1 })),
  prints: (answer) => print(`released\n${line(answer)}`),
  logs: (answer) => print(line({ level: "info" }) + line(answer)),
  unended: (answer) => print(JSON.stringify(answer)),
  invalid: ({ id }) => print(`{"id":${id},"state":{"holder":None}}\n`),
  huge: () => print("x".repeat(100e6)),
  floods: (answer) => process.stderr.write(`${"x".repeat(99)}\n`.repeat(1e5), () => mistakes.wrong(answer)),
  empty: ({ id }) => print(line({ id, state: {} })),
  omits: ({ id }) => print(line({ id, state: { holder } })),
  adds: ({ id, state }) => print(line({ id, state: { ...state, locked: true } })),
  bare: ({ id }) => print(line({ id })),
  anonymous: ({ state }) => print(line({ state })),
  member: ({ id, state }) => print(line({ id, stat: state })),
  variable: ({ id }) => print(line({ id, state: { holdr: holder } })),
  follows: (answer) => print(line({ ...answer, follows: ["m"] })),
  deep: ({ id }) => print(`{"id":${id},"state":{"holder":${"[".repeat(5000)}${"]".repeat(5000)}}}\n`),
};

if (mode === "parent") {
  const { pid } = spawn(process.execPath, ["-e", "setInterval(() => {}, 1000)"], { stdio: "inherit" });
  appendFileSync(process.argv[3], `${process.pid} ${pid}\n`);
  if (process.argv[4] === "silent") await new Promise(() => {});
}

for await (const text of createInterface({ input: process.stdin })) {
  const { id, start, action, args } = JSON.parse(text);
  if (start && mode === "once" && starts > 0) process.exit(0);
  if (start && (starts++ === 0 || mode !== "keeps")) [holder, queue] = [null, []];
  if (action === "Acquire") queue.push(args.c);
  if (action === "Release" || holder === null) holder = queue.shift() ?? null;
  const answer = { id, state: { holder, queue } };
  if (mode === "unflushed") kept += line(answer);
  else if (action === "Release" && holder !== null && mode in mistakes) mistakes[mode](answer);
  else print(line(answer));
  if (mode === "late") kept = line(answer);
}
if (mode === "unflushed" || mode === "late") print(kept);
if (mode === "last") print("bye");
if (mode === "parent") process.exit(0);
if (mode === "lingers") setInterval(() => {}, 1000);
if (mode === "leaks") process.exitCode = 23;
