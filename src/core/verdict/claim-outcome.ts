import { present } from "../base/present.js";
import type { Engine } from "../contracts/engine.js";
import type { ClaimOutline, Outline } from "../contracts/outline.js";
import type { ClaimResult, ClaimStatus } from "../contracts/result.js";
import type { PathState } from "../search/path.js";
import type { Verdicts } from "../search/verdicts.js";
import { confirmDeadlock, confirmedPath, confirmInside, confirmTruth, unconfirmed } from "./confirm.js";
import { listRealFailures } from "./false-alarms.js";
import { coverageOf, type Granted, grantHolds } from "./grant-holds.js";
import type { Searched } from "./searched.js";
import { pathOfStep, placeOfFault, traceOf } from "./trace.js";
import { announce, type Untraced } from "./untraced.js";

export type Outcome = (Granted | { readonly status: Exclude<ClaimStatus, Granted["status"]> }) &
  Partial<Pick<ClaimResult, "within" | "reason" | "trace" | "why" | "induction" | "waits" | "isLeftAtViolation">>;

export const LEFT_AT_VIOLATION: Outcome = {
  status: "undecided",
  reason: "the search stopped at the first violation",
  isLeftAtViolation: true,
};

export function claimResult(claim: ClaimOutline | "deadlock", found: Outcome): ClaimResult {
  const about =
    claim === "deadlock"
      ? { kind: claim, name: claim, doc: undefined, span: undefined }
      : { kind: claim.kind, name: claim.name, doc: claim.doc, span: claim.span };
  const object = claim === "deadlock" ? undefined : claim.linearizable;
  const marked = object && { linearizable: { maxPending: object.maxPending } };
  return { ...about, ...marked, within: [], reason: undefined, trace: undefined, why: undefined, ...found };
}

/** Returns the results of all claims, deadlock first. `outcomes` has those that the search does not decide. */
export function claimResults<S>(
  engine: Engine<S>,
  search: Searched<S>,
  selected: readonly number[],
  outcomes: ReadonlyMap<number, Outcome>,
): readonly ClaimResult[] {
  announce(engine, violatedInSearch(engine, search));
  const { model } = engine;
  const claims = model.claims.map((claim, index) => {
    if (!selected.includes(index)) return claimResult(claim, { status: "not selected" });
    return claimResult(claim, outcomes.get(index) ?? outcomeOf(claim, index, engine, search));
  });
  return [claimResult("deadlock", deadlockOutcome(engine, search)), ...claims];
}

const UNTRACED = { status: "fails", reason: "the check was stopped before it had described the trace" } as const;

/** Returns the deadlock, the violated invariants and the errors of a search or a walk; undefined if it has none. */
export function violatedInSearch<S, W>(
  engine: Engine<S>,
  { verdicts }: { verdicts: Verdicts<S, W> },
): Untraced | undefined {
  const violated = [
    ...engine.invariants.filter((_, index) => verdicts.violations[index] !== undefined),
    ...engine.stepInvariants.filter((_, index) => verdicts.violatingSteps[index] !== undefined),
  ].map((claim) => claimResult(claimOf(claim, engine.model), UNTRACED));
  const claims = verdicts.deadlock === undefined ? violated : [claimResult("deadlock", UNTRACED), ...violated];
  const faults = verdicts.faults.map(({ fault, during }) => ({
    fault: { ...fault, hint: UNTRACED.reason },
    ...placeOfFault(engine, during, undefined),
    step: undefined,
    trace: { states: [], variables: [] },
  }));
  return listRealFailures({ claims, faults }, engine.model);
}

/** Announces that a temporal claim is violated. */
export function announceViolation<S>(engine: Engine<S>, claim: number): void {
  const outline = claimOf(claim, engine.model);
  const found = { claims: [claimResult(outline, UNTRACED)], faults: [] };
  if (!outline.isProviso) announce(engine, listRealFailures(found, engine.model));
}

function deadlockOutcome<S>(engine: Engine<S>, search: Searched<S>): Outcome {
  if (engine.model.isDeadlockAllowed) return { status: "not selected" };
  const found = search.verdicts.deadlock;
  if (found === undefined)
    return search.verdicts.isUnevaluable("deadlock") ? UNEVALUABLE : outcomeWithoutViolation(engine, search);
  const path = confirmedPath(engine.system, search, found, (state) => confirmDeadlock(engine.system, state));
  return { status: "fails", ...deadlockTrace(engine, path) };
}

/** Describes a deadlock by a trace and the conditions that block each process and action in its last state. */
function deadlockTrace<S>(engine: Engine<S>, path: readonly PathState<S>[]): Pick<Outcome, "trace" | "waits"> {
  const last = path.at(-1);
  return { trace: traceOf(engine, path), waits: last === undefined ? [] : engine.blocked(last.state) };
}

function outcomeOf<S>(claim: ClaimOutline, index: number, engine: Engine<S>, search: Searched<S>): Outcome {
  switch (claim.kind) {
    case "invariant":
      return invariantOutcome(index, engine, search);
    case "inductive invariant":
      return hasNoViolation(index, engine, search)
        ? undecidedOutcome(engine, search)
        : invariantOutcome(index, engine, search);
    case "reachable":
      return reachableOutcome(index, engine, search);
    case "step invariant":
      return stepInvariantOutcome(index, engine, search);
    case "property":
    case "always possible":
    case "refines":
    case "step refines":
      return undecidedOutcome(engine, search);
  }
}

function invariantOutcome<S>(claim: number, engine: Engine<S>, search: Searched<S>): Outcome {
  const index = engine.invariants.indexOf(claim);
  const found = search.verdicts.violations[index];
  const { model, system } = engine;
  if (found === undefined) {
    const isUnevaluable = search.verdicts.isUnevaluable({ kind: "invariant", index });
    return isUnevaluable ? UNEVALUABLE : outcomeWithoutViolation(engine, search, claim);
  }
  const path = confirmedPath(system, search, found, (state) =>
    confirmTruth(false, system.invariant(index, state), `the violation of ${claimOf(claim, model).name}`),
  );
  return { status: "fails", ...explainedTrace(claim, engine, path) };
}

function stepInvariantOutcome<S>(claim: number, engine: Engine<S>, search: Searched<S>): Outcome {
  const index = engine.stepInvariants.indexOf(claim);
  const found = search.verdicts.violatingSteps[index];
  if (found === undefined) {
    const isUnevaluable = search.verdicts.isUnevaluable({ kind: "step invariant", index });
    return isUnevaluable ? UNEVALUABLE : outcomeWithoutViolation(engine, search, claim);
  }
  const toSource = confirmedPath(engine.system, search, found.from, (state) => confirmInside(engine.system, state));
  const path = pathOfStep(engine, toSource, found.branch);
  const [before, after] = path.slice(-2);
  if (before === undefined || after === undefined || engine.system.stepInvariant(index, before.state, after.state))
    throw unconfirmed(`the violation of ${claimOf(claim, engine.model).name}`);
  const why = engine.temporal().explain(claim, before.state, after.state);
  return { status: "fails", trace: traceOf(engine, path), why };
}

/** True if the search found no violation of an invariant. The search may be incomplete. */
export function hasNoViolation<S>(claim: number, engine: Engine<S>, { verdicts }: Searched<S>): boolean {
  const index = engine.invariants.indexOf(claim);
  return verdicts.violations[index] === undefined && !verdicts.isUnevaluable({ kind: "invariant", index });
}

export function claimOf(index: number, model: Outline): ClaimOutline {
  return present(model.claims[index]);
}

/** Returns the outcome of a claim whose check after the search did not take place. */
export function undecidedOutcome<S>(engine: Engine<S>, search: Searched<S>): Outcome {
  if (search.counters.end === "violation") return LEFT_AT_VIOLATION;
  const { reason } = outcomeWithoutViolation(engine, search);
  return { status: "undecided", reason: reason ?? "the check was stopped before it was decided" };
}

function reachableOutcome<S>(claim: number, engine: Engine<S>, search: Searched<S>): Outcome {
  const index = engine.reachables.indexOf(claim);
  const found = search.verdicts.witnesses[index];
  if (found !== undefined) {
    const { model, system } = engine;
    const path = confirmedPath(system, search, found, (state) =>
      confirmTruth(true, system.reachable(index, state), `the witness of ${claimOf(claim, model).name}`),
    );
    return witnessOutcome(claim, engine, path);
  }
  if (search.verdicts.isUnevaluable({ kind: "reachable", index })) return UNEVALUABLE;
  const nowhere = outcomeWithoutViolation(engine, search, claim);
  return nowhere.status === "undecided" ? nowhere : { ...nowhere, status: "fails" };
}

/** Returns the outcome of a `reachable` that is true at the end of a path. */
export function witnessOutcome<S>(claim: number, engine: Engine<S>, path: readonly PathState<S>[]): Outcome {
  const { trace, why } = explainedTrace(claim, engine, path);
  return { ...grantHolds({ of: "witness", trace }), trace, why };
}

function explainedTrace<S>(claim: number, engine: Engine<S>, path: readonly PathState<S>[]) {
  return { trace: traceOf(engine, path), why: engine.explain(claim, present(path.at(-1)).state) };
}

const UNEVALUABLE: Outcome = { status: "undecided", reason: "its evaluation ended in an error" };

function outcomeWithoutViolation<S>(engine: Engine<S>, search: Searched<S>, claim?: number): Outcome {
  if (search.counters.end === "violation") return LEFT_AT_VIOLATION;
  return grantHolds(coverageOf(engine, search, claim === undefined ? undefined : claimOf(claim, engine.model).name));
}
