import { heap } from "../../../abi/heap-layout.js";
import type { Callee, Code } from "../../../wasm/function-builder.js";
import { type Area, cell, own } from "./memory-map.js";

/**
 * Writes a test of whether the interned values have reached `cell.ceiling`. If so, the worker stops as if its
 * out-buffer were full: the function returns, with 1 if it has a result.
 *
 * @param storeEnd returns the end of the store of hosted code. Compiled code has its values in the heap.
 */
export function stopAtCeiling(code: Code, { start }: Area, storeEnd: Callee | undefined): void {
  if (storeEnd === undefined) code.i32(0).memory("i32.load", heap.next);
  else code.call(storeEnd);
  // A ceiling of 0 becomes the greatest number.
  code.i32(0).memory("i32.load", cell.ceiling).i32(1).op("i32.sub", "i32.gt_u");
  code.if("none", () => code.i32(start).i32(1).memory("i32.store", own.isFull).i32(1).op("return"));
}
