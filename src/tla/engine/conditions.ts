import { faultPlace } from "../../core/base/claims.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import type { CheckResult, Explanation, FaultResult } from "../../core/contracts/result.js";
import { type Fault, type Part, resultOrFault } from "../../core/contracts/transition-system.js";
import type { Named } from "../core.js";
import { Level } from "../evaluate/index.js";
import { termAtMost } from "./behaviour.js";
import * as errors from "./errors.js";
import { explainConjuncts, falsePartOf } from "./explain/predicate.js";
import type { Machine } from "./machine.js";
import { neverTrue, prepareCounts } from "./possible.js";

/* Conditions on constants: assumptions before the search, and postconditions after it. */

/**
 * Evaluates the assumptions in order. Returns the first one that is not true, with an error. One that reaches a limit
 * of Everystep may be true, so it goes to `onLimit` instead, except for `everystep tlc`.
 */
export function checkAssumptions(
  machine: Machine,
  onLimit?: (fault: Fault) => void,
): { span: Span; error: Diagnostic; isFalse: boolean } | undefined {
  for (const each of machine.spec.postconditions) termAtMost(machine.evaluator, each, Level.constant, "POSTCONDITION");
  for (const each of machine.spec.possible) termAtMost(machine.evaluator, each, Level.action, "_POSSIBLE");
  prepareCounts(machine);
  for (const assumption of machine.spec.assumptions) {
    const found = refute(machine, assumption);
    if (found === undefined) continue;
    const { isFalse, fault } = found;
    if (fault.isAtLimit && !machine.options.staysInConstraints) {
      onLimit?.(fault);
      continue;
    }
    const error = isFalse ? errors.falseAssumption(assumption, fault) : errors.errorInAssumption(fault);
    return { span: assumption.expr.span, error, isFalse };
  }
  return undefined;
}

/** Evaluates the postconditions after a search. One that is false counts as a failed assertion. */
export function checkPostconditions(
  machine: Machine,
  { counts }: Pick<CheckResult, "counts">,
  unexplored = 0,
): Pick<CheckResult, "faults" | "postconditions"> {
  const { postconditions } = machine.spec;
  const failure = (fault: Fault, name: string): FaultResult => {
    const trace = { language: "tla", states: [], variables: [] } as const;
    return { fault, ...faultPlace({ kind: "postcondition", name }), step: undefined, trace };
  };
  const missed = neverTrue(machine).map(({ name, expr }) =>
    failure(unmet(`\`${name}\` is listed under \`_POSSIBLE\`, but is never true`, expr.span, []), name),
  );
  if (postconditions.length === 0) return { faults: missed };
  let initialBranches = 0;
  machine.initial({ state: () => ++initialBranches > 0, fault: () => true });
  const { states, initial, steps, depth } = counts;
  machine.effects.conclude({ states, initial, steps, depth, expanded: states - unexplored }, initialBranches);
  const evaluated = postconditions.map((each) => ({ name: each.name, ...refute(machine, each) }));
  return {
    faults: [...evaluated.flatMap(({ name, fault }) => (fault ? failure(fault, name) : [])), ...missed],
    postconditions: evaluated
      .filter(({ fault, isFalse }) => isFalse || fault === undefined)
      .map(({ name, isFalse }) => ({ name, status: isFalse ? "fails" : "holds" })),
  };
}

/** Returns the error in evaluating a condition, or its false part; undefined if it is true. */
function refute(
  { evaluator, effects }: Machine,
  { name, expr }: Named,
): { fault: Fault; isFalse: boolean } | undefined {
  const term = evaluator.term(expr);
  const truth = effects.live(() => resultOrFault(() => evaluator.truth(term)()));
  if (truth === true) return undefined;
  if (truth !== false) return { fault: truth, isFalse: false };
  const parts = partsOf(explainConjuncts(evaluator, [{ term, bindings: [] }]));
  const { span } = falsePartOf(evaluator, term).expr;
  return { fault: unmet(`\`${name}\` is false`, span, parts), isFalse: true };
}

function unmet(message: string, span: Span, parts: readonly Part[]): Fault {
  return { kind: "assert", message, span, parts, isUnmet: true };
}

function partsOf({ bindings, parts }: Explanation): readonly Part[] {
  return [...bindings.map(({ name, value }) => ({ text: name, value })), ...parts];
}
