// Measures plain `check` on ordinary finite specs: `node bench/ordinary.mjs [--runs N] [--only REGEX] CLONE…`. Each
// clone is an earlier build. All builds run in turns, and a figure is the median processor time with one worker.
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { builtCommand } from "./ours.mjs";
import { measured } from "./processes.mjs";
import { median } from "./rounds.mjs";
import { markdown } from "./table.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));

/** The specs of `models/ordinary`. Never profile those that are held out, and never tune on them. */
const SPECS = {
  small: ["bank", "orders", "fuel", "wrap", "stock"],
  tuned: ["lease_fencing", "bank_transfers", "job_queue", "warehouse", "order_outbox"],
  "held out": ["cache_invalidation", "cpu_scheduler", "payment_retry", "log_shipping", "rate_limiter"],
};

/** This build may take this multiple of the time of the fastest clone, and these seconds more. */
const LIMIT = { factor: 1.1, seconds: 0.1 };

async function check(clone, name) {
  const args = ["check", `bench/models/ordinary/${name}.steps`, "--workers", "1", "--format", "json"];
  const { stdout, status, processor } = await measured(process.execPath, [builtCommand(clone), ...args], { cwd: root });
  if (status !== 0) throw new Error(`${name} has the status ${status} in ${clone}`);
  return { processor, counts: JSON.stringify(JSON.parse(stdout).counts) };
}

async function rowOf(name, group, clones, rounds) {
  const runs = clones.map(() => []);
  for (let round = 0; round < rounds; round++)
    for (const [at, clone] of clones.entries()) runs[at].push(await check(clone, name));
  if (new Set(runs.flat().map(({ counts }) => counts)).size > 1) throw new Error(`the counts of ${name} differ`);
  const seconds = runs.map((each) => median(each.map(({ processor }) => processor)));
  const [own, ...earlier] = seconds;
  const isSlower = own > LIMIT.factor * Math.min(...earlier) + LIMIT.seconds;
  return [`${name} (${group})`, ...seconds.map((each) => each.toFixed(2)), isSlower ? "too slow" : ""];
}

const options = { runs: { type: "string", default: "3" }, only: { type: "string", default: "" } };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const clones = [root, ...positionals.map((path) => resolve(path))];
const rows = [];
for (const [group, names] of Object.entries(SPECS))
  for (const name of names.filter((each) => new RegExp(values.only).test(`${each} ${group}`)))
    rows.push(await rowOf(name, group, clones, Number(values.runs)));
console.log(markdown(["processor seconds", "this build", ...positionals, ""], rows, 1));
if (rows.some((row) => row.at(-1))) process.exitCode = 1;
