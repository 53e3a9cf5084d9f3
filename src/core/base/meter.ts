/*
 * Counts the work of the evaluator of TLA+ in this thread: passes of loops, recursive calls, and the values that it
 * builds. A unit takes about 0.1 µs. Callers use the difference over a piece of synchronous work.
 */

export const meter = { spent: 0, limit: Number.POSITIVE_INFINITY };

/** Compiled walks recover from a `RangeError`. */
export class OutOfWork extends RangeError {}

/** Counts one unit. The caller must be at a place where an evaluation can end with an error. */
export function spendUnit(): void {
  if (++meter.spent > meter.limit) throw new OutOfWork();
}

/** Runs synchronous work. Evaluations in it throw `OutOfWork` after this many units. */
export function withinUnits<T>(units: number, work: () => T): T {
  const outer = meter.limit;
  meter.limit = Math.min(outer, meter.spent + units);
  try {
    return work();
  } finally {
    meter.limit = outer;
  }
}
