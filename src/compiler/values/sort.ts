import type { Type } from "../../model/ir.js";
import { NODE_HEADER } from "../abi/heap-layout.js";
import type { ModuleContext } from "../context/module-context.js";
import { elementWords, isOrdered, isWide } from "../layout/value-encoding.js";
import type { Code, Local } from "../wasm/function-builder.js";
import type { DefinedFunction } from "../wasm/module-builder.js";
import { defineCompare } from "./compare.js";

/*
 * Sorts the elements of a set under construction. Most arrays are short or already sorted, so this is Shell's sort
 * (Knuth, "The Art of Computer Programming" 3, 5.2.1, increments 1, 4, 13, ...), which is an insertion sort for short
 * arrays.
 */

/** `sort(address, count)` sorts elements into canonical order and returns their number. A set loses its duplicates. */
export function defineSort(kind: "set" | "mailbox", of: Type, context: ModuleContext): DefinedFunction {
  return context.define(`sort ${kind} ${JSON.stringify(of)}`, ["i32", "i32"], ["i32"], ({ code }, address, count) => {
    const array = arrayOf(of, address, context, code);
    const [at, before] = code.locals("i32", "i32");
    returnIfSorted(array, count, at, before, code);
    writeSort(array, count, at, before, code);
    if (kind === "set") removeDuplicates(array, count, at, before, code);
    else code.get(count);
  });
}

/** An array of elements in the form of slots. Each method writes code. */
interface Elements {
  get(at: Local): void;
  move(from: Local, to: Local): void;
  /** Saves an element; pushes the saved element; writes it to an index. */
  save(at: Local): void;
  pushSaved(): void;
  restore(at: Local): void;
  /** Compare the two elements on the stack: whether the first is after the second, and whether they differ. */
  testAfter(): void;
  testDifferent(): void;
}

function arrayOf(of: Type, address: Local, context: ModuleContext, code: Code): Elements {
  const isNarrow = elementWords(of) === 1;
  const saved = code.local("i64");
  const pushAddress = (at: Local): void => {
    code
      .get(at)
      .i32(isNarrow ? 2 : 3)
      .op("i32.shl")
      .get(address)
      .op("i32.add");
  };
  const get = (at: Local): void => {
    pushAddress(at);
    code.memory(isNarrow ? "i64.load32_u" : "i64.load");
  };
  const store = (): void => {
    code.memory(isNarrow ? "i64.store32" : "i64.store");
  };
  return {
    get,
    move: (from, to) => {
      pushAddress(to);
      get(from);
      store();
    },
    save: (at) => {
      get(at);
      code.set(saved);
    },
    pushSaved: () => code.get(saved),
    restore: (at) => {
      pushAddress(at);
      code.get(saved);
      store();
    },
    testAfter: () => {
      if (isOrdered(of)) code.op("i64.gt_u");
      else code.call(defineAfter(of, context));
    },
    testDifferent: () => code.op("i64.ne"),
  };
}

/** `after(one, other)` returns whether the first slot's element is after the second one's. */
function defineAfter(of: Type, context: ModuleContext): DefinedFunction {
  return context.define(`after ${JSON.stringify(of)}`, ["i64", "i64"], ["i32"], ({ code }) => {
    const compareFunction = defineCompare(of, context);
    for (const slot of code.parameters) {
      code.get(slot);
      if (isWide(of)) code.op("i32.wrap_i64").i32(2).op("i32.shl").i32(NODE_HEADER).op("i32.add");
    }
    code.call(compareFunction).i32(0).op("i32.gt_s");
  });
}

/** Returns from the function if the elements are sorted without duplicates. */
function returnIfSorted(array: Elements, count: Local, at: Local, before: Local, code: Code): void {
  code.i32(0).set(before).i32(1).set(at);
  code.block("none", (unsorted) => {
    code.loop("none", (next) => {
      code.get(at).get(count).op("i32.ge_u");
      code.if("none", () => code.get(count).op("return"));
      array.get(at);
      array.get(before);
      array.testAfter();
      code.op("i32.eqz").brIf(unsorted);
      code.get(at).set(before).add(at, 1).br(next);
    });
  });
}

function writeSort(array: Elements, count: Local, at: Local, before: Local, code: Code): void {
  const [gap, from] = code.locals("i32", "i32");
  code.i32(1).set(gap);
  code.repeat((exit) => {
    code.get(gap).i32(3).op("i32.mul").get(count).op("i32.ge_u").brIf(exit);
    code.get(gap).elementAddress(3, 1).set(gap);
  });
  code.loop("none", (nextGap) => {
    code.for(from, gap, count, () => {
      array.save(from);
      code.get(from).set(at);
      code.repeat((placed) => {
        code.get(at).get(gap).op("i32.lt_u").brIf(placed);
        code.get(at).get(gap).op("i32.sub").set(before);
        array.get(before);
        array.pushSaved();
        array.testAfter();
        code.op("i32.eqz").brIf(placed);
        array.move(before, at);
        code.get(before).set(at);
      });
      array.restore(at);
    });
    code.get(gap).i32(3).op("i32.div_u").tee(gap).brIf(nextGap);
  });
}

/** Removes each element that equals the one before it. Pushes the number left. */
function removeDuplicates(array: Elements, count: Local, at: Local, last: Local, code: Code): void {
  code.i32(0).set(last);
  code.for(at, 1, count, () => {
    array.get(at);
    array.get(last);
    array.testDifferent();
    code.if("none", () => {
      code.add(last, 1);
      array.move(at, last);
    });
  });
  code.get(last).i32(1).op("i32.add");
}
