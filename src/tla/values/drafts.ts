import { functionOf } from "./functions.js";
import type { Heap } from "./heap.js";
import { BODY, FUNCTION, HAS_LAZY, nodeAt, TAG, UNSET, type Value } from "./nodes.js";
import { merge, sizeOf, sortedSetOf } from "./sets.js";

/* Changes of a function in linear time. Only the last result is interned. */

/** The value for a key that both functions have. */
export const Overlap = { keep: 0, replace: 1, add: 2 } as const;
export type Overlap = (typeof Overlap)[keyof typeof Overlap];

/** The id of a count whose double is still a small integer. */
const MAX_COUNT = 1 << 29;

/** True for an explicit function that contains nothing lazy. A draft takes no others. */
export function isPlainFunction(h: Heap, value: Value): boolean {
  return (h.header(value) & (TAG | HAS_LAZY)) === FUNCTION;
}

/** True for a plain function whose values are small positive integers. */
export function isPlainBag(h: Heap, value: Value): boolean {
  if (!isPlainFunction(h, value)) return false;
  const { words } = h;
  for (let at = nodeAt(value) + BODY + 1, end = at + sizeOf(h, value) - 1; at < end; at++) {
    const count = words[at] as Value;
    if ((count & 1) === 0 || count <= 1 || count > MAX_COUNT) return false;
  }
  return true;
}

/** No code of a spec may run between `load` and `finish`. */
export class Draft {
  domain: Value = UNSET;
  /** In the order of the domain. Further items mean nothing. */
  readonly values: Value[] = [];

  load(h: Heap, f: Value): this {
    const { words } = h;
    const { values } = this;
    const start = nodeAt(f) + BODY;
    this.domain = words[start] as Value;
    for (let at = 0, size = sizeOf(h, f) - 1; at < size; at++) values[at] = words[start + 1 + at] as Value;
    return this;
  }

  /** Adds the keys of a function. `add` needs two plain bags. */
  join(h: Heap, f: Value, overlap: Overlap): this {
    const { domain, values } = this;
    const keys = h.word(nodeAt(f) + BODY);
    const all = overlap === Overlap.replace ? merge(h, keys, domain) : merge(h, domain, keys);
    const { words } = h;
    const size = sizeOf(h, all);
    while (values.length < size) values.push(UNSET);
    let own = sizeOf(h, domain) - 1;
    for (let at = size - 1, other = sizeOf(h, keys) - 1; other >= 0; at--) {
      const key = words[nodeAt(all) + BODY + at];
      const old = own >= 0 && words[nodeAt(domain) + BODY + own] === key ? (values[own--] as Value) : UNSET;
      const given =
        words[nodeAt(keys) + BODY + other] === key ? (words[nodeAt(f) + BODY + 1 + other--] as Value) : UNSET;
      if (old === UNSET || given === UNSET) values[at] = old | given;
      else values[at] = overlap === Overlap.add ? old + given - 1 : overlap === Overlap.keep ? old : given;
    }
    this.domain = all;
    return this;
  }

  /** Removes the keys whose value is `UNSET`. */
  prune(h: Heap): this {
    const { domain, values } = this;
    const keys: Value[] = [];
    for (let at = 0, size = sizeOf(h, domain); at < size; at++) {
      if (values[at] === UNSET) continue;
      values[keys.length] = values[at] as Value;
      keys.push(h.word(nodeAt(domain) + BODY + at));
    }
    if (keys.length < sizeOf(h, domain)) this.domain = sortedSetOf(h, keys);
    return this;
  }

  finish(h: Heap): Value {
    return functionOf(h, this.domain, this.values);
  }
}
