import { grantHolds } from "../check/outcome/grant-holds.js";
import type { CheckResult, ClaimResult } from "../engine/result.js";
import type { Stepper } from "./stepper.js";
import type { Visit } from "./walk-text.js";

/** The claim name of a walk that violates nothing. */
const LAST_STATE = "LastState";

/**
 * Returns a walk as the result of a check, so that it can be saved and shown like one. The claims that are false in its
 * last state have it as their counterexample.
 */
export function walkResult(visits: readonly Visit[], stepper: Stepper): CheckResult {
  const [first, ...others] = visits;
  const last = visits.at(-1);
  if (first === undefined || last === undefined) throw new Error("internal error: a walk without a state");
  const trace = stepper.trace(
    first.state,
    others.flatMap(({ step }) => (step === undefined ? [] : [step])),
  );
  const base = { doc: undefined, span: undefined, within: [], reason: undefined, trace } as const;
  const broken = stepper.claims(last.state).flatMap(({ name, kind, value, why }): ClaimResult[] => {
    return kind === "reachable" || value !== false ? [] : [{ ...base, kind, name, status: "fails", why }];
  });
  if (stepper.ending(last.state) === "deadlock") {
    const waits = stepper.blocked(last.state);
    broken.unshift({ ...base, kind: "deadlock", name: "deadlock", status: "fails", why: undefined, waits });
  }
  const granted = grantHolds({ of: "witness", trace });
  const reached: ClaimResult = { ...base, kind: "reachable", name: LAST_STATE, ...granted, why: undefined };
  return {
    ...stepper.about,
    status: broken.length > 0 ? "fails" : "incomplete",
    exact: false,
    counts: { states: visits.length, initial: 1, steps: others.length, depth: visits.length, outside: 0 },
    cut: broken.length > 0 ? undefined : { kind: "interrupted" },
    unexplored: 1,
    seconds: 0,
    claims: broken.length > 0 ? broken : [reached],
    faults: [],
    findings: [],
    constraints: [],
    engine: { name: "reference", refused: undefined },
    spilled: 0,
    symmetry: undefined,
  };
}
