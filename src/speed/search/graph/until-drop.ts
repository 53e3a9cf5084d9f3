import type { GraphValues } from "../packed/graph-values.js";
import type { LoadedCode } from "../packed/retained-states.js";
import type { Instance, Loadable } from "../runtime/instance.js";

/** Holds something that a drop of the values makes invalid, and creates it again when it is next needed. */
export class UntilDrop<T> {
  readonly #values: GraphValues | undefined;
  readonly #create: () => T;
  #item: T | undefined;

  constructor(values: GraphValues | undefined, create: () => T) {
    this.#values = values;
    this.#create = create;
    this.renew();
  }

  get current(): T {
    return this.#item ?? this.renew();
  }

  /** Undefined if it was not needed since the last drop. */
  get existing(): T | undefined {
    return this.#item;
  }

  renew(): T {
    this.#item = this.#create();
    this.#values?.heap.onNextClear(() => {
      this.#item = undefined;
    });
    return this.#item;
  }
}

/** Returns a function that writes code only for a new address. After a drop, the address is usually the same. */
export function writtenOnce<C>(write: (base: number, maxPages: number | undefined) => C): typeof write {
  let last: { readonly base: number; readonly code: C } | undefined;
  return (base, maxPages) => {
    if (last?.base !== base) last = { base, code: write(base, maxPages) };
    return last.code;
  };
}

/** The most bytes of values that code keeps in a heap of its own. */
export const ownHeap = { maxBytes: 1 << 22 };

/** True if code has a heap of its own that should be emptied. No state refers to such a heap. */
export function hasCrowdedHeap({ heapEnd }: Instance, { code, isSeparate }: LoadedCode<Loadable>): boolean {
  return isSeparate && heapEnd - code.end > ownHeap.maxBytes;
}
