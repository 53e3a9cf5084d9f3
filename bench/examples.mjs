// Models of a clone of tlaplus/Examples: the same module and configuration under Everystep and TLC, with all claims.
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { checkModule } from "./ours.mjs";
import { geometricMean, inTurns, median } from "./rounds.mjs";
import { grouped, markdown } from "./table.mjs";
import { inCopyOf, runTlc } from "./tlc.mjs";

const MAX_SECONDS = 1800;

/** Each group has a geometric mean of its own. A model is its module, configuration, states, and perhaps a name. */
const groups = {
  safety: [
    ["btree/btree", "btree", 374_727],
    ["GameOfLife/GameOfLife", "GameOfLife", 65_536],
    ["MultiPaxos-SMR/MultiPaxos_MC", "MultiPaxos_MC_small", 343_796],
    ["SlushProtocol/Slush", "SlushSmall", 274_678],
    ["ewd998/EWD998", "EWD998Small", 1_520_618],
    ["transaction_commit/PaxosCommit", "PaxosCommit", 1_321_761],
    ["lamport_mutex/MCLamportMutex", "MCLamportMutex", 724_274],
    ["dag-consensus/TLCSailfish1", "TLCSailfish1", 109_604],
    ["SimplifiedFastPaxos/FastPaxos", "FastPaxos", 25_617],
  ],
  liveness: [
    ["ewd998/EWD998PCal", "EWD998PCal", 321_370],
    ["allocator/AllocatorImplementation", "AllocatorImplementation", 17_701],
    ["CoffeeCan/CoffeeCan", "CoffeeCan1000Beans", 501_500],
  ],
  long: [
    ["dijkstra-mutex/DijkstraMutex.toolbox/Safety-4-processors/MC", "MC", 33_288_512, "DijkstraMutex"],
    ["Bakery-Boulangerie/MCBoulanger", "MCBoulanger", 7_866_982],
    ["SlushProtocol/Slush", "SlushMedium", 9_886_336],
    ["KeyValueStore/MCKVS", "MCKVSSafetySmall", 3_409_605],
    ["bosco/bosco", "bosco", 1_072_452],
  ],
};

export const examples = Object.entries(groups).flatMap(([group, models]) =>
  models.map(([path, config, states, name = config]) => ({
    name,
    config,
    group,
    long: group === "long",
    path: join("specifications", path),
    states,
  })),
);

/** Returns the first file of these models that the clone lacks. */
export function missingFile(clone, models) {
  const files = models.flatMap(({ path, config }) => [`${path}.tla`, join(dirname(path), `${config}.cfg`)]);
  return files.map((file) => join(clone, file)).find((file) => !existsSync(file));
}

function jobOf({ path, config }) {
  return { module: basename(path), config, workers: 1, seconds: MAX_SECONDS };
}

/** @param {import("./variants.mjs").Variant} variant */
export function checkExample(model, clone, { root, off }) {
  return checkModule(root, join(clone, dirname(model.path)), { ...jobOf(model), off });
}

/**
 * Runs a model with one worker: under Everystep, then under TLC, in each round.
 *
 * @param {{ root: string, clone: string, jar: string, community?: string }} paths all absolute
 */
export function inPairs(model, { root, clone, jar, community }, rounds, report) {
  const folder = join(clone, dirname(model.path));
  const contenders = [
    { name: "Everystep", run: () => checkExample(model, clone, { root }) },
    { name: "TLC", run: () => inCopyOf(folder, (cwd) => runTlc({ jar, community }, cwd, jobOf(model))) },
  ];
  return inTurns(model, contenders, rounds, report);
}

/** Returns the table of the pairs, and a line for each group. */
export function pairsTable(results) {
  const other = results[0].outcomes[1].name;
  const head = ["model", "states", "processor s", other, "× our time", "peak MB", other, "× our memory"];
  const rows = results.map(({ model, outcomes }) => {
    const [ours, tlc] = outcomes;
    const seconds = outcomes.map(({ skipped, processor }) => skipped?.split("\n")[0] ?? processor?.toFixed(2));
    const megabytes = outcomes.map(({ memory }) => grouped(memory && memory / 1e6));
    const memory = ours.memory && tlc.memory && (tlc.memory / ours.memory).toFixed(1);
    return [model.name, grouped(model.states), ...seconds, speedup(outcomes)?.toFixed(1), ...megabytes, memory];
  });
  const means = Object.keys(groups).flatMap((group) => {
    const chosen = results.filter(({ model }) => model.group === group);
    const ratios = chosen.map(({ outcomes }) => speedup(outcomes));
    return meanLine(ratios, `${groups[group].length} ${group} models`);
  });
  return [markdown(head, rows, 1), ...means].join("\n\n");
}

/** Returns a line with the geometric mean of the ratios that are defined, or no line. */
export function meanLine(all, models) {
  const ratios = all.filter((ratio) => ratio !== undefined);
  if (ratios.length === 0) return [];
  const mean = geometricMean(ratios);
  const lowest = Math.min(...ratios).toFixed(1);
  return [`Geometric mean of ${ratios.length} of ${models}: ${mean.toFixed(1)} ×. The lowest is ${lowest} ×.`];
}

/** TLC's processor time divided by ours: the median over the rounds. */
export function speedup([ours, tlc]) {
  if (ours.processor === undefined || tlc.processor === undefined) return undefined;
  return median(tlc.allProcessor.map((seconds, round) => seconds / ours.allProcessor[round]));
}
