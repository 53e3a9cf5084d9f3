import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult, ClaimResult } from "../../core/contracts/result.js";
import { type TemporalSemantics, TooManyCases } from "../../core/contracts/temporal.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import { claimOf } from "../../core/verdict/claim-outcome.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { languageOf } from "../../speed/language.js";
import { tryAutomata } from "../liveness/assumptions.js";
import { AutomatonTooLarge } from "../liveness/buchi.js";
import type { InternalOptions } from "../options.js";

/*
 * The properties of which the formula alone shows that no search can make them hold. A check names them before its
 * first search, and goes on for the other claims. A complete search meets the same limits in `checkProperty`.
 */

const FEWER_CASES =
  "Write the property for a few constant values: `forall id in 1..3: id in sent ~> id in seen` in place of a large " +
  "set, or `forall c in 0..3: n == c ~> n > c` in place of a remembered value. A bug that needs another value then " +
  "stays hidden.";

const FEWER_OPERATORS =
  "Give the property fewer temporal operators, for example by smaller sets in its quantifiers. " +
  "A bug that needs larger sets then stays hidden.";

/** Only TLA+ limits the automaton, and its compiler refuses a formula with too many cases. */
export function adviseOnUncheckable(model: Outline): string {
  return languageOf(model).evaluating ? FEWER_OPERATORS : FEWER_CASES;
}

/** Announces each such property. Returns a function that marks them in a result whose search was cut off. */
export function refuseUncheckable(model: Outline, options: InternalOptions): (result: CheckResult) => CheckResult {
  const properties = selectClaims(model, options.claims).filter((claim) => claimOf(claim, model).kind === "property");
  if (properties.length === 0) return (result) => result;
  const semantics = languageOf(model).engine(model, []).temporal();
  const reasons = new Map<string, string>();
  for (const claim of properties) {
    const reason = findLimit(claim, semantics);
    if (reason === undefined) continue;
    const { name } = claimOf(claim, model);
    reasons.set(name, reason);
    options.onRefusal?.(`${name} cannot be checked: ${reason}. The search goes on for the other claims.`);
  }
  if (reasons.size > 0) options.onRefusal?.(adviseOnUncheckable(model));
  const mark = (claim: ClaimResult): ClaimResult => {
    const reason = claim.kind === "property" && claim.status === "undecided" ? reasons.get(claim.name) : undefined;
    return reason === undefined ? claim : { ...claim, status: "not checked yet", reason };
  };
  return (result) => ({ ...result, claims: result.claims.map(mark) });
}

function findLimit<S>(claim: number, semantics: TemporalSemantics<S>): string | undefined {
  try {
    const { conjuncts, formulas, assumptions } = semantics.property(claim);
    if (assumptions !== undefined) for (const { formula } of conjuncts) tryAutomata(formula, formulas);
  } catch (error) {
    if (error instanceof TooManyCases || error instanceof AutomatonTooLarge) return error.message;
    // The search reports that error with a trace.
    if (!(error instanceof EvaluationFault)) throw error;
  }
  return undefined;
}
