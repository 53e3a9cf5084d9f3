// Runs each kind of run of TLA+ through `everystep tlc`, `everystep check` and the library, in turns, with one worker.
import { existsSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { inFolderOf, missingSource } from "./industrial-models.mjs";
import { builtCommand } from "./ours.mjs";
import { measured } from "./processes.mjs";
import { geometricMean, inTurns } from "./rounds.mjs";
import { rows } from "./survey-models.mjs";
import { about, machine, markdown } from "./table.mjs";
import { tlcArguments } from "./tlc.mjs";

const USAGE = `usage: node bench/survey.mjs FOLDER [options]      FOLDER holds the clones that bench/README.md names

  --only TEXT      rows with this in their name or kind; may be repeated
  --way NAME       only tlc, check or library; may be repeated
  --runs N         the number of rounds (default: 5)
  --against CLONE  also \`everystep tlc\` of another built clone, and the ratio of their peaks of memory
  --tlc CLASSPATH  also TLC, which needs the community modules
  --peer COMMAND   in place of TLC, another checker that takes its flags, as in 'manyan -jit'
  --cap N          end that checker at N times the processor time of \`everystep tlc\``;

const root = fileURLToPath(new URL("../", import.meta.url));
const [OURS, OTHER, TLC] = ["`tlc`", "other build", process.argv.includes("--peer") ? "peer" : "TLC"];

/** Each returns the arguments of Node, or undefined if it has no such run. */
const WAYS = {
  tlc: (row, build = root) => [builtCommand(build), "tlc", ...flagsOfTlc(row)],
  check: ({ module, walks, hasCoverage, env = {}, options = [] }) => {
    const command = walks === undefined ? ["check"] : ["simulate", "--seed", "1", "--runs", String(walks)];
    const variables = Object.keys(env).flatMap((name) => ["--env", name]);
    const args = [builtCommand(root), ...command, `${module}.tla`, "--workers", "1", "--format", "json", ...variables];
    return hasCoverage ? undefined : [...args, ...options];
  },
  library: ({ module, walks, hasCoverage, env = {}, options }) => {
    const program = `import { checkFile } from ${JSON.stringify(pathToFileURL(join(root, "dist/node/index.js")))};
      const { result } = await checkFile("${module}.tla", ${JSON.stringify({ workers: 1, env: Object.keys(env) })});
      console.log(JSON.stringify({ counts: result.counts }));`;
    return hasCoverage || walks !== undefined || options ? undefined : ["--input-type=module", "--eval", program];
  },
};

function flagsOfTlc({ module, walks, hasCoverage }) {
  const simulation = walks === undefined ? [] : ["-simulate", `num=${walks}`, "-depth", "100", "-seed", "1"];
  return ["-workers", "1", "-checkpoint", "0", ...simulation, ...(hasCoverage ? ["-coverage", "1"] : []), module];
}

/** `check` ends with 3 if it leaves liveness undecided under a constraint. */
const STATUSES = [0, 3];

/** @returns {import("./rounds.mjs").Run} */
function readRun({ stdout, stderr, status, ...used }, { walks }) {
  const found = /^[\d,]+ states generated, ([\d,]+) distinct|"counts": ?\{\s*"states": ?(\d+)/m.exec(stdout);
  if (!STATUSES.includes(status) || (found === null && walks === undefined))
    return { refused: /^error: .*/im.exec(`${stdout}\n${stderr}`)?.[0] ?? `exit status ${status}` };
  return { counts: walks === undefined ? { states: Number((found[1] ?? found[2]).replaceAll(",", "")) } : {}, ...used };
}

/** Returns the outcomes by their names, and whether the cap has ended TLC. */
async function measure(row, cwd, { way: ways, runs, against, tlc, peer, cap }) {
  const env = { ...process.env, ...row.env };
  let [limit, isCapped] = [Infinity, false];
  const onNode = (name, args) => ({
    name,
    run: async () => {
      const run = await measured(process.execPath, args, { cwd, env });
      if (name === OURS) limit = Number(cap) * run.processor;
      return readRun(run, row);
    },
  });
  const runTlc = async () => {
    const jar = tlc?.split(delimiter).map((entry) => resolve(entry));
    const [program, ...first] = peer?.split(" ") ?? ["java", ...tlcArguments({ jar: jar.join(delimiter) }, cwd)];
    const args = [...first, "-cleanup", ...flagsOfTlc(row)];
    const run = await measured(program, args, { cwd, env, isKilled: (_, processor) => processor > limit });
    const isKilled = run.status === null && run.processor > limit;
    isCapped ||= isKilled;
    return isKilled ? { ...run, counts: {} } : readRun(run, row);
  };
  const contenders = [
    ...ways.flatMap((way) => (WAYS[way](row) ? onNode(nameOf(way), WAYS[way](row)) : [])),
    ...(against === undefined ? [] : [onNode(OTHER, WAYS.tlc(row, resolve(against)))]),
    ...((tlc ?? peer) === undefined ? [] : [{ name: TLC, run: runTlc }]),
  ];
  const outcomes = await inTurns(row, contenders, Number(runs), (text) => process.stderr.write(`${text}\n`));
  return { row, isCapped, outcomes: Object.fromEntries(outcomes.map((outcome) => [outcome.name, outcome])) };
}

const nameOf = (way) => (way === "library" ? way : `\`${way}\``);

function tableOf(results, { way: ways, against, tlc, peer }) {
  const others = [...(against === undefined ? [] : [OTHER]), ...((tlc ?? peer) === undefined ? [] : [TLC])];
  const names = [...ways.map(nameOf), ...others];
  const ratioOf = ({ outcomes }, name) => outcomes[name].processor / outcomes[OURS]?.processor;
  const lines = results.map((result) => {
    const { row, outcomes, isCapped } = result;
    const cell = (name, number) => (number > 0 ? `${name === TLC && isCapped ? "> " : ""}${number.toFixed(1)}` : "");
    const times = names.map((name) => outcomes[name]?.skipped ?? cell(name, outcomes[name]?.processor));
    const memory = against === undefined ? [] : [(outcomes[OTHER].memory / outcomes[OURS]?.memory).toFixed(2)];
    return [row.name, row.kind, ...times, ...others.map((name) => cell(name, ratioOf(result, name))), ...memory];
  });
  const head = ["processor seconds of", "kind", ...names, ...others.map((name) => `${name} / ${OURS}`)];
  if (against !== undefined) head.push(`memory of ${OTHER} / ${OURS}`);
  const ratios = against === undefined ? [] : results.map((result) => ratioOf(result, OTHER)).filter(Number.isFinite);
  const mean = `The other build takes ${geometricMean(ratios).toFixed(2)} times as long, in the geometric mean.`;
  return [markdown(head, lines, 2), ...(ratios.length > 1 ? [mean] : [])].join("\n\n");
}

function refuse(message) {
  console.error(message);
  process.exit(2);
}

function readArguments() {
  const text = { type: "string" };
  const options = {
    only: { ...text, multiple: true, default: [""] },
    way: { ...text, multiple: true, default: Object.keys(WAYS) },
    runs: { ...text, default: "5" },
    against: text,
    tlc: text,
    peer: text,
    cap: { ...text, default: "Infinity" },
  };
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return refuse(`${error.message}\n${USAGE}`);
  }
}

const { values, positionals } = readArguments();
const areValid =
  /^[1-9]\d*$/.test(values.runs) && values.cap > 0 && values.way.every((way) => Object.hasOwn(WAYS, way));
if (positionals.length !== 1 || !areValid) refuse(USAGE);
const chosen = rows.filter(({ name, kind }) => values.only.some((part) => name.includes(part) || kind.includes(part)));
if (chosen.length === 0) refuse(`no such row; there are ${rows.map(({ name }) => name).join("; ")}`);
const clones = resolve(positionals[0]);
const paths = [...(values.tlc?.split(delimiter) ?? []), ...(values.against ? [join(values.against, "dist")] : [])];
const missing = missingSource(clones, chosen) ?? paths.find((path) => !existsSync(path));
if (missing !== undefined) refuse(`there is no file ${missing}`);

// Only a short run stores the bytecode of a build, which a user's installation soon has.
const tiny = { folder: join(root, "bench/models/cliffs"), module: "Tiny", config: "Tiny.cfg" };
const warmUps = [
  WAYS.tlc(tiny),
  WAYS.check(tiny),
  ...(values.against ? [WAYS.tlc(tiny, resolve(values.against))] : []),
];
for (const args of warmUps) await inFolderOf(tiny, clones, (cwd) => measured(process.execPath, args, { cwd }));

const results = [];
for (const row of chosen) {
  results.push(await inFolderOf(row, clones, (cwd) => measure(row, cwd, values)));
  // An interrupted survey still has its rows.
  console.error(tableOf(results.slice(-1), values).split("\n").at(-1));
}
console.log(`${about(machine(), "node bench/survey.mjs", Number(values.runs))}\n\n${tableOf(results, values)}`);
