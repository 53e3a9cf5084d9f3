import type { ModuleContext } from "../context/module-context.js";
import type { Code, Local } from "../wasm/function-builder.js";
import type { DefinedFunction } from "../wasm/module-builder.js";

/* Orders of the members of a symmetric type. Memory holds a mark (64 bits) and a member (32 bits) for each position. */

/** Results of `defineSortMembers`: a member has moved; some members have equal marks. */
export const MOVED = 1;
export const TIED = 2;

const PARAMETERS = ["i32", "i32", "i32"] as const;

/** `sortMembers(marks, order, count) → flags` sorts the members by their marks, which are given in member order. */
export function defineSortMembers(context: ModuleContext): DefinedFunction {
  return context.define("sort members", PARAMETERS, ["i32"], ({ code }, marks, order, count) => {
    const array = memberArrayOf(code, marks, order);
    const [at, to, flags] = code.locals("i32", "i32", "i32");
    const mark = code.local("i64");
    code.i32(0).set(flags);
    code.for(at, 0, count, () => {
      array.pushMark(at);
      code.set(mark).get(at).set(to);
      code.repeat((placed) => {
        code.get(to).op("i32.eqz").brIf(placed);
        array.pushMark(to, -1);
        code.get(mark).op("i64.le_u").brIf(placed);
        array.put(
          to,
          () => array.pushMark(to, -1),
          () => array.pushMember(to, -1),
        );
        code.get(flags).i32(MOVED).op("i32.or").set(flags);
        code.add(to, -1);
      });
      array.put(
        to,
        () => code.get(mark),
        () => code.get(at),
      );
    });
    code.for(at, 1, count, () => {
      array.pushMark(at);
      array.pushMark(at, -1);
      code.op("i64.eq").if("none", () => code.get(flags).i32(TIED).op("i32.or").set(flags));
    });
    code.get(flags);
  });
}

/**
 * `nextOrder(marks, order, count)` computes the next order in which the marks are still sorted. After the
 * last one it returns 0 and restores the first one, in which members with equal marks ascend (Knuth, "The Art of
 * Computer Programming" 4A, 7.2.1.2, algorithm L).
 */
export function defineNextOrder(context: ModuleContext): DefinedFunction {
  return context.define("next order", PARAMETERS, ["i32"], ({ code }, marks, order, count) => {
    const array = memberArrayOf(code, marks, order);
    const [from, to, at, other] = code.locals("i32", "i32", "i32", "i32");
    const member = code.local("i32");
    const swap = (): void => {
      array.pushMember(at);
      code.set(member);
      array.put(at, undefined, () => array.pushMember(other));
      array.put(other, undefined, () => code.get(member));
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
      findEndOfRun(code, array, from, to, count);
      code.get(to).i32(1).op("i32.sub").set(at);
      code.repeat((found) => {
        code.get(at).get(from).op("i32.le_u").brIf(found);
        array.pushMember(at, -1);
        array.pushMember(at);
        code.op("i32.lt_u").brIf(found);
        code.add(at, -1);
      });
      code.get(at).get(from).op("i32.gt_u");
      code.if("none", () => {
        code.get(to).i32(1).op("i32.sub").set(other);
        code.add(at, -1);
        code.repeat((found) => {
          array.pushMember(other);
          array.pushMember(at);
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
function findEndOfRun(code: Code, array: MemberArray, from: Local, to: Local, count: Local): void {
  code.get(from).i32(1).op("i32.add").set(to);
  code.for(to, to, count, (end) => {
    array.pushMark(to);
    array.pushMark(from);
    code.op("i64.ne").brIf(end);
  });
}

/** Each method writes code. `off` is added to the position. */
interface MemberArray {
  pushMark(at: Local, off?: number): void;
  pushMember(at: Local, off?: number): void;
  put(at: Local, mark: (() => void) | undefined, member: () => void): void;
}

function memberArrayOf(code: Code, marks: Local, order: Local): MemberArray {
  const pushAddress = (base: Local, at: Local, bits: number, off: number): void => {
    code.get(at);
    if (off !== 0) code.i32(off).op("i32.add");
    code.i32(bits).op("i32.shl").get(base).op("i32.add");
  };
  return {
    pushMark: (at, off = 0) => {
      pushAddress(marks, at, 3, off);
      code.memory("i64.load");
    },
    pushMember: (at, off = 0) => {
      pushAddress(order, at, 2, off);
      code.memory("i32.load");
    },
    put: (at, mark, member) => {
      if (mark !== undefined) {
        pushAddress(marks, at, 3, 0);
        mark();
        code.memory("i64.store");
      }
      pushAddress(order, at, 2, 0);
      member();
      code.memory("i32.store");
    },
  };
}
