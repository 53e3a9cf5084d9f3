import { MIN_KEYED_WORDS, type StateStorage } from "../../speed/abi/abi.js";
import { NODE_HEADER, WORD_COUNT } from "../../speed/abi/heap-layout.js";
import { type Nodes, type StoredLayout, Unreadable } from "../../speed/abi/stored-layout.js";
import { type WordValue, wordReaders } from "../../speed/abi/value-tree.js";
import type { Spec } from "../core.js";
import { hasKeys } from "../engine/identity.js";
import type { MachineOptions } from "../engine/machine.js";
import { Heap, toDatum, type Value } from "../values/index.js";
import { FUNCTION, IS_TUPLE, MODEL, SET, STRING, TAG, TRUE } from "../values/nodes.js";

/*
 * A packed state is 32-bit words. For the meaning of those that are no variables, see engine/identity.ts.
 *
 *   key, isOutside   only with a view
 *   values           one id for each variable
 *   dropped          only with an action constraint
 */

export interface Layout {
  readonly words: number;
  readonly isKeyed: boolean;
  /** The index of the first variable. */
  readonly values: number;
  readonly dropped: number | undefined;
}

export function layoutOf(spec: Spec, options: MachineOptions): Layout {
  const isKeyed = hasKeys(spec, options);
  const values = isKeyed ? 2 : 0;
  const end = values + spec.variables.length;
  const dropped = spec.actionConstraints.length > 0 ? end : undefined;
  return {
    words: Math.max(isKeyed ? MIN_KEYED_WORDS : 1, end + (dropped === undefined ? 0 : 1)),
    isKeyed,
    values,
    dropped,
  };
}

export function storageOf(spec: Spec, { words, isKeyed, values }: Layout): StateStorage {
  const variables = spec.variables.map(({ name }, at) => ({ name, bit: 32 * (values + at), form: { width: 32 } }));
  const layout: StoredLayout = { words, packed: words, chunks: [], variables, node: [WORD_COUNT, NODE_HEADER] };
  const ids = [...(isKeyed ? [0] : []), ...variables.map((_, at) => values + at)];
  let heap: Heap | undefined;
  return {
    layout,
    firstLayout: () => layout,
    recoder(saved, from, to) {
      if (JSON.stringify(saved) !== JSON.stringify(layout)) throw new Unreadable("its states have another layout");
      const copy = copier(from, (node) => to.intern(node) << 1);
      return (old, fresh) => {
        fresh.set(old);
        for (const at of ids) fresh[at] = copy((old[at] ?? 0) | 0);
      };
    },
    trees: (nodes, initial) => wordReaders((word) => describeWord(word, nodes), ids.slice(Number(isKeyed)), initial),
    values(state, nodes) {
      heap ??= Heap.create(spec.order);
      const own = heap;
      const copy = copier(nodes, (node) => {
        const at = own.begin(node.length);
        own.words.set(node, at);
        return own.finish(node.length);
      });
      return variables.map((_, at) => toDatum(own, copy((state[values + at] ?? 0) | 0)));
    },
  };
}

function describeWord(word: number, nodes: Nodes): WordValue {
  if (word & 1) return word >> 1;
  if (word <= TRUE) return "atom";
  const node = nodes.words(word >>> 1);
  const header = node[0] ?? 0;
  const tag = header & TAG;
  if (tag === SET) return { kind: "set", items: node.subarray(1) };
  if (tag !== FUNCTION) return tag === MODEL ? "token" : tag === STRING ? "string" : "atom";
  const items = node.subarray(2);
  return header & IS_TUPLE ? { kind: "list", items } : { kind: "function", items, domain: node[1] ?? 0 };
}

const MAX_REMEMBERED = 1 << 20;

/** Returns a function that copies a storable value to another heap. The order of elements does not depend on ids. */
function copier(from: Nodes, intern: (node: Uint32Array) => Value): (value: Value) => Value {
  const copies = new Map<Value, Value>();
  const copy = (value: Value): Value => {
    if (value & 1 || value <= TRUE) return value;
    const known = copies.get(value);
    if (known !== undefined) return known;
    const node = from.words(value >> 1);
    const tag = (node[0] ?? 0) & TAG;
    const result = intern(
      tag === SET || tag === FUNCTION ? node.map((word, at) => (at ? copy(word | 0) : word)) : node,
    );
    if (copies.size === MAX_REMEMBERED) copies.clear();
    copies.set(value, result);
    return result;
  };
  return copy;
}
