import type { Doubt } from "../../../core/contracts/remarks/doubt.js";
import type { Model } from "../../../core/language/model.js";
import { busyWaits } from "../../doubts/busy-waits/steps/doubt.js";
import { calls } from "../../doubts/calls/doubt.js";
import { crashes } from "../../doubts/crashes/doubt.js";
import { emptyClaims } from "../../doubts/empty-claims/steps/doubt.js";
import { falseEnds } from "../../doubts/false-ends/doubt.js";
import { forcedBranches } from "../../doubts/forced-branches/doubt.js";
import { lateWaits } from "../../doubts/late-waits/doubt.js";
import { mergedSums } from "../../doubts/merged-sums/doubt.js";
import { sends } from "../../doubts/sends/doubt.js";
import { uncheckedClaims } from "../../doubts/unchecked-claims/steps/doubt.js";
import { unrelatedNames } from "../../doubts/unrelated-names/doubt.js";
import { unseenChanges } from "../../doubts/unseen-changes/doubt.js";
import { untakenCode, untakenSteps } from "../../doubts/untaken-steps/steps/doubt.js";
import { atomicity } from "../../memory/atomicity/doubt.js";
import { joinedLocals } from "../../memory/atomicity/joined-locals.js";
import { memory } from "../../memory/doubt/doubt.js";
import { halfTicks } from "../../time/half-ticks/doubt.js";

/** The doubts of a `.steps` spec, in the order of their remarks and searches. See docs/internals/doubts.md. */
export const STEPS_DOUBTS: readonly Doubt<Model>[] = [
  untakenSteps,
  emptyClaims,
  unrelatedNames,
  untakenCode,
  mergedSums,
  uncheckedClaims,
  sends,
  memory,
  halfTicks,
  forcedBranches,
  calls,
  lateWaits,
  crashes,
  unseenChanges,
  falseEnds,
  busyWaits,
  atomicity,
  joinedLocals,
];
