import { unlessThrown } from "../../../base/unless-thrown.js";
import type { Outline } from "../../../engine/outline.js";
import type { Spec } from "../../../tla/core.js";
import { translate } from "./translate.js";
import { type Translation, Untranslatable } from "./translation.js";

/** Returns undefined if `prove` cannot translate the steps of a TLA+ model. */
export function translateIfPossible(model: Outline, claims: readonly string[]): Translation | undefined {
  const { spec } = model as Outline & { readonly spec: Spec };
  return unlessThrown([Untranslatable], () => translate(spec, { claims }));
}
