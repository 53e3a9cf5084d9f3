// Everystep's own runs: the built command, as a user starts it.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { measured } from "./processes.mjs";

/** The exit status of a check that has reached a limit. */
const INCOMPLETE = 3;

/**
 * Returns the runs of a model: with its invariant alone, and with each further claim.
 *
 * @param {string} root the project's folder
 * @param {import("./models.mjs").Model} model
 * @param {string} [off] as in `Job`
 * @returns {readonly import("./rounds.mjs").Contender[]}
 */
export function ours(root, model, off) {
  const { spec, constants, invariant, claims = {}, isInductive, memory } = model;
  const values = Object.entries(constants).flatMap(([constant, value]) => ["--const", `${constant}=${value}`]);
  const action = isInductive ? ["induct"] : ["check", "--no-symmetry"];
  const args = [builtCommand(root), ...action, spec, ...values, "--format", "json"];
  if (invariant !== undefined) args.push("--claim", invariant);
  if (model.isReduced) args.push("--reduce");
  if (memory !== undefined) args.push("--memory", memory);
  const env = environmentWith({ off });
  const contender = (name, ...options) => ({
    name,
    run: async () => readRun(await measured(process.execPath, [...args, ...options], { cwd: root, env }), model),
  });
  const compiled = model.workers.flatMap((workers) => {
    const options = ["--workers", String(workers), ...(isInductive ? [] : ["--engine", "generated"])];
    const withClaim = ([kind, claim]) => contender(nameOfRun(workers, kind), ...options, "--claim", claim);
    return [contender(nameOfRun(workers), ...options), ...Object.entries(claims).map(withClaim)];
  });
  if (model.expansion !== undefined) {
    const [expanded] = ours(root, { ...model, spec: model.expansion, expansion: undefined });
    compiled.push({ ...expanded, name: "its calls written out" });
  }
  return model.reference ? [...compiled, contender("reference interpreter", "--engine", "reference")] : compiled;
}

/**
 * @typedef {object} Job
 * @property {string} module the name of the file, without its ending
 * @property {string} [config] the name of the file, without `.cfg`. A `.steps` spec has none.
 * @property {number} workers
 * @property {number} seconds the time limit
 * @property {number} [mebibytes] the memory limit of Everystep
 * @property {number} [maxStates] a search counts as finished if it gets this far
 * @property {string} [off] the value of `EVERYSTEP_OFF`
 * @property {number} [killedAfter] seconds until the first checkpoint. The check is then killed, and resumed.
 * @property {readonly string[]} [options] further ones for `everystep check`
 * @property {readonly string[]} [tlcOptions] further ones for TLC
 */

/**
 * Checks a spec in the folder `cwd`. Of the counts only the states are kept, as for TLC.
 *
 * @param {Job} job
 * @returns {Promise<import("./rounds.mjs").Run>}
 */
export async function checkModule(root, cwd, job) {
  const { module, config, workers, seconds, mebibytes, maxStates, killedAfter, options: further = [] } = job;
  const options = ["--workers", String(workers), "--format", "json", ...further];
  if (mebibytes !== undefined) options.push("--memory", `${mebibytes}m`);
  if (maxStates !== undefined) options.push("--max-states", String(maxStates));
  const files = config === undefined ? [`${module}.steps`] : [`${module}.tla`, "--config", `${config}.cfg`];
  const args = [builtCommand(root), "check", ...files, ...options];
  const env = environmentWith(job);
  const result = await (killedAfter
    ? killedOnce(args, cwd, job)
    : measured(process.execPath, args, { cwd, env, seconds }));
  if (result.seconds >= seconds) return { refused: `not finished after ${seconds} s` };
  const { cut, counts } = result.status === INCOMPLETE ? JSON.parse(result.stdout || "{}") : {};
  if (cut && cut.kind !== "max-states") return { refused: `incomplete at ${counts.states} states: ${cut.kind}` };
  const run = readRun(cut ? { ...result, status: 0 } : result, {});
  if (run.refused !== undefined) return run;
  return { ...run, counts: { states: run.counts.states } };
}

export function environmentWith({ off }) {
  return { ...process.env, ...(off && { EVERYSTEP_OFF: off }) };
}

/** Measures both runs together. */
async function killedOnce(check, cwd, { seconds, killedAfter }) {
  const args = [...check, "--checkpoint", "saved", "--every", `${killedAfter}s`];
  const isKilled = () => existsSync(join(cwd, "saved"));
  const first = await measured(process.execPath, args, { cwd, seconds, isKilled });
  if (first.status !== null) return { ...first, status: 1, stderr: first.stderr || "it ended before it was killed" };
  const second = await measured(process.execPath, args, { cwd, seconds });
  const memory = first.memory && Math.max(first.memory, second.memory);
  const processor = first.processor && first.processor + second.processor;
  return { ...second, seconds: first.seconds + second.seconds, processor, memory };
}

export function builtCommand(root) {
  const command = join(root, "dist/cli/main.js");
  if (!existsSync(command)) throw new Error("there is no dist/: npm run build");
  return command;
}

/** @param {string} [kind] of a further claim */
export function nameOfRun(workers, kind) {
  return `${workers === 1 ? "1 worker" : `${workers} workers`}${kind === undefined ? "" : `, with \`${kind}\``}`;
}

/** @returns {import("./rounds.mjs").Run} */
function readRun({ stdout, stderr, status, ...used }, { isInductive, invariant }) {
  if (status !== 0) return { refused: stderr.trim().split("\n")[0] || `exit status ${status}` };
  const { counts, spilled, claims } = JSON.parse(stdout);
  if (!isInductive) return { counts, spilled, ...used };
  const { satisfying, steps } = claims.find(({ name }) => name === invariant).induction;
  return { counts: { states: satisfying, steps }, ...used };
}
