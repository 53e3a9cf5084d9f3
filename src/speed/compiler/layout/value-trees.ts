import { present } from "../../../core/base/present.js";
import { componentsOf, type Model, type Type } from "../../../core/model/ir.js";
import type { Field, Form, Nodes, StoredLayout } from "../../abi/stored-layout.js";
import {
  atomTree,
  combine,
  compoundTree,
  KIND,
  lossyCache,
  nameTree,
  numberTree,
  type Tree,
  type TreeReader,
} from "../../abi/value-tree.js";
import { nodeElementOf } from "./value-encoding.js";

/* Reads the variables of unpacked states as the trees of speed/abi/value-tree.ts. */

type Read = (words: Uint32Array, bit: number) => Tree;

export function treeReaders({ variables }: StoredLayout, model: Model, nodes: Nodes): readonly TreeReader[] {
  return variables.map(({ name, bit, form }) => {
    const { type, role } = present(model.variables.find((each) => each.name === name));
    const read = readerOf(form, type, nodes, role.kind === "channel");
    return (state) => read(state, bit);
  });
}

/** Returns at most the lowest 32 bits of a value. */
function bitsAt(words: Uint32Array, bit: number, width: number): number {
  const [at, shift] = [bit >>> 5, bit & 31];
  const low = ((words[at] ?? 0) >>> shift) | (shift === 0 ? 0 : (words[at + 1] ?? 0) << (32 - shift));
  return width >= 32 ? low : low & ((1 << width) - 1);
}

function keyTree(type: Type, position: number): Tree {
  return type.kind === "symmetric" ? nameTree(combine(type.size, position)) : atomTree(combine(KIND.atom, position));
}

/** @param isMailbox true if its outermost sequences count as sets: messages in flight make no long list */
function readerOf(form: Form, type: Type, nodes: Nodes, isMailbox = false): Read {
  const { width, head, node, row, fields, low } = form;
  const fieldReader = (field: Field, of: Type, isInner = false): Read => {
    const read = readerOf(field.form, of, nodes, isInner);
    return (words, bit) => read(words, bit + field.bit);
  };
  const headAt = (words: Uint32Array, bit: number): number =>
    head ? bitsAt(words, bit + head.bit, head.form.width) : 0;
  const kind = type.kind === "seq" && !isMailbox ? KIND.list : KIND.set;
  if (node !== undefined) {
    const collection = nodeReader(node, readerOf(node.of, nodeElementOf(type), nodes), kind, nodes);
    return (words, bit) => collection(bitsAt(words, bit, width));
  }
  if (row !== undefined) {
    const isMap = type.kind === "function";
    const read = fieldReader(row, present(componentsOf(type).at(-1)), isMailbox && isMap);
    const keys = isMap ? Array.from({ length: row.count }, (_, at) => keyTree(type.key, at)) : [];
    return (words, bit) => {
      const parts: Tree[] = [];
      const count = isMap ? row.count : headAt(words, bit);
      for (let at = 0; at < count; at++) parts.push(read(words, bit + at * row.stride));
      return compoundTree(isMap ? KIND.map : kind, parts, keys);
    };
  }
  if (fields !== undefined) {
    const types = [...componentsOf(type)];
    const variants = fields.map((own) => own.map((field) => fieldReader(field, present(types.shift()))));
    return (words, bit) => {
      const variant = headAt(words, bit);
      const readers = type.kind === "option" ? (variant === 0 ? [] : present(variants[0])) : present(variants[variant]);
      const parts = readers.map((read) => read(words, bit));
      if (parts.length === 0) return atomTree(combine(KIND.record, variant));
      return type.kind === "option" ? present(parts[0]) : compoundTree(KIND.record, parts, [], combine(1, variant));
    };
  }
  if (low !== undefined) return (words, bit) => numberTree((bitsAt(words, bit, width) + (low % 2 ** 32)) | 0);
  if (type.kind !== "set") return (words, bit) => keyTree(type, bitsAt(words, bit, width));
  return (words, bit) => {
    const parts: Tree[] = [];
    for (let at = 0; at < width; at++) if (bitsAt(words, bit + at, 1)) parts.push(keyTree(type.of, at));
    return compoundTree(KIND.set, parts);
  };
}

/** Returns a function from the number of a node to its collection. */
function nodeReader({ words: size, boxed }: NonNullable<Form["node"]>, read: Read, kind: Tree["kind"], nodes: Nodes) {
  const [elements, collections] = [lossyCache<Tree>(12), lossyCache<Tree>(12)];
  const make = (number: number): Tree => {
    const words = nodes.words(number);
    const parts: Tree[] = [];
    for (let at = 0; at < words.length; at += size) {
      const first = words[at] as number;
      const key = size === 1 ? first : combine(first, words[at + 1] as number);
      parts.push(elements(key, () => (boxed ? read(nodes.words(first), 0) : read(words, 32 * at))));
    }
    return compoundTree(kind, parts);
  };
  return (number: number): Tree => collections(number, make);
}
