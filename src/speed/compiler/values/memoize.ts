import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { HASH_FACTOR } from "./intern.js";

/*
 * Results of changing a node by an element are cached, because the same change occurs in many states that differ in
 * other variables (memo functions: Michie, "'Memo' functions and machine learning", Nature 218, 1968). The cache is
 * direct-mapped: a new entry replaces the old one with the same hash.
 */

/** An entry has four words: the argument (two), the node number plus one, and the result. */
const ENTRY_BYTES = 16;
const NODE_AT = 8;
const RESULT_AT = 12;

const CHANGE_ENTRIES = 1 << 12;

/** After `MAX_MISSES` misses in a row, a cache is bypassed until `PERIOD` calls have passed since the last hit. */
const MAX_MISSES = 1 << 8;
const PERIOD = 1 << 12;

/** Defines a cached function from a node number and the slot of an element to a node number. */
export function memoize(
  name: string,
  context: ModuleContext,
  write: (f: FunctionContext, node: Local, slot: Local) => void,
): DefinedFunction {
  if (isSwitchedOff("changed-nodes")) return context.define(name, ["i32", "i64"], ["i32"], write);
  return context.define(`memoized ${name}`, ["i32", "i64"], ["i32"], (f, node, slot) => {
    const uncached = context.define(name, ["i32", "i64"], ["i32"], write);
    pushMemoized(node, slot, CHANGE_ENTRIES, f, () => f.code.get(node).get(slot).call(uncached));
  });
}

/**
 * Pushes what `compute` pushes (i32), from a new cache. That must depend only on a node number (i32) and an argument
 * (i64). If `compute` branches to an outer label, nothing is stored.
 *
 * @param entries a power of two
 */
export function pushMemoized(
  node: Local,
  argument: Local,
  entries: number,
  f: FunctionContext,
  compute: () => void,
): void {
  const { code, context } = f;
  const misses = context.allocate(4);
  // Takes the results while the cache is bypassed, and is never read.
  const discarded = context.allocate(ENTRY_BYTES);
  const table = context.allocate(entries * ENTRY_BYTES);
  const [entry, key, result] = f.locals("i32", "i32", "i32");
  code.block("i32", (out) => {
    code.get(node).i32(1).op("i32.add").set(key).i32(discarded).set(entry);
    code.i32(misses).memory("i32.load").i32(MAX_MISSES).op("i32.lt_u");
    code.if("none", () => {
      code.get(argument).i64(29).op("i64.rotl").get(key).op("i64.extend_i32_u", "i64.xor");
      code.i64(HASH_FACTOR).op("i64.mul");
      code.i64(64 - Math.log2(entries)).op("i64.shr_u", "i32.wrap_i64");
      code.i32(Math.log2(ENTRY_BYTES)).op("i32.shl").i32(table).op("i32.add").set(entry);
      code.get(entry).memory("i64.load").get(argument).op("i64.eq");
      code.get(entry).memory("i32.load", NODE_AT).get(key).op("i32.eq", "i32.and");
      code.if("none", () =>
        code.i32(misses).i32(0).memory("i32.store").get(entry).memory("i32.load", RESULT_AT).br(out),
      );
    });
    code.i32(misses).i32(misses).memory("i32.load").i32(1).op("i32.add");
    code
      .i32(PERIOD - 1)
      .op("i32.and")
      .memory("i32.store");
    compute();
    code.set(result);
    // The key or the result may be a node that will be freed.
    code.i32(discarded).get(entry).getGlobal(context.heap.temporary).op("select").set(entry);
    code.get(entry).get(argument).memory("i64.store");
    code.get(entry).get(key).memory("i32.store", NODE_AT);
    code.get(entry).get(result).memory("i32.store", RESULT_AT);
    code.get(result);
  });
}
