import { present } from "../../../core/base/present.js";
import type { Expr, ExprNode, Type } from "../../../core/model/ir.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { NODE_HEADER } from "../../abi/heap-layout.js";
import type { Local } from "../../wasm/function-builder.js";
import type { FunctionContext } from "../context/function-context.js";
import { elementWords, isInterned } from "../layout/value-encoding.js";
import { convert } from "../values/convert.js";
import { appendElement, beginNode, finishNode, popNode } from "../values/heap-nodes.js";
import { defineIntern } from "../values/intern.js";
import { element, fill, headIn, newPlace, type Place, popToPlace, pushBuilt, read, write } from "../values/places.js";
import {
  addToNode,
  concatNodes,
  removeFromNode,
  replaceInNode,
  type SequenceView,
  viewOf,
} from "../values/sequences.js";
import { popPositionIndex } from "./access.js";
import { evaluate, evaluateAs, evaluateToLocalAs } from "./expressions.js";

/** `s[low..high]` */
export function evaluateSlice(expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const { code } = f;
  const sequence = evaluateView(present(expr.arguments[0]), f);
  const [low, high] = expr.arguments.slice(1).map((bound) => f.popToLocal(evaluate(bound, f)));
  const { type, node } = sequence;
  const [first, count] = f.locals("i32", "i32");
  code.i32(0).set(count).get(present(low)).get(present(high)).op("i64.le_s");
  code.if("none", () => {
    code.get(present(low)).i64(1).op("i64.lt_s");
    code.get(present(high)).get(sequence.length).op("i64.extend_i32_u", "i64.gt_s", "i32.or");
    f.failIf(expr.span);
    code.get(present(low)).i64(1).op("i64.sub", "i32.wrap_i64").set(first);
    code.get(present(high)).op("i32.wrap_i64").get(first).op("i32.sub").set(count);
  });
  if (node === undefined) return pushFlatSlice(sequence, first, count, f);
  const words = elementWords(type.of);
  code.get(first).elementAddress(words * 4, node);
  code.i32(NODE_HEADER).op("i32.add").get(count).i32(words).op("i32.mul");
  code.call(defineIntern(f.context)).op("i64.extend_i32_u");
  return type;
}

/** Pushes `count` elements of a sequence that is not interned, from index `first` on. */
function pushFlatSlice(sequence: SequenceView, first: Local | number, count: Local, f: FunctionContext): Type {
  const target = newPlace(sequence.type, f);
  f.code.get(count).op("i64.extend_i32_u");
  fill(headIn(target), f);
  f.forEachIndex(count, (at) => {
    f.code.get(at).push(first).op("i32.add");
    transfer(sequence.element(f.pop("i32")), element(target, at, f), f);
  });
  pushBuilt(target, f);
  return sequence.type;
}

export function evaluateView(expr: Expr, f: FunctionContext): SequenceView {
  return viewOf(popToPlace(evaluate(expr, f), f), f);
}

/** `[a, b, c]` */
export function evaluateSequence(expr: ExprNode<"seq">, f: FunctionContext): Type {
  const type = kindOf(f.typing.of(expr), "seq");
  if (isInterned(type)) {
    const node = beginNode(type.of, f);
    for (const each of expr.elements) {
      evaluateAs(each, type.of, f);
      f.sparingLocals(() => appendElement(node, f));
    }
    finishNode(node, f);
    return type;
  }
  const target = newPlace(type, f);
  f.code.i64(expr.elements.length);
  fill(headIn(target), f);
  expr.elements.forEach((each, at) => {
    evaluateAs(each, type.of, f);
    f.sparingLocals(() => fill(element(target, at, f), f));
  });
  pushBuilt(target, f);
  return type;
}

/** `append(s, x)` */
export function evaluateAppend(expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const { code } = f;
  const [first, second] = [present(expr.arguments[0]), present(expr.arguments[1])];
  const type = kindOf(f.typing.of(expr), "seq");
  if (isInterned(type)) {
    evaluateAs(first, type, f);
    const node = popNode(f);
    evaluateAs(second, type.of, f);
    addToNode(node, type.of, "end", f);
    return type;
  }
  const left = evaluateView(first, f);
  const value = evaluateToLocalAs(second, type.of, f);
  const target = newPlace(type, f);
  copyElements(left, target, undefined, f);
  code.get(value);
  fill(element(target, left.length, f), f);
  code.get(left.length).i32(1).op("i32.add", "i64.extend_i32_u");
  fill(headIn(target), f);
  pushBuilt(target, f);
  return type;
}

/** `s ++ t` */
export function evaluateConcat(expr: ExprNode<"concat">, f: FunctionContext): Type {
  const { code } = f;
  const type = kindOf(f.typing.of(expr), "seq");
  if (isInterned(type)) {
    evaluateAs(expr.left, type, f);
    const before = popNode(f);
    evaluateAs(expr.right, type, f);
    concatNodes(before, popNode(f), f);
    return type;
  }
  const left = evaluateView(expr.left, f);
  const right = evaluateView(expr.right, f);
  const target = newPlace(type, f);
  copyElements(left, target, undefined, f);
  copyElements(right, target, left.length, f);
  code.get(left.length).get(right.length).op("i32.add", "i64.extend_i32_u");
  fill(headIn(target), f);
  pushBuilt(target, f);
  return type;
}

/** `s with [i]: e` */
export function evaluateWithElement(expr: ExprNode<"withElement">, f: FunctionContext): Type {
  const type = kindOf(f.typing.of(expr), "seq");
  evaluateAs(expr.target, type, f);
  const source = popToPlace(type, f);
  const position = f.popToLocal(evaluate(expr.index, f));
  const value = evaluateToLocalAs(expr.value, type.of, f);
  const sequence = viewOf(source, f);
  f.code.get(position);
  const at = popPositionIndex(sequence, expr.index.span, f);
  if (sequence.node !== undefined) {
    f.code.get(value);
    replaceInNode(sequence.node, type.of, at, f);
    return type;
  }
  const target = newPlace(type, f);
  read(source, f);
  fill(target, f);
  f.code.get(value);
  write(element(target, at, f), f);
  pushBuilt(target, f);
  return type;
}

/** Copies the elements of a sequence into the row of a flat target, from index `start` on. */
function copyElements(from: SequenceView, target: Place, start: Local | undefined, f: FunctionContext): void {
  const { code } = f;
  if (from.type.max === 0) return;
  f.forEachIndex(from.length, (at) => {
    code.get(at);
    if (start !== undefined) code.get(start).op("i32.add");
    const into = f.pop("i32");
    transfer(from.element(at), element(target, into, f), f);
  });
}

function transfer(from: Place, to: Place, f: FunctionContext): void {
  read(from, f);
  convert(from.type, to.type, f);
  fill(to, f);
}

/** `head(s)` and `last(s)` */
export function evaluateHeadOrLast(expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const { code } = f;
  const sequence = evaluateView(present(expr.arguments[0]), f);
  code.get(sequence.length).op("i32.eqz");
  f.failIf(expr.span);
  const at = f.local("i32");
  if (expr.name === "last") code.get(sequence.length).i32(1).op("i32.sub").set(at);
  read(sequence.element(expr.name === "last" ? at : 0), f);
  return sequence.type.of;
}

/** `tail(s)` */
export function evaluateTail(expr: ExprNode<"builtin">, f: FunctionContext): Type {
  const { code } = f;
  const sequence = evaluateView(present(expr.arguments[0]), f);
  const { type, node, length } = sequence;
  code.get(length).op("i32.eqz");
  f.failIf(expr.span);
  if (node !== undefined) {
    removeFromNode(node, type.of, 0, f);
    return type;
  }
  code.get(length).i32(1).op("i32.sub");
  return pushFlatSlice(sequence, 1, f.pop("i32"), f);
}
