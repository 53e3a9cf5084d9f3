import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { itfHead, itfText, toItf, UNIT } from "../../check/report/formats/itf.js";
import { limits } from "../../core/base/limits.js";
import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Outline } from "../../core/contracts/outline.js";
import { isInternal } from "../../core/contracts/scopes.js";
import { languageOf } from "../../speed/language.js";
import { attempt } from "../attempt.js";
import { cannotWrite } from "../errors.js";
import { orCannotWrite } from "../files.js";
import { type Output, refuseOutput } from "../outputs.js";
import { graphOf } from "./bounds.js";
import { type Coverage, coverageOf } from "./coverage.js";
import { pathsTooLong } from "./errors.js";
import type { Edge, Graph, Node } from "./graph.js";
import { Tour, type TourOptions } from "./tour.js";

export interface PathOptions extends Omit<TourOptions, "attempts" | "seed"> {
  readonly maxStates?: number | undefined;
  /** The files of the model, which no path replaces. */
  readonly inputs?: readonly string[];
}

/** The members in which Quint writes the name of a step and its arguments. Its drivers read them. */
export const ACTION = "mbt::actionTaken";
export const PICKS = "mbt::nondetPicks";

const TITLE = "a path written by everystep paths";
const PATH: Output = { isOwn: (start) => start.includes(`"description":"${TITLE}"`), isExclusive: true };

/** Returns the paths of a test whose program always takes the planned outcome. */
export function planPaths(model: Outline, options: PathOptions) {
  const { maxStates = Infinity, maxSteps } = options;
  const isCut = (options.maxStates ?? maxSteps) === undefined ? undefined : (expanded: number) => expanded >= maxStates;
  const engine = languageOf(model).engine(model, []);
  const graph = graphOf(engine, engine.calls(), { isCut }, isCut ? "ignored" : "fallback");
  const tour = new Tour(graph);
  const paths: Edge[][] = [];
  const plan = tour.plan(options);
  for (let next = plan.next(); !next.done; next = plan.next({ offered: [next.value], taken: [next.value] })) {
    if (next.value.from === graph.root) paths.push([]);
    present(paths.at(-1)).push(next.value);
    if (maxSteps === undefined && tour.steps > limits.writtenSteps.value) throw pathsTooLong(model.name);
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
  for (const path of old) refuseOutput(path, PATH, options.inputs);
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

/** Returns the values that each variable takes. */
function distinctValues(graph: Graph): Datum[][] {
  const columns: Map<string, Datum>[] = [];
  for (const node of graph.nodes) {
    for (const [slot, { value }] of graph.valuesOf(node).entries()) {
      columns[slot] ??= new Map();
      columns[slot].set(JSON.stringify(value), value);
    }
  }
  return columns.map((values) => [...values.values()]);
}

/** Paths repeat their routes, so each state and each step is encoded once. */
function itfFormatter(graph: Graph, file: string): (path: readonly Edge[]) => Uint8Array {
  const { calls, root } = graph;
  let columns: readonly (readonly Datum[])[] | undefined;
  const trace = { ...graph.traceOf([]), variables: graph.engine.variables.filter((each) => !isInternal(each)) };
  const { meta, names, forms } = itfHead({ title: TITLE, trace }, file, (slot) => {
    columns ??= distinctValues(graph);
    return columns[slot] ?? [];
  });
  const [head = "", between = "", tail = ""] = itfText(meta, [...names, ACTION, PICKS], ["\0", "\0"]).split("\0");
  const signatures = calls.signatures.map(([first]) => present(first));
  const parametersOf = (name?: string) =>
    signatures.flatMap((each) => (each.name === (name ?? each.name) ? [...each.parameters, ...each.choices] : []));
  const none = parametersOf().map(({ name }) => [name, { tag: "None", value: UNIT }]);
  const parameters = new Map<string, ReturnType<typeof parametersOf>>();
  const shared = new Map<object, Buffer>();

  const stepOf = (edge: Edge): Buffer => {
    const { from, call } = edge;
    const own = parameters.getOrInsertComputed(call.name, parametersOf);
    const hasChoices = from !== root && own.length > call.args.length;
    return shared.getOrInsertComputed(hasChoices ? edge : call, () => {
      const picks = [...call.args, ...(hasChoices ? graph.choices(edge) : [])].reverse().map(({ name, value }) => {
        const namesakes = own.filter((each) => each.name === name);
        const [type, other] = new Set(namesakes.flatMap((each) => [each.type, ...(each.otherTypes ?? [])]));
        return [name, { tag: "Some", value: toItf(value, other === undefined ? type : undefined) }];
      });
      const members = {
        [ACTION]: from === root ? "init" : call.name,
        [PICKS]: Object.fromEntries([...none, ...picks]),
      };
      const action = from === root ? "" : `,"action":${JSON.stringify(call.text)}`;
      return Buffer.from(`${action}},${JSON.stringify(members).slice(1, -1)}`);
    });
  };
  const stateOf = (node: Node): Buffer => {
    const members = graph.valuesOf(node).map(({ name, value }, slot) => {
      return `,${JSON.stringify(name)}:${JSON.stringify(forms[slot]?.write(value))}`;
    });
    return Buffer.from(`${members.join("")}}`);
  };
  const indices: Buffer[] = [];
  const [steps, states] = [new Array<Buffer>(graph.edges.length), new Array<Buffer>(graph.nodes.length)];
  const end = Buffer.from(tail);
  return (path) => {
    const parts: Buffer[] = [];
    for (const [index, edge] of path.entries()) {
      indices[index] ??= Buffer.from(`${index === 0 ? head : between}{"#meta":{"index":${index}`);
      steps[edge.id] ??= stepOf(edge);
      states[edge.to.id] ??= stateOf(edge.to);
      parts.push(indices[index], present(steps[edge.id]), present(states[edge.to.id]));
    }
    parts.push(end);
    return Buffer.concat(parts);
  };
}
