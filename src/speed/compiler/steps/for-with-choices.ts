import { present } from "../../../core/base/present.js";
import type { Binding, Expr, Pattern, StatementNode } from "../../../core/model/ir.js";
import type { TypeOf } from "../../../core/model/values/bounded-types.js";
import { isLazy } from "../../../core/model/values/evaluation-rules.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import type { Local } from "../../wasm/function-builder.js";
import type { DefinedFunction } from "../../wasm/module-builder.js";
import { FunctionContext, type Region } from "../context/function-context.js";
import { evaluate } from "../expressions/expressions.js";
import { elementsIn } from "../expressions/iterate-sets.js";
import { bindPattern } from "../expressions/patterns.js";
import { isInterned } from "../layout/value-encoding.js";
import { elementIn, popNode } from "../values/heap-nodes.js";
import { read } from "../values/places.js";
import { fromRank } from "../values/rank.js";
import { collectSet, pushSetSize } from "../values/set-builder.js";
import { type Branch, stopIf, writeAlternative } from "./branches.js";
import { withSavedFrames } from "./join-points.js";
import { type Continuation, writeStatements } from "./statements.js";

/*
 * A `for` with choices in its body. Each branch through one iteration continues with the remaining ones, so the loop is
 * a recursive function. Its parameters are the position and the names bound so far. The position is a mask of the
 * remaining elements or, for a node, the index of the next one. The function works in the frame of the depth at which
 * the `for` occurs. Before it calls itself, it saves the memory that pending choices need on a stack.
 */

export function writeBranchingLoop(
  statement: StatementNode<"for">,
  f: FunctionContext,
  branch: Branch,
  continuation: Continuation,
): void {
  const { code } = f;
  const { binder, inner } = split(statement, f);
  const set = mayExceedLimit(binder.set, f)
    ? collectSet(elementsIn(binder.set, f), f)
    : kindOf(evaluate(binder.set, f), "set");
  const all = f.popToLocal(set);
  f.bind(binder.all, set, all);
  const names = [...f.names];
  const defined = f.context.function(["i64", ...names.map(([, { type }]) => type)], ["i32"]);
  const live = f.live ?? [];
  const positionName = f.context.freshBindingNumber();
  const numbers = names.map(([number]) => number);
  const loop: IterationFunction = { defined, names: numbers, frame: f.frame, live, from: live.length, positionName };
  const callee = new FunctionContext(f.context, defined.code, undefined, f.frames);
  callee.continueFrom(f, [positionName, ...numbers]);
  callee.frame = f.frame;
  callee.depth = f.depth;
  callee.live = live;
  writeAlternative(callee, branch, (iteration) => {
    const position = present(defined.code.parameters[0]);
    testEnd(position, set, binder.all, callee);
    callee.code.if("none", () => {
      continuation(callee, iteration);
      callee.code.br(iteration.next);
    });
    bindNext(position, set, binder, callee);
    writeStatements(inner, callee, iteration, (current, next) => continueLoop(loop, current, next));
  });
  callee.code.i32(0);
  if (isInterned(set)) code.i64(0);
  else code.get(all);
  callFunction(loop, f);
  stopIf(f);
  code.br(branch.next);
}

/** True if the set may have more elements than the language allows for a value. */
function mayExceedLimit(set: Expr, f: FunctionContext): boolean {
  if (isLazy(set, f.context.model)) return true;
  return (set.kind === "interval" || set.kind === "domain") && isInterned(kindOf(f.typing.of(set), "set"));
}

interface LoopBinder {
  readonly pattern: Pattern;
  /** A name for the set. */
  readonly all: Binding;
}

interface IterationFunction {
  readonly defined: DefinedFunction;
  /** Bound names, which are the parameters after the first one. */
  readonly names: readonly number[];
  readonly frame: number;
  /** The memory that is live at the start of an iteration: the regions of this list from `from` on. */
  readonly live: readonly Region[];
  readonly from: number;
  /** The number under which the position is bound like a name. */
  readonly positionName: number;
}

/** Splits off the first binder and name. The inner block is then a `for` over the others. */
function split({ binders, body, span }: StatementNode<"for">, f: FunctionContext) {
  const { set, patterns } = present(binders[0]);
  const [pattern, ...others] = patterns;
  const all: Binding = { number: f.context.freshBindingNumber(), name: "", type: set.type };
  const sameSet: Expr = { kind: "binding", binding: all, type: set.type, span: set.span };
  const remaining = [...(others.length > 0 ? [{ patterns: others, set: sameSet }] : []), ...binders.slice(1)];
  const inner = remaining.length === 0 ? body : [{ kind: "for" as const, binders: remaining, body, span }];
  return { binder: { pattern: present(pattern), set, all }, inner };
}

function testEnd(position: Local, set: TypeOf<"set">, all: Binding, f: FunctionContext): void {
  const { code } = f;
  code.get(position);
  if (!isInterned(set)) {
    code.op("i64.eqz");
    return;
  }
  pushSetSize(set, f.localOf(all), f);
  code.op("i64.ge_u");
}

function bindNext(position: Local, set: TypeOf<"set">, { pattern, all }: LoopBinder, f: FunctionContext): void {
  const { code } = f;
  const at = f.local("i32");
  if (isInterned(set)) {
    code.get(position).op("i32.wrap_i64").set(at);
    code.get(position).i64(1).op("i64.add").set(position);
    code.get(f.localOf(all));
    read(elementIn(popNode(f), set.of, at, f), f);
  } else {
    code.get(position).op("i64.ctz", "i32.wrap_i64").set(at);
    code.get(position).get(position).i64(1).op("i64.sub", "i64.and").set(position);
    fromRank(set.of, at, f);
  }
  bindPattern(pattern, set.of, f.popToLocal(set.of), f);
}

/** Continues with the next iteration. The state may be in a deeper frame. */
function continueLoop(loop: IterationFunction, f: FunctionContext, branch: Branch): void {
  const { code } = f;
  const live = f.live ?? [];
  const stop = f.local("i32");
  withSavedFrames(live === loop.live ? live.slice(loop.from) : live, f, () => {
    if (f.frame !== loop.frame) f.copyFrame(loop.frame);
    code.get(present(f.names.get(loop.positionName)));
    callFunction(loop, f);
    code.set(stop);
  });
  code.get(stop);
  stopIf(f);
  code.br(branch.next);
}

/** Calls the function for the position on the stack, and pushes its result. */
function callFunction(loop: IterationFunction, f: FunctionContext): void {
  for (const number of loop.names) f.code.get(present(f.names.get(number)));
  f.code.call(loop.defined);
}
