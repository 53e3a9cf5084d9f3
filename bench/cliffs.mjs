// Modules with one feature that can cost far more than their search.
import { fileURLToPath } from "node:url";
import { applications } from "./applications.mjs";
import { pairsTable } from "./examples.mjs";

const folder = fileURLToPath(new URL("models/cliffs", import.meta.url));

/** `isOnlyOurs`: TLC would take hours. */
const models = [
  { name: "Handles", module: "Handles", states: 4 },
  { name: "Counted", module: "Counted", states: 65_536 },
  { name: "Uncounted", module: "Counted", states: 65_536 },
  { name: "Seats", module: "Seats", states: 1, isOnlyOurs: true },
  { name: "Witness", module: "Witness", states: 262_144 },
  { name: "Mirrors", module: "Mirrors", states: 19_695 },
  { name: "MirrorsPlain", module: "Mirrors", states: 19_695 },
  { name: "Batches", module: "Batches", maxStates: 129_796, states: 129_796 },
  { name: "Journal", module: "Journal", maxStates: 189_893, states: 189_893 },
  { name: "Tiny", module: "Tiny", states: 1 },
];

export const cliffs = {
  models: models.map((model) => ({
    ...model,
    folder,
    config: `${model.name}.cfg`,
    name: `${model.name} cliff`,
    group: "cliff",
  })),
  contenders: (paths, cwd, job, model) =>
    applications.contenders(model.isOnlyOurs ? { root: paths.root } : paths, cwd, job, model),
  tables: (results) => [pairsTable(results)],
};
