// Models that projects keep beside their code, and the hardest single models: `check` with one worker, beside TLC.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { meanLine, pairsTable, speedup } from "./examples.mjs";
import { checkModule } from "./ours.mjs";
import { runTlc } from "./tlc.mjs";

/** These five were chosen by their size, and have a geometric mean. README.md names the commits. */
const sample = [
  { folder: "pgbattery/tla", module: "lease_fencing", states: 492_689 },
  {
    name: "SubscriptionFence",
    folder: "chronicle/formal/tla",
    module: "MC_2x2",
    config: "SubscriptionFence_2x2.cfg",
    constants: { MaxClock: 1 },
    states: 164_604,
  },
  { folder: "fortress-rollback/specs/tla", module: "SyncHandshakeV1", states: 936_756 },
  { folder: "commitlog/tla", module: "Compaction", constants: { Vals: "{va}" }, states: 177_156 },
  { folder: "viaduck/tla", module: "Viaduck", constants: { MaxOps: 3, Keys: "{1, 2, 3}" }, states: 217_495 },
].map((model) => ({ ...model, isInMean: true }));

/** These were chosen because Everystep was slow on them. The last two have their configurations in models/. */
const hard = [
  {
    name: "Oxia",
    folder: "oxia/tlaplus",
    module: "OxiaReplication",
    constants: {
      Coordinators: "{coordinator1}",
      Nodes: "{node1, node2, node3}",
      Values: "{v0}",
      MaxTerms: 2,
      MaxCoordinatorStops: 0,
    },
    without: "SPECIFICATION",
    added: "INIT Init\nNEXT Next",
    states: 46_247,
  },
  { folder: "emilia-protocol/formal", module: "ep_consequence_attempt", states: 93_724 },
  { folder: "bookkeeper-tlaplus", module: "BookKeeperProtocol", maxStates: 226_600, states: 226_600 },
  {
    folder: "tlaplus/general/performance/SwarmKit",
    module: "SwarmKit",
    config: "MC.cfg",
    constants: { Node: "{n1}" },
    without: "POSTCONDITION",
    tlcOptions: ["-lncheck", "final"],
    states: 5190,
  },
  {
    name: "DistributedTransaction",
    folder: "tla-plus/DistributedTransaction",
    module: "Test1",
    maxStates: 505_584,
    states: 505_584,
  },
  { folder: "amazon-snapshot-spec", module: "Snapshots", config: undefined, states: 29_629 },
  {
    name: "HeardOf",
    folder: "TLAplus_HeardOf/HeardOf/main.toolbox/FullModel_4P_4V",
    module: "UniformVoting",
    config: undefined,
    states: 1437,
  },
];

export const applications = {
  models: [...sample, ...hard].map((model) => ({
    config: `${model.module}.cfg`,
    ...model,
    name: `${model.name ?? model.module} application`,
    group: "application",
  })),
  contenders,
  tables,
};

function contenders(paths, cwd, job, { tlcOptions }) {
  const ours = { name: "Everystep", run: () => checkModule(paths.root, cwd, job) };
  const name = paths.peer === undefined ? "TLC" : "peer";
  const other = { name, run: () => runTlc(paths, cwd, { ...limited(cwd, job), tlcOptions }) };
  return [ours, (paths.jar ?? paths.peer) === undefined ? { name, missing: "needs --tlc" } : other];
}

/** TLC has no limit on states. So it gets a module with one more invariant, which ends the search. */
function limited(cwd, job) {
  if (job.maxStates === undefined) return job;
  const module = `---- MODULE Limited ----
EXTENDS ${job.module}, TLC
GoesOn == TLCGet("distinct") < ${job.maxStates} \\/ TLCSet("exit", TRUE)
====`;
  const config = readFileSync(join(cwd, `${job.config}.cfg`), "utf8");
  writeFileSync(join(cwd, "Limited.tla"), module);
  writeFileSync(join(cwd, "Limited.cfg"), `${config}INVARIANT GoesOn\n`);
  return { ...job, module: "Limited", config: "Limited" };
}

function tables(results) {
  const ratios = results.filter(({ model }) => model.isInMean).map(({ outcomes }) => speedup(outcomes));
  return [pairsTable(results), ...meanLine(ratios, `${sample.length} application models`)];
}
