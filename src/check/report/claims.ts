import type { Remark } from "../../core/contracts/remark.js";
import { formatTimeScope, IN_WHOLE_TICKS } from "../../core/contracts/remarks/time-scope.js";
import type { CheckResult, ClaimResult } from "../../core/contracts/result.js";
import { formatAfterSteps, joinWords, pluralize } from "../../core/report/phrases.js";
import { groupBy } from "../../core/report/plain-data.js";
import { padToWidth, sanitize, widthOf } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import { isGranted } from "../../core/verdict/grant-holds.js";
import { advice } from "./advice.js";
import { WORDINGS } from "./doubt-words/index.js";
import { fillLines, REPORT_WIDTH } from "./fill-lines.js";
import { formatWithin } from "./history/phrases.js";
import { formatWhen } from "./loop-fairness.js";

/** The claims that the user selected or expects to fail. */
export interface ClaimSelection {
  /** Claims that the chosen model expects to fail. */
  readonly expectedToFail: ReadonlySet<string>;
  /** True if `--claim` selected the claims, not the model. */
  readonly isSelectedByName: boolean;
}

const deadlock = "no deadlock";

export function formatClaimName(claim: ClaimResult): string {
  return claim.kind === "deadlock" ? deadlock : sanitize(claim.name);
}

/** Lists the claims. Those undecided for one reason share a line. If some were selected, the others are counted. */
export function formatClaimLines(result: CheckResult, selection: ClaimSelection, style: Style): string[] {
  const claims = wholeClaims(result);
  const selected = selection.isSelectedByName
    ? claims.filter((claim) => claim.status !== "not selected" || isAllowedDeadlock(claim))
    : claims;
  const keyOf = (claim: ClaimResult) =>
    claim.status === "undecided" ? `? ${claim.reason}` : `${claim.kind} ${claim.name}`;
  const groups = [...groupBy(selected, keyOf).values()];
  const single = groups.flatMap((group) => (group.length === 1 ? group : []));
  const column = Math.max(0, ...single.map((claim) => widthOf(formatClaimName(claim))));
  const lines = single.map((claim) => {
    const outcome = formatOutcome(claim, result.model, selection);
    const but = formatBusyWait(claim.kind === "deadlock", result.remarks);
    const mark = but === "" ? formatMark(claim, style) : style.caution("!");
    return `  ${mark} ${padToWidth(formatClaimName(claim), column)}   ${outcome}${formatInstants(claim, result)}${but}`;
  });
  lines.push(...groups.flatMap((group) => (group.length === 1 ? [] : formatUndecidedLines(group, style))));
  const others = claims.length - selected.length;
  return others === 0 ? lines : [...lines, style.faint(`  – ${pluralize(others, "claim")} not selected`)];
}

/** Returns the words that follow *holds* in a timed spec. A deadlock is a statement about whole ticks. */
function formatInstants({ kind, name, status, within }: ClaimResult, result: CheckResult): string {
  const scope = status.startsWith("holds") && kind !== "reachable" && formatTimeScope(result, name);
  if (!scope || within.some((bound) => scope === `within ${bound}`)) return "";
  return `${within.length > 0 ? "," : ""} ${kind === "deadlock" ? IN_WHOLE_TICKS : scope}`;
}

/** True if the list of claims would only repeat one counterexample, and that the search stopped there. */
export function isOnlyFailure(result: CheckResult): boolean {
  const listed = wholeClaims(result)
    .filter(({ status }) => status !== "not selected")
    .filter((claim) => claim.kind !== "deadlock" || !isLeftAtViolation(claim));
  const hasTraces = listed.every(({ status, trace }) => status === "fails" && trace !== undefined);
  return result.status === "fails" && listed.length <= 1 && hasTraces;
}

function isLeftAtViolation(claim: ClaimResult): boolean {
  return claim.status === "undecided" && claim.isLeftAtViolation === true;
}

/** Returns the words that follow the outcome of "no deadlock" if busy waits or finished processes hide one. */
export function formatBusyWait(isDeadlock: boolean, remarks: readonly Remark[]): string {
  const has = (wanted: string): boolean => isDeadlock && remarks.some(({ code }) => code === wanted);
  const [but] = [...WORDINGS].flatMap(([code, words]) => (has(code) ? (words.againstDeadlock ?? []) : []));
  return but === undefined ? "" : `, but ${but}`;
}

function formatUndecidedLines(claims: readonly [ClaimResult, ...ClaimResult[]], style: Style): string[] {
  const [{ reason }] = claims;
  const names = `undecided: ${claims.map(formatClaimName).join(", ")}`;
  const why = reason === undefined ? [] : [`(${sanitize(reason)})`];
  const fill = (end: readonly string[]) => fillLines([...names.split(/(?<=,) /), ...end], " ", REPORT_WIDTH - 4);
  // The usual reason is not worth another line.
  const lines = isLeftAtViolation(claims[0]) && fill(why).length > 1 ? fill([]) : fill(why);
  return lines.map((line, at) => `  ${at === 0 ? formatMark(claims[0], style) : " "} ${line}`);
}

/** Returns the claims in the order of their traces. A failure behind a deadlock says more than the deadlock. */
export function inOrderOfTraces(result: Pick<CheckResult, "claims" | "countsAfterDeadlock">): readonly ClaimResult[] {
  const { claims, countsAfterDeadlock } = result;
  if (countsAfterDeadlock === undefined) return claims;
  const isAhead = ({ kind, status }: ClaimResult): boolean => kind !== "deadlock" && status === "fails";
  return [...claims.filter(isAhead), ...claims.filter((claim) => !isAhead(claim))];
}

/** The `reachable` claim whose witness is a saved walk of `step`. */
export const LAST_STATE = "LastState";

export function isWalk({ kind, name, span }: ClaimResult): boolean {
  return kind === "reachable" && name === LAST_STATE && span === undefined;
}

/** Returns the number of checked claims besides deadlock, if all of them hold and there is no error. */
export function countOthersIfAllHold({ claims, faults }: CheckResult): number | undefined {
  const others = claims.filter(({ kind, status }) => kind !== "deadlock" && status !== "not selected");
  return faults.length === 0 && others.every(isGranted) ? others.length : undefined;
}

/** Returns one result for each name. */
export function wholeClaims(result: CheckResult): readonly ClaimResult[] {
  const byName = groupBy(result.claims, ({ kind, name }) => `${kind === "deadlock"} ${name}`);
  return [...[...byName.values()].map(worst), ...possibleClaims(result)];
}

/** Returns the predicates of `_POSSIBLE` as `reachable` claims without a witness. */
function possibleClaims({ possible = [], constraints }: CheckResult): readonly ClaimResult[] {
  const within = constraints.map(({ name }) => name);
  const blank = { doc: undefined, span: undefined, trace: undefined, why: undefined };
  return possible.map((each) => {
    const reason = each.status === "undecided" ? "not reached so far" : undefined;
    return { ...blank, ...each, kind: "reachable", within, reason };
  });
}

const WORST_FIRST: readonly ClaimResult["status"][] = ["fails", "not checked yet", "undecided", "holds within"];

/** Returns the part that decides a formula. A TLA+ property can have parts about states, steps and behaviours. */
function worst(parts: readonly [ClaimResult, ...ClaimResult[]]): ClaimResult {
  return WORST_FIRST.flatMap((status) => parts.filter((part) => part.status === status))[0] ?? parts[0];
}

/** True for the claim about deadlock, if the model turns it off. */
export function isAllowedDeadlock({ kind, status }: ClaimResult): boolean {
  return kind === "deadlock" && status === "not selected";
}

/** True if a claim fails only by a step out of a state that is not known to be reachable. */
export function isNotInductive({ status, trace, induction }: ClaimResult): boolean {
  return status === "fails" && trace?.arbitrary === true && induction?.reachable !== true;
}

/** "True" needs a search that has visited every reachable state. */
export function formatNotInductive({ induction }: ClaimResult): string {
  return induction?.reachable === false ? "True, but not inductive" : "Not inductive";
}

/** Returns a sign of one column for the status of a claim. */
function formatMark(claim: ClaimResult, style: Style): string {
  switch (claim.status) {
    case "holds":
      return style.good("✓");
    case "holds within":
      return style.caution("✓");
    case "fails":
      return isNotInductive(claim) ? style.weak("↛") : style.bad("✗");
    case "undecided":
    case "not checked yet":
      return style.caution("?");
    case "not selected":
      return style.faint("–");
  }
}

/** Formats the result of a claim: `holds`, `fails after 3 steps`. */
export function formatOutcome(claim: ClaimResult, model: string | undefined, selection: ClaimSelection): string {
  switch (claim.status) {
    case "holds":
      if (claim.induction !== undefined) return "holds, and every step preserves it";
      return claim.kind === "reachable" ? formatReached(claim) : "holds";
    case "holds within":
      return `holds within ${formatWithin(claim.within, [claim])}`;
    case "fails":
      if (model === undefined || !selection.expectedToFail.has(claim.name)) return formatFailure(claim);
      return `${formatFailure(claim)}, as model ${sanitize(model)} expects`;
    case "undecided":
    case "not checked yet":
      return claim.reason === undefined ? claim.status : `${claim.status}: ${sanitize(claim.reason)}`;
    case "not selected":
      if (isAllowedDeadlock(claim)) return `not checked: turned off by ${advice().deadlockSwitch}`;
      if (selection.isSelectedByName || model === undefined) return "not checked: not selected";
      return `not checked: model ${sanitize(model)} does not name it`;
  }
}

function formatReached({ trace }: ClaimResult): string {
  return trace === undefined ? "reached" : `reached ${formatAfterSteps(trace.states.length)}`;
}

export function formatFailure({ kind, trace, within, induction, reason }: ClaimResult): string {
  if (trace?.arbitrary)
    return induction?.reachable === false ? "is not inductive, but true in every reachable state" : "is not inductive";
  if (trace !== undefined) return `fails ${formatWhen(trace)}`;
  if (kind !== "reachable") return reason === undefined ? "fails" : `fails, but ${sanitize(reason)}`;
  const where = within.length === 0 ? "" : ` within ${joinWords(within.map(sanitize))}`;
  return `fails: no reachable state${where} satisfies it`;
}
