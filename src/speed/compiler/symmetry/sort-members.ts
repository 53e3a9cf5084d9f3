import type { SymmetricType } from "../../symmetry/orbits.js";
import type { Code, Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import type { ModuleContext } from "../context/module-context.js";

/* Orders of the members of a symmetric type. Memory holds a mark (64 bits) and a member (32 bits) for each position. */

/** Addresses for a type: a mark (64 bits) and a member (32 bits) for each position, and a position for each member. */
export interface Ordering {
  readonly type: SymmetricType;
  readonly marks: number;
  readonly order: number;
  readonly to: number;
}

/** Results of `defineSortMembers`: a member has moved; some members have equal marks. */
export const MOVED = 1;
export const TIED = 2;

const PARAMETERS = ["i32", "i32", "i32"] as const;

/** `sortMembers(marks, order, count) → flags` sorts the members by their marks, which are given in member order. */
export function defineSortMembers(context: ModuleContext): DefinedFunction {
  return context.define("sort members", PARAMETERS, ["i32"], ({ code }, marks, order, count) => {
    const [at, to, flags] = code.locals("i32", "i32", "i32");
    const mark = code.local("i64");
    code.i32(0).set(flags);
    code.for(at, 0, count, () => {
      pushMark(code, marks, at);
      code.set(mark).get(at).set(to);
      code.repeat((placed) => {
        code.get(to).op("i32.eqz").brIf(placed);
        pushMark(code, marks, to, -1);
        code.get(mark).op("i64.le_u").brIf(placed);
        code.get(to).elementAddress(8, marks);
        pushMark(code, marks, to, -1);
        code.memory("i64.store").get(to).elementAddress(4, order);
        pushMember(code, order, to, -1);
        code.memory("i32.store");
        code.get(flags).i32(MOVED).op("i32.or").set(flags);
        code.add(to, -1);
      });
      code.get(to).elementAddress(8, marks).get(mark).memory("i64.store");
      code.get(to).elementAddress(4, order).get(at).memory("i32.store");
    });
    code.for(at, 1, count, () => {
      pushMark(code, marks, at);
      pushMark(code, marks, at, -1);
      code.op("i64.eq").if("none", () => code.get(flags).i32(TIED).op("i32.or").set(flags));
    });
    code.get(flags);
  });
}

/** `countOrders(marks, order, count)` returns the number of orders in which the marks are still sorted. */
export function defineCountOrders(context: ModuleContext): DefinedFunction {
  return context.define("count orders", PARAMETERS, ["i32"], ({ code }, marks, _, count) => {
    const [at, run, orders] = code.locals("i32", "i32", "i32");
    code.i32(1).tee(run).set(orders);
    code.for(at, 1, count, () => {
      code.get(run).i32(1).op("i32.add").i32(1);
      pushMark(code, marks, at);
      pushMark(code, marks, at, -1);
      code.op("i64.eq", "select").tee(run).get(orders).op("i32.mul").set(orders);
    });
    code.get(orders);
  });
}

/**
 * `nextOrder(marks, order, count)` computes the next order in which the marks are still sorted. After the
 * last one it returns 0 and restores the first one, in which members with equal marks ascend (Knuth, "The Art of
 * Computer Programming" 4A, 7.2.1.2, algorithm L).
 */
export function defineNextOrder(context: ModuleContext): DefinedFunction {
  return context.define("next order", PARAMETERS, ["i32"], ({ code }, marks, order, count) => {
    const [from, to, at, other] = code.locals("i32", "i32", "i32", "i32");
    const member = code.local("i32");
    const swap = (): void => {
      pushMember(code, order, at);
      code.set(member).get(at).elementAddress(4, order);
      pushMember(code, order, other);
      code.memory("i32.store").get(other).elementAddress(4, order).get(member).memory("i32.store");
    };
    /** Reverses the members from `at` up to, not including, `to`. */
    const reverse = (): void => {
      code.get(to).i32(1).op("i32.sub").set(other);
      code.repeat((exit) => {
        code.get(at).get(other).op("i32.ge_s").brIf(exit);
        swap();
        code.add(at, 1).add(other, -1);
      });
    };
    code.i32(0).set(from);
    code.repeat((last) => {
      code.get(from).get(count).op("i32.ge_u").brIf(last);
      findEndOfRun(code, marks, from, to, count);
      code.get(to).i32(1).op("i32.sub").set(at);
      code.repeat((found) => {
        code.get(at).get(from).op("i32.le_u").brIf(found);
        pushMember(code, order, at, -1);
        pushMember(code, order, at);
        code.op("i32.lt_u").brIf(found);
        code.add(at, -1);
      });
      code.get(at).get(from).op("i32.gt_u");
      code.if("none", () => {
        code.get(to).i32(1).op("i32.sub").set(other);
        code.add(at, -1);
        code.repeat((found) => {
          pushMember(code, order, other);
          pushMember(code, order, at);
          code.op("i32.gt_u").brIf(found);
          code.add(other, -1);
        });
        swap();
        code.add(at, 1);
        reverse();
        code.i32(1).op("return");
      });
      code.get(from).set(at);
      reverse();
      code.get(to).set(from);
    });
    code.i32(0);
  });
}

/** Sets `to` to the first position after `from` with another mark. */
function findEndOfRun(code: Code, marks: Local, from: Local, to: Local, count: Local): void {
  code.get(from).i32(1).op("i32.add").set(to);
  code.for(to, to, count, (end) => {
    pushMark(code, marks, to);
    pushMark(code, marks, from);
    code.op("i64.ne").brIf(end);
  });
}

function pushMark(code: Code, marks: Local, at: Local, offset = 0): void {
  code.get(at).i32(offset).op("i32.add").elementAddress(8, marks).memory("i64.load");
}

function pushMember(code: Code, order: Local, at: Local, offset = 0): void {
  code.get(at).i32(offset).op("i32.add").elementAddress(4, order).memory("i32.load");
}
