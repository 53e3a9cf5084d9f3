import { mkdirSync, readFileSync } from "node:fs";
import { basename, dirname, extname } from "node:path";
import { locationOf } from "../../core/base/module-location.js";
import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { CheckResult, NamedValue } from "../../core/contracts/result.js";
import { escapeDot } from "../../core/report/printable-text.js";
import type { GraphVisitor, TlcAction, TlcState, TlcTrace } from "../../features/assembly/languages.js";
import { replaceFile, writeFully } from "../../node/atomic-write.js";
import { orCannotWrite, writeOutput } from "../../node/files.js";
import { refuseOutput } from "../../node/outputs.js";
import type { Job } from "./load.js";
import { formatLocation } from "./messages.js";
import { snapshotOf, traceOutput } from "./outputs.js";
import { formatAction, formatState, formatValue } from "./traces.js";

/* `-dump` and `-dumpTrace`. The first visits the states of the check again, in one thread. */

const CHUNK_LENGTH = 2 ** 16;
const COLOURS = 12;

function visit({ view, out }: Job, { exact, counts }: CheckResult, visitor: GraphVisitor): void {
  const count = view.visitGraph(visitor, exact ? counts.states + 1 : counts.states);
  if (count !== counts.states)
    out.caution("The dump is wrong, because the steps depend on registers or on the search.");
}

export function writeDump(job: Job, result: CheckResult): void {
  const { dump } = job.flags;
  if (dump === undefined) return;
  replaceFile(dump.file, (file) => {
    let chunk = "";
    const flush = (): void => {
      writeFully(file, Buffer.from(chunk));
      chunk = "";
    };
    const write = (text: string): void => {
      chunk += text;
      if (chunk.length > CHUNK_LENGTH) flush();
    };
    const state: GraphVisitor["state"] = (number, shown) =>
      write(`State ${number + 1}:\n${formatState(job, shown)}\n\n`);
    if (dump.dot === undefined) visit(job, result, { state, step: () => {} });
    else writeGraph(job, result, dump.dot, write);
    flush();
  });
  const snapshot = snapshotOf(dump);
  if (snapshot !== undefined) replaceFile(snapshot, (file) => writeFully(file, readFileSync(dump.file)));
}

function quoteForDot(text: string): string {
  return `"${text.split("\n").map(escapeDot).join("\\n")}"`;
}

function writeGraph(job: Job, result: CheckResult, options: readonly string[], write: (text: string) => void): void {
  const isColoured = options.includes("colorize");
  const colours = new Map<string, number>();
  const levels: number[][] = [];
  write(`strict digraph DiskGraph {\nnode [shape=box,style=rounded]\n`);
  write(`${isColoured ? `edge [colorscheme="paired12"]\n` : ""}nodesep=0.35;\n`);
  write(`subgraph cluster_graph {\ncolor="white";\n`);
  const writeEdge = (from: number, to: number, action: TlcAction, reason = ""): void => {
    const label = quoteForDot(options.includes("actionlabels") ? formatAction(action) + reason : "");
    const colour = isColoured
      ? colours.getOrInsertComputed(action.name, () => ((colours.size + 1) % COLOURS) + 1)
      : "black";
    write(`${from} -> ${to} [label=${label},color="${colour}",fontcolor="${colour}"];\n`);
  };
  const textsOf = (state: Omit<TlcState, "action">) => {
    const tooltip = quoteForDot(formatState(job, state));
    return { tooltip, label: state.alias ? quoteForDot(formatState(job, { ...state, values: state.alias })) : tooltip };
  };
  // TLC adds the stuttering steps only for a check of liveness.
  const hasStuttering = options.includes("stuttering") && job.view.claims.some(({ part }) => part === "liveness");
  /** The targets of excluded steps have negative numbers. */
  const outside = new Map<string, number>();
  const excluded: GraphVisitor["excluded"] = (from, state, action, constraint) => {
    const { label, tooltip } = textsOf(state);
    const to = outside.getOrInsertComputed(tooltip, () => -1 - outside.size);
    writeEdge(from + 1, to, action, `\n${formatLocation(job.model.source, constraint)}`);
    write(`${to} [label=${label},tooltip=${tooltip},style = filled, fillcolor=lightyellow];\n`);
  };
  visit(job, result, {
    ...(options.includes("constrained") && { excluded }),
    hasAlias: true,
    state: (number, state, depth) => {
      const { label, tooltip } = textsOf(state);
      write(`${number + 1} [label=${label},${depth === 1 ? "style = filled]" : `tooltip=${tooltip}];`}\n`);
      if (hasStuttering) write(`${number + 1} -> ${number + 1} [style="dashed",color="lightgray"];\n`);
      if (levels[depth - 1]?.push(number + 1) === undefined) levels.push([number + 1]);
    },
    step: (from, to, action) => {
      if (from !== undefined && to !== undefined) writeEdge(from + 1, to + 1, action);
    },
  });
  for (const level of levels) write(`{rank = same; ${level.join(";")};}\n`);
  write("}\n");
  if (colours.size > 0) {
    write(`subgraph cluster_legend {graph[style=bold];label = "Next State Actions" style="solid"\n`);
    write(`node [ labeljust="l",colorscheme="paired12",style=filled,shape=record ]\n`);
    for (const [name, colour] of colours)
      write(`${quoteForDot(name)} [label=${quoteForDot(name)},fillcolor=${colour}]\n`);
    write("}\n");
  }
  write("}\n");
}

export function writeTraceFiles(job: Job, trace: TlcTrace): void {
  for (const { format, file } of job.flags.traceFiles) {
    const formats = {
      json: () => formatJson(job, trace),
      // The binary format belongs to Java. `-loadTrace tlc` reads this file all the same.
      tlc: () => formatJson(job, trace),
      tla: () => formatModule(file, `CounterExample == \n\t${formatValue(counterExampleOf(job, trace))}\n`),
      tlcplain: () => formatModule(file, `Trace == ${formatStates(trace)}`),
      tlcaction: () => formatModule(file, formatActions(trace), job.model.name),
      tlctespec: () => formatModule(file, formatTraceSpec(trace), job.model.name),
      dot: () => formatDot(job, trace),
    };
    orCannotWrite(file, () => mkdirSync(dirname(file), { recursive: true }));
    refuseOutput(file, traceOutput(format), job.inputs);
    writeOutput(file, formats[format]());
    job.out.line(JSON.stringify(`CounterExample written: ${file}`));
  }
}

/** Returns the steps of a trace, with the indices of their states. */
function stepsOf({ states, loop }: TlcTrace) {
  const steps = states.flatMap(({ action }, to) => (action === undefined ? [] : [{ from: to - 1, action, to }]));
  return loop?.action ? [...steps, { from: states.length - 1, action: loop.action, to: loop.start }] : steps;
}

function recordOf(values: readonly NamedValue[]): Datum {
  return { record: values.map(({ name, value }) => [name, value]) };
}

/** Returns the value of `CounterExample` of the module TLCExt. */
function counterExampleOf({ model }: Job, trace: TlcTrace): Datum {
  const states = trace.states.map(({ values }, at) => ({ tuple: [at + 1, recordOf(values)] }));
  const steps = stepsOf(trace).map(({ from, action: { name, span, parameters }, to }) => {
    const { module, ...place } = locationOf(model.source, span);
    const location = { record: Object.entries({ ...place, module: { string: module } }) };
    const bound = {
      context: recordOf(parameters),
      parameters: { seq: parameters.map((each) => ({ string: each.name })) },
    };
    const record = Object.entries({ name: { string: name }, location, ...(parameters.length > 0 && bound) });
    return { tuple: [present(states[from]), { record }, present(states[to])] };
  });
  return { record: Object.entries({ action: { set: steps }, state: { set: states } }) };
}

function formatJson(job: Job, trace: TlcTrace): string {
  return JSON.stringify({ counterexample: jsonOf(counterExampleOf(job, trace)), vars: namesOf(trace) });
}

/** The variables, or the fields of `ALIAS`. */
function namesOf({ states }: TlcTrace): readonly string[] {
  return [...new Set(states.flatMap(({ values }) => values.map(({ name }) => name)))];
}

/** Defines an action constraint that allows only the actions of the trace, in their order. */
function formatActions(trace: TlcTrace): string {
  const steps = stepsOf(trace).map(({ from, action }) => `\\/ ${from + 1} = _idx /\\ ${formatAction(action)}\n`);
  const next = `_next(_idx) ==\n${steps.join("") || "FALSE\n"}`;
  return `_length == ${steps.length}\n\n${next}\n_actionConstraint ==\n_next(TLCGet("level"))\n`;
}

/** Defines a specification whose only behaviour is the trace. */
function formatTraceSpec(trace: TlcTrace): string {
  const names = namesOf(trace);
  const equal = (prime: string, at: string) => names.map((name) => `/\\ ${name}${prime} = Trace[${at}].${name}\n`);
  const vars = `<<${names.join(", ")}>>`;
  return `Trace == ${formatStates(trace)}

_init ==\n${equal("", "1").join("")}
_next ==\n\\E i, j \\in DOMAIN Trace :\n/\\ i = TLCGet("level")\n/\\ j = i + 1\n${equal("'", "j").join("")}
_terminating == UNCHANGED ${vars}

_spec == _init /\\ [][_next \\/ _terminating]_${vars}\n`;
}

function jsonOf(value: Datum): unknown {
  if (typeof value !== "object" || value === null) return value;
  if ("string" in value) return value.string;
  if ("variant" in value) return value.variant;
  if ("record" in value) return Object.fromEntries(value.record.map(([name, field]) => [name, jsonOf(field)]));
  if (!("function" in value))
    return ("set" in value ? value.set : "seq" in value ? value.seq : value.tuple).map(jsonOf);
  const keyOf = (key: Datum) => (typeof jsonOf(key) === "string" ? jsonOf(key) : formatValue(key));
  return Object.fromEntries(value.function.map(([key, item]) => [keyOf(key), jsonOf(item)]));
}

function formatDot(job: Job, trace: TlcTrace): string {
  const nodes = trace.states.map((state, at) => `${at + 1} [label=${quoteForDot(formatState(job, state))}];\n`);
  const edges = stepsOf(trace).map(
    ({ from, action, to }) => `${from + 1} -> ${to + 1} [label=${quoteForDot(formatAction(action))}];\n`,
  );
  return `digraph CounterExample {\n${nodes.join("")}${edges.join("")}}\n`;
}

function formatStates({ states }: TlcTrace): string {
  return `<<\n${states.map(({ values }) => formatValue(recordOf(values))).join(",\n")}\n>>`;
}

function formatModule(file: string, definition: string, base?: string): string {
  const head = `---- MODULE ${basename(file, extname(file))} ----\n${base ? `EXTENDS ${base}, Naturals\n` : ""}`;
  return `${head}LOCAL INSTANCE TLC\n\n${definition}\n====\n`;
}
