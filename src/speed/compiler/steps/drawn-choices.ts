import { MAX_LISTED } from "../../../core/contracts/draws.js";
import type { Expr, Pattern } from "../../../core/model/ir.js";
import { sizeOf } from "../../../core/model/values/domain.js";
import { intervalOf } from "../../../core/model/values/drawn-ranges.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { evaluate } from "../expressions/expressions.js";
import { type ChoiceIteration, elementsIn, elementsOfInterval } from "../expressions/iterate-sets.js";

/*
 * A random walk tries only some values of a wide range. `draws` are the host's functions that choose them: see `Draws`
 * in core/contracts/draws.ts. For `pick n in 1..1000 { when y == 0  x := n }`, the code does this:
 *
 * 1. `open` begins the choice. It gets the last index, 999, and whether `y == 0` is false. One try then stands for all.
 * 2. `next` returns the index to try, or -1 if the choice is over. That also closes it.
 * 3. `takeRun` returns how many of the following indices belong to the same *run*. They need no call of the host.
 * 4. The body runs for each index of the run, until the count at the address `successors` changes. Then 2 follows.
 */

/** Like `elementsIn`, but the code of a walk draws from a wide range. The guards do not depend on the value. */
export function drawnFrom(
  set: Expr,
  f: FunctionContext,
  guardsOf: (pattern: Pattern) => readonly Expr[] = () => [],
): ChoiceIteration {
  const { code, context } = f;
  const { draws } = context.host;
  const interval = draws && intervalOf(set, context.model);
  if (draws === undefined || interval === undefined) return elementsIn(set, f);
  const all = elementsOfInterval(interval, f);
  const { type, low, high } = all;
  if (sizeOf(type) <= MAX_LISTED) return all;
  const each = (body: (value: Local) => void, pattern?: Pattern): void => {
    // `last` is the last index of a run. A range that is not wide is one run.
    const [last, index, value, isWide, before] = f.locals("i64", "i64", "i64", "i32", "i32");
    const pushSuccessors = () => code.i32(0).memory("i32.load", draws.successors);
    code.i64(-1).set(index);
    code.get(high).get(low).op("i64.sub").tee(last).i64(MAX_LISTED).op("i64.ge_s").tee(isWide);
    code.if("none", () => {
      const isBlocked = evaluateBlocked(pattern === undefined ? [] : guardsOf(pattern), f);
      code.get(last).get(isBlocked).call(draws.open).i64(-1).set(last);
      pushSuccessors().set(before);
    });
    code.repeat((done) => {
      code.get(index).i64(1).op("i64.add").tee(index).get(last).op("i64.gt_s");
      pushSuccessors().get(before).op("i32.ne").get(isWide).op("i32.and", "i32.or");
      code.if("none", () => {
        code.get(isWide).op("i32.eqz").brIf(done);
        code.call(draws.next).tee(index).i64(0).op("i64.lt_s").brIf(done);
        code.get(index).call(draws.takeRun).op("i64.extend_i32_u", "i64.add").set(last);
      });
      code.get(low).get(index).op("i64.add").set(value);
      body(value);
    });
  };
  return { type, each };
}

/** Returns a local that is 1 if a guard is false. An error is left to the branch, which evaluates the guards again. */
function evaluateBlocked(guards: readonly Expr[], f: FunctionContext): Local {
  const { code } = f;
  const isBlocked = f.zeroed("i32");
  code.block("none", (end) =>
    f.catching(end, () => {
      for (const guard of guards) {
        f.scoped(() => evaluate(guard, f));
        code.op("i32.eqz").tee(isBlocked).brIf(end);
      }
    }),
  );
  return isBlocked;
}
