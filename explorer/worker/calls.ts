import type { Progress } from "everystep";
import type { SpecInput } from "../types.js";
import { causalOrder, spaceTimeSvg } from "./causal-order.js";
import { checkSpec } from "./check.js";
import { readSettings } from "./compile.js";
import { describeState } from "./describe-state.js";
import { exampleWalk } from "./example-walk.js";
import { drawGraph, nodesOf, projections, walkToNode } from "./graph.js";
import type { GradeRequest } from "./lab.js";
import { complete, diagnose, format, hover, tokens } from "./language-service.js";
import { avoidability, evaluate, find, listVariables } from "./queries.js";
import { sampleStates } from "./sample-states.js";
import { findRun, replayRun } from "./two-runs.js";
import { firstState, listInitialStates, replayLink, replayTrace } from "./walks.js";

/** The second argument of every call. */
export interface Context {
  readonly signal: AbortSignal;
  progress(progress: Progress): void;
}

/** Only a lab needs this code. */
const loadLabs = () => import("./lab.js");

/** The functions that the page can call in a worker. Arguments and results are plain data. */
export const calls = {
  checkSpec,
  openLab: async (spec: SpecInput) => (await loadLabs()).openLab(spec),
  gradeLab: async (request: GradeRequest, context: Context) => (await loadLabs()).gradeLab(request, context),
  readSettings,
  diagnose,
  complete,
  hover,
  format,
  tokens,
  firstState,
  exampleWalk,
  listInitialStates,
  replayTrace,
  replayLink,
  replayRun,
  findRun,
  describeState,
  sampleStates,
  avoidability,
  evaluate,
  listVariables,
  find,
  causalOrder,
  spaceTimeSvg,
  drawGraph,
  nodesOf,
  projections,
  walkToNode,
};

export type Calls = typeof calls;
