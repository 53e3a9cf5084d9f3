import type { Value } from "../../values/index.js";
import type { AsymmetryWatch } from "../asymmetry.js";
import { withoutError } from "../context.js";

/** Nested folds multiply their repetitions. Beyond this product, the images of the state are cheaper. */
const MAX_REPEATS = 20_000;

/** False also if the test has an error. */
export function succeeds(test: () => boolean): boolean {
  return withoutError(test) ?? false;
}

/** Like `succeeds`, for a test that repeats an evaluation this many times. False if these are too many. */
export function repeated(watch: AsymmetryWatch, times: number, test: () => boolean): boolean {
  const { repeats } = watch;
  if (repeats > 1 && repeats * times > MAX_REPEATS) return false;
  watch.repeats *= times;
  try {
    return succeeds(test);
  } finally {
    watch.repeats = repeats;
  }
}

/** True if the test succeeds for each other order that an image of the state gives to a storable set. */
export function inOtherOrders(watch: AsymmetryWatch, set: Value, test: (order: readonly Value[]) => boolean): boolean {
  return succeeds(() => {
    const orders = watch.otherOrders(set);
    return repeated(watch, orders.length, () => orders.every(test));
  });
}
