import { limits } from "../../../core/base/limits.js";
import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { ExprNode, Type } from "../../../core/model/ir.js";
import { isSubtype } from "../../../core/model/values/bounded-types.js";
import { summaryOf } from "../../../core/model/values/evaluation-rules.js";
import { type Cycle, cycleOf } from "../../../core/model/values/recursive-bounds.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import { FunctionContext, stackType } from "../context/function-context.js";
import { isWide } from "../layout/value-encoding.js";
import { convert } from "../values/convert.js";
import { inMemory, newPlace, pushAddress, write } from "../values/places.js";
import { evaluate, evaluateAs } from "./expressions.js";

/*
 * A recursive call runs a function of the module. There is one for each definition, signature
 * (values/recursive-bounds.ts) and address of the state. Its wide values are in a stack frame (context/call-stack.ts).
 * A wide argument stays in the caller's memory, and the caller passes the address for a wide result last. Unfinished
 * sets and sequences need no saving, because the node buffer is a stack.
 *
 * The function also returns after an error, so each caller restores the depth before it passes the error on.
 */

export function evaluateRecursiveCall(call: ExprNode<"recursiveCall">, f: FunctionContext): Type {
  const { code } = f;
  const { depth } = f.context.callStack;
  const cycle = cycleOf(call, f.typing);
  const { parameters, result } = present(cycle.signatures.get(call.definition));
  const values = call.arguments.map((argument, at) => {
    const [from, to] = [evaluate(argument, f), present(parameters[at])];
    if (!isSubtype(from, to)) throw new Unsupported("recursive calls with arguments of different types", call.span);
    convert(from, to, f);
    return f.popToLocal(to);
  });
  code.getGlobal(depth).i32(limits.recursion.value).op("i32.ge_u");
  f.failIf(call.span);
  const room = isWide(result) ? newPlace(result, f) : undefined;
  code.getGlobal(depth).i32(1).op("i32.add").setGlobal(depth);
  for (const value of values) code.get(value);
  if (room !== undefined) pushAddress(room, f);
  code.call(defineRecursive(call, cycle, f));
  code.getGlobal(depth).i32(1).op("i32.sub").setGlobal(depth);
  f.failIfCalleeFailed();
  return result;
}

function defineRecursive(call: ExprNode<"recursiveCall">, cycle: Cycle, f: FunctionContext): DefinedFunction {
  const { context } = f;
  const { parameters, body } = present(context.model.definitions[call.definition]);
  const { isFlexible, hasSites } = summaryOf(body, context.model);
  const counters = hasSites ? f.counters : undefined;
  const key = `${call.definition} ${counters?.evaluated} ${isFlexible ? f.frame : ""}`;
  const functions = context.recursiveFunctions.getOrInsertComputed(cycle, () => new Map());
  const known = functions.get(key);
  if (known !== undefined) return known;
  const { parameters: types, result } = present(cycle.signatures.get(call.definition));
  const room = isWide(result) ? (["i32"] as const) : [];
  const defined = context.function([...types.map(stackType), ...room], [stackType(result)]);
  functions.set(key, defined);
  const { code } = defined;
  const inner = new FunctionContext(context, code, counters, f.frames);
  inner.frame = f.frame;
  inner.typing.cycle = cycle;
  parameters.forEach((parameter, at) => {
    inner.bind(parameter, present(types[at]), present(code.parameters[at]));
  });
  context.callStack.writeFunction(code, Math.min(...cycle.members), call.span, (frame) => {
    inner.stackFrame = frame;
    inner.returnUnlessFailing(() => {
      evaluateAs(body, result, inner);
      const address = code.parameters[types.length];
      if (address === undefined) return;
      write(inMemory(result, address, 0), inner);
      code.get(address);
    });
    inner.returnError();
    code[stackType(result)](0);
  });
  return defined;
}
