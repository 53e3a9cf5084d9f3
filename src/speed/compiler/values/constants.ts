import type { Type } from "../../../core/model/ir.js";
import type { Value } from "../../../core/model/values/value.js";
import type { FunctionContext } from "../context/function-context.js";
import { hasInterned, imageOf, isWide } from "../layout/value-encoding.js";
import { defineRelocate, storeConstant } from "./constant-data.js";
import { keepNodes } from "./passes.js";
import { fromImage, inMemory, read } from "./places.js";

export function pushConstant(value: Value, type: Type, f: FunctionContext): void {
  const { code } = f;
  if (type.kind === "bool") code.i32(value ? 1 : 0);
  else if (typeof value === "number" && (type.kind === "range" || type.kind === "int")) code.i64(value);
  else if (isWide(type) || hasInterned(type)) pushStored(value, type, f);
  else {
    code.i64(imageOf(value, type));
    fromImage(type, f);
  }
}

/** Pushes the number of an interned value (i64), which is computed on first use. */
export function pushInterned(pushNumber: () => void, f: FunctionContext): void {
  const { code } = f;
  const cell = f.context.allocate(8);
  const interned = f.local("i64");
  code.i32(cell).memory("i64.load").tee(interned).op("i64.eqz");
  code.if("none", () => {
    pushNumber();
    code.set(interned).i32(cell).get(interned).memory("i64.store");
    // An empty value has no node, and is computed on each use.
    code.get(interned).op("i32.wrap_i64");
    code.if("none", () => keepNodes(f));
  });
  code.get(interned);
}

function pushStored(value: Value, type: Type, f: FunctionContext): void {
  const { code, context } = f;
  const { address, relocations } = storeConstant(value, type, context);
  if (relocations !== undefined) {
    code.i32(relocations).memory("i32.load");
    code.if("none", () => code.i32(address).i32(relocations).call(defineRelocate(context)));
  }
  read(inMemory(type, undefined, address), f);
}
