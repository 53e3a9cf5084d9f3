import { present } from "../../../core/base/present.js";
import type { Trace } from "../../../core/contracts/result.js";
import { resultOrFault, type Truth } from "../../../core/contracts/transition-system.js";
import type { Expr } from "../../../core/model/ir.js";
import { hasPart } from "../../../core/model/visit.js";
import type { Runner } from "./runner.js";

/**
 * True if a check may have refuted a claim only because of a limit of the engine. A check reports an error in a step
 * that it takes. But it drops such a branch in `enabled`, in `taken`, and in an abstract spec.
 *
 * @param hasNoErrors true if a complete search has taken all steps of the spec without an error
 */
export function restsOnLimit(
  name: string,
  { states, loop, lassoSteps }: Trace,
  runner: Runner,
  hasNoErrors = false,
): boolean {
  const { model, engine } = runner;
  const claim = model.claims.findIndex((each) => each.name === name);
  const { kind, predicate } = present(model.claims[claim]);
  const [last, before] = [-1, -2].flatMap((at) => states.at(at) ?? []).map(({ values }) => engine.stateOf(values));
  // The check has taken the steps out of all states of a trace, except the last one of a trace that is from no lasso.
  if (last === undefined || loop !== undefined || lassoSteps !== undefined) return false;
  const mayHideError = (part: Expr): boolean => {
    if (part.kind === "enabled" && part.outcome !== undefined) return true;
    return !hasNoErrors && (part.kind === "enabled" || part.kind === "taken");
  };
  const mayDropBranch = predicate
    ? hasPart(predicate, model.definitions, mayHideError)
    : runner.mappingOf(claim)?.falseAssumption === undefined;
  if (!mayDropBranch) return false;
  if (kind !== "property") return runner.truthOf(claim, before, last) === undefined;

  const evaluateAtoms = (): Truth => {
    const property = engine.temporal().property(claim);
    for (const atom of property.atoms.keys()) {
      if (!property.isStep(atom)) property.truth(atom, last, undefined);
      else if (before !== undefined) property.truth(atom, before, last);
    }
    return true;
  };
  const { truth, isAtLimit } = runner.attempt(() => resultOrFault(evaluateAtoms));
  return isAtLimit || truth === undefined;
}
