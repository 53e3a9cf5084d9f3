import type { CheckOptions } from "../../check/options.js";
import { emptiedClaimOf } from "../../core/contracts/finding.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult, ClaimResult, Cut } from "../../core/contracts/result.js";
import { groupDigits } from "../../core/report/phrases.js";
import { isGranted } from "../../core/verdict/grant-holds.js";
import { type Budget, checkWithin } from "./budget.js";
import type { Effect, Notice, Outcome, Size } from "./outcome.js";

/** The result of the unchanged spec with one model. */
export interface Baseline extends Size {
  readonly depth: number;
  /** The selected claims, and deadlock. */
  readonly claims: readonly Pick<ClaimResult, "kind" | "name" | "status">[];
  /** The claims that a finding reports as empty. */
  readonly empty: readonly string[];
}

export function baselineOf(result: CheckResult): Baseline {
  const { states, steps, depth } = result.counts;
  const selected = result.claims.filter(({ status }) => status !== "not selected");
  const claims = selected.map(({ kind, name, status }) => ({ kind, name, status }));
  return { model: result.model, states, steps, depth, claims, empty: emptyClaimsOf(result) };
}

function emptyClaimsOf({ remarks }: CheckResult): readonly string[] {
  return [...new Set(remarks.flatMap((finding) => emptiedClaimOf(finding) ?? []))];
}

/** Checks a mutant, and compares its verdicts with those of the original. */
export async function checkMutant(
  model: Outline,
  baseline: Baseline,
  options: CheckOptions & Budget,
): Promise<{ readonly outcome: Outcome; readonly result: CheckResult }> {
  // If nothing fails in the original, the first violation decides, even among infinitely many states.
  const hasFailure = baseline.claims.some(({ status }) => status === "fails");
  const result = await checkWithin(model, { ...options, continue: hasFailure });
  const isComplete = result.cut === undefined && result.exact;
  const notice = refutationIn(result, baseline) ?? (isComplete ? weakerVerdictIn(result, baseline, model) : undefined);
  if (notice !== undefined) return { result, outcome: { status: "noticed", by: { ...notice, model: result.model } } };
  if (!isComplete) return { result, outcome: { status: "undecided", reason: describeCut(result.cut) } };
  const size = { model: result.model, states: result.counts.states, steps: result.counts.steps };
  const outcome: Outcome = { status: "unnoticed", effect: effectOf(size, baseline), ...size };
  // What a change allows may be a bug, even if it also empties a claim.
  if (outcome.effect.startsWith("more")) return { result, outcome };
  const emptied = emptyClaimsOf(result).filter((name) => !baseline.empty.includes(name));
  return { result, outcome: emptied.length === 0 ? outcome : { ...outcome, emptied } };
}

export function describeCut(cut: Cut | undefined): string {
  if (cut?.kind === "max-states") return `more than ${groupDigits(cut.limit)} states`;
  if (cut?.kind === "max-depth") return `a depth of more than ${groupDigits(cut.limit)}`;
  if (cut?.kind === "exit") return "the spec ended the search";
  return cut?.kind === "memory" ? "memory ran out" : "time ran out";
}

/** True if a mutant was noticed because this claim fails, and not because its verdict is only weaker. */
export function isFailureOf(claim: string, outcome: Outcome): boolean {
  return outcome.status === "noticed" && outcome.by.name === claim && outcome.by.isFailure === true;
}

type Found = Omit<Notice, "model">;

/** Returns a difference that a longer search could not undo. A claim comes first, and an error last. */
function refutationIn(result: CheckResult, baseline: Baseline): Found | undefined {
  const changed = withOriginals(result, baseline).flatMap(([now, before]) =>
    (before.status === "fails" ? isGranted(now) : now.status === "fails") ? [now] : [],
  );
  const claim = changed.find(({ kind }) => kind !== "deadlock");
  const { fault, during } = result.faults.find((each) => each.fault.kind === "assert") ?? result.faults[0] ?? {};
  // An error ends runs, which may be the only reason for a verdict that needs a complete search.
  if (claim !== undefined && (fault === undefined || claim.trace !== undefined)) {
    const { name, status } = claim;
    return { kind: "claim", name, isFailure: status === "fails", message: `${name} ${status}` };
  }
  if (fault !== undefined)
    return { kind: fault.kind === "assert" ? "assertion" : "error", message: `${during}: ${fault.message}` };
  const [deadlock] = changed;
  if (deadlock === undefined) return undefined;
  return { kind: "deadlock", message: deadlock.status === "fails" ? "a deadlock appears" : "the deadlock disappears" };
}

/** Returns a verdict that a complete search no longer gives, usually because of a constraint. */
function weakerVerdictIn(result: CheckResult, baseline: Baseline, { chosen }: Outline): Found | undefined {
  if (result.counts.states === 0 && baseline.states > 0) return { kind: "error", message: "there is no initial state" };
  for (const [{ kind, name, status, within }, before] of withOriginals(result, baseline)) {
    if (kind === "deadlock" || status === before.status) continue;
    if (status === "undecided") return { kind: "claim", name, message: `${name} is undecided` };
    const isExcluded = chosen?.expectations.some(
      (each) => each.kind === "holds" && each.claim === name && within.some((one) => !each.within.includes(one)),
    );
    if (isExcluded) return { kind: "claim", name, message: `${name} holds only within ${within.join(" and ")}` };
  }
  return undefined;
}

function withOriginals({ claims }: CheckResult, baseline: Baseline) {
  return baseline.claims.flatMap((before) => {
    // A property of TLA+ can have several parts of one kind.
    const parts = claims.filter(({ kind, name }) => kind === before.kind && name === before.name);
    return parts.map((now) => [now, before] as const);
  });
}

function effectOf(now: Size, before: Size): Effect {
  if (now.states !== before.states) return now.states < before.states ? "fewer states" : "more states";
  if (now.steps !== before.steps) return now.steps < before.steps ? "fewer steps" : "more steps";
  return "same counts";
}
