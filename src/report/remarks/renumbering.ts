/* The words for a verdict by renumbering. */
import type { CheckResult, ClaimResult, Counts, Renumbering } from "../../engine/result.js";
import { formatClaimName } from "../claims.js";
import { joinWords } from "../phrases.js";
import { sanitize } from "../printable-text.js";

const MAX_NAMES = 5;

/** Returns the counts that the verdict rests on. Those of an endless search say nothing. */
export function shownCountsOf({ exact, counts, renumbering }: CheckResult): Counts {
  return exact || renumbering === undefined ? counts : renumbering.counts;
}

/** "however large `number` grows" */
export function formatGrowth({ growing }: Renumbering): string {
  const all = growing.map((name) => `\`${sanitize(name)}\``);
  const names = all.length > MAX_NAMES ? [...all.slice(0, MAX_NAMES - 1), `${all.length - MAX_NAMES + 1} more`] : all;
  return `however large ${joinWords(names)} ${growing.length === 1 ? "grows" : "grow"}`;
}

/** True if no verdict depends on a constraint any longer. */
export function holdsWithoutConstraints({ status, claims, renumbering }: CheckResult): boolean {
  return renumbering !== undefined && status === "holds" && !claims.some(isOnlyWithin);
}

function isOnlyWithin({ status, holdsWithout }: ClaimResult): boolean {
  return status === "holds within" && holdsWithout === undefined;
}

/** Returns the sentences of a headline that say which claims also hold without the constraints, and which may not. */
export function formatBeyondConstraints(result: CheckResult): string[] {
  const { claims, renumbering } = result;
  const free = claims.filter(({ holdsWithout }) => holdsWithout !== undefined);
  const constraints = free[0]?.holdsWithout?.map(sanitize);
  if (renumbering === undefined || constraints === undefined) return [];
  const scope = `without ${joinWords(constraints)}, ${formatGrowth(renumbering)}`;
  if (holdsWithoutConstraints(result)) return [`It also holds ${scope}.`];
  const bounded = claims.filter(isOnlyWithin).map(formatClaimName);
  return [
    `Also true ${scope}: ${joinWords(free.map(formatClaimName))}.`,
    ...(bounded.length === 0 ? [] : [`Checked only inside: ${joinWords(bounded)}.`]),
  ];
}
