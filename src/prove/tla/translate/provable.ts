import { unlessThrown } from "../../../base/unless-thrown.js";
import type { Outline } from "../../../engine/outline.js";
import type { Spec } from "../../../tla/core.js";
import { translate } from "./translate.js";
import { Untranslatable } from "./translation.js";

/** Returns those of the invariants of a TLA+ model that `prove` can translate, together with the steps. */
export function listTranslatable(model: Outline, claims: readonly string[]): readonly string[] {
  const { spec } = model as Outline & { readonly spec: Spec };
  const refused = unlessThrown([Untranslatable], () => translate(spec, { claims }))?.refusedClaims;
  return refused === undefined ? [] : claims.filter((claim) => !refused.some(({ name }) => name === claim));
}
