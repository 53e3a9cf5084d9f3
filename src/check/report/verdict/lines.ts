import { isStateInvariant } from "../../../core/contracts/outline.js";
import type { SymmetryUsed } from "../../../core/contracts/reduction.js";
import { listLeadingCaveats } from "../../../core/contracts/remarks/caveat.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { formatSize, groupDigits, joinWords } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import type { Style } from "../../../core/report/style.js";
import type { Decided } from "../../decide/decision.js";
import { formatEmptyHuntLines, formatHuntLines } from "../advice/hunt.js";
import { advice } from "../advice.js";
import { formatBlockedLines } from "../blocked-steps.js";
import { isAllowedDeadlock, isNotInductive, isOnlyFailure } from "../claims.js";
import { formatReduction } from "../reduction.js";
import { formatCaveatSentence } from "../remarks/format.js";
import { describeRungs } from "../remarks/ladder.js";
import { formatAssumedLines, listAssumptionLines } from "../remarks/placement.js";
import { formatRunVerdictLines } from "../steps/run-verdict.js";
import { BRIEF_WIDTH, formatBasis, formatBriefBasis, formatWalkLines, wrapBriefly } from "./basis.js";
import { formatHeadline, type HeadlineOptions, hasOnlyAssumptions, isAccepted } from "./headline.js";

/*
 * The last lines of a text report. headline.ts writes the first, and basis.ts the counts:
 *
 *     Holds: every reachable state was visited.
 *     825 states, 2,550 transitions, depth 35, in 420 ms.
 *     States that differ only by one of the 6 permutations of Node count as one.
 */

interface VerdictOptions extends Omit<HeadlineOptions, "isBrief"> {
  /** True for `--full`: no line is shortened, and each search has its own. */
  readonly isFull?: boolean | undefined;
}

export const UNMEMOISED =
  "A memoised result differed from a plain evaluation, so the search was repeated without memoisation. " +
  "The verdict is not affected. Please report this spec as a bug of Everystep.";

/** Returns the last lines of a report: the verdict and the counts. The verdict says if the search was cut off. */
export function formatVerdictLines(result: Decided<CheckResult>, style: Style, options: VerdictOptions = {}): string[] {
  const { isFull = false } = options;
  if (result.run !== undefined) return formatRunVerdictLines(result.run, result, style);
  if (result.isHunt && result.status !== "fails") return formatEmptyHuntLines(result, style);
  if (result.isHunt) return [formatHeadline(result, style, options), ...formatHuntLines(result)];
  if (hasOnlyAssumptions(result)) return [formatHeadline(result, style, options), ...listAssumptionLines(result)];
  const isBrief = !isFull && result.cut !== undefined;
  const fit = (line: string) => (isFull || line.length <= BRIEF_WIDTH ? line : wrapBriefly(line));
  return [
    formatHeadline(result, style, { ...options, isBrief }),
    ...formatBlockedLines(result.noStart ?? [], style),
    ...(isBrief
      ? formatBriefBasis(result)
      : [...describeRungs(result).flatMap(fit), formatBasis(result), ...formatWalkLines(result)]),
    ...formatAssumedLines(result, { isFull }),
    ...listAssumptionLines(result),
    ...formatScopeLines(result, options),
    ...formatMeansLines(result, style, { isBrief }),
    ...(mayContinue(result) && !options.isExpected ? [style.faint(CONTINUE)] : []),
  ];
}

/** True if the check had more to decide than assertions, errors and deadlock. */
function hasClaim({ claims, postconditions = [], possible }: CheckResult): boolean {
  const hasMet = postconditions.some(({ status }) => status === "holds");
  return claims.some(({ kind }) => kind !== "deadlock") || hasMet || possible !== undefined;
}

/** Says what the verdict is about. */
function formatScopeLines(result: CheckResult, { isExpected }: VerdictOptions): string[] {
  const lines: string[] = [];
  const met = result.postconditions?.flatMap(({ name, status }) => (status === "holds" ? sanitize(name) : [])) ?? [];
  if (met.length > 0 && !isAccepted(result)) lines.push(`True after the search: ${joinWords(met)}.`);
  if (!hasClaim(result) && !result.gaps && !result.rejection && !isAccepted(result)) {
    const covered = result.claims.some(isAllowedDeadlock) ? "assertions and errors" : "assertions, errors and deadlock";
    lines.push(`The check covers ${covered}. The ${advice().claimsOwner} has no other claim.`);
  }
  const invariants = result.claims.filter(isStateInvariant);
  if (!isExpected && invariants.length > 1 && invariants.some(isNotInductive))
    lines.push(
      "A check takes each invariant alone. Without the word `inductive`, `everystep prove` takes them together.",
    );
  for (const caveat of listLeadingCaveats(result))
    if (caveat.level === "note") lines.push(formatCaveatSentence(caveat));
  return lines;
}

/** Says how the search was made: its engine, its disk and its reductions. */
function formatMeansLines(result: CheckResult, style: Style, { isBrief }: HeadlineOptions): string[] {
  const lines: string[] = [];
  const { refused } = result.engine;
  if (refused !== undefined) {
    lines.push(
      `Checked by the reference interpreter, because the compiled engine does not support ${sanitize(refused)}.`,
    );
  }
  if (result.engine.isUnmemoised) lines.push(UNMEMOISED);
  if (result.spilled > 0) lines.push(`${formatSize(result.spilled)} were written to disk.`);
  const help = formatCutHint(result);
  if (help !== undefined) lines.push(style.faint(help));
  if (result.symmetry && (!isBrief || result.symmetry.unreduced)) lines.push(formatSymmetry(result.symmetry));
  if (result.reduction !== undefined) lines.push(formatReduction(result.reduction));
  return lines;
}

const CONTINUE = "With --continue, the search goes on after the first violation and decides the other claims.";

/** True if the search has stopped at a violation, and left other claims undecided. */
function mayContinue(result: CheckResult): boolean {
  const isStopped = !result.exact && result.cut === undefined && !result.renumbering && !result.bounded?.byEvents;
  const isAtViolation = isStopped && result.claims.some(({ status }) => status === "undecided");
  return result.status === "fails" && hasClaim(result) && isAtViolation && !isOnlyFailure(result);
}

function formatSymmetry({ types, permutations, unreduced }: SymmetryUsed): string {
  const names = joinWords(types.map(sanitize));
  if (unreduced !== undefined) {
    return `Symmetry reduction of ${names} is off, ${sanitize(unreduced)}: the counts include every state.`;
  }
  if (!Number.isSafeInteger(permutations)) return `States that differ only by a permutation of ${names} count as one.`;
  return `States that differ only by one of the ${groupDigits(permutations)} permutations of ${names} count as one.`;
}

function formatCutHint({ cut, isCutAmongInitial, bounded }: CheckResult): string | undefined {
  switch (cut?.kind) {
    case "memory":
      if (cut.limit === undefined) return undefined;
      if (cut.isByValues) {
        const owner = isCutAmongInitial ? "the initial states" : "one state and its successors";
        return `The values of ${owner} cannot spill to disk. To search further, use more --memory.`;
      }
      // A rung never uses the disk.
      return cut.disk === false && !bounded?.isAlone
        ? "To search further, use more --memory, or leave out --no-spill to continue on disk."
        : "To search further, use more --memory.";
    case "disk":
      return "To write to another folder, use --spill. To write less, use more --memory.";
    default:
      return undefined;
  }
}
