// Compares two numbers of workers, by the clock, the processor time or the memory.
import { speedup } from "./examples.mjs";
import { searches, sources } from "./industrial-models.mjs";
import { checkModule, nameOfRun } from "./ours.mjs";
import { ratio } from "./rounds.mjs";
import { cellsOfRun, markdown, RUN_HEAD } from "./table.mjs";
import { runTlc } from "./tlc.mjs";

/** Each has a title, and a function of the outcomes with fewer and with more workers. */
const figures = {
  clock: ["times as fast, by the clock", ratio],
  processor: ["times the processor time", (few, many) => speedup([few, many])],
  memory: ["times the peak memory", (few, many) => few.memory && many.memory / few.memory],
};

const { dij, Raft, PaxosCommit, transactions } = sources;
const [boundedRaft] = searches;

const models = [
  { ...boundedRaft, name: "Raft beside TLC", workers: [1, 2], shown: ["clock"], hasTlc: true },
  { ...dij, name: "dij on disk", mebibytes: 300, workers: [1, 2], shown: ["clock"] },
  { ...Raft, name: "Raft on disk", mebibytes: 1024, states: 8_664_032, workers: [1, 2], shown: ["clock"], long: true },
  { ...PaxosCommit, name: "PaxosCommit", workers: [1, 32], shown: ["processor", "memory"] },
  { ...transactions, name: "transactions", workers: [1, 32], shown: ["processor", "memory"] },
].map((model) => ({ ...model, name: `${model.name} cores`, group: "cores" }));

export const cores = { models, contenders, tables };

function contenders({ root, jar, community }, cwd, job, { workers: counts, mebibytes, hasTlc }) {
  const ours = counts.map((workers) => ({
    name: nameOfRun(workers),
    run: () => checkModule(root, cwd, { ...job, workers, mebibytes }),
  }));
  if (!hasTlc || jar === undefined) return ours;
  const workers = counts.at(-1);
  return [
    ...ours,
    { name: `TLC, ${nameOfRun(workers)}`, run: () => runTlc({ jar, community }, cwd, { ...job, workers }) },
  ];
}

function tables(results) {
  const runs = results.flatMap(({ model, outcomes }) => outcomes.map((outcome) => cellsOfRun(model, outcome)));
  const pairs = results.flatMap(({ model, outcomes: [few, many, tlc] }) => {
    const rowOf = (other, [title, compare]) => {
      const figure = other.all && many.all && compare(other, many);
      return [model.name, `${many.name} against ${other.name}`, title, figure?.toFixed(2)];
    };
    const rows = model.shown.map((name) => rowOf(few, figures[name]));
    return tlc === undefined ? rows : [...rows, rowOf(tlc, figures.clock)];
  });
  return [markdown(RUN_HEAD, runs, 2), markdown(["model", "pair", "figure", "ratio"], pairs, 3)];
}
