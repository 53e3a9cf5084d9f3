// Industrial TLA+ models, as paths into clones of their repositories. README.md names the commits.
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { inCopyOf } from "./tlc.mjs";

const OUR_MODULES = fileURLToPath(new URL("models/industrial", import.meta.url));

/**
 * @typedef {object} Source
 * @property {string} module one of the clone, or of models/industrial
 * @property {string} [folder] of the modules, starting with the name of the clone, or absolute
 * @property {string} [config] the configuration, from that folder; by default ours, with the name of the module
 * @property {Record<string, number | string>} [constants] replace those of the configuration, or are added
 * @property {string} [constraint] is added to the configuration
 * @property {string | readonly string[]} [without] keywords whose lines are removed, with the indented ones below
 * @property {string} [added] further lines of the configuration
 * @property {string} [trusted] the claims and the name of a view that is not exact. `check` then accepts it, as TLC does
 * @property {string} [property] is checked under `LivenessSpec`, without view and symmetry
 * @property {() => string} [steps] returns a `.steps` spec, in place of a module
 * @property {number} [states] those of a complete search
 * @property {readonly string[]} [options] of `everystep check`
 */

/** @type {Record<string, Source>} The models at their full size. */
export const sources = {
  Raft: {
    folder: "raft-tlaplus/specifications/standard-raft",
    module: "Raft",
    config: "Raft.cfg",
    trusted: "LeaderHasAllAckedValues, NoLogDivergence within view",
  },
  etcd: { folder: "raft/tla", module: "MCetcdraft", config: "MCetcdraft.cfg" },
  Zab: { folder: "zookeeper-tla-spec/high-level-spec", module: "BoundedZab" },
  Mongo: { folder: "logless-reconfig", module: "MCMongoRaftReconfig", config: "models/MCMongoRaftReconfig.cfg" },
  // The file's translation differs from its algorithm. TLC checks the first, and `check` would check both.
  qspinlock: { folder: "kernel-tla", module: "qspinlock", config: "qspinlock.cfg", options: ["--pluscal", "file"] },
  KRaft: { folder: "kafka-tlaplus/kraft/kip_996", module: "kraft_kip_996", config: "kraft_kip_996.cfg" },
  WideView: { module: "WideView" },
  PaxosCommit: {
    folder: "Examples/specifications/transaction_commit",
    module: "PaxosCommit",
    config: "PaxosCommit.cfg",
    states: 1_321_761,
  },
  transactions: {
    folder: "kafka-tlaplus/transactions/diary/02_AddPartitionsToTxn/tlaplus",
    module: "kafka_transactions",
    config: "kafka_transactions.cfg",
    states: 10_897,
  },
  dij: {
    module: "dij",
    steps: () => readFileSync(new URL("../specs/conformance/dij.steps", import.meta.url), "utf8"),
    options: ["--const", "N=4", "--no-symmetry", "--claim", "Mutex"],
    states: 33_288_512,
  },
};

/** Returns a spec of two states with a table of constants, as a generator would write it. */
function tableSpec(bytes) {
  let rows = "  (0, 1)";
  for (let row = 1; rows.length < bytes; row++) rows += `,\n  (${row}, ${(7 * row + 1) % 1000})`;
  return `spec Table
const Edges = {
${rows}
}
var n: 0..1 = 0
action Flip { n := 1 - n }
invariant Fine: n < size(Edges)
`;
}

/** Each of these needs memory for something other than its visited set. */
const tightSearches = [
  { name: "Sorted", states: 3003 },
  { name: "Scratch", states: 150 ** 2 },
  { name: "Burst", states: 63_061 },
  { name: "Replicas", states: 60 ** 3 },
  { name: "StopAfter", states: 4 ** 8 },
  { name: "Table", steps: () => tableSpec(100_000), states: 2 },
  { ...sources.Raft, name: "Raft liveness", property: "ValuesNotStuck", maxStates: 3e6, states: 3e6, long: true },
].map((model) => ({ module: model.name, ...model, name: `${model.name} tight`, command: "check", mebibytes: 200 }));

/** Complete searches, with the states that TLC finds. */
export const searches = [
  {
    name: "Raft",
    module: "BoundedRaft",
    constraint: "FewMessages",
    constants: { MessageLimit: 12 },
    states: 315_856,
  },
  {
    name: "etcd",
    module: "BoundedEtcd",
    constraint: "FewMessages",
    constants: { InitServer: "{s1, s2}", ReconfigurationLimit: 0, MaxTermLimit: 2, RequestLimit: 1, MessageLimit: 2 },
    states: 35_071,
  },
  { name: "Zab", constants: { Writes: 2 }, states: 129_347 },
  { name: "Mongo", constants: { MaxTerm: 4, MaxLogLen: 1, MaxConfigVersion: 2 }, states: 241_569 },
  {
    name: "qspinlock",
    module: "BoundedSpinlock",
    constraint: "ShortQueue",
    constants: { PENDING_LOOPS: 2, QueueLimit: 1 },
    states: 702_520,
  },
].map((model) => ({ ...sources[model.name], ...model, name: `${model.name} search`, group: "search" }));

/** Searches within `mebibytes` of memory. Those without `states` are also run without a limit. */
export const limits = [
  ...tightSearches,
  { name: "WideView", command: "check", mebibytes: 200, states: 120 ** 3 },
  { name: "qspinlock", command: "tlc", mebibytes: 200 },
  { name: "Raft", command: "check", mebibytes: 1024, long: true },
  {
    name: "Copies",
    module: "Copies",
    command: "check",
    mebibytes: 4096,
    states: 11 ** 8,
    killedAfter: 300,
    long: true,
  },
].map((model) => ({ ...sources[model.name], ...model, name: `${model.name} memory`, group: "memory" }));

/** Returns the first file or folder of these models that the folder of the clones lacks. */
export function missingSource(clones, models) {
  const paths = models.flatMap(({ folder, config = "" }) =>
    folder === undefined ? [] : resolve(clones, folder, config),
  );
  return paths.find((path) => !existsSync(path));
}

/**
 * Calls `use` with a temporary folder that has the modules and logs of a model, and its configuration as MODULE.cfg.
 *
 * @param {Source} source
 */
export function inFolderOf(source, clones, use) {
  const { folder, module, config, steps } = source;
  return inCopyOf(OUR_MODULES, (copy) => {
    if (steps !== undefined) {
      writeFileSync(join(copy, `${module}.steps`), steps());
      return use(copy);
    }
    const files = folder === undefined ? [] : readdirSync(resolve(clones, folder));
    for (const file of files.filter((name) => /\.(tla|ndjson)$/.test(name)))
      copyFileSync(resolve(clones, folder, file), join(copy, file));
    const target = join(copy, `${module}.cfg`);
    const text = readFileSync(config === undefined ? target : resolve(clones, folder, config), "utf8");
    writeFileSync(target, patched(text, source));
    return use(copy);
  });
}

function patched(original, { constants = {}, constraint, property, without = [], added, trusted }) {
  let text = `${original}\n`;
  for (const [name, value] of Object.entries(constants)) {
    const line = new RegExp(String.raw`^(\s*(?:CONSTANTS?\s+)?${name}\s*=).*`, "m");
    text = line.test(text) ? text.replace(line, `$1 ${value}`) : `${text}CONSTANT ${name} = ${value}\n`;
  }
  if (property !== undefined) {
    const kept = text.replace(/^(INIT|NEXT|VIEW|SYMMETRY) .*/gm, "");
    text = `${kept}SPECIFICATION LivenessSpec\nPROPERTY ${property}\n`;
  }
  for (const word of [without].flat()) text = text.replace(new RegExp(String.raw`^${word}\b.*(\n+ .*)*`, "m"), "");
  if (constraint !== undefined) text += `CONSTRAINT ${constraint}\n`;
  if (added !== undefined) text += `${added}\n`;
  if (trusted !== undefined && /^VIEW /m.test(text)) text += `\\* @everystep holds ${trusted}\n`;
  return /^\s*CHECK_DEADLOCK/m.test(text) ? text : `${text}CHECK_DEADLOCK FALSE\n`;
}
