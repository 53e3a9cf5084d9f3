import type { Expr } from "../../core.js";
import type { Heap, Value } from "../../values/index.js";

export interface Enumerator {
  /** Replaces `forEach` for the set of a binder, or of `x' \in S`, whose text is `at`. */
  each(set: Value, at: Expr, visit: (element: Value) => boolean): boolean;
}

/** Only a proof sets one, before it compiles any code for the heap. */
export const enumerators = new WeakMap<Heap, Enumerator>();
