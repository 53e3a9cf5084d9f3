import { type Bounds, formatBounds, isByEvents } from "../../../core/base/bounds.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import type { RunVerdict } from "../../../core/contracts/runs/run.js";
import { joinWords, pluralize } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatLine } from "../../../core/report/source-excerpt.js";
import { formatChoices, formatStep } from "../../../core/report/step.js";
import type { Style } from "../../../core/report/style.js";
import type { Decided } from "../../decide/decision.js";
import { formatClaimName } from "../claims.js";
import { formatOneLine } from "../explain-violation.js";
import { firstTraceOf } from "../titled-traces.js";
import { formatUndecided } from "../verdict/undecided.js";

/** Returns the last lines of the report of a `run`. */
export function formatRunVerdictLines(
  { name, misfit, bounds }: RunVerdict,
  result: Decided<CheckResult>,
  style: Style,
): string[] {
  if (misfit !== undefined) {
    const verdict = result.cut === undefined ? style.bad("Fails:") : style.caution("Incomplete:");
    const why = misfit.reason !== "limit" ? "does not fit" : result.cut ? "is not decided" : "exceeds a limit";
    return [`${verdict} the run ${sanitize(name)} ${why}.`, ...formatMisfitLines(misfit)];
  }
  if (result.gaps !== undefined) return [formatUndecided(result.gaps, style)];
  const failed = result.claims.filter(({ status }) => status === "fails");
  const broken = failed.filter(({ kind }) => kind !== "deadlock").map(formatClaimName);
  const hasDeadlock = broken.length < failed.length;
  return [
    `${style.good("Fits:")} the run ${sanitize(name)}, with ${pluralize(result.counts.steps, "step")}.`,
    ...(broken.length === 0 ? [] : [`It breaks ${joinWords(broken)}.`]),
    ...(hasDeadlock ? ["It ends in a deadlock."] : []),
    ...(bounds === undefined ? [] : [describeBounds(bounds, hasDeadlock)]),
  ];
}

function describeBounds(bounds: readonly Bounds[], hasDeadlock: boolean): string {
  if (bounds.length === 0) return "It goes on outside a constraint, where a search stops.";
  const options = bounds.map((each) => `\`--bounded=${sanitize(formatBounds(each))}\``);
  const caveat = hasDeadlock && bounds.some(isByEvents) ? ", which checks no deadlock" : "";
  return `It lies within ${joinWords(options)}${caveat}.`;
}

/** The most steps that `test` lists. */
const MAX_STEPS = 12;

/** Formats why a run does not fit, and the last steps of the run so far. */
export function formatMisfit(misfit: NonNullable<RunVerdict["misfit"]>, result: CheckResult): string {
  const steps = firstTraceOf(result)?.trace.states.flatMap(({ step }) => step ?? []) ?? [];
  const rows = steps.map((step, at) => `  ${at + 1}  ${formatStep(step)}${formatChoices(step)}`).slice(-MAX_STEPS);
  return [...formatMisfitLines(misfit), ...(rows.length === 0 ? [] : ["the run so far:", ...rows])].join("\n");
}

/** `line 12, Take(1): this step is not enabled`, with the details below it. */
function formatMisfitLines({ text, message, details, ...place }: NonNullable<RunVerdict["misfit"]>): string[] {
  return [
    `${formatLine(place)}, \`${formatOneLine(text)}\`: ${sanitize(message)}`,
    ...details.map((each) => `  ${sanitize(each)}`),
  ];
}
