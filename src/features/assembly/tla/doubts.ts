import type { Doubt } from "../../../core/contracts/remarks/doubt.js";
import type { TlaModel } from "../../../tla/engine/model.js";
import type { SpecVariant } from "../../../tla/hosted.js";
import { busyWaits, withBusyWaitGoal } from "../../doubts/busy-waits/tla/doubt.js";
import { emptyClaims } from "../../doubts/empty-claims/tla/doubt.js";
import { samples } from "../../doubts/samples/tla/doubt.js";
import { swallowedDisjuncts } from "../../doubts/swallowed-disjuncts/tla/doubt.js";
import { uncheckedClaims } from "../../doubts/unchecked-claims/tla/doubt.js";
import { untakenCode, untakenSteps } from "../../doubts/untaken-steps/tla/doubt.js";

/** The doubts of a TLA+ model, in the order of their remarks and searches. See docs/internals/doubts.md. */
export const TLA_DOUBTS: readonly Doubt<TlaModel>[] = [
  uncheckedClaims,
  samples,
  swallowedDisjuncts,
  untakenSteps,
  emptyClaims,
  untakenCode,
  busyWaits,
];

export const SPEC_VARIANTS: readonly SpecVariant[] = [withBusyWaitGoal];
