import type { Span } from "../../../core/base/source.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { ClaimResult } from "../../../core/contracts/result.js";

/** A model with the steps of the original. A deadlock of busy waits breaks its one claim, an `always possible`. */
export interface BusyWaitVariant {
  readonly model: Outline;
  /** False if only other stuttering steps could hide a deadlock. */
  readonly hasWaitLoop: boolean;
  /** The wait loops whose exit has a test, and that do not block in `receive`. */
  readonly loops: readonly WaitLoop[];
  /**
   * With `counts`, the changes of statistics and of unshared globals do not end a stall. With `exits`, only leaving a
   * loop does, so a failure may be the work of that loop.
   */
  readonly purpose?: "counts" | "exits" | undefined;
  /** True if each deadlock of busy waits leads to a state that has no successor but itself. */
  readonly needsStandstill: boolean;
  /** True if the loops may idle on purpose, and the language has no `done when` to say so. */
  readonly mayIdle?: boolean;
  /** A second claim of the model. Unless it holds too, the first one does not rule out a deadlock. */
  readonly premise?: string | undefined;
  /** The variant for further loops, which is searched if this one shows no deadlock. */
  readonly next?: BusyWaitVariant | undefined;
}

export interface WaitLoop {
  readonly process: string;
  /** Its first label, and the place of that. */
  readonly label: string;
  readonly span: Span;
  /** The names of its transitions. */
  readonly steps: readonly string[];
  /** Declares that each process eventually leaves the loop. */
  readonly property: { readonly name: string; readonly text: string };
}

/** What the question needs from a language. */
export interface BusyWaitAnalysis<M extends Outline = Outline> {
  /** Returns undefined if the text rules out a deadlock of busy waits. */
  variantOf(model: M): BusyWaitVariant | undefined;
  /** For a model with crashes, returns one in which they may end. `restate` hides that change in a failure. */
  withEndOfCrashes?(model: M): { readonly model: Outline; restate(claim: ClaimResult): ClaimResult };
}

/** In an `endless` model, no search can show that its loops end. A `renumbered` one has traces that may be false. */
export type ModelKind = "real" | "endless" | "renumbered";
