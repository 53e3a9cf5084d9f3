import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import { type NativeContext, nativeOf } from "../library/index.js";
import {
  Draft,
  difference,
  elementAt,
  force,
  fromInteger,
  type Heap,
  indexIn,
  indexOfKey,
  isExplicit,
  isPlainFunction,
  isStorable,
  kindOf,
  Overlap,
  replaceAt,
  sizeOf,
  TRUE,
  tupleLength,
  tupleOf,
  UNSET,
  union,
  type Value,
  ValueError,
  valueAt,
} from "../values/index.js";
import type { Memo } from "./memo.js";
import { type Probe, ProbeKind } from "./probes.js";

/*
 * A patch says how an action changes a variable, without reading the rest of it. It is `NO_CHANGE`, or the tuple of an
 * earlier patch, an operation, its operand and, for `replace`, a path. Any part of a patched value follows from the
 * patch and the same part of the old value, if the old value has that part. For domains, see `keysAfter`.
 * The exception is an item that is appended after `removesKeys`: other parts decide which removed key it takes.
 */

export type Patch = Value;

export const NO_CHANGE: Patch = TRUE;

export const Operation = {
  replace: 0,
  add: 1,
  remove: 2,
  removeKeys: 3,
  append: 4,
  concatenate: 5,
  merge: 6,
  override: 7,
  plus: 8,
  plusTo: 9,
  minus: 10,
} as const;
export type Operation = (typeof Operation)[keyof typeof Operation];

/** The library operators that are operations, in their order, with the index of the argument that they change. */
export const NATIVE_OPERATIONS = [
  { operation: Operation.append, module: "Sequences", name: "Append", subject: 0 },
  { operation: Operation.concatenate, module: "Sequences", name: "\\o", subject: 0 },
  { operation: Operation.merge, module: "TLC", name: "@@", subject: 0 },
  { operation: Operation.override, module: "TLC", name: "@@", subject: 1 },
  { operation: Operation.plus, module: "Bags", name: "\\oplus", subject: 0 },
  { operation: Operation.plusTo, module: "Bags", name: "\\oplus", subject: 1 },
  { operation: Operation.minus, module: "Bags", name: "\\ominus", subject: 0 },
] as const;

/** What decides that a patched function has a key: the keys are the same, that old key, all old keys, or all values. */
export const Keys = { same: 0, byKey: 1, byDomain: 2, byValues: 3 } as const;

const [EARLIER, OPERATION, OPERAND, PATH] = [0, 1, 2, 3];
const MAX_CACHE_BITS = 17;

/** Makes the evaluator run the action again without patches. That reports the error or the warning, if there is one. */
export function noPatch(): EvaluationFault {
  return new EvaluationFault({
    kind: "type",
    span: { start: 0, end: 0 },
    message: "a patch does not apply",
    parts: [],
  });
}

export class Patches {
  readonly #heap: Heap;
  readonly #natives: NativeContext;
  /** Direct-mapped entries of an old value, a patch, the new value and one unused word. */
  readonly #results: Int32Array;
  readonly #shift: number = 0;
  readonly #draft = new Draft();
  readonly #operators = NATIVE_OPERATIONS.map(({ module, name }) => nativeOf(module, name));

  constructor(natives: NativeContext) {
    this.#heap = natives.heap;
    this.#natives = natives;
    const bits = Math.min(isSwitchedOff("patch-results") ? 1 : MAX_CACHE_BITS, Math.log2(natives.heap.cacheBytes / 16));
    this.#results = new Int32Array(4 << bits);
    this.#shift = 32 - bits;
  }

  extend(earlier: Patch, operation: Operation, operand: Value, path: readonly Value[] = []): Patch {
    const items = [earlier, fromInteger(this.#heap, operation), operand];
    for (let at = 0; at < path.length; at++) items.push(path[at] as Value);
    const patch = tupleOf(this.#heap, items);
    if (!isStorable(this.#heap, patch)) throw noPatch();
    return patch;
  }

  apply(old: Value, patch: Patch): Value {
    if (patch === NO_CHANGE) return old;
    const results = this.#results;
    const at = (Math.imul(Math.imul(patch, 0x85eb_ca6b) + old, 0x9e37_79b1) >>> this.#shift) << 2;
    if (results[at] === old && results[at + 1] === patch) return results[at + 2] as Value;
    const result = this.#compute(old, patch);
    results[at] = old;
    results[at + 1] = patch;
    results[at + 2] = result;
    return result;
  }

  /** Logs the parts of a variable that decide whether a patch changes it. */
  noteTouched(patch: Patch, variable: Probe, memo: Memo): void {
    const heap = this.#heap;
    for (let each = patch; each !== NO_CHANGE; each = valueAt(heap, each, EARLIER)) {
      const operation = valueAt(heap, each, OPERATION) >> 1;
      const operand = valueAt(heap, each, OPERAND);
      if ((operation === Operation.add || operation === Operation.remove) && kindOf(heap, operand) === "set") {
        for (let at = 0; at < sizeOf(heap, operand); at++) {
          memo.note(memo.child(variable, ProbeKind.member, elementAt(heap, operand, at)) ?? variable);
        }
        continue;
      }
      let probe = variable;
      for (let at = PATH; at < tupleLength(heap, each); at++) {
        const child = memo.child(probe, ProbeKind.key, valueAt(heap, each, at));
        if (child === undefined) break;
        probe = child;
      }
      memo.note(probe);
    }
  }

  /** Returns one of `Keys`. */
  keysAfter(patch: Patch): number {
    if (patch === NO_CHANGE) return Keys.same;
    const operation = valueAt(this.#heap, patch, OPERATION) >> 1;
    if (operation === Operation.minus) return Keys.byValues;
    const own = !this.#isOfKeys(patch) ? Keys.byDomain : operation === Operation.replace ? Keys.same : Keys.byKey;
    return Math.max(own, this.keysAfter(valueAt(this.#heap, patch, EARLIER)));
  }

  removesKeys(patch: Patch): boolean {
    if (patch === NO_CHANGE) return false;
    const operation = valueAt(this.#heap, patch, OPERATION) >> 1;
    if (operation === Operation.removeKeys || operation === Operation.minus) return true;
    return this.removesKeys(valueAt(this.#heap, patch, EARLIER));
  }

  /** True if the last operation of a patch changes, adds or removes given keys of a function. */
  #isOfKeys(patch: Patch): boolean {
    const heap = this.#heap;
    const operation = valueAt(heap, patch, OPERATION) >> 1;
    if (operation === Operation.replace) return tupleLength(heap, patch) > PATH;
    if (operation !== Operation.merge && operation !== Operation.override) return operation === Operation.removeKeys;
    return isPlainFunction(heap, valueAt(heap, patch, OPERAND));
  }

  #compute(old: Value, patch: Patch): Value {
    const heap = this.#heap;
    const earlier = valueAt(heap, patch, EARLIER);
    const operation = valueAt(heap, patch, OPERATION) >> 1;
    const operand = valueAt(heap, patch, OPERAND);
    try {
      if (operation === Operation.replace && earlier === NO_CHANGE) return this.#replace(old, patch, PATH);
      if (this.#isOfKeys(patch)) return this.#drafted(old, patch).finish(heap);
      const before = this.apply(old, earlier);
      if (operation === Operation.replace) return operand;
      if (operation === Operation.add) return union(heap, before, operand);
      if (operation === Operation.remove) return difference(heap, before, operand);
      const isFirst = NATIVE_OPERATIONS[operation - Operation.append]?.subject === 0;
      const operator = this.#operators[operation - Operation.append];
      return force(heap, operator?.run(this.#natives, isFirst ? before : operand, isFirst ? operand : before) as Value);
    } catch (error) {
      throw error instanceof ValueError ? noPatch() : error;
    }
  }

  /** Applies a patch without interning the functions between its last operations. */
  #drafted(old: Value, patch: Patch): Draft {
    const heap = this.#heap;
    if (patch === NO_CHANGE || !this.#isOfKeys(patch)) {
      const first = this.apply(old, patch);
      if (!isPlainFunction(heap, first)) throw noPatch();
      return this.#draft.load(heap, first);
    }
    const draft = this.#drafted(old, valueAt(heap, patch, EARLIER));
    const { domain, values } = draft;
    const operation = valueAt(heap, patch, OPERATION) >> 1;
    const operand = valueAt(heap, patch, OPERAND);
    if (operation === Operation.merge) return draft.join(heap, operand, Overlap.keep);
    if (operation === Operation.override) return draft.join(heap, operand, Overlap.replace);
    if (operation === Operation.removeKeys) {
      const left = difference(heap, domain, operand);
      for (let at = 0, size = sizeOf(heap, domain); at < size; at++)
        if (indexIn(heap, left, elementAt(heap, domain, at)) < 0) values[at] = UNSET;
      return draft.prune(heap);
    }
    const index = indexIn(heap, domain, valueAt(heap, patch, PATH));
    if (index < 0) throw noPatch();
    values[index] = this.#replace(values[index] as Value, patch, PATH + 1);
    return draft;
  }

  #replace(whole: Value, patch: Patch, at: number): Value {
    const heap = this.#heap;
    if (at === tupleLength(heap, patch)) return valueAt(heap, patch, OPERAND);
    const index = isExplicit(heap, whole) ? indexOfKey(heap, whole, valueAt(heap, patch, at)) : -1;
    if (index < 0) throw noPatch();
    return replaceAt(heap, whole, index, this.#replace(valueAt(heap, whole, index), patch, at + 1));
  }
}
