import type { Outline } from "../contracts/outline.js";
import { EDITED_OVERRIDE, type Gap, gapOfLimit, gapsOf } from "../contracts/remarks/gap.js";
import type { CheckResult, ClaimResult, FaultResult } from "../contracts/result.js";
import type { SimulationResult } from "../contracts/simulation-result.js";
import type { Untraced } from "./untraced.js";

/*
 * Two kinds of failure show no bug of a TLA+ spec: an evaluation that has reached a limit of Everystep, and a failure
 * that may rest on an edited operator which TLC overrides. Each becomes a gap. `everystep tlc` keeps them, as TLC does.
 */

/** Returns the gaps that keep some failures from being reported. */
function gapsOfFailures({ claims, faults }: Untraced, model: Outline): readonly Gap[] {
  if (model.tla?.followsTlc) return [];
  const failed = [...claims.flatMap(({ status, name }) => (status === "fails" ? name : [])), ...faults.map(claimWith)];
  const edited = failed.flatMap((name) => gapsOf(name, model.misreadings)).filter(isOfOverride);
  const limits = faults
    .filter(({ fault }) => fault.isAtLimit)
    .map((each) => gapOfLimit(each.fault, model.source, claimWith(each)));
  return [...new Set(edited), ...limits];
}

/** Leaves out the errors that show no bug, and makes such violations undecided. */
function withoutFalseAlarms<F extends Untraced>(found: F, model: Outline): F {
  const gaps = gapsOfFailures(found, model);
  if (gaps.length === 0) return found;
  const faults = found.faults.filter(
    (each) => !each.fault.isAtLimit && !gapsOf(claimWith(each), gaps).some(isOfOverride),
  );
  return { ...found, claims: found.claims.map((claim) => withhold(claim, gaps)), faults };
}

/** The same, with only the violations that remain. */
export function listRealFailures<F extends Untraced>(found: F, model: Outline): F | undefined {
  const kept = withoutFalseAlarms(found, model);
  const claims = kept.claims.filter(({ status }) => status === "fails");
  return claims.length + kept.faults.length > 0 ? { ...kept, claims } : undefined;
}

/** The same for the result of a check, which gets the gaps, and is incomplete if no failure remains. */
export function withGapsOfFailures(result: CheckResult, model: Outline): CheckResult {
  const added = gapsOfFailures(result, model);
  if (added.length === 0) return result;
  const { postconditions, possible, rejection, ...kept } = withoutFalseAlarms(result, model);
  const gaps = [...new Map([...(result.gaps ?? []), ...added].map((gap) => [gap.reason, gap])).values()];
  if (listRealFailures(result, model)) return { ...result, claims: kept.claims, faults: kept.faults, gaps };
  const reason = "the search stopped early; `--continue` goes on";
  const claims = kept.claims.map(({ isLeftAtViolation, ...claim }) =>
    isLeftAtViolation ? { ...claim, reason } : claim,
  );
  return { ...kept, status: "incomplete", claims, gaps };
}

/** The same for a simulation. */
export function withGapsOfRuns(result: SimulationResult, model: Outline): SimulationResult {
  const gaps = gapsOfFailures(result, model);
  if (gaps.length === 0) return result;
  const real = listRealFailures(result, model);
  if (real === undefined) return { ...result, status: "undecided", claims: [], faults: [], shortened: undefined, gaps };
  return { ...real, shortened: result.shortened && listRealFailures(result.shortened, model) };
}

/** A limit ends a branch. That leaves each finite trace valid, but a loop may be unfair to the missing step. */
function withhold(claim: ClaimResult, all: readonly Gap[]): ClaimResult {
  const gaps = gapsOf(claim.name, all);
  const isTraced = claim.status === "fails" && claim.trace?.loop === undefined;
  const gap = isTraced ? gaps.find(isOfOverride) : gaps[0];
  if (gap === undefined || claim.status === "not selected") return claim;
  const { kind, name, doc, span } = claim;
  return {
    kind,
    name,
    doc,
    span,
    status: "undecided",
    reason: gap.reason,
    within: [],
    trace: undefined,
    why: undefined,
  };
}

/** Returns the claim in which an error is. Any other error can hide states from all claims. */
function claimWith({ subject }: FaultResult): string | undefined {
  return subject && ["invariant", "step invariant", "property"].includes(subject.kind) ? subject.name : undefined;
}

function isOfOverride({ code }: Gap): boolean {
  return code === EDITED_OVERRIDE;
}
