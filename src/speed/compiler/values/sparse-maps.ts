import type { Type } from "../../../core/model/ir.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { elementWords, isOrdered, isWide, nodeElementOf } from "../layout/value-encoding.js";
import { comparePlaces, operandType, pushOperand, testAfter } from "./compare.js";
import {
  appendElement,
  defineSplice,
  elementIn,
  forEachElement,
  type NodeBuilder,
  readNode,
  toSlot,
} from "./heap-nodes.js";
import {
  fill,
  headIn,
  ifPresent,
  inLocal,
  inMemory,
  itemIn,
  newPlace,
  type Place,
  payloadIn,
  pushBuilt,
  read,
  write,
} from "./places.js";
import { bisect } from "./set-operations.js";

/*
 * A sparse map is a node with a pair (key, value) for each key whose value is not `none`, sorted by key
 * (compiler/layout/value-encoding.ts). Reading is a binary search. A change copies the node.
 */

/** The position of a key in a sparse map. */
export interface Entry {
  readonly map: Place;
  readonly key: Place;
  readonly node: Local;
  readonly index: Local;
  /** 1 if the map holds the key at `index`, 0 if the key belongs before it (i32). */
  readonly isHeld: Local;
}

/** Searches a map for a key of its key type. */
export function findEntry(map: Place, key: Place, f: FunctionContext): Entry {
  const { code } = f;
  const [index, isHeld] = f.locals("i32", "i32");
  const node = readNode(map, f);
  code.get(node);
  pushOperand(key, f);
  code.call(defineFindKey(map.type, f.context)).tee(index).i32(1).op("i32.and").set(isHeld);
  code.get(index).i32(1).op("i32.shr_u").set(index);
  return { map, key, node, index, isHeld };
}

/** Returns a new place with the value at the key, or `none`. */
export function copyValue({ map, node, index, isHeld }: Entry, f: FunctionContext): Place {
  const copy = newPlace(kindOf(map.type, "function").value, f);
  f.code.get(isHeld).if("none", () => {
    f.code.i64(1);
    fill(headIn(copy), f);
    read(itemIn(elementIn(node, nodeElementOf(map.type), index, f), 1), f);
    fill(payloadIn(copy), f);
  });
  return copy;
}

/** Replaces the map by one with this value at the key. `none` removes the entry. */
export function writeValue({ map, key, node, index, isHeld }: Entry, value: Place, f: FunctionContext): void {
  const { code, context } = f;
  const of = nodeElementOf(map.type);
  const words = elementWords(of);
  const [inserted, slot] = f.locals("i32", "i64");
  code.i32(0).set(inserted);
  ifPresent(value, "none", f, (held) => {
    pushPair(of, key, held, f);
    toSlot(of, f);
    code.set(slot).i32(context.heap.element).get(slot).memory("i64.store");
    code.i32(words).set(inserted);
  });
  code.get(node).get(index).i32(words).op("i32.mul").get(isHeld).i32(words).op("i32.mul");
  code.i32(context.heap.element).get(inserted).call(defineSplice(context)).op("i64.extend_i32_u");
  write(map, f);
}

/** Adds an entry to a map under construction, unless its value is `none`. */
export function appendEntry(builder: NodeBuilder, key: Place, value: Place, f: FunctionContext): void {
  ifPresent(value, "none", f, (held) => {
    pushPair(builder.of, key, held, f);
    appendElement(builder, f);
  });
}

/** Writes a loop over the entries, in the order of their keys. The places are read-only. */
export function forEachEntry(map: Place, f: FunctionContext, body: (key: Place, value: Place) => void): void {
  forEachElement(readNode(map, f), nodeElementOf(map.type), f, (pair) => body(itemIn(pair, 0), itemIn(pair, 1)));
}

function pushPair(of: Type, key: Place, value: Place, f: FunctionContext): void {
  const pair = newPlace(of, f);
  for (const [at, item] of [key, value].entries()) {
    read(item, f);
    fill(itemIn(pair, at), f);
  }
  pushBuilt(pair, f);
}

/** `findKey(node, key)` returns twice the index where the key belongs, plus one if it is there. */
function defineFindKey(type: Type, context: ModuleContext): DefinedFunction {
  const of = nodeElementOf(type);
  const keys = kindOf(type, "function").key;
  return context.define(`key ${JSON.stringify(of)}`, ["i32", operandType(keys)], ["i32"], (f, node, key) => {
    const { code } = f;
    const order = f.local("i32");
    const wanted = isWide(keys) ? inMemory(keys, key, 0) : inLocal(keys, key);
    const place = bisect(node, of, f, (middle) => {
      const held = itemIn(elementIn(node, of, middle, f), 0);
      if (isOrdered(keys)) {
        testAfter(held, wanted, f);
        testAfter(wanted, held, f);
        code.op("i32.sub");
      } else comparePlaces(held, wanted, f);
      code.tee(order).op("i32.eqz");
      code.if("none", () => code.get(middle).i32(1).op("i32.shl").i32(1).op("i32.or", "return"));
      code.get(order).i32(0).op("i32.lt_s");
    });
    code.get(place).i32(1).op("i32.shl");
  });
}
