// SPIN and Rumur, on the same algorithms with the same atomicity. The times leave out translating and compiling.
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { measured } from "./processes.mjs";

/** The folders with compiled peers; `clear` removes them. */
const buildFolders = [];

export function clear() {
  for (const folder of buildFolders.splice(0)) rmSync(folder, { recursive: true, force: true });
}

/** Makes the run of a peer for a model of `models.mjs`; each throws an `Error` when the model does not compile. */
const makers = {
  "spin-dfs": (root, model) => spin(root, model, ["-DNOREDUCE"]),
  "spin-bfs": (root, model) => spin(root, model, ["-DNOREDUCE", "-DBFS"]),
  "spin-reduced": (root, model) => spin(root, model, []),
  "spin-reduced-fair": (root, model) => spin(root, model, [], model.promela.liveness),
  rumur: (root, model) => rumur(root, model, 1),
  "rumur-2": (root, model) => rumur(root, model, 2),
};

const titles = {
  "spin-dfs": "SPIN, depth first",
  "spin-bfs": "SPIN, breadth first",
  "spin-reduced": "SPIN, partial-order reduction",
  "spin-reduced-fair": "SPIN, the same with `property`",
  rumur: "Rumur, 1 thread",
  "rumur-2": "Rumur, 2 threads",
};

/**
 * The runs of a model's peers that are installed, and the names of those that are not.
 *
 * @param {string} root the project's folder
 * @param {import("./models.mjs").Model} model
 * @param {string} wanted a prefix of the names to include
 * @returns {readonly import("./rounds.mjs").Contender[]}
 */
export function peers(root, model, wanted) {
  return model.peers
    .filter((name) => name.startsWith(wanted))
    .map((name) => {
      const lacking = [name.split("-")[0], "gcc"].filter((program) => !isInstalled(program));
      if (lacking.length > 0)
        return { name: titles[name], missing: `not installed: apt-get install ${lacking.join(" ")}` };
      return { name: titles[name], run: makers[name](root, model) };
    });
}

export function isInstalled(program) {
  return spawnSync(program, [program === "spin" ? "-V" : "--version"]).error === undefined;
}

function createBuildFolder() {
  const folder = mkdtempSync(join(tmpdir(), "everystep-bench-"));
  buildFolders.push(folder);
  return folder;
}

function build(cwd, ...commands) {
  for (const [program, ...args] of commands) {
    const { status, stdout, stderr, error } = spawnSync(program, args, { cwd, encoding: "utf8" });
    if (status !== 0) throw new Error(`${program} ${args.join(" ")}: ${error?.message ?? stdout + stderr}`);
  }
}

/**
 * With partial-order reduction, SPIN gets a version with a process each, and its states are not compared with ours.
 * Hash table and stack never have to grow.
 *
 * @param {string} [liveness] the macro of a claim to check under weak fairness
 */
function spin(root, { spec, constants, promela, ...model }, search, liveness) {
  const folder = createBuildFolder();
  const isReduced = !search.includes("-DNOREDUCE");
  const version = isReduced && promela === undefined ? "_processes" : "";
  const source = join(root, "bench/peers", `${basename(spec, ".steps")}${version}.pml`);
  const defined = Object.entries(constants).map(([name, value]) => `-D${name}=${value}`);
  const claim = liveness === undefined ? "-DSAFETY" : `-D${liveness}`;
  build(folder, ["spin", ...defined, claim, "-a", source], ["gcc", "-O3", claim, ...search, "-o", "pan", "pan.c"]);
  const states = model.unreducedStates ?? model.states;
  const slots = version === "" ? states * 2 : states / 2;
  const args = [`-w${Math.ceil(Math.log2(slots))}`, `-m${promela?.depth ?? Math.min(states, 2_000_000)}`];
  if (liveness !== undefined) args.push("-a", "-f");
  return async () => {
    const { stdout, ...used } = await measured(join(folder, "pan"), args, { cwd: folder });
    const stored = Number(/^\s*(\d+) states, stored/m.exec(stdout)?.[1]);
    if (!stdout.includes("errors: 0") || stdout.includes("max search depth too small")) return { refused: stdout };
    if (isReduced) return { counts: {}, reduced: stored, ...used };
    // It counts the arrival at the initial state as a transition.
    const steps = Number(/^\s*(\d+) transitions/m.exec(stdout)?.[1]) - 1;
    if (promela !== undefined) return { counts: { states: stored, steps }, ...used };
    // It counts one more: the state before the first value of a variable is chosen.
    return { counts: { states: stored - 1 }, ...used };
  };
}

/** Rumur has no constraints, so it also counts the states that a constraint excludes. */
function rumur(root, { spec, constants }, threads) {
  const folder = createBuildFolder();
  const name = `${basename(spec, ".steps")}.m`;
  writeFileSync(join(folder, name), withConstants(readFileSync(join(root, "bench/peers", name), "utf8"), constants));
  build(
    folder,
    ["rumur", "--threads", String(threads), "--deadlock-detection", "off", "--output", "model.c", name],
    ["gcc", "-std=c11", "-O3", "-march=native", "-mcx16", "-o", "model", "model.c", "-lpthread", "-latomic"],
  );
  return async () => {
    const { stdout, ...used } = await measured(join(folder, "model"), []);
    const [, states, steps] = /(\d+) states, (\d+) rules fired/.exec(stdout) ?? [];
    if (!stdout.includes("No error found") || states === undefined) return { refused: stdout };
    return { counts: { found: Number(states), steps: Number(steps) }, ...used };
  };
}

function withConstants(text, constants) {
  return Object.entries(constants).reduce((changed, [name, value]) => {
    const line = new RegExp(`^const ${name}: \\d+;`, "m");
    if (!line.test(changed)) throw new Error(`no constant ${name}`);
    return changed.replace(line, `const ${name}: ${value};`);
  }, text);
}
