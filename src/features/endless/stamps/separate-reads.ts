import type { StampRefusal } from "../../../core/contracts/language.js";
import type { Model } from "../../../core/language/model.js";
import type { Recipe } from "./rule.js";
import { type Stamps, stampVariant } from "./stamps.js";

/**
 * Like `stampVariant`. The logs of `memory` store all reads of one type alike, which would join unrelated numbers in
 * one family. Checkpoints depend on that layout, so only the variant gets another.
 */
export function separatedStampVariant(
  model: Model,
  selected: readonly number[],
  recipe?: Recipe,
  effort?: number,
): Stamps | StampRefusal | undefined {
  const joined = stampVariant(model, selected, recipe, effort);
  if (joined === undefined || (joined.variables.length === 1 && "model" in joined)) return joined;
  const separate = model.language.stages.memory?.withSeparateReads(model);
  if (separate === undefined) return joined;
  const variant = stampVariant(separate, selected, recipe, effort);
  if (variant === undefined || !("model" in variant)) return variant;
  const constraints = model.constraints.filter(({ name }) =>
    variant.real.constraints.some((each) => each.name === name),
  );
  return { ...variant, real: variant.real === separate ? model : { ...model, constraints } };
}
