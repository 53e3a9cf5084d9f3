import { present } from "../../../core/base/present.js";
import type { Type } from "../../../core/model/ir.js";
import type { Value } from "../../../core/model/values/value.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { ModuleContext, StoredConstant } from "../context/module-context.js";
import {
  contentsOf,
  elementWords,
  hasInterned,
  imageOf,
  isInterned,
  isWide,
  nodeElementOf,
  nodeElements,
  wordsOf,
} from "../layout/value-encoding.js";
import { defineIntern } from "./intern.js";
import { keepNodes } from "./passes.js";

/*
 * A constant that is wide or has interned parts is data of the module, so its size does not affect the code. The data
 * is its image, followed by the words of its nodes. The numbers of nodes are known only at run time, so a table of
 * relocations follows, as in an object file. It has their count, and then four words for each, inner nodes first:
 *
 *   source, words   the offset of a node's words, in bytes from the image, and their number
 *   target, shift   the offset of the word and the bit at which the node's number begins
 */

const field = { source: 0, words: 4, target: 8, shift: 12 };
const RELOCATION_WORDS = 4;

/** Stores each constant once for each type. */
export function storeConstant(value: Value, type: Type, context: ModuleContext): StoredConstant {
  const byType = context.storedConstants.getOrInsertComputed(value, () => new Map<string, StoredConstant>());
  return byType.getOrInsertComputed(JSON.stringify(type), () => {
    const { words, relocations } = new ConstantData(value, type);
    if (!hasInterned(type)) return { address: context.storeWords(Uint32Array.from(words)), relocations: undefined };
    const count = relocations.length / RELOCATION_WORDS;
    const address = context.storeWords(Uint32Array.from(words.concat(count, relocations)));
    return { address, relocations: address + 4 * words.length };
  });
}

/** A range of `ConstantData.words`. */
interface Extent {
  readonly start: number;
  readonly length: number;
}

class ConstantData {
  readonly words: number[] = [];
  readonly relocations: number[] = [];
  /** Many rows of a table may be one value. */
  readonly #extents = new Map<Type, Map<Value, Extent>>();

  constructor(value: Value, type: Type) {
    this.#addImage(value, type);
  }

  #allocate(length: number): Extent {
    const start = this.words.length;
    for (let at = 0; at < length; at++) this.words.push(0);
    return { start, length };
  }

  #addImage(value: Value, type: Type): Extent {
    const image = this.#allocate(wordsOf(type));
    this.#fill(32 * image.start, value, type);
    return image;
  }

  #addElements(value: Value, type: Type): Extent {
    const of = nodeElementOf(type);
    const elements = nodeElements(value, type);
    const node = this.#allocate(elements.length * elementWords(of));
    elements.forEach((element, at) => {
      const bit = 32 * (node.start + at * elementWords(of));
      if (isWide(of)) this.#refer(bit, element, of);
      else this.#fill(bit, element, of);
    });
    return node;
  }

  #fill(bit: number, value: Value, type: Type): void {
    if (isInterned(type)) this.#refer(bit, value, type);
    else if (!isWide(type) && !hasInterned(type)) this.#setBits(bit, imageOf(value, type));
    else for (const [part, item] of contentsOf(value, type)) this.#fill(bit + part.bit, item, part.type);
  }

  #setBits(bit: number, image: bigint): void {
    let at = Math.floor(bit / 32);
    for (let rest = image << BigInt(bit % 32); rest > 0n; rest >>= 32n, at++)
      this.words[at] = present(this.words[at]) | Number(BigInt.asIntN(32, rest));
  }

  /** Adds the node of an interned value or a wide element, and a relocation for its number. */
  #refer(bit: number, value: Value, type: Type): void {
    const extents = this.#extents.getOrInsertComputed(type, () => new Map<Value, Extent>());
    const add = (): Extent => (isInterned(type) ? this.#addElements(value, type) : this.#addImage(value, type));
    const { start, length } = extents.getOrInsertComputed(value, add);
    if (length > 0) this.relocations.push(4 * start, length, 4 * Math.floor(bit / 32), bit % 32);
  }
}

/** `relocate(image, table)` interns the nodes of a constant, fills in their numbers, and sets the count to 0. */
export function defineRelocate(context: ModuleContext): DefinedFunction {
  return context.define("relocate", ["i32", "i32"], [], (f, image, table) => {
    const { code } = f;
    const [entry, target, shift] = f.locals("i32", "i32", "i64");
    code.get(table).i32(4).op("i32.add").set(entry);
    code.get(table).memory("i32.load");
    f.forEachIndex(f.pop("i32"), () => {
      code.get(entry).memory("i64.load32_u", field.shift).set(shift);
      code.get(entry).memory("i32.load", field.target).get(image).op("i32.add").tee(target);
      // If a full heap has ended an earlier call, the target may hold a number already.
      code.get(target).memory("i64.load").i64(~0xffff_ffffn).get(shift).op("i64.rotl", "i64.and");
      code.get(entry).memory("i32.load", field.source).get(image).op("i32.add");
      code.get(entry).memory("i32.load", field.words).call(defineIntern(context));
      code.op("i64.extend_i32_u").get(shift).op("i64.shl", "i64.or").memory("i64.store");
      code.add(entry, 4 * RELOCATION_WORDS);
    });
    code.get(table).i32(0).memory("i32.store");
    keepNodes(f);
  });
}
