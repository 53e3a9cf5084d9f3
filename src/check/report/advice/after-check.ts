import type { Source } from "../../../core/base/source.js";
import { nearestFirst, withoutUnfair } from "../../../core/contracts/nearest-first.js";
import type { Outline } from "../../../core/contracts/outline.js";
import { listRemarks } from "../../../core/contracts/remark.js";
import { caveatCodeOf } from "../../../core/contracts/remarks/caveat.js";
import type { CheckResult, ClaimResult } from "../../../core/contracts/result.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { languageOf } from "../../../speed/language.js";
import { countOthersIfAllHold, inOrderOfTraces } from "../claims.js";
import { describeGrowth } from "../remarks/coverage.js";
import { adviseOnStepsDeadlock, adviseOnTlaDeadlock } from "./deadlock.js";
import { adviseOnFairness } from "./fairness.js";
import { suggestOnSize } from "./large-search.js";
import { adviseOnRemark, adviseOnWaits, offerRepair } from "./repairs.js";
import { withReplacedSet } from "./replaced-sets.js";
import type { Suggestion } from "./suggestion.js";

/* What to change in a spec after a check. The terminal prints each part in its place, and the page shows them all. */

export interface AdviceOptions {
  readonly source?: Source | undefined;
  /** Without it, a `.steps` spec gets no advice. The hint of a lab must not give the answer away. */
  readonly outline?: Outline | undefined;
  /** The result of `countOthersIfAllHold`. */
  readonly holding?: number | undefined;
  /** True if buttons take the place of commands. */
  readonly isPage?: boolean | undefined;
}

const STOPS = "The system stops here, and all other claims hold.";

/** Returns all advice. That of the page names no command. */
export function listAdvice(result: CheckResult, outline: Outline, isPage = true): readonly Suggestion[] {
  const options = { outline, source: outline.source, holding: countOthersIfAllHold(result), isPage };
  const all = [
    ...result.faults.slice(0, 1).flatMap(({ fault: { hint } }) => (hint ? { text: `Hint: ${sanitize(hint)}.` } : [])),
    ...inOrderOfTraces(result).flatMap((claim) => adviseOnClaim(claim, options)),
    ...listRemarks("caveat", result).flatMap((caveat) =>
      offerRepair({ ...caveat, code: caveatCodeOf(caveat) }, outline.source),
    ),
    ...listRemarks("general", result).flatMap((remark) => adviseOnRemark(remark, outline.source)),
    ...describeGrowth(result).map((text) => ({ text })),
    ...suggestOnSize(result, outline, isPage ? "page" : {}),
  ];
  return [...new Map(all.map((each) => [each.text, each])).values()];
}

export function adviseOnClaim(claim: ClaimResult, options: AdviceOptions): readonly Suggestion[] {
  const { source, outline, holding, isPage } = options;
  const { kind, status, trace } = claim;
  const waits = nearestFirst(claim.waits ?? []);
  if (status !== "fails" || trace === undefined) return [];
  // Only a deadlock of busy waits has a reason. Its processes are neither blocked nor idle.
  if (kind === "deadlock" && claim.reason !== undefined) return [];
  if (kind === "deadlock" && trace.language === "tla")
    return withStop(holding, withReplacedSet(waits, adviseOnTlaDeadlock(trace, waits, source, isPage)));
  if (kind === "deadlock")
    return outline
      ? withStop(holding, adviseOnStepsDeadlock(trace, waits, outline, holding !== undefined, isPage))
      : [];
  if (trace.loop === undefined) {
    const sentences =
      outline &&
      languageOf(outline).doubts.flatMap((each) => each.adviseOnViolation?.(outline, claim.name, trace) ?? []);
    return (sentences ?? []).map((text) => ({ text: sanitize(text) }));
  }
  if (trace.language !== "tla" && outline === undefined) return [];
  const blocked = withoutUnfair(trace.loop.idle).flatMap((actor) => actor.waits);
  const ofLabels = outline ? adviseOnWaits(blocked, outline) : [];
  const ofFairness = adviseOnFairness(trace, trace.loop);
  const link = ofLabels.length > 0 && ofFairness.length > 0 ? [{ text: "If the failure remains after that:" }] : [];
  return [...ofLabels, ...link, ...ofFairness];
}

function withStop(holding: number | undefined, [first, ...rest]: readonly Suggestion[]): readonly Suggestion[] {
  if (first === undefined) return [];
  return [holding ? { ...first, text: `${STOPS} ${first.text}` } : first, ...rest];
}

/** Offers to record that a claim holds, if the model still expects it to fail. */
export function adviseOnModel({ claims }: CheckResult, { chosen, source }: Outline): readonly Suggestion[] {
  return (chosen?.expectations ?? []).flatMap((expected) => {
    const claim = claims.find(({ name }) => expected.kind === "fails" && name === expected.claim);
    if (!claim?.status.startsWith("holds")) return [];
    const text = `holds ${claim.name}${claim.within.length === 0 ? "" : ` within ${claim.within.join(", ")}`}`;
    const advice = sanitize(
      `If you have repaired the design, and not just excluded the trace, write \`${text}\` in the model.`,
    );
    // A model in another file gets no button.
    if (expected.span.end > source.text.length) return { text: advice };
    // The claim may be one of a list: `fails A, B in 4 steps, C`.
    const { start, end } = expected.span;
    const head = source.text.slice(0, start).trimEnd();
    const [tail = "", comma] = /^(?:\s+in\s+[\d_]+\s+steps?)?(\s*,)?/.exec(source.text.slice(end)) ?? [];
    const span = { start: head.replace(/(fails|,)$/, "").length, end: end + tail.length };
    const written = `${head.endsWith(",") ? "  " : ""}${text}${comma ? "  fails" : ""}`;
    return { text: advice, repair: { label: "Update the model", span, text: written } };
  });
}
