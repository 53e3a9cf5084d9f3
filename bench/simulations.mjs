// Measures `tlc -simulate` beside TLC. The difference of a long and a short run gives the rate of warm code.
import { sources } from "./industrial-models.mjs";
import { builtCommand, environmentWith } from "./ours.mjs";
import { measured } from "./processes.mjs";
import { grouped, markdown } from "./table.mjs";
import { tlcArguments } from "./tlc.mjs";

/** The long run has this many times the walks of the short one. */
const LONGER = 2;

/** TLC takes over half a minute for `walks`, and is warm by then. */
const models = [
  { name: "Raft", walks: 20_000 },
  { name: "etcd", walks: 2000 },
  { name: "KRaft", walks: 400 },
].map((model) => ({ ...sources[model.name], ...model, name: `${model.name} simulation`, group: "simulation" }));

export const simulations = { models, contenders, tables };

function contenders({ root, jar, community }, cwd, { module, seconds, off }, { walks }) {
  const env = environmentWith({ off });
  const runsOf = (name, program, first) =>
    [walks, LONGER * walks].map((count) => {
      const args = [...first, "-simulate", `num=${count}`, "-depth", "100", "-seed", "1", "-workers", "1", module];
      return { name, run: async () => readRun(await measured(program, args, { cwd, env, seconds })) };
    });
  return [
    ...runsOf("`tlc`", process.execPath, [builtCommand(root), "tlc"]),
    ...(jar === undefined ? [] : runsOf("TLC", "java", tlcArguments({ jar, community }, cwd))),
  ];
}

/** TLC's count of states includes the successors that no walk took, so the steps come from the mean length. */
function readRun({ stdout, stderr, status, ...used }) {
  const [, walks, length] = [...stdout.matchAll(/(\d+) traces generated \(trace length: mean=(\d+)/g)].at(-1) ?? [];
  if (status === 0 && walks !== undefined) return { counts: {}, walked: walks * (length - 1), ...used };
  return { refused: /^Error: .*/m.exec(`${stdout}\n${stderr}`)?.[0] ?? `no result, exit status ${status ?? "none"}` };
}

function tables(results) {
  const rows = results.flatMap(({ model, outcomes }) => {
    const [ours, theirs] = [outcomes.slice(0, 2), outcomes.slice(2)].map(ratesOf);
    return [ours, theirs].flatMap((each) => {
      if (each === undefined) return [];
      const factor = each === ours && ours.warm && theirs?.warm ? (ours.warm / theirs.warm).toFixed(1) : "";
      return [[model.name, each.name, each.skipped ?? grouped(each.whole), grouped(each.warm), factor]];
    });
  });
  return [markdown(["model", "simulated by", "steps per processor second", "when warm", "× warm TLC"], rows, 2)];
}

function ratesOf([short, long]) {
  if (short === undefined) return undefined;
  const { name, skipped = long.skipped } = short;
  if (skipped !== undefined || long.processor === undefined) return { name, skipped };
  const seconds = long.processor - short.processor;
  const warm = seconds > 0 ? (long.walked - short.walked) / seconds : undefined;
  return { name, whole: long.walked / long.processor, warm };
}
