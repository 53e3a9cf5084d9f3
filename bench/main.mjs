// Measures the compiled engine, the reference interpreter and other model checkers on models with known numbers of
// states. Each run is a process of its own, measured from its start to its end. If a number differs from that in
// models.mjs, nothing is printed. The tables go to standard output, the progress to standard error.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { checkExample, examples, inPairs, missingFile, pairsTable } from "./examples.mjs";
import { checkIndustrial, industrial, industrialTables, runIndustrial } from "./industrial.mjs";
import { missingSource } from "./industrial-models.mjs";
import { models, promelaModels, reducedModels } from "./models.mjs";
import { ours } from "./ours.mjs";
import { clear, isInstalled, peers } from "./peers.mjs";
import { inTurns } from "./rounds.mjs";
import { about, machine, moduleLine, numbers, table } from "./table.mjs";
import { oursOnModule, tlc } from "./tlc.mjs";
import { runVariants, variantsOf, variantsTable } from "./variants.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const report = (text) => process.stderr.write(`${text}\n`);

const usage = `npm run bench                              three rounds of all models but the long ones
npm run bench -- --only "dij N = 4"        models with this in their name; may be repeated
npm run bench -- --runs 1 --peers none     one round of our own runs; --peers spin: and those of SPIN
npm run bench -- --long                    also what takes minutes, and most of 20 GiB
npm run bench -- --tlc tla2tools.jar       TLC too, on the models with a TLA+ version; needs Java
npm run bench -- --tla                     Everystep on these TLA+ versions too
npm run bench -- --tlc tla2tools.jar --examples FOLDER --community MODULES
                                           instead: twelve models of a clone of tlaplus/Examples, under both;
                                           MODULES is the jar of tlaplus/CommunityModules, or its folder modules/
npm run bench -- --industrial FOLDER --tlc CLASSPATH
                                           instead: industrial models, from the clones in FOLDER (bench/README.md);
                                           also without TLC, and with --only search, memory or cores
npm run bench -- --industrial . --only heavy
                                           instead: TLA+ modules that compute much in each state; needs no clone
npm run bench -- --industrial FOLDER --only set-aside --peer "manyan -jit"
                                           in place of TLC, another checker that takes its flags;
                                           also with --only heavy, held-out or application
npm run bench -- --against CLONE           in turns with another built clone of Everystep; may be repeated
npm run bench -- --off NAME,NAME           in turns with a run without these shortcuts; may be repeated;
                                           both also with --examples or --industrial, in place of --tlc
npm run bench -- --json bench.json         the figures for programs as well
npm run bench -- --write bench/results.md  puts the tables between the two marks in this file`;

/** Reported without a stack. */
class UsageError extends Error {}

const options = {
  help: { type: "boolean", short: "h", default: false },
  only: { type: "string", multiple: true, default: [] },
  runs: { type: "string", default: "3" },
  long: { type: "boolean", default: false },
  peers: { type: "string", default: "" },
  tlc: { type: "string" },
  peer: { type: "string" },
  tla: { type: "boolean", default: false },
  examples: { type: "string" },
  industrial: { type: "string" },
  against: { type: "string", multiple: true, default: [] },
  off: { type: "string", multiple: true, default: [] },
  community: { type: "string" },
  json: { type: "string" },
  write: { type: "string" },
};

/** The models of other repositories, by the option that names their folder. */
const suites = {
  examples: { models: examples, missing: missingFile, run: inPairs, check: checkExample, tables: pairsTable },
  industrial: {
    models: industrial,
    missing: missingSource,
    run: runIndustrial,
    check: checkIndustrial,
    tables: industrialTables,
  },
};

async function main(given) {
  const { help, only, runs, long, tlc: jar, community, against, off, json, write } = given;
  if (help) {
    console.log(usage);
    return;
  }
  const rounds = Number(runs);
  if (!Number.isInteger(rounds) || rounds < 1) throw new UsageError("--runs takes a number from 1 on");
  const [option, second] = Object.keys(suites).filter((name) => given[name] !== undefined);
  if (second !== undefined) throw new UsageError(`--${option} cannot be used with --${second}`);
  const [suite, clone] = [suites[option], given[option]];
  const isComparison = against.length + off.length > 0;
  const all = suite?.models ?? [...models, ...promelaModels, ...reducedModels];
  // A comparison has one worker, and no limit on memory.
  const known = all.filter(({ group }) => !isComparison || !["memory", "cores"].includes(group));
  const chosen = known.filter((model) => (long || !model.long) && isNamed(model, only));
  if (chosen.length === 0) throw new UsageError(`no such model; there are ${known.map(({ name }) => name).join("; ")}`);
  if (isComparison && (jar ?? write) !== undefined)
    throw new UsageError("--against and --off cannot be used with --tlc or --write");
  if (option === "examples" && jar === undefined && !isComparison)
    throw new UsageError("--examples needs --tlc, --against or --off");
  if (clone === undefined && community !== undefined)
    throw new UsageError("--community needs --examples or --industrial");
  if (clone !== undefined && write !== undefined) throw new UsageError(`--write cannot be used with --${option}`);
  const absent = [...entriesOf(jar), ...entriesOf(community), ...against].find((path) => !existsSync(path));
  const missing = absent ?? suite?.missing(clone, chosen);
  if (missing !== undefined) throw new UsageError(`there is no file ${missing}`);
  if (jar !== undefined && !isInstalled("java")) throw new UsageError("--tlc needs java on the PATH");
  const around = write && aroundMarks(write);
  const measure = isComparison ? measureVariants : suite === undefined ? measureModels : measureSuite;
  const { parts, ...figures } = await measure(chosen, rounds, given, suite, clone);
  const args = process.argv.slice(2);
  const command = ["npm run bench", ...(args.length > 0 ? ["--", ...args.map(quoted)] : [])];
  const text = [about(machine(), command.join(" "), rounds), ...parts].join("\n\n");
  console.log(text);
  if (write !== undefined) writeFileSync(write, around.join(`\n${text}\n`));
  if (json !== undefined)
    writeFileSync(json, `${JSON.stringify({ machine: machine(), rounds, ...figures }, undefined, 2)}\n`);
}

async function measureModels(chosen, rounds, { only, peers: wanted, tla, tlc: jar }) {
  const results = [];
  for (const model of chosen) {
    const hasModule = models.includes(model);
    const contenders = [
      ...ours(root, model),
      ...peers(root, model, wanted),
      ...(tla && hasModule ? oursOnModule(root, model) : []),
      ...(jar && hasModule ? tlc(root, model, absolute(jar)) : []),
    ];
    results.push({ model, outcomes: await inTurns(model, contenders, rounds, report) });
    clear();
  }
  // Only this figure needs the library, which takes a second to load.
  const module = only.length === 0 ? await (await import("./modules.mjs")).largestModule(root, "specs") : undefined;
  const parts = [table(results), numbers(results), ...(module === undefined ? [] : [moduleLine(module)])];
  return { parts, results, module };
}

async function measureVariants(chosen, rounds, { against, off }, suite, clone) {
  const variants = variantsOf(root, against, off);
  const results = [];
  for (const model of chosen) {
    const run = (variant) =>
      suite?.check(model, resolve(clone), variant) ??
      ours(variant.root, { ...model, spec: resolve(root, model.spec), workers: [1] }, variant.off)[0].run();
    results.push({ model, outcomes: await runVariants(model, variants, run, rounds, report) });
  }
  return { parts: [variantsTable(results)], results };
}

async function measureSuite(chosen, rounds, given, { run, tables }, clone) {
  const [jar, community] = [given.tlc, given.community].map((path) => path && absolute(path));
  const paths = { root, clone: resolve(clone), jar, community, peer: given.peer };
  const results = [];
  for (const model of chosen) results.push({ model, outcomes: await run(model, paths, rounds, report) });
  return { parts: [tables(results)], results };
}

function entriesOf(classPath = "") {
  return classPath.split(delimiter).filter((entry) => entry !== "");
}

function absolute(classPath) {
  return entriesOf(classPath)
    .map((entry) => resolve(entry))
    .join(delimiter);
}

const marks = ["<!-- what the benchmark printed -->\n", "\n<!-- until here -->"];

/** Returns the text of a file up to the first mark, and from the second one on. */
function aroundMarks(path) {
  const text = readFileSync(path, "utf8");
  const [start, end] = marks.map((mark) => text.indexOf(mark));
  if (start < 0 || end < start) throw new UsageError(`${path} has no marks`);
  return [text.slice(0, start + marks[0].length), text.slice(end)];
}

function isNamed({ name }, only) {
  return only.length === 0 || only.some((part) => name.includes(part));
}

function quoted(text) {
  return /^[\w./-]+$/.test(text) ? text : JSON.stringify(text);
}

try {
  await main(parseArgs({ options }).values);
} catch (error) {
  const wrong = error instanceof UsageError || error.code?.startsWith("ERR_PARSE_ARGS") === true;
  report(wrong ? `${error.message} (npm run bench -- --help)` : error.stack);
  process.exitCode = wrong ? 2 : 1;
} finally {
  clear();
}
