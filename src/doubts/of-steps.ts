import type { Doubt } from "../engine/remarks/doubt.js";
import type { Model } from "../steps/model.js";
import { atomicity } from "./atomicity/doubt.js";
import { joinedLocals } from "./atomicity/joined-locals.js";
import { busyWaits } from "./busy-waits/steps/doubt.js";
import { calls } from "./calls/doubt.js";
import { crashes } from "./crashes/doubt.js";
import { emptyClaims } from "./empty-claims/steps/doubt.js";
import { falseEnds } from "./false-ends/doubt.js";
import { forcedBranches } from "./forced-branches/doubt.js";
import { halfTicks } from "./half-ticks/doubt.js";
import { lateWaits } from "./late-waits/doubt.js";
import { memory } from "./memory/doubt.js";
import { mergedSums } from "./merged-sums/doubt.js";
import { sends } from "./sends/doubt.js";
import { uncheckedClaims } from "./unchecked-claims/steps/doubt.js";
import { unrelatedNames } from "./unrelated-names/doubt.js";
import { unseenChanges } from "./unseen-changes/doubt.js";
import { untakenCode, untakenSteps } from "./untaken-steps/steps/doubt.js";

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
