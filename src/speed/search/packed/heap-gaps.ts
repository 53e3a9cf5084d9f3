import type { Count } from "../../../core/contracts/datum.js";
import { addressAfter, type Instance, type Loadable } from "../runtime/instance.js";

export type AddressRange = readonly [start: Count, end: Count];

/**
 * The parts of a heap that hold no interned values. Code that is loaded after the search has begun has its memory
 * there. A checkpoint leaves the gaps out, and the search that resumes it loads its code into them again.
 */
export class HeapGaps {
  readonly #instance: Instance;
  #all: AddressRange[] = [];
  /** The parts that no code has used, so that they are all 0. */
  #free: AddressRange[] = [];

  constructor(instance: Instance) {
    this.#instance = instance;
  }

  /** In ascending order. */
  get all(): readonly AddressRange[] {
    return [...this.#all];
  }

  restore(gaps: readonly AddressRange[]): void {
    this.#all = [...gaps];
    this.#free = [...gaps];
  }

  /**
   * Writes code for the address of a free gap, or of a new one. No other thread may use the heap.
   *
   * @throws RangeError if there is no memory
   */
  load<T extends Loadable>(write: (base: number) => T): T {
    const { heapEnd } = this.#instance;
    const code = write(addressAfter(heapEnd));
    const bytes = endOf(code) - addressAfter(heapEnd);
    for (const [at, [start, end]] of this.#free.entries()) {
      const moved = addressAfter(start) + bytes <= end ? write(addressAfter(start)) : undefined;
      if (moved === undefined || endOf(moved) > end) continue;
      this.#free[at] = [endOf(moved), end];
      return moved;
    }
    if (!this.#instance.extendHeap(endOf(code))) throw new RangeError("no memory for more compiled code");
    this.#all.push([heapEnd, endOf(code)]);
    return code;
  }
}

function endOf({ end }: Loadable): number {
  return addressAfter(end + 64);
}

/** Returns the parts of a range before, between and after its gaps. */
export function withoutGaps([start, end]: AddressRange, gaps: readonly AddressRange[] = []): readonly AddressRange[] {
  return [start, ...gaps.map(([, after]) => after)].map((from, at) => [from, gaps[at]?.[0] ?? end]);
}
