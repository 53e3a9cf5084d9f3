// Compares `everystep tlc` with the results that the manifests of a clone of tlaplus/Examples record.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const USAGE = `Usage: npm run tla-examples -- FOLDER [options]

  --name PATTERN     only the models whose .cfg path matches this regular expression
  --max-states N     only those with at most N recorded distinct states
  --max-runtime N    only those for which at most N seconds of TLC are recorded (default: 60)
  --timeout N        stop a model after N seconds, and count it as refused (default: 600)
  --workers N        search with N threads (default: auto)
  --library FOLDER   look for modules here, too

Exit status: 0 no model differs, 1 a model differs, 2 the command is wrong`;

const command = fileURLToPath(new URL("../dist/cli/main.js", import.meta.url));

/** The results in the manifests, by TLC's exit status. */
const VERDICTS = new Map([
  [0, "success"],
  [10, "assumption failure"],
  [11, "deadlock failure"],
  [12, "safety failure"],
  [13, "liveness failure"],
]);
const WIDTHS = [7, 18, 12, 12, 7];

function fail(message) {
  console.error(`error: ${message}\n\n${USAGE}`);
  process.exit(2);
}

function readOptions() {
  const text = (fallback) => ({ type: "string", default: fallback });
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      name: text(""),
      "max-states": text("Infinity"),
      "max-runtime": text("60"),
      timeout: text("600"),
      workers: text("auto"),
      library: text(undefined),
      help: { type: "boolean" },
    },
  });
  if (values.help) {
    console.log(USAGE);
    process.exit(0);
  }
  if (positionals.length !== 1) throw new Error("name the folder of the clone");
  const number = (name) => {
    if (!(Number(values[name]) > 0)) throw new Error(`--${name} needs a positive number`);
    return Number(values[name]);
  };
  if (values.workers !== "auto") number("workers");
  // npm runs a script in the folder of the package.
  const fromCaller = (path) => resolve(process.env.INIT_CWD ?? ".", path);
  return {
    root: fromCaller(positionals[0]),
    name: new RegExp(values.name),
    maxStates: number("max-states"),
    maxRuntime: number("max-runtime"),
    timeout: number("timeout"),
    workers: values.workers,
    library: values.library && fromCaller(values.library),
  };
}

function readModels(root) {
  const folder = join(root, "specifications");
  const names = existsSync(folder) ? readdirSync(folder).sort() : [];
  const manifests = names.map((name) => join(folder, name, "manifest.json")).filter((path) => existsSync(path));
  if (manifests.length === 0) throw new Error(`${root} has no specifications/*/manifest.json`);
  return manifests.flatMap((path) =>
    JSON.parse(readFileSync(path, "utf8")).modules.flatMap((module) =>
      module.models.map((model) => ({ ...model, module: module.path })),
    ),
  );
}

/** A runtime is `HH:MM:SS` or `unknown`. */
function isSelected({ mode, result, path, runtime = "", distinctStates }, { name, maxStates, maxRuntime }) {
  const seconds = runtime.split(":").reduce((sum, part) => 60 * sum + Number(part), 0);
  return (
    mode === "exhaustive search" &&
    [...VERDICTS.values()].includes(result) &&
    name.test(path) &&
    (distinctStates ?? 0) <= maxStates &&
    (Number.isNaN(seconds) ? Infinity : seconds) <= maxRuntime
  );
}

function run(model, { root, workers, library, timeout }) {
  const files = [resolve(root, model.module), "-config", resolve(root, model.path)];
  const flags = ["-workers", String(model.workers ?? workers), ...(library ? [`-DTLA-Library=${library}`] : [])];
  const start = performance.now();
  const { status, stdout, error } = spawnSync(process.execPath, [command, "tlc", ...files, ...flags], {
    encoding: "utf8",
    timeout: Math.min(2 ** 31 - 1, Math.ceil(1000 * timeout)),
    killSignal: "SIGKILL",
    maxBuffer: 2 ** 28,
  });
  const [, generated, distinct] = /^(\d+) states generated, (\d+) distinct/m.exec(stdout ?? "") ?? [];
  const ended = error?.code === "ETIMEDOUT" ? `no result after ${timeout} s` : error?.message;
  const [, head = "", cause = ""] = /^Error: (.*)\n(.*)/m.exec(stdout ?? "") ?? [];
  // An operator that is refused ends an assumption with the status of a false one.
  const verdict = /^Error: Evaluating/m.test(stdout ?? "") ? undefined : VERDICTS.get(status);
  return {
    verdict,
    distinct,
    generated,
    reason: ended ?? `${head} ${cause}`,
    seconds: (performance.now() - start) / 1000,
  };
}

/** The counts of a search that stops at a violation depend on its order, so only those of a success are compared. */
function differencesOf({ result, distinctStates, totalStates }, { verdict, distinct, generated }) {
  if (verdict !== result) return [result];
  const differs = (recorded, found) => result === "success" && recorded !== undefined && recorded !== Number(found);
  return [
    ...(differs(distinctStates, distinct) ? [`${distinctStates} distinct`] : []),
    ...(differs(totalStates, generated) ? [`${totalStates} generated`] : []),
  ];
}

function printRow(cells) {
  const padded = cells.map((cell, at) => (at < 2 ? cell.padEnd(WIDTHS[at]) : cell.padStart(WIDTHS[at] ?? 0)));
  console.log(padded.join("  ").replace(/\p{Cc}/gu, "?"));
}

let options;
let models;
try {
  options = readOptions();
  models = readModels(options.root).filter((model) => isSelected(model, options));
} catch (error) {
  fail(error.message);
}
if (models.length === 0) fail("no model is selected");
if (!existsSync(command)) fail("run `npm run build` first");
const totals = { equal: 0, differ: 0, refused: 0 };
printRow(["", "verdict", "distinct", "generated", "seconds", "model"]);
for (const model of models) {
  const found = run(model, options);
  const differences = differencesOf(model, found);
  const outcome = found.verdict === undefined ? "refused" : differences.length > 0 ? "differ" : "equal";
  const notes = { equal: "", differ: `  (recorded: ${differences.join(", ")})`, refused: `  (${found.reason})` };
  const { verdict = "-", distinct = "-", generated = "-", seconds } = found;
  totals[outcome] += 1;
  printRow([outcome, verdict, distinct, generated, seconds.toFixed(1), model.path + notes[outcome]]);
}
console.log(`${totals.equal} equal, ${totals.differ} differ, ${totals.refused} refused`);
process.exitCode = totals.differ > 0 ? 1 : 0;
