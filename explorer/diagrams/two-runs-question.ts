import type { DeclaredComparison } from "../../src/core/base/claims.js";
import { type Compared, runOf } from "../page/session/earlier-run.js";
import type { Session, Shown } from "../page/session/session.js";
import type { SpecRun } from "../worker/two-runs.js";

/**
 * Replays the run that is shown, or searches for a run with its views up to the current state.
 *
 * @throws Error if the model, the view or the condition is wrong
 */
export async function compareShown(
  session: Session,
  shown: Shown,
  { model, view, ends: condition = "true" }: DeclaredComparison,
  signal: AbortSignal,
): Promise<Compared> {
  const spec = model === undefined ? shown.spec : { ...shown.spec, model, constants: {} };
  const first = view === undefined ? runOf(shown) : runUpTo(shown);
  const request = { first, spec, isNeutral: session.verdict.peek() === "hidden" };
  const { search } = session.workers;
  const comparison = await (view === undefined
    ? search.call("replayRun", request, { signal })
    : search.call("findRun", { ...request, view, condition }, { signal }));
  if (comparison === undefined) throw new Error("This model has no initial state.");
  return { ...comparison, first };
}

function runUpTo(shown: Shown): SpecRun {
  const { spec, walk, position } = shown;
  if (position === walk.steps.length && walk.back === undefined) return runOf(shown);
  return { spec, walk: { start: walk.start, steps: walk.steps.slice(0, position) } };
}
