import { formatBounds } from "../../../core/base/bounds.js";
import { isGrowth } from "../../../core/contracts/note.js";
import type { Remark } from "../../../core/contracts/remark.js";
import type { ObstacleLine } from "../../../core/contracts/remarks/renumbering-attempt.js";
import type { Bounded, CheckResult, ClaimResult, Rung } from "../../../core/contracts/result.js";
import { abridgeList, joinWords, pluralize } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatClaimName } from "../claims.js";
import { listShownNotes } from "../unchecked-claims.js";
import { findDescribed, isOfEvents, type Lacks, lacksOf, listOpen } from "./described-search.js";

/*
 * The one statement of what a check has covered, if that is not every run:
 *
 *     No violation of OnePerTerm and no deadlock in any run
 *       with at most 4 messages in flight and `term` at most 2.
 *       These runs take each step, and reach SecondTerm.
 *     Other runs may have a bug.
 */

const MAX_NAMES = { events: 8, growing: 5, branches: 3 };

/**
 * Returns nothing if the check has only its first search, or has failed.
 *
 * @param isFull true to add the untaken branches, and the size of a search that the counts are not about
 */
export function describeCoverage(result: CheckResult, isFull = false): readonly string[] {
  const { status, walks, bounded = {}, cut } = result;
  const search = findDescribed(result);
  if (status === "fails" || (search === undefined && (walks === undefined || status === "holds"))) return [];
  const open = listOpen(result);
  const isWalked = ({ kind, name }: ClaimResult): boolean =>
    kind === "deadlock" || (walks?.checked?.includes(name) ?? kind.endsWith("invariant"));
  const covered = open.filter((claim) => (search ? search.claims.includes(claim.name) : isWalked(claim)));
  if (search === undefined) {
    const left = open.filter((claim) => !isWalked(claim));
    const runs = pluralize(walks?.runs ?? 0, "random run");
    return [sanitize(`${formatFinding(covered)} so far, also in ${runs}. ${formatRest(covered, left)}`)];
  }
  const lacks = lacksOf(search, result);
  const details = [...describeBranches(search), ...(cut ? [describeSize(search)] : [])];
  const about = [...describeRuns(search), ...describeLacks(lacks, search), ...(isFull ? details : [])];
  return [
    `${formatFinding(covered, search)} in any run`,
    ...[`${formatScope(search)}.`, ...about].map((line) => `  ${line}`),
    ...(isOfEvents(search) ? [describeEvents(bounded)] : []),
    ...(bounded.idle ? [`Within the other bounds, \`${formatBounds(bounded.idle)}\` cuts nothing.`] : []),
    formatRest(covered, lacks.uncovered),
  ].map(sanitize);
}

export function formatScope({ conditions, within = [], renumbered }: Rung): string {
  const inside = within.length === 0 ? "" : `inside ${joinWords(within)} `;
  const names = joinWords((renumbered ?? []).map((name) => `\`${name}\``));
  const however = renumbered ? `, however large the numbers in ${names} grow` : "";
  return `${inside}with ${joinWords(conditions)}${however}`;
}

/** A search by events evaluates no `done when` and no property, so it says nothing about their errors. */
function formatFinding(covered: readonly ClaimResult[], search?: Rung): string {
  const named = [...new Set(covered.filter(({ kind }) => kind !== "deadlock").map(formatClaimName))];
  const ofErrors = search && isOfEvents(search) ? "No step with an error" : "No error";
  const subject = named.length > 0 ? `No violation of ${joinWords(named, "or")}` : ofErrors;
  return covered.some(({ kind }) => kind === "deadlock") ? `${subject} and no deadlock` : subject;
}

function formatRest(covered: readonly ClaimResult[], left: readonly ClaimResult[]): string {
  const names = [...new Set(left.map((claim) => (claim.kind === "deadlock" ? "Deadlock" : formatClaimName(claim))))];
  const inductive = covered.filter(({ kind }) => kind === "inductive invariant").map(formatClaimName);
  return [
    "Other runs may have a bug.",
    ...(names.length > 0 ? [`${joinWords(names)} ${names.length === 1 ? "is" : "are"} not covered.`] : []),
    ...(inductive.length > 0 ? [`No inductive step of ${joinWords(inductive, "or")} was checked.`] : []),
  ].join(" ");
}

function describeRuns(search: Rung): readonly string[] {
  const { untaken, reached, loops } = search;
  const done = [
    ...(untaken.length === 0 ? ["take each step"] : []),
    ...(reached.length > 0 ? [`reach ${joinWords(reached)}`] : []),
    ...(loops.length > 0 ? [`test ${joinWords(loops)}`] : []),
  ];
  // A search by events also visits runs in which further messages stay in flight for ever.
  const subject = isOfEvents(search) ? "The runs that were searched" : "These runs";
  const deeds = done.length > 2 ? `${done.slice(0, -1).join(", ")}, and ${done.at(-1)}` : done.join(", and ");
  return [
    ...(done.length > 0 ? [`${subject} ${deeds}.`] : []),
    ...(loops.length > 0
      ? [`No fair run that stays within these bounds for ever breaks ${joinWords(loops, "or")}.`]
      : []),
  ];
}

function describeLacks({ untaken, unreached, untested, isCrowded }: Lacks, { crowded }: Rung): readonly string[] {
  const never = (names: readonly string[], verb: string) =>
    names.length > 0 ? `${joinWords(names)} ${names.length === 1 ? "is" : "are"} never ${verb}` : [];
  const late = isCrowded ? `no message is late${crowded ? ` at ${joinWords(crowded, "or")}` : ""}` : [];
  const lacks = [never(untaken, "taken"), never(unreached, "reached"), never(untested, "tested"), late].flat();
  return lacks.length === 0 ? [] : [`In these runs, ${lacks.join(", and ")}.`];
}

function describeBranches({ branches }: Rung): readonly string[] {
  return branches.length === 0 ? [] : [`Within these bounds, ${abridgeList(branches, MAX_NAMES.branches).join("; ")}.`];
}

function describeSize({ counts, renumbered, bounds }: Rung): string {
  const states = `${pluralize(counts.states, "state")}${renumbered ? " after renumbering" : ""}`;
  const written = formatBounds(bounds);
  return `That search is complete: ${states}${written && `, with \`--bounded=${written}\``}.`;
}

function describeEvents({ events = [], hasCopies }: Bounded): string {
  const names = abridgeList(events, MAX_NAMES.events, MAX_NAMES.events + 1);
  const all = hasCopies ? [...names, "a `receive` that leaves a copy"] : names;
  return `Events: ${joinWords(all) || "none"}.`;
}

/** Returns the names of what grows, in backquotes. */
export function listGrowing(result: CheckResult, withAmount = false): readonly string[] {
  const nameOf = ({ details }: Remark, at: number): string => {
    const amount = withAmount && at === 0 ? details?.amount : undefined;
    return sanitize(`\`${details?.part ?? details?.name}\`${amount === undefined ? "" : ` (now ${amount})`}`);
  };
  return abridgeList(listShownNotes(result).filter(isGrowth).map(nameOf), MAX_NAMES.growing - 1, MAX_NAMES.growing);
}

/** Names what grows, and the lines that keep renumbering from deciding the spec. */
export function describeGrowth(result: CheckResult): readonly string[] {
  const growing = listGrowing(result, true);
  const { outcome, obstacle, furtherObstacles = [], delay, channels, claims = [] } = result.renumberingAttempt ?? {};
  const sentences = growing.length > 0 ? [`Still growing: ${joinWords(growing)}.`] : [];
  const placeOf = ({ line, file }: ObstacleLine): string => `${line}${file === undefined ? "" : ` of ${file}`}`;
  if (delay !== undefined && outcome !== "switched off" && outcome !== "failed")
    return [...sentences, sanitize(`Line ${placeOf(delay)} delays renumbering: ${delay.reason}.`)];
  if (outcome !== "refused" || obstacle === undefined || claims.length > 0) return sentences;
  const goal = channels ? "a verdict for any number of messages" : "renumbering";
  return [
    ...sentences,
    `Line ${placeOf(obstacle)} prevents ${goal}: ${obstacle.reason}.`,
    ...furtherObstacles.map((each) => `So does line ${placeOf(each)}: ${each.reason}.`),
  ].map(sanitize);
}
