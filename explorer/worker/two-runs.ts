import { findIndistinguishable, replay, type Trace } from "everystep";
import { formatOneLine } from "../../src/check/report/explain-violation.js";
import { storiesOf, type TwoStories } from "../../src/tools/pictures/two-runs-stories.js";
import type { Failure } from "../../src/tools/stepping/failure.js";
import { firstRunOf } from "../../src/tools/stepping/first-run.js";
import type { Stepper } from "../../src/tools/stepping/stepper.js";
import {
  describeIndistinguishable,
  describeReplay,
  type FirstRun,
  type TwoRuns,
} from "../../src/tools/stepping/two-runs.js";
import { walkResult } from "../../src/tools/stepping/walk-result.js";
import type { SpecInput, Walk } from "../types.js";
import type { Context } from "./calls.js";
import { diagnosticText, stepperOf } from "./compile.js";

/* Replays a walk on another spec, and searches for a run with the same views. */

/** A walk with the spec that it belongs to. */
export interface SpecRun {
  readonly spec: SpecInput;
  readonly walk: Walk;
  /** The trace of the check that the walk follows. It also has the loop. */
  readonly trace?: Trace | undefined;
  readonly failure?: Failure | undefined;
}

export interface Comparison {
  readonly runs: TwoRuns;
  /** Undefined if no run was found. */
  readonly second: SpecRun | undefined;
  readonly isIdentical: boolean;
}

interface Request {
  readonly first: SpecRun;
  /** The spec of the second run. */
  readonly spec: SpecInput;
  /** True if the comparison must not name a violation. */
  readonly isNeutral?: boolean;
}

/** Returns undefined if the specs have nothing in common. */
export async function replayRun({ first, spec, isNeutral }: Request): Promise<Comparison | undefined> {
  const [own, stepper] = [await stepperOf(first.spec), await stepperOf(spec)];
  const run = { ...toFirstRun(first, own), ...(isNeutral && { claim: undefined }) };
  const replayed = replay(stepper, run.trace, { ...run, of: own.model });
  if (replayed === undefined) return undefined;
  const { start, steps, claim, isIdentical } = replayed;
  const failure = claim?.status === "violated" && claim.state === steps.length ? { violated: claim.name } : undefined;
  return {
    runs: describeReplay(run, stepper, replayed),
    second: { spec, walk: { start, steps }, failure },
    isIdentical,
  };
}

/** @throws Error if the view or the condition is wrong */
export async function findRun(
  { first, spec, view, condition }: Request & { readonly view: string; readonly condition: string },
  { signal }: Context,
): Promise<Comparison> {
  const [own, other] = [await stepperOf(first.spec), await stepperOf(spec)];
  const run = toFirstRun(first, own);
  const result = await findIndistinguishable(own, run.trace, { view, condition, in: other, signal });
  if (result.kind === "invalid")
    throw new Error(result.diagnostics.map((each) => formatOneLine(diagnosticText(each))).join("; "));
  if (result.kind === "fault")
    throw new Error(`The view has no value in state ${result.state}: ${result.fault.message}.`);
  const second = result.kind === "found" ? { spec, walk: { start: result.start, steps: result.steps } } : undefined;
  return { runs: describeIndistinguishable(run, other, result, { view, condition }), second, isIdentical: false };
}

/** Returns the content of the diagrams of both runs. */
export async function twoStories({
  runs,
  first,
  second,
  isNeutral,
}: Comparison & Omit<Request, "spec">): Promise<TwoStories> {
  const withModel = async (run: SpecRun) => {
    const stepper = await stepperOf(run.spec);
    const own = toFirstRun(run, stepper);
    const claim = run === first ? own.claim : run.failure?.violated;
    return { ...own, model: stepper.model, claim: isNeutral ? undefined : claim };
  };
  return storiesOf(runs, await withModel(first), second && (await withModel(second)));
}

function toFirstRun({ walk: { start, steps }, trace, failure }: SpecRun, stepper: Stepper): FirstRun {
  const { model, constants } = stepper.about;
  const { violated, failing, errorIn } = failure ?? {};
  if (trace !== undefined) return { model, constants, trace, claim: violated, failingStep: failing, errorIn };
  // A walk by hand is about the first claim that is false in its last state.
  const after = steps.flatMap((step) => (step.state === undefined ? [] : [{ state: step.state, step }]));
  const claim = firstRunOf(walkResult([{ state: start, step: undefined }, ...after], stepper))?.claim;
  return { model, constants, trace: stepper.trace(start, steps), claim };
}
