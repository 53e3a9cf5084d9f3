import { type Combination, formatCombination } from "../../../core/contracts/language/combinations.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { formatDuration, joinWords, pluralize } from "../../../core/report/phrases.js";
import { groupBy } from "../../../core/report/plain-data.js";
import { padToWidth, sanitize } from "../../../core/report/printable-text.js";
import type { Style } from "../../../core/report/style.js";
import type { Decided } from "../../decide/decision.js";
import { formatUntakenActions } from "../advice/hunt.js";
import { formatClaimName, formatFailure, inOrderOfTraces } from "../claims.js";
import type { CombinationJson } from "../formats/each-json.js";
import { formatWhen } from "../loop-fairness.js";
import { levelOf } from "../remarks/levels.js";
import type { Warning } from "../remarks/of-warnings.js";
import { formatAssumedLines, listAssumptionLines } from "../remarks/placement.js";
import { remarksOf } from "../remarks/remarks.js";
import { shownCountsOf } from "../remarks/renumbering.js";
import { listFaults } from "../runtime-errors.js";
import { formatHeadline } from "./headline.js";

/*
 * The lines about several values of constants:
 *
 *     N = 1   – skipped: `assume N >= 2` is false
 *     N = 2   ✓ holds          885 states
 *     N = 3   ✗ Served fails after 14 steps
 *     N = 4   – not checked
 */

export interface CheckedCombination extends Omit<CombinationJson, "check"> {
  readonly result?: Decided<CheckResult> | undefined;
  /** True if `--strict` would fail it. */
  readonly isInDoubt?: boolean | undefined;
  readonly warnings?: readonly Warning[] | undefined;
}

/** The width of a verdict with its count. */
const VERDICT_WIDTH = 25;
/** Further combinations with the same verdict are only counted. */
const MAX_NAMED = 4;

/** `column`: the width of the longest name. */
export function formatCombinationLine(checked: CheckedCombination, column: number, style: Style): string {
  const marks = {
    holds: style.good("✓"),
    fails: style.bad("✗"),
    error: style.bad("✗"),
    incomplete: style.caution("?"),
  };
  const { constants, status } = checked;
  const mark = status === "skipped" || status === "not checked" ? style.faint("–") : marks[status];
  return `${padToWidth(nameOf(constants), column)}   ${mark} ${describeOutcome(checked)}`;
}

export function nameOf(constants: Combination): string {
  return sanitize(formatCombination(constants));
}

function describeOutcome({ status, assumption, diagnostics, result, isInDoubt, seconds }: CheckedCombination) {
  const reason = assumption ?? diagnostics?.[0]?.message;
  if (result === undefined) return reason === undefined ? status : `${status}: ${sanitize(reason)}`;
  if (result.status === "fails") return describeFailures(result);
  const work = `${pluralize(result.counts.steps, "step")}${result.cut ? ` and ${formatDuration(seconds)}` : ""}`;
  if (result.isHunt) return `no find in ${work}${result.cut ? "" : ", and nothing left to try"}`;
  const within = [...new Set(result.claims.flatMap((claim) => claim.within))].map(sanitize);
  const scope = within.length === 0 ? "" : ` within ${joinWords(within)}`;
  const doubt = isInDoubt ? ", in doubt" : "";
  const verdict = result.status === "holds" ? `holds${scope}${doubt}` : "undecided";
  return `${verdict} ${pluralize(shownCountsOf(result).states, "state").padStart(VERDICT_WIDTH - verdict.length - 1)}`;
}

function describeFailures(result: CheckResult): string {
  const claims = inOrderOfTraces(result).filter(({ status }) => status === "fails");
  return [
    ...claims.map((claim) =>
      claim.kind === "deadlock" && claim.trace
        ? `deadlock ${formatWhen(claim.trace)}`
        : `${formatClaimName(claim)} ${formatFailure(claim)}`,
    ),
    ...listFaults(result.faults),
  ].join("; ");
}

/** Returns the whole verdicts of those that do not fail, each once, with the combinations that have it. */
export function formatOtherVerdicts(all: readonly CheckedCombination[], style: Style): string[] {
  const verdicts = all.flatMap(({ constants, status, result, warnings }) => {
    const lines = result === undefined || status === "fails" ? [] : formatVerdict(result, warnings, style);
    return lines.length === 0 ? [] : [{ name: nameOf(constants), lines }];
  });
  return [...groupBy(verdicts, ({ lines }) => lines.join()).values()].flatMap((group) => {
    const more = group.length > MAX_NAMED ? [`${group.length - MAX_NAMED} more`] : [];
    const names = [...group.slice(0, MAX_NAMED).map(({ name }) => name), ...more];
    return [`For ${names.join("; ")}:`, ...group[0].lines.map((line) => `  ${line}`)];
  });
}

function formatVerdict(result: Decided<CheckResult>, warnings: readonly Warning[] | undefined, style: Style): string[] {
  if (result.isHunt) return formatUntakenActions(result.hunt?.actions ?? [], style);
  const doubts = remarksOf(result).filter((remark) => levelOf(remark) === "doubt");
  return [
    formatHeadline(result, style, { warnings }),
    ...doubts.map(({ message }) => `${style.caution("!")} ${message}`),
    ...formatAssumedLines(result),
    ...listAssumptionLines(result),
  ];
}
