import { present } from "../../../core/base/present.js";
import type { Expr, ExprNode, Type } from "../../../core/model/ir.js";
import { sharedKey, summaryOf } from "../../../core/model/values/evaluation-rules.js";
import { FunctionContext, stackType } from "../context/function-context.js";
import type { DefinitionFunction, OnceFunction } from "../context/module-context.js";
import { isWide } from "../layout/value-encoding.js";
import { keepNodes } from "../values/passes.js";
import { popToCopy, read } from "../values/places.js";
import { bindArguments, evaluate, evaluateAs, evaluateInline, evaluateToLocal } from "./expressions.js";
import { memoizeCall } from "./memoize-loops.js";

/*
 * The body of a definition is inlined at each call, for the types of the arguments. Nested definitions could make the
 * code very large. Once the code of a step or claim exceeds a limit, calls share one function for each definition,
 * argument types and address of the state.
 */

/** The size of a step's or claim's code up to which calls are inlined, in bytes. */
const INLINE_LIMIT = 1 << 16;

export function mayInline(f: FunctionContext): boolean {
  return f.codeSize < INLINE_LIMIT;
}

export function evaluateCall(expr: ExprNode<"call">, f: FunctionContext): Type {
  const { code, context } = f;
  const { isOfMonitor, isOutlined } = present(context.model.definitions[expr.definition]);
  if (mayInline(f) && !isOfMonitor && !isOutlined) return evaluate(bindArguments(expr, f), f);
  const values = expr.arguments.map((argument) => evaluateToLocal(argument, f));
  const types = values.map(({ type }) => type);
  const key = `${isOfMonitor ? "" : `${f.frame} ${f.next}`} ${expr.definition} ${JSON.stringify(types)}`;
  const { defined, type, mayFail } = context.definitionFunctions.getOrInsertComputed(key, () =>
    outline(expr, types, f),
  );
  for (const { local } of values) code.get(local);
  code.call(defined);
  const result = f.popToLocal(type);
  if (mayFail) f.failIfCalleeFailed();
  code.get(result);
  // The next call writes its result to the same memory.
  if (isWide(type)) read(popToCopy(type, f), f);
  return type;
}

function outline(expr: ExprNode<"call">, types: readonly Type[], f: FunctionContext): DefinitionFunction {
  const { context } = f;
  const definition = present(context.model.definitions[expr.definition]);
  const { parameters, body } = definition;
  const type = f.typing.of(expr);
  const defined = context.function(types.map(stackType), [stackType(type)]);
  const { code } = defined;
  const inner = new FunctionContext(context, code, f.counters, f.frames);
  inner.continueFrom(f, []);
  inner.frame = f.frame;
  parameters.forEach((parameter, at) => {
    inner.bind(parameter, present(types[at]), present(code.parameters[at]));
  });
  inner.returnUnlessFailing(() => memoizeCall(definition, type, inner, () => evaluateAs(body, type, inner)));
  inner.returnError();
  code[stackType(type)](0);
  return { defined, type, mayFail: inner.mayFail };
}

/*
 * An expression with a single value (values/evaluation-rules.ts) has its own function, which evaluates it on first use.
 * The result stays in a global of the module: a small value, or the address of a wide one in memory that only this
 * function writes.
 */

const EVALUATED = 1;
const ERROR = 2;

/** Pushes the value of an expression that is evaluated once. Returns its type. */
export function evaluateOnce(expr: Expr, f: FunctionContext): Type {
  const { code, context } = f;
  const key = sharedKey(expr, context.model);
  const counters = summaryOf(key, context.model).hasSites ? f.counters : undefined;
  const once = context.onceFunctions(counters).getOrInsertComputed(key, () => writeOnceFunction(key, counters, f));
  code.getGlobal(once.state).i32(EVALUATED).op("i32.ne");
  code.if("none", () => {
    code.call(once.evaluate);
    if (!once.mayFail) return;
    code.getGlobal(once.state).i32(EVALUATED).op("i32.ne");
    code.if("none", () => {
      code.getGlobal(once.state).i32(ERROR).op("i32.sub");
      f.failAtLocation();
    });
  });
  code.getGlobal(once.value);
  return once.type;
}

function writeOnceFunction(
  expr: Expr,
  counters: FunctionContext["counters"],
  { context, frames }: FunctionContext,
): OnceFunction {
  const defined = context.function([], []);
  const { code } = defined;
  const inner = new FunctionContext(context, code, counters, frames);
  const type = inner.typing.of(expr);
  const [state, value] = [context.module.global("i32"), context.module.global(stackType(type))];
  code.getGlobal(state).returnIf();
  inner.returnUnlessFailing(() => {
    evaluateInline(expr, inner);
    keepNodes(inner);
    code.setGlobal(value).i32(EVALUATED).setGlobal(state);
  });
  code.get(inner.faultLocation).i32(ERROR).op("i32.add").setGlobal(state);
  return { type, evaluate: defined, value, state, mayFail: inner.mayFail };
}
