import { withinStack } from "../../../core/base/limits.js";
import type { Span } from "../../../core/base/source.js";
import { lineAt } from "../../../core/base/sources/locate.js";
import type { StampObstacle, StampRefusal, StampVariant } from "../../../core/contracts/language.js";
import { listRemarks, subjectOf } from "../../../core/contracts/remark.js";
import type { ObstacleLine } from "../../../core/contracts/remarks/renumbering-attempt.js";
import type { CheckResult, RenumberingAttempt } from "../../../core/contracts/result.js";
import type { Attempts } from "./attempts.js";
import { isOpen, joinClaims } from "./join.js";
import { listFilling, type Made, type Trial } from "./trial.js";

/* Records why renumbering has not ended a search. */

/** The time limit to try. A check that starts anew gives only half of it to the attempts. */
const MORE_TIME = { factor: 4, minSeconds: 10 };

type Outcome = Omit<RenumberingAttempt, "variables">;

/** Returns what rules out attempts beside the first search. */
export function switchOf({ model, options }: Attempts): RenumberingAttempt["option"] {
  if (Number.isFinite(options.request.maxStates)) return "max-states";
  if (Number.isFinite(options.request.maxDepth)) return "max-depth";
  return model.chosen?.expectations.some((each) => "count" in each) ? "expected count" : undefined;
}

/** Makes the variants and the proof that the record of this result needs. */
export function prepareRecord(result: CheckResult, attempts: Attempts, isRunning: boolean): void {
  if (!needsRecord(result) || attempts.options.request.induct !== undefined) return;
  // A search that may yet end by itself does not pay for a proof.
  if (isRunning && listGrowing(result).length === 0 && !attempts.last) return;
  // The variant can need more stack than the search, whose result must not get lost.
  withinStack(() => {
    for (const trial of attempts.trials) trial.make();
    variantOf(leadingOf(attempts), attempts)?.proveEndless();
    attempts.isExamined = true;
  });
}

/** Requires the notes on growth as random runs have corrected them. */
export function withAttempt(result: CheckResult, attempts: Attempts, isRunning: boolean): CheckResult {
  if (!needsRecord(result)) return result;
  const partial = withPartialVerdict(result, attempts);
  if (partial !== undefined) return partial;
  const renumberingAttempt = attempts.isExamined ? recordOf(result, attempts, isRunning) : undefined;
  const isEndless = attempts.trials.some(
    ({ made }) => listFilling(made).length > 0 || variantOf(made, attempts)?.proveEndless(0),
  );
  return { ...result, ...(renumberingAttempt && { renumberingAttempt }), ...(isEndless && { isEndless }) };
}

function needsRecord({ cut, exact, status, walks }: CheckResult): boolean {
  return cut !== undefined && !exact && status !== "fails" && walks?.endWithin === undefined;
}

function listGrowing(result: CheckResult): readonly string[] {
  return listRemarks("note", result).flatMap((note) =>
    note.code === "variable grows" && !note.details?.isEarly ? subjectOf(note) : [],
  );
}

function variantOf(made: Made, { model }: Attempts): StampVariant | undefined {
  return made && "model" in made && made.real === model ? made : undefined;
}

/** A claim that the variant refuses does not keep the others from their verdict. */
function withPartialVerdict(result: CheckResult, attempts: Attempts): CheckResult | undefined {
  if (attempts.partial === undefined) return undefined;
  const { refused, channels } = attempts.partial.variant;
  const claims = joinClaims(result, attempts.partial);
  const open = refused.find(({ claim }) => claims[claim + 1]?.status === "undecided");
  const gained = claims.filter((claim, at) => claim !== result.claims[at] && !isOpen(claim)).map(({ name }) => name);
  if (open === undefined || gained.length === 0) return undefined;
  const refusal = refusedAt(open.span, open.reason, attempts);
  const renumberingAttempt = { ...refusal, variables: channels, channels, hasSets: true, claims: gained };
  return { ...result, claims, renumberingAttempt };
}

function recordOf(result: CheckResult, attempts: Attempts, isRunning: boolean): RenumberingAttempt | undefined {
  const noted = listGrowing(result);
  const made = leadingOf(attempts);
  const channels = listFilling(made);
  const ofChannels = channels.length > 0 && { channels, ...(made?.hasSets && { hasSets: true }) };
  const variant = variantOf(made, attempts);
  // Without effort, it only returns what is proved.
  const endless = variant?.proveEndless(0);
  const growing = (among: readonly string[] = []) =>
    among.filter((name) => [noted, endless, channels].some((names) => names?.includes(name)));
  const listBlocking = (each: Made) =>
    listRefusals(each, attempts).filter(({ variables }) => growing(variables).length > 0);
  const [refusal] = listBlocking(made);
  if (refusal !== undefined) {
    // A variant that a channel rules out has not looked at the numbers.
    const ofNumbers = made && "reason" in made && made.isOfChannels ? listBlocking(attempts.trials[0]?.made) : [];
    const refused = refusedAtAll([...listBlocking(made), ...ofNumbers], attempts);
    return { ...refused, variables: growing(refusal.variables), ...(refusal.isOfChannels && ofChannels) };
  }
  const { anchoring } = variant ?? {};
  const delaying = anchoring && { delay: refusedAt(anchoring.span, anchoring.reason, attempts).obstacle };
  if (endless === undefined) {
    const variables = growing(variant?.variables);
    // Without random runs, a finite spec seems to grow too.
    return variables.length > 0 && result.walks ? { outcome: "not endless", variables, ...delaying } : undefined;
  }
  const outcome = outcomeOf(result, attempts, isRunning);
  const variants = attempts.trials.flatMap(({ row, last }) => (last ? row.name : []));
  return (
    outcome && { ...outcome, variables: endless, ...delaying, ...ofChannels, ...(variants.length > 0 && { variants }) }
  );
}

/** Returns the variant or the refusal that the record is about. Only a variant that merges repeats can tame them. */
function leadingOf({ trials, last }: Attempts): Made {
  const filling = trials.filter(({ made }) => listFilling(made).length > 0);
  const rivals = filling.length > 0 ? filling : trials;
  // Another row may decide the claims that sets refuse, so its obstacle says more.
  const countClaims = ({ variant }: Trial): number =>
    variant === undefined || (variant.hasSets && variant.refused.length > 0) ? -1 : variant.claims.length;
  const best = rivals.filter((trial) => countClaims(trial) === Math.max(...rivals.map(countClaims)));
  return (best.find((trial) => last !== undefined && trial.last === last) ?? best[0])?.made;
}

function listRefusals(made: Made, { model, start }: Attempts): readonly Omit<StampRefusal, "variable">[] {
  if (made === undefined) return [];
  if ("reason" in made) return [made, ...(made.others ?? [])];
  // A `reachable` prevents nothing if it has a trace among the first states.
  const isObstacle = ({ claim }: { claim: number }): boolean =>
    model.claims[claim]?.kind !== "reachable" ||
    (start?.cut?.kind === "max-states" && start.claims[claim + 1]?.status === "undecided");
  const variables = [...new Set([...made.variables, ...made.channels])];
  const isOfChannels = made.channels.length > 0;
  return [...made.kept, ...made.refused.filter(isObstacle).map((each) => ({ ...each, variables, isOfChannels }))];
}

function refusedAt({ start }: Span, reason: string, { model }: Attempts): Outcome {
  return { outcome: "refused", obstacle: { ...lineAt(model.source, start), reason } };
}

/** Lists each line once. */
function refusedAtAll(found: readonly StampObstacle[], { model }: Attempts): Outcome {
  const lines = found.map(({ span, reason }) => ({ ...lineAt(model.source, span.start), reason }));
  const isFirst = ({ line, file }: ObstacleLine, at: number): boolean =>
    lines.findIndex((each) => each.line === line && each.file === file) === at;
  const [obstacle, ...furtherObstacles] = lines.filter(isFirst);
  return { outcome: "refused", obstacle, ...(furtherObstacles.length > 0 && { furtherObstacles }) };
}

function obstacleToSets(attempts: Attempts): Pick<Outcome, "obstacle"> {
  const made = attempts.trials.find((trial) => trial.made?.hasSets)?.made;
  return made && "reason" in made ? { obstacle: refusedAt(made.span, made.reason, attempts).obstacle } : {};
}

/** Requires a spec that is shown to be endless. */
function outcomeOf({ cut, seconds: spent }: CheckResult, attempts: Attempts, isRunning: boolean): Outcome | undefined {
  const { model, last, isFar } = attempts;
  const option = switchOf(attempts);
  if (option !== undefined) return { outcome: "switched off", option };
  const found = last?.finer ?? last?.found;
  const states = found?.counts.states;
  if (found?.status === "fails") {
    const failed = found.claims.filter(({ status }) => status === "fails");
    const isSought = attempts.options.request.maySeekBugs && found.faults.length === 0;
    const hasOnlyLoops = isSought && failed.every(({ trace }) => trace?.loop);
    return { outcome: "failed", claims: failed.map(({ name }) => name), ...(hasOnlyLoops && { hasOnlyLoops }) };
  }
  const cutting = model.constraints.find(({ name }) => found?.constraints.some((each) => each.name === name));
  if (cutting) return refusedAt(cutting.span, "this bound cuts off states", attempts);
  if (found?.constraints.length || found?.cut?.kind === "memory") return { outcome: "too large", states };
  if (isRunning) return { outcome: "running", states };
  // An attempt from a checkpoint may have had a longer limit.
  const had = found?.cut?.kind === "time" ? found.cut.seconds : undefined;
  const limit = Math.max(had ?? 0, cut?.kind === "time" ? cut.seconds : 0, cut?.kind === "endless" ? spent : 0);
  const seconds = Math.max(MORE_TIME.minSeconds, Math.ceil(MORE_TIME.factor * limit));
  if (isFar)
    return { outcome: "too large", states, ...obstacleToSets(attempts), ...(had !== undefined && { seconds }) };
  if (cut?.kind === "time" || cut?.kind === "endless") return { outcome: "out of time", states, seconds };
  return cut?.kind === "interrupted" ? { outcome: "out of time", states } : undefined;
}
