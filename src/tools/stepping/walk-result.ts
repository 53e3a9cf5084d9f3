import { LAST_STATE } from "../../check/report/claims.js";
import { present } from "../../core/base/present.js";
import { lineAt } from "../../core/base/sources/locate.js";
import type { CheckResult, ClaimResult } from "../../core/contracts/result.js";
import { grantHolds } from "../../core/verdict/grant-holds.js";
import type { Followed, Stepper } from "./stepper.js";
import { type Visit, visitsOf } from "./walk-text.js";

/**
 * Returns a walk as the result of a check, so that it can be saved and shown like one. The counterexample of a claim
 * ends in the first state that violates it. Unless each of them is the whole walk, that is the witness of `LAST_STATE`.
 */
export function walkResult(visits: readonly Visit[], stepper: Stepper): CheckResult {
  const [first, ...others] = visits;
  const last = visits.at(-1);
  if (first === undefined || last === undefined) throw new Error("internal error: a walk without a state");
  const steps = others.flatMap(({ step }) => step ?? []);
  const trace = stepper.trace(first.state, steps);
  const base = { doc: undefined, span: undefined, within: [], reason: undefined, trace } as const;
  const atStart = stepper.claims(first.state).filter(({ kind, value }) => kind !== "reachable" && value === false);
  const breaks = [atStart.map(({ name }) => name), ...others.map(({ step }) => step?.breaks ?? [])];
  const broken = [...new Set(breaks.flat())].map((name): ClaimResult => {
    const at = breaks.findIndex((names) => names.includes(name));
    const own = stepper.claims(present(visits[at]).state).find((each) => each.name === name && each.value === false);
    const { kind } = own ?? present(stepper.model.claims.find((each) => each.name === name));
    const claim = { ...base, kind, name, status: "fails", why: own?.why } as const;
    if (at === others.length) return claim;
    const start = { ...trace, states: trace.states.slice(0, at + 1) };
    return { ...claim, trace: start, ...(breaks.at(-1)?.includes(name) && { isFalseAtEnd: true }) };
  });
  if (stepper.ending(last.state) === "deadlock") {
    const waits = stepper.blocked(last.state);
    broken.unshift({ ...base, kind: "deadlock", name: "deadlock", status: "fails", why: undefined, waits });
  }
  const granted = grantHolds({ of: "witness", trace });
  const reached: ClaimResult = { ...base, kind: "reachable", name: LAST_STATE, ...granted, why: undefined };
  const isWhole = broken.length > 0 && broken.every((claim) => claim.trace === trace);
  return {
    ...withoutStates(stepper),
    status: broken.length > 0 ? "fails" : "incomplete",
    counts: { states: visits.length, initial: 1, steps: others.length, depth: visits.length, outside: 0 },
    cut: broken.length > 0 ? undefined : { kind: "interrupted" },
    claims: isWhole ? broken : [...broken, reached],
  };
}

/** Returns a followed run as a walk with its verdict. `cut` says what has stopped it, if anything. */
export function runResult(
  name: string,
  followed: Exclude<Followed, { kind: "invalid" }>,
  stepper: Stepper,
  cut?: CheckResult["cut"],
): CheckResult {
  const { start, steps } = followed;
  const visits = visitsOf(steps);
  const walk = start ? walkResult([{ state: start, step: undefined }, ...visits], stepper) : withoutStates(stepper);
  const run = { name, doc: stepper.runs.find((each) => each.name === name)?.doc };
  if (followed.kind === "fits") return { ...walk, run };
  const { reason, line, message, details } = followed;
  const misfit = {
    reason,
    ...lineAt(stepper.model.source, line.span.start),
    text: line.text,
    message,
    details,
  };
  if (reason === "limit" && cut !== undefined) return { ...walk, cut, run: { ...run, misfit } };
  return { ...walk, status: "fails", cut: undefined, run: { ...run, misfit } };
}

/** True for the result of `walkResult`, which is the only one that took no time. */
export function isWalkResult({ seconds, run }: Pick<CheckResult, "seconds" | "run">): boolean {
  return seconds === 0 && run === undefined;
}

function withoutStates(stepper: Stepper): CheckResult {
  return {
    ...stepper.about,
    status: "incomplete",
    exact: false,
    counts: { states: 0, initial: 0, steps: 0, depth: 0, outside: 0 },
    cut: undefined,
    unexplored: 1,
    seconds: 0,
    claims: [],
    faults: [],
    remarks: [],
    constraints: [],
    engine: { name: "reference", refused: undefined },
    spilled: 0,
    symmetry: undefined,
  };
}
