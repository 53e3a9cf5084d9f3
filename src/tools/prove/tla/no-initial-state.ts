import type { Spec } from "../../../tla/core.js";
import type { NoInitialState } from "../result.js";
import { Original } from "./guard/original.js";
import type { Translation } from "./translate/translation.js";
import { restateCondition } from "./wording.js";

/** Restates values without an initial state, and the condition that excludes them, in the terms of the module. */
export function restateValues(
  { values, assume }: NoInitialState,
  spec: Spec,
  translation: Translation,
): NoInitialState {
  const restated = values.map((constants) => {
    // Only the cut of `Nat` has no value.
    const read = (id: string) => constants.find(({ name }) => name === id)?.value ?? 0;
    return new Original(spec, translation, read).constants;
  });
  return { values: restated, assume: assume && restateCondition(assume, translation) };
}
