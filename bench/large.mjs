// Measures what helps if a search cannot finish. Arguments select among `parts`.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { builtCommand } from "./ours.mjs";
import { measured } from "./processes.mjs";
import { grouped, markdown } from "./table.mjs";

const root = fileURLToPath(new URL("..", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "everystep-large-"));
const QUEUE = "docs/large-models/queue.steps";
const UNSEEN = "bench/models/deep";
const LOG = "bench/models/endless_log.steps";
const ENDLESS = "bench/models/endless";
const THREE = "-c Jobs=3 -c Workers=3";

function edited(file, edit) {
  const path = join(folder, basename(file));
  writeFileSync(path, edit(readFileSync(join(root, file), "utf8")));
  return path;
}

/** The weights of walks were chosen with these bugs in sight. */
const known = () => [
  ...[1, 2, 3].map((bug) => [`queue, bug ${bug}`, QUEUE, `${THREE} -c Bug=${bug}`]),
  ["saga, three orders", "specs/saga.steps", "-c Orders=3"],
  ["Paxos, four ballots", "specs/broken/paxos_forgetful.steps", "-c Ballots=4"],
  ["bakery, five processes", "specs/broken/bakery_no_choosing.steps", "-c N=5 -c MaxTicket=5"],
  [
    "glibc, five threads",
    edited("specs/bugs/glibc_condvar.steps", (text) => text.replaceAll("..3", "..5")),
    "-c Items=6",
  ],
  ["Treiber, five threads", "specs/treiber.steps", "-c N=5 -c M=5 -c Calls=10 --claim Apart"],
];

/** Never tune on these. */
const unseen = () => readdirSync(join(root, UNSEEN)).map((name) => [basename(name, ".steps"), join(UNSEEN, name), ""]);

async function everystep(command, file, flags, isKilled) {
  const args = [builtCommand(root), command, file, "--workers", "1", ...flags.split(" ").filter(Boolean)];
  const run = await measured(process.execPath, args, { cwd: root, isKilled });
  if (![0, 1, 3].includes(run.status) && !isKilled?.(run.stderr)) throw new Error(`${args.join(" ")}\n${run.stderr}`);
  return run;
}

async function hunt(command, file, flags) {
  const { stdout, processor } = await everystep(command, file, `${flags} --format json`);
  const result = JSON.parse(stdout);
  const failed = (result.shortened ?? result).claims.find(({ status }) => status === "fails");
  if (failed === undefined) return "missed";
  const finder = command === "check" && result.walks === undefined ? ", by the search" : "";
  return `${failed.trace.states.length - 1} steps${finder}, ${processor?.toFixed(1)} s`;
}

async function huntAll(bugs) {
  const rows = [];
  for (const [name, file, flags] of bugs)
    rows.push([
      name,
      await hunt("check", file, `${flags} --max-states 1000000`),
      await hunt("simulate", file, `${flags} --seed 1 --mix --time 9s`),
      await hunt("simulate", file, `${flags} --seed 1 --time 9s`),
    ]);
  return markdown(["bug", "`check`", "mixed runs", "uniform runs"], rows, 1);
}

/** Compares plain `check` with the median of three simulations. The search of Chandra-Toueg goes on after a find. */
async function huntWithoutLimit() {
  const forgetful = edited(`${ENDLESS}/chandra_toueg.steps`, (text) => text.replace("  ts := r", ""));
  const bugs = [
    ["Paxos, bug 3", `${ENDLESS}/paxos.steps`, "-c Bug=3"],
    ["Chandra-Toueg without `ts := r`", forgetful, "", (stderr) => stderr.includes("Found a violation")],
  ];
  const rows = [];
  for (const [name, file, flags, isKilled] of bugs) {
    const checked = await everystep("check", file, flags, isKilled);
    const times = [];
    for (const seed of [1, 2, 3])
      times.push((await everystep("simulate", file, `${flags} --seed ${seed} --mix --time 2m`)).processor);
    const [, median] = times.sort((one, other) => one - other);
    rows.push([name, ...[checked.processor, median, checked.processor / median].map((figure) => figure?.toFixed(1))]);
  }
  return markdown(["processor s", "`check`", "`simulate`", "ratio"], rows, 1);
}

/** Makes only the edits, and adds only the flags, that the report of a cut-off proposes. */
async function obeyReport() {
  const { stdout: report } = await everystep("check", QUEUE, `${THREE} --max-states 200000`);
  const file = edited(QUEUE, (text) => {
    const lines = text.split("\n");
    for (const [, written, line] of report.matchAll(/write `(.*?)` in line (\d+)/g)) lines[line - 1] = written;
    for (const [, line, label] of report.matchAll(/line (\d+) does nothing.* remove `(.*?)`/g))
      lines[line - 1] = lines[line - 1].replace(label, "");
    return lines.join("\n");
  });
  const flags = report.match(/(?<=`)--[^`]*/g).join(" ");
  const { stdout, processor } = await everystep("check", file, `${THREE} ${flags} --format json`);
  const { status, counts } = JSON.parse(stdout);
  return `The edited queue: ${status}, ${grouped(counts.states)} states, ${processor?.toFixed(1)} processor s.`;
}

/** Compares all claims of the queue with one invariant. The two checks take turns. */
async function timeLiveness() {
  const checkInvariant = () => everystep("check", QUEUE, "--claim OneEmail");
  // The first run of a build saves its bytecode.
  await checkInvariant();
  const [all, one] = await Promise.all([everystep("check", QUEUE, ""), checkInvariant()]);
  for (const { status, stdout } of [all, one]) if (status !== 0) throw new Error(stdout);
  const row = [all.processor, one.processor, all.processor / one.processor].map((figure) => figure?.toFixed(2));
  return markdown(["processor s", "all claims", "`OneEmail`", "ratio"], [["queue", ...row]], 1);
}

/** Compares ABD with and without its claim, in turns. Then lets two monitors grow into a memory limit. */
async function timeMonitor() {
  const checkAbd = (claim) =>
    everystep("check", "specs/abd.steps", `-c Clients=3 -c Calls=4 --claim ${claim} --format json`);
  const checkLog = (model) => everystep("check", LOG, `--model ${model} --memory 200m --no-spill --format json`);
  await checkAbd("deadlock");
  const [monitored, plain] = await Promise.all([checkAbd("Register"), checkAbd("deadlock")]);
  const runs = {
    ABD: monitored,
    "ABD without the claim": plain,
    "an endless log, 200 MiB": await checkLog("endless"),
    "twelve appends at once, 200 MiB": await checkLog("wide"),
  };
  const rows = Object.entries(runs).map(([name, { stdout, processor, memory }]) => {
    const { status, counts, remarks = [] } = JSON.parse(stdout);
    const cause = remarks.find(({ code }) => code === "variable grows")?.details.name ?? "";
    return [
      name,
      status,
      cause,
      grouped(counts.states),
      processor?.toFixed(2),
      memory && (memory / 2 ** 20).toFixed(0),
    ];
  });
  return markdown(["model", "status", "named cause", "states", "processor s", "peak MiB"], rows, 3);
}

/** Shows the highest rungs after 15 s. */
async function climb() {
  const unbounded = edited("specs/suzuki_kasami.steps", (text) => text.replace(" of int max 1", " of int"));
  const specs = [
    ["Paxos, `--bounded`", `${ENDLESS}/paxos.steps`, "--bounded"],
    ["Safra, `--bounded`", `${ENDLESS}/safra.steps`, "--bounded"],
    ["Lamport's lock for three", "specs/lamport_mutex.steps", "-c N=3"],
    ["Suzuki-Kasami for three, without `max`", unbounded, "-c N=3"],
  ];
  const rows = [];
  for (const [name, file, flags] of specs) {
    const { bounded = {} } = JSON.parse((await everystep("check", file, `${flags} --time 15s --format json`)).stdout);
    const cellOf = (rung) => (rung ? `${rung.conditions.join(", ")}: ${grouped(rung.counts.states)} states` : "");
    rows.push([name, cellOf(bounded.rung), cellOf(bounded.renumbered)]);
  }
  return markdown(["after 15 s", "rung", "rung for all numbers"], rows, 3);
}

const parts = {
  ladder: climb,
  known: () => huntAll(known()),
  unseen: () => huntAll(unseen()),
  unlimited: huntWithoutLimit,
  queue: obeyReport,
  liveness: timeLiveness,
  monitor: timeMonitor,
};
try {
  const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(parts);
  for (const name of names) console.log(`${await parts[name]()}\n`);
} finally {
  rmSync(folder, { recursive: true });
}
