// TLC and Everystep, on the TLA+ versions of the models in peers/.
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, join } from "node:path";
import { builtCommand, checkModule, nameOfRun } from "./ours.mjs";
import { measured } from "./processes.mjs";

/** The kinds of claims that TLC checks as a PROPERTY. It has nothing for `reachable` and `always possible`. */
const PROPERTIES = ["step invariant", "property", "refines"];

/** TLC recommends this collector. Java's default of a quarter of the memory would be a third of Everystep's. */
const JAVA_OPTIONS = ["-XX:+UseParallelGC", "-XX:MaxRAMPercentage=75"];

const MAX_SECONDS = 600;

/**
 * Returns a run for each of ours that TLC can make.
 *
 * @param {string} root the project's folder
 * @param {import("./models.mjs").Model} model
 * @param {string} jar the absolute path of tla2tools.jar, or a class path
 * @returns {readonly import("./rounds.mjs").Contender[]}
 */
export function tlc(root, model, jar) {
  return onModule(root, model, "TLC", (cwd, job) => runTlc({ jar }, cwd, job));
}

/** Returns the runs of `tlc`, made by Everystep. */
export function oursOnModule(root, model) {
  return onModule(root, model, "TLA+", (cwd, job) => checkModule(root, cwd, job));
}

function onModule(root, model, title, check) {
  if (model.long) return [];
  const module = basename(model.spec, ".steps");
  const claims = Object.entries(model.claims ?? {}).filter(([kind]) => PROPERTIES.includes(kind));
  const run = (workers, property) =>
    inCopyOf(join(root, "bench/peers"), (cwd) => {
      writeFileSync(join(cwd, `${module}.cfg`), configuration(model, property));
      return check(cwd, { module, config: module, workers, seconds: MAX_SECONDS });
    });
  return model.workers.flatMap((workers) =>
    [[], ...claims].map(([kind, claim]) => ({
      name: `${title}, ${nameOfRun(workers, kind)}`,
      run: () => run(workers, claim),
    })),
  );
}

/** Calls `use` with a temporary copy of a folder, because TLC writes beside the module. */
export async function inCopyOf(folder, use) {
  const copy = mkdtempSync(join(tmpdir(), "everystep-bench-"));
  try {
    cpSync(folder, copy, { recursive: true, dereference: true });
    return await use(copy);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

/**
 * @param {{ jar?: string, community?: string, peer?: string }} paths
 *   `community`: a folder or a jar with further modules; `peer`: the command of a checker that runs in place of TLC
 * @param {string} cwd
 * @param {import("./ours.mjs").Job} job
 */
export async function runTlc(paths, cwd, { module, config, workers, seconds, maxStates, tlcOptions = [] }) {
  const options = ["-workers", String(workers), "-checkpoint", "0", "-config", `${config}.cfg`];
  const [program, ...first] = paths.peer?.split(" ") ?? ["java", ...tlcArguments(paths, cwd)];
  const args = [...first, ...options, ...tlcOptions, module];
  return readRun(await measured(program, args, { cwd, seconds }), seconds, maxStates);
}

/** Returns the arguments of `java` that start TLC. */
export function tlcArguments({ jar, community }, cwd) {
  const classes = community === undefined ? jar : jar + delimiter + community;
  return [...JAVA_OPTIONS, `-Djava.io.tmpdir=${cwd}`, "-cp", classes, "tlc2.TLC"];
}

/**
 * Runs `everystep tlc`.
 *
 * @param {import("./ours.mjs").Job} job
 */
export async function runOurTlc(root, cwd, { module, config, workers, seconds, mebibytes }) {
  const limit = mebibytes === undefined ? [] : [`-Xmx${mebibytes}m`];
  const args = [builtCommand(root), "tlc", ...limit, "-workers", String(workers), "-config", `${config}.cfg`, module];
  return readRun(await measured(process.execPath, args, { cwd, seconds }), seconds);
}

/** Deadlock is not checked, because TLA+ has no `done when`. */
function configuration({ constants, invariant, constraint }, property) {
  const values = Object.entries(constants).map(([name, value]) => [
    "CONSTANT",
    `${name} = ${String(value).toUpperCase()}`,
  ]);
  const names = { SPECIFICATION: "Spec", INVARIANT: invariant, CONSTRAINT: constraint, PROPERTY: property };
  const lines = [...values, ...Object.entries(names), ["CHECK_DEADLOCK", "FALSE"]].filter(
    ([, value]) => value !== undefined,
  );
  return lines.map((line) => `${line.join(" ")}\n`).join("");
}

/** @returns {import("./rounds.mjs").Run} */
function readRun({ stdout, stderr, status, ...used }, seconds, maxStates = Number.POSITIVE_INFINITY) {
  const counts = /^[\d,]+ states generated, ([\d,]+) distinct states found, ([\d,]+) states left/m.exec(stdout) ?? [];
  const [states, queued] = counts.slice(1).map((text) => Number(text.replaceAll(",", "")));
  const isFinished = status === 0 && (queued === 0 || states >= maxStates);
  // TLC ends only after all successors of a state.
  if (isFinished) return { counts: { states: Math.min(states, maxStates) }, ...used };
  if (used.seconds >= seconds) return { refused: `not finished after ${seconds} s` };
  return { refused: /^Error: .*/m.exec(`${stdout}\n${stderr}`)?.[0] ?? `no result, exit status ${status ?? "none"}` };
}
