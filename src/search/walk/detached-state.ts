import type { Form, Nodes, StoredLayout } from "../../engine/abi/stored-layout.js";

/*
 * Moves a packed state to another heap. It needs only the description of the layout, so any thread can do it. No
 * encoding depends on the order of node numbers (typed/compiler/layout/value-encoding.ts), so replacing them is enough.
 */

/** Interns the nodes that a copied value refers to, and returns its words. */
export type Attach = (heap: Pick<Nodes, "intern">) => Uint32Array;

type ReadNode = Nodes["words"];

/** Copies a packed state with its interned values. The copy stays valid if the heap is cleared. */
export function detachState(packed: Uint32Array, { chunks, variables }: StoredLayout, read: ReadNode): Attach {
  const rest = packed.subarray(chunks.length);
  const whole = Uint32Array.from([...chunks.flatMap((_, at) => [...read(packed[at] ?? 0)]), ...rest]);
  const restStart = whole.length - rest.length;
  const attach = detach(whole, { width: 32 * whole.length, fields: [variables] }, read);
  return (heap) => {
    const words = attach(heap);
    const numbers = chunks.map(([first, count]) => heap.intern(words.subarray(first, first + count)));
    return Uint32Array.from([...numbers, ...words.subarray(restStart)]);
  };
}

function detach(words: Uint32Array, form: Form, read: ReadNode): Attach {
  const nodes = new Map<number, Attach>();
  // An absent value and an unused element are all 0, and so is the empty node.
  const visit = (bit: number, { node, head, fields = [], row }: Form): void => {
    if (node !== undefined) nodes.set(bit, detachNode(read(readBits(words, bit, 32)), node, read));
    const variant = head !== undefined && fields.length > 1 ? readBits(words, bit + head.bit, head.form.width) : 0;
    for (const field of fields[variant] ?? []) visit(bit + field.bit, field.form);
    for (let at = 0; row !== undefined && at < row.count; at++) visit(bit + row.bit + at * row.stride, row.form);
  };
  visit(0, form);
  return (heap) => {
    for (const [bit, attach] of nodes) writeWord(words, bit, heap.intern(attach(heap)));
    return words;
  };
}

function detachNode(words: Uint32Array, node: NonNullable<Form["node"]>, read: ReadNode): Attach {
  if (node.boxed) {
    const elements = Array.from(words, (number) => detach(read(number), node.of, read));
    return (heap) => Uint32Array.from(elements, (attach) => heap.intern(attach(heap)));
  }
  const row = { bit: 0, form: node.of, stride: 32 * node.words, count: words.length / node.words };
  return detach(words, { width: 32 * words.length, row }, read);
}

/** `width` is in 1..32. */
export function readBits(words: Uint32Array | Int32Array, bit: number, width: number): number {
  const [at, shift] = [bit >>> 5, bit & 31];
  const word = ((words[at] ?? 0) >>> shift) | (shift === 0 ? 0 : (words[at + 1] ?? 0) << (32 - shift));
  return (word << (32 - width)) >>> (32 - width);
}

export function writeWord(words: Uint32Array | Int32Array, bit: number, value: number): void {
  const [at, shift] = [bit >>> 5, bit & 31];
  const flipped = readBits(words, bit, 32) ^ value;
  words[at] = (words[at] ?? 0) ^ (flipped << shift);
  if (shift > 0) words[at + 1] = (words[at + 1] ?? 0) ^ (flipped >>> (32 - shift));
}
