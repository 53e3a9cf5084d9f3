import { MODEL_BOUNDS } from "../../../core/base/bounds.js";
import type { Source } from "../../../core/base/source.js";
import { formatCombination } from "../../../core/contracts/language/combinations.js";
import { listRemarks, type Remark, subjectOf } from "../../../core/contracts/remark.js";
import { listLeadingCaveats } from "../../../core/contracts/remarks/caveat.js";
import { formatTimeScope } from "../../../core/contracts/remarks/time-scope.js";
import type { CheckResult, ClaimResult, CombinationVerdict } from "../../../core/contracts/result.js";
import { formatCutReason, formatDuration, groupDigits, joinWords, pluralize } from "../../../core/report/phrases.js";
import { groupBy } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import type { Style } from "../../../core/report/style.js";
import { hasFinder, listFinders } from "../../../core/verdict/trace.js";
import type { Decided } from "../../decide/decision.js";
import {
  countOthersIfAllHold,
  formatClaimName,
  formatNotInductive,
  inOrderOfTraces,
  isNotInductive,
  isWalk,
} from "../claims.js";
import { formatWithin } from "../history/phrases.js";
import { formatRejectionTitle } from "../rejected-log.js";
import { formatCaveatSentence } from "../remarks/format.js";
import { listUncheckedAlgorithms } from "../remarks/of-pluscal.js";
import { type Warning, withoutAccepted } from "../remarks/of-warnings.js";
import { listDoubtsOnVerdict, listHeadlineSentences } from "../remarks/placement.js";
import { remarksOf } from "../remarks/remarks.js";
import { formatBeyondConstraints, formatGrowth } from "../remarks/renumbering.js";
import { listFaults } from "../runtime-errors.js";
import { formatWarningSentences } from "../strict.js";
import { formatUnchecked, holdsWithoutClaim, listUnchecked } from "../unchecked-claims.js";

/*
 * The headline of a verdict: the status, and then all that limits its worth.
 *
 *     Holds: every reachable state was visited. In doubt: Mutex. Not checked: Fair.
 */

export interface HeadlineOptions {
  /** True if the model expects these failures. */
  readonly isExpected?: boolean | undefined;
  /** True for the short report of a search that is cut off. Its headline has the counts. */
  readonly isBrief?: boolean | undefined;
  readonly warnings?: readonly Warning[] | undefined;
  /** Gives a caveat its place. */
  readonly source?: Source | undefined;
}

/** True if the clock, the user or a proof of endlessness has ended the first search in its course. */
export function hasCountsInHeadline(result: CheckResult): boolean {
  const { status, cut, exact, isCutAmongInitial, bounded, renumbering, claims } = result;
  const isStopped = cut?.kind === "time" || cut?.kind === "interrupted" || cut?.kind === "endless";
  const hasOtherCounts = exact || isCutAmongInitial || bounded?.isAlone || renumbering || claims.some(isWalk);
  return status === "incomplete" && isStopped && !hasOtherCounts;
}

function formatCutWithCounts({ cut, counts, seconds }: CheckResult): string {
  const cause = cut?.kind === "endless" ? "the spec has infinitely many states. Stopped" : "interrupted";
  const reason = cut?.kind === "time" ? formatCutReason(cut) : `${cause} after ${formatDuration(seconds)}`;
  return `${reason}, at ${pluralize(counts.states, "state")} and depth ${groupDigits(counts.depth)}`;
}

const ACCEPTED = "the spec has accepted the log and stopped the search, and its postconditions are true";

export function isAccepted({ cut }: CheckResult): boolean {
  return cut?.kind === "exit" && cut.isAccepted === true;
}

/** True for a TLA+ model that names no behaviour. Any other result without a state is incomplete. */
export function hasOnlyAssumptions({ status, counts }: CheckResult): boolean {
  return status === "holds" && counts.states === 0;
}

/** `Fails: MutualExclusion.` */
export function formatHeadline(result: Decided<CheckResult>, style: Style, options: HeadlineOptions = {}): string {
  const { warnings = [], source } = options;
  const caveats = [
    ...new Set([...listCaveats(result), ...listHeadlineSentences(result, source)]),
    ...formatDoubted(result, warnings),
    ...formatUnchecked(listUnchecked(result), holdsWithoutClaim(result)),
  ];
  const verdict = [formatStatus(result, style, options), ...formatBeyondConstraints(result), ...formatValues(result)];
  return [...verdict, ...caveats.map((each) => style.caution(each))].join(" ");
}

/** Says which of several values a result is about. */
function formatValues({ status, combinations }: CheckResult): string[] {
  const shown = combinations?.find(({ isShown }) => isShown);
  if (combinations === undefined || shown === undefined) return [];
  const nameOf = ({ constants }: CombinationVerdict): string => sanitize(formatCombination(constants));
  const holding = combinations.filter((each) => each.status === "holds").map(nameOf);
  const more = holding.length > MAX_VALUES ? [`${holding.length - MAX_VALUES} more`] : [];
  const names = [...holding.slice(0, MAX_VALUES), ...more].join("; ");
  if (status === "holds")
    return [`Checked for ${names}.`, ...(holding.length > 1 ? [`The counts are those of ${nameOf(shown)}.`] : [])];
  const about = shown.status === "holds" ? [] : [`That is with ${nameOf(shown)}.`];
  return [...about, ...(holding.length > 0 ? [`No claim fails with ${names}.`] : [])];
}

const MAX_VALUES = 4;

/** The findings for which a headline has words of its own. */
const SPELLED_OUT: readonly string[] = ["no fair behaviour", "class not used", "view assumed"];

/** Names the claims that findings put in doubt, and the warnings that put all in doubt. */
function formatDoubted({ status, claims, remarks, pluscal }: CheckResult, warnings: readonly Warning[]): string[] {
  if (status !== "holds") return formatWarningSentences(warnings, { isHolding: false });
  const findings = listRemarks("finding", { remarks });
  const others = findings.filter(({ code }) => !SPELLED_OUT.includes(code));
  const claimsOf = (some: readonly Remark[]) => remarksOf({ claims, remarks: some }).flatMap((each) => each.claims);
  const vacuous = claimsOf(findings.filter(({ code }) => code === "no fair behaviour"));
  const doubted = claimsOf(others).filter((name) => !vacuous.includes(name));
  const names = new Set(claims.filter(({ name }) => doubted.includes(name)).map(formatClaimName));
  const namesTranslation = listUncheckedAlgorithms(pluscal).length > 0;
  return [
    ...(names.size > 0 ? [`In doubt: ${joinWords([...names])}.`] : []),
    ...formatWarningSentences(namesTranslation ? withoutAccepted(warnings, "file") : warnings, { isHolding: true }),
  ];
}

/** Returns sentences about what limits the worth of a verdict. */
export function listCaveats(result: CheckResult): string[] {
  const { claims, pluscal } = result;
  const findings = listRemarks("finding", result);
  const isUnfair = findings.some(({ code }) => code === "no fair behaviour");
  const holding = claims.filter(
    ({ kind, status }) => (kind === "property" || kind === "refines") && status.startsWith("holds"),
  );
  const vacuous = isUnfair ? holding.map(formatClaimName) : [];
  const classes = findings.flatMap((each) => (each.code === "class not used" ? [sanitize(subjectOf(each))] : []));
  const sentence = (names: string[], one: string, several: string, rest: string): string[] =>
    names.length === 0 ? [] : [`${joinWords(names)} ${names.length === 1 ? one : several} ${rest}.`];
  return [
    ...sentence(vacuous, "holds", "hold", "vacuously: no behaviour is fair"),
    ...sentence(classes, "was", "were", "not used: Everystep runs no Java"),
    ...listUncheckedAlgorithms(pluscal),
    ...listLeadingCaveats(result)
      .filter(({ level }) => level !== "note")
      .map(formatCaveatSentence),
  ];
}

/** Names the searches for bugs whose traces the result has. */
function formatFinders(result: CheckResult): string {
  const finders = listFinders(result);
  const names = finders.flatMap((each) => each ?? []);
  if (names.length === 0) return "";
  const found = result.claims.filter(({ finder }) => finder !== undefined).map(formatClaimName);
  const all = result.faults.some(({ finder }) => finder !== undefined) ? [...found, "the error"] : found;
  const subject = finders.length > 1 ? `trace of ${joinWords(all)}` : "trace";
  return ` The ${subject} is from ${sanitize(joinWords(names, "or"))}, and may not be the shortest.`;
}

function formatStatus(result: CheckResult, style: Style, { isExpected, isBrief }: HeadlineOptions): string {
  const cut = isBrief && hasCountsInHeadline(result) ? formatCutWithCounts(result) : formatCut(result);
  switch (result.status) {
    case "holds":
      if (isAccepted(result))
        return `${style.good(style.strong("Holds"))}: ${ACCEPTED}. Other states were not checked.`;
      if (!hasOnlyAssumptions(result)) return formatHolding(result, style);
      return `${style.good(style.strong("Holds"))}: every \`ASSUME\` is true. The configuration names no behaviour.`;
    case "fails": {
      const place = result.rejection ? ` ${formatRejectionTitle(result.rejection)}.` : "";
      const others = result.countsAfterDeadlock && countOthersIfAllHold(result) ? " All other claims hold." : "";
      const fails = formatFailures(result, style, { isExpected }) + place + others + formatFinders(result);
      return cut === undefined || hasFinder(result) ? fails : `${fails} The search was ${cut}.`;
    }
    case "incomplete": {
      if (cut === undefined && result.bounded && !result.claims.some(({ within }) => within.includes(MODEL_BOUNDS)))
        return `${style.caution(style.strong("Incomplete"))}: only the runs within bounds were searched.`;
      const undecided = result.counts.initial === 0 ? [] : listWithStatus(result, "undecided");
      const reasons = [
        ...(cut === undefined
          ? undecided
          : isAccepted(result)
            ? [ACCEPTED, ...undecided, ...(result.gaps ? ["there is no verdict"] : [])]
            : [cut]),
        ...listWithStatus(result, "not checked yet"),
        ...formatNoInitialState(result),
      ];
      const because = cut === undefined || isAccepted(result) ? formatGaps(result) : "";
      const why = reasons.join("; ") || (because ? "there is no verdict" : "not every claim could be decided");
      return `${style.caution(style.strong("Incomplete"))}: ${why}${because}.`;
    }
  }
}

/** Returns the words that follow the list of undecided claims. */
function formatGaps({ gaps = [] }: CheckResult): string {
  const reasons = new Set(gaps.map(({ reason }) => sanitize(reason)));
  return reasons.size === 0 ? "" : `, because ${[...reasons].join(", and ")}`;
}

/** `Fails: Served. True, but not inductive: Mutex.` */
function formatFailures(result: CheckResult, style: Style, { isExpected }: HeadlineOptions): string {
  const [claims, faults] = [inOrderOfTraces(result), result.faults];
  const sentence = (title: string, names: readonly string[]): string =>
    `${title}${isExpected ? ", as expected" : ""}: ${joinWords(names)}.`;
  const failures = listFailures({ claims: claims.filter((claim) => !isNotInductive(claim)), faults });
  const weak = [...groupBy(claims.filter(isNotInductive), formatNotInductive)];
  return [
    ...(failures.length === 0 && weak.length > 0 ? [] : [sentence(style.bad("Fails"), failures)]),
    ...weak.map(([title, own]) => sentence(style.weak(title), own.map(formatClaimName))),
  ].join(" ");
}

function formatHolding(result: CheckResult, style: Style): string {
  const { claims, constraints, symmetry, reduction } = result;
  const assumed = listRemarks("finding", result).flatMap((each) =>
    each.code === "view assumed" ? subjectOf(each) : [],
  );
  const exact = listRemarks("general", result).flatMap(({ details }) => details?.view ?? []);
  const views = [...assumed, ...exact].map((name) => `the \`VIEW\` ${sanitize(name)}`);
  const merged = symmetry === undefined || symmetry.unreduced !== undefined ? views : ["symmetry", ...views];
  const note = merged.length === 0 ? "" : `, up to ${joinWords(merged)}`;
  const cutting = constraints.filter(({ outside }) => outside > 0).map(({ name }) => name);
  const time = formatTimeScope(result);
  const bounds = claims.flatMap(({ within }) => within).filter((name) => `within ${name}` !== time);
  const names = [...new Set([...bounds, ...cutting])];
  const within = formatWithin(names, claims);
  const ticks = time ? ` ${time}` : "";
  // Such a doubt may be that states were missed.
  if (listDoubtsOnVerdict(result).length > 0) {
    const scope = names.length === 0 ? note : ` within ${within}${note}`;
    return `${style.caution(style.strong("Holds"))}${ticks}${scope}, but in doubt.`;
  }
  if (result.renumbering !== undefined && names.length === 0)
    return `${style.good(style.strong("Holds"))}${ticks && `${ticks},`} ${formatGrowth(result.renumbering)}.`;
  if (result.bounded?.isAlone)
    return `${style.good(style.strong("Holds within"))} ${within || MODEL_BOUNDS}${ticks && `,${ticks}`}.`;
  const visited = reduction?.channels ? "was visited or safely skipped." : `was visited${note}.`;
  if (names.length === 0) return `${style.good(style.strong("Holds"))}${ticks}: every reachable state ${visited}`;
  const states = names.every((name) => assumed.includes(name)) ? "state" : "state inside";
  const scope = ticks ? `${within},${ticks}` : within;
  return `${style.good(style.strong("Holds within"))} ${scope}: every reachable ${states} ${visited}`;
}

export function listFailures({ claims, faults }: Pick<CheckResult, "claims" | "faults">): string[] {
  const names = claims
    .filter(({ status }) => status === "fails")
    .map((claim) => (claim.kind === "deadlock" ? "deadlock" : formatClaimName(claim)));
  return [...new Set(names), ...listFaults(faults)];
}

/** `A and B are undecided` */
function listWithStatus({ claims }: CheckResult, status: ClaimResult["status"]): string[] {
  const names = [...new Set(claims.filter((claim) => claim.status === status).map(formatClaimName))];
  return names.length === 0 ? [] : [`${joinWords(names)} ${names.length === 1 ? "is" : "are"} ${status}`];
}

function formatNoInitialState({ counts, cut, constraints, gaps }: CheckResult): string[] {
  if (cut !== undefined || counts.initial > 0 || gaps !== undefined) return [];
  const names = constraints.filter(({ outside }) => outside > 0).map(({ name }) => sanitize(name));
  return [`there is no initial state${names.length === 0 ? "" : ` inside ${joinWords(names)}`}`];
}

function formatCut({ cut, claims, unexplored, exact, isCutAmongInitial, bounded }: CheckResult): string | undefined {
  if (cut === undefined) return undefined;
  if (claims.some(isWalk)) return "this is one walk, and no search";
  if (cut.kind === "memory" && cut.reason !== undefined) return `cut off because ${sanitize(cut.reason)}`;
  if (bounded?.isAlone) return formatCutReason(cut);
  if (isCutAmongInitial)
    return `${formatCutReason(cut)} while listing the initial states, with ${groupDigits(unexplored)} found so far`;
  if (!exact && unexplored === 0) return formatCutReason(cut);
  const then = exact ? "after every state was found" : `with ${pluralize(unexplored, "state")} found but not explored`;
  return `${formatCutReason(cut)}, ${then}`;
}
