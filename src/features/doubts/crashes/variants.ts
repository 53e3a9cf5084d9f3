import type { CrashRepair } from "../../../core/contracts/crash-caveat.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { CrashCaveatCode } from "../../../core/contracts/remarks/caveat.js";
import type { ClaimResult, TraceStep } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { withoutCrash } from "../../../core/model/crashes.js";
import { withBodies } from "../../../core/model/steps.js";
import { withEndOfCrashes } from "../../shared/doubts/steps/end-of-crashes.js";
import { withCrashAtDone } from "./crash-at-done.js";
import { stopCrashesRepair } from "./repairs.js";

/** A model with other rules for crashes, and with the claims and the text of the original. */
export interface CrashVariant {
  readonly model: Outline;
  /** The claims that must not be checked in it, and the reason as a clause. */
  readonly excluded?: { readonly claims: readonly string[]; readonly reason: string };
  /** Removes from a failure the parts that the text does not have. */
  restate?(claim: ClaimResult): ClaimResult;
  /** @param steps those of all counterexamples */
  repair?(steps: readonly TraceStep[]): CrashRepair;
}

/** For a model with crashes, returns one in which the claims with such a caveat fail; undefined if none can. */
export function crashVariant(model: Model, kind: CrashCaveatCode): CrashVariant | undefined {
  switch (kind) {
    case "crash at done":
      return withCrashAtDone(model);
    case "possible only by crash":
      return { ...withEndOfCrashes(model), repair: () => stopCrashesRepair(model) };
    case "reachable only by crash":
      return { model: withBodies(model, withoutCrash) };
  }
}
