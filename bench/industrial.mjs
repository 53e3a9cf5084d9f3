// Measures the industrial models: complete searches beside TLC, and searches under a memory limit.
import { applications } from "./applications.mjs";
import { cliffs } from "./cliffs.mjs";
import { cores } from "./cores.mjs";
import { meanLine, speedup } from "./examples.mjs";
import { heavy } from "./heavy.mjs";
import { heldOut } from "./held-out.mjs";
import { inFolderOf, limits, searches } from "./industrial-models.mjs";
import { checkModule } from "./ours.mjs";
import { inTurns, ratio } from "./rounds.mjs";
import { setAside } from "./set-aside.mjs";
import { simulations } from "./simulations.mjs";
import { cellsOfRun, markdown, RUN_HEAD } from "./table.mjs";
import { runOurTlc, runTlc } from "./tlc.mjs";

const MAX_SECONDS = 4 * 3600;
const TWO_WORKERS = "`check`, 2 workers";
const commands = { tlc: runOurTlc, check: checkModule };

/** `contenders` returns the runs of a model in its folder, and `tables` the texts for the results of the group. */
const groups = {
  search: { models: searches, contenders: searchRuns, tables: searchTables },
  application: applications,
  "held-out": heldOut,
  ...setAside,
  heavy,
  cliff: cliffs,
  memory: { models: limits, contenders: limitRuns, tables: limitTables },
  simulation: simulations,
  cores,
};

export const industrial = Object.values(groups).flatMap(({ models }) => models);

function jobOf({ module, steps, options, maxStates }) {
  return { module, config: steps ? undefined : module, options, maxStates, workers: 1, seconds: MAX_SECONDS };
}

/** @param {{ root: string, clone: string, jar?: string, community?: string }} paths all absolute */
export function runIndustrial(model, paths, rounds, report) {
  return inFolderOf(model, paths.clone, (cwd) =>
    inTurns(model, groups[model.group].contenders(paths, cwd, jobOf(model), model), rounds, report),
  );
}

/** @param {import("./variants.mjs").Variant} variant */
export function checkIndustrial(model, clone, { root, off }) {
  const job = { ...jobOf(model), off };
  return inFolderOf(model, clone, (cwd) =>
    model.group === "simulation"
      ? simulations.contenders({ root }, cwd, job, model)[0].run()
      : checkModule(root, cwd, job),
  );
}

export function industrialTables(results) {
  const parts = Object.entries(groups).flatMap(([group, { tables }]) => {
    const chosen = results.filter(({ model }) => model.group === group);
    return chosen.length === 0 ? [] : tables(chosen);
  });
  return parts.join("\n\n");
}

function searchRuns({ root, jar, community }, cwd, job) {
  return [
    ...(jar === undefined ? [] : [{ name: "TLC", run: () => runTlc({ jar, community }, cwd, job) }]),
    ...Object.entries(commands).map(([name, run]) => ({ name: `\`${name}\``, run: () => run(root, cwd, job) })),
    { name: TWO_WORKERS, run: () => checkModule(root, cwd, { ...job, workers: 2 }) },
  ];
}

/** Each is a title, our run, the other run, and how many times as fast ours is. */
const comparisons = [
  ...["`tlc`", "`check`"].map((ours) => [`${ours} against TLC`, ours, "TLC", speedup]),
  ["2 workers against 1, by the clock", TWO_WORKERS, "`check`", ([two, one]) => two.all && one.all && ratio(one, two)],
];

function searchTables(results) {
  const columns = comparisons.flatMap(([title, ours, other, compare]) => {
    const pairs = results.map(({ outcomes }) => [ours, other].map((run) => outcomes.find(({ name }) => name === run)));
    return pairs[0].includes(undefined) ? [] : { title, ratios: pairs.map(compare) };
  });
  const rows = results.map(({ model }, at) => [model.name, ...columns.map(({ ratios }) => ratios[at]?.toFixed(1))]);
  const runs = results.flatMap(({ model, outcomes }) => outcomes.map((outcome) => cellsOfRun(model, outcome)));
  return [
    markdown(RUN_HEAD, runs, 2),
    markdown(["times as fast", ...columns.map(({ title }) => title)], rows, 1),
    ...columns.flatMap(({ title, ratios }) => meanLine(ratios, `${searches.length} models, ${title}`)),
  ];
}

function limitRuns({ root }, cwd, job, { command, mebibytes, states, killedAfter }) {
  const run = (limit) => commands[command](root, cwd, { ...job, mebibytes: limit, killedAfter });
  const limited = { name: `\`${command}\`, ${mebibytes} MiB`, run: () => run(mebibytes) };
  return states === undefined ? [limited, { name: `\`${command}\``, run }] : [limited];
}

function limitTables(results) {
  const rows = results.flatMap(({ model, outcomes: [limited, free] }) => {
    const share = limited.memory && limited.memory / (model.mebibytes * 2 ** 20);
    const first = [...cellsOfRun(model, limited), share?.toFixed(2), free && speedup([free, limited])?.toFixed(2)];
    return free === undefined ? [first] : [first, [...cellsOfRun(model, free), "", ""]];
  });
  return [markdown([...RUN_HEAD, "peak / limit", "× the time without a limit"], rows, 2)];
}
