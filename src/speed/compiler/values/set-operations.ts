import type { Type } from "../../../core/model/ir.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { Plain } from "../../wasm/opcodes.js";
import type { FunctionContext } from "../context/function-context.js";
import type { ModuleContext } from "../context/module-context.js";
import { elementWords, isOrdered, isWide } from "../layout/value-encoding.js";
import { comparePlaces, operandType, pushOperand } from "./compare.js";
import {
  appendSlot,
  beginNode,
  defineSplice,
  elementIn,
  finishNode,
  forEachElement,
  pushLength,
  pushSlot,
} from "./heap-nodes.js";
import { memoize } from "./memoize.js";
import { inLocal, inMemory } from "./places.js";
import { testSlotAfter } from "./sort.js";

/* A change of a set by one element. `insert` adds it even if an equal one is there, for mailboxes. */
export type Change = "with" | "without" | "insert";

/** `change(set, slot)` returns the number of the changed node. `set` is a node number. */
export function defineChange(change: Change, of: Type, context: ModuleContext): DefinedFunction {
  return memoize(`${change} ${JSON.stringify(of)}`, context, ({ code }, set, slot) => {
    const words = elementWords(of);
    const [node, at] = code.locals("i32", "i32");
    code.get(set).i32(2).op("i32.shl").tee(node).get(slot).call(defineSearch(of, context)).set(at);
    if (change !== "insert") {
      code.get(at).i32(1).op("i32.and");
      if (change === "without") code.op("i32.eqz");
      code.returnIf(set);
    }
    const { element } = context.heap;
    const [removed, inserted] = change === "without" ? [words, 0] : [0, words];
    code.i32(element).get(slot).memory("i64.store");
    code.get(node).get(at).i32(1).op("i32.shr_u").i32(words).op("i32.mul");
    code.i32(removed).i32(element).i32(inserted).call(defineSplice(context));
  });
}

/** `search(node, slot)` returns twice the index where an element belongs, plus one if it is there. */
function defineSearch(of: Type, context: ModuleContext): DefinedFunction {
  return context.define(`search ${JSON.stringify(of)}`, ["i32", "i64"], ["i32"], (f, node, slot) => {
    const { code } = f;
    const middleSlot = f.local("i64");
    const place = bisect(node, of, f, (middle) => {
      pushSlot(node, of, middle, f);
      code.tee(middleSlot).get(slot).op("i64.eq");
      code.if("none", () => code.get(middle).i32(1).op("i32.shl").i32(1).op("i32.or", "return"));
      code.get(slot).get(middleSlot);
      testSlotAfter(of, f);
    });
    code.get(place).i32(1).op("i32.shl");
  });
}

/** Writes a binary search in a node. `testAfter` returns if it finds the value. The result is where that belongs. */
export function bisect(node: Local, of: Type, f: FunctionContext, testAfter: (middle: Local) => void): Local {
  const { code } = f;
  const [low, high, middle] = f.locals("i32", "i32", "i32");
  pushLength(node, of, f);
  code.set(high).i32(0).set(low);
  code.repeat((exit) => {
    code.get(low).get(high).op("i32.ge_u").brIf(exit);
    code.get(low).get(high).op("i32.add").i32(1).op("i32.shr_u").set(middle);
    testAfter(middle);
    code.if(
      "none",
      () => code.get(middle).i32(1).op("i32.add").set(low),
      () => code.get(middle).set(high),
    );
  });
  return low;
}

export type MergeKind = "union" | "intersect" | "difference";

/** Which elements the result has: those only in the left set, those in both, those only in the right set. */
const RETAINED: Readonly<Record<MergeKind, readonly [hasLeft: boolean, hasBoth: boolean, hasRight: boolean]>> = {
  union: [true, true, true],
  intersect: [false, true, false],
  difference: [true, false, false],
};

/** Returns a function of the addresses of two sets' nodes. It merges them in one pass. */
export function defineMerge(kind: MergeKind, of: Type, context: ModuleContext): DefinedFunction {
  return context.define(`${kind} ${JSON.stringify(of)}`, ["i32", "i32"], ["i64"], (f, left, right) => {
    const { code } = f;
    const builder = beginNode(of, f);
    const [hasLeft, hasBoth, hasRight] = RETAINED[kind];
    const [one, other] = [createCursor(left, of, f), createCursor(right, of, f)];
    const order = f.local("i32");
    const ifOrder = (sign: Plain, body: () => void) => code.get(order).i32(0).op(sign).if("none", body);
    const appendFrom = (node: Local, at: Local): void => {
      pushSlot(node, of, at, f);
      appendSlot(builder, f);
    };
    code.repeat((exit) => {
      code.get(one.at).get(one.count).op("i32.lt_u");
      code.get(other.at).get(other.count).op("i32.lt_u", "i32.and", "i32.eqz").brIf(exit);
      pushSlot(left, of, one.at, f);
      pushSlot(right, of, other.at, f);
      code.op("i64.eq");
      code.if(
        "i32",
        () => code.i32(0),
        () => comparePlaces(elementIn(left, of, one.at, f), elementIn(right, of, other.at, f), f),
      );
      code.set(order);
      if (hasLeft) ifOrder("i32.lt_s", () => appendFrom(left, one.at));
      if (hasBoth) ifOrder("i32.eq", () => appendFrom(left, one.at));
      if (hasRight) ifOrder("i32.gt_s", () => appendFrom(right, other.at));
      code.get(one.at).get(order).i32(0).op("i32.le_s", "i32.add").set(one.at);
      code.get(other.at).get(order).i32(0).op("i32.ge_s", "i32.add").set(other.at);
    });
    if (hasLeft) code.for(one.at, one.at, one.count, () => appendFrom(left, one.at));
    if (hasRight) code.for(other.at, other.at, other.count, () => appendFrom(right, other.at));
    finishNode(builder, f);
  });
}

interface Cursor {
  readonly at: Local;
  readonly count: Local;
}

function createCursor(node: Local, of: Type, f: FunctionContext): Cursor {
  pushLength(node, of, f);
  return { at: f.local("i32"), count: f.pop("i32") };
}

/** `find(node, value)` returns whether the set contains the value. The value is passed as in `operandType`. */
export function defineFind(of: Type, context: ModuleContext): DefinedFunction {
  return context.define(`find ${JSON.stringify(of)}`, ["i32", operandType(of)], ["i32"], (f, node, value) => {
    const { code } = f;
    const order = f.local("i32");
    const wanted = isWide(of) ? inMemory(of, value, 0) : inLocal(of, value);
    bisect(node, of, f, (middle) => {
      const element = elementIn(node, of, middle, f);
      if (isOrdered(of)) {
        pushOperand(element, f);
        const image = f.pop("i64");
        code.get(image).get(value).op("i64.gt_u").get(image).get(value).op("i64.lt_u", "i32.sub").set(order);
      } else {
        comparePlaces(element, wanted, f);
        code.set(order);
      }
      code.get(order).op("i32.eqz").returnIf(1);
      code.get(order).i32(0).op("i32.lt_s");
    });
    code.i32(0);
  });
}

/** `isSubset(left, right)` returns whether the left set is a subset of the right one. Both are node addresses. */
export function defineIsSubset(of: Type, context: ModuleContext): DefinedFunction {
  return context.define(`subset ${JSON.stringify(of)}`, ["i32", "i32"], ["i32"], (f, left, right) => {
    const { code } = f;
    const searchFunction = defineFind(of, context);
    code.get(left).get(right).op("i32.eq").returnIf(1);
    pushLength(left, of, f);
    pushLength(right, of, f);
    code.op("i32.gt_u").returnIf(0);
    forEachElement(left, of, f, (element) => {
      code.get(right);
      pushOperand(element, f);
      code.call(searchFunction).op("i32.eqz").returnIf(0);
    });
    code.i32(1);
  });
}
