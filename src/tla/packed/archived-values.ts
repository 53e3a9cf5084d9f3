import type { ArchiveForm, FlatReader, FlatWriter } from "../../speed/abi/flat-form.js";
import type { MemoryViews } from "../../speed/wasm/memory.js";
import type { Heap, Value } from "../values/index.js";
import { BODY, FUNCTION, HAS_LAZY, HEADER, LENGTH, nodeAt, SET, TAG } from "../values/nodes.js";
import type { Layout } from "./layout.js";

/*
 * The form of a state in the archive of a search (docs/internals/visited-set.md). The sealed nodes of its store are
 * never dropped, so their ids can stand for them. The lowest bits of a value's first number say what it is:
 *
 *    1   the id of an integer
 *   00   twice the id of a Boolean or of a sealed node
 *   10   above these, the length of the body of another node. Its header and its body follow.
 *
 * Interning always finds a sealed node, so each value has one form. Checkpoints of format 8 contain it.
 */

export class ArchivedValues implements ArchiveForm {
  readonly skipKey: ArchiveForm["skipKey"];
  readonly #heap: Heap;
  readonly #views: MemoryViews;
  readonly #layout: Layout;
  /** Lesser ids are sealed. */
  readonly #bound: Value;
  /** The bodies of the nodes that are being read. */
  readonly #stack: number[] = [];

  /** @param sealed the first unit of the store that is not sealed */
  constructor(heap: Heap, views: MemoryViews, layout: Layout, sealed: number) {
    this.#heap = heap;
    this.#views = views;
    this.#layout = layout;
    this.#bound = 2 * sealed;
    this.skipKey = layout.isKeyed ? skipperOf(layout.values) : undefined;
  }

  write(address: number, to: FlatWriter): void {
    this.#writeWords(address, this.#layout.words, to);
  }

  writeKey(address: number, to: FlatWriter): void {
    const { isKeyed, values, words } = this.#layout;
    this.#writeWords(address, isKeyed ? values : words, to);
  }

  writeValue(id: Value, to: FlatWriter): void {
    this.#write(this.#heap.words, id, to);
  }

  read(from: FlatReader, address: number): void {
    const { words: count, dropped } = this.#layout;
    const words = this.#views.wordsUpTo(address + 4 * count);
    for (let at = 0; at < count; at++)
      words[(address >>> 2) + at] = at === dropped ? from.number() : this.#read(from, 0);
  }

  /** The flag of a key and the padding are 0 or 1, which pass as ids. */
  #writeWords(address: number, count: number, to: FlatWriter): void {
    const { dropped } = this.#layout;
    const words = this.#views.wordsUpTo(address + 4 * count);
    const nodes = this.#heap.words;
    for (let at = 0; at < count; at++) {
      const word = words[(address >>> 2) + at] as number;
      if (at === dropped) to.number(word);
      else this.#write(nodes, word, to);
    }
  }

  #write(nodes: Int32Array, value: Value, to: FlatWriter): void {
    if (value & 1 || value < this.#bound) to.number(value & 1 ? value : value << 1);
    else this.#writeNode(nodes, nodeAt(value), to);
  }

  #writeNode(nodes: Int32Array, node: number, to: FlatWriter): void {
    const header = nodes[node + HEADER] as number;
    const length = (nodes[node + LENGTH] as number) - 1;
    if (header & HAS_LAZY) throw new Error("internal error: a state has a lazy value");
    to.number((length << 2) | 2);
    to.number(header);
    if (hasParts(header)) this.#writeParts(nodes, node + BODY, length, to);
    else for (let at = 0; at < length; at++) to.number(nodes[node + BODY + at] as number);
  }

  /** Like `#write` for each part, with the writer's fields in locals. */
  #writeParts(nodes: Int32Array, start: number, count: number, to: FlatWriter): void {
    const bound = this.#bound;
    for (let at = 0; at < count; at++) {
      to.reserve(5 * (count - at));
      const { bytes } = to;
      let { length } = to;
      for (; at < count; at++) {
        const value = nodes[start + at] as Value;
        if ((value & 1) === 0 && value >= bound) break;
        let rest = value & 1 ? value : value << 1;
        for (; rest >>> 7 !== 0; rest >>>= 7) bytes[length++] = rest | 128;
        bytes[length++] = rest;
      }
      to.length = length;
      if (at < count) this.#writeNode(nodes, nodeAt(nodes[start + at] as Value), to);
    }
  }

  #read(from: FlatReader, top: number): Value {
    const first = from.number();
    return first & 1 ? first : first & 2 ? this.#readNode(from, first >>> 2, top) : first >> 1;
  }

  #readNode(from: FlatReader, length: number, top: number): Value {
    const stack = this.#stack;
    const header = from.number();
    if (hasParts(header)) for (let at = top; at < top + length; at++) stack[at] = this.#read(from, at);
    else for (let at = top; at < top + length; at++) stack[at] = from.number();
    const start = this.#heap.begin(length + 1);
    const { words } = this.#heap;
    words[start] = header;
    for (let at = 0; at < length; at++) words[start + 1 + at] = stack[top + at] as number;
    return this.#heap.finish(length + 1);
  }
}

/** Returns a function that moves a reader past this many values. */
function skipperOf(count: number): (from: FlatReader) => void {
  return (from) => {
    for (let left = count; left > 0; left--) {
      const first = from.number();
      if ((first & 3) !== 2) continue;
      const length = first >>> 2;
      if (hasParts(from.number())) left += length;
      else for (let at = 0; at < length; at++) from.number();
    }
  };
}

/** Returns the greatest number of a node in a set or function, or 0. Lazy nodes are in no state. */
export function lastPartOf(nodes: Int32Array, number: number): number {
  const node = nodeAt(2 * number);
  if (!hasParts(nodes[node + HEADER] as number)) return 0;
  const parts = nodes.subarray(node + BODY, node + HEADER + (nodes[node + LENGTH] as number));
  return parts.reduce((last, part) => (part & 1 ? last : Math.max(last, part >> 1)), 0);
}

function hasParts(header: number): boolean {
  return (header & TAG) === SET || (header & TAG) === FUNCTION;
}
