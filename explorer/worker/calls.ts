import type { Progress } from "everystep";
import { listErrors, modelOfRun, readSettings } from "./compile.js";
import { describeState } from "./describe-state.js";
import { exampleWalk } from "./example-walk.js";
import { narrationSpans } from "./narration-spans.js";
import { avoidability, evaluate, find, listVariables } from "./queries.js";
import { sampleStates } from "./sample-states.js";
import { checkSharedSpec } from "./shared-data.js";
import { findLinkedTrace, firstState, listInitialStates, replayLink, replayTrace } from "./walks.js";

/** The second argument of every call. */
export interface Context<Report = Progress> {
  readonly signal: AbortSignal;
  progress(progress: Report): void;
}

/** Returns a call whose code is loaded when it is first used. The first check does not wait for that code. */
function lazy<Argument, Result, Report = Progress>(
  load: () => Promise<(argument: Argument, context: Context<Report>) => Result>,
) {
  return async (argument: Argument, context: Context<Report>): Promise<Awaited<Result>> =>
    await (await load())(argument, context);
}

/** The functions that the page can call in a worker. Arguments and results are plain data. */
export const calls = {
  checkSpec: checkSharedSpec,
  openLab: lazy(async () => (await import("./lab.js")).openLab),
  everyOfLab: lazy(async () => (await import("./lab.js")).everyOfLab),
  gradeLab: lazy(async () => (await import("./lab.js")).gradeLab),
  superviseProof: lazy(async () => (await import("./proof-supervisor.js")).superviseProof),
  startSolver: lazy(async () => (await import("./proof.js")).startSolver),
  everyChoices: lazy(async () => (await import("./proof-input.js")).everyChoicesOf),
  fillTable: lazy(async () => (await import("./proof.js")).fillTable),
  findHint: lazy(async () => (await import("./proof.js")).findHint),
  proveSpec: lazy(async () => (await import("./proof.js")).proveSpec),
  readSettings,
  modelOfRun,
  listErrors,
  diagnose: lazy(async () => (await import("./language-service.js")).diagnose),
  diagnoseTla: lazy(async () => (await import("./tla.js")).diagnoseTla),
  readData: lazy(async () => (await import("./tla.js")).readData),
  complete: lazy(async () => (await import("./language-service.js")).complete),
  hover: lazy(async () => (await import("./language-service.js")).hover),
  format: lazy(async () => (await import("./language-service.js")).format),
  tokens: lazy(async () => (await import("./language-service.js")).tokens),
  readInvariants: lazy(async () => (await import("./lemmas.js")).readInvariants),
  withBlock: lazy(async () => (await import("./lemmas.js")).withBlock),
  editLemma: lazy(async () => (await import("./lemmas.js")).editLemma),
  narrationSpans,
  firstState,
  exampleWalk,
  followRun: lazy(async () => (await import("./named-run.js")).followRun),
  listInitialStates,
  replayTrace,
  replayLink,
  findLinkedTrace,
  replayRun: lazy(async () => (await import("./two-runs.js")).replayRun),
  findRun: lazy(async () => (await import("./two-runs.js")).findRun),
  twoStories: lazy(async () => (await import("./two-runs.js")).twoStories),
  describeState,
  describeBreak: lazy(async () => (await import("./induction.js")).describeBreak),
  stateSets: lazy(async () => (await import("./induction.js")).stateSets),
  sampleStates,
  avoidability,
  evaluate,
  listVariables,
  find,
  diagramStory: lazy(async () => (await import("./causal-order.js")).diagramStory),
  spaceTimeSvg: lazy(async () => (await import("./causal-order.js")).spaceTimeSvg),
  sceneOfWalk: lazy(async () => (await import("./scene.js")).sceneOfWalk),
  sceneSvg: lazy(async () => (await import("./scene.js")).sceneSvg),
  turnAfter: lazy(async () => (await import("./game.js")).turnAfter),
  standingOf: lazy(async () => (await import("./game/standing.js")).standingOf),
  roadsOfSteps: lazy(async () => (await import("./game/roads.js")).roadsOfSteps),
  forcedSteps: lazy(async () => (await import("./game.js")).forcedSteps),
  passTime: lazy(async () => (await import("./game/pass-time.js")).passTime),
  describeMoves: lazy(async () => (await import("./game/review.js")).describeMoves),
  rightModelOf: lazy(async () => (await import("./game/review.js")).rightModelOf),
  runOfGame: lazy(async () => (await import("./game/written-run.js")).runOfGame),
  drawGraph: lazy(async () => (await import("./graph.js")).drawGraph),
  nodesOf: lazy(async () => (await import("./graph.js")).nodesOf),
  projections: lazy(async () => (await import("./graph.js")).projections),
  walkToNode: lazy(async () => (await import("./graph.js")).walkToNode),
};

export type Calls = typeof calls;
export type ProgressOf<Name extends keyof Calls> =
  Parameters<Calls[Name]>[1] extends Context<infer Report> ? Report : Progress;
