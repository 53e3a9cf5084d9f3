// Times the 132 models of tlaplus/Examples that a public ranking times, beside other builds and other checkers.
// ranking.tsv lists them from the longest to the shortest under TLC. It takes the models, their statuses and their
// counts from github.com/soasme/tlaplus-arena (adfbbb3), which uses Examples at ca168055.
import { readFileSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { builtCommand } from "./ours.mjs";
import { measured } from "./processes.mjs";
import { inTurns } from "./rounds.mjs";
import { markdown } from "./table.mjs";
import { inCopyOf } from "./tlc.mjs";

const USAGE = `usage: node bench/ranking.mjs EXAMPLES [options]
  --library FOLDER    further modules: those of the community, and of TLAPS; can be repeated
  --against CLONE     another built clone; can be repeated
  --peer NAME=COMMAND another checker, as in 'tlc=java -cp tla2tools.jar tlc2.TLC -config {config} {module}'
  --check             run \`everystep check\` in place of \`everystep tlc\`
  --only PATTERN      only the models whose path matches
  --tuning            leave out every fourth model, which is set aside
  --runs N            take the median of N runs (default: 1)`;

const MAX_SECONDS = 300;
const LONGEST = 30;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    library: { type: "string", multiple: true, default: [] },
    against: { type: "string", multiple: true, default: [] },
    peer: { type: "string", multiple: true, default: [] },
    check: { type: "boolean" },
    only: { type: "string", default: "" },
    tuning: { type: "boolean" },
    runs: { type: "string", default: "1" },
  },
});
if (positionals.length !== 1 || !/^[1-9]\d*$/.test(options.runs) || options.peer.some((peer) => !peer.includes("="))) {
  console.error(USAGE);
  process.exit(2);
}
const env = { ...process.env, TLA_LIBRARY: options.library.map((folder) => resolve(folder)).join(delimiter) };

function readModels() {
  const [, ...lines] = readFileSync(new URL("ranking.tsv", import.meta.url), "utf8")
    .trim()
    .split("\n");
  return lines.map((line, rank) => {
    const [folder, module, config, status, states] = line.trim().split("\t");
    const name = `${folder}/${config}`;
    return {
      name,
      folder,
      module,
      config,
      rank,
      status: Number(status),
      count: Number(states),
      isAside: rank % 4 === 3,
    };
  });
}

/** A search that fails stops at a count that depends on its order, so only a complete one has to match. */
function judge({ status, count }, run, { isCheck, isOurs }) {
  if (run.seconds >= MAX_SECONDS) return { refused: `not finished after ${MAX_SECONDS} s` };
  // `check` has its own statuses, and withholds some verdicts that TLC gives.
  const isExpected = isCheck ? (status === 0 ? [0, 3] : [1]).includes(run.status) : run.status === status;
  if (!isExpected) return { refused: `status ${run.status}` };
  const found = [...run.stdout.matchAll(/([\d,]+) distinct states found/g)].at(-1)?.[1].replaceAll(",", "");
  const isWrong = status === 0 && count > 0 && !isCheck && (isOurs || found !== undefined) && Number(found) !== count;
  return isWrong ? { refused: `${found} states` } : { ...run, counts: {} };
}

function contender(name, commandOf, kind) {
  const run = (model) =>
    inCopyOf(join(positionals[0], "specifications", model.folder), async (cwd) => {
      const [program, ...args] = commandOf(`${model.config}.cfg`, `${model.module}.tla`);
      return judge(model, await measured(program, args, { cwd, env, seconds: MAX_SECONDS }), kind);
    });
  return { name, run };
}

function build(name, root) {
  const main = builtCommand(resolve(root));
  const argsOf = (config, module) =>
    options.check
      ? ["check", module, "--config", config, "--workers", "1", "--allow-write", "."]
      : ["tlc", "-workers", "1", "-config", config, module];
  const commandOf = (config, module) => [process.execPath, main, ...argsOf(config, module)];
  return contender(name, commandOf, { isCheck: options.check, isOurs: true });
}

function peer(text) {
  const [, name, command] = /^(.*?)=(.*)$/s.exec(text);
  const fill = (config, module) => (word) => word.replaceAll("{config}", config).replaceAll("{module}", module);
  return contender(name, (config, module) => command.trim().split(/\s+/).map(fill(config, module)), {});
}

/** Sums over the models that all checkers have finished, so that the columns can be compared. */
function sumRow(title, results) {
  const shared = results.filter(({ outcomes }) => outcomes.every(({ processor }) => processor !== undefined));
  const sums = contenders.map((_, at) => shared.reduce((sum, { outcomes }) => sum + outcomes[at].processor, 0));
  return shared.length === 0 ? [] : [[`**${title}: ${shared.length}**`, ...sums.map((sum) => sum.toFixed(2))]];
}

function longestLine(results, at) {
  const longest = results.filter(({ model }) => model.rank < LONGEST);
  const ratios = longest.map(({ outcomes }) => outcomes[at].processor / outcomes[0].processor);
  const [faster, twice] = [ratios.filter((ratio) => ratio > 1), ratios.filter((ratio) => ratio >= 2)];
  const other = contenders[at].name;
  return `Of ${longest.length} longest: faster than ${other} on ${faster.length}, twice as fast on ${twice.length}.`;
}

const contenders = [
  build("Everystep", fileURLToPath(new URL("../", import.meta.url))),
  ...options.against.map((clone) => build(clone, clone)),
  ...options.peer.map(peer),
];
const isChosen = ({ name, isAside }) => new RegExp(options.only).test(name) && !(options.tuning && isAside);
const results = [];
for (const model of readModels().filter(isChosen)) {
  const runs = contenders.map(({ name, run }) => ({ name, run: () => run(model) }));
  results.push({ model, outcomes: await inTurns(model, runs, Number(options.runs), console.error) });
}
const rows = results.map(({ model, outcomes }) => [
  model.name + (model.isAside ? " (set aside)" : ""),
  ...outcomes.map(({ skipped, processor }) => skipped ?? processor?.toFixed(2)),
]);
const [aside, tuned] = [true, false].map((isAside) => results.filter(({ model }) => model.isAside === isAside));
const sums = [...sumRow("for tuning", tuned), ...sumRow("set aside", aside), ...sumRow("all", results)];
console.log(markdown(["model, in processor seconds", ...contenders.map(({ name }) => name)], [...rows, ...sums], 1));
for (let at = 1; at < contenders.length; at++) console.log(`\n${longestLine(results, at)}`);
if (results.some(({ outcomes }) => outcomes[0].skipped !== undefined)) process.exitCode = 1;
