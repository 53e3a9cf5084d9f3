// Reports how much of the code that decides a verdict the quick tests execute: `npm run coverage [-- TEST…]`.
// A line counts only if all of it ran. Other threads, other processes and generated WebAssembly are not measured.
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { executedWords, placesOf } from "./executed-code.mjs";
import { filesIn, root } from "./stages.mjs";

const FOLDERS = [
  ...["language/lower", "model/values", "interpreter", "search", "verdict"].map((name) => `core/${name}`),
  ...["compiler", "search", "symmetry"].map((name) => `speed/${name}`),
  ...["check", "features/linearizable", "features/reduce"],
  ...["evaluate", "memo", "lower", "packed", "values", "temporal"].map((name) => `tla/${name}`),
  ...["check", "encode", "guard", "progress/rule"].map((name) => `tools/prove/${name}`),
];
const LISTING = "coverage/unexecuted.txt";
const SHOWN_FILES = 15;

const records = join(root, "coverage/records");
const status = runTests();
const executed = readRecords();
for (const name of readdirSync(join(root, ".modules")).filter((each) => each.startsWith("shrunk-")))
  rmSync(join(root, ".modules", name), { recursive: true });
if (executed.size > 0) report(FOLDERS.map((name) => [name, filesIn(`src/${name}`, /\.ts$/).map(coverageOf)]));
process.exitCode = status ?? 1;

function runTests() {
  rmSync(join(root, "coverage"), { recursive: true, force: true });
  mkdirSync(records, { recursive: true });
  const command = ["node_modules/vitest/vitest.mjs", "run", "--mode=quick", ...process.argv.slice(2)];
  const env = { ...process.env, EVERYSTEP_COVERAGE: records };
  return spawnSync(process.execPath, command, { cwd: root, env, stdio: "inherit" }).status;
}

/** Returns the places that ran, by source. */
function readRecords() {
  const words = new Set();
  for (const name of readdirSync(records))
    for (const script of JSON.parse(readFileSync(join(records, name), "utf8")).scripts)
      for (const word of executedWords(script)) words.add(word);
  const places = new Map();
  for (const { source, place } of words) places.set(source, (places.get(source) ?? new Set()).add(place));
  return places;
}

function coverageOf(source) {
  const places = [...placesOf(source)];
  const lineOf = (place) => Number.parseInt(place, 10);
  const unexecuted = places.filter((place) => !executed.get(source)?.has(place));
  const missed = [...new Map(unexecuted.toReversed().map((place) => [lineOf(place), place])).values()].reverse();
  return { source, lines: new Set(places.map(lineOf)).size, missed };
}

function report(folders) {
  const files = folders.flatMap(([, each]) => each);
  const worst = files.toSorted((a, b) => b.missed.length - a.missed.length).slice(0, SHOWN_FILES);
  console.log("executed   lines");
  for (const [name, each] of folders) console.log(formatRow(`src/${name}/`, each));
  console.log(`${formatRow("in all", files)}\n\nThe files with the most unexecuted lines:`);
  for (const file of worst) console.log(formatRow(file.source, [file]));
  writeFileSync(join(root, LISTING), files.flatMap(formatMissed).join(""));
  console.log(`\n${LISTING} lists each of these lines.`);
}

function formatRow(name, files) {
  const lines = files.reduce((sum, file) => sum + file.lines, 0);
  const missed = files.reduce((sum, file) => sum + file.missed.length, 0);
  const percent = (100 * (1 - missed / lines)).toFixed(1);
  return `${percent.padStart(6)} % ${String(lines).padStart(7)}  ${name}`;
}

/** Quotes each line from its first word that did not run. */
function formatMissed({ source, missed }) {
  const lines = readFileSync(join(root, source), "utf8").split(/\r?\n/);
  return missed.map((place) => {
    const [line, column] = place.split(":").map(Number);
    return `${source}:${line}:${column + 1}: ${lines[line - 1].slice(column)}\n`;
  });
}
