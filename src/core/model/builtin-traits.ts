import type { Builtin } from "./expressions.js";

interface BuiltinTraits {
  /** True if it fails only if an argument does. */
  readonly isTotal: boolean;
  /** False if permuting symmetric values in the arguments permutes the result in the same way. */
  readonly mayShowOrder: boolean;
  /** True if estimates of cost count it as a loop. */
  readonly isLoop: boolean;
}

export const BUILTIN_TRAITS: Readonly<Record<Builtin, BuiltinTraits>> = {
  size: { isTotal: true, mayShowOrder: false, isLoop: false },
  len: { isTotal: true, mayShowOrder: false, isLoop: false },
  min: { isTotal: false, mayShowOrder: true, isLoop: false },
  max: { isTotal: false, mayShowOrder: true, isLoop: false },
  least: { isTotal: true, mayShowOrder: true, isLoop: false },
  greatest: { isTotal: true, mayShowOrder: true, isLoop: false },
  sum: { isTotal: false, mayShowOrder: true, isLoop: true },
  head: { isTotal: false, mayShowOrder: false, isLoop: false },
  tail: { isTotal: false, mayShowOrder: false, isLoop: false },
  last: { isTotal: false, mayShowOrder: false, isLoop: false },
  append: { isTotal: true, mayShowOrder: false, isLoop: false },
  slice: { isTotal: false, mayShowOrder: false, isLoop: false },
  range: { isTotal: true, mayShowOrder: false, isLoop: false },
  domain: { isTotal: true, mayShowOrder: false, isLoop: false },
  powerset: { isTotal: false, mayShowOrder: false, isLoop: true },
};
