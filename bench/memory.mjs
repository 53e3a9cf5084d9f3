// Measures `memory`: the verdicts of locks and traps, split steps against a spec that is split by hand, and the
// automatic search. The last needs `--against CLONE`, a build without that search. The runs of a pair take turns.
import { readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { builtCommand } from "./ours.mjs";
import { measured } from "./processes.mjs";
import { median } from "./rounds.mjs";
import { grouped, markdown } from "./table.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const LOCKS = "test/features/memory/locks";
const TRAPS = "test/features/memory/traps";
const BY_HAND = "bench/models/memory/dijkstra_by_hand.steps";
const BAKERY = "bench/models/memory/bakery.steps";

/** The arguments of plain checks that hold. A build without `memory` can read these specs. */
const PLAIN_CHECKS = {
  "a race: the bakery without its flag, N = 2": [BAKERY, "--const", "UsesFlag=false"],
  "a race: the bakery without its flag, N = 3": [BAKERY, "--const", "UsesFlag=false", "--const", "N=3"],
  "no race: Peterson": ["specs/conformance/peterson.steps"],
  "no race: the bakery, N = 3": [BAKERY, "--const", "N=3"],
  "beyond the budget: the bakery, N = 4": [BAKERY, "--const", "N=4"],
  "no step to split: Dijkstra": ["specs/dijkstra.steps", "--model", "as_promised"],
  "no step to split: two-phase commit": ["specs/conformance/twophase.steps"],
};

const options = { against: { type: "string" }, runs: { type: "string", default: "3" } };
const { against, runs } = parseArgs({ options }).values;
const rounds = Number(runs);
if (!Number.isInteger(rounds) || rounds < 1) throw new Error("--runs takes a number from 1 on");

async function run(clone, args) {
  const ended = await measured(process.execPath, [builtCommand(clone), ...args], { cwd: root });
  if (ended.status !== 0) throw new Error(`${args.join(" ")}: status ${ended.status}\n${ended.stdout}${ended.stderr}`);
  return ended;
}

/** Returns the result of each check, with the median of its processor seconds. */
async function compare(...checks) {
  const start = ({ clone = root, args }) => run(clone, ["check", ...args, "--workers", "1", "--format", "json"]);
  const all = [];
  for (let round = 0; round < rounds; round++) all.push(await Promise.all(checks.map(start)));
  return checks.map((_, at) => ({
    ...JSON.parse(all[0][at].stdout),
    processor: median(all.map((round) => round[at].processor)),
  }));
}

/** Leaves out the subfolder of the traps that are refused. */
async function verdictsLine() {
  const traps = readdirSync(join(root, TRAPS)).filter((name) => name.endsWith(".steps"));
  const { stdout } = await run(root, ["test", LOCKS, ...traps.map((name) => join(TRAPS, name))]);
  return `Models of the locks and traps: ${stdout.match(/^\d+ passed/m)}.`;
}

async function splitTable() {
  const [byHand, split] = await compare(
    { args: [BY_HAND, "--const", "N=4"] },
    { args: [join(LOCKS, "dijkstra.steps"), "--model", "right", "--const", "N=4"] },
  );
  const row = (name, { counts, processor }) => [
    name,
    grouped(counts.states),
    (counts.states / byHand.counts.states).toFixed(2),
    processor.toFixed(2),
    (processor / byHand.processor).toFixed(2),
  ];
  const head = ["Dijkstra's mutex, N = 4", "states", "× by hand", "processor s", "× by hand"];
  return markdown(head, [row("split by hand", byHand), row("`memory sequential`", split)], 1);
}

async function searchTable(clone) {
  const rows = [];
  for (const [name, args] of Object.entries(PLAIN_CHECKS)) {
    const [ours, other] = await compare({ args }, { clone, args });
    const isNamed = ours.remarks?.some(({ code }) => code === "depends on atomicity");
    const seconds = [ours.processor, other.processor, ours.processor - other.processor];
    rows.push([name, isNamed ? "yes" : "no", ...seconds.map((each) => each.toFixed(2))]);
  }
  return markdown(["plain check", "names a step", "processor s", "the other build", "added"], rows, 2);
}

console.log(`${await splitTable()}\n`);
if (against !== undefined) console.log(`${await searchTable(resolve(against))}\n`);
console.log(await verdictsLine());
