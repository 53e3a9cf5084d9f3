// Models that are only measured: never profile them, and never tune on them. README.md has the rule of choice.
import { applications } from "./applications.mjs";
import { meanLine, pairsTable, speedup } from "./examples.mjs";

/** @type {readonly import("./industrial-models.mjs").Source[]} The first four have a set or a bag of messages. */
const models = [
  { name: "Zen", folder: "elasticsearch-formal-models/ZenWithTerms/tla", module: "ZenWithTerms", states: 34_552 },
  { name: "Hermes", folder: "Hermes/tla", module: "Hermes", maxStates: 200_000, states: 200_000 },
  { name: "dBFT", folder: "dbft/formal-models/dbft", module: "dbft", states: 167_048 },
  {
    name: "Viewstamped",
    folder: "vsr-tlaplus/vsr-revisited/paper/analysis/03-state-transfer",
    module: "VR_STATE_TRANSFER",
    config: "VR_STATE_TRANSFER.cfg",
    constants: { Values: "{v1}", StartViewOnTimerLimit: 1 },
    states: 42_753,
  },
  {
    name: "Neon",
    folder: "neon/safekeeper/spec",
    module: "MCProposerAcceptorStatic",
    config: "models/MCProposerAcceptorStatic_p2_a3_t2_l2.cfg",
    without: "SYMMETRY",
    maxStates: 60_000,
    states: 60_000,
  },
  {
    name: "DeltaLake",
    folder: "table-formats-tlaplus/delta-lake/basic_cow",
    module: "delta_lake",
    config: "delta_lake.cfg",
    constants: { OpLimit: 3 },
    states: 155_206,
  },
  {
    name: "CosmosDB",
    folder: "azure-cosmos-tla/simple-model",
    module: "MCCosmosDBProps",
    config: "MCCosmosDBProps.cfg",
    constants: { Keys: "{k1}", Values: "{v1}" },
    without: "PROPERTIES",
    states: 4550,
  },
  {
    name: "MultiShardTxn",
    folder: "vldb25-dist-txns",
    module: "MCMultiShardTxn",
    config: "models/MCMultiShardTxn.cfg",
    without: "SYMMETRY",
    maxStates: 30_000,
    states: 30_000,
  },
];

export const heldOut = measuredOnly("held-out", models);

/** Returns a group of models with a geometric mean. */
export function measuredOnly(group, sources) {
  const tables = (results) => {
    const ratios = results.map(({ outcomes }) => speedup(outcomes));
    return [pairsTable(results), ...meanLine(ratios, `${sources.length} ${group} models`)];
  };
  return {
    models: sources.map((model) => ({ ...model, name: `${model.name} ${group}`, group })),
    contenders: applications.contenders,
    tables,
  };
}
