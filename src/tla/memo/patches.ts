import { EvaluationFault } from "../../engine/transition-system.js";
import { type NativeContext, nativeOf } from "../library/index.js";
import {
  difference,
  elementAt,
  force,
  fromInteger,
  type Heap,
  indexOfKey,
  isExplicit,
  isStorable,
  kindOf,
  replaceAt,
  sizeOf,
  TRUE,
  tupleLength,
  tupleOf,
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
 * patch and the same part of the old value, if the old value has that part.
 */

export type Patch = Value;

export const NO_CHANGE: Patch = TRUE;

export const Operation = { replace: 0, add: 1, remove: 2, append: 3, concatenate: 4, merge: 5 } as const;
export type Operation = (typeof Operation)[keyof typeof Operation];

/** The library operators that are operations on their first argument. */
export const NATIVE_OPERATIONS = [
  { operation: Operation.append, module: "Sequences", name: "Append" },
  { operation: Operation.concatenate, module: "Sequences", name: "\\o" },
  { operation: Operation.merge, module: "TLC", name: "@@" },
] as const;

const [EARLIER, OPERATION, OPERAND, PATH] = [0, 1, 2, 3];
const CACHE_BITS = 17;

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
  readonly #results = new Int32Array(4 << CACHE_BITS);

  constructor(natives: NativeContext) {
    this.#heap = natives.heap;
    this.#natives = natives;
  }

  extend(earlier: Patch, operation: Operation, operand: Value, path: readonly Value[] = []): Patch {
    const patch = tupleOf(this.#heap, [earlier, fromInteger(this.#heap, operation), operand, ...path]);
    if (!isStorable(this.#heap, patch)) throw noPatch();
    return patch;
  }

  apply(old: Value, patch: Patch): Value {
    if (patch === NO_CHANGE) return old;
    const results = this.#results;
    const at = (Math.imul(Math.imul(patch, 0x85eb_ca6b) + old, 0x9e37_79b1) >>> (32 - CACHE_BITS)) << 2;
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

  #compute(old: Value, patch: Patch): Value {
    const heap = this.#heap;
    const before = this.apply(old, valueAt(heap, patch, EARLIER));
    const operation = valueAt(heap, patch, OPERATION) >> 1;
    const operand = valueAt(heap, patch, OPERAND);
    try {
      if (operation === Operation.replace) return this.#replace(before, patch, PATH);
      if (operation === Operation.add) return union(heap, before, operand);
      if (operation === Operation.remove) return difference(heap, before, operand);
      const { module, name } = NATIVE_OPERATIONS[operation - Operation.append] ?? NATIVE_OPERATIONS[0];
      return force(heap, nativeOf(module, name)?.run(this.#natives, before, operand) as Value);
    } catch (error) {
      throw error instanceof ValueError ? noPatch() : error;
    }
  }

  #replace(whole: Value, patch: Patch, at: number): Value {
    const heap = this.#heap;
    if (at === tupleLength(heap, patch)) return valueAt(heap, patch, OPERAND);
    const index = isExplicit(heap, whole) ? indexOfKey(heap, whole, valueAt(heap, patch, at)) : -1;
    if (index < 0) throw noPatch();
    return replaceAt(heap, whole, index, this.#replace(valueAt(heap, whole, index), patch, at + 1));
  }
}
