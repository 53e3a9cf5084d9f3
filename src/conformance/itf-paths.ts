import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Outline } from "../engine/outline.js";
import { attempt } from "../node/attempt.js";
import { cannotWrite } from "../node/errors.js";
import { orCannotWrite, readBytes } from "../node/files.js";
import { itfHead, itfState, itfText, toItf, UNIT } from "../report/itf.js";
import { languageOf } from "../steps/language.js";
import { cached, present } from "../values/value.js";
import { type Coverage, coverageOf } from "./coverage.js";
import { foreignFile } from "./errors.js";
import { type Edge, Graph, type Node } from "./graph.js";
import { Tour, type TourOptions } from "./tour.js";

export interface PathOptions extends Omit<TourOptions, "attempts"> {
  readonly maxStates?: number | undefined;
}

/** The members in which Quint writes the name of a step and its arguments. Its drivers read them. */
export const ACTION = "mbt::actionTaken";
export const PICKS = "mbt::nondetPicks";

const TITLE = "a path written by everystep paths";

/** Returns the paths of a test whose program always takes the planned outcome. */
export function planPaths(model: Outline, options: PathOptions) {
  const { maxStates = Infinity, maxSteps } = options;
  const isCut = (options.maxStates ?? maxSteps) === undefined ? undefined : (expanded: number) => expanded >= maxStates;
  const graph = new Graph(languageOf(model).engine(model, []), { isCut });
  const tour = new Tour(graph);
  const paths: Edge[][] = [];
  const plan = tour.plan(options);
  for (let next = plan.next(); !next.done; next = plan.next({ offered: [next.value], taken: [next.value] })) {
    if (next.value.from === graph.root) paths.push([]);
    present(paths.at(-1)).push(next.value);
  }
  return { graph, paths, coverage: coverageOf(tour) };
}

/**
 * Writes each path to `NAME-1.itf.json` and so on, in place of those of an earlier call.
 *
 * @throws CallError if the model cannot be covered, or the folder cannot be written
 */
export function writePaths(model: Outline, file: string, folder: string, options: PathOptions): Coverage {
  if (attempt(() => statSync(folder))?.isDirectory() === false) throw cannotWrite(folder, "it is no folder");
  const prefix = `${model.name}-`;
  const old = (attempt(() => readdirSync(folder)) ?? [])
    .filter((name) => name.startsWith(prefix) && /^\d+\.itf\.json$/.test(name.slice(prefix.length)))
    .map((name) => join(folder, name));
  for (const path of old) if (!readBytes(path, Infinity).includes(`"description":"${TITLE}"`)) throw foreignFile(path);
  const { graph, paths, coverage } = planPaths(model, options);
  const format = itfFormatter(graph, file);
  orCannotWrite(folder, () => {
    mkdirSync(folder, { recursive: true });
    for (const path of old) rmSync(path);
    for (const [at, path] of paths.entries()) {
      const number = String(at + 1).padStart(`${paths.length}`.length, "0");
      writeFileSync(join(folder, `${prefix}${number}.itf.json`), format(path));
    }
  });
  return coverage;
}

function itfFormatter(graph: Graph, file: string): (path: readonly Edge[]) => string {
  const { engine, calls, root } = graph;
  const empty = graph.traceOf([]);
  const { meta, names, types } = itfHead({ title: TITLE, trace: empty }, file);
  const signatures = calls.signatures.map(([first]) => present(first));
  const parametersOf = (name?: string) =>
    signatures.flatMap((each) => (each.name === (name ?? each.name) ? [...each.parameters, ...each.choices] : []));
  const none = parametersOf().map(({ name }) => [name, { tag: "None", value: UNIT }]);
  const [parameters, states] = [new Map<string, ReturnType<typeof parametersOf>>(), new Map<Node, string>()];
  const stepOf = (edge: Edge): string => {
    const own = cached(parameters, edge.call.name, parametersOf);
    const hasChoices = edge.from !== root && own.length > edge.call.args.length;
    const picks = [...edge.call.args, ...(hasChoices ? graph.choices(edge) : [])].reverse().map(({ name, value }) => {
      const [type, other] = new Set(own.flatMap((each) => (each.name === name ? [each.type] : [])));
      return [name, { tag: "Some", value: toItf(value, other === undefined ? type : undefined) }];
    });
    const action = edge.from === root ? "init" : edge.call.name;
    return JSON.stringify({ [ACTION]: action, [PICKS]: Object.fromEntries([...none, ...picks]) }).slice(1);
  };
  const stateOf = ({ state }: Node): string =>
    JSON.stringify(itfState(empty, types, engine.values(state))).slice(1, -1);
  /** Returns the text of a state after its index. */
  const restOf = (edge: Edge): string => {
    const action = edge.from === root ? "}" : `,"action":${JSON.stringify(edge.call.text)}}`;
    return [action, cached(states, edge.to, stateOf), stepOf(edge)].filter(Boolean).join(",");
  };
  const rests = new Array<string | undefined>(graph.edges.length);
  return (path) => {
    const lines = path.map((edge, index) => {
      rests[edge.id] ??= restOf(edge);
      return `{"#meta":{"index":${index}${rests[edge.id]}`;
    });
    return itfText(meta, [...names, ACTION, PICKS], lines);
  };
}
