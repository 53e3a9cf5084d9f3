// Modules with few states and heavy computation in each. They measure the evaluator if it can reuse little.
import { fileURLToPath } from "node:url";
import { applications } from "./applications.mjs";
import { pairsTable } from "./examples.mjs";

const folder = fileURLToPath(new URL("models/heavy", import.meta.url));

/** TLC takes about ten seconds for each, so that its start counts little. */
const lengths = { Strings: 20_000, Sorting: 15_000, Closure: 12_000, Nested: 15_000, Rounds: 700, Enabling: 20_000 };

const chains = Object.entries(lengths).map(([module, states]) => ({
  name: module,
  module,
  config: "Chain.cfg",
  constants: { N: states },
  states,
}));

const journals = ["Ordered", "Joined", "Pick"].map((name) => ({
  name: `Journal ${name}`,
  module: "Journal",
  config: `${name}.cfg`,
  states: 2 ** 9 - 1,
}));

/** Their histories have no bound. The time includes the random runs after the cut-off. */
const audit = { name: "Audit", module: "Audit", config: "Audit.cfg", maxStates: 400_000, states: 400_000 };
const history = { name: "History", module: "History", config: "History.cfg", maxStates: 1_500_000, states: 1_500_000 };

export const heavy = {
  models: [...chains, ...journals, audit, history].map((model) => ({
    ...model,
    folder,
    name: `${model.name} heavy`,
    group: "heavy",
  })),
  contenders: applications.contenders,
  tables: (results) => [pairsTable(results)],
};
