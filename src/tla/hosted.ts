import { present } from "../base/present.js";
import type { EvaluatorFactory } from "../engine/abi/hosted.js";
import { graphProgram } from "./packed/graph.js";
import { evaluatorOf, type Program } from "./packed/host.js";
import { searchProgram } from "./packed/search.js";
import type { ProgramData } from "./packed/stubs.js";

/** The programs of hosted code, by the name that `Stubs.finish` was given. */
const programs: Readonly<Record<string, Program<never>>> = {
  search: searchProgram,
  graph: graphProgram,
};

/** Builds the evaluator of an instance, in any thread. */
export const createTlaEvaluator: EvaluatorFactory = (data, instance) =>
  evaluatorOf(present(programs[(data as ProgramData).program]), data as ProgramData, instance);
