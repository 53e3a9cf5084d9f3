// Measures renumbering: the specs that it must decide, and what it adds to other checks. The latter needs
// `--against CLONE`, an earlier build.
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { builtCommand } from "./ours.mjs";
import { measured } from "./processes.mjs";
import { grouped, markdown } from "./table.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const MODELS = "bench/models/renumbering";

const WITH_MESSAGES = [
  ..."till links retry bit window followers stamps colours token_requests_short".split(" "),
  ...["retries_until_answered", "lossy_blowup", "replication"],
];

const DECIDED = {
  "the bakery as printed, N = 2": [`${MODELS}/as_printed.steps`],
  "the same, N = 3": [`${MODELS}/as_printed.steps`, "--const", "N=3"],
  "the ticket lock, N = 3": [`${MODELS}/ticket.steps`],
  "Ricart and Agrawala, N = 3": ["specs/ricart_agrawala.steps", "--model", "three"],
  "Lamport's mutex, N = 2": ["specs/lamport_mutex.steps"],
  ...Object.fromEntries(WITH_MESSAGES.map((name) => [name, [`${MODELS}/${name}.steps`]])),
};

const BAKERY = ["examples/bakery.steps"];

const UNCHANGED = {
  "no unbounded number: bakery_bounded": ["specs/bakery_bounded.steps"],
  "the first variant decides: the bakery": BAKERY,
  "finite, with `int`: a vain proof": [`${MODELS}/finite.steps`],
  "finite, with `int` and `symmetric`": [`${MODELS}/alike.steps`],
  "a vain proof after a constraint: raft_election": ["specs/proofs/raft_election.steps"],
  "vain attempts before a deep bug": [`${MODELS}/deep_bug.steps`],
  "the same, after 12 million states": [`${MODELS}/deep_bug.steps`, "--const", "Long=21"],
};

async function check(clone, args) {
  const command = [builtCommand(clone), "check", ...args, "--workers", "1", "--format", "json", "--time", "10m"];
  const { status, stdout, stderr, processor } = await measured(process.execPath, command, { cwd: root });
  const expected = args[0].endsWith("deep_bug.steps") ? 1 : 0;
  if (status !== expected) throw new Error(`${args.join(" ")}: status ${status}\n${stdout}${stderr}`);
  return { ...JSON.parse(stdout), processor };
}

/** Runs the builds in turns, and returns the fastest check of each. */
async function fastestOf(clones, args) {
  const best = [];
  for (let run = 0; run < Number(runs); run++)
    for (const [at, clone] of clones.entries()) {
      const result = await check(clone, args);
      if (best[at] === undefined || result.processor < best[at].processor) best[at] = result;
    }
  return best;
}

async function decidedTable(clone) {
  const [bakery] = await fastestOf([clone], BAKERY);
  const rows = [];
  for (const [name, args] of Object.entries(DECIDED)) {
    const [{ renumbering, processor }] = await fastestOf([root], args);
    const figures = [processor, processor / bakery.processor];
    rows.push([
      name,
      renumbering.variant,
      grouped(renumbering.counts.states),
      ...figures.map((each) => each.toFixed(2)),
    ]);
  }
  return markdown(["holds", "variant", "its states", "processor s", "times the bakery"], rows, 2);
}

async function costTable(clone) {
  const rows = [];
  for (const [name, args] of Object.entries(UNCHANGED)) {
    const [ours, other] = await fastestOf([root, clone], args);
    if (ours.counts.states !== other.counts.states) throw new Error(`${name}: the counts differ`);
    const figures = [ours.processor, other.processor, ours.processor - other.processor];
    rows.push([name, ...figures.map((each) => each.toFixed(2))]);
  }
  return markdown(["the same result", "processor s", "the other build", "added"], rows, 1);
}

const options = { against: { type: "string" }, runs: { type: "string", default: "3" } };
const { against, runs } = parseArgs({ options }).values;
console.log(await decidedTable(resolve(against ?? root)));
if (against !== undefined) console.log(`\n${await costTable(resolve(against))}`);
