import { isForced, isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Work } from "../../core/contracts/time-slices.js";
import type { LoweringProfile } from "../outcome/profile.js";
import { loweringBudget } from "./budget.js";
import { type MoveOptions, MovingSearch, type Run } from "./move.js";

/*
 * Interned code is cheap to write, so all but the shortest searches start with it. Unrolled code is faster, but only a
 * longer search repays it. To that attempt, the other two are one first search.
 */

export interface LoweringSearch<R> extends Work {
  readonly leader: R;
  /** See `MovingSearch`. */
  readonly isLeaderWaiting: boolean;
  readonly notLowered: string | undefined;
  readonly times: LoweringProfile;
  abandon(): void;
}

export function loweringSearch<S, R extends Run<S>>(
  first: () => R,
  given: Omit<MoveOptions<S, R>, "isForced">,
): LoweringSearch<R> {
  const isInterned = isForced("interning");
  const options = { ...given, isInterned, isForced: isInterned || isForced("lowering") };
  if (options.isForced || isSwitchedOff("interning")) return new MovingSearch(first, options);
  const inner = new MovingSearch(first, { ...given, isInterned: true, isForced: false });
  // Interned code that was saved early has not had its attempt to unroll.
  const { from } = given;
  if (from !== undefined && (1000 * from.seconds > loweringBudget.resumed || inner.times.code !== "interned"))
    return inner;
  const both: Run<S> = {
    get search() {
      return inner.leader.search;
    },
    advance: (pieces) => inner.advance(pieces),
    abandon: () => inner.abandon(),
  };
  const outer = new MovingSearch<S, Run<S>>(() => both, { ...options, from: undefined, inner });
  const isUnrolled = (): boolean => outer.leader !== both;
  return {
    advance: (pieces) => outer.advance(pieces),
    abandon: () => {
      inner.abandon();
      outer.abandon();
    },
    get leader() {
      return isUnrolled() ? (outer.leader as R) : inner.leader;
    },
    get isLeaderWaiting() {
      return outer.isLeaderWaiting || (!isUnrolled() && inner.isLeaderWaiting);
    },
    get notLowered() {
      return outer.notLowered && inner.notLowered && (inner.hasFailed ? inner : outer).notLowered;
    },
    get times() {
      return {
        ...(isUnrolled() ? outer : inner).times,
        lowering: outer.times.lowering + inner.times.lowering,
      };
    },
  };
}
