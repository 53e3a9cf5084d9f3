// Measures how the processor time grows if a spec or a trace is ten times as long. Arguments select shapes by name.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { check, compile } from "../dist/index.js";
import { LONG_LIST, lists, ring, shapes } from "./growing-specs.mjs";
import { measured } from "./processes.mjs";

/** Time that grows with the square would be up to a hundred times as much. */
const MAX_GROWTH = 15;
const RUNS = 3;

const main = fileURLToPath(new URL("../dist/cli/main.js", import.meta.url));
const names = process.argv.slice(2);
const cwd = mkdtempSync(join(tmpdir(), "everystep-"));
process.on("exit", () => rmSync(cwd, { recursive: true }));

async function secondsOfCommand({ command, status, spec }, size) {
  writeFileSync(join(cwd, "a.steps"), spec(size));
  const ended = await measured(process.execPath, [main, command, "a.steps"], { cwd, seconds: 600 });
  if (ended.status !== status) throw new Error(`the command ended with status ${ended.status}`);
  return ended.processor;
}

async function secondsOfLibrary(text) {
  const start = process.cpuUsage();
  await check(compile(text).model);
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1e6;
}

/** Noise only adds time, so the least of several runs counts. */
async function leastOf(measure) {
  let least = Number.POSITIVE_INFINITY;
  for (let run = 0; run < RUNS; run++) least = Math.min(least, await measure());
  return least;
}

async function printGrowth(name, size, measure) {
  if (names.length > 0 && !names.includes(name)) return;
  const small = await leastOf(() => measure(size / 10));
  const large = await leastOf(() => measure(size));
  console.log(`| ${name} | ${small.toFixed(2)} | ${large.toFixed(2)} | ${(large / small).toFixed(1)} |`);
  if (large > MAX_GROWTH * small) process.exitCode = 1;
}

console.log("| shape | seconds | if ten times as long | factor |\n| --- | ---: | ---: | ---: |");
// The start of the process would hide the growth.
const empty = await leastOf(() => secondsOfCommand({ command: "check", status: 0, spec: ring }, 1));
for (const [name, shape] of Object.entries(shapes))
  await printGrowth(name, shape.size, async (size) => (await secondsOfCommand(shape, size)) - empty);
for (const [name, spec] of Object.entries(lists))
  await printGrowth(name, LONG_LIST, (size) => secondsOfLibrary(spec(size)));
