import type { ClaimKind } from "../../core/base/claims.js";
import type { Monitored } from "../../core/contracts/language.js";
import type { ClaimOutline, Outline } from "../../core/contracts/outline.js";
import type { CheckResult, Choices, ClaimResult, Trace } from "../../core/contracts/result.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { languageOf } from "../../speed/language.js";

/* Adds the monitors of `linearizable` claims to a model, and removes them from what a search or a walk has found. */

/** A monitor changes which steps stutter, and which states are type-correct. These claims depend on neither. */
const UNAFFECTED: ReadonlySet<ClaimKind> = new Set(["invariant", "reachable", "step invariant"]);

/**
 * Returns undefined if no `linearizable` claim is selected. Otherwise the model leaves out the claims that a monitor
 * could affect.
 */
export function monitor(
  model: Outline,
  names: readonly string[] | undefined,
  kinds = UNAFFECTED,
): Monitored | undefined {
  const claims = selectClaims(model, names).filter((claim) => model.claims[claim]?.linearizable);
  const added = claims.length === 0 ? undefined : languageOf(model).rewriting?.monitor(model, claims);
  if (added === undefined) return undefined;
  const isUnaffected = ({ kind, name }: ClaimOutline) => kinds.has(kind) && !added.seeStuttering.includes(name);
  return { ...added, model: keepClaims(added.model, isUnaffected) };
}

/** Returns the model of the first search of a check. */
export function monitoredModel(model: Outline, names: readonly string[] | undefined): Outline {
  return monitor(model, names)?.model ?? model;
}

/** Returns a model in which no other claim can be selected. */
export function keepClaims(model: Outline, isKept: (claim: ClaimOutline) => boolean): Outline {
  return { ...model, claims: model.claims.map((claim) => (isKept(claim) ? claim : { ...claim, isLeftOut: true })) };
}

export function withoutLinearizable(model: Outline): Outline {
  return keepClaims(model, ({ linearizable }) => !linearizable);
}

export type Failures = Pick<CheckResult, "claims" | "faults">;

/** Restates failures in the terms of the spec itself. A `linearizable` claim gets its history. */
export function restateFailures({ claims, faults }: Failures, monitored: Monitored): Failures {
  const restated = ({ choices }: Pick<ClaimResult, "choices">, trace: Trace) => ({
    trace: restateTrace(trace, monitored),
    ...(choices && { choices: restateChoices(choices, monitored) }),
  });
  const restateClaim = (claim: ClaimResult): ClaimResult => {
    const { name, trace, linearizable } = claim;
    const explained = trace && linearizable && { why: undefined, history: monitored.historyOf(name, trace) };
    return { ...claim, within: [...new Set(claim.within)], ...(trace && restated(claim, trace)), ...explained };
  };
  return {
    claims: claims.map(restateClaim),
    faults: faults.map((each) => ({
      ...each,
      ...restated(each, each.trace),
      fault: monitored.restateFault(each.fault),
    })),
  };
}

export function restateTrace(trace: Trace, { variables }: Monitored): Trace {
  const states = trace.states.map((state) => ({ ...state, values: state.values.slice(0, variables) }));
  return { ...trace, states, variables: trace.variables.slice(0, variables) };
}

function restateChoices(choices: Choices, { variables }: Monitored): Choices {
  const states = choices.states.map((state) => ({
    ...state,
    others: state.others.map((other) =>
      other.values ? { ...other, values: other.values.slice(0, variables) } : other,
    ),
  }));
  return { ...choices, states };
}
