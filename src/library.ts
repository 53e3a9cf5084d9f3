import { CHECKS } from "./check/decide/checks.js";
import { decide } from "./check/decide/decide.js";
import { SIMULATIONS } from "./check/decide/simulations.js";
import type { CheckOptions } from "./check/options.js";
import { toListedCheck, withListedRemarks } from "./check/report/remarks/remarks.js";
import type { SimulateOptions } from "./check/simulation/simulate.js";
import { refuseUnknownOptions, type WarningOptions, warnNoEffect } from "./core/base/option-warnings.js";
import type { Outline } from "./core/contracts/outline.js";
import type { CheckResult } from "./core/contracts/result.js";
import type { SimulationResult } from "./core/contracts/simulation-result.js";
import type { Compilation, CompileOptions } from "./core/language/compilation.js";
import { check as checkModel } from "./features/assembly/check.js";
import { simulateWithHangs } from "./features/assembly/simulate-hangs.js";
import { compile as compileText } from "./features/assembly/steps/compile.js";
import { type GraphOptions, type GraphResult, stateGraph as graphOf } from "./tools/stepping/state-graph.js";

/* The exported functions with options. An unknown option is a `TypeError`, and one without effect gets a warning. */

/** For each option, whether the reference interpreter has it too. */
type Known<Options> = Readonly<Record<keyof Options, "both" | "compiled">>;

const ENGINE = { engine: "both", signal: "both", workers: "compiled", threads: "compiled" } as const;

const COMPILE: Known<CompileOptions> = {
  name: "both",
  model: "both",
  constants: "both",
  read: "both",
  atomicity: "both",
  checksDeadlock: "both",
};
const GRAPH: Known<GraphOptions> = { ...ENGINE, by: "both", maxNodes: "both" };
const SIMULATE: Known<SimulateOptions> = {
  ...ENGINE,
  seed: "both",
  mix: "both",
  calm: "both",
  runs: "both",
  steps: "both",
  claims: "both",
  seconds: "both",
};
const CHECK: Known<CheckOptions> = {
  ...ENGINE,
  ...{ claims: "both", continue: "both", why: "both", symmetry: "both", reduce: "both", induct: "both" },
  ...{ maxStates: "both", maxDepth: "both", seconds: "both", onProfile: "both", onProgress: "both", onRestart: "both" },
  ...{ memory: "compiled", resident: "compiled", available: "compiled", disk: "compiled" },
  ...{ seed: "both", hunt: "both" },
  ...{ keeper: "compiled", from: "compiled" },
};

function vetOptions(
  options: WarningOptions & Pick<CheckOptions, keyof typeof ENGINE>,
  known: Known<Record<string, 0>>,
): void {
  const { engine, workers = 1, threads } = options;
  const warn = (name: string, why: string): void => warnNoEffect(options, name, why);
  refuseUnknownOptions(options, [...Object.keys(known), "onWarning"]);
  if (engine !== undefined && engine !== "reference" && engine !== "generated")
    throw new TypeError('the option `engine` must be "generated" or "reference"');
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || (name === "workers" && workers === 1)) continue;
    if (engine === "reference" && known[name] === "compiled") {
      warn(name, "the reference interpreter does not support it");
    } else if (name === "workers" && threads === undefined) {
      warn(name, "it needs `threads`, such as `new NodeThreads()` of everystep/node");
    } else if (name === "threads" && options.workers === undefined) {
      warn(name, "it needs `workers`, the number of threads");
    }
  }
}

/** Compiles a text to a model, with the constants of one of its models, or returns all errors in it. */
export function compile(text: string, options: CompileOptions & WarningOptions = {}): Compilation {
  vetOptions(options, COMPILE);
  return compileText(text, options);
}

/**
 * Visits every reachable state of a model in breadth-first order, and decides its claims.
 *
 * @throws CallError E0769 if a constant has several values
 * @throws RangeError if `options.claims` names a claim that the spec does not have
 * @throws Unsupported if `options.engine` is `generated` and does not support the spec
 */
export async function check(model: Outline, options: CheckOptions & WarningOptions = {}): Promise<CheckResult> {
  vetOptions(options, CHECK);
  if (options.hunt && options.threads)
    warnNoEffect(options, "threads", "only `checkFile` of everystep/node hunts with several workers");
  const { result } = await decide({ model }, CHECKS, { run: (each) => checkModel(each, options) });
  return toListedCheck(result);
}

/** Takes random steps, and checks invariants, step invariants, deadlock and properties on the way. */
export async function simulate(
  model: Outline,
  options: SimulateOptions & WarningOptions = {},
): Promise<SimulationResult> {
  vetOptions(options, SIMULATE);
  const { result } = await decide({ model }, SIMULATIONS, { run: (each) => simulateWithHangs(each, options) });
  return withListedRemarks(result);
}

/** Returns the reachable states of a model and the steps between them, or their projection by some expressions. */
export async function stateGraph(model: Outline, options: GraphOptions & WarningOptions = {}): Promise<GraphResult> {
  vetOptions(options, GRAPH);
  return graphOf(model, options);
}
