import { formatDifference } from "../../../core/report/differences.js";
import { joinWords } from "../../../core/report/phrases.js";
import { groupBy } from "../../../core/report/plain-data.js";
import { formatDatum } from "../../../core/report/values.js";
import { isOverlapping, isWithin } from "./places.js";
import type { StepAccount, StepChange, StepEffect } from "./step-account.js";

/* Words a step as statements, in the order of its code: `reads turn = 1`, `fork[1] := 0 (was 1)`. */

export const MAX_READS = 6;

/**
 * Returns the effects to print, and the changes that they do not show. If an assignment lacks its value, or if
 * `hasAssignments` is false, these effects are only the reads.
 */
export function splitEffects({ step, effects, changes, isFailing }: StepAccount, hasAssignments = true) {
  // A call can change a state without any effect.
  const isRecorded = step.says === undefined && (step.effects ?? step.calls) !== undefined;
  const isComplete = isFailing || (hasAssignments && isRecorded && effects.every(({ kind }) => kind !== "summary"));
  const isAssigned = (change: StepChange): boolean =>
    effects.some(({ kind, target }) => kind !== "read" && (target ? isOverlapping(change, target) : !change.isMailbox));
  const isOmitted = (change: StepChange): boolean =>
    isComplete ? change.isLocal || change.isIdle || isAssigned(change) : change.isLocal && change.isIdle;
  return {
    effects: effects.filter(({ kind }) => isComplete || kind === "read"),
    changes: changes.filter((change) => !isOmitted(change)),
  };
}

/** Replaces each summary by the changes that it stands for, so that one long value leaves a step its notation. */
export function expandSummaries(account: StepAccount): StepAccount {
  const { step, effects, changes, isFailing } = account;
  if (isFailing || step.says !== undefined || step.accesses === undefined) return account;
  const writes = effects.filter(({ kind }) => kind !== "read");
  const summaries = writes.filter(({ kind }) => kind === "summary");
  const owners = changes.map((change) => {
    const overlapping = [...summaries, ...writes].find(({ target }) => target && isOverlapping(change, target));
    // A summary of many parts has only the first as its target.
    return overlapping ?? summaries.find(({ target }) => target?.slot === change.slot);
  });
  const expand = (summary: StepEffect): StepEffect[] => {
    const own = changes.filter(({ isIdle }, at) => !isIdle && owners[at] === summary);
    return [...groupBy(own, formatAssigned)].map(([value, equal]) => {
      const places = equal.map(({ place }) => place).join(", ");
      return { ...summary, kind: "assignment", text: places + value };
    });
  };
  // The changes of a summary include those of an assignment to one of its parts.
  const isCovered = ({ kind, target: part }: StepEffect): boolean =>
    kind === "assignment" && summaries.some(({ target }) => part && target && isWithin(part, target));
  const others = effects.filter((effect) => !isCovered(effect));
  return {
    ...account,
    effects: others.flatMap((effect) => (effect.kind === "summary" ? expand(effect) : [effect])),
    changes: changes.filter((_, at) => owners[at]?.kind !== "summary"),
  };
}

/** Formats what follows the place: ` := 2 (was 1)`, or `: + 40` for a part of a long value. */
function formatAssigned(change: StepChange): string {
  const [before, after] = [change.before, change.after].map((value) => formatDatum(value ?? null));
  if (change.isNew) return ` := ${after}`;
  const difference = formatDifference(change);
  return difference === `${before} → ${after}` ? ` := ${after} (was ${before})` : `: ${difference}`;
}

/** Joins consecutive reads, and counts those that exceed the limit. */
export function joinReads(effects: readonly StepEffect[]): string[] {
  const reads = effects.filter(({ kind }) => kind === "read");
  const omitted = new Set(reads.slice(MAX_READS));
  const runs: string[][] = [];
  for (const [at, effect] of effects.entries()) {
    if (omitted.has(effect)) continue;
    const isContinued = effect.kind === "read" && effects[at - 1]?.kind === "read";
    if (isContinued) runs.at(-1)?.push(effect.text.slice("reads ".length));
    else runs.push([effect.text]);
    if (omitted.size > 0 && effect === reads[MAX_READS - 1]) runs.at(-1)?.push(`${omitted.size} more`);
  }
  return runs.map((texts) => joinWords(texts));
}
