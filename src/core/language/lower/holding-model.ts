import type { ChosenModel } from "../../base/claims.js";
import type { Source } from "../../base/source.js";
import type { ModelDeclaration } from "../syntax/ast.js";
import { memoryChoiceOf } from "../syntax/memory.js";

/**
 * Finds the model to try after an expected failure. The best one checks the claims that fail, under the same `memory`:
 * a model with coarser steps may only hide the bug.
 */
export function findHoldingModel(
  chosen: ModelDeclaration,
  models: readonly ModelDeclaration[],
  source: Source,
): Pick<ChosenModel, "holding"> {
  if (!expectsFailure(chosen)) return {};
  const failing = claimsOf(chosen, "fails");
  const candidates = models.flatMap((model, at) => {
    // A model without expectations expects every claim to hold. But after the first, it is often an experiment.
    const expectsAll = at === 0 && model.expectations.length === 0;
    const holding = claimsOf(model, "holds");
    if (!expectsAll && (holding.length === 0 || expectsFailure(model))) return [];
    const omitted = expectsAll ? [] : failing.filter((claim) => !holding.includes(claim));
    const checksFailure = omitted.length < failing.length || expectsDeadlock(chosen);
    // The expected failure would refute this model too.
    if (checksFailure && settingsOf(model, source) === settingsOf(chosen, source)) return [];
    const level = memoryChoiceOf(model)?.level;
    const memoryDistance = level === memoryChoiceOf(chosen)?.level ? 0 : level === undefined ? 2 : 1;
    const distance = 3 * omitted.length + memoryDistance;
    return [{ holding: { name: model.name.text, omitted }, distance }];
  });
  const [best] = candidates.sort((one, other) => one.distance - other.distance);
  return best === undefined ? {} : { holding: best.holding };
}

function claimsOf({ expectations }: ModelDeclaration, kind: "holds" | "fails"): string[] {
  const claims = expectations.flatMap((each) => ("claims" in each && each.kind === kind ? each.claims : []));
  return claims.map(({ text }) => text);
}

function expectsDeadlock({ expectations }: ModelDeclaration): boolean {
  return expectations.some(({ kind }) => kind === "deadlock");
}

function expectsFailure(model: ModelDeclaration): boolean {
  return expectsDeadlock(model) || claimsOf(model, "fails").length > 0;
}

/** Models with equal settings have the same states. */
function settingsOf({ constants, memory = [] }: ModelDeclaration, source: Source): string {
  const values = constants.map(({ name, value }) => `${name.text} = ${source.slice(value.span)}`);
  return [...values, ...memory.map(({ span }) => source.slice(span))].sort().join("\n");
}
