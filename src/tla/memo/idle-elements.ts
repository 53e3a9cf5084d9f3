import { elementAt, explicitDomain, type Heap, sizeOf, UNSET, type Value, valueAt } from "../values/index.js";
import { type Probe, ProbeKind } from "./probes.js";

/*
 * The elements for which the body of one `\E` has no successor after a single read. Most messages of a bag are such:
 * their count is 0, their type is another, or their term is old. A loop passes them without a walk.
 *
 * A direct-mapped entry is an element, a bit for each small count in the bag that disables the body, and the index and
 * a value of another variable that does. Raft takes 12 % longer without.
 */

const BITS = 9;
const COUNTS = 1;
const VARIABLE = 2;
const VALUE = 3;

export class IdleElements {
  readonly #entries = new Int32Array(4 << BITS);
  /** The index of the variable that has the counts, or -1. */
  #bag = -1;

  constructor(
    readonly heap: Heap,
    readonly now: Int32Array,
  ) {}

  /** Returns the first index from `from` on whose element may have a successor, or the size of the set. */
  skip(set: Value, from: number): number {
    const { heap, now } = this;
    const entries = this.#entries;
    const bag = this.#bag < 0 ? UNSET : (now[this.#bag] as Value);
    const hasCounts = explicitDomain(heap, bag) === set;
    let at = from;
    for (const size = sizeOf(heap, set); at < size; at++) {
      const element = elementAt(heap, set, at);
      const entry = entryOf(element);
      if (entries[entry] !== element) break;
      if (hasCounts && ((entries[entry + COUNTS] as number) & bitOf(valueAt(heap, bag, at))) !== 0) continue;
      if (now[entries[entry + VARIABLE] as number] !== entries[entry + VALUE]) break;
    }
    return at;
  }

  /** Notes that a probe, which was just answered, has alone disabled the body. */
  add(element: Value, { source, index, kind, key, parent, value }: Probe): void {
    if (source !== this.now) return;
    const entries = this.#entries;
    const entry = entryOf(element);
    if (entries[entry] !== element) {
      entries[entry] = element;
      entries[entry + COUNTS] = 0;
    }
    entries[entry + VARIABLE] = index;
    entries[entry + VALUE] = source[index] as Value;
    if (kind !== ProbeKind.key || key !== element || parent?.kind !== ProbeKind.variable) return;
    if (this.#bag < 0) this.#bag = index;
    if (this.#bag === index) entries[entry + COUNTS] = (entries[entry + COUNTS] as number) | bitOf(value);
  }
}

function entryOf(element: Value): number {
  return (Math.imul(element, 0x9e37_79b1) >>> (32 - BITS)) << 2;
}

/** Returns a bit for each id below 32, which includes the counts up to 15, and 0 for others. */
function bitOf(count: Value): number {
  return count >> 5 === 0 ? 1 << count : 0;
}
