import type { Type } from "../../../core/model/ir.js";
import { NODE_HEADER } from "../../abi/heap-layout.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { elementWords, isOrdered, isWide } from "../layout/value-encoding.js";
import { defineCompare } from "./compare.js";
import { popNode } from "./heap-nodes.js";

/*
 * Sorts the elements of a set under construction. Most arrays are short or already sorted, so this is Shell's sort
 * (Knuth, "The Art of Computer Programming" 3, 5.2.1, increments 1, 4, 13, ...), which is an insertion sort for short
 * arrays.
 */

/** `sort(address, count)` sorts elements into canonical order and returns their number. A set loses its duplicates. */
export function defineSort(kind: "set" | "mailbox", of: Type, context: ModuleContext): DefinedFunction {
  return context.define(`sort ${kind} ${JSON.stringify(of)}`, ["i32", "i32"], ["i32"], (f, address, count) => {
    const { code } = f;
    const bytes = elementWords(of) * 4;
    const get = (at: Local): void => {
      code.get(at).elementAddress(bytes, address);
      code.memory(bytes === 4 ? "i64.load32_u" : "i64.load");
    };
    const set = (at: Local, push: () => void): void => {
      code.get(at).elementAddress(bytes, address);
      push();
      code.memory(bytes === 4 ? "i64.store32" : "i64.store");
    };
    const slots = { of, count, get, set };
    returnIfSorted(slots, f);
    writeSort(slots, f);
    if (kind === "set") removeDuplicates(slots, f);
    else code.get(count);
  });
}

/** Pops two slots, and tests whether the element of the lower one is after that of the upper one. */
export function testSlotAfter(of: Type, f: FunctionContext): void {
  const { code } = f;
  if (isOrdered(of)) {
    code.op("i64.gt_u");
    return;
  }
  if (isWide(of)) for (const node of [popNode(f), popNode(f)].reverse()) code.get(node).i32(NODE_HEADER).op("i32.add");
  code.call(defineCompare(of, f.context)).i32(0).op("i32.gt_s");
}

/** An array of slots. `get` pushes an element, and `set` stores what `push` pushes. */
interface Slots {
  readonly of: Type;
  readonly count: Local;
  get(at: Local): void;
  set(at: Local, push: () => void): void;
}

/** Returns from the function if the elements are sorted without duplicates. */
function returnIfSorted({ of, count, get }: Slots, f: FunctionContext): void {
  const { code } = f;
  const [at, before] = f.locals("i32", "i32");
  code.block("none", (unsorted) => {
    code.i32(0).set(before);
    code.for(at, 1, count, () => {
      get(at);
      get(before);
      testSlotAfter(of, f);
      code.op("i32.eqz").brIf(unsorted).get(at).set(before);
    });
    code.get(count).op("return");
  });
}

function writeSort({ of, count, get, set }: Slots, f: FunctionContext): void {
  const { code } = f;
  const [gap, from, at, before, saved] = f.locals("i32", "i32", "i32", "i32", "i64");
  code.i32(1).set(gap);
  code.repeat((exit) => {
    code.get(gap).i32(3).op("i32.mul").get(count).op("i32.ge_u").brIf(exit);
    code.get(gap).elementAddress(3, 1).set(gap);
  });
  code.loop("none", (nextGap) => {
    code.for(from, gap, count, () => {
      get(from);
      code.set(saved).get(from).set(at);
      code.repeat((placed) => {
        code.get(at).get(gap).op("i32.lt_u").brIf(placed);
        code.get(at).get(gap).op("i32.sub").set(before);
        get(before);
        code.get(saved);
        testSlotAfter(of, f);
        code.op("i32.eqz").brIf(placed);
        set(at, () => get(before));
        code.get(before).set(at);
      });
      set(at, () => code.get(saved));
    });
    code.get(gap).i32(3).op("i32.div_u").tee(gap).brIf(nextGap);
  });
}

/** Removes each element that equals the one before it. Pushes the number left. */
function removeDuplicates({ count, get, set }: Slots, { code }: FunctionContext): void {
  const [at, last] = code.locals("i32", "i32");
  code.i32(0).set(last);
  code.for(at, 1, count, () => {
    get(at);
    get(last);
    code.op("i64.ne").if("none", () => {
      code.add(last, 1);
      set(last, () => get(at));
    });
  });
  code.get(last).i32(1).op("i32.add");
}
