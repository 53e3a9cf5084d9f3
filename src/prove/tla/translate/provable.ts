import { unlessThrown } from "../../../base/unless-thrown.js";
import type { Outline } from "../../../engine/outline.js";
import type { Spec } from "../../../tla/core.js";
import { TrialTooLong } from "./draft.js";
import { translate } from "./translate.js";
import { type Translation, Untranslatable } from "./translation.js";

/** A whole translation can take ten seconds. Most refusals come in its first round. */
const MAX_WORK = 10_000;

/** Returns undefined if `prove` cannot translate the steps of a TLA+ model, and "stopped" if the trial cannot tell. */
export function translateIfPossible(model: Outline, claims: readonly string[]): Translation | "stopped" | undefined {
  const { spec } = model as Outline & { readonly spec: Spec };
  try {
    return unlessThrown([Untranslatable], () => translate(spec, { claims, maxWork: MAX_WORK }));
  } catch (error) {
    if (error instanceof TrialTooLong) return "stopped";
    throw error;
  }
}
