import { FAULT } from "../../speed/abi/abi.js";
import { isSameAt, sizeAt } from "../../speed/search/words.js";
import { isOfState } from "./events.js";
import type { Expander, Happening, Receiver } from "./expander.js";
import type { ClusterEvent, Place, SearchFiles } from "./files.js";
import { originOf, readBatch, type StoredBatch } from "./new-files.js";
import { StoreError } from "./store.js";

const HEAP_BYTES = 1 << 26;

/** Finds the first branch that leads to a state. */
class Finder implements Receiver {
  found: { readonly index: number; readonly branch: number } | undefined;
  /** The index of the first state that is loaded. */
  first = 0;

  constructor(readonly wanted: Int32Array) {}

  successor(words: Int32Array, at: number, size: number, index: number, branch: number): void {
    if (size === this.wanted.length && isSameAt(words, at, this.wanted, 0, size))
      this.found ??= { index: this.first + index, branch };
  }

  happened(): void {}

  get isFull(): boolean {
    return this.found !== undefined;
  }
}

/** Leaves out the number of an error's location, which another release may choose differently. */
function textOf(happening: Happening): string {
  return JSON.stringify({ ...happening, location: 0, truth: "truth" in happening && Math.min(happening.truth, FAULT) });
}

/** Finds shortest paths. Each step back expands the batch again that has sent the state. */
export class Tracer {
  /** The paths so far, by the places of their states. */
  readonly #known = new Map<string, readonly number[]>();

  constructor(
    readonly files: SearchFiles,
    readonly expander: Expander,
  ) {}

  /**
   * Returns the branches that lead to a state.
   *
   * @throws StoreError
   */
  async pathTo(target: Place): Promise<readonly number[]> {
    const steps: { readonly key: string; readonly branch: number }[] = [];
    let place = target;
    let batch: StoredBatch | undefined;
    const keyOf = (): string => `${place.level} ${place.batch} ${place.index}`;
    while (place.level > 0 && !this.#known.has(keyOf())) {
      batch ??= await readBatch(this.files, place.level, place.batch);
      const wanted = this.#statesOf(batch, place.index, 1);
      const origin = originOf(batch, place.index);
      batch = place.level === 1 ? undefined : await readBatch(this.files, place.level - 1, origin);
      const { index, branch } = this.#find(wanted, batch);
      steps.push({ key: keyOf(), branch });
      place = { level: place.level - 1, batch: origin, index };
    }
    const path = [...(this.#known.get(keyOf()) ?? [])];
    for (const { key, branch } of steps.reverse()) {
      path.push(branch);
      if ((path.length & 15) === 0 && path.length < 4096) this.#known.set(key, [...path]);
    }
    return path;
  }

  /**
   * Evaluates the state of an event again. If a manifest was lost and written anew, a place may have another state.
   *
   * @throws StoreError
   */
  async confirm({ happening, place }: ClusterEvent): Promise<void> {
    const wanted = textOf(happening);
    const receiver = {
      isFull: false,
      successor: (): void => {},
      happened: (found: Happening): void => {
        receiver.isFull ||= textOf(found) === wanted;
      },
    };
    const batch = place.level === 0 ? undefined : await readBatch(this.files, place.level, place.batch);
    this.expander.begin(receiver, [], false);
    if (batch === undefined) this.expander.initial(0);
    else this.#search(this.#statesOf(batch, place.index, 1), 1, !isOfState({ happening, place }));
    if (!receiver.isFull) throw new StoreError("a stored result does not follow from its state");
  }

  #statesOf({ states, count: all }: StoredBatch, index: number, count: number): Int32Array {
    const skip = (start: number, skipped: number): number => {
      let at = start;
      for (let left = skipped; left > 0; left--) at += sizeAt(states, at, this.expander.width);
      return at;
    };
    if (index >= all) throw misplaced();
    const start = skip(0, index);
    return states.subarray(start, skip(start, count));
  }

  /** @param batch undefined for the initial states */
  #find(wanted: Int32Array, batch: StoredBatch | undefined): NonNullable<Finder["found"]> {
    const { expander } = this;
    const { invariants, reachables, stepInvariants } = expander.model;
    const finder = new Finder(wanted);
    expander.begin(finder, [...Array(invariants + reachables + stepInvariants).keys()], false);
    if (batch === undefined) expander.initial(0);
    // The release that has written the batch may have had room for more states.
    while (batch !== undefined && finder.found === undefined && finder.first < batch.count) {
      const count = Math.min(expander.code.plan.batch, batch.count - finder.first);
      this.#search(this.#statesOf(batch, finder.first, count), count, true);
      finder.first += count;
    }
    if (finder.found === undefined) throw misplaced();
    return finder.found;
  }

  #search(states: Int32Array, count: number, isExpanded: boolean): void {
    this.expander.load(states, count, HEAP_BYTES);
    this.expander.search(0, count, isExpanded, { inside: 0, steps: 0, outside: [] });
  }
}

function misplaced(): StoreError {
  return new StoreError("a stored state does not follow from the states before it");
}
