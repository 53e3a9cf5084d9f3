/*
 * What the searches for hangs hand to their judge (check/hangs/). For example, `{ states: [a, b, c, b], start: 1 }`
 * goes from `a` to `b`, and then through `c` and `b` for ever. `{ states: [a, b], start: 1 }` stops in `b`.
 */

/** A behaviour of real states, which may be a hang. */
export interface RealLoop<S> {
  /** From an initial state on. The last one is where the loop ends, and counts as the state `start`. */
  readonly states: readonly S[];
  /** If this is the last index, the behaviour stops there. */
  readonly start: number;
}

export interface LoopSource<S> {
  /** The properties for which its loops count. */
  readonly claims: readonly number[];
  /**
   * Offers loops for about a tenth of a second, or until `offer` returns true. Returns its work in the unit of
   * agenda/work.ts, or 0 if it has nothing to try at present.
   */
  seek(offer: (loop: RealLoop<S>) => boolean): number;
  /**
   * Returns the loop if the steps from `start` to the last state can repeat for ever, although these two states differ.
   * Shortening asks this for each earlier state of each trial.
   */
  close?(states: readonly S[], start: number): RealLoop<S> | undefined;
}
