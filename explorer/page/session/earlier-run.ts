import { signal } from "@preact/signals";
import { isSameDatum } from "../../../src/core/report/plain-data.js";
import { weaknessOf } from "../../induction/weakness.js";
import type { Walk } from "../../types.js";
import type { Comparison, SpecRun } from "../../worker/two-runs.js";
import { labOf } from "./lab.js";
import type { Session, Shown } from "./session.js";

/* Keeps the run that another model or an edit would discard, and replays it on the new spec. */

/** Two runs, and the result of comparing them. */
export interface Compared extends Comparison {
  readonly first: SpecRun;
}

/** The replay of the earlier run on the spec that is shown. */
export const earlierRun = signal<Compared | undefined>(undefined);
/** True if the page offers that replay above its panels. */
export const isOffered = signal(false);

/** The run to replay after the next change. Its replay does not replace it, so that several repairs can be tried. */
let origin: (SpecRun & { readonly position: number; readonly hasFailure: boolean }) | undefined;
/** True while `openRun` changes the model. */
let isOpening = false;
/** Aborts a replay when the page shows another spec. */
let replaying = new AbortController();

export function runOf({ spec, walk, outcome }: Shown): SpecRun {
  return { spec, walk, trace: outcome?.trace, failure: outcome?.failure };
}

/** Replays the latest run whenever the page shows another spec. Returns a function that stops this. */
export function followRuns(session: Session): () => void {
  let last: Shown | undefined;
  return session.shown.subscribe((shown) => {
    if (shown === undefined) return;
    // A lab shows the run of its hint instead.
    if (labOf(shown.spec) !== undefined) {
      replaying.abort();
      last = origin = earlierRun.value = undefined;
      return;
    }
    const before = last;
    last = shown;
    if (before !== undefined && before.spec !== shown.spec) {
      replaying.abort();
      replaying = new AbortController();
      if (!isOpening) earlierRun.value = undefined;
      isOffered.value = false;
      if (origin !== undefined && !isOpening) void replayOn(session, shown, origin).catch(session.reportError);
    } else if (shown.outcome !== undefined && shown.outcome !== before?.outcome && isByHand(earlierRun.peek())) {
      // A long check has ended, and its trace has replaced the replay.
      isOffered.value = shown.spec.file === earlierRun.peek()?.first.spec.file;
    } else if (shown.run !== undefined) isOffered.value = false;
    // A walk from an arbitrary state is no run.
    if (weaknessOf(session) !== undefined) origin = undefined;
    // A run of the spec belongs to its model, so it is not replayed. A user who chooses one leaves the earlier walk.
    else if (shown.run !== undefined) origin = before?.spec === shown.spec ? undefined : origin;
    else if (shown.walk.steps.length > 0 && shown.walk !== earlierRun.peek()?.second?.walk)
      origin = { ...runOf(shown), position: shown.position, hasFailure: hasFailure(session) };
  });
}

export function dismissEarlierRun(): void {
  isOffered.value = false;
  if (origin?.walk === earlierRun.peek()?.first.walk) origin = undefined;
}

/** Drops the earlier run, because an unrelated spec has replaced its text. */
export function forgetEarlierRun(): void {
  replaying.abort();
  isOffered.value = false;
  origin = earlierRun.value = undefined;
}

/** Shows a run in the panels of the page. Its spec may differ from the current one in the model and the constants. */
export async function openRun(session: Session, { spec, walk }: SpecRun): Promise<void> {
  const isCurrent = (): boolean => isSameDatum(session.shown.peek()?.spec, spec);
  isOpening = true;
  try {
    if (!isCurrent())
      await session.configure({ model: spec.model, constants: spec.constants, allClaims: spec.allClaims });
    if (isCurrent()) await session.show(walk);
  } finally {
    isOpening = false;
  }
}

async function replayOn(session: Session, shown: Shown, from: NonNullable<typeof origin>): Promise<void> {
  const { position, hasFailure: hadFailure, ...first } = from;
  const { spec } = shown;
  // The call fails if it is aborted, or if the earlier spec refines a file that is gone.
  const comparison = await session.workers.stepper.call("replayRun", { first, spec }, replaying).catch(() => undefined);
  if (comparison?.second === undefined || session.shown.peek()?.spec !== spec) return;
  const { walk } = comparison.second;
  const compared = { ...comparison, first };
  earlierRun.value = compared;
  if (first.spec.file !== spec.file) return;
  // A new counterexample stays, unless the user had left one for a walk that the change does not affect.
  const isStandIn = shown.walk.steps.length === 0 || shown.run !== undefined;
  const isFree = isStandIn || (comparison.isIdentical && isByHand(compared) && hadFailure);
  // A counterexample, or the place where a replay stops, would give away a hidden verdict.
  const isReplaced = isFree && ((comparison.isIdentical && isByHand(compared)) || session.verdict.peek() !== "hidden");
  const isKept =
    comparison.isIdentical && comparison.runs.tone !== "good" && (isReplaced || isSameWalk(walk, shown.walk));
  isOffered.value = !isKept;
  if (!isReplaced) return;
  origin = from;
  session.enqueue(async (now) => {
    if (now.walk !== shown.walk) return;
    // A long check may have ended since it showed an initial state. The replay must not overtake its counterexample.
    if (now.walk.steps.length === 0 && now.outcome === undefined && showsCounterexample(session)) return;
    await session.show(walk, comparison.isIdentical ? Math.min(position, walk.steps.length) : undefined);
  });
}

function isByHand(compared: Compared | undefined): boolean {
  return compared !== undefined && compared.first.trace === undefined;
}

function isSameWalk(one: Walk, other: Walk): boolean {
  const valuesOf = ({ start, steps }: Walk) => [start.values, ...steps.map(({ state }) => state?.values)];
  return isSameDatum(valuesOf(one), valuesOf(other));
}

function showsCounterexample(session: Session): boolean {
  const run = session.run.peek();
  if (run.kind !== "done" || run.report.errors !== undefined || session.verdict.peek() === "hidden") return false;
  return run.report.outcomes.some(({ status, trace }) => status === "fails" && trace !== undefined);
}

function hasFailure(session: Session): boolean {
  const run = session.run.peek();
  return run.kind === "done" && run.report.errors === undefined && run.report.status === "fails";
}
