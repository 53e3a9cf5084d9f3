// Measures when `check` finds deep bugs: `node bench/deep-bugs.mjs [--seeds N] [--only REGEX] [FILE[:MODEL]…]`. Each check
// has a process of its own and one worker. A figure is the median over the seeds.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { measured } from "./processes.mjs";
import { median } from "./rounds.mjs";
import { markdown } from "./table.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const RAFT = "bench/models/runs/raft.steps";

/** A file, and a model or the value of a constant. */
const BUGS = [
  ...["any_log", "forgets_vote", "figure8"].map((model) => `${RAFT}:${model}`),
  "bench/models/endless/late_ack.steps",
  ...[2, 3, 4].map((bug) => `bench/models/endless/paxos.steps:Bug=${bug}`),
  // A deadlock, a failed assertion, a bug of shared memory, and a TLA+ module.
  "bench/models/runs/diners.steps",
  "bench/models/endless/fencing.steps",
  "bench/models/runs/filter.steps:weak",
  "bench/models/endless/Streak.tla",
];

function processorSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** A TLA+ module has its configuration beside it. */
async function modelOf(bug) {
  const [file, choice = ""] = bug.split(":");
  const text = readFileSync(file, "utf8");
  if (file.endsWith(".tla")) {
    const { compileTla } = await import("../dist/features/assembly/tla/index.js");
    const name = file.replace(/tla$/, "cfg");
    return compileTla(text, { name: file, config: { name, text: readFileSync(name, "utf8") } }).model;
  }
  const { compile } = await import("../dist/index.js");
  const [name, value] = choice.split("=");
  const chosen = value === undefined ? { model: name || undefined } : { constants: { [name]: value } };
  return compile(text, { name: file, ...chosen }).model;
}

/** Returns the seconds until the find and until its trace is shown, and the steps and the finder of that trace. */
async function seek(bug, seed, patience) {
  // With the flags of the command, V8 spends less time on optimising. The library still starts more slowly.
  (await import("../.modules/cli/supervisor/optimiser.js")).optimiseJavaScriptLater();
  const { check } = await import("../dist/features/assembly/check.js");
  const model = await modelOf(bug);
  const interrupt = new AbortController();
  let found;
  const { status, claims, faults } = await check(model, {
    seed,
    signal: interrupt.signal,
    onProgress: () => found === undefined && processorSeconds() > patience && interrupt.abort(),
    // The command prints its news with these two.
    onInterim: (interim) => {
      if (interim.status === "fails") found ??= processorSeconds();
    },
    onGoingOn: () => interrupt.abort(),
  });
  if (status !== "fails") return [];
  const [{ trace, finder = "the first search" }] = [...claims.filter((claim) => claim.status === "fails"), ...faults];
  return [found ?? processorSeconds(), processorSeconds(), trace.states.length - 1, finder];
}

async function rowOf(bug, { seeds, patience }) {
  const runs = [];
  for (let seed = 0; seed < Number(seeds); seed++) {
    const args = [fileURLToPath(import.meta.url), "--seed", String(seed), "--patience", patience, bug];
    const { stdout, stderr, status } = await measured(process.execPath, args, { cwd: root });
    if (status !== 0) throw new Error(`${bug}: status ${status}\n${stderr}`);
    runs.push(JSON.parse(stdout));
  }
  const [found, shown, steps] = [0, 1, 2].map((at) => median(runs.map((run) => run[at] ?? Infinity)));
  const seconds = (value = Infinity) => (value < Infinity ? value.toFixed(1) : "missed");
  return [
    bug,
    seconds(found),
    seconds(shown),
    steps < Infinity ? `${steps}` : "",
    runs.map(([each]) => seconds(each)).join(" "),
    [...new Set(runs.flatMap((run) => run[3] ?? []))].join(", "),
  ];
}

const text = (value) => ({ type: "string", ...(value !== undefined && { default: value }) });
const options = { seeds: text("5"), only: text(""), patience: text("30"), seed: text() };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
if (values.seed !== undefined) {
  console.log(JSON.stringify(await seek(positionals[0], Number(values.seed), Number(values.patience))));
} else {
  const rows = [];
  for (const bug of positionals.length > 0 ? positionals : BUGS)
    if (new RegExp(values.only).test(bug)) rows.push(await rowOf(bug, values));
  const head = ["bug", "processor s until the find", "until its trace", "steps", "by seed", "found by"];
  console.log(markdown(head, rows, 1));
}
