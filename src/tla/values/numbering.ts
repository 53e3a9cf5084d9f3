import { cardinality, explicit } from "./enumerate.js";
import { functionOf } from "./functions.js";
import type { Heap } from "./heap.js";
import { operand } from "./lazy-sets.js";
import { FUNCTIONS, INTERVAL, PRODUCT, SUBSETS, TAG, type Value } from "./nodes.js";
import { fromInteger } from "./scalars.js";
import { elementAt, elementsOf, sortedSetOf } from "./sets.js";

/** Numbers the elements of a finite set from 0, in no particular order. Builds no interval, product or `SUBSET`. */
export function elementNumbered(h: Heap, set: Value, number: number): Value {
  const tag = h.header(set) & TAG;
  if (tag === INTERVAL) return fromInteger(h, operand(h, set, 0) + number);
  if (tag !== SUBSETS && tag !== FUNCTIONS && tag !== PRODUCT) return elementAt(h, explicit(h, set), number);
  const base = explicit(h, operand(h, set, 0));
  let rest = number;
  const takeDigit = (radix: number): number => {
    const digit = rest % radix;
    rest = (rest - digit) / radix;
    return digit;
  };
  const keys = elementsOf(h, base);
  if (tag === SUBSETS)
    return sortedSetOf(
      h,
      keys.filter(() => takeDigit(2) === 1),
    );
  const values = keys.map((_, at) => {
    const range = operand(h, set, tag === PRODUCT ? 1 + at : 1);
    return elementNumbered(h, range, takeDigit(cardinality(h, range)));
  });
  return functionOf(h, base, values);
}
