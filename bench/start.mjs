// Measures small checks, with the default workers, against another built clone: `node bench/start.mjs CLONE [ROUNDS]`.
// Stored bytecode slows the start as it grows. So both builds run as copies, which store the same runs first.
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { builtCommand } from "./ours.mjs";
import { measured } from "./processes.mjs";
import { median } from "./rounds.mjs";
import { markdown } from "./table.mjs";

const root = fileURLToPath(new URL("../", import.meta.url));

/** With the exit status of each. */
const SPECS = {
  "01-counter.steps": 1,
  "dijkstra.steps": 0,
  "bakery.steps": 0,
  "clocks.steps": 0,
  "byzantine.steps": 0,
  "tla/Lock.tla": 1,
};

function copyWithoutBytecode(build, copy) {
  cpSync(join(build, "dist"), join(copy, "dist"), { recursive: true, filter: (path) => !/\.cache[.\d]*$/.test(path) });
  cpSync(join(build, "package.json"), join(copy, "package.json"));
  symlinkSync(resolve(build, "node_modules"), join(copy, "node_modules"), "junction");
  return copy;
}

/** Returns the processor seconds of each build. Both read the examples of the clone, which this build accepts too. */
async function checkInTurn(builds, spec) {
  const seconds = [];
  for (const build of builds) {
    const args = [builtCommand(build), "check", join("examples", spec)];
    const { status, stderr, processor } = await measured(process.execPath, args, { cwd: clone });
    if (status !== SPECS[spec]) throw new Error(`${spec}: status ${status}\n${stderr}`);
    if (processor === undefined) throw new Error("the processor time needs /proc");
    seconds.push(processor);
  }
  return seconds;
}

const [clone, rounds = "15"] = process.argv.slice(2);
if (clone === undefined || !/^[1-9]\d*$/.test(rounds)) {
  console.error("usage: node bench/start.mjs CLONE [ROUNDS]");
  process.exit(2);
}
const folder = mkdtempSync(join(tmpdir(), "everystep-start-"));
try {
  const builds = [root, clone].map((build, at) => copyWithoutBytecode(build, join(folder, String(at))));
  for (const spec of Object.keys(SPECS)) await checkInTurn(builds, spec);
  const rows = [];
  for (const spec of Object.keys(SPECS)) {
    const pairs = [];
    for (let round = 0; round < Number(rounds); round++) pairs.push(await checkInTurn(builds, spec));
    const columns = [([own]) => own, ([, other]) => other, ([own, other]) => own / other];
    rows.push([spec, ...columns.map((column) => median(pairs.map(column)).toFixed(2))]);
  }
  console.log(markdown(["spec", "processor s", "the clone", "× its time"], rows, 1));
} finally {
  rmSync(folder, { recursive: true, force: true });
}
