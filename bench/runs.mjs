// Measures runs of specs with a `duplicating` channel: `node bench/runs.mjs [ROUNDS]`. Each may take twice the processor
// time of the command beside it.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { builtCommand } from "./ours.mjs";
import { measured } from "./processes.mjs";
import { median } from "./rounds.mjs";
import { markdown } from "./table.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));
const MAX_RATIO = 2;

async function secondsOf(args) {
  const command = [builtCommand(root), "check", ...args, "--workers", "1"];
  const { status, stderr, processor } = await measured(process.execPath, command, { cwd: root, seconds: 60 });
  if (status !== 0) throw new Error(`${args.join(" ")}: status ${status}\n${stderr}`);
  if (processor === undefined) throw new Error("the processor time needs /proc");
  return processor;
}

const [rounds = "7"] = process.argv.slice(2);
if (!/^[1-9]\d*$/.test(rounds)) {
  console.error("usage: node bench/runs.mjs [ROUNDS]");
  process.exit(2);
}
const folder = mkdtempSync(join(tmpdir(), "everystep-runs-"));
try {
  const [raft, plain] = ["bench/models/runs/raft.steps", join(folder, "raft.steps")];
  writeFileSync(plain, readFileSync(join(root, raft), "utf8").replace(", duplicating", ""));
  const cases = [
    [[raft, "--run", "overwritten"], "the same without `duplicating`", [plain, "--run", "overwritten"]],
    [["bench/models/runs/copies.steps", "--run", "twenty"], "a small check", ["examples/dijkstra.steps"]],
  ];
  const rows = [];
  for (const [args, name, other] of cases) {
    const pairs = [];
    for (let round = 0; round < Number(rounds); round++) pairs.push([await secondsOf(args), await secondsOf(other)]);
    const [own, beside] = [0, 1].map((side) => median(pairs.map((pair) => pair[side])));
    if (own > MAX_RATIO * beside) process.exitCode = 1;
    rows.push([args.join(" "), name, ...[own, beside, own / beside].map((each) => each.toFixed(2))]);
  }
  console.log(markdown(["check", "compared with", "processor s", "its processor s", "× its time"], rows, 2));
} finally {
  rmSync(folder, { recursive: true, force: true });
}
