import type { Outline } from "../../../engine/outline.js";
import type { Spec } from "../../../tla/core.js";
import { translate } from "./translate.js";
import { Untranslatable } from "./translation.js";

/** Returns those of the invariants of a TLA+ model that `prove` can translate, together with the steps. */
export function listTranslatable(model: Outline, claims: readonly string[]): readonly string[] {
  try {
    const { refusedClaims } = translate((model as Outline & { readonly spec: Spec }).spec, { claims });
    return claims.filter((claim) => !refusedClaims.some(({ name }) => name === claim));
  } catch (error) {
    if (error instanceof Untranslatable) return [];
    throw error;
  }
}
