import type { Bounds, Dimension } from "../../base/bounds.js";

/** A dimension rises faster while a rise multiplies the states by less than this, and slower after a leap. */
const GROWTH = 1.4;
/** What a rise counts at least, so that all dimensions get their turns. */
const TOLL = 0.1;
/** The sizes of smaller rungs say nothing about the next one, until a bound has room for a broadcast. */
const MIN_STATES = 60;
const MAX_BROADCAST = 8;

/** Chooses the next rung. It raises one dimension that has cut a state: that which has caused the least growth. */
export class RisingBounds {
  readonly #growth = new Map<Dimension, number>();
  readonly #strides = new Map<Dimension, number>();
  #last: { readonly raised: Dimension; readonly states: number } | undefined;

  constructor(public bounds: Bounds) {}

  /** `states`: those of the present rung. `cutting` is not empty. */
  raise(cutting: readonly Dimension[], states: number): void {
    if (this.#last !== undefined) this.#learn(this.#last.raised, states / Math.max(1, this.#last.states), states);
    const growthOf = (dimension: Dimension): number => this.#growth.get(dimension) ?? 0;
    const raised = cutting.reduce((one, other) => (growthOf(other) < growthOf(one) ? other : one));
    this.bounds = { ...this.bounds, [raised]: (this.bounds[raised] ?? 0) + (this.#strides.get(raised) ?? 1) };
    this.#last = { raised, states };
  }

  #learn(raised: Dimension, factor: number, states: number): void {
    this.#growth.set(raised, (this.#growth.get(raised) ?? 0) + Math.log(Math.max(1, factor)) + TOLL);
    const stride = this.#strides.get(raised) ?? 1;
    const isTelling = states > MIN_STATES || (this.bounds[raised] ?? 0) > MAX_BROADCAST;
    if (factor < GROWTH && isTelling) this.#strides.set(raised, 2 * stride);
    else if (factor > GROWTH ** 4) this.#strides.set(raised, Math.ceil(stride / 2));
  }
}
