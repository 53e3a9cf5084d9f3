import { present } from "../base/present.js";
import { SPEC_VARIANTS } from "../doubts/of-tla.js";
import type { EvaluatorFactory, HostEvaluator } from "../engine/abi/hosted.js";
import type { Drawing } from "../engine/draws.js";
import { graphProgram } from "./packed/graph.js";
import { evaluatorOf, type Program } from "./packed/host.js";
import { searchProgram } from "./packed/search.js";
import type { ProgramData } from "./packed/stubs.js";
import { specWithResets } from "./reduce/reset-locals.js";

/** The programs of hosted code, by the name that `Stubs.finish` was given. */
const programs: Readonly<Record<string, Program<never>>> = {
  search: searchProgram,
  graph: graphProgram,
};

/** Builds the evaluator of an instance, in any thread. */
export const createTlaEvaluator: EvaluatorFactory = (data, instance) => {
  const program: Program<never> = (host, parameters) => {
    // The operations may list all initial states while they are made.
    const operations = present(programs[(data as ProgramData).program])(host, parameters);
    host.machine.evaluator.wideSets.draws = evaluator.draws;
    return operations;
  };
  const { input, options } = data as ProgramData;
  const resolve = () => SPEC_VARIANTS.reduce((spec, vary) => vary(spec, options), specWithResets(input, options));
  const evaluator: HostEvaluator & Drawing = evaluatorOf(program, data as ProgramData, instance, resolve);
  return evaluator;
};
