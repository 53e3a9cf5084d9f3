import { listRemarks } from "../../core/contracts/remark.js";
import { listFindings } from "../../core/contracts/remarks/caveat.js";
import type { CheckResult, ClaimResult, InductionResult } from "../../core/contracts/result.js";
import { formatAfterSteps, groupDigits, joinBlocks, pluralize } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import type { Decided } from "../decide/decision.js";
import { formatClaimName, formatNotInductive } from "./claims.js";
import { formatRemarkLine } from "./remarks/format.js";
import { formatAssumedLines, listAssumptionLines, listHeadlineSentences } from "./remarks/placement.js";
import { remarksOf } from "./remarks/remarks.js";
import { formatFaultLines } from "./runtime-errors.js";
import { formatClaimBlock, formatHeadingLines, formatRemarkBlocks } from "./text.js";
import type { SourceDisplay } from "./trace.js";

/** `1,728 type-correct states`, `about 3.1e+21 type-correct states`, `infinitely many type-correct states` */
export function formatTypeCorrect(count: number | undefined): string {
  if (count === undefined) return "infinitely many type-correct states";
  if (count <= Number.MAX_SAFE_INTEGER) return pluralize(count, "type-correct state");
  return `about ${count.toExponential(1)} type-correct states`;
}

/** Formats the report of `everystep induct`: base case, inductive step, conclusion. */
export function formatInduction(result: Decided<CheckResult>, claim: ClaimResult, options: SourceDisplay): string {
  const { style } = options;
  const findings = [
    ...remarksOf({ claims: result.claims, remarks: listRemarks("finding", result) }),
    ...listFindings({ remarks: listRemarks("caveat", result) }),
  ]
    .filter(({ claims }) => claim.status !== "fails" && claims.includes(claim.name))
    .map((each) => `  ${formatRemarkLine(each, options.source, style)}`);
  const blocks = [
    [...formatHeadingLines(result, style, options.source), `Is ${style.strong(formatClaimName(claim))} inductive?`],
    ...result.faults.map((fault) => formatFaultLines(fault, options)),
    formatBaseLines(result, claim, style),
    claim.induction === undefined
      ? formatReachableStepLines(claim, style)
      : formatStepLines(claim, claim.induction, style),
    ...(claim.status === "fails" ? [formatClaimBlock(claim, options)] : []),
    ...formatRemarkBlocks(result, options, { findings }),
    [
      formatConclusion(result, claim, style),
      ...listHeadlineSentences(result, options.source).map((each) => style.caution(each)),
      ...formatAssumedLines(result),
      ...listAssumptionLines(result),
    ],
  ];
  return joinBlocks(blocks);
}

function formatBaseLines({ counts }: CheckResult, claim: ClaimResult, style: Style): string[] {
  const title = style.strong("Base case");
  const initial =
    counts.initial === 1 ? "the initial state" : `each of the ${groupDigits(counts.initial)} initial states`;
  if (claim.status === "fails" && claim.trace !== undefined && claim.trace.arbitrary !== true) {
    if (claim.trace.states.length === 1)
      return [title, `  ${style.bad("✗")} ${formatClaimName(claim)} is false in an initial state`];
  } else if (claim.induction === undefined) return [];
  return [title, `  ${style.good("✓")} ${formatClaimName(claim)} is true in ${initial}`];
}

function formatStepLines(claim: ClaimResult, induction: InductionResult, style: Style): string[] {
  const name = formatClaimName(claim);
  const { typeCorrect, satisfying, steps, sampled, complete, error } = induction;
  const all = formatTypeCorrect(typeCorrect);
  const drawn = sampled && `${pluralize(sampled.count, "sample")} of them drawn with seed ${sampled.seed}`;
  const verb = steps === 1 ? "leads" : "lead";
  const out = `${pluralize(steps, "step")} ${verb} out of ${satisfying === 1 ? "it" : "these"}`;
  const title = style.strong("Inductive step");
  if (claim.status === "fails") {
    const breaking =
      error === undefined
        ? `the last of these steps leads to a state in which ${name} is false`
        : "a step out of the last of them fails";
    return [
      title,
      `  ${all}, ${drawn === undefined ? "" : `${drawn}, and `}visited until a step breaks ${name}`,
      `  ${name} is true in ${groupDigits(satisfying)} of those visited; ${out}`,
      `  ${style.weak("✗")} ${breaking}`,
    ];
  }
  const soFar = complete ? "" : " so far";
  const share = `${groupDigits(satisfying)} of ${drawn === undefined ? "them" : "these"}`;
  const sign = sampled === undefined && complete ? style.good("✓") : style.caution("?");
  return [
    title,
    `  ${all}; ${drawn === undefined ? "" : `${drawn}; `}${name} is true in ${share}${soFar}`,
    `  ${out}${soFar}`,
    `  ${sign} each of them leads to a state in which ${name} is true`,
  ];
}

/** If the counterexample begins in an initial state, its last step is the relevant one. */
function formatReachableStepLines(claim: ClaimResult, style: Style): string[] {
  const { status, trace, induction } = claim;
  if (status !== "fails" || trace === undefined || induction !== undefined || trace.states.length < 2) return [];
  const last = trace.states.length - 1;
  const to = `leads to state ${last}, in which ${formatClaimName(claim)} is false`;
  return [
    style.strong("Inductive step"),
    `  ${style.bad("✗")} the step out of state ${last - 1}, which is reachable, ${to}`,
  ];
}

function formatConclusion({ counts, exact }: CheckResult, claim: ClaimResult, style: Style): string {
  const name = formatClaimName(claim);
  const inside = counts.outside === 0 ? "" : " inside the constraints";
  const visited = exact ? `true in all ${pluralize(counts.states, "reachable state")}${inside}` : "not refuted";
  switch (claim.status) {
    case "holds":
    case "holds within": {
      const names = claim.within.map(sanitize).join(" and ");
      const conclusion =
        names === ""
          ? "every step, so it is true in every reachable state"
          : `every step from a state inside ${names}. Steps from other states were not checked`;
      const title = style.good(style.strong(`Inductive${names && ` within ${names}`}`));
      return `${title}: ${name} is true initially and preserved by ${conclusion}.`;
    }
    case "fails":
      if (claim.trace?.arbitrary)
        return `${style.weak(formatNotInductive(claim))}: ${name} is ${visited}, but not preserved by every step.`;
      return `${style.bad("Not an invariant")}: ${name} fails ${formatAfterSteps(claim.trace?.states.length ?? 1)}.`;
    case "undecided":
    case "not checked yet":
    case "not selected":
      if (claim.induction?.sampled !== undefined && claim.induction.complete) {
        const title = style.caution(style.strong("Sampled"));
        const isInfinite = claim.induction.typeCorrect === undefined;
        const hint = isInfinite ? "\n`everystep prove` covers infinitely many states." : "";
        return `${title}: no step out of the sampled states breaks ${name}, but that is not a proof.${hint}`;
      }
      return `${style.caution(style.strong("Incomplete"))}: ${sanitize(claim.reason ?? "it was not decided")}.`;
  }
}
