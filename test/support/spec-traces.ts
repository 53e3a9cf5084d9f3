import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { present } from "../../src/core/base/present.js";
import { Source } from "../../src/core/base/source.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import type { Trace, TraceState } from "../../src/core/contracts/result.js";
import { compileTree } from "../../src/core/language/compile.js";
import { type Parsed, parse } from "../../src/core/language/syntax/parse.js";
import { steps } from "../../src/features/assembly/languages.js";
import { createTreeCompiler } from "../../src/features/assembly/steps/compile.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { check, createStepper } from "../../src/index.js";
import { engineOf, plainState } from "../../src/tools/stepping/engine-of.js";
import { root } from "./command.js";
import { readerFor, specsIn, textOf } from "./models.js";
import { oneOf, seeded } from "./mutations.js";
import { successorsOf } from "./spec.js";

/* Traces of all specs, for the properties that every report and picture has. */

export interface SpecTrace {
  readonly kind: "walk" | "counterexample";
  readonly model: Outline;
  readonly trace: Trace;
  /** The claim that a counterexample violates, or `deadlock`. */
  readonly violated?: string;
}

/** Failing specs in the style of an ordinary backend. Each is searched until it fails. */
const UNFAMILIAR = "test/tools/pictures/unfamiliar";
const WALK_STEPS = 16;
/** For so few states, the reference interpreter is faster than compiling the model. */
const SHORT_SEARCH = { engine: "reference", maxStates: 600 } as const;

/** Paths from the project's folder. Those of TLA+ end in `.tla`. */
export const TRACED_SPECS: readonly string[] = [
  ...["specs", "examples", UNFAMILIAR].flatMap(specsIn),
  ...["examples/tla", UNFAMILIAR].flatMap(modulesIn),
];

const traces = new Map<string, Promise<readonly SpecTrace[]>>();

/** Returns a seeded random walk, and a counterexample if the spec has a failing model and a short search finds one. */
export function tracesOf(file: string): Promise<readonly SpecTrace[]> {
  return traces.getOrInsertComputed(file, async (): Promise<readonly SpecTrace[]> => {
    const { model, claims } = chooseModel(file);
    const walk: SpecTrace = { kind: "walk", model, trace: walkRandomly(model) };
    if (claims?.length === 0) return [walk];
    const limits = file.startsWith(UNFAMILIAR) ? {} : SHORT_SEARCH;
    const result = await check(model, { claims: claims?.filter((name) => name !== "deadlock"), ...limits });
    const failed = result.claims.find(({ status, trace }) => status === "fails" && trace !== undefined);
    if (failed?.trace === undefined) return [walk];
    return [walk, { kind: "counterexample", model, trace: failed.trace, violated: failed.name }];
  });
}

const trees = new Map<string, Parsed>();

function treeOf(file: string) {
  return present(trees.getOrInsertComputed(file, () => parse(new Source(file, textOf(file)))).spec);
}

/** Compiles a model with more declarations, and parses only these. */
export function compileWith(file: string, { chosen }: Outline, added: string) {
  const [tree, text] = [treeOf(file), textOf(file)];
  const more = present(parse(new Source(file, `${"spec Added".padEnd(text.length)}\n${added}`)).spec).declarations;
  const declarations = [...tree.declarations, ...more];
  const options = { read: readerFor(file), model: chosen?.name };
  return compileTree(steps, { ...tree, declarations }, new Source(file, `${text}\n${added}`), options).model;
}

function modulesIn(folder: string): string[] {
  const files = readdirSync(join(root, folder)).map((name) => `${folder}/${name}`);
  return files.filter((file) => file.endsWith(".tla") && existsSync(join(root, configOf(file))));
}

function configOf(module: string): string {
  return module.replace(/tla$/, "cfg");
}

/** Prefers the first model that expects a failure. `claims` are the failing ones, or undefined if any may fail. */
function chooseModel(file: string) {
  if (file.endsWith(".tla")) {
    const config = { name: configOf(file), text: textOf(configOf(file)) };
    return { model: present(compileTla(textOf(file), { name: basename(file), config }).model), claims: undefined };
  }
  const compile = createTreeCompiler(treeOf(file), new Source(file, textOf(file)), readerFor(file));
  const plain = compile({});
  if (file.startsWith(UNFAMILIAR)) return { model: present(plain.model), claims: undefined };
  for (const name of /\b(fails|deadlock)\b/.test(textOf(file)) ? plain.models : []) {
    const model = present(compile({ model: name }).model);
    const claims = present(model.chosen).expectations.flatMap((each) => {
      if (each.kind !== "fails") return each.kind === "deadlock" ? "deadlock" : [];
      return model.claims.some((claim) => claim.name === each.claim && claim.kind === "reachable") ? [] : each.claim;
    });
    if (claims.length > 0) return { model, claims };
  }
  return { model: present(compile({ model: plain.models[0] }).model), claims: [] };
}

function walkRandomly(model: Outline): Trace {
  const [engine, stepper, random] = [engineOf(model), createStepper(model), seeded(86)];
  const start = oneOf(random, stepper.initialStates(8));
  const states: TraceState[] = [{ ...start, step: undefined }];
  let state = engine.stateOf(start.values);
  while (states.length <= WALK_STEPS) {
    const branches = [...successorsOf(engine, state).entries()].filter(([, { fault }]) => fault === undefined);
    if (branches.length === 0) break;
    const [branch, successor] = oneOf(random, branches);
    const step = engine.describeStep(state, branch);
    state = present(successor.state);
    states.push({ ...plainState(engine, state), step });
  }
  return { ...stepper.trace(start, []), states };
}
